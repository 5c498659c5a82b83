//! The stage `restart`, and the checks of `snapshots` that need no service.

use super::copy::WATCH;
use super::lead::steps_down;
use super::repair::{arrives_late, held_for};
use crate::node::message::RpcKind::{Append, Snapshot, Vote};
use crate::node::stages::campaigns::{S0, S1, S2, S3, S4};
use crate::node::stages::disturbance::rpc_name;
use crate::node::stages::entries::Accepted;
use crate::node::stages::steering::{Exchange, GRACE, Moment, Steered, Steering, Treatment};
use crate::node::stages::words::sentence;
use kvraft_engine::types::NodeId;

/// The number of entries between two snapshots.
pub const EVERY: u64 = 5;

pub fn vote(run: &mut Steering<'_, '_>) -> Steered {
    let term = run.rivals([S0, S2])?;
    run.treat(Treatment::Lose, |one| one.kind == Some(Append));
    let voted = run.obtain(S0, S1)?.latest().clone();
    keeps_vote(run, S1, term, &voted)?;
    run.win(S0, term)?;
    // A candidate need not have saved its own vote before it leads.
    let elected = run.last_of(S0);
    let asked = run.exchanges.iter().find(|one| one.is(Vote, S0, S1)).map(|one| one.sent.clone());
    keeps_vote(run, S0, term, &asked.unwrap_or(elected))
}

/// S1 learns a term from a response, and votes in it later. So its vote is all that changes then.
pub fn vote_in_known_term(run: &mut Steering<'_, '_>) -> Steered {
    let old = run.rivals([S1, S0, S2])?;
    let late = run.held_request(S1, S0)?;
    let term = run.rivals([S0, S2])?;
    run.treat(Treatment::Lose, |one| one.kind == Some(Append));
    run.deliver(late)?;
    run.sleep(GRACE)?;
    if run.term(S1) != term {
        return vote_after_heartbeat(run, term);
    }
    let learns = sentence!(GETS_RESPONSE, server = S1, peer = S0, term = old);
    run.say(&run.last_of(S1), learns.with("rpc", &rpc_name(Some(Vote))));
    let voted = run.obtain(S0, S1)?.latest().clone();
    keeps_vote(run, S1, term, &voted)
}

/// S0 has ignored the old request, so S1 learns the term when S0 leads. S1 may refuse the late request then.
fn vote_after_heartbeat(run: &mut Steering<'_, '_>, term: u64) -> Steered {
    let late = run.held_request(S0, S1)?;
    run.treat(Treatment::Lose, |one| one.kind == Some(Append) && one.to != S1);
    run.obtain(S0, S3)?;
    run.obtain(S0, S4)?;
    run.win(S0, term)?;
    run.heartbeat(S0, S1)?;
    run.treat(Treatment::Lose, |one| one.kind == Some(Append));
    let asked = run.deliver(late)?;
    if asked.is_granted() { keeps_vote(run, S1, term, asked.latest()) } else { Ok(()) }
}

/// Demands that a server which has voted for S0 refuses S2 after a restart.
fn keeps_vote(run: &mut Steering<'_, '_>, server: NodeId, term: u64, voted: &Moment) -> Steered {
    let (saved, start) = run.restart(server)?;
    let second = run.ask(S2, server)?;
    if !second.is_granted() {
        return Ok(());
    }
    run.say(second.latest(), sentence!(VOTES, server = server, candidate = S2, term = term));
    voted.ensure((saved.term, saved.vote) == (term, Some(S0.0)), || {
        sentence!(VOTE_UNSAVED, server = server, term = term, candidate = S2)
    })?;
    start.fail(sentence!(VOTE_UNREAD, server = server, term = term, candidate = S2))
}

pub fn term(run: &mut Steering<'_, '_>) -> Steered {
    run.treat(Treatment::Lose, |one| one.is(Vote, S0, S2));
    run.elect(S0)?;
    let entry = run.append(S0, 1)?;
    let (stored, term) = (run.copy(&entry, S2)?, entry.term);
    let (saved, start) = run.restart(S2)?;
    let own = run.term(S2);
    if own >= term {
        return refusal_in_later_term(run);
    }
    stored.ensure(saved.term >= term, || {
        sentence!(TERM_UNSAVED, server = S2, term = term, own = own)
    })?;
    start.fail(sentence!(TERM_UNREAD, server = S2, term = term, own = own))
}

/// S1 learns of a later term only from a candidate that it refuses.
fn refusal_in_later_term(run: &mut Steering<'_, '_>) -> Steered {
    run.pass_all();
    run.connect(&[S0, S1]);
    run.commit(&[S0, S1], 1)?;
    run.connect(&[S1, S2]);
    let term = run.term(S1);
    run.try_alone(S2, |it| it.term(S1) > term).map(drop)
}

pub fn log(run: &mut Steering<'_, '_>) -> Steered {
    run.elect(S0)?;
    run.connect(&[S0, S1]);
    let entry = run.append(S0, 1)?;
    let stored = run.copy(&entry, S1)?;
    run.say(&stored, sentence!(STORES, server = S1, index = entry.index));
    keeps_index(run, S1, entry.index, &stored)?;
    // Without S2, the leader has counted its own copy.
    run.apply(&entry, S0)?;
    keeps_index(run, S0, entry.index, &entry.at)
}

