//! Calls, results and entries for a user's state machine. The user's values are bytes in them, so
//! a log can be read and replicated even if the user's types have changed.

use crate::call::{Caller, Outcome, Request};
use crate::members::Member;
use crate::proposal::{Logged, OVERHEAD};
use crate::stored::Stored;
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The maximum length of an encoded command, query, output or answer.
pub const BYTES_MAX: usize = 1 << 20;

/// Why a value is too long to be sent.
pub fn excess(bytes: &[u8]) -> Option<String> {
    let length = bytes.len();
    (length > BYTES_MAX).then(|| format!("it has {length} bytes, and the limit is {BYTES_MAX}"))
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Call {
    Command(Option<Caller>, #[serde(with = "serde_bytes")] Vec<u8>),
    Query(#[serde(with = "serde_bytes")] Vec<u8>),
    /// A read that only waits for the latest state.
    Nothing,
}

impl Call {
    pub fn bytes(&self) -> &[u8] {
        match self {
            Self::Command(_, bytes) | Self::Query(bytes) => bytes,
            Self::Nothing => &[],
        }
    }

    pub fn excess(&self) -> Option<String> {
        excess(self.bytes())
    }
}

impl Request for Call {
    fn any_read() -> Self {
        Self::Nothing
    }

    fn is_read(&self) -> bool {
        !matches!(self, Self::Command(..))
    }

    fn caller(&self) -> Option<Caller> {
        if let Self::Command(caller, _) = self { *caller } else { None }
    }

    fn version(&self) -> u32 {
        Stored::of(self.bytes()).version()
    }

    fn checksum(&self) -> u32 {
        crc32fast::hash(self.bytes())
    }

    fn size(&self) -> usize {
        OVERHEAD + self.bytes().len()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Done {
    pub index: LogIndex,
    /// The error says why the output or the answer cannot be sent.
    pub result: Result<Arc<[u8]>, String>,
}

impl Outcome for Done {
    fn index(&self) -> LogIndex {
        self.index
    }

    fn size(&self) -> usize {
        self.result.as_ref().map_or(0, |bytes| bytes.len())
    }

    fn forget(&mut self) {
        self.result = Err("later outputs have taken its memory".into());
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Proposal {
    Write(Arc<Call>),
    Addresses(Arc<Member>),
    /// The `Default` of a new cluster's leader, for all servers. With none, each keeps its own.
    /// The first snapshot soon replaces this entry.
    FirstState(Option<Arc<[u8]>>),
}

impl Logged for Proposal {
    type Call = Call;

    fn of_write(call: Arc<Call>) -> Self {
        Self::Write(call)
    }

    fn as_write(&self) -> Option<&Call> {
        if let Self::Write(call) = self { Some(call) } else { None }
    }

    fn of_addresses(member: Arc<Member>) -> Self {
        Self::Addresses(member)
    }

    fn as_addresses(&self) -> Option<&Member> {
        if let Self::Addresses(member) = self { Some(member) } else { None }
    }

    fn size(&self) -> usize {
        match self {
            Self::Write(call) => call.size(),
            Self::FirstState(Some(bytes)) => OVERHEAD + bytes.len(),
            Self::FirstState(None) | Self::Addresses(_) => OVERHEAD,
        }
    }
}
