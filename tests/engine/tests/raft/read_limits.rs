//! Every read is answered or refused, and a timer that is fired by hand breaks no lease.

use kvraft_engine::raft::{
    BugSet, Change, Config, Durable, Effect, Input, Message, ReadId, ReadKind,
};
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use kvraft_engine_tests::hand::{Hand, append, sent};
use kvraft_engine_tests::script::latest;
use kvraft_engine_tests::script::must;
use kvraft_sim::session::Session;
use kvraft_sim::sim::{Event, Setup, Summary};

/// The ticks until read 1 is refused, while `meanwhile` is done after every ten.
fn ticks_until_refusal(hand: &mut Hand, meanwhile: impl Fn(&mut Hand)) -> Option<u64> {
    hand.step(Input::Read { id: ReadId(1), kind: ReadKind::Index });
    (10..10_000).step_by(10).find(|_| {
        meanwhile(hand);
        let effects = hand.step(Input::Tick { elapsed: 10 });
        effects.iter().any(|effect| matches!(effect, Effect::ReadRefused { id: ReadId(1), .. }))
    })
}

#[test]
fn a_follower_refuses_a_read_whose_request_is_lost() {
    let heartbeat = |hand: &mut Hand| drop(hand.receive(1, 1, append(EntryId::ZERO, &[], 0)));
    let mut hand = Hand::new(2, 3);
    heartbeat(&mut hand);
    assert_eq!(ticks_until_refusal(&mut hand, heartbeat), Some(4 * 300));
}

#[test]
fn a_leader_without_a_majority_refuses_a_read() {
    let mut hand = Hand::new(1, 3);
    hand.elect(&[2]);
    assert_eq!(ticks_until_refusal(&mut hand, |_| {}), Some(4 * 300));
    assert!(hand.server().is_leader());
}

#[test]
fn a_learner_refuses_a_confirmed_read_whose_entry_never_arrives() {
    let mut session = latest(Setup { servers: 2, members: Some(1), ..Setup::default() });
    let mut play = |lines: &[&str], ticks| {
        for line in lines {
            must(&mut session, line);
        }
        session.advance(ticks, u64::MAX);
    };
    play(&["timeout 1"], 100);
    play(&["members 1 learners 2", "c2 retry 60000"], 300);
    // All within an election timeout, after which the learner would forget its leader.
    play(&["heartbeat 1"], 30);
    play(&["cut 1 2", "put x 1 @1"], 40);
    play(&["c2 get x via index @2"], 30);
    let is_response = |it: &Summary| matches!(it, Summary::ReadIndexResponse { .. });
    let sent = |session: &Session, is_wanted: &dyn Fn(&Summary) -> bool, since| {
        session.events_since(since).find_map(|(_, happened)| {
            let Event::Sent { message, summary, .. } = &happened.event else { return None };
            is_wanted(summary).then_some(*message)
        })
    };
    // Once more, to let only the response through.
    let since = session.event_count();
    must(&mut session, "c2 again @2");
    while sent(&session, &is_response, since).is_none() {
        assert!(session.step() && session.world().now().0 < 1000, "the leader responds");
    }
    let response = sent(&session, &is_response, since).expect("it was sent");
    must(&mut session, &format!("deliver {response}"));
    must(&mut session, "c2 detach 1");
    session.advance(2000, u64::MAX);
    let is_refusal = |(_, happened): &(u64, &kvraft_sim::session::Happened)| matches!(happened.event, Event::Sent { from, summary: Summary::Reply { definite: false, .. }, .. } if from == NodeId(2).into());
    assert_eq!(session.events_since(since).filter(is_refusal).count(), 2);
}

#[test]
fn a_follower_whose_timer_is_fired_by_hand_waits_for_the_end_of_the_lease() {
    for pre_vote in [true, false] {
        let config = Config { pre_vote, ..Config::production() };
        let mut hand = Hand::with(2, 3, Durable::default(), config, BugSet::NONE);
        hand.receive(1, 1, append(EntryId::ZERO, &[], 0));
        hand.step(Input::Tick { elapsed: 100 });
        hand.step(Input::ElectionTimeout);
        hand.receive(3, 1, Message::RequestPreVoteResponse { round: 1, granted: true });
        hand.step(Input::Tick { elapsed: 49 });
        assert_eq!(hand.server().current_term(), Term(1));
        assert!(hand.server().protects_leader());
        hand.step(Input::Tick { elapsed: 1 });
        hand.receive(3, 1, Message::RequestPreVoteResponse { round: 2, granted: true });
        assert_eq!(hand.server().current_term(), Term(2));
    }
}

/// S2 is then the only voter, and may elect itself at any time.
#[test]
fn a_leader_whose_removal_is_committed_has_no_lease() {
    let config = Config { pre_vote: false, joint_consensus: false, ..Config::production() };
    let mut hand = Hand::with(1, 2, Durable::default(), config, BugSet::NONE);
    let acknowledge = |hand: &mut Hand, index| {
        let Some(Message::AppendEntries { round, .. }) =
            sent(&hand.step(Input::Heartbeat)).pop().map(|envelope| envelope.message.clone())
        else {
            panic!("a leader sends heartbeats")
        };
        hand.receive(2, 1, Message::AppendEntriesResponse { outcome: Ok(LogIndex(index)), round });
    };
    let has_lease = |hand: &mut Hand, id| {
        let effects = hand.step(Input::Read { id: ReadId(id), kind: ReadKind::Lease });
        effects.iter().any(|effect| matches!(effect, Effect::ReadReady { .. }))
    };
    hand.elect(&[2]);
    acknowledge(&mut hand, 1);
    assert!(has_lease(&mut hand, 1));

    hand.step(Input::ChangeMembership(Change { voters: vec![NodeId(2)], learners: Vec::new() }));
    // The leader stays until S2 has this entry and can take over.
    hand.step(Input::Propose(7));
    hand.step(Input::TransferLeadership { to: NodeId(2) });
    acknowledge(&mut hand, 2);
    assert!(hand.server().is_leader() && !hand.server().may_lead());
    assert!(!has_lease(&mut hand, 2));
}
