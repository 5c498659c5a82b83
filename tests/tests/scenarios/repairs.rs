//! The actions that the page uses to repair a cluster, and to start the timers that a lesson has stopped.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::types::Tick;
use std::sync::Arc;

fn at(tick: u64, fields: &str) -> Session {
    let scenario = Scenario::from_json(&format!(r#"{{"format":1,{fields}}}"#)).expect(fields);
    let mut session = Session::play(Arc::new(scenario));
    session.seek(Tick(tick));
    session
}

#[test]
fn timers_starts_elections_without_a_restart_and_outlasts_one() {
    let mut session = at(5000, r#""servers":3,"config":{"election_timeout":[600000,600000]}"#);
    assert_eq!(session.world().leader(), None);
    session.run_line("timers 1000").expect("possible");
    session.seek(Tick(5999));
    assert_eq!(session.world().leader(), None);
    session.seek(Tick(9000));
    assert!(session.world().leader().is_some());
    for line in ["crash 1", "crash 2", "crash 3", "restart 1", "restart 2", "restart 3"] {
        session.run_line(line).expect(line);
    }
    session.seek(Tick(15_000));
    assert!(session.world().leader().is_some());
}

#[test]
fn timers_keeps_a_leader_whose_heartbeats_were_slower() {
    let config = r#""config":{"election_timeout":[4000,8000],"heartbeat_interval":2000}"#;
    let mut session = at(20_000, config);
    let leader = session.world().leader().expect("there is one");
    session.run_line("timers 300").expect("possible");
    session.seek(Tick(40_000));
    assert_eq!(session.world().leader(), Some(leader));
}

#[test]
fn timers_refuses_times_that_leave_no_room_for_a_heartbeat() {
    for line in ["timers 0", "timers 1", "timers 99999999"] {
        let error = at(1, r#""servers":3"#).run_line(line).expect_err(line).to_string();
        assert!(error.contains("election timeout"), "{line}: {error}");
    }
}

#[test]
fn a_world_needs_calming_after_each_fault_that_calm_repairs() {
    let faults = "loss 30; duplicate 20; delay 200 400; disk 100 200 on 2; lie 1 on; clock 2 50";
    for line in faults.split("; ") {
        let mut session = at(1000, r#""network":{"loss":5}"#);
        assert!(!session.world().needs_calming());
        session.run_line(line).expect(line);
        assert!(session.world().needs_calming(), "{line}");
        session.run_line("calm").expect("possible");
        assert!(!session.world().needs_calming(), "{line}");
    }
    let mut session = at(1000, r#""network":{"loss":5}"#);
    session.run_line("loss 0").expect("possible");
    assert!(!session.world().needs_calming());
}
