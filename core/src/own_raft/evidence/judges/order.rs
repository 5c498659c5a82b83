//! Within one life, a server's term and commit index only rise (Figure 2).

use super::case::Case;
use super::docket::{Docket, say};
use super::servers::{Servers, Step};
use super::{causes, words};
use crate::check::Property;
use crate::evidence::finding::Finding;
use crate::evidence::record::Rpc;
use crate::evidence::source::Variable;

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let mut servers = Servers::default();
    for (at, what) in case.facts().filter(|_| case.has_lives) {
        let Some(Step { server, before, now, .. }) = servers.step(case, at, what) else { continue };
        let explain = |headline, look, variable| {
            Finding::new(at, server, headline, look)
                .in_source(case.assigned(at, variable))
                .shown_by(before.at, words::BEFORE)
                .shown_by(at, words::AFTER)
        };
        if let Some((before, term)) = before.term.zip(now.term) {
            docket.checked(Property::StateOrder);
            if term < before && before > 0 {
                let headline = say(
                    words::TERM_BACK,
                    &[("server", &server), ("before", &before), ("term", &term)],
                );
                docket.violation(Property::StateOrder, || {
                    explain(headline, words::LOOK_TERM, Variable::Term)
                        .caused_by(&[causes::ANY_TERM])
                });
            }
        }
        // Some programs count their commit index from the end of their snapshot.
        let is_compacted = case.has_snapshots && (now.first.is_none() || before.first != now.first);
        // Rule 5 of AppendEntries, taken literally, can lower the commit index. So this is a note.
        if let Some((before, index)) = before.commit.zip(now.commit)
            && index < before
            && before > 0
            && !is_compacted
        {
            let headline = say(
                words::COMMIT_BACK,
                &[("server", &server), ("before", &before), ("index", &index)],
            );
            docket.note_once(words::COMMIT_BACK, || {
                let is_snapshot = case.handling(at, server).map(|one| one.is(Rpc::Snapshot));
                let compacts = (is_snapshot == Some(true)).then_some(words::IT_COMPACTED);
                let appends = (is_snapshot == Some(false)).then_some(words::IT_APPENDED);
                explain(headline, words::LOOK_COMMIT, Variable::Commit)
                    .or_by(causes::TRUSTS_COMMIT, compacts.or(now.leads().map(|_| words::IT_LED)))
                    .or_by(causes::SNAPSHOT_CUTS, appends.or(case.unless_snapshots()))
            });
        }
    }
}
