//! Messages and durable state with the feature `serde`: the next version must be able to read what
//! an earlier one has written.

use kvraft_core::kv::{Answer, Command, Op, ReadMode, Reply, Request};
use kvraft_core::raft::{
    Campaign, ClusterId, Conflict, Durable, Entries, Entry, Envelope, Membership, Message,
    Mismatch, Payload, ReadId, Snapshot, Write, WriteId,
};
use kvraft_core::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::sync::Arc;

fn requests() -> Entries<Op> {
    let commands = [
        Command::Get { key: "x".into(), via: ReadMode::Log },
        Command::Get { key: "键".into(), via: ReadMode::Lease },
        Command::Put { key: "x".into(), value: "".into() },
        Command::PutAt { key: "x".into(), value: "1".into(), version: 7 },
        Command::OpenSession,
        Command::Append { key: "a b".into(), value: "é".into() },
        Command::Delete { key: "".into() },
        Command::Cas { key: "x".into(), expected: "1".into(), new: "2".into() },
    ];
    let entry = |(number, command)| {
        let request = Request { client: ClientId(9), number: RequestNumber(number), command };
        Entry { term: Term(3), payload: Payload::Command(Arc::new(request)) }
    };
    let others = [Payload::Noop, Payload::Membership(Arc::new(joint()))]
        .map(|payload| Entry { term: Term(4), payload });
    (1..).zip(commands).map(entry).chain(others).collect()
}

fn joint() -> Membership {
    Membership::new([NodeId(1), NodeId(2)])
        .joint_with(&Membership::new([NodeId(2)]).with_learners([NodeId(9)]))
}

fn messages() -> Vec<Message<Op>> {
    let last = EntryId::new(LogIndex(300), Term(9));
    let conflict = Conflict { term: Some(Term(2)), index: LogIndex(5) };
    vec![
        Message::RequestVote { last, campaign: Campaign::Timeout },
        Message::RequestVote { last, campaign: Campaign::Transfer },
        Message::RequestVoteResponse { granted: true },
        Message::RequestPreVote { last, round: 1 },
        Message::RequestPreVoteResponse { round: 1, granted: false },
        Message::TimeoutNow,
        Message::AppendEntries {
            prev: last,
            entries: requests(),
            leader_commit: LogIndex(2),
            round: 8,
        },
        Message::InstallSnapshot {
            last,
            membership: Arc::new(Membership::new([NodeId(1)])),
            offset: 3,
            chunk: Arc::new([1, 2, 255]),
            done: true,
        },
        Message::InstallSnapshotResponse { last, next_offset: 6 },
        Message::AppendEntriesResponse { outcome: Ok(LogIndex(4)), round: 8 },
        Message::AppendEntriesResponse {
            outcome: Err(Mismatch { prev_index: LogIndex(6), conflict }),
            round: 0,
        },
        Message::ReadIndex { id: ReadId(7) },
        Message::ReadIndexResponse { id: ReadId(7), index: LogIndex(1) },
    ]
}

fn snapshot() -> Snapshot {
    let last = EntryId::new(LogIndex(5), Term(2));
    Snapshot { last, membership: Arc::new(joint()), data: Arc::new([0, 200]) }
}

fn writes() -> Vec<Write<Op>> {
    vec![
        Write::HardState { current_term: Term(1), voted_for: Some(NodeId(2)) },
        Write::HardState { current_term: Term(1), voted_for: None },
        Write::Snapshot(Arc::new(snapshot())),
        Write::Log { first: LogIndex(4), entries: requests() },
    ]
}

fn replies() -> Vec<Reply> {
    let answers = [
        Answer::Ok,
        Answer::Value("v".into()),
        Answer::Versioned { value: "v".into(), version: 1 },
        Answer::WrongVersion { actual: 2 },
        Answer::Maybe,
        Answer::NoKey,
        Answer::CasFailed { actual: "w".into() },
        Answer::ValueTooLong,
    ];
    let others = [
        Reply::WrongLeader { hint: Some(NodeId(1)) },
        Reply::WrongLeader { hint: None },
        Reply::Outdated,
        Reply::NoSession,
    ];
    answers.into_iter().map(Reply::Executed).chain(others).collect()
}

