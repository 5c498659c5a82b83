//! Events: everything that happens in a run. The hash of its events identifies a run.

use super::action::Action;
use super::message::{Address, Loss, MessageId, Summary};
use kvraft_engine::kv::{Answer, Applied, Command};
use kvraft_engine::raft::{self, WriteId};
use kvraft_engine::types::{ClientId, EntryId, NodeId, RequestNumber};

/// Something that happened in a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
// A plain tag, because every event is matched several times.
#[repr(u8)]
pub enum Event {
    /// A message was sent.
    Sent {
        /// Its id.
        message: MessageId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// The message without the content of its entries.
        summary: Summary,
    },
    /// The network copied a message.
    Duplicated {
        /// The message.
        message: MessageId,
        /// Its copy.
        copy: MessageId,
    },
    /// A message arrived.
    Delivered {
        /// Its id.
        message: MessageId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
    },
    /// A message was lost.
    Dropped {
        /// Its id.
        message: MessageId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
        /// Why it was lost.
        loss: Loss,
    },
    /// Something happened inside a Raft server.
    Raft {
        /// The server.
        server: NodeId,
        /// The event.
        event: raft::Event,
    },
    /// A server applied an entry to its store.
    Applied {
        /// The server.
        server: NodeId,
        /// The entry, and the result of applying it.
        applied: Applied,
    },
    /// The leader's snapshot replaced a server's store.
    Restored {
        /// The server.
        server: NodeId,
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// The digest of the store afterwards.
        digest: u64,
    },
    /// A disk made a write durable, and all writes before it.
    Persisted {
        /// The server whose disk it is.
        server: NodeId,
        /// The last write that is now durable.
        write: WriteId,
    },
    /// A server crashed and lost everything that was not durable.
    Crashed {
        /// The server.
        server: NodeId,
    },
    /// A server restarted from its disk.
    Restarted {
        /// The server.
        server: NodeId,
    },
    /// A server's process was paused. Its clock and its disk continue.
    Paused {
        /// The server.
        server: NodeId,
    },
    /// A paused server continued.
    Resumed {
        /// The server.
        server: NodeId,
    },
    /// One direction of a link was cut.
    Cut {
        /// The sender whose messages no longer arrive.
        from: Address,
        /// The receiver.
        to: Address,
    },
    /// One direction of a link was restored.
    Mended {
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
    },
    /// The cluster was split into sides that cannot reach each other.
    Partitioned {
        /// The sides.
        sides: Vec<Vec<NodeId>>,
    },
    /// All links were restored.
    Healed,
    /// A link, disk, clock or client was set to behave differently.
    Tuned {
        /// The action that changed it.
        by: Box<Action>,
    },
    /// A client called its Clerk.
    Called {
        /// The client.
        client: ClientId,
        /// The number of the call.
        number: RequestNumber,
        /// The command.
        command: Command,
    },
    /// A call returned.
    Returned {
        /// The client.
        client: ClientId,
        /// The number of the call.
        number: RequestNumber,
        /// The answer; none if the Clerk gave up (`ErrTimeout`).
        answer: Option<Answer>,
    },
    /// The cluster was split into sides that cannot reach each other, except through servers that
    /// are on two of them.
    Bridged {
        /// The sides.
        sides: Vec<Vec<NodeId>>,
    },
    /// Some servers' messages no longer reach others, while the opposite direction is open.
    CutOneWay {
        /// The servers whose messages still arrive.
        from: Vec<NodeId>,
        /// The servers that receive them, and whose own messages do not arrive.
        to: Vec<NodeId>,
    },
    /// Links, disks and clocks were set back to how they were at the start.
    Calmed,
    /// A message was stopped on its way.
    Held {
        /// Its id.
        message: MessageId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
    },
    /// A held message continued.
    Released {
        /// Its id.
        message: MessageId,
        /// The sender.
        from: Address,
        /// The receiver.
        to: Address,
    },
    /// A disk finished a write before an earlier one. A restart would not find it yet.
    Written {
        /// The server whose disk it is.
        server: NodeId,
        /// The write.
        write: WriteId,
    },
    /// A full disk refused a write, so the server stops.
    DiskFull {
        /// The server whose disk it is.
        server: NodeId,
        /// The write.
        write: WriteId,
    },
    /// A disk lost writes that it had reported as durable.
    WritesLost {
        /// The server whose disk it is.
        server: NodeId,
        /// The number of writes.
        count: u64,
    },
}
