//! Notices an exchange that repeats without end. Each timer would begin another such loop, and the
//! run would take minutes to show that it makes no progress.

use super::chain::Chain;
use super::failure::{self, Failure, Result, clipped, ensure};
use super::member::{self, Member};
use super::message::{RpcKind, RpcResponse};
use super::network::RpcCall;
use super::world::NodeWorld;
use kvraft_engine::hash::fingerprint;

/// The number of times that one chain may send the same request.
const REPEATS_MAX: u32 = 100;
/// Above this number of messages under way, loops are piling up.
const CROWD: usize = 100;

impl RpcCall {
    /// Adds this request to the chain that has caused it.
    pub fn follow(&mut self, cause: Chain) {
        // The entries and the commit index grow while a leader is stuck at one `prevLogIndex`.
        let content = (self.kind != Some(RpcKind::Append)).then_some(&*self.json);
        self.chain = cause.and(fingerprint(&(self.from, self.to, self.term, self.last, content)));
    }
}

impl NodeWorld<'_> {
    /// Ends a run of the hunt or of a check before the response to a request that has come too often.
    pub fn check_storm(&self, call: &RpcCall, response: &str) -> Result {
        let repeats = call.chain.repeats();
        if repeats < REPEATS_MAX || self.mix.is_none() && !self.ends_storms {
            return Ok(());
        }
        // To poll for a vote, or with heartbeats, is wasteful, but a correct Raft may do it.
        let is_polling = match call.kind {
            Some(RpcKind::Append) => {
                let response = member::parse(response)?;
                !call.has_entries
                    && RpcResponse::read(RpcKind::Append, Member::line(&response))?.is_granted
            }
            Some(RpcKind::Snapshot) => false,
            Some(RpcKind::Vote | RpcKind::PreVote) | None => true,
        };
        ensure(is_polling && self.network.moving().count() <= CROWD, || {
            let storm = Failure::new(failure::STORM).with("to", &call.to).with("count", &repeats);
            let storm = storm.with("kind", &call.name()).with("response", &response).of(call.from);
            Failure { output: Some(clipped(&call.json, 300)), ..storm }
        })
    }
}