/// Two encoded forms: one has the names of fields and variants, the other relies on their order.
/// Programs store both.
fn forms<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) -> String {
    let json = serde_json::to_string(value).expect("it has a form");
    assert_eq!(&serde_json::from_str::<T>(&json).expect("it reads back"), value);
    let bytes = postcard::to_vec(value).expect("it has a form");
    assert_eq!(&postcard::from_bytes::<T>(&bytes).expect("it reads back"), value);
    format!("{json}\n{bytes:02x?}\n")
}

#[test]
fn the_forms_are_those_of_the_first_version() {
    let envelope = |message| Envelope {
        cluster: None,
        from: NodeId(1),
        to: NodeId(2),
        term: Term(3),
        message,
    };
    let durable = Durable {
        current_term: Term(4),
        voted_for: Some(NodeId(2)),
        snapshot: Some(Arc::new(snapshot())),
        log: requests().to_vec().into(),
        ..Durable::default()
    };
    let mut found: String = messages().into_iter().map(envelope).map(|one| forms(&one)).collect();
    found.extend(writes().iter().map(forms));
    found.extend(replies().iter().map(forms));
    found += &forms(&durable);
    found += &forms(&(Tick(5), WriteId(6)));
    // If a value is added here, add its form at the same place in the file. No other line may
    // change.
    let expected = include_str!("serde.txt");
    for (at, (found, expected)) in found.lines().zip(expected.lines()).enumerate() {
        assert_eq!(found, expected, "line {}", at + 1);
    }
    assert_eq!(found, expected);
}

#[test]
fn a_membership_is_put_in_order_however_it_was_written() {
    let read: Membership =
        serde_json::from_str(r#"{"voters":[3,1,3],"outgoing":[2,1],"learners":[4,3]}"#)
            .expect("it is one");
    let servers = |ids: &[u32]| ids.iter().copied().map(NodeId).collect::<Vec<_>>();
    assert_eq!(read.voters(), servers(&[1, 3]));
    assert_eq!(read.outgoing(), servers(&[1, 2]));
    assert_eq!(read.learners(), servers(&[4]));
}

#[test]
fn a_long_log_reads_back() {
    let log: Vec<Entry<Op>> =
        (0..1000).map(|term| Entry { term: Term(term), payload: Payload::Noop }).collect();
    let durable = Durable { log: log.into(), ..Durable::default() };
    let bytes = postcard::to_vec(&durable).expect("it has a form");
    assert_eq!(postcard::from_bytes::<Durable<Op>>(&bytes), Ok(durable));
}

#[test]
fn the_forms_with_a_cluster_are_those_of_release_030() {
    let cluster = ClusterId::of(&Membership::new([1, 2, 3].map(NodeId)));
    let (from, to, term) = (NodeId(1), NodeId(2), Term(3));
    let envelope = Envelope::<Op> { cluster, from, to, term, message: Message::TimeoutNow };
    let founders = Some(Arc::default());
    let durable = Durable::<Op> { current_term: term, founders, cluster, ..Durable::default() };
    let found = [
        forms(&envelope),
        forms(&Write::<Op>::Cluster(cluster.expect("it has founders"))),
        forms(&durable),
        forms(&Durable { cluster: None, ..durable.clone() }),
    ];
    assert_eq!(found.concat(), include_str!("serde-clusters.txt"));
    // Values that equal a mark read back too.
    forms(&Envelope { cluster: None, from: NodeId(u32::MAX), ..envelope });
    for current_term in [Term(u64::MAX), Term(u64::MAX - 1)] {
        forms(&Durable::<Op> { current_term, ..Durable::default() });
    }
}
