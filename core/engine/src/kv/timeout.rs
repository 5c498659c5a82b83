//! The handler's timeout: a request does not wait for its entry for ever. A leader without a majority
//! would otherwise keep its clients waiting. The entry stays in the log, and may still be committed.

use super::command::Reply;
use super::effects::{KvEffect, KvSink, Waiting};
use super::server::KvServer;
use crate::reason::{Count, Reason};

impl KvServer {
    /// Ticks until a tick has an effect: Raft's timer fires, or a waiting request times out.
    pub fn timer(&self) -> u64 {
        let Some(due) = self.next_timeout() else { return self.raft.timer() };
        self.raft.timer().min(due.saturating_sub(self.raft.uptime()).max(1))
    }

    /// The option `handler_timeout`.
    pub fn handler_timeout(&self) -> Option<u64> {
        self.handler_timeout
    }

    /// Changes that option without a restart, also for the requests that wait.
    #[doc(hidden)]
    pub fn set_handler_timeout(&mut self, ticks: Option<u64>) {
        self.handler_timeout = ticks;
    }

    /// The uptime at which the first waiting request times out.
    #[inline]
    pub(super) fn next_timeout(&self) -> Option<u64> {
        let ticks = self.handler_timeout?;
        Some(self.service.waiting.front()?.1.since.saturating_add(ticks))
    }

    /// Replies `ErrTimeout` to each request that has waited too long. Its retry gets a new entry.
    pub(super) fn time_out(&mut self, effects: &mut impl KvSink) {
        let Some(ticks) = self.handler_timeout else { return };
        let (now, under_way) = (self.raft.uptime(), &mut self.service.under_way);
        self.service.waiting.retain(|&(index, Waiting { client, number, since, .. })| {
            let is_over = since.saturating_add(ticks) <= now;
            if is_over {
                let reason = || Reason::TimedOut { index, ticks: Count(ticks) };
                effects.reason(Some((client, number)), reason);
                under_way.remove(client, number);
                effects.push(KvEffect::Reply { client, number, reply: Reply::Timeout });
            }
            !is_over
        });
    }
}
