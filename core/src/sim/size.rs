//! The memory that a clone of a world needs in addition to the original.

use super::world::World;
use std::mem::size_of_val;

impl World {
    /// Approximate number of bytes that a clone of this world adds. Texts and commands are shared
    /// by all clones and do not count.
    pub fn own_bytes(&self) -> u64 {
        let nodes = self.nodes.iter().map(|node| {
            let raft = node.raft();
            let log = raft.log();
            let durable = node.disk.durable();
            let snapshot = durable.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
            let store = node.server.store();
            let values: usize = store.iter().map(|(key, value)| key.len() + value.len() + 96).sum();
            size_of_val(node)
                + log.own_bytes()
                + durable.log.own_bytes()
                + snapshot
                + values
                + node.inbox.len() * MESSAGE
                + node.outbox.len() * MESSAGE
        });
        let messages = self.messages.len() * MESSAGE;
        let queue = self.queue.own_bytes();
        let whole = nodes.sum::<usize>() + messages + queue + self.history.own_bytes();
        whole as u64
    }
}

/// Approximate size of a message in memory, in bytes.
const MESSAGE: usize = 200;
