//! A simulated cluster without a session rule: changes of `sessions_max`, and numbers that no Clerk makes.

use crate::trio::{Options, Trio, request, simulated};
use crate::{Single, append, clerk, raft, step};
use kvraft_engine::kv::{
    Answer, ClerkEffect, ClerkInput, Command, KvError, KvInput, Op, Reply, Request,
};
use kvraft_engine::raft::{Durable, Entry, Input, Payload};
use kvraft_engine::types::{ClientId, RequestNumber};

const OK: Option<Reply> = Some(Reply::Executed(Answer::Ok));

/// A number such as `Date.now() * 4096`.
const TIME: u64 = 1_800_000_000_000 * 4096;

fn error_at_start(disk: &Durable<Op>, sessions_max: Option<usize>) -> Option<KvError> {
    simulated(raft(1, disk), sessions_max, None).err()
}

fn sent(effects: &[ClerkEffect]) -> Op {
    let [ClerkEffect::Send { request, .. }] = effects else { panic!("{effects:?}") };
    request.clone()
}

#[test]
fn sessions_max_changes_its_number_at_any_start_and_is_switched_only_after_a_snapshot() {
    let limits = [None, Some(1), Some(2), Some(9)];
    for (before, after) in limits.into_iter().flat_map(|before| limits.map(|it| (before, it))) {
        let (mut single, mut clerks) =
            (Single::start(Durable::default(), before), [1, 2, 3].map(clerk));
        for (at, value) in [0, 1, 2, 0, 0, 1, 2, 2].into_iter().zip('a'..) {
            single.call(&mut clerks[at], append(&value.to_string()));
        }
        if before.is_some() != after.is_some() {
            let error = error_at_start(&single.disk, after).expect("the change is refused");
            assert!(
                matches!(error, KvError::SessionsMaxChanged { is_set, .. } if is_set == after.is_some())
            );
            assert!(
                error.to_string().contains("Give the `sessions_max` of the program"),
                "{error}"
            );
            single.step(KvInput::Compact);
        }
        let mut restarted = Single::start(single.disk.clone(), after);
        assert_eq!(restarted.value(), single.value(), "{before:?} to {after:?}");
        assert_eq!(restarted.server.sessions(), single.server.sessions());
        for clerk in &mut clerks {
            // The first call may find that its session is gone.
            restarted.call(clerk, Command::get("x"));
            assert_eq!(restarted.call(clerk, append("z")), Some(Answer::Ok));
            assert_eq!(error_at_start(&restarted.disk, after), None);
        }
    }
}

#[test]
fn a_server_that_was_behind_at_the_change_refuses_a_later_start_and_has_a_way_out() {
    let mut trio = Trio::new(Options::default());
    let behind = trio.disks[2].clone();
    assert_eq!(trio.ask(request(1, 1, append("a"))), OK);
    // The third server has missed the write, and gets its entry after the change.
    trio.options.sessions_max = Some(9);
    trio.disks[2] = behind;
    trio.restart(2).expect("its log does not show the change");
    trio.elect(1);
    trio.settle();
    assert_eq!(trio.servers[2].store().get("x"), Some("a"));
    let error = trio.restart(2).expect_err("now its log shows the change");
    assert!(matches!(error, KvError::SessionsMaxChanged { is_set: true, .. }), "{error}");

    trio.options.sessions_max = None;
    trio.restart(2).expect("it starts as before");
    trio.settle();
    trio.step(2, KvInput::Compact);
    trio.options.sessions_max = Some(9);
    trio.restart(2).expect("the snapshot covers the entry");
    assert_eq!(trio.servers[2].store().get("x"), Some("a"));
}

#[test]
fn a_server_that_was_behind_when_the_limit_ended_stops_and_does_not_execute_a_refused_request() {
    let mut trio = Trio::new(Options { sessions_max: Some(1), ..Options::default() });
    let opening = |client| request(client, 1 << 52, Command::OpenSession);
    let Some(Reply::Executed(Answer::Versioned { version: id, .. })) = trio.ask(opening(1)) else {
        panic!("no session is opened")
    };
    // This removes the session of C1.
    trio.ask(opening(2));
    trio.step(2, KvInput::Compact);
    let behind = trio.disks[2].clone();
    let number = RequestNumber(1 << 52 | id << 26 | 1);
    let late = Request { client: ClientId(1), number, command: append("a") };
    trio.ask(KvInput::Raft(Input::Propose(late.into())));

    trio.options.sessions_max = None;
    trio.disks[2] = behind;
    trio.restart(2).expect("its snapshot does not show the change");
    trio.elect(1);
    trio.settle();
    assert!(matches!(trio.errors()[..], [KvError::AmbiguousEntry { .. }]), "{:?}", trio.errors());

    trio.options.sessions_max = Some(1);
    trio.restart(2).expect("it starts as before");
    trio.settle();
    assert_eq!(trio.servers[2].raft().last_applied(), trio.servers[1].raft().last_applied());
    assert_eq!((trio.servers[2].store().get("x"), trio.errors()), (None, Vec::new()));
}

