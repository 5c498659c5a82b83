use super::*;
use crate::nemesis::{Nemesis, Seed, Version};
use crate::sim::{Event, Setup};
use kvraft_engine::raft::{BugId, BugSet};
use kvraft_engine::types::Tick;
use std::sync::Arc;

/// A random run with faults, in which every moment can be visited.
fn random(seed: u64, bugs: BugSet) -> Session {
    let version = if seed.is_multiple_of(2) { Version::V1 } else { Version::V3 };
    let mut nemesis = Nemesis::of(Seed::new(version, seed), bugs);
    nemesis.run();
    let mut session = Session::play(Arc::new(nemesis.export()));
    session.keep_moments(200);
    session.seek(nemesis.session().world().now());
    session
}

fn code(decision: &Decision) -> &'static str {
    decision.reason.read(&mut |_| {}).split(' ').next().unwrap_or_default()
}

/// Returns the number of delivered messages.
fn check_deliveries(session: &Session, name: &str) -> usize {
    let mut walk = Walk { branch: session.current, run: Session::play(session.origin.clone()).run };
    let mut count = 0;
    walk.run.world.take_decisions();
    while let Some(step) = walk.step(&session.branches, session.place()) {
        let decisions = walk.run.world.take_decisions();
        for happened in step {
            let Event::Delivered { from, to, .. } = happened.event else { continue };
            let explains = |one: &Decision| {
                one.party == to && (one.peer == Some(from) || one.reason == Reason::Crashed)
            };
            assert!(decisions.iter().any(explains), "{name}: {happened:?} has only {decisions:?}");
            count += 1;
        }
    }
    assert_eq!(walk.run.world.trace_hash(), session.world().trace_hash(), "{name}");
    count
}

#[test]
fn every_message_has_a_reason_and_every_call_ends_in_its_reply() {
    let (mut messages, mut calls) = (0, 0);
    for seed in 0..300 {
        let session = random(seed, BugSet::NONE);
        messages += check_deliveries(&session, &format!("seed {seed}"));
        for call in session.world().history().iter().filter(|call| call.returned.is_some()) {
            let stations = session.stations(call.client, call.number);
            let [first, .., last] = &stations[..] else { panic!("seed {seed}: {call:?}") };
            assert_eq!((first.decision.reason, first.after.tick), (Reason::Called, call.call));
            let end = (Some(last.after.tick), &last.decision.answer);
            assert_eq!(
                end,
                (call.returned, &call.answer),
                "seed {seed}: {call:?} after {}",
                stations.len()
            );
            // Only the Clerk itself answers `Maybe`.
            if call.answer.as_ref().is_some_and(|it| *it != kvraft_engine::kv::Answer::Maybe) {
                let sends = |Station { decision, .. }: &Station| {
                    Some(decision.party) == last.decision.peer && decision.answer == call.answer
                };
                assert!(stations.iter().any(sends), "seed {seed}: no server replies to {call:?}");
            }
            calls += 1;
        }
    }
    assert!(messages > 100_000 && calls > 5000, "{messages} messages, {calls} calls");
}

#[test]
fn the_followers_add_stations_and_change_none() {
    let places = |stations: Vec<Station>| -> Vec<_> {
        stations.into_iter().map(|station| (station.after, station.decision)).collect()
    };
    let mut copies = 0;
    for seed in 0..40 {
        let session = random(seed, BugSet::NONE);
        for call in session.world().history().iter().filter(|call| call.returned.is_some()).take(8)
        {
            let own = places(session.stations(call.client, call.number));
            let all = places(session.stations_with_followers(call.client, call.number));
            let (same, added): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| own.contains(it));
            assert_eq!(same, own, "seed {seed}: {call:?}");
            for (_, decision) in added {
                let kinds = "appended persisted matched executed executed-unchecked duplicate";
                assert!(kinds.split(' ').any(|kind| kind == code(&decision)), "{decision:?}");
                copies += usize::from(code(&decision) == "appended");
            }
        }
    }
    assert!(copies > 200, "{copies} copies");
}

#[test]
fn steps_are_explained_with_each_bug_and_without_it() {
    for (seed, bug) in (0..).zip(BugId::ALL) {
        let session = random(seed, BugSet::of([*bug]));
        assert!(check_deliveries(&session, bug.id()) > 0 || session.world().nodes().len() == 1);
        // The correct code must not panic in a state that only the bug can reach.
        for event in (0..session.event_count()).rev().step_by(7).take(100) {
            session.decisions(event, true);
        }
    }
}

#[test]
fn without_bugs_a_step_has_the_decisions_of_the_correct_code() {
    let session = random(1, BugSet::NONE);
    let mut count = 0;
    for event in (0..session.event_count()).rev().take(300) {
        let decisions = session.decisions(event, false);
        assert_eq!(decisions, session.decisions(event, true), "event {event}");
        count += decisions.len();
    }
    assert!(count > 100, "{count} decisions");
}

/// The codes of the stations of C1's first call, after lines at tick 1000. A number is a later tick.
fn way(setup: Setup, lines: &str) -> String {
    let mut session = Session::new(setup);
    session.seek(Tick(1000));
    let leader = session.world().leader().expect("one was elected").0;
    let lines = lines.replace('L', &leader.to_string()).replace('F', &(leader % 3 + 1).to_string());
    for line in lines.split("; ") {
        match line.parse() {
            Ok(tick) => session.seek(Tick(tick)),
            Err(_) => drop(session.run_line(line).expect("it is possible")),
        }
    }
    let stations = session.stations(ClientId(1), RequestNumber(1));
    stations.iter().map(|one| code(&one.decision)).collect::<Vec<_>>().join(" ")
}

#[test]
fn writes_and_reads_have_their_stations() {
    let way = |lines| way(Setup::default(), lines);
    let write = "started persisted committed applied executed woken returned";
    assert_eq!(way("put x 1 @L"), format!("called {write}"));
    assert_eq!(way("c2 work 0 0; put x 1 @L; 3000"), format!("called {write}"));
    assert_eq!(way("get x @F"), format!("called not-leader follows-hint {write}"));
    let read = "read-confirmed read-answered returned";
    assert_eq!(way("get x via index @L"), format!("called read-waits {read}"));
    assert_eq!(way("get x via index @F"), format!("called read-forwarded {read}"));
    assert_eq!(way("get x via lease @L"), format!("called no-lease {read}"));
    let isolated = way("isolate L; put x 1 @L");
    assert!(isolated.contains("no-reply") && isolated.contains("index-reused"), "{isolated}");
}

#[test]
fn a_lease_asks_nobody() {
    let mut setup = Setup::default();
    (setup.raft.leader_stickiness, setup.raft.lease_drift) = (true, Some(100));
    assert_eq!(way(setup, "get x via lease @L"), "called lease-held read-answered returned");
}
