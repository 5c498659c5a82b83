use super::*;
use crate::check::Property;
use crate::check::linearizability::{Standing, Verdict, check_shortened};
use crate::sim::Setup;
use kvraft_engine::kv::{Command, VALUE_MAX};
use kvraft_engine::types::ClientId;
use std::sync::Arc;

fn after(lines: &[&str]) -> Session {
    let mut session = Session::new(Setup { servers: 3, clients: 4, ..Setup::default() });
    session.compact_after(300);
    session.seek(Tick(2000));
    run(&mut session, lines, 0);
    session
}

fn run(session: &mut Session, lines: &[&str], ticks: u64) {
    for line in lines {
        session.run_line(line).expect("possible");
    }
    session.advance(ticks, u64::MAX);
}

fn bytes_of_run(session: &Session) -> u64 {
    let mut meter = kvraft_engine::meter::Meter::default();
    session.run.measure(&mut meter);
    meter.total()
}

#[test]
fn a_run_stays_small_whatever_one_server_does_and_the_server_catches_up() {
    for (fault, repair) in
        [("crash 1", "restart 1"), ("pause 1", "resume 1"), ("isolate leader", "heal")]
    {
        let mut session = after(&["all work 0 0"]);
        run(&mut session, &[], 4000);
        run(&mut session, &[fault], 80_000);
        let world = session.world();
        assert!(world.calls_removed() > 2000 && world.history().len() < 500, "{fault}");
        let spans = world.index_spans();
        assert!(spans.iter().all(|(first, last)| last.0 - first.0 < 300), "{fault}");
        assert!(bytes_of_run(&session) < 250_000, "{fault}: {}", bytes_of_run(&session));
        run(&mut session, &[repair, "all rest"], 10_000);
        assert!(session.world().replicas_agree() && session.report().is_clean(), "{fault}");
        assert_eq!(session.linearizability(), Standing::Linearizable);
    }
}

#[test]
fn messages_for_a_paused_server_do_not_pile_up_without_calls() {
    let mut session = after(&["pause 1"]);
    run(&mut session, &[], 300_000);
    assert!(session.compacts() && bytes_of_run(&session) < 80_000);
}

#[test]
fn it_begins_at_one_place_and_is_repeated_by_exports_and_after_going_back() {
    let (mut session, mut sliced) = (after(&["all work 0 0"]), after(&["all work 0 0"]));
    session.seek(Tick(20_000));
    (2000..=20_000).step_by(9).for_each(|tick| sliced.seek(Tick(tick)));
    assert!(session.recording().eq(sliced.recording()));
    let [work, auto] = Vec::from_iter(session.recording())[..] else { panic!("two actions") };
    assert!(!work.is_automatic() && auto.is_automatic());
    let mut played = Session::play(Arc::new(session.export()));
    sliced.seek(Tick(3000));
    for other in [&mut played, &mut sliced] {
        other.seek(Tick(20_000));
        assert_eq!(other.world().trace_hash(), session.world().trace_hash());
        assert_eq!(other.world().history(), session.world().history());
        assert_eq!((other.recording().len(), other.branches().len()), (2, 1));
    }
}

#[test]
fn a_stored_run_is_unchanged_up_to_its_end() {
    let mut stored = after(&["all work 0 0"]);
    stored.compact_after(u64::MAX);
    stored.seek(Tick(15_000));
    let mut played = Session::play(Arc::new(stored.export()));
    played.compact_after(10);
    played.seek(Tick(15_000));
    assert_eq!(played.world().trace_hash(), stored.world().trace_hash());
    assert!(!played.compacts());
    played.seek(Tick(15_100));
    assert!(played.compacts());
}

