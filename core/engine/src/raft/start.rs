//! How a program starts a server, and why that can fail.

use super::bug::BugSet;
use super::cluster_id::ClusterId;
use super::config::{Config, ConfigError};
use super::membership::Membership;
use super::server::Server;
use super::stored::{BadState, Durable};
use crate::rng::Rng;
use crate::types::NodeId;
use std::error::Error;
use std::fmt;
use std::sync::Arc;

/// Why a server does not start. The text names the way out.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum StartError {
    /// The configuration is not valid.
    Config(ConfigError),
    /// The list of founders is not empty, and lacks this server.
    NotAFounder {
        /// This server.
        id: NodeId,
    },
    /// The server first started with other founders.
    OtherFounders {
        /// Those in its stored state.
        stored: Arc<Membership>,
        /// Those of this start.
        given: Arc<Membership>,
    },
    /// No server can have written the stored state.
    BadState(BadState),
}

impl<C: Clone> Server<C> {
    /// Starts or restarts a server from the contents of its disk. It begins as a follower and waits
    /// for a whole election timeout first. Nothing after the snapshot counts as committed or
    /// applied yet, and the state machine starts from [`Server::snapshot`].
    ///
    /// `founders` are the cluster's first members; a server that is added later gets none. The server
    /// stores them with its first write, and refuses others from then on. It ignores the messages of
    /// a cluster with other founders. It draws its election timeouts from `seed` and `id`.
    ///
    /// This is for a state machine of your own. The key/value service starts with `KvServer::open`.
    pub fn start(
        id: NodeId,
        founders: Membership,
        config: Config,
        durable: Durable<C>,
        seed: u64,
    ) -> Result<Self, StartError> {
        config.validate().map_err(StartError::Config)?;
        durable.check().map_err(StartError::BadState)?;
        if !founders.members().is_empty() && !founders.contains(id) {
            return Err(StartError::NotAFounder { id });
        }
        if let Some(stored) = durable.founders.clone().filter(|stored| **stored != founders) {
            return Err(StartError::OtherFounders { stored, given: Arc::new(founders) });
        }
        let rng = Rng::new(seed).fork(id.0.into());
        Ok(Self::start_unchecked(id, founders, config, BugSet::NONE, durable, rng))
    }

    /// [`Server::start`] after its checks. A simulation may have teaching bugs, and states or options that
    /// the checks refuse.
    #[doc(hidden)]
    pub fn start_unchecked(
        id: NodeId,
        founders: Membership,
        config: Config,
        bugs: BugSet,
        durable: Durable<C>,
        rng: Rng,
    ) -> Self {
        let is_stored = durable.founders.is_some();
        // A snapshot of an earlier release has the members, but does not confirm another list.
        let is_confirmed =
            is_stored || durable.snapshot.as_ref().is_none_or(|it| *it.membership == founders);
        let cluster = durable.cluster.or(ClusterId::of(&founders).filter(|_| is_confirmed));
        let unsaved_founders = (is_confirmed && !is_stored).then(|| Arc::new(founders.clone()));
        // A state of an earlier release gets its founders in the first step.
        let writes_at_once = unsaved_founders.is_some() && !durable.is_empty();
        let mut server = Self::new(id, founders, config, bugs, durable, rng);
        server.state.cluster = cluster;
        server.state.unsaved_founders = unsaved_founders;
        server.state.unsaved.hard_state = writes_at_once;
        server
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Config(error) => error.fmt(f),
            Self::NotAFounder { id } => write!(
                f,
                "{id} is not one of the founders. To add it to a running cluster, start it with an \
                 empty list of founders"
            ),
            Self::OtherFounders { stored, given } => write!(
                f,
                "this server first started with the founders [{stored}], but is now given [{given}]. \
                 Stop each new server that got this list, and delete its state. Give this server the \
                 first list again, also after a change of members. To add a server, start it with no \
                 stored state and an empty list, and ask the leader for a change of members"
            ),
            Self::BadState(BadState::TermDecreases { position, term, before }) => write!(
                f,
                "the stored state is damaged: the entry at position {position} of its log has term \
                 {}, after an entry of term {}",
                term.0, before.0
            ),
            Self::BadState(BadState::IndexTooHigh) => {
                f.write_str("the stored state is damaged: its snapshot ends at an impossible index")
            }
            Self::BadState(BadState::TermBehindLog { current, last }) => write!(
                f,
                "the stored state lacks a write: its term is {}, but its last entry has term {}",
                current.0, last.0
            ),
        }
    }
}

impl Error for StartError {}
