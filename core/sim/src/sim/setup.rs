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
    /// The initial content of disks that are not empty at the start. If a scenario file gives a leader
    /// or a commit index, that is here too, under an id that no server has.
    pub disks: SortedMap<NodeId, raft::Durable<Op>>,
    /// Minimum and maximum duration of a disk's sync at first, in ticks. If both are 0, writes are
    /// durable immediately.
    pub disk: (u64, u64),
    /// The bugs of all servers.
    pub bugs: BugSet,
}

/// What a server has in its memory at the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory {
    pub commit: LogIndex,
    pub is_leader: bool,
}

impl Setup {
    /// `Setup` is released and cannot gain a field, so a memory is kept as the disk of this id.
    fn memory_id(server: NodeId) -> NodeId {
        NodeId(u32::MAX - server.0)
    }

    pub(crate) fn memory(&self, server: NodeId) -> Memory {
        self.disks.get(&Self::memory_id(server)).map_or_else(Memory::default, |kept| Memory {
            commit: LogIndex(kept.current_term.0),
            is_leader: kept.voted_for.is_some(),
        })
    }

    #[cfg(feature = "json")]
    pub(crate) fn set_memory(&mut self, server: NodeId, memory: Memory) {
        if memory != Memory::default() {
            let (current_term, voted_for) =
                (kvraft_engine::types::Term(memory.commit.0), memory.is_leader.then_some(server));
            let kept = raft::Durable { current_term, voted_for, ..raft::Durable::default() };
            self.disks.insert(Self::memory_id(server), kept);
        }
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
