//! What a server is started with.

use crate::budget::{self, Budget};
use kvraft_engine::types::NodeId;
use kvraft_replica::Member;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;

/// The options of a server: those of [`kvraft_replica::Options`], which are fields here too, and a quota.
#[derive(Clone)]
pub struct Options {
    replica: kvraft_replica::Options,
    /// The size of the data beyond which this server, as leader, refuses writes that add to it. A
    /// key counts with its name, its value and 256 bytes. It should be at most a quarter of `memory_bytes`.
    pub quota_bytes: u64,
}

impl Options {
    /// The usual options.
    pub fn new(id: NodeId, members: Vec<Member>, folder: impl Into<PathBuf>) -> Self {
        let replica = kvraft_replica::Options::new(id, members, folder);
        Self { quota_bytes: budget::quota(Budget(replica.memory_bytes)), replica }
    }

    /// All but the quota.
    pub(crate) fn into_replica(self) -> kvraft_replica::Options {
        self.replica
    }
}

impl Deref for Options {
    type Target = kvraft_replica::Options;

    fn deref(&self) -> &Self::Target {
        &self.replica
    }
}

impl DerefMut for Options {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.replica
    }
}
