//! The one rule of the simulation that decides safety. This is the only file in `sim` that asks for
//! bugs.

use kvraft_engine::raft::{BugId, BugSet, WriteId};

/// A message is sent only when the write it relies on is durable (paper §5, Figure 2: "updated on
/// stable storage before responding to RPCs").
pub fn may_leave(bugs: BugSet, after: WriteId, durable: WriteId) -> bool {
    bugs.contains(BugId::SendBeforePersist) || after <= durable
}
