//! When a server gives a warning.

use super::server::KvServer;
use super::service::Service;
use super::warning::KvWarning;
use crate::raft::{Event, Ignored};
use crate::types::NodeId;

/// The most warnings that wait for the driver.
const WARNINGS_MAX: usize = 64;

impl Service {
    #[inline]
    pub(super) fn note_warning(&mut self, event: &Event) {
        if let Event::FollowerLostEntries { follower, acknowledged } = *event {
            self.warn(KvWarning::FollowerLostEntries { follower, acknowledged });
        } else if let Event::Ignored { from, reason } = *event {
            self.note_ignored(from, reason);
        }
    }

    /// Such a sender goes on sending, so each warning about it is given once.
    #[cold]
    fn note_ignored(&mut self, from: NodeId, reason: Ignored) {
        let warning = match reason {
            Ignored::Impossible => KvWarning::ImpossibleMessage { from },
            Ignored::OtherCluster => KvWarning::OtherCluster { from },
            Ignored::UnknownCluster => KvWarning::UnknownCluster { from },
            Ignored::Misdirected
            | Ignored::Stranger
            | Ignored::OldAnswer
            | Ignored::LeaderAlive
            | Ignored::RivalLeader
            | Ignored::OldRequest
            | Ignored::NoVote => return,
        };
        if self.warned.len() < WARNINGS_MAX && !self.warned.contains(&warning) {
            self.warned.push(warning);
            self.warn(warning);
        }
    }

    #[cold]
    fn warn(&mut self, warning: KvWarning) {
        if self.warnings.len() < WARNINGS_MAX && !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }
}

impl KvServer {
    /// The warnings since the last call. Call it after each step, and show them to the operator.
    pub fn take_warnings(&mut self) -> Vec<KvWarning> {
        if !self.has_checked_options {
            self.check_options();
        }
        std::mem::take(&mut self.service.warnings)
    }

    /// Compares the options with the cluster's rule, once this server has applied an entry of its leader.
    fn check_options(&mut self) {
        let raft = &self.raft;
        let is_current = raft.leader().is_some()
            && raft.log().term_at(raft.last_applied()) == Some(raft.current_term())
            && self.error().is_none();
        let Some(known) = is_current.then(|| self.last_known_rule()).flatten() else { return };
        self.has_checked_options = true;
        let old_limit = self.service.legacy.sessions_max.map(|_| self.rule_before_first());
        if let Some(option) = self.rule_option.or(old_limit).filter(|&option| option != known) {
            self.service.warn(KvWarning::SessionRuleIgnored { option, known });
        }
    }
}
