//! The inputs and outputs of a server. Its driver carries out effects in order, and holds each
//! message back until the write it names is durable.
//!
//! [`Input`], [`Effect`], [`Write`] and the messages are closed enums: match them without `_`,
//! because a driver that skips one breaks a promise. Events and the reasons for refusals only
//! report what happened, and new ones may be added: match those with `_`.

use super::cluster_id::ClusterId;
use super::log::{Conflict, Entries, Payload, Snapshot};
use super::membership::Membership;
use super::message::{Envelope, ReadId};
use crate::reason::Reason;
use crate::types::{EntryId, LogIndex, NodeId, Term};
use std::sync::Arc;

/// Everything that can happen to a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<C> {
    /// The server's clock advanced.
    Tick {
        /// By how many ticks. A driver may report every tick, or only when
        /// [`Server::timer`](super::Server::timer) is due, but it must always report the time
        /// before any other input.
        elapsed: u64,
    },
    /// A message arrived.
    Receive(Envelope<C>),
    /// A client's command for the log. Refused unless this server is leader.
    Propose(C),
    /// Starts the election timeout's action now, as if the timer had expired. A leader ignores it,
    /// because it has no election timer. With [`Config::lease_drift`](super::Config::lease_drift),
    /// the election itself waits until no leader's lease can rely on this server.
    ElectionTimeout,
    /// Makes a leader send heartbeats now. Other servers ignore it.
    Heartbeat,
    /// A snapshot of the state machine, taken after entry `up_to` was applied. The log up to there
    /// can be removed. A server that started without members ignores it until `up_to` is at or
    /// after the first entry with a membership.
    Compact {
        /// The last entry the snapshot covers. It must be applied.
        up_to: LogIndex,
        /// The state, opaque to Raft.
        data: Arc<[u8]>,
    },
    /// A request to read the state machine without an entry in the log. It gets one
    /// [`Effect::ReadReady`] or one [`Effect::ReadRefused`], at the latest with the first tick after
    /// four times `election_timeout_max`.
    Read {
        /// An id that the driver has not used for a read since this server started.
        id: ReadId,
        /// How to make sure that the read is not stale.
        kind: ReadKind,
    },
    /// Changes the membership. Refused unless this server is leader and no other change is under
    /// way.
    ChangeMembership(Change),
    /// Transfers leadership to `to`. The leader brings that server up to date, then asks it to
    /// start an election (diss. §3.10). Meanwhile it refuses proposals, for one election timeout at
    /// most. Other servers ignore this input.
    TransferLeadership {
        /// The server that is to become leader.
        to: NodeId,
    },
    /// The write with this number and all writes before it are durable. Messages that have waited
    /// for a snapshot are emitted only now.
    Persisted(WriteId),
}

/// How a leader makes sure that it is still leader before it answers a read (diss. §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadKind {
    /// By a round of messages to a majority. A follower asks its leader.
    Index,
    /// By its lease if it holds one, otherwise by a round of messages. Correct only while clocks
    /// run about equally fast.
    Lease,
}

/// The number of a write. A server counts its writes from 1; 0 means "no write".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct WriteId(pub u64);

/// Something that must be made durable (Figure 2, "persistent state on all servers").
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write<C> {
    /// `currentTerm` and `votedFor`, written together.
    HardState {
        /// The latest term seen.
        current_term: Term,
        /// The candidate voted for in that term. Store any id: it need not be a member, see
        /// [`Server::with_start_id`](super::Server::with_start_id).
        voted_for: Option<NodeId>,
    },
    /// A snapshot, which replaces the previous one. It also removes the log up to its last entry
    /// or, if the disk's log does not hold that entry, the whole log. All of this is atomic.
    Snapshot(Arc<Snapshot>),
    /// Entries that replace the log from `first` on, atomically.
    Log {
        /// Index of the first entry written.
        first: LogIndex,
        /// The new entries. All previous ones from `first` on are removed.
        entries: Entries<C>,
    },
    /// The founders with which the server started. It is written once, and no snapshot replaces it.
    Founders(Arc<Membership>),
    /// The cluster that the server joins. It is written once, and no snapshot replaces it.
    Cluster(ClusterId),
}

