//! What clients can ask of the store, and what they receive.

use super::text::Text;
use crate::types::{ClientId, NodeId, RequestNumber};
use std::fmt;

/// Maximum length of a key, in bytes.
pub const KEY_MAX: usize = 1024;

/// Maximum length of a value in bytes, in a request and in the store: 1 MiB.
pub const VALUE_MAX: usize = 1 << 20;

/// How a read is prevented from being stale. All modes are linearizable; a lease only while clocks
/// run about equally fast.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadMode {
    /// The read goes through the log like a write (the lab's way).
    #[default]
    Log,
    /// A round of messages confirms the leader (diss. §6.4). Any server may be asked.
    Index,
    /// The leader's lease confirms it, if it holds one (diss. §6.4.1).
    Lease,
    /// The read goes through the log, without a session, and the answer includes the version of the
    /// value: the read of the protocol of versions (MIT 6.5840 since 2025).
    Version,
}

impl ReadMode {
    /// The word used in the action language.
    pub fn word(self) -> &'static str {
        match self {
            Self::Log => "log",
            Self::Index => "index",
            Self::Lease => "lease",
            Self::Version => "version",
        }
    }
}

/// The variants of [`ReadMode`] in their order, and one more, see `wire.rs`.
#[cfg(feature = "serde")]
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(rename = "ReadMode")]
pub(super) enum WireMode {
    Log,
    Index,
    Lease,
    Version,
    SessionRule,
}

#[cfg(feature = "serde")]
fn read_mode<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<ReadMode, D::Error> {
    Ok(match serde::Deserialize::deserialize(deserializer)? {
        WireMode::Log | WireMode::SessionRule => ReadMode::Log,
        WireMode::Index => ReadMode::Index,
        WireMode::Lease => ReadMode::Lease,
        WireMode::Version => ReadMode::Version,
    })
}

/// An operation on one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Command {
    /// Reads the value.
    Get {
        /// The key.
        key: Text,
        /// How the server prevents a stale read.
        #[cfg_attr(feature = "serde", serde(deserialize_with = "read_mode"))]
        via: ReadMode,
    },
    /// Sets the value.
    Put {
        /// The key.
        key: Text,
        /// The new value.
        value: Text,
    },
    /// Sets the value if its version is the expected one, 0 for a missing key: the write of the
    /// protocol of versions.
    ///
    /// It needs no session, because a second execution finds another version and changes nothing.
    /// That holds if the version is one that the key has had, and if the key is not deleted in
    /// between. A client that guesses a future version may be refused by the first execution and
    /// succeed with the second. A deleted key starts again from 0, because the protocol of versions
    /// has no Delete.
    ///
    /// The command is also not made for networks that duplicate messages: a Clerk that asked once
    /// and is told of another version believes that nothing was changed.
    PutAt {
        /// The key.
        key: Text,
        /// The new value.
        value: Text,
        /// How often the key must have been written before.
        version: u64,
    },
    /// Opens a session for its client. A Clerk sends this by itself when it needs a session, so a
    /// program has no need to call it.
    OpenSession,
    /// Appends to the value; sets it if the key is missing.
    Append {
        /// The key.
        key: Text,
        /// What to append.
        value: Text,
    },
    /// Removes the key.
    Delete {
        /// The key.
        key: Text,
    },
    /// Compare and swap: sets the value if it equals the expected one.
    Cas {
        /// The key.
        key: Text,
        /// The value it must have.
        expected: Text,
        /// The value it then gets.
        new: Text,
    },
}

impl Command {
    /// A Get of `key` through the log.
    pub fn get(key: impl Into<Text>) -> Self {
        Self::Get { key: key.into(), via: ReadMode::Log }
    }

    /// How the read is prevented from being stale. Writes always go through the log.
    pub fn read_mode(&self) -> ReadMode {
        match self {
            Self::Get { via, .. } => *via,
            Self::Put { .. }
            | Self::PutAt { .. }
            | Self::OpenSession
            | Self::Append { .. }
            | Self::Delete { .. }
            | Self::Cas { .. } => ReadMode::Log,
        }
    }

    /// Whether it is a read that leaves no entry in the log.
    pub fn bypasses_log(&self) -> bool {
        matches!(self.read_mode(), ReadMode::Index | ReadMode::Lease)
    }

    /// Whether the table of sessions prevents a second execution.
    pub fn uses_session(&self) -> bool {
        !matches!(self, Self::PutAt { .. }) && self.read_mode() == ReadMode::Log
    }

