//! Rounds, on which leases and reads without a log entry rely (diss. §6.4): a follower returns the
//! latest round of the leader that it responds to, and never that of another leader.

use kvraft_engine::raft::{
    BugSet, Config, Durable, Effect, Input, Message, Pace, ReadId, ReadKind, Role,
};
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use kvraft_engine_tests::hand::{Hand, Number, durable, id, sent};

fn heartbeat(round: u64) -> Message<Number> {
    let (prev, entries) = (id(1, 1), Vec::new().into());
    Message::AppendEntries { prev, entries, leader_commit: LogIndex::ZERO, round }
}

fn accepted(index: u64, round: u64) -> Message<Number> {
    Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round }
}

fn answered_rounds(effects: &[Effect<Number>]) -> Vec<u64> {
    let answers = sent(effects).into_iter().filter_map(|envelope| {
        if let Message::AppendEntriesResponse { round, .. } = envelope.message {
            Some(round)
        } else {
            None
        }
    });
    answers.collect()
}

/// Rounds start again with each leadership. If the same server becomes leader again, it must not
/// mistake an earlier number for a current one.
#[test]
fn an_answer_to_an_earlier_term_names_no_round() {
    let mut follower = Hand::restarted(2, 3, durable(1, &[1]));
    assert_eq!(answered_rounds(&follower.receive(1, 1, heartbeat(9))), [9]);
    assert_eq!(answered_rounds(&follower.receive(1, 3, heartbeat(1))), [1]);
    assert_eq!(answered_rounds(&follower.receive(1, 1, heartbeat(10))), [0]);
}

/// A leader whose log begins after entry 2, and whose follower 2 lacks the entries before.
fn leader_with_snapshot(config: Config) -> Hand {
    let mut leader = Hand::with(1, 3, Durable::default(), config, BugSet::NONE);
    leader.elect(&[3]);
    leader.receive(3, 1, accepted(1, 1));
    leader.step(Input::Propose(7));
    leader.receive(3, 1, accepted(2, 1));
    leader.step(Input::Compact { up_to: LogIndex(2), data: vec![0; 10].into() });
    leader
}

fn pace(leader: &Hand, server: u32) -> Pace {
    let Role::Leader(state) = leader.server().role() else { panic!("it leads") };
    let one = state.progress.iter().find(|one| one.server == NodeId(server));
    one.expect("it is a follower").pace.clone()
}

fn is_ready(effects: &[Effect<Number>]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::ReadReady { .. }))
}

#[test]
fn a_follower_that_takes_a_snapshot_confirms_reads() {
    let mut leader = leader_with_snapshot(Config { chunk_max: 4, ..Config::default() });
    leader.step(Input::Heartbeat);
    assert!(matches!(pace(&leader, 2), Pace::Snapshot { offset: 0, .. }), "{:?}", pace(&leader, 2));
    let effects = leader.step(Input::Read { id: ReadId(1), kind: ReadKind::Index });
    let to_two = sent(&effects).into_iter().filter(|envelope| envelope.to == NodeId(2));
    let round = to_two.clone().find_map(|envelope| {
        let Message::AppendEntries { prev, entries, round, .. } = &envelope.message else {
            return None;
        };
        assert_eq!((*prev, entries.len()), (EntryId::ZERO, 0), "everybody agrees there");
        Some(*round)
    });
    let is_chunk = |message: &Message<Number>| matches!(message, Message::InstallSnapshot { .. });
    assert_eq!(to_two.filter(|envelope| is_chunk(&envelope.message)).count(), 1);
    let effects = leader.receive(2, 1, accepted(0, round.expect("it is asked for the round")));
    assert!(is_ready(&effects), "two of three have heard it");
    assert!(sent(&effects).iter().all(|envelope| !is_chunk(&envelope.message)), "one is out");
}

#[test]
fn where_nobody_needs_a_round_chunks_are_enough() {
    let mut leader = leader_with_snapshot(Config::default());
    let effects = leader.step(Input::Heartbeat);
    let to_two: Vec<_> =
        sent(&effects).into_iter().filter(|envelope| envelope.to == NodeId(2)).collect();
    assert!(matches!(to_two[..], [one] if matches!(one.message, Message::InstallSnapshot { .. })));
}
