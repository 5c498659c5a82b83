//! Errors in a history, with their lines.

use std::fmt;

/// An error in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineError {
    /// The line, counted from 1.
    pub line: u64,
    /// The kind of error.
    pub kind: Wrong,
}

/// The kind of error in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// The first line belongs to no known format.
    Format,
    /// The line is not well-formed. The text says what was expected.
    Syntax(String),
    /// The operation has an unknown member. An unknown operation is `op.NAME`, or `f.NAME` in a
    /// history of Jepsen.
    Unknown(String),
    /// A member is missing or has the wrong type: its name, and what it should be.
    Member(&'static str, &'static str),
    /// A typed bar has this reply, which is unknown or impossible for its operation.
    Reply(String),
    /// The operation returns before its call.
    Backwards,
    /// The process makes a call before its previous one has returned.
    Overlap {
        /// The process.
        process: u64,
        /// The line of its previous call.
        since: u64,
    },
    /// The number of a client's call does not follow the previous one.
    Gap {
        /// The client.
        process: u64,
        /// The expected number.
        expected: u64,
    },
    /// A process returns without a call, or from a different operation.
    Return {
        /// The process.
        process: u64,
    },
    /// The history is beyond this limit. It was not read to the end.
    TooLong(Limit),
}

/// A limit on the size of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The maximum number of operations.
    Operations(usize),
    /// The maximum number of bytes.
    Bytes(u64),
    /// The maximum number of typed bars.
    Bars(usize),
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Operations(most) => write!(f, "{most} operations"),
            Self::Bytes(most) => write!(f, "{most} bytes"),
            Self::Bars(most) => write!(f, "{most} bars"),
        }
    }
}

impl Wrong {
    pub(super) fn expected(what: &str) -> Self {
        Self::Syntax(what.to_owned())
    }

    /// The name of an operation that is unknown, and the known ones of its format.
    #[doc(hidden)]
    pub fn unknown_operation(&self) -> Option<(&str, &'static [&'static str])> {
        let Self::Unknown(member) = self else { return None };
        match member.split_once('.')? {
            ("op", name) => Some((name, &["get", "put", "append", "delete", "cas"])),
            ("f", name) => Some((name, &["read", "write", "cas", "get", "put", "append"])),
            _ => None,
        }
    }
}

impl fmt::Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((found, known)) = self.unknown_operation() {
            return write!(f, "unknown operation `{found}`; expected one of {}", known.join(", "));
        }
        match self {
            Self::Format => f.write_str(
                "neither JSON Lines (`{\"client\":…`), a Jepsen log nor a Porcupine log begins so",
            ),
            Self::Syntax(what) => write!(f, "expected {what}"),
            Self::Unknown(member) => write!(f, "unknown field `{member}`"),
            Self::Member(name, what) => write!(f, "`{name}` must be {what}"),
            Self::Reply(reply) => write!(
                f,
                "`{reply}` is no reply that this call can have; for a call with an unknown result, \
                 write `ErrMaybe`"
            ),
            Self::Backwards => f.write_str("it returns before it is called"),
            Self::Overlap { process, since } => {
                write!(f, "process {process} has not returned yet from its call of line {since}")
            }
            Self::Gap { process, expected } => {
                write!(f, "client {process}'s operation {expected} is missing before this one")
            }
            Self::Return { process } => write!(f, "process {process} has not called this"),
            Self::TooLong(limit) => write!(f, "the history is too long; the limit is {limit}"),
        }
    }
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.kind)
    }
}

impl std::error::Error for LineError {}
