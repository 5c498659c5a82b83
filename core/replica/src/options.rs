//! What a server is started with.

use crate::budget::MEMORY_USUAL;
use crate::members::Member;
use kvraft_engine::types::NodeId;
use std::path::PathBuf;
use std::time::Duration;

/// The options of a server.
#[derive(Clone)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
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
    /// server listens only on loopback, and lets in only [the same user](crate#who-may-connect).
    pub secret: Option<Vec<u8>>,
    /// Whether the server may listen on any address without a secret. Every user and machine that
    /// reaches it can then read and write.
    pub is_insecure: bool,
    /// States that this program applies each command as the one that has last run on the folder did.
    /// Otherwise it [refuses](crate#changing-what-apply-does) the commands that another executable has
    /// left in the log, as after a crash.
    pub is_apply_unchanged: bool,
    /// The interval between heartbeats.
    pub heartbeat: Duration,
    /// The shortest election timeout. The longest is twice as long.
    pub election_timeout: Duration,
    /// How long a call waits for its result.
    pub call_timeout: Duration,
    /// The bytes by which the log grows before the server takes a snapshot. If the last snapshot is
    /// larger, the log grows by its size.
    pub snapshot_bytes: u64,
    /// The memory that the server may use. Its log and its buffers are limited to shares of it, and
    /// calls beyond them wait or are refused. The state should take at most a sixth of it.
    pub memory_bytes: u64,
}

impl Options {
    /// The usual options. The timeouts are longer than in the paper, because a real disk is slower,
    /// and the machine may be busy with other programs.
    pub fn new(id: NodeId, members: Vec<Member>, folder: impl Into<PathBuf>) -> Self {
        Self {
            id,
            members,
            only_joins: false,
            has_fixed_members: false,
            cluster: String::new(),
            folder: folder.into(),
            secret: None,
            is_insecure: false,
            is_apply_unchanged: false,
            heartbeat: Duration::from_millis(100),
            election_timeout: Duration::from_millis(500),
            call_timeout: Duration::from_secs(5),
            snapshot_bytes: 16 << 20,
            memory_bytes: MEMORY_USUAL,
        }
    }
}
