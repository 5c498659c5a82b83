//! The configuration of a server: timing, batching, and the options beyond the paper's basic form.

use std::error::Error;
use std::fmt;

/// The timing, batching and options of a server. Times are in ticks of its own clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "independent options, each its own rule")]
pub struct Config {
    /// Shortest election timeout. Each timeout is drawn at random between this and
    /// `election_timeout_max` (paper §5.2). Must be well above the round-trip time (paper §5.6).
    pub election_timeout_min: u64,
    /// Longest election timeout. The wider the range, the rarer are split votes.
    pub election_timeout_max: u64,
    /// Interval between heartbeats of a leader. Must be well below the election timeout.
    pub heartbeat_interval: u64,
    /// Maximum number of entries in one AppendEntries. [`Limits`](super::Limits) has one in bytes.
    pub batch_max: usize,
    /// Whether new entries wait while an AppendEntries is unanswered, until the response arrives or
    /// until there are `batch_max` of them. Under load this means fewer and larger messages and
    /// writes, at the cost of up to one round trip of latency.
    pub coalesce: bool,
    /// Maximum number of unanswered AppendEntries with entries, for each follower.
    pub in_flight_max: usize,
    /// Whether a follower that has all entries is told immediately when more of them are committed,
    /// by an AppendEntries without entries that gets no response. Otherwise it learns this from the
    /// next entries or the next heartbeat.
    pub commit_notice: bool,
    /// Maximum number of bytes in one InstallSnapshot. A link must carry that many well within an
    /// election timeout, because heartbeats wait behind them.
    pub chunk_max: usize,
    /// Whether a server asks if it would win before it starts an election. A server that was
    /// isolated then does not come back with a higher term that makes the leader step down (diss.
    /// §9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down when it has not heard from a majority for an election timeout
    /// (diss. §6.2).
    pub check_quorum: bool,
    /// Whether servers that hear a leader ignore candidates (diss. §4.2.3). Needs `check_quorum`;
    /// otherwise a leader that can send but not receive would stay leader forever.
    pub leader_stickiness: bool,
    /// Enables leases, together with `leader_stickiness`. A lease lasts as long as the shortest
    /// election timeout, minus this many permille, which must cover how differently two clocks run
    /// (diss. §6.4.1). None: no leases.
    ///
    /// A leader cannot know the options of its followers, and relies on them. So while any server
    /// has leases, every voter needs `leader_stickiness`, and an `election_timeout_min` that is not
    /// shorter than the leader's. To change either, first restart all servers without leases. A
    /// server that is given [`Input::ElectionTimeout`](super::Input::ElectionTimeout) needs this
    /// option, too.
    pub lease_drift: Option<u32>,
    /// Whether membership changes go through C-old,new (paper §6). Otherwise they take effect
    /// directly, one voter at a time (diss. §4.1).
    pub joint_consensus: bool,
}

impl Config {
    /// The options that production systems use: PreVote, CheckQuorum, leader stickiness, and leases
    /// for clocks that differ by less than 10 %.
    pub fn production() -> Self {
        Self {
            pre_vote: true,
            check_quorum: true,
            leader_stickiness: true,
            lease_drift: Some(100),
            ..Self::default()
        }
    }

    /// Checks that a cluster can work with this configuration. A server does not start otherwise.
    pub fn validate(&self) -> Result<(), ConfigError> {
        self.validate_values()?;
        let (heartbeat, least_timeout) = (self.heartbeat_interval, self.election_timeout_min);
        if heartbeat >= least_timeout {
            return Err(ConfigError::HeartbeatTooRare { heartbeat, least_timeout });
        }
        if self.leader_stickiness && !self.check_quorum {
            return Err(ConfigError::StickinessWithoutCheckQuorum);
        }
        if self.lease_drift.is_some() && !self.leader_stickiness {
            return Err(ConfigError::LeaseWithoutStickiness);
        }
        Ok(())
    }

    /// Checks each value by itself. A cluster may still not get far with such a configuration;
    /// simulations accept it, to show what the other checks of [`Config::validate`] are for.
    pub fn validate_values(&self) -> Result<(), ConfigError> {
        let positive = [
            ("election_timeout_min", self.election_timeout_min),
            ("heartbeat_interval", self.heartbeat_interval),
            ("batch_max", self.batch_max as u64),
            ("in_flight_max", self.in_flight_max as u64),
            ("chunk_max", self.chunk_max as u64),
        ];
        if let Some(&(field, _)) = positive.iter().find(|(_, value)| *value == 0) {
            return Err(ConfigError::Zero { field });
        }
        let (min, max) = (self.election_timeout_min, self.election_timeout_max);
        if min > max {
            return Err(ConfigError::EmptyElectionTimeout { min, max });
        }
        match self.lease_drift {
            Some(drift) if drift >= 1000 => Err(ConfigError::NoLeaseLeft { drift }),
            _ => Ok(()),
        }
    }
}

