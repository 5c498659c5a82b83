//! All servers apply the same commands, each once and in order (Figure 3).

use super::case::{Case, Exchange};
use super::docket::{Docket, say};
use super::{causes, first_apply, words};
use crate::check::Property;
use crate::evidence::finding::Finding;
use crate::evidence::record::{Rpc, What};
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
                let found = Finding::new(at, server, headline, words::LOOK_COMMIT)
                    .shown_by(first_at, words::ONE_ENTRY)
                    .shown_by(at, words::OTHER_ENTRY);
                conflict_causes(case, found, [first_at, at])
            });
        }
    }
}

/// The causes of two commands that are applied at one index, in these records.
fn conflict_causes(case: &Case<'_>, found: Finding, applies: [usize; 2]) -> Finding {
    let mut are_own = true;
    for at in applies {
        let What::Applied { server, index, entry: Some(entry) } = case.run.records[at].what else {
            continue;
        };
        let (servers, _) = case.replay(at);
        let (own, command) = (servers.get(server), &case.entries.get(entry).text);
        let has =
            |index| own.log.get(index).is_some_and(|it| case.entries.get(it).text == *command);
        let is_shifted = !has(index) && (has(index - 1) || has(index + 1));
        if is_shifted && case.has_snapshots {
            return Finding { look: words::LOOK_APPLY, ..found }.caused_by(&[causes::OFFSET]);
        }
        let held = own.log.get(index).and_then(|entry| case.term_of(entry));
        are_own &= held.is_some() && held == own.now.term;
    }
    found
        .caused_by(&[causes::TRUSTS_COMMIT, causes::LOG_COMPARED])
        .or_by(causes::COUNTS_OLD, are_own.then_some(words::OWN_TERM))
        .or_by(causes::OFFSET, case.unless_snapshots())
}

/// The causes of `index` after the index and the record `last`.
fn order_causes(
    case: &Case<'_>,
    found: Finding,
    server: NodeId,
    (last, before): (i64, usize),
    index: i64,
) -> Finding {
    let has_snapshot = (before..=found.record).any(|at| {
        matches!(case.run.records[at].what, What::Restored { server: own, .. } if own == server)
            || case.exchange(at).is_some_and(|one| one.is(Rpc::Snapshot) && one.to == server)
    });
    let is_sent = case.exchanges.iter().any(|one| one.is(Rpc::Snapshot) && one.to == server);
    let no_snapshot = (case.run.has_all_messages && !is_sent).then_some(words::NONE_SENT);
    let later = case.facts().skip_while(|(at, _)| *at <= found.record).map(|(_, what)| what);
    let is_overtaken = later.take_while(|what| **what != What::Started { server }).any(|what| {
        matches!(*what, What::Applied { server: own, index: late, .. }
            if own == server && last < late && late < index)
    });
    found
        .caused_by(&[causes::TWO_APPLIERS, causes::APPLIED_STALE])
        .or_by(causes::SNAPSHOT_CUTS, no_snapshot.filter(|_| !has_snapshot))
        .mostly_by_if(has_snapshot && index <= last, causes::SNAPSHOT_CUTS)
        .mostly_by_if(has_snapshot && index > last, causes::APPLIED_STALE)
        .mostly_by_if(is_overtaken, causes::TWO_APPLIERS)
}

/// What a server has given its service in this life.
#[derive(Default)]
struct Progress {
    /// The index of the last command, and its record.
    last: Option<(i64, usize)>,
    /// The snapshots. In some editions of the lab the service may decline one or accept it later,
    /// so the next command may follow any of them.
    snapshots: BTreeSet<i64>,
    /// The end of its own snapshot, as it has shown it last.
    base: Option<i64>,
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
    // Otherwise a snapshot that is not traced may fill a gap, but only on a server that can have one.
    let may_carry =
        |one: &&Exchange<'_>| !one.is(Rpc::Vote) && !one.is(Rpc::PreVote) && !one.is(Rpc::Append);
    let offered: BTreeSet<_> = case.exchanges.iter().filter(may_carry).map(|one| one.to).collect();
    let mut servers = SortedMap::<NodeId, Progress>::new();
    for (at, what) in case.facts() {
        if let What::Started { server } | What::Crashed { server } = what {
            servers.remove(server);
        } else if let What::Shown { server, state } = what {
            let progress = servers.get_or_default(*server);
            progress.base = state.base.or(progress.base);
        }
        let (What::Applied { server, index, .. } | What::Restored { server, index }) = *what else {
            continue;
        };
        let progress = servers.get_or_default(server);
        let explain = |word: &'static Word, (last, before): (i64, usize)| {
            let headline = say(word, &[("server", &server), ("index", &index), ("last", &last)]);
            let found = Finding::new(at, server, headline, words::LOOK_APPLY)
                .in_source(case.place_of_apply(at, server))
                .shown_by(before, words::BEFORE)
                .shown_by(at, words::AFTER);
            order_causes(case, found, server, (last, before), index)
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
        let has_none =
            progress.base.is_some_and(|base| base <= last.0) && !offered.contains(&server);
        if index <= last.0 && is_complete {
            docket.violation(Property::StateOrder, || explain(words::APPLIED_AGAIN, last));
        } else if index < last.0 && has_failed {
            docket.note_once(words::APPLIED_AGAIN, || explain(words::APPLIED_AGAIN, last));
        } else if previous > last.0 && (shows_gaps || is_complete && has_none) {
            docket.violation(Property::StateOrder, || explain(words::APPLIED_GAP, last));
        }
    }
}
