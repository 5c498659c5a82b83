//! How a run begins.

use super::link::Link;
use kvraft_engine::kv::{ClerkConfig, KvConfig, Op};
use kvraft_engine::raft::{self, BugSet, Config, Membership};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{LogIndex, NodeId};

/// Maximum number of servers in a world.
pub const SERVERS_MAX: u32 = 31;
/// Maximum number of clients in a world.
pub const CLIENTS_MAX: u32 = 100;

/// How a run begins. Together with the actions, it determines the whole run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// Number of servers, 1 to [`SERVERS_MAX`].
    pub servers: u32,
    /// How many servers are members at the start: those with the lowest ids. None: all of them. The
    /// others run, but belong to no cluster until a membership change adds them.
    pub members: Option<u32>,
    /// Number of clients, at most [`CLIENTS_MAX`].
    pub clients: u32,
    /// The seed of all random decisions.
    pub seed: u64,
    /// The configuration of the Raft servers.
    pub raft: Config,
    /// The configuration of servers that differ from `raft`.
    pub deviations: SortedMap<NodeId, Config>,
    /// The options of the service.
    pub kv: KvConfig,
    /// The timeouts of the Clerks.
    pub clerk: ClerkConfig,
    /// How all links behave at first.
    pub link: Link,
    /// The initial content of disks that are not empty at the start. Read it by [`Setup::starts`]:
    /// other parts of the start are here too, under ids that no server has.
    pub disks: SortedMap<NodeId, raft::Durable<Op>>,
    /// Minimum and maximum duration of a disk's sync at first, in ticks. If both are 0, writes are
    /// durable immediately.
    pub disk: (u64, u64),
    /// The bugs of all servers.
    pub bugs: BugSet,
}

/// What is given of a server's state at the start, see [`Setup::start_of`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerStart<'a> {
    /// The server.
    pub server: NodeId,
    /// Its disk; none if that is empty.
    pub disk: Option<&'a raft::Durable<Op>>,
    /// Its commit index; 0 if none is given.
    pub commit_index: LogIndex,
    /// Whether it is leader.
    pub is_leader: bool,
    /// Whether it begins crashed.
    pub is_down: bool,
}

impl Setup {
    /// The starts of the servers that have a given disk.
    pub fn starts(&self) -> impl Iterator<Item = ServerStart<'_>> {
        let all = (1..=self.servers).map(|id| self.start_of(NodeId(id)));
        all.filter(|start| start.disk.is_some())
    }

    /// The members of the new cluster.
    pub(crate) fn founders(&self) -> Membership {
        Membership::new((1..=self.members.unwrap_or(self.servers)).map(NodeId))
    }

    /// The membership with which a server starts: the founders if it is one, and otherwise none.
    pub(crate) fn first_membership(&self, id: NodeId) -> Membership {
        Some(self.founders()).filter(|founders| founders.contains(id)).unwrap_or_default()
    }
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            servers: 5,
            members: None,
            clients: 2,
            seed: 1,
            raft: Config::default(),
            deviations: SortedMap::new(),
            kv: KvConfig::default(),
            clerk: ClerkConfig::default(),
            link: Link::default(),
            disks: SortedMap::new(),
            disk: (1, 4),
            bugs: BugSet::NONE,
        }
    }
}
