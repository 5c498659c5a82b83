//! Options that have no effect in the state of their cluster. The server starts anyway, and says so.

use super::server::KvServer;
use super::session_rule::SessionRule;
use std::fmt;

/// Something that the operator of a server should know. Its text names the way out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum KvWarning {
    /// The option `session_rule` has no effect, because the cluster has data or another rule.
    #[non_exhaustive]
    SessionRuleIgnored {
        /// The option.
        option: SessionRule,
        /// The last rule that this server knows, if any.
        known: Option<SessionRule>,
    },
    /// The option `sessions_max` has no effect, because the cluster has a rule with another limit.
    #[non_exhaustive]
    SessionsMaxIgnored {
        /// The option.
        option: usize,
        /// The last rule that this server knows.
        known: SessionRule,
    },
}

impl KvServer {
    /// The warnings since the last call. Call it after each step, and show them to the operator.
    ///
    /// A server compares its options with the cluster's state once after each start: when it knows a
    /// leader, and has applied an entry of that leader.
    pub fn take_warnings(&mut self) -> Vec<KvWarning> {
        if self.has_checked_options { Vec::new() } else { self.check_options() }
    }

    #[cold]
    fn check_options(&mut self) -> Vec<KvWarning> {
        let raft = &self.raft;
        let is_current = raft.leader().is_some()
            && raft.log().term_at(raft.last_applied()) == Some(raft.current_term());
        if !is_current || self.error().is_some() {
            return Vec::new();
        }
        let known = self.last_known_rule();
        if known.is_none() && self.is_new_cluster() {
            return Vec::new();
        }
        self.has_checked_options = true;
        let of_rule = self.first_rule.filter(|&option| Some(option) != known);
        let of_limit = self.service.config.sessions_max.zip(known);
        let of_limit = of_limit.filter(|&(_, known)| known != self.rule_of_options());
        let warnings = [
            of_rule.map(|option| KvWarning::SessionRuleIgnored { option, known }),
            of_limit.map(|(option, known)| KvWarning::SessionsMaxIgnored { option, known }),
        ];
        warnings.into_iter().flatten().collect()
    }
}

impl fmt::Display for KvWarning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const CALL: &str = "call `propose_session_rule` on the leader";
        match *self {
            Self::SessionRuleIgnored { known: None, .. } => write!(
                f,
                "the option `session_rule` has no effect, because the cluster already has data. This \
                 server knows no rule. To set one, upgrade all servers, and {CALL}"
            ),
            Self::SessionRuleIgnored { option, known: Some(known) } => {
                write!(
                    f,
                    "the option `session_rule` has no effect, because the log has `{known}`. "
                )?;
                if option.may_follow(known) {
                    write!(f, "Give that rule as the option, or {CALL}")
                } else {
                    write!(
                        f,
                        "A limit cannot end. Give that rule as the option, or {CALL} with a higher limit"
                    )
                }
            }
            Self::SessionsMaxIgnored { option, known } => write!(
                f,
                "the option `sessions_max` ({option}) has no effect, because the log has `{known}`. \
                 To change the limit, {CALL}"
            ),
        }
    }
}
