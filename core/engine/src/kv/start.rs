//! The constructors of a KV server.

use super::effects::{KvConfig, Op};
use super::error::KvError;
use super::legacy::{Decides, Unapplied};
use super::options::{Compaction, KvOptions};
use super::server::KvServer;
use super::service::Service;
use crate::raft::{self, Durable, Limits, Membership, ReadId};
use crate::types::NodeId;

impl KvServer {
    /// Starts or restarts the server `id` from its `stored` state, which is empty at the first start.
    /// Its store begins with the latest snapshot, and Raft then applies the rest of the log again.
    ///
    /// `founders` are the cluster's first members, this server included. Give the same list at every
    /// start, also after the members have changed. A server that is added later gets an empty list.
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
    pub fn open(
        id: NodeId,
        founders: &[NodeId],
        stored: Durable<Op>,
        options: KvOptions,
    ) -> Result<Self, KvError> {
        let KvOptions { raft, limits, compaction, session_rule, seed, start_id, sessions_max } =
            options;
        if !founders.is_empty() && !founders.contains(&id) {
            return Err(KvError::NotAFounder { id });
        }
        let config = KvConfig { max_raft_state: None, sessions_max };
        raft.validate().and(config.validate()).map_err(KvError::Config)?;
        if start_id == Some(0) && !stored.is_empty() {
            return Err(KvError::StartIdReused);
        }
        let members = Membership::new(founders.iter().copied());
        let raft = raft::Server::with_shared_seed(id, members, raft, stored, seed);
        let raft = start_id.into_iter().fold(raft, raft::Server::with_start_id);
        let mut server = Self::start(raft, config)?.with_limits(limits);
        server.service.set_compaction(compaction, server.raft.snapshot().map(|it| &**it));
        server.first_rule = session_rule;
        Ok(server)
    }

    /// Starts or restarts a server around `raft`. Fails if the snapshot cannot be decoded, or if
    /// `config` is not valid or does not fit the log.
    ///
    /// **Prefer [`KvServer::open`],** which needs no further call and has better defaults. A cluster
    /// with `sessions_max` keeps this function until it has a [`SessionRule`](super::SessionRule).
    pub fn start(raft: raft::Server<Op>, config: KvConfig) -> Result<Self, KvError> {
        config.validate().map_err(KvError::Config)?;
        let server = Self::around(raft, config, Decides::Leader);
        server.error().map_or(Ok(server), Err)
    }

    /// [`KvServer::start`] for a simulation, which also shows servers that cannot work.
    #[doc(hidden)]
    pub fn start_unchecked(raft: raft::Server<Op>, config: KvConfig, limits: Limits) -> Self {
        let is_logged = limits.revision.logs_refused_requests();
        let decides = if is_logged { Decides::LeaderInLog } else { Decides::Leader };
        Self::around(raft, config, decides).with_limits(limits)
    }

    /// The first constructor. **Prefer [`KvServer::open`].** This function has two limits.
    ///
    /// - It returns no error. If the snapshot cannot be decoded, the server is stopped from the
    ///   beginning, see [`KvServer::error`].
    /// - Until the cluster has a [`SessionRule`](super::SessionRule), the server's own `sessions_max`
    ///   decides whether an entry without a session is executed. So that option must be set on all
    ///   servers and at every start, or never. If the log was written in this way, take a snapshot on
    ///   every server before you change to another constructor.
    pub fn new(raft: raft::Server<Op>, config: KvConfig) -> Self {
        Self::around(raft, config, Decides::EachServer)
    }

    fn around(raft: raft::Server<Op>, config: KvConfig, decides: Decides) -> Self {
        let compaction = Compaction::of_max_raft_state(config.max_raft_state);
        let (mut service, limits) = (Service::new(config, decides, &raft), raft.limits());
        service.set_compaction(compaction, None);
        let server = Self {
            raft,
            service,
            led: None,
            last_read: ReadId(0),
            first_rule: None,
            last_rule_in_log: None,
            unapplied: Unapplied::default(),
            has_checked_options: false,
        };
        server.with_limits(limits)
    }

    /// Before the first step: sets the limits of Raft, like [`KvOptions::limits`]. A command counts
    /// for [`Request::size`](super::Request::size).
    #[must_use]
    pub fn with_limits(self, limits: Limits) -> Self {
        let size_of = |request: &Op| usize::try_from(request.size()).unwrap_or(usize::MAX);
        Self { raft: self.raft.with_limits(limits, size_of), ..self }
    }
}
