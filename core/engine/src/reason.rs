//! Why a server or a Clerk has done something, or nothing, with the values that decided it.
//!
//! A reason is reported at the line that decides, so it is also true with a teaching bug. Reasons
//! are no effects: they are built only for a sink that asks, and no trace hash includes them.
//!
//! A reason and its sentence claim only what that line has checked. The simulator's test
//! `session::claims` compares each kind with the state.

use crate::types::{LogIndex, NodeId, Term};

/// Declares the enum with a code for each variant, and gives its fields by name.
macro_rules! reasons {
    ($($code:literal $name:ident $({ $($field:ident: $kind:ty),* })?,)*) => {
        /// One decision. The page has a sentence for each code, in `www/src/i18n/en/reasons.ts`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Reason {
            $($name $({ $($field: $kind),* })?,)*
        }

        impl Reason {
            /// Each code, followed by the names of its fields, with spaces between them.
            pub const SHAPES: &[&str] = &[$(concat!($code $($(, " ", stringify!($field))*)?)),*];

            /// Calls `take` with the value of each field, and returns its item of [`Self::SHAPES`].
            pub fn read(self, take: &mut dyn FnMut(u64)) -> &'static str {
                match self {
                    $(Self::$name $({ $($field),* })? => {
                        $($(take($field.0.into());)*)?
                        concat!($code $($(, " ", stringify!($field))*)?)
                    })*
                }
            }
        }
    };
}

/// A number of servers, keys, bytes or ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Count(pub u64);

impl From<usize> for Count {
    fn from(count: usize) -> Self {
        Self(count as u64)
    }
}

reasons! {
    // Any message. `own` is the receiver's value.
    "newer-term" NewerTerm { own: Term, term: Term },
    "old-request" OldRequest { own: Term, term: Term },
    "old-message" OldMessage { own: Term, term: Term },
    "late-response" LateResponse,
    "only-for-leader" OnlyForLeader,
    "stranger" Stranger,
    "rival-leader" RivalLeader,
    "stopped" Stopped,

    // Elections.
    "timer-expired" TimerExpired,
    "takes-over" TakesOver,
    "pre-vote-started" PreVoteStarted,
    "pre-vote-granted" PreVoteGranted,
    "pre-vote-counted" PreVoteCounted { votes: Count },
    "election-started" ElectionStarted { term: Term },
    "vote-granted" VoteGranted { index: LogIndex, term: Term, last: LogIndex, own: Term },
    "log-behind" LogBehind { index: LogIndex, term: Term, last: LogIndex, own: Term },
    "already-voted" AlreadyVoted { term: Term, candidate: NodeId },
    "may-have-voted" MayHaveVoted { term: Term },
    "protects-leader" ProtectsLeader,
    "no-vote" NoVote,
    "vote-counted" VoteCounted { votes: Count },
    "vote-denied" VoteDenied,
    "vote-repeated" VoteRepeated,
    "election-over" ElectionOver,
    "became-leader" BecameLeader { term: Term },
    "no-op" NoOp { index: LogIndex },
    "stepped-down" SteppedDown { term: Term },
    "quorum-lost" QuorumLost,

    // Replication. `first` and `index` are the two ends of a range of entries.
    "heartbeats" Heartbeats,
    "heartbeat" Heartbeat { index: LogIndex },
    "prev-missing" PrevMissing { index: LogIndex, last: LogIndex },
    "prev-differs" PrevDiffers { index: LogIndex, term: Term, own: Term },
    "truncated" Truncated { first: LogIndex, index: LogIndex },
    "appended" Appended { first: LogIndex, index: LogIndex },
    "already-has" AlreadyHas { index: LogIndex },
    "learns-commit" LearnsCommit { first: LogIndex, index: LogIndex, commit: LogIndex },
    "matched" Matched { index: LogIndex },
    "nothing-new" NothingNew { index: LogIndex, known: LogIndex },
    "impossible" Impossible,
    "backs-up" BacksUp { index: LogIndex },
    "no-majority" NoMajority { index: LogIndex, copies: Count, voters: Count },
    "old-entry" OldEntry { index: LogIndex, own: Term },
    "committed" Committed { first: LogIndex, index: LogIndex, copies: Count, voters: Count },

    // Snapshots.
    "snapshot-taken" SnapshotTaken { index: LogIndex, keys: Count, sessions: Count },
    "snapshot-old" SnapshotOld { index: LogIndex, commit: LogIndex },
    "snapshot-partial" SnapshotPartial { bytes: Count },
    "chunk-wanted" ChunkWanted { bytes: Count },
    "snapshot-installed" SnapshotInstalled { index: LogIndex },

    // Reads outside the log.
    "lease-held" LeaseHeld { index: LogIndex },
    "no-lease" NoLease,
    "read-waits" ReadWaits,
    "read-forwarded" ReadForwarded { leader: NodeId },
    "read-confirmed" ReadConfirmed { index: LogIndex },
    "read-answered" ReadAnswered { index: LogIndex },
    "read-at-once" ReadAtOnce,
    "read-refused" ReadRefused,

    // The service.
    "not-leader" NotLeader { leader: NodeId },
    "no-leader" NoLeader,
    "transferring" Transferring,
    "already-waiting" AlreadyWaiting,
    "remembered" Remembered,
    "outdated" Outdated,
    "no-session" NoSession,
    "started" Started { index: LogIndex, term: Term },
    "applied" Applied { index: LogIndex, term: Term },
    "executed" Executed { index: LogIndex },
    "executed-unchecked" ExecutedUnchecked { index: LogIndex },
    "duplicate" Duplicate { index: LogIndex },
    "woken" Woken { index: LogIndex },
    "displaced" Displaced { index: LogIndex, term: Term, own: Term },
    "released" Released { index: LogIndex, term: Term },
    "timed-out" TimedOut { index: LogIndex, ticks: Count },

    // The Clerk.
    "called" Called,
    "no-reply" NoReply { silent: NodeId, ticks: Count },
    "leaves-timed-out" LeavesTimedOut { silent: NodeId },
    "follows-hint" FollowsHint,
    "tries-next" TriesNext,
    "skips-hint" SkipsHint { silent: NodeId },
    "pauses" Pauses { ticks: Count },
    "retries" Retries,
    "opens-session" OpensSession,
    "session-opened" SessionOpened,
    "reads-again" ReadsAgain,
    "late-reply" LateReply,
    "returned" Returned,
    "session-lost" SessionLost,
    "gave-up" GaveUp { ticks: Count },

    // What only the simulator sees.
    "persisted" Persisted { index: LogIndex, term: Term },
    "crashed" Crashed,
    "restarted" Restarted { index: LogIndex, term: Term, commit: LogIndex },
    "queued" Queued,
    "lost" Lost,
    "lost-at-cut" LostAtCut,
    "lost-when-down" LostWhenDown,
    "index-reused" IndexReused { index: LogIndex, term: Term, own: Term },

    // Joint consensus, in place of the reasons with one count: `old` of the `old_voters` have voted or
    // have the entry, and `new` of the `new_voters`. A server may be among both.
    "pre-vote-counted-jointly" PreVoteCountedJointly {
        old: Count, old_voters: Count, new: Count, new_voters: Count
    },
    "vote-counted-jointly" VoteCountedJointly {
        old: Count, old_voters: Count, new: Count, new_voters: Count
    },
    "no-joint-majority" NoJointMajority {
        index: LogIndex, old: Count, old_voters: Count, new: Count, new_voters: Count
    },
    "committed-jointly" CommittedJointly {
        first: LogIndex, index: LogIndex,
        old: Count, old_voters: Count, new: Count, new_voters: Count
    },
}
