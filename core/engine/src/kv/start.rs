//! The constructor of a KV server.

use super::effects::Op;
use super::error::KvError;
use super::legacy::Decides;
use super::options::KvOptions;
use super::server::KvServer;
use super::service::Service;
use crate::raft::{self, ConfigError, Durable, Membership, ReadId, StartError};
use crate::types::NodeId;

impl KvServer {
    /// Starts or restarts the server `id` from its `stored` state, which is empty at the first start.
    /// Its store begins with the latest snapshot, and Raft then applies the rest of the log again.
    ///
    /// `founders` are the cluster's first members, this server included. A server that is added later
    /// gets an empty list. The server stores the list, and refuses another one, also after the members
    /// have changed.
    ///
    /// ```
    /// use kvraft_engine::kv::{KvOptions, KvServer};
    /// use kvraft_engine::raft::Durable;
    /// use kvraft_engine::types::NodeId;
    ///
    /// let founders = [1, 2, 3].map(NodeId);
    /// let server = KvServer::open(NodeId(2), &founders, Durable::default(), KvOptions::default())?;
    /// assert_eq!(server.raft().membership().voters(), founders);
    /// # Ok::<(), kvraft_engine::kv::KvError>(())
    /// ```
    #[expect(clippy::needless_pass_by_value, reason = "programs pass their options by value")]
    pub fn open(
        id: NodeId,
        founders: &[NodeId],
        stored: Durable<Op>,
        options: KvOptions,
    ) -> Result<Self, KvError> {
        let KvOptions { handler_timeout, seed, start_id, log_before_rule, .. } = options;
        if handler_timeout == Some(0) {
            let zero = ConfigError::Zero { field: "handler_timeout" };
            return Err(KvError::Start(StartError::Config(zero)));
        }
        if log_before_rule.sessions_max == Some(0) {
            let zero = ConfigError::Zero { field: "sessions_max" };
            return Err(KvError::Start(StartError::Config(zero)));
        }
        if start_id == Some(0) && !stored.is_empty() {
            return Err(KvError::StartIdReused);
        }
        let founders = Membership::new(founders.iter().copied());
        let raft = raft::Server::start(id, founders, options.raft.clone(), stored, seed)
            .map_err(KvError::Start)?;
        let raft = start_id.into_iter().fold(raft, raft::Server::with_start_id);
        let decides = Decides::of(log_before_rule, raft.log());
        let server = Self::around(raft, &options, decides);
        server.error().map_or(Ok(server), Err)
    }

    pub(super) fn around(raft: raft::Server<Op>, options: &KvOptions, decides: Decides) -> Self {
        let KvOptions {
            limits, compaction, handler_timeout, session_rule, log_before_rule, ..
        } = *options;
        let size_of = |request: &Op| usize::try_from(request.size()).unwrap_or(usize::MAX);
        Self {
            service: Service::new(compaction, log_before_rule, decides, &raft),
            raft: raft.with_limits(limits, size_of),
            handler_timeout,
            led: None,
            last_read: ReadId(0),
            rule_option: session_rule,
            last_rule_in_log: None,
            #[cfg(feature = "lab")]
            without_rule: None,
            has_checked_options: false,
        }
    }
}
