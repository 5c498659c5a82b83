//! Refuses a write that would leave a hole in the log.

use kvraft_engine::raft::{Durable, Write};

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
