//! The durable state of Raft: its ends, and the writes that fit it.

use kvraft_engine::raft::{Durable, Write};
use kvraft_engine::types::EntryId;

/// The last entry that the snapshot covers.
pub fn base<C>(durable: &Durable<C>) -> EntryId {
    durable.snapshot.as_ref().map_or(EntryId::ZERO, |snapshot| snapshot.last)
}

pub fn last<C: Clone>(durable: &Durable<C>) -> EntryId {
    durable.log.last().map_or(base(durable), |entry| EntryId::new(durable.last_index(), entry.term))
}

/// Applies a write to the durable state, if it fits.
pub fn apply<C: Clone>(durable: &mut Durable<C>, write: &Write<C>) -> Result<(), String> {
    if let Write::Log { first, .. } = write
        && durable.last_index() < first.previous()
    {
        return Err(format!("entries from {first} on, and none before them"));
    }
    durable.apply(write);
    Ok(())
}
