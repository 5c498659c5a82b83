//! How the world runs its servers: clocks, disks, crashes.

use super::action_error::{ActionError, quantity};
use super::disk::{Disk, Synced};
use super::driver::Driver;
use super::event::Event;
use super::message::Packet;
use super::node::{Node, Status};
use super::options::{OFF, OPTIONS, OptionChange, Options, Values};
use super::setup::{GivenMemory, ServerStart};
use super::world::{Due, World};
use kvraft_engine::kv::{KvInput, KvServer, SessionRule, SessionRuleRefused};
use kvraft_engine::raft::{self, Input};
use kvraft_engine::reason::Reason;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::NodeId;
use std::sync::Arc;

/// The random generators of the servers. Each incarnation of each server has its own.
const SERVER_STREAMS: u64 = 1 << 32;

impl World {
    pub(super) fn boot(
        &self,
        id: NodeId,
        incarnation: u64,
        disk: &Disk,
        options: &Options,
    ) -> KvServer {
        let stream = SERVER_STREAMS + (u64::from(id.0) << 40) + incarnation;
        let membership = self.setup.first_membership(id);
        let is_program = options.limits.revision.starts_as_program();
        let start = if is_program { raft::Server::start_unchecked } else { raft::Server::new };
        let raft = start(
            id,
            membership,
            options.raft.clone(),
            self.setup.bugs,
            disk.durable().clone(),
            Rng::new(self.setup.seed).fork(stream),
        );
        let raft = if options.has_start_id { raft.with_exact_start_id(incarnation) } else { raft };
        KvServer::simulated(raft, &options.kv, options.limits, options.first_rule)
    }

    /// Makes a server that is down what it will be right after its restart.
    pub(super) fn reboot(&mut self, at: usize) {
        let Node { id, incarnation, disk, options, .. } = &self.nodes[at];
        self.nodes[at].server = self.boot(*id, *incarnation, disk, options);
    }

    /// Tells the server's clock the time, which may make its timer expire.
    #[inline(always)]
    pub(super) fn sync_clock(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        let elapsed = node.tick_to(self.now);
        if node.status == Status::Crashed {
            return;
        }
        if (node.disk.wants_sync() || !node.server.pass_quietly(elapsed)) && elapsed > 0 {
            self.tick_server(at, elapsed);
        }
    }

    #[inline(never)]
    fn tick_server(&mut self, at: usize, elapsed: u64) {
        self.run_server(at, KvInput::Raft(Input::Tick { elapsed }), elapsed);
    }

    #[inline(never)]
    pub(super) fn look_at_timer(&mut self, at: usize, incarnation: u64) {
        let node = &mut self.nodes[at];
        // This alarm was replaced by an earlier one. Handling it would schedule one more.
        if node.incarnation != incarnation || node.alarm != Some(self.now) {
            return;
        }
        node.alarm = None;
        if node.status == Status::Up {
            self.sync_clock(at);
            self.set_alarm(at);
        }
    }

    /// Gives a running server an input at the current time and schedules its next timer.
    #[inline(never)]
    pub(super) fn step_server(&mut self, at: usize, input: KvInput) {
        self.sync_clock(at);
        self.run_server(at, input, 0);
        self.set_alarm(at);
    }

    /// Steps a server with an input by which `elapsed` ticks pass on its clock.
    #[inline(always)]
    fn run_server(&mut self, at: usize, input: KvInput, elapsed: u64) {
        // The server may have crashed when it was told the time, or during the effects before.
        if self.nodes[at].status == Status::Crashed {
            return;
        }
        if let Some(decisions) = &mut self.decisions {
            decisions.begin_input(&input);
        }
        self.drive(
            at,
            elapsed,
            #[inline(always)]
            |server, driver| server.step(input, driver),
        );
    }

    /// An action that came first may have crashed the server, or have begun another term.
    #[cold]
    pub(super) fn load_memory(&mut self, at: usize) {
        let node = &self.nodes[at];
        let ServerStart { disk, memory, .. } = self.setup.start_of(node.id);
        let GivenMemory { commit_index, is_leader, is_down } = memory;
        let term = disk.map(|disk| disk.current_term);
        if node.incarnation > 0 || node.status == Status::Crashed {
            return;
        }
        if is_down {
            self.crash(at);
        } else if term == Some(node.raft().current_term()) {
            self.drive(at, 0, |server, driver| server.assume(commit_index, is_leader, driver));
            self.set_alarm(at);
        }
    }

