//! Carries out the effects of a server as they arise, up to a crash in the middle of its step.

use super::disk::Disk;
use super::event::Event;
use super::message::{Address, Packet};
use super::raw_request::has_clerk;
use super::rules;
use super::world::World;
use kvraft_engine::kv::{Applied, Execution, KvEffect, KvSink, Op, Reply, Request};
use kvraft_engine::raft::{self, Envelope, Write, WriteId};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber};
use std::collections::VecDeque;

/// The surroundings of a server during one step.
pub(super) struct Driver<'a> {
    /// The world, without its nodes.
    pub(super) world: &'a mut World,
    pub(super) server: NodeId,
    pub(super) disk: &'a mut Disk,
    pub(super) outbox: &'a mut VecDeque<(WriteId, Address, Packet)>,
    pub(super) skipped: &'a mut Vec<LogIndex>,
    pub(super) effects_until_crash: &'a mut Option<u64>,
    /// Whether the server has crashed in this step. Its further effects are discarded.
    pub(super) has_crashed: bool,
}

impl KvSink for Driver<'_> {
    #[inline(always)]
    fn push(&mut self, effect: KvEffect) {
        match effect {
            KvEffect::Persist { id, write } => self.write(id, write),
            KvEffect::Send { after, envelope } => self.send(after, envelope),
            KvEffect::Reply { client, number, reply } => self.reply(client, number, reply),
            KvEffect::RaftEvent(event) => self.report(event),
            KvEffect::Applied(applied) => self.report_applied(applied),
            KvEffect::ChangeAccepted(_) | KvEffect::Restored { .. } if self.has_crashed => {}
            KvEffect::ChangeAccepted(outcome) => self.world.change_outcome = Some(outcome),
            KvEffect::Restored { last, digest } => {
                self.world.emit(Event::Restored { server: self.server, last, digest });
            }
        }
    }

    #[inline]
    fn reason(
        &mut self,
        request: Option<(ClientId, RequestNumber)>,
        reason: impl FnOnce() -> Reason,
    ) {
        if self.world.decisions.is_some() {
            self.decide(request, reason());
        }
    }
}

impl Driver<'_> {
    #[cold]
    #[inline(never)]
    fn decide(&mut self, request: Option<(ClientId, RequestNumber)>, reason: Reason) {
        if let (Some(decisions), false) = (&mut self.world.decisions, self.has_crashed) {
            decisions.add(self.server.into(), request, reason);
        }
    }

    /// A server that cannot write must stop, because it could not keep its promises.
    #[inline(never)]
    fn write(&mut self, id: WriteId, write: Write<Op>) {
        if !self.may_act() {
            return;
        }
        if self.disk.mode().full {
            self.has_crashed = true;
            return self.world.emit(Event::DiskFull { server: self.server, write: id });
        }
        self.disk.write(id, write);
    }

    /// Sends a message as soon as the write it relies on is durable.
    #[inline]
    fn send(&mut self, after: WriteId, envelope: Envelope<Op>) {
        if rules::may_leave(self.world.setup.bugs, after, self.disk.durable_write())
            && !self.has_crashed
            && self.effects_until_crash.is_none()
        {
            self.world.transmit_envelope(self.server, envelope);
        } else {
            self.send_or_keep(after, envelope);
        }
    }

    #[inline(never)]
    fn send_or_keep(&mut self, after: WriteId, envelope: Envelope<Op>) {
        if !self.may_act() {
            return;
        }
        if rules::may_leave(self.world.setup.bugs, after, self.disk.durable_write()) {
            self.world.transmit_envelope(self.server, envelope);
        } else {
            self.outbox.push_back((after, envelope.to.into(), Packet::Raft(envelope)));
        }
    }

    #[inline(never)]
    fn reply(&mut self, client: ClientId, number: RequestNumber, reply: Reply) {
        if self.has_crashed || !has_clerk(client) {
            return;
        }
        let message = self.may_act().then(|| self.world.next_message());
        if let Some(decisions) = &mut self.world.decisions {
            decisions.add_reply((client, number.call()), &reply, message);
        }
        if message.is_some() {
            self.world.transmit(self.server.into(), client.into(), Packet::Reply { number, reply });
        }
    }

    #[inline(never)]
    fn report(&mut self, event: raft::Event) {
        if self.world.decisions.is_some()
            && let Some(reason) = Reason::of(&event)
        {
            self.decide(None, reason);
        }
        if !self.has_crashed {
            self.world.elections += u64::from(matches!(event, raft::Event::ElectionStarted { .. }));
            self.world.journal.raft(self.world.now, self.server, event);
        }
    }

    #[inline]
    fn report_applied(&mut self, mut applied: Applied) {
        if applied.outcome == Execution::Duplicate {
            self.note_skipped(applied.id.index);
        }
        if let Some(request) = &mut applied.request
            && request.number.call() != request.number
            && request.session_rule().is_none()
        {
            *request = without_session(request);
        }
        if !self.has_crashed {
            self.world.journal.applied(self.world.now, self.server, applied);
        }
    }

    /// Entries in a snapshot are forgotten, so that the list does not outgrow the log.
    #[cold]
    fn note_skipped(&mut self, index: LogIndex) {
        if let Some(snapshot) = &self.disk.durable().snapshot {
            self.skipped.retain(|earlier| snapshot.last.index < *earlier && *earlier < index);
        }
        self.skipped.push(index);
    }

    /// Whether the server lives to carry out one more effect on its disk or the network.
    #[inline]
    fn may_act(&mut self) -> bool {
        !self.has_crashed && (self.effects_until_crash.is_none() || self.count_down())
    }

    /// Counts an effect towards the planned crash. Returns false if the crash comes first. On a
    /// disk that takes no time, the writes before it are still made durable.
    #[cold]
    fn count_down(&mut self) -> bool {
        if let Some(left @ 1..) = self.effects_until_crash {
            *left -= 1;
            return true;
        }
        while self.disk.mode().latency == (0, 0) && self.disk.wants_sync() {
            self.disk.start_sync(self.world.now);
            self.disk.finish_sync(self.world.now);
        }
        self.has_crashed = true;
        false
    }
}

/// The request with the number of its call, by which events, judges and the history know it.
#[cold]
fn without_session(request: &Request) -> Op {
    Op::new(Request { number: request.call(), ..request.clone() })
}
