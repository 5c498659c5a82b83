//! `add` and `remove` change the members of a running cluster, and `add` starts a new server.

use kvraft_core::scenario::Scenario;
use kvraft_core::session::{MarkKind, Session};
use kvraft_core::sim::{Address, World};
use kvraft_core::types::{ClientId, NodeId, RequestNumber, Tick};
use kvraft_sim::export::{Export, Format};
use std::sync::Arc;

/// Five servers, of which S1 leads, with one key.
fn running() -> Session {
    let steps = r#"[{"at":0,"do":"timeout 1"},{"at":200,"do":"put x 1"}]"#;
    let scenario = Scenario::from_json(&format!(r#"{{"format":1,"steps":{steps}}}"#));
    let mut session = Session::play(Arc::new(scenario.expect("it is valid")));
    session.seek(Tick(500));
    session
}

/// Does each line, and lets a second pass after it.
fn run(session: &mut Session, lines: &str) {
    for line in lines.split("; ") {
        session.run_line(line).expect(line);
        session.seek(session.world().now().plus(1000));
    }
}

fn refusal(session: &mut Session, line: &str) -> String {
    let state = |world: &World| (world.trace_hash(), world.server_count());
    let before = state(session.world());
    let error = session.run_line(line).expect_err(line).to_string();
    assert_eq!(state(session.world()), before, "{line}");
    error
}

fn voters(session: &Session) -> Vec<u32> {
    let world = session.world();
    let leader = world.leader().and_then(|id| world.node(id)).expect("a server leads");
    leader.raft().membership().voters().iter().map(|id| id.0).collect()
}

#[test]
fn a_new_server_gets_the_store_and_a_vote_and_can_lead() {
    let mut session = running();
    run(&mut session, "compact 1; add 6");
    assert_eq!(voters(&session), [1, 2, 3, 4, 5, 6]);
    assert!(session.world().replicas_agree());
    run(&mut session, "crash 6; restart 6; transfer 6; remove 1; put x 2; add 7; add 1");
    assert_eq!(session.world().leader(), Some(NodeId(6)));
    assert_eq!(voters(&session), [1, 2, 3, 4, 5, 6, 7]);
    assert!(session.world().replicas_agree());
    assert!(session.report().violations().is_empty());
}

#[test]
fn a_run_with_a_new_server_is_the_same_after_a_step_back_and_in_a_link_and_a_file() {
    let mut session = running();
    run(&mut session, "add 6; isolate 6; put x 2; heal; remove 2");
    let (end, hash) = (session.world().now(), session.world().trace_hash());
    session.seek(Tick(400));
    assert_eq!(session.world().server_count(), 5);
    session.seek(end);
    assert_eq!(session.world().trace_hash(), hash);

    let exported = session.export();
    let from_link = Scenario::from_link(&exported.to_link()).expect("the link is valid");
    let from_file = Scenario::from_json(&exported.to_json().to_string()).expect("it is valid");
    for scenario in [from_link, from_file] {
        let mut again = Session::play(Arc::new(scenario));
        again.seek(end);
        assert_eq!(again.world().trace_hash(), hash);
    }
    let has = |format, text: &str| Export::new(&session, format).any(|line| line.contains(text));
    assert!(has(Format::ShiViz, "\nS6 {"));
    assert!(has(Format::Etcd, r#""name":"InitState","nid":"6""#));
}

#[test]
fn the_time_line_marks_each_change_that_takes_effect_once() {
    let changes = |session: &Session| {
        let kinds = session.branches()[0].marks().iter().map(|mark| mark.kind);
        kinds
            .filter(|it| matches!(it, MarkKind::Added(_) | MarkKind::Removed(_)))
            .collect::<Vec<_>>()
    };
    let (added, removed) = (|id| MarkKind::Added(NodeId(id)), |id| MarkKind::Removed(NodeId(id)));
    let mut session = running();
    run(&mut session, "add 6; remove 1; members 1 2 3 4 learners 5; isolate leader");
    assert_eq!(changes(&session), [added(6), removed(1), added(1), removed(6)]);
    // The leader is replaced at any moment of the change.
    for ticks in (0..100).step_by(4) {
        let mut session = running();
        session.run_line("remove 5").expect("S1 leads");
        session.seek(session.world().now().plus(ticks));
        run(&mut session, "isolate 1; heal");
        let expected = if voters(&session).contains(&5) { vec![] } else { vec![removed(5)] };
        assert_eq!(changes(&session), expected, "after {ticks} ms");
    }
}

#[test]
fn a_refused_change_says_why_and_starts_no_server() {
    let mut session = running();
    let no_server = "There is no server 7; the servers are 1 to 5. `add 6` starts a new one.";
    assert_eq!(refusal(&mut session, "add 7"), no_server);
    assert_eq!(refusal(&mut session, "members 1 2 7"), no_server);
    assert_eq!(refusal(&mut session, "add 2"), "S2 is already a voter.");
    assert!(session.world().may_change_members());
    session.run_line("remove 5").expect("S5 is a member");
    assert!(!session.world().may_change_members());
    assert!(refusal(&mut session, "add 6").contains("under way"));
    session.seek(Tick(1000));
    assert_eq!(refusal(&mut session, "remove 5"), "S5 is not a member.");
    session.run_line("crash 1").expect("S1 runs");
    assert_eq!(refusal(&mut session, "add 6"), "There is no leader at the moment.");
}

#[test]
fn a_new_server_is_on_the_leaders_side_and_other_links_stay_as_they_are() {
    let mut session = running();
    run(&mut session, "partition 1 2 3 | 4 5; loss 7 on 2 3; cut 3 c2; add 6");
    let network = session.world().network();
    let server = |id| Address::Server(NodeId(id));
    let cut: Vec<bool> = (1..=5).map(|id| network.is_cut(server(6), server(id))).collect();
    assert_eq!(cut, [false, false, false, true, true]);
    let loss = |from, to| network.link(server(from), server(to)).map(|link| link.loss);
    assert_eq!([loss(2, 3), loss(3, 2), loss(2, 6)], [Some(70), Some(0), Some(0)]);
    let client = Address::Client(ClientId(2));
    assert!(network.is_cut(server(3), client) && !network.is_cut(client, server(3)));
    assert_eq!(voters(&session), [1, 2, 3, 4, 5, 6]);
}

#[test]
fn a_client_knows_the_attempts_of_a_call_that_has_returned() {
    let mut session = running();
    run(&mut session, "put x 2 @3; put x 3");
    let client = &session.world().clients()[0];
    assert_eq!([2, 3].map(|call| client.attempts_of(RequestNumber(call))), [Some(2), Some(1)]);
}
