//! Tests guarantees that a program which drives servers itself relies on, besides the two step
//! functions.

use kvraft_engine::raft::{
    Change, ChangeRefused, Config, Durable, Effect, Effects, Event, Input, Membership, Server,
};
use kvraft_engine::types::NodeId;
use std::error::Error;

/// The first server of a cluster of this size. No other server responds.
fn server(of: u32) -> Server<u8> {
    let members = Membership::new((1..=of).map(NodeId));
    Server::start(NodeId(1), members, Config::default(), Durable::default(), 3)
        .expect("the default is valid")
}

/// Gives an input to a server whose disk takes no time.
fn step(server: &mut Server<u8>, input: Input<u8>) -> Vec<Effect<u8>> {
    let (mut effects, mut all) = (Effects::new(), Vec::new());
    let mut inputs = vec![input];
    while let Some(input) = inputs.pop() {
        server.step(input, &mut effects);
        for effect in effects.drain() {
            if let Effect::Persist { id, .. } = effect {
                inputs.push(Input::Persisted(id));
            }
            all.push(effect);
        }
    }
    all
}

#[test]
fn a_server_does_not_start_with_a_configuration_that_cannot_work() {
    let config = Config { heartbeat_interval: 150, ..Config::default() };
    let members = Membership::new([NodeId(1)]);
    let refused = Server::<u8>::start(NodeId(1), members, config, Durable::default(), 3);
    let error: Box<dyn Error> = refused.expect_err("heartbeats come too late").into();
    let told = "`heartbeat_interval` (150) must be smaller than `election_timeout_min` (150), \
                best several times";
    assert_eq!(error.to_string(), told);
}

#[test]
fn a_leader_says_how_much_it_has_not_committed() {
    let mut alone = server(1);
    step(&mut alone, Input::ElectionTimeout);
    step(&mut alone, Input::Propose(1));
    assert_eq!((alone.log().last_index().0, alone.uncommitted()), (2, 0));

    let of_two = Durable {
        current_term: alone.current_term(),
        log: alone.log().after(alone.log().base().index, 9).to_vec().into(),
        ..Durable::default()
    };
    let members = Membership::new([NodeId(1), NodeId(2)]);
    let cut_off = Server::start(NodeId(1), members, Config::default(), of_two, 3);
    assert_eq!(cut_off.expect("the default is valid").uncommitted(), 2);
}

#[test]
fn what_is_refused_says_why() {
    let mut follower = server(3);
    let refusals: Vec<String> = [
        Input::Propose(1),
        Input::ChangeMembership(Change { voters: vec![NodeId(1)], learners: Vec::new() }),
    ]
    .into_iter()
    .flat_map(|input| step(&mut follower, input))
    .filter_map(|effect| {
        if let Effect::Proposed(Err(refusal)) = effect {
            Some(refusal.to_string())
        } else if let Effect::ChangeAccepted(Err(refusal)) = effect {
            Some(refusal.to_string())
        } else {
            None
        }
    })
    .collect();
    assert_eq!(
        refusals,
        [
            "this server does not lead and knows no leader: try again later",
            "this server does not lead: ask the leader to change the members"
        ]
    );
    let error: &dyn Error = &ChangeRefused::NoVoters;
    assert_eq!(error.to_string(), "a cluster needs at least one voter");
}

#[test]
fn events_print_as_the_trace_has_them() {
    let events = step(&mut server(1), Input::ElectionTimeout);
    let told: Vec<String> = events
        .iter()
        .filter_map(|effect| if let Effect::Event(event) = effect { Some(event) } else { None })
        .map(Event::to_string)
        .collect();
    assert_eq!(told, ["starts election t1", "becomes leader t1", "appends 1@1", "commits 1"]);
}

#[test]
fn a_snapshot_that_is_written_twice_keeps_the_entries_after_it() {
    use kvraft_engine::raft::{Entry, Payload, Snapshot, Write};
    use kvraft_engine::types::{EntryId, LogIndex, Term};

    let entry = Entry::<u8> { term: Term(1), payload: Payload::Noop };
    let mut durable = Durable { log: vec![entry; 3].into(), ..Durable::default() };
    let (last, membership) = (EntryId::new(LogIndex(2), Term(1)), Membership::new([NodeId(1)]));
    let snapshot = Snapshot { last, membership: membership.into(), data: [].into() };
    let write = Write::Snapshot(snapshot.into());
    durable.apply(&write);
    durable.apply(&write);
    assert_eq!(durable.last_index(), LogIndex(3));
}
