//! Within one life, a server's term and commit index only rise (Figure 2).

use super::case::Case;
use super::docket::{Docket, say};
use super::servers::{Servers, Step};
use super::{causes, words};
use crate::check::Property;
use crate::evidence::finding::Finding;

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let mut servers = Servers::default();
    for (at, what) in case.facts().filter(|_| case.has_lives) {
        let Some(Step { server, before, now, .. }) = servers.step(case, at, what) else { continue };
        let explain = |headline, look, cause| {
            Finding::new(at, server, headline, look)
                .in_source(case.place(at))
                .shown_by(before.at, words::BEFORE)
                .shown_by(at, words::AFTER)
                .caused_by(&[cause])
        };
        if let Some((before, term)) = before.term.zip(now.term) {
            docket.checked(Property::StateOrder);
            if term < before && before > 0 {
                let headline = say(
                    words::TERM_BACK,
                    &[("server", &server), ("before", &before), ("term", &term)],
                );
                docket.violation(Property::StateOrder, || {
                    explain(headline, words::LOOK_TERM, causes::ANY_TERM)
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
            let found = explain(headline, words::LOOK_COMMIT, causes::TRUSTS_COMMIT);
            docket.note(found.or_by(causes::SNAPSHOT_CUTS, case.unless_snapshots()));
        }
    }
}
