//! Notes on mistakes with goroutines and locks, which a simulation cannot have.

use super::findings::Findings;
use super::words;
use crate::finding::Finding;
use crate::finding::catalogue::{Topic, causes, kinds};
use crate::run::indexed::{Exchange, Run};
use crate::run::record::{Rpc, Stall, StallReason, What};
use crate::statement::say;
use kvraft_engine::sentence::Fact;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The time that a killed server may take to stop, in ms.
const GRACE: u64 = 1000;
/// The longest time between two requests of one round, in ms.
const ROUND: u64 = 5;
/// The usual wait of a new command that is too long for the labs' test of speed, in ms.
const SLOW: u64 = 30;
/// The time after which a client's request counts as forgotten, in ms.
const FORGOTTEN: u64 = 5000;

pub(super) fn judge(run: &Run<'_>, findings: &mut Findings) {
    for (at, what) in run.facts() {
        if let What::Stalled(stall) = what {
            findings.note(stalled(run, at, stall));
        }
    }
    let notes = [killed_sends(run), round_differs(run), slow_start(run), never_replies(run)];
    notes.into_iter().flatten().for_each(|note| findings.note(note));
}

fn stalled(run: &Run<'_>, at: usize, stall: &Stall) -> Finding {
    let new = |headline, look| Finding::new(at, stall.server, headline, look);
    let found = match stall.why {
        StallReason::Lock => {
            let mut headline = say(kinds::LOCK_HELD, &[]);
            let server = stall.server.map_or(words::A_SERVER.into(), |server| Fact::name(&server));
            headline.sentence.facts.push(("server", server));
            let clue = say(words::OTHERS_WAIT, &[("places", &stall.waiting.join(", "))]);
            new(headline, Topic::Lock)
                .with_clue((!stall.waiting.is_empty()).then_some(clue))
                .caused_by(&[causes::APPLY_LOCKED, causes::CALL_LOCKED])
        }
        StallReason::Spin => {
            new(say(kinds::SPINS, &[]), Topic::Loops).caused_by(&[causes::NO_SLEEP])
        }
        StallReason::Panic => {
            let found = new(
                say(kinds::PANICKED, &[("text", &stall.text.trim_start_matches("panic: "))]),
                Topic::Panic,
            );
            let is_open = |one: &&Exchange| one.received.is_some() && one.answered.is_none();
            let open = run.exchanges.iter().rev().filter(is_open).take(3);
            let found = open.fold(found, |found, one| found.shown_by(one.sent, words::REQUEST));
            if stall.text.contains("out of range") {
                found
                    .caused_by(&[causes::UNCHECKED_INDEX])
                    .or_by(causes::OFFSET, run.unless_snapshots())
            } else {
                found
            }
        }
    };
    found.in_source(&stall.at).shown_by(at, words::HERE)
}

fn killed_sends(run: &Run<'_>) -> Option<Finding> {
    let mut crashed = SortedMap::<NodeId, usize>::new();
    // For each server: the number of late requests, and the records of its crash and the first one.
    let mut late = SortedMap::<NodeId, (u32, usize, usize)>::new();
    for (at, record) in run.records.iter().enumerate() {
        if let What::Crashed { server } = record.what {
            crashed.insert(server, at);
        } else if let Some(exchange) = run.sent(at).filter(|_| record.is_after_death)
            && let Some(&crash) = crashed.get(&exchange.from)
            && run.ms(at) - run.ms(crash) > GRACE
        {
            late.get_or_insert(exchange.from, (0, crash, at)).0 += 1;
        }
    }
    let (server, &(count, crash, at)) = late.iter().max_by_key(|(_, (count, ..))| *count)?;
    // A last round or two, after a long sleep, are harmless.
    (count >= 4 * run.test.servers).then(|| {
        let headline = say(kinds::KILLED_SENDS, &[("server", server), ("count", &count)]);
        Finding::new(at, *server, headline, Topic::Loops)
            .shown_by(crash, words::KILLED)
            .shown_by(at, words::REQUEST)
            .caused_by(&[causes::NEVER_ENDS])
    })
}