/// Earlier releases allowed the change, so a stored log may have entries from before and after it.
#[test]
fn a_leader_refuses_no_request_by_a_table_that_is_behind_its_log() {
    let mut trio = Trio::new(Options { sessions_max: Some(1), ..Options::default() });
    let opening = |client| request(client, 1 << 52, Command::OpenSession);
    trio.ask(opening(1));
    trio.step(0, KvInput::Compact);
    // This removes the session of C1. After the change, C1 has written with a plain number.
    trio.ask(opening(2));
    let write = Request { client: ClientId(1), number: RequestNumber(2), command: append("b") };
    for disk in &mut trio.disks {
        let payload = Payload::Command(write.clone().into());
        disk.log.push(Entry { term: disk.current_term, payload });
    }
    trio.options = Options::default();
    trio.restart_all();
    trio.elect(0);
    let retry = KvInput::Request(write.into());
    assert!(matches!(trio.ask(retry.clone()), Some(Reply::WrongLeader { .. })));
    assert_eq!((trio.ask(retry), trio.servers[0].store().get("x")), (OK, Some("b")));
}

#[test]
fn a_refused_request_after_the_snapshot_shows_that_the_limit_was_switched_off() {
    let (mut single, mut first) = (Single::start(Durable::default(), Some(1)), clerk(1));
    single.call(&mut first, append("a"));
    single.call(&mut clerk(2), append("b"));
    single.step(KvInput::Compact);
    // A leader writes this if it has not applied the other client's opening yet.
    let late = sent(&step(&mut first, ClerkInput::Call(append("c"))));
    single.step(KvInput::Raft(Input::Propose(late)));
    assert_eq!((single.value(), error_at_start(&single.disk, Some(1))), ("ab", None));
    let error = error_at_start(&single.disk, None);
    assert!(matches!(error, Some(KvError::SessionsMaxChanged { is_set: false, .. })), "{error:?}");
}

#[test]
fn plain_entries_beside_an_opening_are_no_change_of_the_option() {
    let mut single = Single::start(Durable::default(), Some(9));
    single.call(&mut clerk(1), append("a"));
    let own = Request { client: ClientId(2), number: RequestNumber(1), command: append("b") };
    single.step(KvInput::Raft(Input::Propose(own.into())));
    assert_eq!(error_at_start(&single.disk, Some(9)), None);
}

#[test]
fn switching_on_is_refused_although_clients_have_opened_sessions() {
    let is_refused = |single: &Single| {
        let error = error_at_start(&single.disk, Some(9));
        matches!(error, Some(KvError::SessionsMaxChanged { is_set: true, .. }))
    };
    let mut limited = Single::start(Durable::default(), Some(9));
    limited.call(&mut clerk(1), append("a"));
    limited.step(KvInput::Compact);
    let mut switched_off = Single::start(limited.disk, None);
    switched_off.call(&mut clerk(2), append("b"));
    assert!(is_refused(&switched_off));

    let mut unlimited = Single::start(Durable::default(), None);
    unlimited.step(request(1, 1, append("a")));
    unlimited.step(request(1, 1 << 52, Command::OpenSession));
    assert!(is_refused(&unlimited));
}

#[test]
fn a_get_of_a_long_value_returns_although_the_limit_was_switched_on_meanwhile() {
    let (mut single, mut reader) = (Single::start(Durable::default(), None), clerk(1));
    let long = "v".repeat(300);
    single.call(&mut reader, append(&long));
    let get = sent(&step(&mut reader, ClerkInput::Call(Command::get("x"))));
    single.step(KvInput::Request(get.clone()));
    single.step(KvInput::Compact);
    let reply = Single::start(single.disk, Some(100)).step(KvInput::Request(get)).remove(0);
    let [ClerkEffect::Return { answer, .. }] = &step(&mut reader, reply)[..] else {
        panic!("the Get does not return")
    };
    assert_eq!(*answer, Some(Answer::Value(long.into())));
}

#[test]
fn a_small_number_after_a_large_one_is_refused_by_a_leader_that_was_just_elected() {
    let mut trio = Trio::new(Options::default());
    assert_eq!(trio.ask(request(7, TIME, append("a"))), OK);
    trio.restart_all();
    trio.elect(0);
    assert_eq!(trio.ask(request(7, 1, append("b"))), Some(Reply::NoSession));
    assert_eq!((trio.ask(request(8, 1, append("c"))), trio.errors()), (OK, Vec::new()));
    assert_eq!(trio.servers[2].store().get("x"), Some("ac"));
}

#[test]
fn a_client_with_large_numbers_may_send_a_request_before_the_last_one_is_applied() {
    let mut trio = Trio::new(Options::default());
    trio.step(0, request(7, TIME, append("a")));
    assert_eq!(trio.ask(request(7, TIME + 1, append("b"))), OK);
    assert_eq!(trio.servers[2].store().get("x"), Some("ab"));
}
