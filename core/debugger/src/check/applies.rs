//! All servers apply the same commands, each once and in order (Figure 3).

use super::findings::Findings;
use super::{first_apply, words};
use crate::finding::Finding;
use crate::finding::catalogue::{Topic, causes, kinds};
use crate::run::entries::EntryNumber;
use crate::run::indexed::{Exchange, Run};
use crate::run::record::{Rpc, What};
use crate::statement::say;
use kvraft_engine::sentence::Word;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::Property;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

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

#[derive(Default)]
pub(super) struct Judge {
    /// For each index: the first server that has applied it, its command, and the record.
    applied: BTreeMap<i64, (NodeId, EntryNumber, usize)>,
    /// The indexes at which a command is known to be.
    commands: BTreeSet<i64>,
    /// The servers that are sent a request which may carry a snapshot.
    offered: BTreeSet<NodeId>,
    first: first_apply::Judge,
    servers: SortedMap<NodeId, Progress>,
}

impl Judge {
    pub(super) fn resume(
        &mut self,
        run: &Run<'_>,
        records: &Range<usize>,
        findings: &mut Findings,
    ) {
        self.same_commands(run, records, findings);
        self.learn(run, records, findings);
        self.first.resume(run, records, &self.commands, findings);
        self.in_order(run, records, findings);
    }

    fn same_commands(&mut self, run: &Run<'_>, records: &Range<usize>, findings: &mut Findings) {
        for (at, what) in run.facts_in(records) {
            let What::Applied { server, index, entry: Some(entry) } = *what else { continue };
            let command = run.entries.get(entry);
            if !command.has_command() && command.term.is_none() {
                continue;
            }
            let (first, other, first_at) =
                *self.applied.entry(index).or_insert((server, entry, at));
            // Commands that have lost bytes may differ although their texts are equal.
            if first_at != at && !command.text.contains(char::REPLACEMENT_CHARACTER) {
                findings.checked(Property::StateMachineSafety);
            }
            // Programs often add their current term to a command that they apply, not that of its entry.
            let is_same_text = command.has_command() && command.text == run.entries.get(other).text;
            if run.differ(entry, other) && !is_same_text {
                findings.violation(Property::StateMachineSafety, || {
                    let other = run.entries.get(other);
                    let headline = say(
                        kinds::APPLIED_OTHER,
                        &[
                            ("server", &server),
                            ("command", command),
                            ("index", &index),
                            ("first", &first),
                            ("other", other),
                        ],
                    );
                    let found = Finding::new(at, server, headline, Topic::Commit)
                        .at_index(index)
                        .shown_by(first_at, words::ONE_ENTRY)
                        .shown_by(at, words::OTHER_ENTRY);
                    conflict_causes(run, found, [first_at, at])
                });
            }
        }
    }

    fn learn(&mut self, run: &Run<'_>, records: &Range<usize>, findings: &mut Findings) {
        // A no-op need not be applied, so only the index of a command can be skipped. A failed test may
        // end before any server has applied it.
        let counts_proposals = run.is_passed() == Some(false) && !run.traits.has_no_ops;
        for (_, what) in run.facts_in(records) {
            if let What::Proposed { index, .. } = what {
                self.commands.extend(index.filter(|_| counts_proposals));
            } else if let What::Applied { index, .. } = *what {
                // A server may have skipped it before it was known to be a command.
                let is_late = self.commands.last() > Some(&index) && !run.predates(index);
                if self.commands.insert(index) && is_late {
                    findings.suspicion(Property::StateOrder);
                }
            }
        }
        let may_carry =
            |one: &&Exchange| !one.is(Rpc::Vote) && !one.is(Rpc::PreVote) && !one.is(Rpc::Append);
        let requests = records.clone().filter_map(|at| run.sent(at));
        self.offered.extend(requests.filter(may_carry).map(|one| one.to));
    }