fn keeps_index(run: &mut Steering<'_, '_>, server: NodeId, index: u64, stored: &Moment) -> Steered {
    let (saved, start) = run.restart(server)?;
    if run.log(server).last() >= index {
        return Ok(());
    }
    stored.ensure(saved.last() >= index, || {
        sentence!(ENTRY_UNSAVED, server = server, index = index)
    })?;
    start.fail(sentence!(ENTRY_UNREAD, server = server, index = index))
}

pub fn all(run: &mut Steering<'_, '_>) -> Steered {
    run.commit(&[S0, S1, S2], 2)?;
    run.restart_all()?;
    run.commit(&[S1, S0, S2], 1).map(drop)
}

/// Demands that a server saves a snapshot, now that it has applied twice as much as one needs.
pub fn has_snapshot(run: &mut Steering<'_, '_>, server: NodeId) -> Steered {
    let (is_saved, index) =
        (run.wait(WATCH, |it| it.world.machine(server.0).saved.base() > 0)?, run.applied(server));
    run.when_applied(server, EVERY)
        .ensure(is_saved, || sentence!(NO_SNAPSHOT, server = server, index = index))
}

/// Commits one entry after the other, so that snapshots fall between them. It is one step.
fn commit_singly(run: &mut Steering<'_, '_>, servers: &[NodeId], count: u64) -> Steered<Accepted> {
    run.elect(servers[0])?;
    let steps = run.steps.len();
    for _ in 1..count {
        run.commit(servers, 1)?;
        run.steps.truncate(steps);
    }
    run.commit(servers, 1)
}

pub fn compact(run: &mut Steering<'_, '_>) -> Steered {
    let Accepted { index, term, .. } = commit_singly(run, &[S0, S1, S2], 2 * EVERY + 1)?;
    [S0, S1, S2].into_iter().try_for_each(|server| has_snapshot(run, server))?;
    run.restart_all()?;
    run.world.snapshot_every = None;
    run.commit(&[S1, S0, S2], 1)?;
    take_snapshot(run, S1, index)?;
    let snapshot = run.log(S1).snapshot.as_ref().filter(|it| it.index == index);
    let found = snapshot.map_or(term, |it| it.term);
    run.last_of(S1).ensure(found == term, || {
        sentence!(SNAPSHOT_TERM, server = S1, index = index, found = found, term = term)
    })
}

/// The old leader needs a snapshot, and has entries beyond its end.
pub fn install(run: &mut Steering<'_, '_>) -> Steered {
    run.commit(&[S0, S1, S2], 1)?;
    run.connect(&[S1, S2]);
    let old = run.append(S0, 2 * EVERY)?;
    let last = commit_singly(run, &[S1, S2], EVERY)?;
    has_snapshot(run, S1)?;
    run.connect(&[S0, S1, S2]);
    if run.owed(&last, |it| it.log(S0).base() > 0)? {
        let (at, log) = (run.last_of(S0), run.log(S0));
        let (index, is_kept) =
            (log.base(), log.entries().iter().any(|entry| entry.term == old.term));
        at.ensure(!is_kept, || {
            sentence!(TAIL_KEPT, server = S0, term = last.term, old = old.term)
        })?;
        run.say(&at, sentence!(INSTALLS, server = S0, index = index));
        run.commit(&[S1, S0, S2], 1)?;
        return keeps_installed(run);
    }
    run.copy(&last, S0).map(drop)
}

/// S0 falls behind again, and crashes directly after its response to the snapshot.
fn keeps_installed(run: &mut Steering<'_, '_>) -> Steered {
    run.connect(&[S1, S2]);
    let (last, position) = (commit_singly(run, &[S1, S2], 2 * EVERY)?, run.exchanges.len());
    // Otherwise a Raft that works by ticks would make up for all that it has missed, and time out.
    run.restart(S0)?;
    run.connect(&[S0, S1, S2]);
    let installed = |it: &Steering<'_, '_>| {
        let is_it = |one: &&Exchange| one.is(Snapshot, S1, S0) && one.response.is_some();
        it.since(position).find(is_it).map(|one| (one.index, one.latest().clone()))
    };
    run.owed(&last, |it| installed(it).is_some() || it.has(S0, &last))?;
    let Some((index, at)) = installed(run) else { return run.copy(&last, S0).map(drop) };
    run.say(&at, sentence!(INSTALLS, server = S0, index = index));
    keeps_index(run, S0, index, &at)
}

