//! The durable state of Raft: its ends, and the writes that fit it.

use kvraft_engine::raft::{Durable, Membership, Payload, Write};
use kvraft_engine::types::EntryId;

/// The last entry that the snapshot covers.
pub fn base<C>(durable: &Durable<C>) -> EntryId {
    durable.snapshot.as_ref().map_or(EntryId::ZERO, |snapshot| snapshot.last)
}

pub fn last<C: Clone>(durable: &Durable<C>) -> EntryId {
    durable.log.last().map_or(base(durable), |entry| EntryId::new(durable.last_index(), entry.term))
}

/// The latest membership in the log or the snapshot.
pub fn membership<C>(durable: &Durable<C>) -> Option<Membership> {
    let in_log = durable.log.iter().rev().find_map(|entry| match &entry.payload {
        Payload::Membership(membership) => Some(membership),
        Payload::Noop | Payload::Command(_) => None,
    });
    let latest = in_log.or(durable.snapshot.as_ref().map(|snapshot| &snapshot.membership));
    latest.map(|it| Membership::clone(it))
}

/// Only the term and the vote.
pub fn without_entries<C>(durable: &Durable<C>) -> Durable<C> {
    let Durable { current_term, voted_for, .. } = *durable;
    Durable { current_term, voted_for, ..Durable::default() }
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