    fn in_order(&mut self, run: &Run<'_>, records: &Range<usize>, findings: &mut Findings) {
        let Self { commands, offered, servers, .. } = self;
        let has_failed = run.is_passed() == Some(false);
        let is_complete = run.traits.has_lives && run.test.has_all_messages;
        // Otherwise a snapshot that is not traced may fill a gap, but only on a server that can have one.
        let shows_gaps = is_complete && (!run.traits.has_snapshots || run.traits.has_restores);
        for (at, what) in run.facts_in(records) {
            if let What::Started { server } | What::Crashed { server } = what {
                servers.remove(server);
            } else if let What::Shown { server, state } = what {
                let progress = servers.get_or_default(*server);
                progress.base = state.base.or(progress.base);
            }
            let (What::Applied { server, index, .. } | What::Restored { server, index }) = *what
            else {
                continue;
            };
            let progress = servers.get_or_default(server);
            let explain = |word: &'static Word, (last, before): (i64, usize)| {
                let headline =
                    say(word, &[("server", &server), ("index", &index), ("last", &last)]);
                let found = Finding::new(at, server, headline, Topic::Apply)
                    .at_index(index)
                    .in_source(run.place_of_apply(at, server))
                    .shown_by(before, words::BEFORE)
                    .shown_by(at, words::AFTER);
                order_causes(run, found, server, (last, before), index)
            };
            if matches!(what, What::Restored { .. }) {
                progress.snapshots.insert(index);
                if let Some(last) = progress.last.filter(|(last, _)| index < *last && has_failed) {
                    findings.note_once(kinds::OLD_SNAPSHOT, || explain(kinds::OLD_SNAPSHOT, last));
                }
                continue;
            }
            let Some(last) = progress.last.replace((index, at)) else { continue };
            let previous = commands.range(..index).next_back().copied().unwrap_or(i64::MIN);
            if progress.snapshots.range(previous..index).next().is_some()
                || run.predates(index.saturating_sub(1))
            {
                continue;
            }
            let has_none =
                progress.base.is_some_and(|base| base <= last.0) && !offered.contains(&server);
            if index <= last.0 && is_complete {
                findings.violation(Property::StateOrder, || explain(kinds::APPLIED_AGAIN, last));
            } else if index < last.0 && has_failed {
                findings.note_once(kinds::APPLIED_AGAIN, || explain(kinds::APPLIED_AGAIN, last));
            } else if previous > last.0 && (shows_gaps || is_complete && has_none) {
                findings.violation(Property::StateOrder, || explain(kinds::APPLIED_GAP, last));
            }
        }
    }
}

/// The causes of two commands that are applied at one index, in these records.
fn conflict_causes(run: &Run<'_>, found: Finding, applies: [usize; 2]) -> Finding {
    let mut are_own = true;
    for at in applies {
        let What::Applied { server, index, entry: Some(entry) } = run.records[at].what else {
            continue;
        };
        let (servers, _) = run.replay(at);
        let (own, command) = (servers.get(server), &run.entries.get(entry).text);
        let has = |index| own.log.get(index).is_some_and(|it| run.entries.get(it).text == *command);
        let is_shifted = !has(index) && (has(index - 1) || has(index + 1));
        if is_shifted && run.traits.has_snapshots {
            return found.about(Topic::Apply).caused_by(&[causes::OFFSET]);
        }
        let held = own.log.get(index).and_then(|entry| run.term_of(entry));
        are_own &= held.is_some() && held == own.now.term;
    }
    found
        .caused_by(&[causes::TRUSTS_COMMIT, causes::LOG_COMPARED])
        .or_by(causes::COUNTS_OLD, are_own.then_some(words::OWN_TERM))
        .or_by(causes::OFFSET, run.unless_snapshots())
}

/// The causes of `index` after the index and the record `last`.
fn order_causes(
    run: &Run<'_>,
    found: Finding,
    server: NodeId,
    (last, before): (i64, usize),
    index: i64,
) -> Finding {
    let has_snapshot = (before..=found.record).any(|at| {
        matches!(run.records[at].what, What::Restored { server: own, .. } if own == server)
            || run.exchange(at).is_some_and(|one| one.is(Rpc::Snapshot) && one.to == server)
    });
    let is_sent = run.exchanges.iter().any(|one| one.is(Rpc::Snapshot) && one.to == server);
    let no_snapshot = (run.test.has_all_messages && !is_sent).then_some(words::NONE_SENT);
    let later = run.facts().skip_while(|(at, _)| *at <= found.record).map(|(_, what)| what);
    let is_overtaken = later.take_while(|what| **what != What::Started { server }).any(|what| {
        matches!(*what, What::Applied { server: own, index: late, .. }
            if own == server && last < late && late < index)
    });
    let one_thread = run.unless_threads(server, found.record).filter(|_| !is_overtaken);
    found
        .or_by(causes::TWO_APPLIERS, one_thread)
        .caused_by(&[causes::APPLIED_STALE])
        .or_by(causes::SNAPSHOT_CUTS, no_snapshot.filter(|_| !has_snapshot))
        .mostly_by_if(has_snapshot && index <= last, causes::SNAPSHOT_CUTS)
        .mostly_by_if(has_snapshot && index > last, causes::APPLIED_STALE)
        .mostly_by_if(is_overtaken, causes::TWO_APPLIERS)
}
