//! Reads the writes in a record of format 1; the records themselves are as in format 2. Numbers are
//! little-endian, a variant is one byte, and a list begins with its length in 4 bytes.

use kvraft_engine::kv::{Command, Op, ReadMode, Request, Text};
use kvraft_engine::raft::{Entry, Membership, Payload, Snapshot, Write};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};
use std::sync::Arc;

/// Takes the writes of one record from the front of `bytes`; none if they are malformed.
pub fn take_writes(bytes: &mut &[u8]) -> Option<Vec<Write<Op>>> {
    list(bytes, write)
}

fn write(from: &mut &[u8]) -> Option<Write<Op>> {
    Some(match byte(from)? {
        0 => {
            let current_term = Term(long(from)?);
            let voted_for = if byte(from)? == 0 { None } else { Some(server(from)?) };
            Write::HardState { current_term, voted_for }
        }
        1 => {
            let last = EntryId::new(LogIndex(long(from)?), Term(long(from)?));
            let (membership, data) = (membership(from)?, bytes(from)?.into());
            Write::Snapshot(Arc::new(Snapshot { last, membership, data }))
        }
        2 => Write::Log { first: LogIndex(long(from)?), entries: list(from, entry)?.into() },
        _ => return None,
    })
}

fn entry(from: &mut &[u8]) -> Option<Entry<Op>> {
    let term = Term(long(from)?);
    let payload = match byte(from)? {
        0 => Payload::Noop,
        1 => {
            let (client, number) = (ClientId(short(from)?), RequestNumber(long(from)?));
            Payload::Command(Arc::new(Request { client, number, command: command(from)? }))
        }
        2 => Payload::Membership(membership(from)?),
        _ => return None,
    };
    Some(Entry { term, payload })
}

fn command(from: &mut &[u8]) -> Option<Command> {
    const MODES: [ReadMode; 4] =
        [ReadMode::Log, ReadMode::Index, ReadMode::Lease, ReadMode::Version];
    Some(match byte(from)? {
        0 => Command::OpenSession,
        1 => Command::Get { key: text(from)?, via: *MODES.get(usize::from(byte(from)?))? },
        2 => Command::Put { key: text(from)?, value: text(from)? },
        3 => Command::PutAt { key: text(from)?, value: text(from)?, version: long(from)? },
        4 => Command::Append { key: text(from)?, value: text(from)? },
        5 => Command::Delete { key: text(from)? },
        6 => Command::Cas { key: text(from)?, expected: text(from)?, new: text(from)? },
        _ => return None,
    })
}

fn membership(from: &mut &[u8]) -> Option<Arc<Membership>> {
    let target = Membership::new(list(from, server)?).with_learners(list(from, server)?);
    Some(Arc::new(Membership::new(list(from, server)?).joint_with(&target)))
}

fn list<T>(from: &mut &[u8], item: fn(&mut &[u8]) -> Option<T>) -> Option<Vec<T>> {
    (0..short(from)?).map(|_| item(from)).collect()
}

fn text(from: &mut &[u8]) -> Option<Text> {
    str::from_utf8(bytes(from)?).ok().map(Text::from)
}

fn bytes<'a>(from: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = short(from)? as usize;
    from.split_off(..length)
}

fn server(from: &mut &[u8]) -> Option<NodeId> {
    short(from).map(NodeId)
}

fn byte(from: &mut &[u8]) -> Option<u8> {
    from.split_off_first().copied()
}

fn short(from: &mut &[u8]) -> Option<u32> {
    Some(u32::from_le_bytes(from.split_off(..4)?.try_into().ok()?))
}

fn long(from: &mut &[u8]) -> Option<u64> {
    Some(u64::from_le_bytes(from.split_off(..8)?.try_into().ok()?))
}
