//! The ids in requests for a pre-vote and in forwarded reads. A response repeats the id of its
//! request, and may arrive after the server has restarted. So no id of one start may be an id of
//! another start in the same term. Responses of earlier terms are ignored anyway.
//!
//! Two starts with the same disk and the same seed behave the same, so the server needs a number
//! that differs between them: the *start id*. There are two sources.
//!
//! - The driver gives it, with [`Server::with_start_id`].
//! - With a driver that gives none, the server counts its starts on the disk, in `votedFor`,
//!   because [`Durable`] has no other place. That is safe, but it is not Figure 2. It needs a start
//!   id only in the term in which it restarted, and only once it follows a leader or has timed out.
//!   Then it has no use for its vote in that term. So it votes for a server that does not exist:
//!   2,000,000,001 after the first restart, 2,000,000,002 after the second. The request waits for
//!   that write, like any other message.
//!
//! [`Durable`]: super::Durable

use super::message::ReadId;
use super::server::Server;
use super::state::{Start, State};
use crate::types::{NodeId, Term};

/// Ids with a start id are from here up to 2^53, so that JavaScript's numbers hold them. All other
/// ids are below.
const WITH_START_ID: u64 = 1 << 52;

/// A vote for `COUNTED_FROM + n` records start id `n`. It fits into a signed 32-bit number.
const COUNTED_FROM: u32 = 2_000_000_000;
/// The highest start id that a server counts. It has 20 bits in an id, and the request has 32.
const COUNTED_MAX: u32 = (1 << 20) - 1;

impl<C: Clone> Server<C> {
    /// Before the first step: tells the server which start this is. `id` must be different at every
    /// start of this server: the number of its earlier starts, or 64 random bits. Once a server has
    /// had an id other than 0, give one at every later start. 0 is only for the first start, so with
    /// a term on the disk, 0 counts as no id.
    ///
    /// Without an id, the server counts its restarts itself, in the field `voted_for` of a
    /// [`Write::HardState`](super::Write::HardState). That costs one write, and is correct as long
    /// as the disk loses nothing.
    #[must_use]
    pub fn with_start_id(mut self, id: u64) -> Self {
        if id == 0 && self.state.current_term > Term(0) {
            self.state.start = Start::Uncounted(self.state.current_term);
            return self;
        }
        self.with_exact_start_id(id)
    }

    /// [`Server::with_start_id`] for a simulation, where a first start can have a given log.
    #[doc(hidden)]
    #[must_use]
    pub fn with_exact_start_id(mut self, id: u64) -> Self {
        self.state.start = Start::Given(id);
        self
    }
}

impl<C: Clone> State<C> {
    /// The round of a new attempt at a pre-vote.
    pub(super) fn next_pre_vote_round(&mut self) -> u64 {
        self.pre_votes += 1;
        match self.start_id() {
            0 => self.pre_votes,
            start => id_of(start, self.pre_votes),
        }
    }

    /// The id under which the driver's read `id` goes to the leader.
    pub(super) fn forwarded_id(&mut self, id: ReadId) -> ReadId {
        self.forwards += 1;
        let mut start = self.start_id();
        if self.bugs.reuses_read_ids() {
            start = 0;
        }
        match start {
            0 if id.0 < WITH_START_ID => id,
            start => ReadId(id_of(start, self.forwards)),
        }
    }

    /// Whether `voted_for` counts starts. If so, it is no vote for a candidate with that id.
    pub(super) fn has_counted_start(&self) -> bool {
        counted_start(self.voted_for).is_some()
    }

    /// The start id for a request in the current term. 0 if no earlier start has been in this term.
    fn start_id(&mut self) -> u64 {
        match self.start {
            // Earlier starts in this term may have counted themselves, from 0 up to that count.
            Start::Given(id) => counted_start(self.voted_for)
                .map_or(id, |count| id.wrapping_add(u64::from(count) + 1)),
            Start::Uncounted(term) | Start::Counted(term, _) if term < self.current_term => 0,
            Start::Counted(_, id) => id.into(),
            // A new server is in term 0, too. A late pre-vote does no harm there: the election is
            // for term 1, so it cannot make a leader step down. And term 0 has no reads.
            Start::Uncounted(Term(0)) => 0,
            Start::Uncounted(term) => {
                let id = counted_start(self.voted_for).map_or(1, |last| last % COUNTED_MAX + 1);
                self.vote_for(NodeId(COUNTED_FROM + id));
                self.start = Start::Counted(term, id);
                id.into()
            }
        }
    }
}

/// The start id that a vote records, if any.
pub fn counted_start(voted_for: Option<NodeId>) -> Option<u32> {
    voted_for?.0.checked_sub(COUNTED_FROM).filter(|id| (1..=COUNTED_MAX).contains(id))
}

/// The vote as people are shown it: a count of starts is a vote for no server.
pub fn without_count(voted_for: Option<NodeId>) -> Option<NodeId> {
    voted_for.filter(|_| counted_start(voted_for).is_none())
}

/// The number of a pre-vote or a forwarded read within its start, as people are shown it. The start
/// id must be a small one.
pub fn without_start_id(id: u64) -> u64 {
    if id < WITH_START_ID { id } else { id & u64::from(u32::MAX) }
}

/// The id of a request. A small start id is in the high bits; a random one fills all 52.
fn id_of(start: u64, request: u64) -> u64 {
    WITH_START_ID | (start.rotate_left(32).wrapping_add(request) % WITH_START_ID)
}