    /// The key; empty if the command has none.
    pub fn key(&self) -> &str {
        match self {
            Self::OpenSession => "",
            Self::Get { key, .. }
            | Self::Put { key, .. }
            | Self::PutAt { key, .. }
            | Self::Append { key, .. }
            | Self::Delete { key }
            | Self::Cas { key, .. } => key,
        }
    }

    /// The verb of the action language.
    pub fn verb(&self) -> &'static str {
        match self {
            Self::Get { .. } => "get",
            Self::Put { .. } | Self::PutAt { .. } => "put",
            Self::OpenSession => "open-session",
            Self::Append { .. } => "append",
            Self::Delete { .. } => "delete",
            Self::Cas { .. } => "cas",
        }
    }

    /// The arguments after the key.
    pub fn values(&self) -> impl Iterator<Item = &Text> {
        let (first, second) = match self {
            Self::Get { .. } | Self::Delete { .. } | Self::OpenSession => (None, None),
            Self::Put { value, .. } | Self::PutAt { value, .. } | Self::Append { value, .. } => {
                (Some(value), None)
            }
            Self::Cas { expected, new, .. } => (Some(expected), Some(new)),
        };
        first.into_iter().chain(second)
    }

    /// Checks the lengths of key and values. Call it before you give a server a request from
    /// outside: the server does not check.
    pub fn validate(&self) -> Result<(), CommandError> {
        let bytes = self.key().len();
        if bytes > KEY_MAX {
            return Err(CommandError::KeyTooLong { bytes });
        }
        match self.values().map(Text::len).find(|&bytes| bytes > VALUE_MAX) {
            Some(bytes) => Err(CommandError::ValueTooLong { bytes }),
            None => Ok(()),
        }
    }
}

/// Why a command must not be given to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum CommandError {
    /// The key is longer than [`KEY_MAX`].
    KeyTooLong {
        /// Its length.
        bytes: usize,
    },
    /// A value is longer than [`VALUE_MAX`].
    ValueTooLong {
        /// Its length.
        bytes: usize,
    },
}

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::KeyTooLong { bytes } => {
                write!(f, "the key has {bytes} bytes; at most {KEY_MAX} are allowed")
            }
            Self::ValueTooLong { bytes } => {
                write!(f, "the value has {bytes} bytes; at most {VALUE_MAX} are allowed")
            }
        }
    }
}

impl std::error::Error for CommandError {}

/// A command as a client sends it. A retry is the same request, with the same number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize))]
pub struct Request {
    /// The client.
    pub client: ClientId,
    /// The client's number for it. Each new request has the next number. Numbers from 2^52 up to
    /// 2^53 also name a session, see [`RequestNumber::call`]; only a Clerk should make those.
    ///
    /// A new command with a used number is not executed, because it looks like a retry. The reply is
    /// [`Reply::Outdated`] while the log has the first command, and that command's answer afterwards.
    /// So a client that has lost its count needs a new id.
    pub number: RequestNumber,
    /// The command.
    pub command: Command,
}

impl Request {
    /// Approximate size in a log, in bytes: its texts and numbers.
    pub fn size(&self) -> u64 {
        let texts = self.command.key().len() + self.command.values().map(Text::len).sum::<usize>();
        texts as u64 + 16
    }
}

/// The answer of the store to an executed command. It is final, and the same for every retry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Answer {
    /// The Put, Append, Delete or Cas was done.
    Ok,
    /// The value read by Get.
    Value(Text),
    /// The value read, with its version.
    Versioned {
        /// The value.
        value: Text,
        /// How often the key has been written; at least 1.
        version: u64,
    },
    /// The value has another version, so nothing was done (`ErrVersion`).
    WrongVersion {
        /// The version it has.
        actual: u64,
    },
    /// The outcome is not known (`ErrMaybe`). A Clerk gives this answer if a retried
    /// [`Command::PutAt`] found another version, possibly the one that its own earlier attempt made.
    /// A session has it for a Get whose value is not in the [snapshot](super::snapshot).
    Maybe,
    /// The key does not exist.
    NoKey,
    /// The value was not the expected one, so the Cas did nothing.
    CasFailed {
        /// The value it found.
        actual: Text,
    },
    /// The Append would make the value longer than [`VALUE_MAX`], so nothing was done.
    ValueTooLong,
}

