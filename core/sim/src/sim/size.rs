//! The memory that a clone of a world needs in addition to the original.

use super::world::World;
use std::mem::size_of_val;

impl World {
    /// Approximate number of bytes that a clone of this world adds. Texts and commands are shared
    /// by all clones and do not count, except those of the latest calls, which `compact auto` soon
    /// leaves to the clone alone.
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
                + node.disk.volatile_writes().count() * WRITE
                + node.server.waiting().len() * WAITING
                + node.inbox.len() * MESSAGE
                + node.outbox.len() * MESSAGE
        });
        let messages = self.messages.len() * MESSAGE;
        let queue = self.queue.own_bytes();
        let keys = self.nodes.iter().map(|node| node.server.store().len()).max().unwrap_or(0);
        let latest = if self.compacts() { self.calls_kept() + CALLS_OF_A_KEY * keys } else { 0 };
        let calls = self.history.own_bytes().max(self.history.len().min(latest) * CALL);
        let clients = size_of_val(self.clients.as_slice());
        let whole = nodes.sum::<usize>() + messages + queue + calls + clients;
        whole as u64
    }
}

/// Approximate size of a message in memory, in bytes.
const MESSAGE: usize = 200;
/// The same for a write without its entries, a request that waits, and a call with its texts.
const WRITE: usize = 48;
const WAITING: usize = 72;
const CALL: usize = 180;
/// About this many old calls of each key stay in a shortened history.
const CALLS_OF_A_KEY: usize = 4;
