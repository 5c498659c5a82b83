//! How a cluster gets its session rule: from its first leader, or by a call.

use super::effects::{KvSink, requests_after};
use super::server::KvServer;
use super::session_rule::{SessionRule, SessionRuleRefused};
use crate::raft::{Input, NotLeader, Role};

impl KvServer {
    /// Before the first step: chooses the session rule of a new cluster, like
    /// [`KvOptions::session_rule`](super::KvOptions::session_rule). Give the same rule to all servers,
    /// at every start. The first leader writes it into the log, after its no-op.
    ///
    /// This does nothing in a cluster that has a rule or any other data, and
    /// [`KvServer::take_warnings`] says so. Such a cluster gets its rule from
    /// [`KvServer::propose_session_rule`]. A running cluster without any data counts as new, so its
    /// servers of earlier releases then stop following until they are upgraded.
    ///
    /// A limit cannot end. So a leader with `sessions_max` writes that limit in place of
    /// [`SessionRule::KEEP_ALL`].
    #[must_use]
    pub fn with_session_rule(self, rule: SessionRule) -> Self {
        Self { first_rule: Some(rule), ..self }
    }

    /// Proposes a session rule at the leader. It is in force once [`KvServer::session_rule`] returns
    /// it. The entry may be lost with its leader, so repeat the call until then. Clients may go on
    /// calling.
    ///
    /// **All servers must have release 0.1.6 or later, and cannot go back afterwards.** Keep a
    /// server's `sessions_max` until that server has the rule, and has stored the snapshot that it then
    /// takes.
    ///
    /// On a leader of [`KvServer::new`] with `sessions_max`, the first rule ends all open sessions. The
    /// next write of each Clerk then has an unknown outcome.
    pub fn propose_session_rule(
        &mut self,
        rule: SessionRule,
        effects: &mut impl KvSink,
    ) -> Result<(), SessionRuleRefused> {
        self.check_session_rule(rule)?;
        if self.last_rule_in_log != Some(rule) {
            self.append_rule(rule, effects);
        }
        Ok(())
    }

    /// Whether [`KvServer::propose_session_rule`] accepts this rule now.
    #[doc(hidden)]
    pub fn check_session_rule(&self, rule: SessionRule) -> Result<(), SessionRuleRefused> {
        let not_leader = |leader| Err(SessionRuleRefused::NotLeader(NotLeader { leader }));
        match self.raft.role() {
            _ if self.error().is_some() => return not_leader(None),
            Role::Leader(leader) if leader.transfer_to().is_none() => {}
            Role::Leader(leader) => return not_leader(leader.transfer_to()),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => {
                return not_leader(self.raft.leader());
            }
        }
        let is_allowed = rule.may_follow(self.last_rule_in_log.unwrap_or(self.rule_of_options()));
        if is_allowed { Ok(()) } else { Err(SessionRuleRefused::LimitCannotEnd) }
    }

    /// The session rule in its applied state; none if no entry has set one yet.
    pub fn session_rule(&self) -> Option<SessionRule> {
        self.service.sessions.rule()
    }

    /// A new leader finds the last rule in its log. In a new cluster, it writes the first rule.
    #[cold]
    pub(super) fn begin_term(&mut self, effects: &mut impl KvSink) {
        self.last_rule_in_log = self.last_known_rule();
        if self.last_rule_in_log.is_some() {
            return;
        }
        match self.first_rule {
            Some(rule) if self.is_new_cluster() => {
                let of_options = self.rule_of_options();
                let allowed = if rule.may_follow(of_options) { rule } else { of_options };
                self.append_rule(allowed, effects);
            }
            Some(_) | None => self.begin_term_before_rule(),
        }
    }

    /// The last rule in its log or its state, applied or not.
    pub(super) fn last_known_rule(&self) -> Option<SessionRule> {
        let unapplied = requests_after(self.raft.log(), self.raft.last_applied());
        unapplied.filter_map(|(_, request)| request.session_rule()).last().or(self.session_rule())
    }

    /// The rule with the limit of its `sessions_max`.
    pub(super) fn rule_of_options(&self) -> SessionRule {
        let limit = self.service.config.sessions_max.unwrap_or(0);
        SessionRule::from_number(u32::try_from(limit).unwrap_or(u32::MAX))
    }

    pub(super) fn is_new_cluster(&self) -> bool {
        let log = self.raft.log();
        self.service.is_empty() && requests_after(log, log.base().index).next().is_none()
    }

    fn append_rule(&mut self, rule: SessionRule, effects: &mut impl KvSink) {
        let is_first = self.last_rule_in_log.replace(rule).is_none();
        let tables_may_differ = is_first && self.service.legacy.limits_locally();
        let entry =
            if tables_may_differ { rule.entry_that_removes_sessions() } else { rule.entry() };
        self.step_raft_for(None, Input::Propose(entry), effects);
    }
}