impl Default for Config {
    /// Election timeouts as the paper recommends (§9.3): 150-300 ms; a heartbeat every 50 ms.
    fn default() -> Self {
        Self {
            election_timeout_min: 150,
            election_timeout_max: 300,
            heartbeat_interval: 50,
            batch_max: 64,
            coalesce: false,
            in_flight_max: 8,
            commit_notice: false,
            chunk_max: 16 << 10,
            pre_vote: false,
            check_quorum: false,
            leader_stickiness: false,
            lease_drift: None,
            joint_consensus: true,
        }
    }
}

/// Why a [`Config`] cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ConfigError {
    /// A time or size is 0, with which no server can work.
    Zero {
        /// The name of the field in [`Config`].
        field: &'static str,
    },
    /// `election_timeout_min` is greater than `election_timeout_max`, so the range is empty.
    EmptyElectionTimeout {
        /// `election_timeout_min`.
        min: u64,
        /// `election_timeout_max`.
        max: u64,
    },
    /// The drift is as long as the election timeout or longer, so nothing is left of the lease.
    NoLeaseLeft {
        /// `lease_drift`, in permille.
        drift: u32,
    },
    /// Heartbeats are not more frequent than election timeouts, so followers would start elections
    /// although the leader is alive.
    HeartbeatTooRare {
        /// `heartbeat_interval`.
        heartbeat: u64,
        /// `election_timeout_min`, which must be greater.
        least_timeout: u64,
    },
    /// `leader_stickiness` without `check_quorum`: a leader that can send but not receive would
    /// stay leader forever and commit nothing.
    StickinessWithoutCheckQuorum,
    /// `lease_drift` without `leader_stickiness`: followers could elect another leader before a
    /// lease ends, so there are no leases.
    LeaseWithoutStickiness,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Zero { field } => write!(f, "`{field}` is 0: it must be at least 1"),
            Self::EmptyElectionTimeout { min, max } => write!(
                f,
                "`election_timeout_min` ({min}) is greater than `election_timeout_max` ({max})"
            ),
            Self::NoLeaseLeft { drift } => {
                write!(f, "`lease_drift` is {drift} permille: it must be below 1000")
            }
            Self::HeartbeatTooRare { heartbeat, least_timeout } => write!(
                f,
                "`heartbeat_interval` ({heartbeat}) must be smaller than `election_timeout_min` \
                 ({least_timeout}), best several times"
            ),
            Self::StickinessWithoutCheckQuorum => {
                f.write_str("`leader_stickiness` needs `check_quorum`")
            }
            Self::LeaseWithoutStickiness => f.write_str("`lease_drift` needs `leader_stickiness`"),
        }
    }
}

impl Error for ConfigError {}

#[cfg(test)]
mod tests {
    use super::*;

    type Change = fn(&mut Config);

    fn refusal(change: impl FnOnce(&mut Config)) -> Option<ConfigError> {
        let mut config = Config::production();
        change(&mut config);
        config.validate().err()
    }

    #[test]
    fn what_comes_with_the_library_is_good() {
        for config in [Config::default(), Config::production()] {
            assert_eq!(config.validate(), Ok(()));
        }
    }

    #[test]
    fn values_that_no_server_can_work_with_are_refused() {
        let changes: [(&str, Change); 5] = [
            ("election_timeout_min", |config| config.election_timeout_min = 0),
            ("heartbeat_interval", |config| config.heartbeat_interval = 0),
            ("batch_max", |config| config.batch_max = 0),
            ("in_flight_max", |config| config.in_flight_max = 0),
            ("chunk_max", |config| config.chunk_max = 0),
        ];
        for (field, change) in changes {
            assert_eq!(refusal(change), Some(ConfigError::Zero { field }));
        }
        let empty = refusal(|config| config.election_timeout_max = 149);
        assert_eq!(empty, Some(ConfigError::EmptyElectionTimeout { min: 150, max: 149 }));
        let drift = refusal(|config| config.lease_drift = Some(1000));
        assert_eq!(drift, Some(ConfigError::NoLeaseLeft { drift: 1000 }));
    }

    #[test]
    fn values_that_keep_a_cluster_from_working_are_refused_by_validate_alone() {
        let changes: [Change; 3] = [
            |config| config.heartbeat_interval = config.election_timeout_min,
            |config| config.check_quorum = false,
            |config| config.leader_stickiness = false,
        ];
        for change in changes {
            let mut config = Config::production();
            change(&mut config);
            assert_eq!(config.validate_values(), Ok(()));
            assert!(config.validate().is_err(), "{config:?}");
        }
    }
}
