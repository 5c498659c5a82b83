//! Leadership transfer (diss. §3.10) on single servers: which server the leader asks to start an
//! election, and when.

use kvraft_engine::raft::{Change, Effect, Event, Ignored, Input, Message};
use kvraft_engine::types::{LogIndex, NodeId};
use kvraft_engine_tests::hand::{Hand, Number, sent};

fn accepted(index: u64) -> Message<Number> {
    Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round: 0 }
}

/// Server 1 is leader of term 1, and servers 2 and 3 have its whole log.
fn leader() -> Hand {
    let mut leader = Hand::new(1, 3);
    leader.elect(&[2]);
    leader.receive(2, 1, accepted(1));
    leader.receive(3, 1, accepted(1));
    leader
}

fn events(effects: &[Effect<Number>]) -> Vec<&Event> {
    let events = effects.iter().filter_map(|effect| {
        let Effect::Event(event) = effect else { return None };
        Some(event)
    });
    events.collect()
}

fn is_accepted(effects: &[Effect<Number>]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Proposed(Ok(_))))
}

#[test]
fn a_target_that_loses_its_vote_is_given_up_at_once() {
    let mut leader = leader();
    leader.step(Input::Propose(7));
    leader.step(Input::TransferLeadership { to: NodeId(3) });
    assert!(!is_accepted(&leader.step(Input::Propose(8))));
    let voters = vec![NodeId(1), NodeId(2)];
    let change = Change { voters, learners: vec![NodeId(3)] };
    let effects = leader.step(Input::ChangeMembership(change));
    let given_up = Event::TransferAbandoned { to: NodeId(3) };
    assert!(!events(&effects).contains(&&given_up), "in the joint membership it has its vote");
    let effects = leader.receive(2, 1, accepted(3));
    assert!(events(&effects).contains(&&given_up), "in the next one it has none");
    assert!(is_accepted(&leader.step(Input::Propose(8))), "proposals are welcome again");
}

#[test]
fn the_target_is_asked_again_with_its_own_answers_only() {
    let mut leader = leader();
    let asks = |effects: &[Effect<Number>]| {
        sent(effects).iter().filter(|one| one.message == Message::TimeoutNow).count()
    };
    assert_eq!(asks(&leader.step(Input::TransferLeadership { to: NodeId(3) })), 1);
    assert_eq!(asks(&leader.receive(2, 1, accepted(1))), 0);
    // Its response to a heartbeat shows that it has not started an election: the request may be
    // lost.
    assert_eq!(asks(&leader.step(Input::Tick { elapsed: 50 })), 0);
    assert_eq!(asks(&leader.receive(3, 1, accepted(1))), 1);
}

/// A server that ignores a request to start an election gives the reason (in etcd-io/etcd#10998, a
/// learner starts one).
#[test]
fn a_request_to_stand_is_dropped_for_the_right_reason() {
    let dropped = |effects: &[Effect<Number>], reason| {
        let is_candidate = sent(effects).iter().any(|one| one.message != Message::TimeoutNow);
        !is_candidate && events(effects) == [&Event::Ignored { from: NodeId(2), reason }]
    };
    let mut stranger = Hand::new(3, 2);
    assert!(dropped(&stranger.receive(2, 0, Message::TimeoutNow), Ignored::NoVote));
    let mut leader = leader();
    assert!(dropped(&leader.receive(2, 0, Message::TimeoutNow), Ignored::OldRequest));
    assert!(dropped(&leader.receive(2, 1, Message::TimeoutNow), Ignored::RivalLeader));
}

/// A leader that is removed transfers leadership first, if it was asked to. Otherwise, no server
/// would start an election before a timeout.
#[test]
fn a_removed_leader_hands_over_before_it_steps_down() {
    let asks = |effects: &[Effect<Number>]| {
        sent(effects).iter().filter(|one| one.message == Message::TimeoutNow).count()
    };
    for first in [2, 3] {
        let mut leader = leader();
        let voters = vec![NodeId(2), NodeId(3)];
        leader.step(Input::ChangeMembership(Change { voters, learners: Vec::new() }));
        leader.step(Input::TransferLeadership { to: NodeId(2) });
        leader.receive(2, 1, accepted(2));
        leader.receive(3, 1, accepted(2));
        // Either of the two responses may commit the removal.
        let effects = leader.receive(first, 1, accepted(3));
        assert!(leader.server().is_leader());
        assert_eq!(asks(&effects), usize::from(first == 2), "it has the whole log");
        let effects = leader.receive(5 - first, 1, accepted(3));
        assert_eq!(asks(&effects), 1);
        assert!(!leader.server().is_leader());
    }
}

/// With four other servers, the removal may be committed before the target has received it.
#[test]
fn a_removed_leader_waits_for_its_successor_and_not_for_ever() {
    let removed = || {
        let mut leader = Hand::new(1, 5);
        leader.elect(&[2, 3]);
        for index in 1..=3 {
            for server in [3, 4, 5] {
                leader.receive(server, 1, accepted(index));
            }
            if index == 1 {
                let voters = [2, 3, 4, 5].map(NodeId).to_vec();
                leader.step(Input::ChangeMembership(Change { voters, learners: Vec::new() }));
                leader.step(Input::TransferLeadership { to: NodeId(2) });
            }
        }
        assert_eq!(leader.server().commit_index(), LogIndex(3));
        assert!(leader.server().is_leader() && !leader.server().may_lead());
        leader
    };
    let mut leader = removed();
    let effects = leader.receive(2, 1, accepted(3));
    assert!(sent(&effects).iter().any(|one| one.message == Message::TimeoutNow));
    assert!(!leader.server().is_leader());
    let mut leader = removed();
    let effects = leader.step(Input::Tick { elapsed: 300 });
    assert!(events(&effects).contains(&&Event::TransferAbandoned { to: NodeId(2) }));
    assert!(!leader.server().is_leader());
}
