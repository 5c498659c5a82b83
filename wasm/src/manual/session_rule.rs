//! The session rule of a cluster.

use super::read::{Wrong, read};
use super::server::Server;
use crate::convert::to_js;
use crate::error::LabError;
use kvraft_engine::kv::{self, SessionRuleRefused};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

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

#[wasm_bindgen]
impl Server {
    /// Proposes a session rule, and returns false if this server is not leader. Repeat the call until
    /// `session_rule()` returns the rule. All servers must have release 0.1.6 or later. Throws
    /// `limit-cannot-end` for a rule without a limit in a cluster that has one.
    pub fn propose_session_rule(&mut self, rule: &Ts<SessionRule>) -> Result<bool, JsValue> {
        let what = "session rule";
        let rule = read::<SessionRule>(what, &rule.js_value())?;
        let rule = rule.checked().map_err(|wrong| wrong.in_argument(what))?;
        match self.core.propose_session_rule(rule, &mut self.effects) {
            Err(refusal @ SessionRuleRefused::LimitCannotEnd) => {
                Err(LabError::said("limit-cannot-end", &refusal).into())
            }
            outcome => Ok(outcome.is_ok()),
        }
    }

    /// The session rule that it has applied; `undefined` if no entry has set one yet.
    pub fn session_rule(&self) -> Result<Option<Ts<SessionRule>>, JsValue> {
        self.core.session_rule().map(|rule| to_js(&rule.into())).transpose()
    }
}
