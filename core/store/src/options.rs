//! What a server is started with.

use crate::budget::{self, Budget};
use kvraft_engine::types::NodeId;
use kvraft_replica::Member;
use std::path::PathBuf;
use std::time::Duration;

/// The options of a server.
#[derive(Clone)]
#[non_exhaustive]
pub struct Options {
    /// Its id among the members.
    pub id: NodeId,
    /// The servers that the operator has listed, including this one. They found a cluster once
    /// all of them have answered, each with an empty folder. If one already belongs to a cluster, this
    /// server waits until it is added. After that, the folder says who the members are.
    pub members: Vec<Member>,
    /// Whether a server with an empty folder waits until a cluster adds it, and never founds one, even
    /// if no listed server has data. With data in the folder, it has no effect.
    pub only_joins: bool,
    /// Whether a list with other ids than the folder's is always refused. Otherwise it may be out
    /// of date, as long as it names a majority of the members.
    pub has_fixed_members: bool,
    /// The name of the cluster; may be empty. Folders and peers with another name are refused.
    pub cluster: String,
    /// The folder of its data. It is created if it does not exist.
    pub folder: PathBuf,
    /// The secret that the other servers and remote handles must prove to know. Without one, the
    /// server listens only on loopback, where every user of the machine can reach it.
    pub secret: Option<Vec<u8>>,
    /// Whether the server may listen on any address without a secret. Every machine that reaches it
    /// can then read and write.
    pub is_insecure: bool,
    /// The interval between heartbeats.
    pub heartbeat: Duration,
    /// The shortest election timeout. The longest is twice as long.
    pub election_timeout: Duration,
    /// How long a call waits for its result.
    pub call_timeout: Duration,
    /// The bytes by which the log grows before the server takes a snapshot. If the last snapshot is
    /// larger, the log grows by its size.
    pub snapshot_bytes: u64,
    /// The size of the data beyond which this server, as leader, refuses writes that add to it. A
    /// key counts with its name, its value and 256 bytes.
    pub quota_bytes: u64,
    /// The memory that the server may use. Its log and its buffers are limited to shares of it, and
    /// calls beyond them wait or are refused. `quota_bytes` should be at most a quarter of it.
    pub memory_bytes: u64,
}

impl Options {
    /// The usual options. The timeouts are longer than in the paper, because a real disk is slower,
    /// and the machine may be busy with other programs.
    pub fn new(id: NodeId, members: Vec<Member>, folder: impl Into<PathBuf>) -> Self {
        let usual = kvraft_replica::Options::new(id, members, folder);
        Self {
            id,
            members: usual.members,
            only_joins: usual.only_joins,
            has_fixed_members: usual.has_fixed_members,
            cluster: usual.cluster,
            folder: usual.folder,
            secret: usual.secret,
            is_insecure: usual.is_insecure,
            heartbeat: usual.heartbeat,
            election_timeout: usual.election_timeout,
            call_timeout: usual.call_timeout,
            snapshot_bytes: usual.snapshot_bytes,
            quota_bytes: budget::quota(Budget(usual.memory_bytes)),
            memory_bytes: usual.memory_bytes,
        }
    }

    /// All but the quota.
    pub(crate) fn into_replica(self) -> kvraft_replica::Options {
        let mut options = kvraft_replica::Options::new(self.id, self.members, self.folder);
        options.has_fixed_members = self.has_fixed_members;
        options.only_joins = self.only_joins;
        options.cluster = self.cluster;
        options.secret = self.secret;
        options.is_insecure = self.is_insecure;
        options.heartbeat = self.heartbeat;
        options.election_timeout = self.election_timeout;
        options.call_timeout = self.call_timeout;
        options.snapshot_bytes = self.snapshot_bytes;
        options.memory_bytes = self.memory_bytes;
        options
    }
}
