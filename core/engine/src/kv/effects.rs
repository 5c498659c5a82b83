//! The inputs and outputs of a KV server.

use super::command::{Reply, Request};
use crate::raft::{self, Input, Log, Payload, Write, WriteId};
use crate::reason::Reason;
use crate::types::{ClientId, EntryId, LogIndex, RequestNumber, Term};
use std::sync::Arc;

/// The command type of this service: what its Raft log contains.
pub type Op = Arc<Request>;

/// The requests in a log after `index`, each with the index of its entry.
pub(super) fn requests_after(
    log: &Log<Op>,
    index: LogIndex,
) -> impl Iterator<Item = (LogIndex, &Request)> + Clone {
    (index.0..log.last_index().0).map(|before| LogIndex(before + 1)).filter_map(|at| {
        match &log.entry(at)?.payload {
            Payload::Command(request) => Some((at, &**request)),
            Payload::Noop | Payload::Membership(_) => None,
        }
    })
}

/// An input of a KV server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum KvInput {
    /// An input for the Raft server inside.
    Raft(Input<Op>),
    /// A request from a client.
    Request(Op),
    /// Takes a snapshot now, whatever the size of the log.
    Compact,
}

/// What a KV server's driver must do, in this order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum KvEffect {
    /// Like [`raft::Effect::Persist`].
    Persist {
        /// The number to report.
        id: WriteId,
        /// The write.
        write: Write<Op>,
    },
    /// Like [`raft::Effect::Send`].
    Send {
        /// The write it relies on; 0 if none.
        after: WriteId,
        /// The message.
        envelope: raft::Envelope<Op>,
    },
    /// Reply to a client.
    Reply {
        /// The client.
        client: ClientId,
        /// The number of its request.
        number: RequestNumber,
        /// The reply.
        reply: Reply,
    },
    /// A report: something happened in Raft.
    RaftEvent(raft::Event),
    /// A report: an entry was applied.
    Applied(Applied),
    /// Like [`raft::Effect::ChangeAccepted`].
    ChangeAccepted(Result<(), raft::ChangeRefused>),
    /// A report: the store was replaced by a snapshot.
    Restored {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// The digest of the store afterwards.
        digest: u64,
    },
}

/// The destination of a KV server's effects. Each arrives as soon as it arises, in order: in a
/// vector, or wherever a driver wants it.
pub trait KvSink {
    /// Takes the next effect. Implementations should be inlined, see [`raft::Sink::push`].
    fn push(&mut self, effect: KvEffect);

    /// Takes a [`KvEffect::Persist`]. Returns whether it is already durable, like
    /// [`raft::Sink::persist`].
    fn persist(&mut self, id: WriteId, write: Write<Op>) -> bool {
        self.push(KvEffect::Persist { id, write });
        false
    }

    /// Takes a [`KvEffect::Applied`]. The request is borrowed, as in [`raft::Sink::apply`].
    fn applied(&mut self, id: EntryId, request: Option<&Op>, outcome: Execution, digest: u64) {
        let request = request.cloned();
        self.push(KvEffect::Applied(Applied { id, request, outcome, digest }));
    }

    /// Like [`raft::Sink::reason`], with the request that the decision is about.
    #[doc(hidden)]
    fn reason(
        &mut self,
        _request: Option<(ClientId, RequestNumber)>,
        _reason: impl FnOnce() -> Reason,
    ) where
        Self: Sized,
    {
    }
}

impl KvSink for Vec<KvEffect> {
    fn push(&mut self, effect: KvEffect) {
        Self::push(self, effect);
    }
}

/// An entry that was applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Applied {
    /// The entry.
    pub id: EntryId,
    /// The request in it; none for a no-op or a membership.
    pub request: Option<Op>,
    /// The result.
    pub outcome: Execution,
    /// The digest of the store afterwards.
    pub digest: u64,
}

/// The result of applying an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Execution {
    /// Nothing was executed: the entry is a no-op, a membership, a session rule, or a request whose
    /// client has no session.
    Nothing,
    /// The command was executed.
    Executed,
    /// Nothing was executed, because the command had been executed before.
    Duplicate,
}

/// A request that waits for its entry to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Waiting {
    /// The term in which it was proposed. If an entry of another term takes its index, the request
    /// was not executed there.
    pub term: Term,
    /// The client that waits for the reply.
    pub client: ClientId,
    /// The number of the request.
    pub number: RequestNumber,
    /// When it began to wait, in ticks since the server's start.
    pub since: u64,
}
