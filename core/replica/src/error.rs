//! Why a call has no result.

use crate::call::Trouble;
use std::fmt;

/// Why a call has no result. Each variant has the reason in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The call has had no effect, and never will. It is safe to make it again. Only a
    /// [change](crate::Handle::change) may be done in part.
    NotDone(String),
    /// The call may have taken effect, or may still do so, at most once. Making it again would be a
    /// second call. A query never ends like this.
    Unknown(String),
}

impl Error {
    /// For a call that the servers have ended with this trouble.
    pub(crate) fn of(trouble: Trouble) -> Self {
        match trouble {
            Trouble::Invalid(why) => Self::NotDone(why),
            Trouble::Busy | Trouble::Full => Self::NotDone("too many calls are waiting".into()),
            Trouble::NoLeader => Self::NotDone("no leader with a majority was reached".into()),
            Trouble::Stopped => Self::NotDone("the server has stopped".into()),
            Trouble::NotCaughtUp => Self::NotDone(trouble.to_string()),
            Trouble::Unknown => Self::Unknown("no result has arrived in time".into()),
            Trouble::Outdated | Trouble::Forgotten => {
                Self::Unknown("the servers no longer have the result".into())
            }
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotDone(why) => write!(f, "not done: {why}"),
            Self::Unknown(why) => write!(f, "unknown outcome: {why}"),
        }
    }
}

impl std::error::Error for Error {}