#[test]
fn the_judges_report_the_loss_of_entries_that_they_have_forgotten() {
    let mut session = after(&["put x 1", "all work 0 0"]);
    run(&mut session, &[], 20_000);
    assert!(session.world().calls_removed() > 0 && session.report().is_clean());
    for verb in ["crash", "wipe", "restart"] {
        for server in 1..=3 {
            run(&mut session, &[&format!("{verb} {server}")], 0);
        }
    }
    // The new entries get a term that the old ones did not have.
    run(&mut session, &["timeout 1", "timeout 1", "timeout 1", "get x"], 20_000);
    for property in
        [Property::CommittedImmutable, Property::StateMachineSafety, Property::Linearizability]
    {
        assert!(session.report().breaches(property) > 0, "{property:?}");
    }
    let of_x = session.world().history().iter().filter(|one| one.command.key() == "x");
    assert_eq!(check_shortened(of_x, 1000), Verdict::Illegal { key: "x".into() });
}

#[test]
fn a_keyframe_is_near_wherever_the_session_has_just_been() {
    let mut session = after(&[]);
    session.keep_memory(300_000);
    session.keep_moments(100);
    for tick in [1_000_000, 333_333, 777_777] {
        session.seek(Tick(tick));
        assert!(session.event_count() - session.event_before(Tick(tick)) < 200);
        assert!(session.keyframes.bytes() <= 300_000 && session.event_count() > 20_000);
    }
}

#[test]
fn an_append_that_is_refused_as_too_long_raises_no_doubt() {
    let mut session = after(&[]);
    let command = Command::Put { key: "k1".into(), value: "v".repeat(VALUE_MAX).into() };
    session.act(Action::Submit { client: ClientId(1), command, first: None }).expect("valid");
    run(&mut session, &[], 1000);
    run(&mut session, &["all work 0 0 keys 1 appends 100"], 30_000);
    assert!(session.world().calls_removed() > 0);
    assert_eq!(session.linearizability(), Standing::Linearizable);
}

/// A session whose servers have so many keys.
fn with_keys(count: u32) -> Session {
    let mut session = after(&[]);
    for key in 0..count {
        let command = Command::Put { key: key.to_string().into(), value: "v".into() };
        session.act(Action::Submit { client: ClientId(1), command, first: None }).expect("valid");
        run(&mut session, &[], 100);
    }
    session
}

#[test]
fn a_large_store_gets_fewer_keyframes() {
    let keyframes = |keys: u32| {
        let mut session = with_keys(keys);
        session.keep_memory(u64::MAX);
        session.keep_moments(100);
        let before = session.keyframes();
        run(&mut session, &[], 100_000);
        session.keyframes() - before
    };
    assert!(2 * keyframes(5000) < keyframes(1));
}

#[test]
fn a_run_that_is_larger_than_the_limit_still_has_a_recent_keyframe() {
    let mut session = with_keys(1000);
    session.keep_memory(100_000);
    session.keep_moments(3000);
    run(&mut session, &[], 300_000);
    assert!(bytes_of_run(&session) > 100_000);
    session.seek(Tick(session.world().now().0 - 100_000));
    let distance =
        |session: &Session| session.event_count() - session.event_before(session.world().now());
    assert!(distance(&session) <= 3000 && session.event_count() > 50_000);
    for _ in 0..1500 {
        assert!(session.step_back() && distance(&session) <= 1100);
    }
}

#[test]
fn a_window_has_the_latest_calls_and_follows_into_the_past() {
    let mut session = after(&["all work 0 0 via version"]);
    let (mut window, mut restarts) = (CallWindow::default(), 0);
    let agrees = |window: &CallWindow, session: &Session| {
        let history = session.world().history();
        window.calls().iter().rev().take(200).eq(history.iter().rev().take(200))
    };
    while restarts < 2 {
        run(&mut session, &[], 1000);
        restarts += usize::from(!window.follow(&session));
        assert!(agrees(&window, &session) && window.calls().len() < 2 * WINDOW);
    }
    assert!(window.calls().len() > WINDOW);
    assert_eq!(check_shortened(window.calls(), 10_000_000), Verdict::Linearizable);
    session.seek(Tick(session.world().now().0 - 20_000));
    assert!(window.follow(&session));
    session.seek(Tick(20_000));
    assert!(!window.follow(&session) && agrees(&window, &session));
}
