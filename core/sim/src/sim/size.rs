//! The memory of a world.

use super::message::Packet;
use super::node::Node;
use super::world::World;
use kvraft_engine::kv::{Answer, Command, Op};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft::{Envelope, Message, Pace, Role, Snapshot, Write};
use std::sync::Arc;

/// The approximate bytes of the short texts of a call: its value and its answer.
const CALL_TEXTS: usize = 64;

/// The approximate bytes of a session in a server's table, and of a request that waits.
const SESSION: usize = 96;

impl World {
    /// Counts its memory, without the long texts of commands. Those come from actions, and the
    /// session counts them with its recording.
    pub(crate) fn measure(&self, meter: &mut Meter) {
        for node in &self.nodes {
            measure_node(node, meter);
        }
        meter.add(size_of_val(self.messages.as_slice()) + self.queue.own_bytes());
        for message in self.messages() {
            measure_packet(&message.parcel, meter);
        }
        // An answer may hold a value that is no longer in a store, as after a restart from a snapshot.
        self.history.measure_with(meter, CALL_TEXTS, |call, meter| {
            if let Some(
                Answer::Value(text)
                | Answer::Versioned { value: text, .. }
                | Answer::CasFailed { actual: text },
            ) = &call.answer
            {
                text.measure(meter);
            }
        });
        for client in &self.clients {
            meter.add(size_of_val(client) + client.queue.len() * size_of::<Command>());
        }
    }

    /// The bytes that the servers need if each of them takes a snapshot, and then loads one.
    pub(crate) fn bytes_for_snapshots(&self) -> u64 {
        let largest = self.nodes.iter().map(|node| node.server.store().bytes()).max();
        2 * self.nodes.len() as u64 * largest.unwrap_or(0) as u64
    }
}

fn measure_node(node: &Node, meter: &mut Meter) {
    let (server, raft, durable) = (&node.server, node.raft(), node.disk.durable());
    let sessions = server.sessions().len() + server.waiting().len();
    meter.add(size_of_val(node) + sessions * SESSION + size_of_val(node.skipped.as_slice()));
    server.store().measure(meter);
    raft.log().measure(meter);
    durable.log.measure(meter, 0);
    if let Some(kept) = raft.kept_log() {
        kept.measure(meter);
    }
    for snapshot in [raft.snapshot(), durable.snapshot.as_ref()].into_iter().flatten() {
        measure_snapshot(snapshot, meter);
    }
    if let Role::Leader(leader) = raft.role() {
        for follower in &leader.progress {
            if let Pace::Snapshot { snapshot, .. } = &follower.pace {
                measure_snapshot(snapshot, meter);
            }
        }
    }
    for write in node.disk.volatile_writes() {
        meter.add(2 * size_of::<Write<Op>>());
        match write {
            Write::Log { entries, .. } => _ = meter.add_shared(entries, size_of_val(&**entries)),
            Write::Snapshot(snapshot) => measure_snapshot(snapshot, meter),
            Write::HardState { .. } | Write::Founders(_) | Write::Cluster(_) => {}
        }
    }
    let inbox = node.inbox.iter().map(|(_, packet)| packet);
    for packet in inbox.chain(node.outbox.iter().map(|(.., packet)| packet)) {
        meter.add(size_of_val(packet) * 3 / 2);
        measure_packet(packet, meter);
    }
}

fn measure_snapshot(snapshot: &Arc<Snapshot>, meter: &mut Meter) {
    meter.add_shared(&snapshot.data, snapshot.data.len());
}

/// Counts what a packet points to.
fn measure_packet(packet: &Packet, meter: &mut Meter) {
    let Packet::Raft(Envelope { message, .. }) = packet else { return };
    if let Message::AppendEntries { entries, .. } = message {
        meter.add_shared(entries, size_of_val(&**entries));
    } else if let Message::InstallSnapshot { chunk, .. } = message {
        meter.add_shared(chunk, chunk.len());
    }
}
