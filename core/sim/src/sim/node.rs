//! One simulated machine: a server, its disk and its clock.

use super::disk::Disk;
use super::message::{Address, Packet};
use super::options::Options;
use kvraft_engine::kv::{KvServer, Op};
use kvraft_engine::raft::{self, WriteId};
use kvraft_engine::types::{LogIndex, NodeId, Tick};
use std::collections::VecDeque;
use std::sync::Arc;

/// Whether a server is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// It is running.
    Up,
    /// It is down. Only the content of its disk is left.
    Crashed,
    /// Its process is stopped. Messages queue up, while the clock and the disk continue.
    Paused,
}

/// One simulated machine: a server with its disk and its clock.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) id: NodeId,
    pub(super) server: KvServer,
    /// The options of its next start.
    pub(super) options: Arc<Options>,
    pub(super) disk: Disk,
    pub(super) status: Status,
    /// The number of crashes so far. Whatever was scheduled for an earlier incarnation is ignored.
    pub(super) incarnation: u64,
    /// The speed of the server's clock, in percent of true time. At least 1.
    pub(super) clock_percent: u32,
    /// The true time at which the server's clock was last advanced. Never in the future.
    pub(super) clock: Tick,
    /// Hundredths of a tick that were left over then, because the server is only told whole ticks.
    /// Below 100 between steps.
    pub(super) clock_rest: u64,
    /// When the election or heartbeat timer last started, for display.
    pub(super) timer_started: Tick,
    /// When the queue will next wake this server for its timer; none if nothing is scheduled.
    pub(super) alarm: Option<Tick>,
    /// Messages that wait for a write to become durable, oldest first.
    pub(super) outbox: VecDeque<(WriteId, Address, Packet)>,
    /// The number of effects it still carries out before it crashes in the middle of a step; none
    /// if no crash is planned.
    pub(super) effects_until_crash: Option<u64>,
    /// Messages that arrived during a pause, oldest first.
    pub(super) inbox: VecDeque<(Address, Packet)>,
    /// The entries that it has skipped as duplicates since its start, ascending, for display.
    pub(super) skipped: Vec<LogIndex>,
}

impl Node {
    /// Panics if the state of its server is wrong. Without debug assertions, no step checks that.
    pub(crate) fn assert_invariants(&self) {
        if let Err(invariant) = self.raft().check_invariants() {
            panic!("{} violates the invariant `{invariant}`", self.id);
        }
    }

    /// Its id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The server. While it is down: as it would be right after a restart.
    pub fn server(&self) -> &KvServer {
        &self.server
    }

    /// The Raft server inside that server.
    pub fn raft(&self) -> &raft::Server<Op> {
        self.server.raft()
    }

    /// The options of its next start.
    pub(crate) fn options(&self) -> &Options {
        &self.options
    }

    /// Whether it has applied this entry of its log without executing it, as a duplicate.
    #[doc(hidden)]
    pub fn has_skipped(&self, index: LogIndex) -> bool {
        self.skipped.binary_search(&index).is_ok()
    }

    /// Its disk.
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// Whether it is running.
    pub fn status(&self) -> Status {
        self.status
    }

    /// When its timer started and when it expires; none unless the server is running.
    pub fn timer(&self) -> Option<(Tick, Tick)> {
        (self.status == Status::Up)
            .then(|| (self.timer_started, self.after_ticks(self.raft().timer())))
    }

    /// Whether a crash is planned after some more effects.
    pub fn is_doomed(&self) -> bool {
        self.effects_until_crash.is_some()
    }

    /// The speed of its clock, in percent of true time.
    pub fn clock_percent(&self) -> u32 {
        self.clock_percent
    }

    /// The tick at which `timer` ticks have passed on its own clock.
    pub(super) fn after_ticks(&self, timer: u64) -> Tick {
        if self.clock_percent == 100 && self.clock_rest == 0 {
            return self.clock.plus(timer);
        }
        let hundredths = timer.saturating_mul(100).saturating_sub(self.clock_rest);
        self.clock.plus(hundredths.div_ceil(self.clock_percent.into()))
    }

    /// Whether telling the server the time is certain to have no effects.
    pub(super) fn is_quiet_until(&self, now: Tick) -> bool {
        let hundredths = now.since(self.clock).saturating_mul(self.clock_percent.into());
        let ticks = hundredths.div_ceil(100);
        !self.disk.wants_sync() && self.raft().is_quiet_for(ticks) && ticks < self.server.timer()
    }

    /// Advances the clock to `now`. Returns how many whole ticks it shows more than before. The
    /// remainder is kept for the next time, so rounding loses nothing.
    pub(super) fn tick_to(&mut self, now: Tick) -> u64 {
        let true_ticks = now.since(self.clock);
        self.clock = now;
        if self.clock_percent == 100 && self.clock_rest == 0 {
            return true_ticks;
        }
        self.clock_rest += true_ticks * u64::from(self.clock_percent);
        let shown = self.clock_rest / 100;
        self.clock_rest %= 100;
        shown
    }
}
