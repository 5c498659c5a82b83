//! How a cluster gets its session rule: from a leader that finds none, or by a call.

use super::effects::{KvSink, requests_after};
use super::server::KvServer;
use super::session_rule::{SessionRule, SessionRuleRefused};
use crate::raft::{Input, NotLeader, Role};

impl KvServer {
    /// Proposes a session rule at the leader. It is in force once [`KvServer::session_rule`] returns
    /// it. The entry may be lost with its leader, so repeat the call until then. Clients may go on
    /// calling.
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
        let is_allowed = rule.may_follow(self.last_rule_in_log.unwrap_or(self.rule_before_first()));
        if is_allowed { Ok(()) } else { Err(SessionRuleRefused::LimitCannotEnd) }
    }

    /// The session rule in its applied state; none if no entry has set one yet.
    pub fn session_rule(&self) -> Option<SessionRule> {
        self.service.sessions.rule()
    }

    /// A new leader finds the last rule in its log, or writes the first one.
    pub(super) fn begin_term(&mut self, effects: &mut impl KvSink) {
        self.last_rule_in_log = self.last_known_rule();
        if self.last_rule_in_log.is_some() {
            return;
        }
        #[cfg(feature = "lab")]
        if self.begins_term_without_rule() {
            return;
        }
        let earlier = self.rule_before_first();
        let is_free = earlier == SessionRule::KEEP_ALL && self.is_new_cluster();
        let chosen = self.rule_option.or(is_free.then_some(SessionRule::DEFAULT));
        self.append_rule(
            chosen.filter(|rule| rule.may_follow(earlier)).unwrap_or(earlier),
            effects,
        );
    }

    /// The last rule in its log or its state, applied or not.
    pub(super) fn last_known_rule(&self) -> Option<SessionRule> {
        let unapplied = requests_after(self.raft.log(), self.raft.last_applied());
        unapplied.filter_map(|(_, request)| request.session_rule()).last().or(self.session_rule())
    }

    /// The rule with the limit that the entries before the first rule have.
    pub(super) fn rule_before_first(&self) -> SessionRule {
        let limit = self.service.legacy.sessions_max.unwrap_or(0);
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
