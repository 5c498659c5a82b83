use super::*;
use crate::call::Condition;
use crate::service::KeyValue;
use kvraft_engine::kv::{Answer, KEY_MAX, Text, VALUE_MAX};
use kvraft_engine::raft::{Entry, Envelope, Membership, Message, Payload};
use kvraft_engine::types::{EntryId, NodeId, Term};
use kvraft_replica::Member;
use kvraft_replica::machine::SESSIONS_MAX;
use kvraft_replica::net::frames::{self, FRAME_MAX};
use kvraft_replica::proposal::size_of_payload;
use kvraft_replica::service::Purpose;
use kvraft_replica::wire::{ENTRIES_BYTES, Frame};
use std::sync::Arc;

type Machine = kvraft_replica::machine::Machine<KeyValue>;

/// A machine and the index of its last entry.
#[derive(Default)]
struct Applier(Machine, LogIndex);

impl Applier {
    fn write(&mut self, call: Call) -> Result<Done, Trouble> {
        self.1 = self.1.next();
        let payload = Payload::Command(Proposal::Write(Arc::new(call)));
        self.0.apply(self.1, &payload).ok().flatten().expect("a write has a result")
    }

    fn answer(&mut self, command: Command, condition: Condition) -> Answer {
        self.write(Call::new(command).only_if(Some(condition))).expect("it has no caller").answer
    }

    fn snapshot(&self) -> Vec<u8> {
        let parts = self.0.image().encode(Purpose::Snapshot).expect("keys can be encoded");
        parts.flatten().collect()
    }

    fn decode(&self, data: &[u8]) -> Option<Machine> {
        Machine::decode(self.0.members.clone(), &mut Reader::new(data), Extent::Whole).ok()
    }
}

fn append(key: &str) -> Command {
    Command::Append { key: key.into(), value: "a".into() }
}

fn by(client: u64, number: u64) -> Call {
    Call::new(append("x")).by(Some(Caller { client, number }))
}

#[test]
fn the_version_of_a_deleted_key_never_comes_back() {
    let (mut one, delete) = (Applier::default(), Command::Delete { key: "x".into() });
    assert_eq!(one.answer(append("x"), Condition::Exists), Answer::WrongVersion { actual: 0 });
    assert_eq!(one.answer(append("x"), Condition::Version(0)), Answer::WrongVersion { actual: 0 });
    assert_eq!(one.answer(append("x"), Condition::Missing), Answer::Ok);
    assert_eq!(one.answer(delete.clone(), Condition::Missing), Answer::WrongVersion { actual: 3 });
    assert_eq!(one.answer(delete, Condition::Version(3)), Answer::Ok);
    assert_eq!(one.answer(append("x"), Condition::Missing), Answer::Ok);
    assert_eq!(one.answer(append("x"), Condition::Version(3)), Answer::WrongVersion { actual: 6 });
    let read = one.0.data.run(&Command::get("x"), None, one.1);
    assert_eq!((read.answer, read.version), (Answer::Value("a".into()), 6));
    assert_eq!(one.0.sessions.count(), 0);
}

#[test]
fn an_append_seldom_copies_the_value() {
    let (mut one, mut addresses) = (Applier::default(), Vec::new());
    one.write(Call::new(append("x"))).expect("it has no caller");
    for version in 1..1000 {
        assert_eq!(one.answer(append("x"), Condition::Version(version)), Answer::Ok);
        // A short value is copied each time.
        let long = one.0.data.store("x").text("x").filter(|value| value.len() >= 256);
        addresses.push(long.map(|value| value.with(str::as_ptr)));
    }
    addresses.dedup();
    assert!(addresses.len() < 20, "it was moved {} times", addresses.len());
    assert_eq!(one.0.data.get(&"x".into()), Some(("a".repeat(1000).into(), 1000)));
}

#[test]
fn a_retry_gets_the_first_result_also_after_a_snapshot() {
    let mut one = Applier::default();
    let call = by(u64::MAX, 5).only_if(Some(Condition::Missing));
    let first = one.write(call.clone());
    assert_eq!(first, Ok(Done::new(Answer::Ok, 1, LogIndex(1))));
    one.0 = one.decode(&one.snapshot()).expect("it is whole");
    assert_eq!(one.write(call), first);
    let other = Call { command: append("y"), ..by(u64::MAX, 5) };
    assert!(matches!(one.write(other), Err(Trouble::Invalid(_))));
    assert_eq!(one.write(by(u64::MAX, 4)), Err(Trouble::Outdated));
    assert_eq!(one.0.data.get(&"x".into()), Some(("a".into(), 1)));
}

