//! A server leaves and comes back under the same leader: its earlier responses say nothing about
//! its current log (etcd-io/raft#349; openraft, braft and `JRaft` number the sessions of their
//! members).

use kvraft_engine::raft::{Change, Input, Message, Pace, Progress, Role};
use kvraft_engine::types::{LogIndex, NodeId};
use kvraft_engine_tests::hand::{Hand, Number, id, sent};
use kvraft_sim::scenario::{Scenario, Verdict};
use kvraft_sim::session::Session;
use std::sync::Arc;

fn accepted(index: u64, round: u64) -> Message<Number> {
    Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round }
}

fn members(leader: &mut Hand, voters: &[u32]) {
    let voters = voters.iter().copied().map(NodeId).collect();
    leader.step(Input::ChangeMembership(Change { voters, learners: Vec::new() }));
}

fn progress(leader: &Hand) -> Progress {
    let Role::Leader(state) = leader.server().role() else { panic!("it leads") };
    let one = state.progress.iter().find(|one| one.server == NodeId(3));
    one.expect("server 3 is a member").clone()
}

/// Server 1 is leader of term 1. It has removed server 3 and added it again. Returns the last round
/// before that.
fn leader_of_a_returned_server() -> (Hand, u64) {
    let mut leader = Hand::new(1, 3);
    leader.elect(&[2]);
    leader.receive(2, 1, accepted(1, 1));
    leader.receive(3, 1, accepted(1, 1));
    members(&mut leader, &[1, 2]);
    leader.receive(2, 1, accepted(2, 1));
    let effects = leader.receive(2, 1, accepted(3, 1));
    let last_round = sent(&effects).into_iter().find_map(|envelope| {
        let Message::AppendEntries { round, .. } = envelope.message else { return None };
        (envelope.to == NodeId(3)).then_some(round)
    });
    members(&mut leader, &[1, 2, 3]);
    (leader, last_round.expect("it is told that it is removed"))
}

#[test]
fn an_answer_of_an_earlier_membership_tells_nothing() {
    let (mut leader, last_round) = leader_of_a_returned_server();
    leader.receive(3, 1, accepted(3, last_round));
    assert_eq!(progress(&leader).match_index, LogIndex::ZERO);
    leader.receive(3, 1, accepted(4, last_round + 1));
    assert_eq!(progress(&leader).match_index, LogIndex(4), "this one is of the new membership");
}

/// The response to the end of a snapshot has no round, so the leader checks it with an
/// AppendEntries before it counts.
#[test]
fn a_snapshot_that_was_acknowledged_before_is_tried() {
    let (mut leader, last_round) = leader_of_a_returned_server();
    leader.step(Input::Compact { up_to: LogIndex(3), data: [1].into() });
    let conflict = kvraft_engine::raft::Conflict { term: None, index: LogIndex(0) };
    let prev_index = progress(&leader).next_index.previous();
    let mismatch = kvraft_engine::raft::Mismatch { prev_index, conflict };
    let refusal = Message::AppendEntriesResponse { outcome: Err(mismatch), round: last_round + 1 };
    leader.receive(3, 1, refusal.clone());
    assert!(matches!(progress(&leader).pace, Pace::Snapshot { .. }), "{:?}", progress(&leader));
    let effects = leader.receive(3, 1, accepted(3, 0));
    assert_eq!(progress(&leader).match_index, LogIndex::ZERO);
    let is_trial = |message: &Message<Number>| matches!(message, Message::AppendEntries { prev, .. } if *prev == id(3, 1));
    assert!(sent(&effects).iter().any(|envelope| is_trial(&envelope.message)));
    leader.receive(3, 1, accepted(4, last_round + 1));
    assert_eq!(progress(&leader).match_index, LogIndex(4));
}

/// S3 returns with an empty disk, and a response from before arrives late. S2 crashes, so two of
/// three servers are up and connected.
#[test]
fn a_returned_server_without_its_log_gets_it_again() {
    let scenario = r#"{"format": 1, "servers": 3, "clients": 1, "config": {"election_timeout": [300, 600]},
        "steps": [
            {"at": 0, "do": "timeout 1"},
            {"when": {"applied": 1, "on": 3}, "do": "members 1 2"},
            {"when": {"members": [1, 2], "on": 3}, "do": "delay 2000 2000 on 3 1"},
            {"wait": 100, "do": ["wipe 3", "delay 8 20 on 3 1"]},
            {"at": 2140, "do": ["restart 3", "members 1 2 3"]},
            {"wait": 3000, "do": ["crash 2", "put x 1"]}
        ],
        "expect": [{"end": {"returned": "C1", "answer": "OK"}}], "until": 30000}"#;
    let scenario = Scenario::from_json(scenario).expect("it is a scenario");
    let until = scenario.until.expect("it ends");
    let mut session = Session::play(Arc::new(scenario));
    session.seek(until);
    assert!(matches!(session.verdicts(), [Verdict::Met(_)]), "{:?}", session.verdicts());
    assert!(session.troubles().is_empty(), "{:?}", session.troubles());
}
