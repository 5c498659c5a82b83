//! How a cluster gets a session rule, and what the rule does.

use crate::trio::{Options, Trio, id, request};
use crate::{Single, append, clerk, step};
use kvraft_engine::kv::{
    Answer, ClerkEffect, ClerkInput, Command, KvInput, KvServer, Reply, SessionRule,
    SessionRuleRefused, snapshot,
};
use kvraft_engine::raft::{Durable, NotLeader, Payload};
use kvraft_engine::types::ClientId;

const OK: Option<Reply> = Some(Reply::Executed(Answer::Ok));

fn at_most(sessions: u32) -> SessionRule {
    SessionRule::keep_at_most(sessions).expect("it is not 0")
}

fn with_rule(rule: SessionRule) -> Options {
    Options { first_rule: Some(rule), ..Options::default() }
}

fn rules(trio: &Trio) -> [Option<SessionRule>; 3] {
    trio.servers.each_ref().map(KvServer::session_rule)
}

fn last_index(trio: &Trio) -> u64 {
    trio.servers[0].raft().log().last_index().0
}

#[test]
fn a_new_cluster_writes_its_rule_once_and_other_programs_keep_their_indexes() {
    let mut trio = Trio::new(with_rule(at_most(5)));
    assert_eq!((rules(&trio), last_index(&trio)), ([Some(at_most(5)); 3], 2));
    trio.restart_all();
    trio.elect(0);
    trio.settle();
    assert_eq!((rules(&trio), last_index(&trio)), ([Some(at_most(5)); 3], 3));

    let trio = Trio::new(Options::default());
    assert_eq!((rules(&trio), last_index(&trio)), ([None; 3], 1));
}

#[test]
fn the_next_leader_writes_the_rule_that_was_lost_with_the_first() {
    let mut trio = Trio::new(Options::default());
    trio.options = with_rule(SessionRule::KEEP_ALL);
    trio.restart_all();
    trio.elect(0);
    trio.restart_all();
    trio.elect(1);
    trio.settle();
    assert_eq!(rules(&trio), [Some(SessionRule::KEEP_ALL); 3]);
}

#[test]
fn a_cluster_with_data_gets_a_rule_only_by_the_call() {
    for takes_snapshot in [false, true] {
        let mut trio = Trio::new(Options::default());
        assert_eq!(trio.ask(request(1, 1, append("a"))), OK);
        if takes_snapshot {
            trio.step(0, KvInput::Compact);
        }
        trio.options = with_rule(at_most(5));
        trio.restart_all();
        trio.elect(0);
        trio.settle();
        assert_eq!(rules(&trio), [None; 3]);

        let elsewhere = SessionRuleRefused::NotLeader(NotLeader { leader: Some(id(0)) });
        assert_eq!(trio.propose_rule(1, at_most(5)), Err(elsewhere));
        let before = last_index(&trio);
        for _ in 0..3 {
            assert_eq!(trio.propose_rule(0, at_most(5)), Ok(()));
        }
        trio.settle();
        assert_eq!((rules(&trio), last_index(&trio)), ([Some(at_most(5)); 3], before + 1));
        // No server reads the earlier entries again, so the option no longer matters.
        trio.options = Options { sessions_max: Some(1), ..Options::default() };
        trio.restart_all();
        assert_eq!(rules(&trio), [Some(at_most(5)); 3]);
    }
}

#[test]
fn a_limit_can_change_but_not_end() {
    for options in [with_rule(at_most(1)), Options { sessions_max: Some(1), ..Options::default() }]
    {
        let mut trio = Trio::new(options);
        let refusal = Err(SessionRuleRefused::LimitCannotEnd);
        assert_eq!(trio.propose_rule(0, SessionRule::KEEP_ALL), refusal);
        assert_eq!(trio.propose_rule(0, at_most(u32::MAX)), Ok(()));
        trio.settle();
        assert_eq!(rules(&trio), [Some(at_most(u32::MAX)); 3]);
    }
    // A cluster without data may have refused a request already.
    let limited = Options { sessions_max: Some(7), ..with_rule(SessionRule::KEEP_ALL) };
    assert_eq!(rules(&Trio::new(limited)), [Some(at_most(7)); 3]);
    assert!(SessionRule::keep_at_most(0).is_err());
}

