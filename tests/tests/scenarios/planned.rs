//! Planned actions: a session gets a person's actions as data, and is the same run as the one in
//! which they were done.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::{BranchId, Planned, Session};
use kvraft_core::types::Tick;
use std::sync::Arc;

fn fresh() -> Session {
    let file = r#"{"format":1,"servers":3,"steps":[{"at":700,"do":"c2 put scripted 1"}]}"#;
    Session::play(Arc::new(Scenario::from_json(file).expect("it is a scenario")))
}

/// A Put, a crash in the middle of a tick, and a Put at the tick of the scenario's step.
fn by_hand() -> Session {
    let mut session = fresh();
    session.seek(Tick(500));
    session.run_line("put x 1").expect("possible");
    while !session.is_within_tick() {
        session.step();
    }
    session.run_line("crash 2").expect("possible");
    session.seek(Tick(700));
    session.run_line("put y 2").expect("possible");
    session.seek(Tick(2000));
    session
}

fn planned_like(original: &Session) -> Session {
    let mut session = fresh();
    for action in original.own_actions(BranchId(0)) {
        session.plan(action);
    }
    session
}

#[test]
fn planned_actions_give_the_same_run_and_are_the_persons_own() {
    let original = by_hand();
    let mut session = planned_like(&original);
    assert_eq!(session.world().now(), Tick(0), "nothing is simulated before it is needed");
    assert_eq!(session.own_actions(BranchId(0)), original.own_actions(BranchId(0)));
    session.seek(Tick(2000));
    assert_eq!(session.world().trace_hash(), original.world().trace_hash());
    assert!(session.recording().eq(original.recording()));
}

#[test]
fn an_export_has_the_actions_that_are_still_to_come() {
    let original = by_hand();
    let mut session = planned_like(&original);
    session.plan_end(Tick(2000));
    session.seek(Tick(100));
    assert_eq!(session.export().until, Some(Tick(2000)));
    let lines: Vec<_> = session.export().steps.into_iter().flat_map(|step| step.lines).collect();
    assert_eq!(lines, ["put x 1", "crash 2", "put y 2"]);
}

#[test]
fn an_action_before_a_planned_one_starts_a_branch_and_the_plan_stays() {
    let original = by_hand();
    let mut session = planned_like(&original);
    session.seek(Tick(300));
    session.run_line("crash 3").expect("possible");
    session.seek(Tick(2000));
    let lines = |id| session.own_actions(BranchId(id)).into_iter().map(|it| it.line);
    assert_eq!(lines(1).collect::<Vec<_>>(), ["crash 3"]);
    assert_eq!(session.own_actions(BranchId(0)), original.own_actions(BranchId(0)));
}

#[test]
fn a_planned_branch_starts_where_the_original_did() {
    let mut original = by_hand();
    original.seek(Tick(600));
    original.run_line("restart 2").expect("possible");
    original.seek(Tick(1500));
    let mut session = planned_like(&original);
    session.plan_branch(original.own_actions(BranchId(1)).pop().expect("it has actions"));
    session.seek(Tick(1500));
    assert_eq!(session.current(), BranchId(1));
    assert_eq!(session.world().trace_hash(), original.world().trace_hash());
    assert_eq!(session.own_actions(BranchId(0)), original.own_actions(BranchId(0)));
}

#[test]
fn an_impossible_planned_line_is_reported_and_the_others_are_done() {
    let mut session = fresh();
    for (position, line) in ["restart 1", "crash 9", "crash 1"].into_iter().enumerate() {
        session.plan(Planned { tick: Tick(10), after: None, position, line: line.to_owned() });
    }
    session.seek(Tick(20));
    let places: Vec<_> = session.branches()[0].left_out().iter().map(|it| &it.place).collect();
    assert_eq!(places, ["steps[0].do[0]", "steps[1].do[0]"]);
    assert_eq!(session.recording().len(), 1);
}
