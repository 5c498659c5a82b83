//! How a run begins.

use super::link::Link;
use kvraft_engine::kv::{ClerkConfig, KvConfig, Op};
use kvraft_engine::raft::{self, BugSet, Config, Membership, Revision};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{LogIndex, NodeId};
use std::sync::Arc;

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
    /// The initial content of disks that are not empty at the start.
    pub disks: SortedMap<NodeId, raft::Durable<Op>>,
    /// What servers know at the start besides their disks.
    pub memories: SortedMap<NodeId, GivenMemory>,
    /// Minimum and maximum duration of a disk's sync at first, in ticks. If both are 0, writes are
    /// durable immediately.
    pub disk: (u64, u64),
    /// The bugs of all servers.
    pub bugs: BugSet,
    /// The behaviour of the servers. By default the latest.
    pub revision_of_servers: Revision,
    /// The behaviour of the Clerks. By default the latest.
    pub revision_of_clerks: Revision,
}

/// The state at the start that no disk has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GivenMemory {
    /// The server's commit index.
    pub commit_index: LogIndex,
    /// Whether it is leader.
    pub is_leader: bool,
    /// Whether it begins crashed.
    pub is_down: bool,
}

/// What is given of a server's state at the start, see [`Setup::start_of`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerStart<'a> {
    /// The server.
    pub server: NodeId,
    /// Its disk; none if that is empty.
    pub disk: Option<&'a raft::Durable<Op>>,
    /// What it knows besides.
    pub memory: GivenMemory,
}

impl Setup {
    /// The same start, with servers and Clerks of this revision.
    #[must_use]
    pub fn with_revision(self, revision: Revision) -> Self {
        Self { revision_of_servers: revision, revision_of_clerks: revision, ..self }
    }

    /// The revision of its servers and Clerks. None if the two differ: a new run of release 0.1.6 had
    /// servers of the first revision, and Clerks of the second.
    pub fn revision(&self) -> Option<Revision> {
        Some(self.revision_of_servers).filter(|&it| it == self.revision_of_clerks)
    }

    /// What is given of a server's state at the start.
    pub fn start_of(&self, server: NodeId) -> ServerStart<'_> {
        let memory = self.memories.get(&server).copied().unwrap_or_default();
        ServerStart { server, disk: self.disks.get(&server), memory }
    }

    /// Removes the servers with an id above `count`, and all that the start says about them. A vote
    /// for such a server is taken back.
    pub fn keep_servers(&mut self, count: u32) {
        let (removed, founders) = (count.saturating_add(1)..=self.servers, self.founders());
        let is_removed = |server: &NodeId| removed.contains(&server.0);
        self.servers = self.servers.min(count);
        self.members = self.members.map(|members| members.min(count));
        self.deviations.retain(|server, _| !is_removed(server));
        self.disks.retain(|server, _| !is_removed(server));
        self.memories.retain(|server, _| !is_removed(server));
        let fewer = Arc::new(self.founders());
        for server in (1..=self.servers).map(NodeId) {
            let Some(disk) = self.disks.get_mut(&server) else { continue };
            disk.voted_for.take_if(|candidate| is_removed(candidate));
            if let Some(snapshot) = disk.snapshot.as_mut().filter(|it| *it.membership == founders) {
                Arc::make_mut(snapshot).membership = fewer.clone();
            }
        }
    }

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
            memories: SortedMap::new(),
            disk: (1, 4),
            bugs: BugSet::NONE,
            revision_of_servers: Revision::LATEST,
            revision_of_clerks: Revision::LATEST,
        }
    }
}
