//! Messages and stored states that no correct server makes, and followers that have lost entries.

use kvraft_engine::raft::{
    BadState, Config, Conflict, Durable, Effect, Event, Ignored, Input, Membership, Message,
    Mismatch, Server, Snapshot, StartError,
};
use kvraft_engine::types::{LogIndex, NodeId};
use kvraft_engine_tests::hand::{Hand, Number, durable, entries, id, sent};
use std::sync::Arc;

fn events(effects: &[Effect<Number>]) -> Vec<&Event> {
    effects
        .iter()
        .filter_map(|it| if let Effect::Event(event) = it { Some(event) } else { None })
        .collect()
}

fn is_ignored(effects: &[Effect<Number>]) -> bool {
    matches!(events(effects)[..], [Event::Ignored { reason: Ignored::Impossible, .. }])
}

fn append(terms: &[u64], leader_commit: u64) -> Message<Number> {
    let (entries, leader_commit) = (entries(1, terms).into(), LogIndex(leader_commit));
    Message::AppendEntries { prev: id(0, 0), entries, leader_commit, round: 1 }
}

#[test]
fn a_follower_ignores_entries_that_no_leader_can_have() {
    let mut follower = Hand::new(1, 3);
    follower.receive(2, 3, append(&[1, 1], 2));
    // They replace a committed entry, have decreasing terms, and are later than the leader's term.
    for terms in [&[1, 3][..], &[1, 1, 3, 2], &[1, 1, 4]] {
        assert!(is_ignored(&follower.receive(2, 3, append(terms, 2))), "{terms:?}");
        assert_eq!(follower.terms(), [1, 1]);
    }
}

#[test]
fn a_leader_ignores_an_acknowledgement_beyond_its_log() {
    let mut leader = Hand::new(1, 3);
    leader.elect(&[2]);
    let response = Message::AppendEntriesResponse { outcome: Ok(LogIndex(9)), round: 1 };
    leader.receive(2, 1, response);
    assert_eq!(leader.server().commit_index(), LogIndex::ZERO);
}

#[test]
fn only_a_refusal_of_a_later_request_shows_that_a_follower_has_lost_entries() {
    let mut leader = Hand::new(1, 3);
    leader.elect(&[2]);
    let heartbeat = |leader: &mut Hand| {
        let effects = leader.step(Input::Heartbeat);
        let Message::AppendEntries { round, .. } = sent(&effects)[0].message else { panic!() };
        round
    };
    let earlier = heartbeat(&mut leader);
    let accepted = Message::AppendEntriesResponse { outcome: Ok(LogIndex(1)), round: earlier };
    leader.receive(2, 1, accepted);
    let later = heartbeat(&mut leader);
    let mut is_reported = |round| {
        let conflict = Conflict { term: None, index: LogIndex(1) };
        let outcome = Err(Mismatch { prev_index: LogIndex(1), conflict });
        let effects = leader.receive(2, 1, Message::AppendEntriesResponse { outcome, round });
        events(&effects).iter().any(|event| matches!(event, Event::FollowerLostEntries { .. }))
    };
    assert_eq!([earlier, later, later].map(&mut is_reported), [false, true, false]);
}

#[test]
fn a_state_that_no_server_has_written_is_an_error() {
    let start = |disk| {
        Server::start(NodeId(1), Membership::new([NodeId(1)]), Config::default(), disk, 1).err()
    };
    assert!(matches!(
        start(durable(3, &[2, 1])),
        Some(StartError::BadState(BadState::TermDecreases { position: 1, .. }))
    ));
    assert!(matches!(
        start(durable(1, &[1, 2])),
        Some(StartError::BadState(BadState::TermBehindLog { .. }))
    ));
}

#[test]
fn a_snapshot_at_an_index_that_no_log_reaches_is_refused() {
    let (last, membership) = (id(u64::MAX - 1, 1), Arc::new(Membership::new([NodeId(1)])));
    let snapshot = Snapshot { last, membership: membership.clone(), data: [].into() };
    let disk = Durable { snapshot: Some(snapshot.into()), ..durable(1, &[]) };
    assert_eq!(disk.check(), Err(BadState::IndexTooHigh));
    let message =
        Message::InstallSnapshot { last, membership, offset: 0, chunk: [].into(), done: true };
    let mut follower = Hand::new(1, 3);
    follower.receive(2, 1, message);
    assert_eq!(follower.server().commit_index(), LogIndex::ZERO);
}