/// What a server's driver must do, in this order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect<C> {
    /// Make this write durable, in the order of the numbers, then report it with
    /// [`Input::Persisted`].
    Persist {
        /// The number to report.
        id: WriteId,
        /// The write.
        write: Write<C>,
    },
    /// Send this message, but not before write `after` is durable. Later messages may wait behind
    /// it, or pass it. If they wait, finish the writes before a snapshot without waiting for the
    /// snapshot, which may take longer than an election timeout.
    Send {
        /// The write it relies on; 0 if none.
        after: WriteId,
        /// The message.
        envelope: Envelope<C>,
    },
    /// Apply a committed entry to the state machine. Each index comes once, in order. After a
    /// start, the first one is the entry after the snapshot.
    Apply {
        /// The entry.
        id: EntryId,
        /// Its content.
        payload: Payload<C>,
    },
    /// Replace the state of the state machine by this snapshot. The next entry to apply is the one
    /// after it.
    Restore(Arc<Snapshot>),
    /// The outcome of [`Input::Propose`]: the entry that holds the command, or which server may be
    /// leader.
    Proposed(Result<EntryId, NotLeader>),
    /// The read may be answered from the state machine once entry `index` is applied.
    ReadReady {
        /// The id of the read.
        id: ReadId,
        /// The entry to wait for. It is often applied already.
        index: LogIndex,
    },
    /// This server cannot answer the read.
    ReadRefused {
        /// The id of the read.
        id: ReadId,
        /// Which server to ask instead.
        refusal: NotLeader,
    },
    /// The outcome of [`Input::ChangeMembership`]: whether the change has begun.
    ChangeAccepted(Result<(), ChangeRefused>),
    /// A report of something that happened. It requires no action.
    Event(Event),
}

/// A request was refused because this server is not leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NotLeader {
    /// The server it believes to be leader.
    pub leader: Option<NodeId>,
}

/// The membership to change to. A server named in neither list leaves the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The servers with a vote.
    pub voters: Vec<NodeId>,
    /// The servers that receive the log but have no vote.
    pub learners: Vec<NodeId>,
}

/// Why a membership change was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChangeRefused {
    /// This server is not leader.
    NotLeader,
    /// The new membership has no voter.
    NoVoters,
    /// Another change is under way.
    ChangeUnderWay,
    /// The leader has not committed an entry of its own term yet. It will soon.
    NothingCommittedYet,
    /// Without joint consensus, only one voter may be added or removed at a time.
    TooMuchAtOnce,
}

/// Something that happened inside a server, for judges, traces and the page.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    /// It started an election.
    ElectionStarted {
        /// The term of the election.
        term: Term,
    },
    /// It asked whether it would win an election.
    PreVoteStarted {
        /// The server's current term.
        term: Term,
    },
    /// It answered that it would vote for a server.
    PreVoteGranted {
        /// That server.
        candidate: NodeId,
        /// The term of that server.
        term: Term,
    },
    /// It answered that it would not vote for a server.
    PreVoteRefused {
        /// That server.
        candidate: NodeId,
        /// The term of that server.
        term: Term,
        /// Why not.
        reason: VoteRefusal,
    },
    /// It voted for a candidate.
    VoteGranted {
        /// The candidate.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
    },
    /// It refused a candidate its vote.
    VoteRefused {
        /// The candidate.
        candidate: NodeId,
        /// The candidate's term.
        term: Term,
        /// Why.
        reason: VoteRefusal,
    },
    /// It won the election.
    BecameLeader {
        /// The term it leads.
        term: Term,
    },
    /// It became a follower after it was candidate, pre-candidate or leader.
    SteppedDown {
        /// The term in which it is now a follower.
        term: Term,
        /// Whether it was leader.
        was_leader: bool,
    },
    /// The leader started to transfer leadership.
    TransferStarted {
        /// The server that is to become leader.
        to: NodeId,
    },
    /// The leader abandoned the transfer and remains leader: the transfer took too long, or its
    /// target lost its vote.
    TransferAbandoned {
        /// The server that was to become leader.
        to: NodeId,
    },
    /// The leader has not heard from a majority for an election timeout, so it steps down.
    QuorumLost {
        /// The term it led.
        term: Term,
    },
    /// It appended the entries after `prev` up to `last` to its log.
    Appended {
        /// The entry before the first new one.
        prev: EntryId,
        /// The last new entry.
        last: EntryId,
    },
    /// It removed the entries from `from` on from its log.
    Truncated {
        /// The first index removed.
        from: LogIndex,
        /// The last entry removed.
        last: EntryId,
    },
    /// A new membership is in force from this entry on.
    MembershipEntered {
        /// The index of the entry.
        index: LogIndex,
        /// The new membership.
        membership: Arc<Membership>,
    },
    /// The change of members was abandoned because a new server did not catch up in time. Learners
    /// remain learners.
    ChangeAbandoned,
    /// It replaced its log up to `last` by a snapshot.
    Compacted {
        /// The last entry that the snapshot covers.
        last: EntryId,
    },
    /// It installed a snapshot from the leader.
    SnapshotInstalled {
        /// The last entry that the snapshot covers.
        last: EntryId,
    },
    /// It refused an AppendEntries.
    AppendRefused {
        /// The leader that sent it.
        leader: NodeId,
        /// The entry that the leader expected in the follower's log.
        prev: EntryId,
        /// Where the logs disagree, as reported to the leader.
        conflict: Conflict,
    },
    /// It learned that entries after `from` up to `to` are committed.
    Committed {
        /// The commit index before.
        from: LogIndex,
        /// The commit index now.
        to: LogIndex,
    },
    /// It ignored a message.
    Ignored {
        /// The sender.
        from: NodeId,
        /// Why.
        reason: Ignored,
    },
    /// A follower has lost entries that it had acknowledged, so its disk has failed. The leader sends
    /// them again.
    FollowerLostEntries {
        /// The follower.
        follower: NodeId,
        /// The last index that it had acknowledged.
        acknowledged: LogIndex,
    },
}

