//! A program that gives no option: it restarts with a wrong list, loses a disk, and runs on old data.

use crate::program::{FOUNDERS, Program, at_most};
use crate::trio::{Options, Trio, request};
use kvraft_engine::kv::{
    Answer, Clerk, ClerkConfig, Command, KvError, KvInput, KvOptions, KvServer, KvWarning, Op,
    SessionRule,
};
use kvraft_engine::raft::{Change, Durable, Input, StartError};
use kvraft_engine::types::{ClientId, NodeId};

fn put(program: &mut Program, value: &str) {
    let mut clerk = Clerk::open(ClientId(1), &FOUNDERS, ClerkConfig::default());
    let command = Command::Put { key: "color".into(), value: value.into() };
    assert_eq!(program.call(&mut clerk, command), Some(Answer::Ok));
    program.pass(100);
}

fn with_a_value() -> Program {
    let mut program = Program::new(KvOptions::default());
    put(&mut program, "blue");
    program
}

fn error_with(id: u32, founders: &[u32], disk: &Durable<Op>) -> Option<KvError> {
    let founders: Vec<_> = founders.iter().copied().map(NodeId).collect();
    KvServer::open(NodeId(id), &founders, disk.clone(), KvOptions::default()).err()
}

#[test]
fn a_restart_with_other_founders_is_refused_with_the_way_to_add_a_server() {
    let mut program = with_a_value();
    for _ in ["from the log", "from a snapshot"] {
        let disk = &program.disks[&NodeId(1)];
        for founders in [&[1, 2, 3, 4, 5][..], &[1, 2], &[1], &[1, 2, 4], &[]] {
            let error = error_with(1, founders, disk).expect("it is refused");
            assert!(matches!(error, KvError::Start(StartError::OtherFounders { .. })), "{error}");
            assert!(error.to_string().contains("add a server"), "{error}");
        }
        assert_eq!(error_with(1, &[3, 1, 2], disk), None);
        program.all(&KvInput::Compact);
    }
}

#[test]
fn a_founder_follows_a_leader_whose_addition_it_has_missed() {
    for has_snapshot in [false, true] {
        let mut program = with_a_value();
        let absent = *FOUNDERS.iter().find(|&&id| id != program.leader()).expect("there are two");
        program.servers.remove(&absent);
        program.start(NodeId(4));
        let change = Change { voters: (1..=4).map(NodeId).collect(), learners: Vec::new() };
        program.all(&KvInput::Raft(Input::ChangeMembership(change)));
        program.pass(500);
        program.all(&KvInput::Raft(Input::TransferLeadership { to: NodeId(4) }));
        put(&mut program, "red");
        if has_snapshot {
            program.all(&KvInput::Compact);
        }
        program.start(absent);
        program.pass(500);
        assert_eq!(
            (program.leader(), program.servers[&absent].store().get("color")),
            (NodeId(4), Some("red"))
        );
        assert_eq!(program.warnings, []);
    }
}

#[test]
fn a_list_that_the_snapshot_of_an_earlier_release_does_not_confirm_is_not_stored() {
    let mut program = with_a_value();
    program.all(&KvInput::Compact);
    program.disks.values_mut().for_each(|disk| disk.founders = None);
    program.start_with(&FOUNDERS[..1], &FOUNDERS[..2]);
    program.pass(500);
    assert_eq!(error_with(1, &[1, 2, 3], &program.disks[&NodeId(1)]), None);
}

#[test]
fn a_server_that_was_added_later_refuses_a_list_of_founders() {
    let mut program = with_a_value();
    program.start(NodeId(4));
    let change = Change { voters: (1..=4).map(NodeId).collect(), learners: Vec::new() };
    program.all(&KvInput::Raft(Input::ChangeMembership(change)));
    program.pass(200);
    assert!(error_with(4, &[1, 2, 3, 4], &program.disks[&NodeId(4)]).is_some());
    assert_eq!(error_with(4, &[], &program.disks[&NodeId(4)]), None);
    assert_eq!(error_with(1, &[1, 2, 3], &program.disks[&NodeId(1)]), None);
}

#[test]
fn a_state_without_founders_stores_them_in_its_first_step() {
    let mut program = with_a_value();
    program.disks.values_mut().for_each(|disk| disk.founders = None);
    program.restart_all();
    program.pass(10);
    assert!(error_with(1, &[1, 2], &program.disks[&NodeId(1)]).is_some());
}

#[test]
fn a_leader_fills_a_follower_that_has_lost_its_disk_and_says_so() {
    for (has_snapshot, keeps_old_state) in [(false, false), (true, false), (false, true)] {
        let mut program = with_a_value();
        let leader = program.leader();
        let follower = *FOUNDERS.iter().find(|&&id| id != leader).expect("there are two");
        let old = program.disks[&follower].clone();
        put(&mut program, "red");
        if has_snapshot {
            program.all(&KvInput::Compact);
        }
        program.disks.insert(follower, if keeps_old_state { old } else { Durable::default() });
        program.start(follower);
        program.pass(500);
        assert_eq!(program.servers[&follower].store().get("color"), Some("red"));
        let [(from, KvWarning::FollowerLostEntries { follower: named, .. })] = program.warnings[..]
        else {
            panic!("{:?}", program.warnings)
        };
        assert_eq!((from, named, program.leader()), (leader, follower, leader));
    }
}

#[test]
fn a_new_cluster_keeps_10000_sessions() {
    let program = with_a_value();
    assert!(program.servers.values().all(|server| server.session_rule() == Some(at_most(10_000))));
}

#[test]
fn a_cluster_without_a_rule_gets_one_that_keeps_its_clients_working() {
    let append = || Command::Append { key: "color".into(), value: "a".into() };
    let mut old = Trio::new(Options::default());
    old.ask(request(7, 1, append()));
    let disks = FOUNDERS.into_iter().zip(old.disks).collect();
    let mut program = Program { disks, ..Program::default() };
    program.restart_all();
    program.pass(2000);
    assert!(program.servers.values().all(|it| it.session_rule() == Some(SessionRule::KEEP_ALL)));
    for number in [1, 2] {
        program.step(program.leader(), request(7, number, append()));
    }
    assert_eq!((program.value("color"), &program.warnings[..]), ("aa", &[][..]));
}