fn round_differs(run: &Run<'_>) -> Option<Finding> {
    let mut latest = SortedMap::<NodeId, &Exchange>::new();
    let mut campaigns = BTreeSet::new();
    let (one, other) = run.facts().filter_map(|(at, _)| run.sent(at)).find_map(|other| {
        if other.is(Rpc::Vote) {
            campaigns.insert((other.from, other.request.term));
        }
        let one = latest.insert(other.from, other)?;
        let (old, new) = (&one.request, &other.request);
        let differs = if other.is(Rpc::Vote) {
            old.term.is_some()
                && old.term == new.term
                && (old.index, old.index_term) != (new.index, new.index_term)
        } else {
            let has_run_for = |term| campaigns.contains(&(other.from, term));
            other.is(Rpc::Append)
                && old.term < new.term
                && has_run_for(old.term)
                && !has_run_for(new.term)
        };
        let is_round = old.rpc == new.rpc
            && one.to != other.to
            && run.ms(other.sent) - run.ms(one.sent) <= ROUND;
        (is_round && differs).then_some((one, other))
    })?;
    let headline = say(
        kinds::ROUND_DIFFERS,
        &[("server", &one.from), ("first", &one.to), ("second", &other.to)],
    );
    let found = Finding::new(other.sent, one.from, headline, Topic::Send);
    let found = found.shown_by(one.sent, words::REQUEST).shown_by(other.sent, words::REQUEST);
    Some(found.caused_by(&[causes::LATE_ARGUMENTS]))
}

/// Explains a failed test by a client's request whose handler never returns.
fn never_replies(run: &Run<'_>) -> Option<Finding> {
    if run.is_passed() != Some(false) || !run.test.has_all_messages {
        return None;
    }
    let mut open = BTreeMap::new();
    for (at, what) in run.facts().filter(|(at, _)| run.exchange(*at).is_none()) {
        if let What::Received { message, server: Some(server) } = what {
            open.insert(message, (at, *server));
        } else if let What::Answered { message, .. } | What::Lost { message } = what {
            open.remove(message);
        }
    }
    let (end, (at, server)) = (run.records.len().checked_sub(1)?, *open.values().min()?);
    let wait = Some(run.ms(end) - run.ms(at)).filter(|wait| *wait >= FORGOTTEN)?;
    let headline = say(kinds::NEVER_REPLIES, &[("server", &server), ("wait", &wait)]);
    let found = Finding::new(end, server, headline, Topic::Service);
    Some(found.shown_by(at, words::REQUEST).caused_by(&[causes::WAITS_FOR_EVER]))
}

/// Explains a failed test of speed.
fn slow_start(run: &Run<'_>) -> Option<Finding> {
    if run.is_passed() != Some(false) || !run.test.name.contains("Speed") {
        return None;
    }
    let (mut waiting, mut waits) = (SortedMap::<NodeId, usize>::new(), BTreeSet::new());
    for (at, what) in run.facts() {
        if let What::Proposed { server, .. } = what {
            waiting.get_or_insert(*server, at);
        } else if let Some(exchange) = run.sent(at)
            && let Some(proposed) = waiting.remove(&exchange.from)
        {
            waits.insert((run.ms(at) - run.ms(proposed), proposed, at));
        }
    }
    let &(wait, proposed, at) =
        waits.iter().nth(waits.len() / 2).filter(|median| median.0 >= SLOW)?;
    let found = Finding::new(at, None, say(kinds::SLOW_START, &[("wait", &wait)]), Topic::Start);
    let found = found.shown_by(proposed, words::BEFORE).shown_by(at, words::REQUEST);
    Some(found.caused_by(&[causes::WAITS_FOR_HEARTBEAT]))
}
