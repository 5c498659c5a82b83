//! What a client asks of the store, and what it receives.

use kvraft_engine::kv::{Answer, Command, Text};
use kvraft_engine::types::LogIndex;
pub use kvraft_replica::call::{Caller, Trouble};
use kvraft_replica::call::{Outcome, Request};
use kvraft_replica::codec::to_bytes;
use kvraft_replica::proposal::OVERHEAD;
use serde::{Deserialize, Serialize};

/// A command, with what decides whether it is executed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Call {
    /// The command. Every Get is linearizable, leaves no entry in the log, and ignores the other
    /// fields.
    pub command: Command,
    /// What must be true of the key; otherwise the answer is [`Answer::WrongVersion`].
    pub condition: Option<Condition>,
    /// With a caller, a write takes effect once, however often it is retried.
    pub caller: Option<Caller>,
}

impl Call {
    /// A call without a condition or a caller.
    pub fn new(command: Command) -> Self {
        Self { command, condition: None, caller: None }
    }

    /// The same call, executed only under this condition.
    pub fn only_if(self, condition: Option<Condition>) -> Self {
        Self { condition, ..self }
    }

    /// The same call, made by this caller.
    pub fn by(self, caller: Option<Caller>) -> Self {
        Self { caller, ..self }
    }

    /// Whether it changes nothing.
    pub fn is_read(&self) -> bool {
        matches!(self.command, Command::Get { .. })
    }
}

/// What must be true of a key for a write to be executed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Condition {
    /// It exists, and has this version.
    Version(u64),
    /// It exists.
    Exists,
    /// It does not exist.
    Missing,
}

/// The result of a call that was executed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Done {
    /// The answer of the store. That of a Get is [`Answer::Value`] or [`Answer::NoKey`].
    pub answer: Answer,
    /// The version of the key after the call; 0 if the key does not exist. It is the index of the
    /// entry that last wrote the key, plus a fixed number in a restored cluster. So it never repeats,
    /// even after the key was deleted.
    pub version: u64,
    /// The entry that first executed a write, or the last one applied before a read.
    pub index: LogIndex,
}

impl Done {
    #[doc(hidden)]
    pub fn new(answer: Answer, version: u64, index: LogIndex) -> Self {
        Self { answer, version, index }
    }
}

/// Approximate size of a command in a log, in bytes.
pub(crate) fn size_of_command(command: &Command) -> usize {
    OVERHEAD + command.key().len() + command.values().map(Text::len).sum::<usize>()
}

pub(crate) fn checksum(command: &Command) -> u32 {
    crc32fast::hash(&to_bytes(command))
}

#[doc(hidden)]
impl Request for Call {
    fn any_read() -> Self {
        Self::new(Command::get("-"))
    }

    fn is_read(&self) -> bool {
        Self::is_read(self)
    }

    fn caller(&self) -> Option<Caller> {
        self.caller
    }

    fn checksum(&self) -> u32 {
        checksum(&self.command)
    }

    fn size(&self) -> usize {
        size_of_command(&self.command)
    }
}

#[doc(hidden)]
impl Outcome for Done {
    fn index(&self) -> LogIndex {
        self.index
    }

    fn size(&self) -> usize {
        match &self.answer {
            Answer::Value(value)
            | Answer::Versioned { value, .. }
            | Answer::CasFailed { actual: value } => value.len(),
            Answer::Ok
            | Answer::WrongVersion { .. }
            | Answer::Maybe
            | Answer::NoKey
            | Answer::ValueTooLong => 0,
        }
    }

    /// Only a Cas that has failed has a long answer.
    fn forget(&mut self) {
        self.answer = Answer::Maybe;
    }

    fn for_retry(&self) -> Result<Self, Trouble> {
        if self.answer == Answer::Maybe { Err(Trouble::Forgotten) } else { Ok(self.clone()) }
    }
}
