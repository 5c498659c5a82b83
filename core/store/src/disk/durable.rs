//! What each write does to the state on a disk.

use kvraft_core::raft::{Durable, Snapshot, Write};
use kvraft_core::types::LogIndex;

/// Applies a write to the durable state.
pub fn apply<C: Clone>(durable: &mut Durable<C>, write: &Write<C>) -> Result<(), String> {
    let Durable { current_term, voted_for, snapshot, log } = durable;
    match write {
        Write::HardState { current_term: term, voted_for: vote } => {
            (*current_term, *voted_for) = (*term, *vote);
        }
        Write::Snapshot(newer) => {
            let covered = entries_up_to(snapshot.as_deref(), newer.last.index);
            let last = covered.checked_sub(1).and_then(|at| log.get(at));
            // Entries after the snapshot's last one belong to the same log only if the log contains
            // that entry.
            let continues = last.is_some_and(|entry| entry.term == newer.last.term);
            log.drop_first(if continues { covered } else { log.len() });
            *snapshot = Some(newer.clone());
        }
        Write::Log { first, entries } => {
            let kept = entries_up_to(snapshot.as_deref(), first.previous());
            if kept > log.len() {
                return Err(format!("entries from {first} on, and none before them"));
            }
            log.truncate(kept);
            log.extend_from_slice(entries);
        }
    }
    Ok(())
}

/// The number of entries after the snapshot, up to `index`.
fn entries_up_to(snapshot: Option<&Snapshot>, index: LogIndex) -> usize {
    let base = snapshot.map_or(0, |snapshot| snapshot.last.index.0);
    usize::try_from(index.0.saturating_sub(base)).unwrap_or(usize::MAX)
}
