//! Options, raw requests, session rules, given leaders and revisions, and all code that could forget them.

use kvraft_core::check::{Breach, Property};
use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::sim::Action;
use kvraft_core::types::{ClientId, LogIndex, Term, Tick};
use kvraft_sim::console;
use kvraft_sim::shrink::Shrinker;
use std::sync::Arc;

fn action(line: &str) -> Action {
    console::parse(line, None).expect(line)
}

fn scenario(fields: &str) -> Scenario {
    Scenario::from_json(&format!(r#"{{"format":1,{fields}}}"#)).expect(fields)
}

fn played(scenario: Scenario) -> Session {
    let until = scenario.until.expect("it has an end");
    let mut session = Session::play(Arc::new(scenario));
    session.seek(until);
    session
}

#[test]
fn typed_logs_give_a_memory_and_can_violate_a_property() {
    let setup = scenario(r#""logs":"S1: 1 1 leader commit 2; S2: 1 1; S3: 1""#).setup;
    assert!(setup.disks.keys().all(|server| server.0 <= 3));
    let starts: Vec<_> =
        setup.starts().map(|it| (it.memory.commit_index.0, it.memory.is_leader)).collect();
    assert_eq!(starts, [(2, true), (0, false), (0, false)]);

    let session = played(scenario(r#""logs":"S1: 3 2; S2: 1; S3: 1","until":1"#));
    let breach = &session.report().violations()[0].breach;
    let Breach::TermsDecrease { before, entry, .. } = breach else { panic!("{breach:?}") };
    assert_eq!((before.term, entry.term, entry.index), (Term(3), Term(2), LogIndex(2)));
}

#[test]
fn each_action_gives_its_line_back() {
    let lines = "compact 2; compact auto; disk 1 20 on 3; option 31 sessions_max off; \
        request 2 101 7; request 2 101 7 open; sessions 1 100; timers 1000; propose 2 x; \
        option 1 handler_timeout 500";
    for line in lines.split("; ") {
        assert_eq!(action(line).to_string(), line);
    }
}

#[test]
fn the_error_of_a_later_action_names_the_server_of_its_line() {
    let mut session = played(scenario(r#""until":1"#));
    for server in [6, 32, 40, 7101] {
        for line in ["option # pre_vote on", "request # 101 7", "sessions # 100"] {
            let line = line.replace('#', &server.to_string());
            let error = session.act(action(&line)).expect_err(&line).to_string();
            assert!(error.contains(&format!("server {server};")), "{line}: {error}");
        }
    }
}

#[test]
fn a_follower_refuses_a_session_rule_without_speaking_of_heartbeats() {
    let error = played(scenario(r#""until":1"#)).act(action("sessions 1 5")).expect_err("refused");
    assert_eq!(error.to_string(), "S1 is not a leader; only a leader can do that.");
}

#[test]
fn a_line_with_a_huge_server_is_an_error() {
    let mut session = played(scenario(r#""until":1"#));
    for id in u32::MAX - 33..=u32::MAX {
        for line in ["compact #", "disk 1 20 on #", "disk 0 5 on S#", "option # pre_vote on"] {
            let line = line.replace('#', &id.to_string());
            assert!(!console::parse(&line, None).is_ok_and(|it| session.act(it).is_ok()), "{line}");
        }
    }
}

#[test]
fn shrinking_removes_servers_under_given_leaders_and_the_file_plays_the_same() {
    let leaders = "S1: 1 leader term 2; S2: 1 leader term 2; S3: 1; S4: 1; S5: 1";
    for first_index in [1, 10] {
        let start = format!(r#""logs":"{leaders}","first_index":{first_index}"#);
        let large = scenario(&format!(r#""clients":0,{start},"until":300"#));
        let property = played(large.clone()).report().violations()[0].breach.property();
        assert_eq!(property, Property::ElectionSafety);
        let mut shrinker = Shrinker::new(&large).expect("it fails");
        while !shrinker.is_done() {
            shrinker.step();
        }
        let small = shrinker.best();
        assert_eq!(small.setup.servers, 2, "{start}");
        let read = Scenario::from_json(&small.to_json().to_string()).expect("the file is valid");
        assert_eq!(read.setup, small.setup, "{start}");
    }
}

#[test]
fn a_vote_for_a_removed_server_is_taken_back() {
    let mut given = scenario(r#""logs":{"S1":{"entries":[1],"voted_for":"S5"}}"#);
    given.setup.keep_servers(4);
    let read = Scenario::from_json(&given.to_json().to_string()).expect("the file is valid");
    assert_eq!(read.setup, scenario(r#""servers":4,"logs":{"S1":[1]}"#).setup);
}

/// The ticks that a Put takes after the leader and the next servers are put into a minority.
fn put_after_partition(servers: u32, clerk: &str) -> u64 {
    let minority: Vec<String> = (1..=servers / 2).map(|id| id.to_string()).collect();
    let steps = format!(
        r#"[{{"at":0,"do":"timeout 1"}},{{"at":200,"do":"partition {}"}},{{"at":2000,"do":"put x 1 @1"}}]"#,
        minority.join(" ")
    );
    let fields = format!(r#""servers":{servers},"clerk":{clerk},"steps":{steps},"until":9000"#);
    let session = played(scenario(&fields));
    let exported = Scenario::from_link(&session.export().to_link()).expect("it is valid");
    assert_eq!(played(exported).world().trace_hash(), session.world().trace_hash());
    let call = session.world().history().iter().find(|it| it.client == ClientId(1));
    call.and_then(|it| it.returned).expect("it returns").since(Tick(2000))
}

#[test]
fn a_clerk_of_revision_2_does_not_return_to_a_silent_leader() {
    for servers in [5, 7, 9] {
        // One timeout takes 150 ms, and a round trip at most 60 ms.
        let one_round = 150 + 60 * u64::from(servers / 2 + 2);
        assert!(put_after_partition(servers, r#"{"revision":2}"#) <= one_round, "{servers}");
        assert!(put_after_partition(servers, "{}") > one_round, "{servers}");
    }
}
