use super::*;
use kvraft_engine::raft::Revision;

fn until_leader(session: &mut Session) {
    while session.world().leader().is_none() {
        assert!(session.step());
    }
}

#[test]
fn a_put_is_committed_and_read_back() {
    let mut session = Session::new(Setup::default());
    until_leader(&mut session);
    session.run_line("put x 1").expect("a client is there");
    session.run_line("get x").expect("calls queue");
    session.advance(1000, u64::MAX);
    let answers: Vec<String> = session
        .world()
        .history()
        .iter()
        .map(|operation| operation.answer.as_ref().map_or("-".to_owned(), ToString::to_string))
        .collect();
    assert_eq!(answers, ["OK", "1"]);
    assert!(session.report().is_clean(), "{:?}", session.report().violations());
    for node in session.world().nodes() {
        assert_eq!(node.server().store().get("x"), Some("1"));
    }
}

#[test]
fn the_same_actions_give_the_same_hash_and_others_another() {
    let run = |seed, line: &str| {
        let mut session = Session::new(Setup { seed, ..Setup::default() });
        session.advance(500, u64::MAX);
        session.run_line(line).expect("possible");
        session.advance(2000, u64::MAX);
        session.world().trace_hash()
    };
    assert_eq!(run(1, "put x 1"), run(1, "put x 1"));
    assert_ne!(run(1, "put x 1"), run(1, "put x 2"));
    assert_ne!(run(1, "put x 1"), run(2, "put x 1"));
}

#[test]
fn slices_of_time_and_budgets_do_not_change_a_run() {
    let mut whole = Session::new(Setup::default());
    whole.advance(3000, u64::MAX);
    let mut sliced = Session::new(Setup::default());
    let mut left = 3000;
    while left > 0 {
        left -= sliced.advance(left.min(7), 3);
    }
    assert_eq!(whole.world().trace_hash(), sliced.world().trace_hash());
    assert_eq!(whole.world().now(), sliced.world().now());
}

#[test]
fn the_way_back_reaches_the_start_however_time_passed_there() {
    let mut session = Session::new(Setup::default());
    for _ in 0..50 {
        session.advance(7, u64::MAX);
    }
    session.seek(Tick(0));
    assert_eq!(session.place(), Place::default());
    session.seek(Tick(3));
    assert_eq!(session.world().now(), Tick(3));
}

#[test]
fn only_the_latest_events_are_kept() {
    let mut session = Session::new(Setup::default());
    session.keep_events(10);
    session.advance(1000, u64::MAX);
    let kept: Vec<u64> = session.events_since(0).map(|(at, _)| at).collect();
    assert_eq!(kept.len(), 10);
    assert_eq!(kept.last(), Some(&(session.event_count() - 1)));
    assert_eq!(session.events_since(session.event_count() - 3).count(), 3);
    assert_eq!(session.events_since(u64::MAX).count(), 0);
}

#[test]
fn what_is_scheduled_does_not_pile_up() {
    let mut session = Session::new(Setup::default());
    for line in ["c1 work 0 5", "c2 work 0 0"] {
        session.run_line(line).expect("both clients exist");
    }
    for _ in 0..60 {
        session.advance(1000, u64::MAX);
        let in_flight = session.world().messages().count();
        assert!(session.world().scheduled() <= in_flight + 30, "wake-ups are set again and again");
    }
}

#[test]
fn impossible_actions_change_nothing() {
    let mut session = Session::new(Setup::default());
    session.run_line("crash 2").expect("it runs");
    let hash = session.world().trace_hash();
    let lines = [
        "crash 2",
        "restart 1",
        "pause 2",
        "resume 1",
        "crash 9",
        "cut 1 1",
        "c7 get x",
        "partition 1 2 | 2",
        "loss 101",
        "delay 9 3",
        "delay 1 99999999",
        "timeout 2",
        "put \"\" 1",
    ];
    for line in lines {
        assert!(session.run_line(line).is_err(), "{line}");
    }
    assert_eq!(session.world().trace_hash(), hash);
    assert_eq!(session.recording().len(), 1);
}

#[test]
fn a_step_comes_to_an_end_where_nothing_happens_any_more() {
    let mut session = Session::new(Setup { servers: 1, clients: 0, ..Setup::default() });
    session.advance(1000, u64::MAX);
    assert!(!session.step());
}