#[test]
fn a_write_whose_session_was_removed_is_not_executed_again() {
    let mut one = Applier::default();
    for call in [by(0, 2), by(1, 2), by(0, 3)] {
        one.write(call).expect("it is new");
    }
    for client in 2..=SESSIONS_MAX as u64 {
        one.1 = one.1.next();
        let done = Done::new(Answer::Ok, 0, one.1);
        one.0.sessions.remember(Caller { client, number: 1 }, done, SESSIONS_MAX);
    }
    assert_eq!(one.write(by(1, 2)), Err(Trouble::Forgotten));
    assert_eq!(one.write(by(0, 3)).map(|done| done.version), Ok(3));
    assert!(one.write(by(u64::MAX, 1)).is_ok());
    assert_eq!(one.0.sessions.count(), SESSIONS_MAX);
}

#[test]
fn a_snapshot_has_the_state_of_its_moment() {
    for seed in 0..5 {
        let (mut one, mut rng) = (Applier::default(), Rng::new(seed));
        for voters in [[1, 2], [2, 3]] {
            let membership = Arc::new(Membership::new(voters.map(NodeId)));
            one.0.apply(LogIndex::ZERO, &Payload::Membership(membership)).expect("it applies");
        }
        let member = Arc::new(Member::new(NodeId(3), "c:1", "c:2"));
        one.0
            .apply(LogIndex::ZERO, &Payload::Command(Proposal::Addresses(member)))
            .expect("it applies");
        for number in 1..300 {
            let key = rng.below(50).to_string();
            let command =
                if rng.chance(200) { Command::Delete { key: key.into() } } else { append(&key) };
            let caller = rng.chance(500).then(|| Caller { client: rng.below(9), number });
            one.write(Call::new(command).by(caller)).expect("it is new");
        }
        let (copy, mut snapshot) = (one.0.clone(), one.snapshot());
        one.write(by(99, 1)).expect("it is new");
        assert!(one.decode(&snapshot).as_ref() == Some(&copy) && copy != one.0, "seed {seed}");
        assert_eq!(copy.removed, [NodeId(1)].into());
        snapshot.pop();
        assert!(one.decode(&snapshot).is_none(), "seed {seed}");
    }
}

#[test]
fn the_longest_messages_fit_into_frames() {
    let entry = |&bytes: &usize| {
        let (key, value) = ("k".repeat(bytes.min(KEY_MAX)).into(), Text::from("v".repeat(bytes)));
        let call = Call::new(Command::Cas { key, expected: value.clone(), new: value })
            .by(Some(Caller { client: u64::MAX, number: u64::MAX }))
            .only_if(Some(Condition::Version(u64::MAX)));
        Entry { term: Term(u64::MAX), payload: Payload::Command(Proposal::Write(call.into())) }
    };
    // The largest entry goes alone. Smaller ones share a message up to the limit.
    let small = vec![0; ENTRIES_BYTES / size_of_payload(&entry(&0).payload)];
    for sizes in [&[VALUE_MAX][..], &[ENTRIES_BYTES / 4; 2], &small] {
        let (prev, entries) = (EntryId::ZERO, sizes.iter().map(entry).collect());
        let message =
            Message::AppendEntries { prev, entries, leader_commit: LogIndex(2), round: 8 };
        let envelope =
            Envelope { cluster: None, from: NodeId(1), to: NodeId(2), term: Term(99), message };
        let mut bytes = Vec::new();
        frames::put(&mut bytes, &Frame::<KeyValue>::Message(envelope));
        assert!(bytes.len() <= FRAME_MAX, "{}", bytes.len());
    }
}

#[test]
fn a_cas_whose_long_answer_is_forgotten_is_not_executed_again() {
    let mut log = Applier::default();
    let put = |value: &str| Call::new(Command::Put { key: "k".into(), value: value.into() });
    let cas =
        Call::new(Command::Cas { key: "k".into(), expected: "old".into(), new: "new".into() });
    let cas = Call { caller: Some(Caller { client: 1, number: 1 }), ..cas };
    log.write(put(&"x".repeat(1_000))).expect("it has no caller");
    let first = log.write(cas.clone());
    log.write(put("old")).expect("it has no caller");
    log.0 = log.decode(&log.snapshot()).expect("it is whole");
    log.0.sessions.trim(1_000);
    assert_eq!(log.write(cas.clone()), first);
    log.0.sessions.trim(999);
    assert_eq!(log.write(cas), Err(Trouble::Forgotten));
}