/// Why a vote was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteRefusal {
    /// The candidate's term is older than the voter's.
    OldTerm,
    /// The voter has already voted for this server in this term.
    AlreadyVoted(NodeId),
    /// The voter hears this leader.
    LeaderAlive(NodeId),
    /// The voter's log is more up-to-date than the candidate's.
    LogBehind {
        /// The voter's last entry.
        own: EntryId,
        /// The candidate's last entry.
        candidates: EntryId,
    },
}

/// Why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ignored {
    /// It is addressed to another server.
    Misdirected,
    /// The sender is not another member of the cluster.
    Stranger,
    /// It responds to a request of an earlier term, or of a role the server no longer has.
    OldAnswer,
    /// The server protects a leader it hears, or may have heard before a restart (leader
    /// stickiness).
    LeaderAlive,
    /// The sender claims to lead the term that this server leads. This cannot happen without bugs.
    RivalLeader,
    /// No server of this cluster can send it. For example, it acknowledges entries beyond the end of
    /// the leader's log, or would replace a committed entry.
    Impossible,
    /// It is a request of an earlier term.
    OldRequest,
    /// It asks a server without a vote to start an election or to vote.
    NoVote,
    /// It names another cluster.
    OtherCluster,
    /// The sender is no member, and one of the two servers names no cluster.
    UnknownCluster,
}

/// The destination of a server's effects. Each arrives as soon as it arises, in order: in a list
/// ([`Effects`]), or wherever a driver wants it.
pub trait Sink<C> {
    /// Takes the next effect. Implementations should be inlined: each caller pushes one known kind
    /// of effect, so the match then costs nothing and no effect is built only to be taken apart.
    fn push(&mut self, effect: Effect<C>);

    /// Takes an [`Effect::Persist`]. Returns whether this write and all before it are already
    /// durable. A disk that takes no time returns true, and then need not report the write with
    /// [`Input::Persisted`].
    fn persist(&mut self, id: WriteId, write: Write<C>) -> bool {
        self.push(Effect::Persist { id, write });
        false
    }

    /// Takes an [`Effect::Apply`]. The payload is borrowed, so that a sink clones it only if it
    /// keeps it. A clone takes two atomic instructions for each entry on each server.
    fn apply(&mut self, id: EntryId, payload: &Payload<C>)
    where
        C: Clone,
    {
        self.push(Effect::Apply { id, payload: payload.clone() });
    }

    /// Whether the state machine can decode a snapshot that has arrived from the leader. If so,
    /// [`Effect::Restore`] follows. If not, the server neither writes nor acknowledges the snapshot.
    fn can_restore(&mut self, _snapshot: &Snapshot) -> bool {
        true
    }

    /// Takes an event.
    #[inline]
    fn event(&mut self, event: Event) {
        self.push(Effect::Event(event));
    }

    /// Takes the reason for a decision. Only a sink that wants it calls the function.
    #[doc(hidden)]
    fn reason(&mut self, _reason: impl FnOnce() -> Reason)
    where
        Self: Sized,
    {
    }
}

/// An ordered list of effects, which can be reused from step to step.
#[derive(Clone, Debug)]
pub struct Effects<C> {
    list: Vec<Effect<C>>,
}

impl<C> Default for Effects<C> {
    fn default() -> Self {
        Self { list: Vec::new() }
    }
}

impl<C> Effects<C> {
    /// An empty list.
    pub fn new() -> Self {
        Self::default()
    }

    /// The effects so far.
    pub fn as_slice(&self) -> &[Effect<C>] {
        &self.list
    }

    /// Removes all effects, in order, and keeps the memory.
    pub fn drain(&mut self) -> std::vec::Drain<'_, Effect<C>> {
        self.list.drain(..)
    }
}

impl<C> Sink<C> for Effects<C> {
    fn push(&mut self, effect: Effect<C>) {
        self.list.push(effect);
    }
}
