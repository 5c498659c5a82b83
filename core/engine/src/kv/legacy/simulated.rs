//! The constructor of a server in a simulation.

use super::admission::Decides;
use super::leading::Unapplied;
use super::old_log::{OldLog, OldWriter};
use crate::kv::effects::Op;
use crate::kv::options::Compaction;
use crate::kv::server::KvServer;
use crate::kv::session_rule::SessionRule;
use crate::raft::{self, Limits};

/// The options of the service in a simulation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KvConfig {
    /// The server takes a snapshot when the entries applied since the last one exceed this many
    /// bytes (`maxraftstate` of the lab). None: never.
    pub max_raft_state: Option<u64>,
    /// The maximum number of sessions, until the cluster has a [`SessionRule`].
    ///
    /// With a limit, the sessions unused for longest are removed, and a client must open a session
    /// before it writes. None: every client that ever wrote has a session (the lab's way). The number
    /// may differ between servers, and one above 2^26 - 1 counts as that.
    ///
    /// Set it on all servers or on none, and do not switch it on or off: a write could be executed
    /// twice. A server stops if its log shows such a change, but a snapshot hides it.
    pub sessions_max: Option<usize>,
    /// The ticks after which a waiting request gets `ErrTimeout`. None: it waits as long as the server leads.
    pub handler_timeout: Option<u64>,
}

impl KvServer {
    /// A server as in the lab: it writes a session rule only into a new cluster, and only `first_rule`.
    /// It also exists if it cannot work, see [`KvServer::error`].
    #[doc(hidden)]
    pub fn simulated(
        raft: raft::Server<Op>,
        config: &KvConfig,
        limits: Limits,
        first_rule: Option<SessionRule>,
    ) -> Self {
        let is_logged = limits.revision.logs_refused_requests();
        let decides = if is_logged { Decides::LeaderInLog } else { Decides::Leader };
        let old_log = OldLog { writer: OldWriter::StartFrom015, sessions_max: config.sessions_max };
        let compaction = config.max_raft_state.map_or(Compaction::Manual, Compaction::AfterBytes);
        let server = Self::around(raft, limits, compaction, old_log, decides);
        Self {
            handler_timeout: config.handler_timeout,
            rule_option: first_rule,
            without_rule: Some(Unapplied::default()),
            ..server
        }
    }
}