#[test]
fn a_client_cannot_set_the_rule() {
    let entry = Trio::new(with_rule(at_most(7))).disks[0].log.get(1).cloned().expect("the rule");
    let Payload::Command(entry) = entry.payload else { panic!("{entry:?}") };
    assert_eq!(entry.session_rule(), Some(at_most(7)));
    assert_eq!(entry.to_string(), "session rule: keep at most 7");
    for options in [Options::default(), with_rule(SessionRule::KEEP_ALL)] {
        let mut trio = Trio::new(options);
        assert_eq!(trio.ask(KvInput::Request(entry.clone())), Some(Reply::NoSession));
        assert_eq!(rules(&trio), [options.first_rule; 3]);
        // The reserved client and key are free for ordinary requests.
        let read = request(entry.client.0, 1, entry.command.clone());
        assert_eq!(trio.ask(read), Some(Reply::Executed(Answer::NoKey)));
    }
}

#[test]
fn a_write_from_before_the_limit_is_not_repeated_however_many_sessions_follow() {
    let (mut single, mut early) = (Single::start(Durable::default(), None), clerk(1));
    let [ClerkEffect::Send { request, .. }] = &step(&mut early, ClerkInput::Call(append("a")))[..]
    else {
        panic!("it sends its request")
    };
    let lost = single.step(KvInput::Request(request.clone()));
    single.propose_rule(at_most(1));
    for client in 2..6 {
        assert_eq!(single.call(&mut clerk(client), Command::get("y")), Some(Answer::NoKey));
    }
    let mut single = Single::start(single.disk, None);
    assert_eq!(single.step(KvInput::Request(request.clone())), lost);
    step(&mut early, lost[0].clone());
    assert_eq!(single.server.sessions().iter().count(), 2);
    // Its next call opens a session, which the limit then counts.
    assert_eq!(single.call(&mut early, append("b")), Some(Answer::Ok));
    assert_eq!((single.value(), single.server.sessions().iter().count()), ("ab", 1));
}

#[test]
fn a_lower_limit_removes_the_sessions_that_are_unused_for_longest() {
    let mut single = Single::start(Durable::default(), None);
    single.propose_rule(at_most(9));
    let mut clerks = [1, 2, 3].map(clerk);
    for at in [0, 1, 2, 0] {
        single.call(&mut clerks[at], append("a"));
    }
    single.propose_rule(at_most(2));
    let clients: Vec<_> = single.server.sessions().iter().map(|(client, ..)| client).collect();
    assert_eq!(clients, [ClientId(1), ClientId(3)]);
}

/// Its limit is 2. C1 has appended `a` before the rule, and C2 has opened a session and appended `b`.
const STORED: &str = include_str!("snapshot-0.1.6.hex");

#[test]
fn a_snapshot_with_a_rule_keeps_its_format() {
    let mut single = Single::start(Durable::default(), None);
    single.call(&mut clerk(1), append("a"));
    single.propose_rule(at_most(2));
    single.call(&mut clerk(2), append("b"));
    let (store, sessions) = (single.server.store(), single.server.sessions());
    let digits = STORED.trim();
    let byte = |at| u8::from_str_radix(&digits[at..at + 2], 16).expect("it is hexadecimal");
    let stored: Vec<u8> = (0..digits.len()).step_by(2).map(byte).collect();
    assert_eq!(snapshot::decode(&stored), Some((store.clone(), sessions.clone())));
    assert_eq!(*snapshot::encode(store, sessions), stored);
    for length in 0..stored.len() {
        assert_eq!(snapshot::decode(&stored[..length]), None);
    }
}
