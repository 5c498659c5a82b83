//! A server in a simulation. As in the course's lab, its cluster may have no session rule (`leading`).

mod leading;

pub(super) use leading::Unapplied;

use crate::kv::effects::Op;
use crate::kv::legacy::{Decides, OldLog, OldWriter};
use crate::kv::options::{Compaction, KvOptions};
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
    /// With `first_rule`, this is the server of [`KvServer::open`]. Without one, it writes no session rule,
    /// as in the lab. Before revision 4, it writes `first_rule` only into a new cluster.
    ///
    /// It also exists if it cannot work, see [`KvServer::error`].
    #[doc(hidden)]
    pub fn simulated(
        raft: raft::Server<Op>,
        config: &KvConfig,
        limits: Limits,
        first_rule: Option<SessionRule>,
    ) -> Self {
        let is_program = first_rule.is_some() && limits.revision.starts_as_program();
        let writer = if is_program { OldWriter::Unknown } else { OldWriter::StartFrom015 };
        let options = KvOptions {
            limits,
            compaction: config.max_raft_state.map_or(Compaction::Manual, Compaction::AfterBytes),
            handler_timeout: config.handler_timeout,
            session_rule: first_rule,
            log_before_rule: OldLog { writer, sessions_max: config.sessions_max },
            ..KvOptions::default()
        };
        let is_logged = limits.revision.logs_refused_requests();
        let decides = if is_logged { Decides::LeaderInLog } else { Decides::Leader };
        let without_rule = (!is_program).then(Unapplied::default);
        Self { without_rule, ..Self::around(raft, &options, decides) }
    }
}
