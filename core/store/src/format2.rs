//! Reads a log of format 1 or 2, which has its snapshot in the same file. Each record is a length (4
//! bytes), a fingerprint (8), and writes.

use crate::format1;
use crate::proposal::Proposal;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Durable, Entry, Payload, Write};
use kvraft_replica::codec::take;
use kvraft_replica::disk::durable::apply;

const RECORD_HEAD: usize = 12;

/// Takes the writes of a record from the front of the bytes.
type TakeWrites = fn(&mut &[u8]) -> Option<Vec<Write<Op>>>;

/// Repeats the writes in the records from `first` on. The error is the position of damage.
pub fn replay(format: u8, bytes: &[u8], first: usize) -> Result<Durable<Proposal>, usize> {
    let take_writes: TakeWrites =
        if format == 1 { format1::take_writes } else { |bytes| take(bytes).ok() };
    let mut at = first;
    let mut durable = Durable::<Op>::default();
    while let Some(content) = content(&bytes[at..]) {
        let mut rest = content;
        for write in take_writes(&mut rest).filter(|_| rest.is_empty()).ok_or(at)? {
            apply(&mut durable, &write).map_err(|_| at)?;
        }
        at += RECORD_HEAD + content.len();
    }
    // The first record was there before the file got its name, so no crash has torn it.
    if at == first || !is_torn(&bytes[at..], take_writes) {
        return Err(at);
    }
    let Durable { current_term, voted_for, snapshot, log, founders, cluster } = durable;
    let log = log.iter().map(convert).collect();
    Ok(Durable { current_term, voted_for, snapshot, log, founders, cluster })
}

fn convert(entry: &Entry<Op>) -> Entry<Proposal> {
    let payload = match &entry.payload {
        Payload::Noop => Payload::Noop,
        Payload::Command(request) => Payload::Command(Proposal::Format2(request.clone())),
        Payload::Membership(membership) => Payload::Membership(membership.clone()),
    };
    Entry { term: entry.term, payload }
}

/// The length and the fingerprint of the first record, and all bytes after them.
fn head(bytes: &[u8]) -> Option<(usize, u64, &[u8])> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (expected, rest) = rest.split_first_chunk()?;
    Some((u32::from_le_bytes(*length) as usize, u64::from_le_bytes(*expected), rest))
}

/// The content of the first record, if it is complete.
fn content(bytes: &[u8]) -> Option<&[u8]> {
    let (length, expected, rest) = head(bytes)?;
    rest.get(..length).filter(|content| !content.is_empty() && fingerprint(content) == expected)
}

/// Whether these bytes can be the result of a crash during the last record: either the record
/// reaches beyond the end of the file, or the file had already grown but the new part was not
/// written yet.
fn is_torn(bytes: &[u8], take_writes: TakeWrites) -> bool {
    let Some((length, expected, rest)) = head(bytes) else { return true };
    // A damaged length also reaches beyond the end, but then the content is there.
    let mut behind = rest;
    let is_there = take_writes(&mut behind).is_some()
        && fingerprint(&&rest[..rest.len() - behind.len()]) == expected;
    (length >= rest.len() && !is_there) || bytes.iter().all(|&byte| byte == 0)
}
