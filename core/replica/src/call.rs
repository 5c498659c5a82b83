//! What a client asks of a service, and what it receives.

use crate::codec::Value;
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A read or a write.
pub trait Request: Value {
    /// A read whose answer does not matter.
    fn any_read() -> Self;

    /// Whether it changes nothing.
    fn is_read(&self) -> bool;

    /// With a caller, a write takes effect once, however often it is retried.
    fn caller(&self) -> Option<Caller>;

    /// The version of a write's type.
    fn version(&self) -> u32 {
        0
    }

    /// It tells a retry from another write with the same number.
    fn checksum(&self) -> u32;

    /// Approximate size in a log, in bytes.
    fn size(&self) -> usize;
}

/// The result of a call that was executed.
pub trait Outcome: Value {
    /// The entry that first executed a write, or the last one applied before a read.
    fn index(&self) -> LogIndex;

    /// The length of its content.
    fn size(&self) -> usize;

    /// Frees its content. The session still knows that the write was executed.
    fn forget(&mut self);

    /// What a retry of its write receives.
    fn for_retry(&self) -> Result<Self, Trouble> {
        Ok(self.clone())
    }
}

/// A client and its number for a write. A client makes one write at a time, each with a higher
/// number than the one before; a retry has the same number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caller {
    /// The client. No two clients may have the same id, so choose it at random.
    pub client: u64,
    /// The number of the write, from 1.
    pub number: u64,
}

/// Why a call or a change has no result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Trouble {
    /// Not done: it is not allowed, for this reason.
    Invalid(String),
    /// Not done: too many calls wait.
    Busy,
    /// Not done: no leader with a majority was reached in time.
    NoLeader,
    /// Not done: the server has stopped.
    Stopped,
    /// It may have been done, and may still be done later.
    Unknown,
    /// The client has made a later write, so the answer to this one is forgotten.
    Outdated,
    /// Not done now. The client's session may have been removed to make room, so it is unknown
    /// whether an earlier attempt was done. The client must go on with a new id.
    Forgotten,
    /// The new server has not caught up in time. It remains a learner.
    NotCaughtUp,
    /// Not done: the data would grow beyond the quota.
    Full,
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Invalid(why) => why,
            Self::Busy => "too many calls are waiting; nothing was done, try again soon",
            Self::NoLeader => "no leader with a majority was reached; nothing was done",
            Self::Stopped => "the server has stopped; nothing was done",
            Self::Unknown => "the outcome is unknown: it may have been done, or may be done later",
            Self::Outdated => "this client has already made a write with a higher number",
            Self::Forgotten => "the session of this client is gone; go on with a new client id",
            Self::Full => {
                "the store is full; nothing was done. Delete keys, or raise `quota_bytes`"
            }
            Self::NotCaughtUp => {
                "the new server has not caught up and remains a learner; start it and try again, \
                 or remove it"
            }
        })
    }
}

impl std::error::Error for Trouble {}