/// A server's reply to a request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Reply {
    /// The command was executed, now or after an earlier attempt.
    Executed(Answer),
    /// This server is not leader, or stepped down before the command was committed. Ask `hint`, or
    /// another server, with the same number. The command may still be executed.
    WrongLeader {
        /// The server it believes to be leader.
        hint: Option<NodeId>,
    },
    /// The client has already made a later request, so the answer to this one is forgotten.
    Outdated,
    /// The client has no session: it never opened one, or it was removed to make room. If the
    /// client had one before, the request may have been executed in it.
    NoSession,
    /// The request has waited for its entry for the whole `handler_timeout`. Ask another server, with
    /// the same number. The command may still be executed.
    Timeout,
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ok => f.write_str("OK"),
            Self::Value(value) => value.with(|value| Word(value).fmt(f)),
            Self::Versioned { value, version } => {
                value.with(|value| write!(f, "{} at {version}", Word(value)))
            }
            Self::WrongVersion { actual } => write!(f, "ErrVersion({actual})"),
            Self::Maybe => f.write_str("ErrMaybe"),
            Self::NoKey => f.write_str("ErrNoKey"),
            Self::CasFailed { actual } => {
                actual.with(|actual| write!(f, "ErrCasFailed({})", Word(actual)))
            }
            Self::ValueTooLong => f.write_str("ErrValueTooLong"),
        }
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Executed(answer) => answer.fmt(f),
            Self::WrongLeader { hint: Some(leader) } => write!(f, "ErrWrongLeader({leader})"),
            Self::WrongLeader { hint: None } => f.write_str("ErrWrongLeader"),
            Self::Outdated => f.write_str("ErrOutdated"),
            Self::NoSession => f.write_str("ErrNoSession"),
            Self::Timeout => f.write_str("ErrTimeout"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if matches!(self, Self::OpenSession) {
            return f.write_str(self.verb());
        }
        write!(f, "{} {}", self.verb(), Word(self.key()))?;
        self.values().try_for_each(|value| write!(f, " {}", Word(value)))?;
        match (self, self.read_mode()) {
            (Self::PutAt { version, .. }, _) => write!(f, " at {version}"),
            (_, ReadMode::Log) => Ok(()),
            (_, via) => write!(f, " via {}", via.word()),
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.session_rule() {
            Some(rule) => rule.fmt(f),
            None => write!(f, "{}{} {}", self.client, self.call(), self.command),
        }
    }
}

/// Prints a key or value as one word of the action language, in quotes only if necessary.
#[derive(Clone, Copy, Debug)]
pub struct Word<'a>(pub &'a str);

impl fmt::Display for Word<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plain = |c: char| !c.is_whitespace() && !c.is_control() && !"\"\\|#".contains(c);
        if !self.0.is_empty() && self.0.chars().all(plain) && !self.0.starts_with('@') {
            return f.write_str(self.0);
        }
        f.write_str("\"")?;
        for c in self.0.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\\n")?,
                '\t' => f.write_str("\\t")?,
                c if c.is_control() || (c.is_whitespace() && c != ' ') => {
                    write!(f, "\\u{{{:x}}}", u32::from(c))?;
                }
                c => write!(f, "{c}")?,
            }
        }
        f.write_str("\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_print_as_they_are_typed() {
        let put = Command::Put { key: "a b".into(), value: "say \"hi\"\n".into() };
        assert_eq!(put.to_string(), r#"put "a b" "say \"hi\"\n""#);
        let cas = Command::Cas { key: "x".into(), expected: "".into(), new: "😀".into() };
        assert_eq!(cas.to_string(), r#"cas x "" 😀"#);
    }

    #[test]
    fn too_long_texts_are_refused() {
        let put = |key: usize, value: usize| {
            Command::Put { key: "k".repeat(key).into(), value: "v".repeat(value).into() }.validate()
        };
        assert_eq!(put(KEY_MAX, VALUE_MAX), Ok(()));
        let bytes = KEY_MAX + 1;
        assert_eq!(put(bytes, 1), Err(CommandError::KeyTooLong { bytes }));
        let bytes = VALUE_MAX + 1;
        assert_eq!(put(1, bytes), Err(CommandError::ValueTooLong { bytes }));
        let cas =
            Command::Cas { key: "x".into(), expected: "".into(), new: "v".repeat(bytes).into() };
        assert_eq!(cas.validate(), Err(CommandError::ValueTooLong { bytes }));
    }
}
