//! The frames of release 0.1.6 keep their bytes, because servers are upgraded one at a time. Never
//! change a line of `frames-0.1.6.txt`.

use super::frames::put;
use crate::call::{Caller, Trouble};
use crate::digest::Digest;
use crate::identity::{Card, Identity};
use crate::loss::Loss;
use crate::members::{Change, Member};
use crate::sample::{self, Sample};
use crate::unfit::Unfit;
use crate::wire::{self, Ask, Hello, Tell};
use kvraft_engine::raft::{Envelope, Message};
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use serde::Serialize;

type Frame = wire::Frame<Sample>;

fn member() -> Member {
    Member { id: NodeId(4), raft: "r:1".into(), http: "h:2".into() }
}

fn card() -> Box<Card> {
    let identity = Identity {
        id: NodeId(1),
        cluster: "c".into(),
        founders: vec![member()],
        listed: vec![NodeId(2)],
        folders: [(NodeId(3), 5)].into(),
        first_folders: [(NodeId(6), 7)].into(),
    };
    let (members, removed) = (vec![NodeId(8)], vec![NodeId(9)]);
    Box::new(Card { identity, address: "a:3".into(), is_blank: true, members, removed })
}

fn asks() -> impl Iterator<Item = Ask<Sample>> {
    let changes = [
        Change::Add(member()),
        Change::Remove(NodeId(2)),
        Change::Replace { old: NodeId(2), new: member() },
        Change::Transfer(NodeId(3)),
    ];
    let call = sample::call("v", Some(Caller { client: 5, number: 6 }));
    [Ask::Call(call), Ask::Status].into_iter().chain(changes.map(|it| Ask::Change(Box::new(it))))
}

fn tells() -> impl Iterator<Item = Option<Tell<Sample>>> {
    use Trouble::{
        Busy, Forgotten, Full, Invalid, NoLeader, NotCaughtUp, Outdated, Stopped, Unknown,
    };
    let troubles = [
        Invalid("why".into()),
        Busy,
        NoLeader,
        Stopped,
        Unknown,
        Outdated,
        Forgotten,
        NotCaughtUp,
        Full,
    ];
    [None, Some(Tell::Changed)].into_iter().chain(troubles.map(|it| Some(Tell::Trouble(it))))
}

fn frames() -> Vec<Frame> {
    use Unfit::{Disk, FullLog, Outvoted, Snapshots, Undecided};
    let (from, to, last) = (NodeId(1), NodeId(2), EntryId::new(LogIndex(7), Term(3)));
    let message = Message::InstallSnapshotResponse { last, next_offset: 8 };
    let envelope = Envelope { cluster: None, from, to, term: Term(4), message };
    let mut digest = Digest::default();
    digest.total = (5, 6);
    let mut frames = vec![
        Frame::Message(envelope.clone()),
        Frame::Card(card()),
        Frame::Incarnation(9),
        Frame::Vote(envelope, Loss { last, is_certain: true }),
        Frame::Acknowledged(last),
        Frame::Unused,
        Frame::DigestBy(2, last.index, digest),
        Frame::Borrow(last.index),
    ];
    frames.extend(asks().map(|ask| Frame::Ask(1, ask)));
    frames.extend(tells().map(|tell| Frame::Tell(1, tell)));
    let unfit = [Undecided, Snapshots, FullLog, Disk, Outvoted];
    frames.extend(unfit.map(|why| Frame::Fitness(Some(why))));
    frames
}

fn hex(value: &impl Serialize) -> String {
    let mut bytes = Vec::new();
    put(&mut bytes, value);
    bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat()
}

#[test]
fn each_kind_of_frame_has_its_released_bytes() {
    let hellos = [Hello::Peer(card()), Hello::Unused, Hello::Handle];
    let hellos = hellos.iter().map(|it| (hex(it), format!("{it:?}")));
    let frames = frames().into_iter().map(|it| (hex(&it), format!("{it:?}")));
    let (all, released): (Vec<_>, _) =
        (hellos.chain(frames).collect(), include_str!("frames-0.1.6.txt"));
    assert_eq!(all.len(), released.lines().count());
    let pairs = all.iter().zip(released.lines());
    for ((bytes, frame), line) in pairs.filter(|((_, frame), _)| frame != "Unused") {
        assert_eq!(bytes, line, "{frame}");
    }
}
