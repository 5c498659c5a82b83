//! A pre-vote of any term does not disturb servers that have a leader (diss. §9.6), and a server
//! that grants a pre-vote would also grant the vote.

use kvraft_engine::raft::{BugSet, VoteRefusal};
use kvraft_engine::raft::{Config, Durable, Effect, Event, Ignored, Input, Message, Role};
use kvraft_engine::types::{NodeId, Term};
use kvraft_engine_tests::hand::{Hand, Number, append, durable, id, sent};

fn production(durable: Durable<Number>) -> Hand {
    Hand::with(1, 3, durable, Config::production(), BugSet::NONE)
}

fn ask() -> Message<Number> {
    Message::RequestPreVote { last: id(9, 9), round: 1 }
}

fn granted(effects: &[Effect<Number>]) -> Vec<bool> {
    let answers = sent(effects).into_iter().filter_map(|envelope| {
        if let Message::RequestPreVoteResponse { granted, .. } = envelope.message {
            Some(granted)
        } else {
            None
        }
    });
    answers.collect()
}

#[test]
fn a_follower_keeps_its_leader_and_its_term() {
    let mut follower = production(durable(1, &[1]));
    follower.receive(2, 1, append(id(1, 1), &[], 0));
    let effects = follower.receive(3, 7, ask());
    assert_eq!(granted(&effects), [false]);
    let reason = VoteRefusal::LeaderAlive(NodeId(2));
    let refused = Event::PreVoteRefused { candidate: NodeId(3), term: Term(7), reason };
    assert!(effects.contains(&Effect::Event(refused)));
    assert_eq!(follower.server().current_term(), Term(1));
    assert_eq!(follower.server().leader(), Some(NodeId(2)));
}

#[test]
fn a_leader_goes_on_leading() {
    let mut leader = production(durable(1, &[]));
    leader.step(Input::Tick { elapsed: 150 });
    leader.step(Input::ElectionTimeout);
    leader.receive(
        2,
        1,
        Message::RequestPreVoteResponse { round: leader_round(&leader), granted: true },
    );
    leader.receive(2, 2, Message::RequestVoteResponse { granted: true });
    assert!(leader.server().is_leader());
    assert_eq!(granted(&leader.receive(3, 7, ask())), [false]);
    // A delayed response to its own request does not make it step down, either.
    leader.receive(3, 7, Message::RequestPreVoteResponse { round: 1, granted: false });
    assert!(leader.server().is_leader());
    assert_eq!(leader.server().current_term(), Term(2));
}

fn leader_round(hand: &Hand) -> u64 {
    let Role::PreCandidate { round, .. } = hand.server().role() else { panic!("it asks") };
    *round
}

#[test]
fn once_the_leader_is_silent_the_later_term_counts() {
    let mut follower = production(durable(1, &[1]));
    follower.receive(2, 1, append(id(1, 1), &[], 0));
    // Its own election timer may fire in the meantime. Then it asks for pre-votes, too.
    follower.step(Input::Tick { elapsed: 150 });
    assert_eq!(granted(&follower.receive(3, 7, ask())), [true]);
    assert_eq!(follower.server().current_term(), Term(7));
}

/// After a restart, a server may have forgotten a leader. For a while, it grants no votes and no
/// pre-votes.
#[test]
fn no_vote_is_promised_that_would_be_refused() {
    let mut voter = production(durable(1, &[1]));
    let effects = voter.receive(3, 1, ask());
    assert!(granted(&effects).is_empty());
    let ignored = Event::Ignored { from: NodeId(3), reason: Ignored::LeaderAlive };
    assert!(effects.contains(&Effect::Event(ignored)));
    voter.step(Input::Tick { elapsed: 150 });
    assert_eq!(granted(&voter.receive(3, 1, ask())), [true]);
}