    /// Carries out the effects of `step`.
    #[inline(always)]
    fn drive(
        &mut self,
        at: usize,
        elapsed: u64,
        step: impl FnOnce(&mut KvServer, &mut Driver<'_>),
    ) {
        // The nodes are set aside, so that the effects can change the rest of the world.
        let mut nodes = std::mem::take(&mut self.nodes);
        let Node { id, server, disk, outbox, skipped, effects_until_crash, timer_started, .. } =
            &mut nodes[at];
        let ticked = server.raft().timer().saturating_sub(elapsed);
        let mut driver = Driver {
            world: self,
            server: *id,
            disk,
            outbox,
            skipped,
            effects_until_crash,
            has_crashed: false,
        };
        step(server, &mut driver);
        let (has_crashed, wants_sync) = (driver.has_crashed, disk.wants_sync());
        if server.raft().timer() != ticked {
            *timer_started = self.now;
        }
        // The empty vector owns nothing, and dropping it would cost a call.
        std::mem::forget(std::mem::replace(&mut self.nodes, nodes));
        if has_crashed {
            self.crash(at);
        } else if wants_sync {
            self.start_sync(at);
        }
    }

    pub(super) fn start_sync(&mut self, at: usize) {
        while self.nodes[at].disk.wants_sync() {
            let (min, max) = self.nodes[at].disk.mode().latency;
            let end = self.now.plus(self.disk_rng.between(min, max));
            let node = &mut self.nodes[at];
            node.disk.start_sync(end);
            let incarnation = node.incarnation;
            if end > self.now {
                self.schedule(end, Due::Disk { server: at, incarnation });
            } else {
                self.finish_sync(at, incarnation);
            }
        }
    }

    #[inline(never)]
    pub(super) fn finish_sync(&mut self, at: usize, incarnation: u64) {
        let now = self.now;
        let node = &mut self.nodes[at];
        if node.incarnation != incarnation {
            return;
        }
        let server = node.id;
        let (first, last) = match node.disk.finish_sync(now) {
            Synced::Nothing => return,
            Synced::Ahead(write) => {
                self.emit(Event::Written { server, write });
                return self.start_sync(at);
            }
            Synced::Durable { first, last } => (first, last),
        };
        self.journal.persisted(now, server, last);
        if let Some(decisions) = &mut self.decisions {
            let (index, term) = (node.disk.last_index(), node.disk.durable().current_term);
            decisions.peer = None;
            decisions.add(server.into(), None, Reason::Persisted { index, term });
        }
        if node.disk.wants_sync() {
            self.start_sync(at);
        }
        if self.nodes[at].status == Status::Up {
            self.tell_persisted(at);
            // A disk in disorder has written the first one last, and reports it last.
            if self.nodes[at].disk.mode().disorder && first < last {
                self.step_server(at, KvInput::Raft(Input::Persisted(first)));
            }
        }
    }

    /// Sends the messages that waited for the disk, then reports the write to the server.
    pub(super) fn tell_persisted(&mut self, at: usize) {
        let durable = self.nodes[at].disk.durable_write();
        let from = self.nodes[at].id;
        while let Some((_, to, parcel)) =
            self.nodes[at].outbox.pop_front_if(|(after, ..)| *after <= durable)
        {
            match parcel {
                Packet::Raft(envelope) => self.transmit_envelope(from, envelope),
                Packet::Request(_) | Packet::Reply { .. } => self.transmit(from.into(), to, parcel),
            }
        }
        self.step_server(at, KvInput::Raft(Input::Persisted(durable)));
    }

    /// Schedules a look at the server's timer, no later than it expires.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(super) fn set_alarm(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        if node.status != Status::Up {
            return;
        }
        let due = node.after_ticks(node.server.timer());
        // If an alarm is too early, a new one is scheduled when it rings. That costs less than
        // moving it at every heartbeat.
        if node.alarm.is_none_or(|alarm| due < alarm) {
            node.alarm = Some(due);
            let incarnation = node.incarnation;
            self.schedule(due, Due::Timer { server: at, incarnation });
        }
    }

    #[cold]
    pub(super) fn crash(&mut self, at: usize) {
        let id = self.nodes[at].id;
        let node = &mut self.nodes[at];
        node.incarnation += 1;
        let lost = node.disk.crash() as u64;
        node.status = Status::Crashed;
        node.effects_until_crash = None;
        node.outbox.clear();
        node.inbox.clear();
        node.skipped.clear();
        node.alarm = None;
        self.reboot(at);
        // Crashes count even without an action at this moment: a planned one, or one because of a
        // full disk.
        self.disturbances.0 += 1;
        self.disturbances.1 = self.now;
        if let Some(decisions) = &mut self.decisions {
            decisions.add(id.into(), None, Reason::Crashed);
        }
        self.emit(Event::Crashed { server: id });
        if lost > 0 {
            self.emit(Event::WritesLost { server: id, count: lost });
        }
    }

    /// Gives a crashed server an empty disk. Everything it wrote is lost.
    pub(super) fn replace_disk(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        let (server, count) = (node.id, node.disk.wipe());
        self.reboot(at);
        self.emit(Event::WritesLost { server, count });
    }

    pub(super) fn restart(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        node.status = Status::Up;
        (node.clock, node.clock_rest) = (self.now, 0);
        node.timer_started = self.now;
        let server = node.id;
        if let Some(decisions) = &mut self.decisions {
            let raft = node.raft();
            let (index, term, commit) =
                (raft.log().last_index(), raft.current_term(), raft.commit_index());
            decisions.add(server.into(), None, Reason::Restarted { index, term, commit });
        }
        self.emit(Event::Restarted { server });
        self.set_alarm(at);
    }

    pub(super) fn resume(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        node.status = Status::Up;
        let server = node.id;
        let (incarnation, piled_up) = (node.incarnation, node.inbox.len());
        self.emit(Event::Resumed { server });
        // The process notices that its timer has expired before it reads the messages that arrived.
        self.sync_clock(at);
        self.tell_persisted(at);
        for _ in 0..piled_up {
            self.schedule(self.now, Due::Inbox { server: at, incarnation });
        }
        self.set_alarm(at);
    }

    #[cold]
    pub(super) fn read_inbox(&mut self, at: usize, incarnation: u64) {
        let node = &mut self.nodes[at];
        if node.incarnation != incarnation || node.status != Status::Up {
            return;
        }
        if let Some((from, parcel)) = node.inbox.pop_front() {
            self.hand_to_server(at, from, parcel);
        }
    }

    /// Changes an option with which the server starts the next time. `handler_timeout` needs no restart.
    pub(super) fn set_option(&mut self, change: OptionChange) -> Result<(), ActionError> {
        let OptionChange { server, option, value } = change;
        let (at, option, what) = (self.server_at(server)?, &OPTIONS[option], quantity::OPTION);
        match option.values {
            Values::NumberOrOff(..) if value == OFF => {}
            Values::Number(min, _) | Values::NumberOrOff(min, _) if value < min => {
                return Err(ActionError::TooSmall { what, value, min });
            }
            Values::Number(_, max) | Values::NumberOrOff(_, max) if value > max => {
                return Err(ActionError::OutOfRange { what, value, max });
            }
            Values::Switch | Values::Number(..) | Values::NumberOrOff(..) => {}
        }
        let node = &mut self.nodes[at];
        (option.set)(Arc::make_mut(&mut node.options), value);
        self.removes_sessions |= node.options.kv.sessions_max.is_some()
            || node.options.first_rule.is_some_and(|rule| rule != SessionRule::KEEP_ALL);
        let timeout = node.options.kv.handler_timeout;
        if node.status == Status::Crashed {
            self.reboot(at);
        } else if timeout != node.server.handler_timeout() {
            if node.status == Status::Up {
                self.sync_clock(at);
            }
            self.nodes[at].server.set_handler_timeout(timeout);
            self.set_alarm(at);
        }
        Ok(())
    }

    /// Makes a leader propose the session rule with this limit; 0 keeps all sessions.
    #[cold]
    pub(super) fn propose_rule(&mut self, server: NodeId, limit: u64) -> Result<(), ActionError> {
        let (at, what) = (self.server_at(server)?, quantity::SESSIONS);
        let too_high = ActionError::OutOfRange { what, value: limit, max: u32::MAX.into() };
        let rule = SessionRule::from_number(u32::try_from(limit).map_err(|_| too_high)?);
        if self.nodes[at].status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        // A refused action must change nothing, not even the clock of the server.
        match self.nodes[at].server.check_session_rule(rule) {
            Ok(()) => {}
            Err(SessionRuleRefused::LimitCannotEnd) => {
                return Err(ActionError::TooSmall { what, value: limit, min: 1 });
            }
            Err(_) => return Err(ActionError::NotLeading(server)),
        }
        self.removes_sessions |= rule != SessionRule::KEEP_ALL;
        self.sync_clock(at);
        if self.nodes[at].status != Status::Crashed {
            self.drive(at, 0, |server, driver| _ = server.propose_session_rule(rule, driver));
        }
        self.set_alarm(at);
        Ok(())
    }

    /// Whether any server has or had a limit on sessions.
    pub(crate) fn removes_sessions(&self) -> bool {
        self.removes_sessions
    }
}
