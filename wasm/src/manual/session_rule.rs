//! The session rule of a cluster.

use super::read::Wrong;
use kvraft_engine::kv;
use serde::{Deserialize, Serialize};
use tsify::Tsify;

/// Which sessions a cluster keeps. A session holds the last reply to one client.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, Tsify)]
pub struct SessionRule {
    /// The maximum number of sessions. Then writes must come from a `Clerk`, which opens a session.
    /// By default every client has a session, for ever.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub sessions_max: Option<u32>,
}

impl SessionRule {
    pub fn checked(self) -> Result<kv::SessionRule, Wrong> {
        let Some(most) = self.sessions_max else { return Ok(kv::SessionRule::KEEP_ALL) };
        let problem = "is 0; give at least 1, or leave it out to keep all sessions";
        kv::SessionRule::keep_at_most(most)
            .map_err(|_| Wrong::because(problem.to_owned()).in_field("sessions_max"))
    }
}

impl From<kv::SessionRule> for SessionRule {
    fn from(rule: kv::SessionRule) -> Self {
        Self { sessions_max: rule.sessions_max() }
    }
}