/// A busy session with some trouble in it.
fn eventful() -> Session {
    let mut session = Session::new(Setup::default().with_revision(Revision::R1));
    for line in ["c1 work 0 30", "c2 work 5 50"] {
        session.run_line(line).expect("both clients exist");
    }
    for (at, line) in [(700, "crash leader"), (1500, "put x 1"), (2500, "isolate leader")] {
        session.seek(Tick(at));
        session.run_line(line).expect("possible then");
    }
    session.seek(Tick(6000));
    session
}

fn state(session: &Session) -> (u64, Place) {
    (session.world().trace_hash(), session.place())
}

#[test]
fn every_moment_can_be_visited_again() {
    let mut session = eventful();
    let end = state(&session);
    let ticks = [5999, 3000, 2500, 2499, 701, 700, 12, 0];
    let seen = ticks.map(|tick| {
        session.seek(Tick(tick));
        (session.world().trace_hash(), session.recording().len())
    });
    assert_eq!(seen.map(|(_, done)| done), [5, 5, 5, 4, 3, 3, 2, 2]);
    for (tick, (hash, _)) in ticks.into_iter().zip(seen).rev() {
        session.seek(Tick(tick));
        assert_eq!(session.world().trace_hash(), hash, "at {tick}");
    }
    session.seek(Tick(6000));
    assert_eq!(state(&session), end);
    assert_eq!(session.branches().len(), 1, "looking changes nothing");
}

#[test]
fn steps_back_undo_steps_forth() {
    let mut session = eventful();
    session.seek(Tick(2500));
    let mut states = vec![state(&session)];
    for _ in 0..40 {
        assert!(session.step());
        states.push(state(&session));
    }
    for expected in states.iter().rev().skip(1) {
        assert!(session.step_back());
        assert_eq!(session.world().trace_hash(), expected.0);
        assert_eq!(session.event_count(), expected.1.events);
    }
    session.seek_event(1);
    assert!(session.step_back());
    assert!(!session.step_back(), "there is nothing before the start");
    assert_eq!(session.event_count(), 0);
}

#[test]
fn to_act_in_the_past_begins_a_branch_and_the_old_future_stays() {
    let mut session = eventful();
    let end = state(&session);
    session.seek(Tick(2000));
    assert!(session.run_line("crash 9").is_err());
    assert_eq!(session.branches().len(), 1, "what is refused begins nothing");
    session.run_line("put y 2").expect("a client is there");
    assert_eq!((session.branches().len(), session.current()), (2, BranchId(1)));
    session.seek(Tick(6000));
    assert_ne!(session.world().trace_hash(), end.0);
    let other_end = state(&session);

    let difference = session.compare(BranchId(0), BranchId(1)).expect("they differ");
    let one = difference.one.expect("the first went on");
    let other = difference.other.expect("the second, too");
    assert!(one.tick >= Tick(2000) && other.tick == Tick(2000), "{one:?} {other:?}");
    assert!(session.compare(BranchId(1), BranchId(1)).is_none());

    assert!(session.switch(BranchId(0)));
    assert_eq!(state(&session), end);
    assert!(session.switch(BranchId(1)));
    assert_eq!(state(&session), other_end);
    assert!(!session.switch(BranchId(7)));
    // A branch of the branch, begun in the part that belongs to the first one.
    session.seek(Tick(1000));
    session.run_line("put z 3").expect("a client is there");
    assert_eq!(session.branches()[2].origin().map(|(branch, _)| branch), Some(BranchId(0)));
    assert!(session.switch(BranchId(0)));
    session.seek(Tick(6000));
    assert_eq!(state(&session), end);
}

#[test]
fn an_action_in_the_middle_of_a_tick_is_done_there_again() {
    let mut session = eventful();
    session.seek(Tick(4000));
    for _ in 0..25 {
        session.step();
        if session.run.place_in_tick().is_some() {
            break;
        }
    }
    assert!(session.run.place_in_tick().is_some(), "some tick has two things in it");
    session.run_line("put m 1").expect("a client is there");
    session.seek(Tick(8000));
    let end = state(&session);
    session.seek(Tick(0));
    session.seek(Tick(8000));
    assert_eq!(state(&session), end);
}

