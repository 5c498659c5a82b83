//! What the log of a server contains.

use crate::call::{Call, size_of_command};
use kvraft_engine::kv::{Command, Op};
use kvraft_replica::Member;
use kvraft_replica::proposal::{Logged, OVERHEAD};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The command type of the store's Raft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Proposal {
    /// A write of a client.
    Write(Arc<Call>),
    /// The addresses of a server that is about to be added.
    Addresses(Arc<Member>),
    /// An entry from a folder of format 2. It is executed by the rules of that time.
    Format2(Op),
    /// The first entry of this kind in a restored cluster says where its versions begin.
    FirstVersion(u64),
}

impl Proposal {
    /// The command for the store, if there is one.
    pub fn command(&self) -> Option<&Command> {
        match self {
            Self::Write(call) => Some(&call.command),
            Self::Format2(request) => Some(&request.command),
            Self::Addresses(_) | Self::FirstVersion(_) => None,
        }
    }

    /// Approximate size in a log, in bytes.
    pub fn size(&self) -> usize {
        self.command().map_or(OVERHEAD, size_of_command)
    }
}

#[doc(hidden)]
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
        Self::size(self)
    }
}
