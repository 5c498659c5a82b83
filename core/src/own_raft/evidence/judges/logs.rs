//! Log Matching and Leader Append-Only (Figure 3).

use super::case::{Case, name_or};
use super::docket::{self, Docket, entry_id, say};
use super::servers::{Servers, Step};
use super::{causes, words};
use crate::check::{Breach, Property};
use crate::evidence::entries::EntryNumber;
use crate::evidence::finding::{Finding, Statement};
use crate::evidence::record::Rpc;
use crate::types::NodeId;
use std::collections::BTreeMap;

/// An entry as it was first seen.
struct Seen {
    entry: EntryNumber,
    /// The term of the entry before it.
    prev: Option<i64>,
    at: usize,
    is_reported: bool,
}

/// All entries so far, by index and term.
#[derive(Default)]
struct Matching(BTreeMap<(i64, i64), Seen>);

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let has_logs = case.shows(|state| state.log.is_some());
    let (mut servers, mut matching) = (Servers::default(), Matching::default());
    for (at, what) in case.facts() {
        if let Some(step) = servers.step(case, at, what) {
            let Some(from) = step.changed_from else { continue };
            let log = &servers.get(step.server).log;
            let prev = log.get(from - 1).and_then(|prev| case.term_of(prev));
            matching.compare(case, (at, step.server), prev, &mut log.since(from), docket);
            check_removal(case, &step, docket);
        } else if let Some(exchange) = case.handled(at).filter(|_| !has_logs)
            && exchange.is(Rpc::Append)
            && exchange.is_granted()
            && let (Some(prev), Some(entries)) = (exchange.request.index, &exchange.request.entries)
        {
            let mut entries = (prev + 1..).zip(entries.iter().copied());
            let prev = exchange.request.index_term.filter(|term| *term > 0);
            matching.compare(case, (exchange.sent, exchange.from), prev, &mut entries, docket);
        }
    }
}

impl Matching {
    fn compare(
        &mut self,
        case: &Case<'_>,
        (at, server): (usize, NodeId),
        mut before: Option<i64>,
        entries: &mut dyn Iterator<Item = (i64, EntryNumber)>,
        docket: &mut Docket,
    ) {
        for (index, entry) in entries {
            let prev = std::mem::replace(&mut before, case.term_of(entry));
            let Some(term) = before else { continue };
            docket.checked(Property::LogMatching);
            let seen =
                self.0.entry((index, term)).or_insert(Seen { entry, prev, at, is_reported: false });
            let id = entry_id(index, term);
            let breach = match prev.zip(seen.prev) {
                _ if case.differ(entry, seen.entry) => Breach::EntriesDiffer { server, id },
                Some((prev, other)) if prev != other => Breach::LogsDiffer {
                    server,
                    id,
                    prev: docket::term(prev),
                    other_prev: docket::term(other),
                },
                Some(_) | None => continue,
            };
            if !std::mem::replace(&mut seen.is_reported, true) {
                docket.violation(Property::LogMatching, || {
                    Finding::new(at, server, breach, words::LOOK_APPEND)
                        .in_source(case.place(at))
                        .in_source(&case.run.names.append_entries)
                        .shown_by(seen.at, words::ONE_ENTRY)
                        .shown_by(at, words::OTHER_ENTRY)
                        .caused_by(&[
                            causes::NO_PREV_CHECK,
                            causes::SHARED_SLICE,
                            causes::LATE_ARGUMENTS,
                        ])
                        .or_by(causes::OFFSET, case.unless_snapshots())
                });
            }
            return;
        }
    }
}

fn check_removal(case: &Case<'_>, step: &Step, docket: &mut Docket) {
    let leads = step.keeps_leading();
    if leads.is_some() && step.before.last != step.now.last {
        docket.checked(Property::LeaderAppendOnly);
    }
    let Some((index, entry)) = step.removed else { return };
    if let Some(term) = leads {
        let breach = Breach::LeaderRemoved {
            leader: step.server,
            term: docket::term(term),
            from: docket::index(index),
            last: docket::index(step.before.last.unwrap_or(index)),
        };
        docket.violation(Property::LeaderAppendOnly, || removal(case, step, breach.into()));
    } else if case.has_lives && step.now.term.is_some() && case.term_of(entry) == step.now.term {
        let headline =
            say(words::CUT_WITHOUT_CONFLICT, &[("server", &step.server), ("index", &index)]);
        docket.note(removal(case, step, headline));
    }
}

/// Explains a step that removes entries which had to stay.
pub(super) fn removal(case: &Case<'_>, step: &Step, headline: Statement) -> Finding {
    // The request that the server is handling.
    let recent = (0..step.now.at).rev().take(200).filter_map(|at| {
        case.exchange(at).filter(|one| one.received == Some(at) && one.to == step.server)
    });
    let request = recent.into_iter().find(|exchange| exchange.is_from_leader());
    let is_snapshot = request.is_some_and(|request| request.is(Rpc::Snapshot));
    let look = if is_snapshot { words::LOOK_SNAPSHOT } else { words::LOOK_APPEND };
    Finding::new(step.now.at, step.server, headline, look)
        .with_clue(log_end(case, step))
        .in_source(case.place(step.now.at))
        .shown_by(step.before.at, words::BEFORE)
        .shown_by(step.now.at, words::AFTER)
        .shown_by(request.map_or(step.now.at, |request| request.sent), words::REQUEST)
        .caused_by(&[causes::ALWAYS_CUT])
        .or_by(causes::SNAPSHOT_CUTS, case.unless_snapshots())
        .or_by(causes::OFFSET, case.unless_snapshots())
}

/// The clue that tells where the log ends after a step.
pub(super) fn log_end(case: &Case<'_>, step: &Step) -> Option<Statement> {
    let name = name_or(&case.run.names.log, "log");
    step.now.last.map(|last| say(words::LOG_ENDED, &[("name", &name), ("last", &last)]))
}