#[test]
fn little_memory_only_costs_time() {
    let mut session = Session::new(Setup::default());
    session.keep_memory(300_000);
    session.run_line("c1 work 0 0").expect("it exists");
    session.advance(60_000, u64::MAX);
    assert!(session.keyframes.bytes() <= 300_000, "{} bytes", session.keyframes.bytes());
    let end = state(&session);
    session.seek(Tick(30_000));
    session.seek(Tick(60_000));
    assert_eq!(state(&session), end);
}

#[test]
fn events_of_any_time_can_be_read_without_going_there() {
    let mut session = eventful();
    let all: Vec<Happened> = session.events_since(0).map(|(_, event)| event.clone()).collect();
    session.seek(Tick(100));
    let count = all.len() as u64;
    assert_eq!(session.events_between(0, u64::MAX), all);
    assert_eq!(session.events_between(count - 10, count), all[all.len() - 10..]);
    assert_eq!(session.world().now(), Tick(100));
}

/// A condition that never holds makes the session look at each step by itself.
#[test]
fn routine_steps_in_a_series_leave_what_single_steps_leave() {
    use crate::nemesis::{Nemesis, Seed, Version};
    use kvraft_engine::raft::{BugId, BugSet};
    let mut violations = 0;
    for seed in 0..8 {
        let bugs =
            if seed % 2 == 0 { BugSet::NONE } else { BugSet::NONE.plus(BugId::SendBeforePersist) };
        let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), bugs);
        nemesis.trouble(1500);
        let scenario = Arc::new(Scenario { expectations: Vec::new(), ..nemesis.export() });
        let [series, single] = [None, Some(Condition::Any(Vec::new()))].map(|stop| {
            let mut session = Session::play(scenario.clone());
            session.stop_when(stop);
            session.keep_events(100);
            session.keep_moments(500);
            session.compact_after(60);
            let mut seen = Vec::new();
            for _ in 0..30 {
                session.advance(200, 300);
                let events: Vec<_> =
                    session.events_since(0).map(|(at, one)| (at, one.clone())).collect();
                seen.push((session.place(), session.keyframes(), events));
            }
            violations += session.report().violations().len();
            session.seek_event(session.event_count() / 2);
            (seen, session.place(), session.branch().marks.clone(), session.branch().end_hash)
        });
        assert!(series == single, "seed {seed}");
    }
    assert!(violations > 0);
}

#[test]
fn a_jump_in_portions_ends_where_one_jump_does() {
    let mut session = Session::new(Setup::default());
    session.keep_memory(0);
    session.advance(500, u64::MAX);
    session.run_line("put x 1").expect("a client is there");
    session.advance(5000, u64::MAX);
    let mut whole = session.clone();
    for tick in [4000, 500, 0, 6000].map(Tick) {
        whole.seek(tick);
        let mut count = session.event_count();
        while !session.seek_within(tick, 100) {
            assert!(session.event_count() < count + 150, "a portion is short");
            count = session.event_count();
        }
        assert_eq!(session.place(), whole.place());
        assert_eq!(session.world().trace_hash(), whole.world().trace_hash());
    }
    for events in [1001, 7, u64::MAX] {
        whole.seek_event(events);
        let calls = (1..1000).find(|_| session.seek_event_within(events, 100));
        assert_eq!(calls == Some(1), events == 7);
        assert_eq!(session.place(), whole.place());
    }
}

#[test]
fn an_entry_that_is_compacted_in_the_step_of_its_commit_is_known_as_committed() {
    let mut setup = Setup { clients: 8, disk: (5, 40), ..Setup::default() };
    setup.kv.max_raft_state = Some(1);
    let mut session = Session::new(setup);
    until_leader(&mut session);
    for client in (1..=8).cycle().take(32) {
        session.run_line(&format!("c{client} put x 1")).expect("calls queue");
    }
    let mut applied = LogIndex(0);
    while applied < LogIndex(33) {
        assert!(session.step());
        let nodes = session.world().nodes().iter();
        applied = nodes.map(|node| node.raft().last_applied()).fold(applied, Ord::max);
        for index in LogIndex(1).up_to(applied) {
            assert!(session.committed_term(index).is_some(), "entry {index}");
        }
    }
}
