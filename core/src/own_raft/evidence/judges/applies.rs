//! All servers apply the same commands, each once and in order (Figure 3).

use super::case::Case;
use super::docket::{Docket, say};
use super::{causes, first_apply, words};
use crate::check::Property;
use crate::evidence::finding::Finding;
use crate::evidence::record::What;
use crate::sentence::Word;
use crate::sorted::SortedMap;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    same_commands(case, docket);
    in_order(case, docket);
}

fn same_commands(case: &Case<'_>, docket: &mut Docket) {
    let mut applied = BTreeMap::new();
    for (at, what) in case.facts() {
        let What::Applied { server, index, entry: Some(entry) } = *what else { continue };
        let command = case.entries.get(entry);
        if !command.has_command() && command.term.is_none() {
            continue;
        }
        let (first, other, first_at) = *applied.entry(index).or_insert((server, entry, at));
        if first_at != at {
            docket.checked(Property::StateMachineSafety);
        }
        // Programs often add their current term to a command that they apply, not that of its entry.
        let is_same_text = command.has_command() && command.text == case.entries.get(other).text;
        if case.differ(entry, other) && !is_same_text {
            docket.violation(Property::StateMachineSafety, || {
                let other = case.entries.get(other);
                let headline = say(
                    words::APPLIED_OTHER,
                    &[
                        ("server", &server),
                        ("command", command),
                        ("index", &index),
                        ("first", &first),
                        ("other", other),
                    ],
                );
                Finding::new(at, server, headline, words::LOOK_COMMIT)
                    .shown_by(first_at, words::ONE_ENTRY)
                    .shown_by(at, words::OTHER_ENTRY)
                    .caused_by(&[causes::TRUSTS_COMMIT, causes::COUNTS_OLD, causes::LOG_COMPARED])
                    .or_by(causes::OFFSET, case.unless_snapshots())
            });
        }
    }
}

/// What a server has given its service in this life.
#[derive(Default)]
struct Progress {
    /// The index of the last command, and its record.
    last: Option<(i64, usize)>,
    /// The snapshots. In some editions of the lab the service may decline one or accept it later,
    /// so the next command may follow any of them.
    snapshots: BTreeSet<i64>,
}

fn in_order(case: &Case<'_>, docket: &mut Docket) {
    // A no-op need not be applied, so only the index of a command can be skipped. A failed test may
    // end before any server has applied it.
    let has_failed = case.is_passed() == Some(false);
    let is_no_op =
        |entry: &_| case.term_of(*entry) > Some(0) && !case.entries.get(*entry).has_command();
    let has_no_ops =
        case.exchanges.iter().flat_map(|one| &one.request.entries).flatten().any(is_no_op);
    let index_of = |(_, what): (_, &What)| {
        if let What::Proposed { index, .. } = what {
            return index.filter(|_| has_failed && !has_no_ops);
        }
        if let What::Applied { index, .. } = what { Some(*index) } else { None }
    };
    let commands: BTreeSet<i64> = case.facts().filter_map(index_of).collect();
    first_apply::judge(case, &commands, has_no_ops, docket);
    let is_complete = case.has_lives && case.run.has_all_messages;
    let shows_gaps = is_complete
        && (!case.has_snapshots || case.tells(|what| matches!(what, What::Restored { .. })));
    let mut servers = SortedMap::<NodeId, Progress>::new();
    for (at, what) in case.facts() {
        if let What::Started { server } | What::Crashed { server } = what {
            servers.remove(server);
        }
        let (What::Applied { server, index, .. } | What::Restored { server, index }) = *what else {
            continue;
        };
        let progress = servers.get_or_default(server);
        let explain = |word: &'static Word, (last, before): (i64, usize)| {
            let headline = say(word, &[("server", &server), ("index", &index), ("last", &last)]);
            Finding::new(at, server, headline, words::LOOK_APPLY)
                .in_source(case.place_of_apply(at, server))
                .shown_by(before, words::BEFORE)
                .shown_by(at, words::AFTER)
                .caused_by(&[causes::TWO_APPLIERS, causes::APPLIED_STALE])
                .or_by(causes::SNAPSHOT_CUTS, case.unless_snapshots())
        };
        if matches!(what, What::Restored { .. }) {
            progress.snapshots.insert(index);
            if let Some(last) = progress.last.filter(|(last, _)| index < *last && has_failed) {
                docket.note_once(words::OLD_SNAPSHOT, || explain(words::OLD_SNAPSHOT, last));
            }
            continue;
        }
        let Some(last) = progress.last.replace((index, at)) else { continue };
        let previous = commands.range(..index).next_back().copied().unwrap_or(i64::MIN);
        if progress.snapshots.range(previous..index).next().is_some() {
            continue;
        }
        if index <= last.0 && is_complete {
            docket.violation(Property::StateOrder, || explain(words::APPLIED_AGAIN, last));
        } else if index < last.0 && has_failed {
            docket.note_once(words::APPLIED_AGAIN, || explain(words::APPLIED_AGAIN, last));
        } else if previous > last.0 && shows_gaps {
            docket.violation(Property::StateOrder, || explain(words::APPLIED_GAP, last));
        }
    }
}
