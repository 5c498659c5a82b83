//! What the log of a server contains.

use crate::codec::Value;
use crate::members::Member;
use kvraft_engine::raft::{Payload, Write};
use std::sync::Arc;

/// The bytes that an entry takes in memory besides its content, roughly.
pub const OVERHEAD: usize = 128;

/// The command type of a service's Raft.
pub trait Logged: Value {
    type Call;

    /// A write of a client.
    fn of_write(call: Arc<Self::Call>) -> Self;

    fn as_write(&self) -> Option<&Self::Call>;

    /// The addresses of a server that is about to be added.
    fn of_addresses(member: Arc<Member>) -> Self;

    fn as_addresses(&self) -> Option<&Member>;

    /// Approximate size in a log, in bytes.
    fn size(&self) -> usize;
}

/// The addresses in an entry.
pub fn addresses_in<P: Logged>(payload: &Payload<P>) -> Option<&Member> {
    if let Payload::Command(proposal) = payload { proposal.as_addresses() } else { None }
}

/// Approximate size of an entry in a log, in bytes. Raft's own count as nothing.
pub fn size_of_payload<P: Logged>(payload: &Payload<P>) -> usize {
    if let Payload::Command(proposal) = payload { proposal.size() } else { 0 }
}

/// The same for the entries of a write.
pub fn size_of_write<P: Logged>(write: &Write<P>) -> usize {
    let Write::Log { entries, .. } = write else { return 0 };
    entries.iter().map(|entry| size_of_payload(&entry.payload)).sum()
}