/// The old leader hears of the later term only from a snapshot.
pub fn later_term(run: &mut Steering<'_, '_>) -> Steered {
    run.commit(&[S0, S1, S2], 1)?;
    run.connect(&[S1, S2]);
    let last = commit_singly(run, &[S1, S2], 2 * EVERY)?;
    has_snapshot(run, S1)?;
    run.treat(Treatment::Lose, |one| one.to == S0 && one.kind != Some(Snapshot));
    run.link(|from, _| from != S0);
    let handled = |it: &Steering<'_, '_>| {
        let mut all = it.handled_by(S0, &last);
        all.find(|(one, _)| one.kind == Some(Snapshot)).map(|(one, _)| one.clone())
    };
    // A leader may also probe with heartbeats first, and sends its snapshot only after a refusal.
    run.wait(WATCH, |it| handled(it).is_some())?;
    let Some(one) = handled(run) else {
        run.pass_all();
        run.wait(WATCH, |it| handled(it).is_some())?;
        return handled(run).map_or(Ok(()), |one| run.watch_timer(&one));
    };
    let has_stepped_down = run.wait(WATCH, |it| !it.leads(S0))?;
    one.latest().ensure(has_stepped_down, || {
        sentence!(LEADS_AFTER_SNAPSHOT, server = S0, term = last.term)
    })?;
    run.watch_timer(&one)
}

/// A snapshot is overtaken by the entries in it, and later entries by a snapshot.
pub fn late(run: &mut Steering<'_, '_>) -> Steered {
    run.world.snapshot_every = None;
    run.elect(S0)?;
    run.settle(S0, &[S2])?;
    run.treat(Treatment::Hold, |one| one.to == S2 && one.response.is_none());
    let first = run.append(S0, 1)?;
    let append = held_for(run, &first, S2, |one| one.carries(first.index))?;
    let last = commit_singly(run, &[S0, S1], 3)?;
    run.wait(WATCH, |it| it.exchanges.iter().any(|one| one.to == S2 && one.commit >= last.index))?;
    take_snapshot(run, S0, last.index - 1)?;
    run.treat(Treatment::Hold, |one| one.kind == Some(Snapshot));
    let snapshot = held_for(run, &last, S2, |one| one.kind == Some(Snapshot))?;
    let others = |it: &Steering<'_, '_>, kind| -> Vec<u64> {
        let held = it.exchanges.iter().filter(|one| one.is(kind, S0, S2) && it.is_held(one));
        held.map(|one| one.id).filter(|id| ![append, snapshot].contains(id)).collect()
    };
    run.wait(2 * WATCH, |it| !others(it, Snapshot).is_empty())?;
    let copy = others(run, Snapshot).first().copied();
    run.pass_all();
    for id in others(run, Append) {
        run.deliver(id)?;
    }
    run.say(&run.last_of(S2), sentence!(HEARS, server = S2, leader = S0));
    if run.has(S2, &last) {
        arrives_late(run, snapshot, &last)?;
    }
    let newer = run.commit(&[S0, S1, S2], 2)?;
    take_snapshot(run, S2, newer.index - 1)?;
    for id in copy.into_iter().chain([append]) {
        arrives_late(run, id, &newer)?;
    }
    run.commit(&[S0, S1, S2], 1).map(drop)
}

/// Leaves followers of one term whose logs are only a snapshot, as the beginning of an earlier script.
pub fn begin_compacted(run: &mut Steering<'_, '_>) -> Steered {
    // No script elects the last server first, so a leader's snapshot is of a term that it has not won.
    let servers: Vec<_> = run.all().into_iter().rev().collect();
    run.commit(&servers, 2)?;
    run.treat(Treatment::Lose, |_| true);
    run.sleep(GRACE)?;
    run.restart_all()?;
    run.wait(WATCH, |it| it.world.network.moving().next().is_none())?;
    run.pass_all();
    (run.began, run.exchanges) = (run.now().ms, Vec::new());
    Ok(())
}

/// Lets only the snapshots of a leader arrive that a script has left behind in an earlier term.
pub fn end_compacted(run: &mut Steering<'_, '_>) -> Steered {
    let is_old = |one: &&Exchange| run.leads(one.from) && run.term(one.from) < run.term(one.to);
    let old = run.exchanges.iter().filter(is_old).rfind(|one| one.kind == Some(Snapshot));
    let Some(&Exchange { from, to, .. }) = old else { return Ok(()) };
    run.treat(Treatment::Lose, |_| true);
    run.sleep(GRACE)?;
    run.treat(Treatment::Lose, move |one| !one.is(Snapshot, from, to));
    run.connect(&[from, to]);
    let (position, own, base) = (run.exchanges.len(), run.term(to), run.log(to).base());
    let late =
        |it: &Steering<'_, '_>| it.since(position).find(|one| one.returned.is_some()).cloned();
    run.wait(WATCH, |it| late(it).is_some())?;
    let Some(late) = late(run) else { return Ok(()) };
    let is_installed = base < late.index && run.log(to).base() == late.index;
    late.handled.clone().unwrap_or_default().ensure(!is_installed, || {
        sentence!(OLD_ACCEPTED, server = to, own = own, term = late.term)
    })?;
    steps_down(run, from, own, late.latest())?;
    run.watch_timer(&late)
}

fn take_snapshot(run: &mut Steering<'_, '_>, server: NodeId, index: u64) -> Steered {
    let input = run.world.ledger.snapshot_input(index);
    let ((), at) = run.act(|world| world.tell(server.0, format_args!("{input}")))?;
    run.say(&at, sentence!(COMPACTS, server = server, index = index));
    Ok(())
}
