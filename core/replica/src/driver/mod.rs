//! The driver owns the core's [`Server`], gives it one input after another, and carries out the
//! effects. Its duties, and the functions that fulfil them:
//!
//! - tell it the time before anything else ([`Driver::tell_time`]), in ticks: one is a millisecond;
//! - carry out effects in order, writes in the order of their numbers ([`Writer`]);
//! - let no message leave before the write it relies on is durable ([`Driver::carry_out`]);
//! - stop when the disk fails, because the server could no longer keep its votes and
//!   acknowledgements;
//! - drop messages instead of waiting. Raft resends those that matter.
//!
//! It works in turns. A turn takes all inputs that wait, so the writes of clients that arrived
//! together share one message and one sync, and their reads share one round.
//!
//! It has no clock, thread, socket or file of its own, so the simulation runs the same code.

mod raft;

mod open;

mod writer;

mod peers;

mod messages;

mod votes;

mod founding;

mod followers;

mod calls;

mod callers;

mod attempts;

mod applying;

mod pressure;

mod reads;

mod changes;

mod fitness;

mod handover;

mod snapshots;

mod last_snapshot;

mod comparison;

mod difference;

mod uploads;

mod download;

mod loans;

mod report;

mod watchers;

use crate::disk::Cleanup;
use crate::disk::folder::Folder;
use crate::host::{Host, Worker};
use crate::inbox::{Incoming, Synced};
use crate::machine::Machine;
use crate::news::{News, announce};
use crate::options::Options;
use crate::running::Halt;
use crate::service::{Data, Service};
use crate::status::Metrics;
use crate::watcher::{View, Watcher};
use applying::Applying;
use calls::{Asker, Calls};
use changes::Job;
use comparison::Comparison;
use difference::Difference;
use download::Download;
use fitness::Fitness;
use handover::Stopping;
use kvraft_engine::raft::{Effect, Effects, Envelope, Input, Server, WriteId};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{LogIndex, NodeId};
use loans::Loans;
use peers::Peers;
use reads::Reads;
use report::Problem;
use snapshots::Snapshots;
use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::Arc;
use uploads::Upload;
use votes::Votes;
use watchers::Watchers;
use writer::Writer;

/// The ticks between two checks of the files.
const CHECK_TICKS: u64 = 1_000;

/// The maximum number of messages that wait for the disk. Further ones are dropped.
const HELD_BACK_MAX: usize = 10_000;

/// The core and the state of its driver.
pub struct Driver<S: Service> {
    service: S,
    options: Options,
    host: Box<dyn Host<S>>,
    /// Only jobs use it, so that the driver does not wait for files.
    folder: Arc<dyn Folder>,
    rng: Rng,
    raft: Server<S::Proposal>,
    machine: Machine<S>,
    applying: Applying<S>,
    /// The ticks from the start to this turn.
    now: u64,
    next_check: u64,
    /// Until this tick, a congested follower drops every AppendEntries with entries.
    throttled_until: u64,
    /// Empty between steps; kept for its memory.
    effects: Effects<S::Proposal>,
    writer: Writer<S>,
    /// All writes up to this one are durable.
    durable: WriteId,
    /// Messages that wait for a write to become durable.
    held_back: VecDeque<(WriteId, Envelope<S::Proposal>)>,
    peers: Peers<S>,
    votes: Votes<S>,
    /// When each follower last accepted an AppendEntries. A server whose disk hangs accepts none.
    accepted: BTreeMap<NodeId, u64>,
    calls: Calls<S>,
    reads: Reads,
    /// The change that this server carries out as leader.
    job: Option<Job>,
    snapshots: Snapshots,
    comparison: Comparison,
    difference: Option<Difference>,
    fitness: Fitness,
    uploads: BTreeMap<NodeId, Upload<S>>,
    download: Option<Download<S>>,
    loans: Loans,
    stopping: Option<Stopping>,
    /// Why the state can no longer be used. The server stops at the next `check_state`.
    failure: Option<io::Error>,
    /// As it was last logged.
    problem: Option<Problem>,
    watchers: Watchers<S>,
    metrics: Metrics,
    pub(crate) news: News,
    /// The value for `news.state`.
    state_changes: u64,
}

impl<S: Service> Driver<S> {
    /// The first turn.
    pub fn begin(&mut self) -> Result<(), Halt> {
        self.lead_if_alone();
        self.end_turn()
    }

    /// Takes the inputs that wait at tick `now`.
    pub fn turn(
        &mut self,
        now: u64,
        mut inputs: impl Iterator<Item = Incoming<S>>,
    ) -> Result<(), Halt> {
        self.applying.begin_work();
        // Time comes first: a server that was suspended must notice that before it does anything
        // else.
        let was_listening = self.listens_for_members();
        self.tell_time(now);
        self.begin_digest();
        inputs.try_for_each(|incoming| self.take(incoming))?;
        if was_listening && self.peers.is_blank {
            self.lead_if_alone();
        }
        self.end_turn()
    }

    /// The tick at which a turn is due even without inputs.
    pub fn due(&self) -> u64 {
        if self.has_work_left() {
            return self.now;
        }
        let listening = self.listens_for_members().then(|| self.raft.config().election_timeout_max);
        let next = self.next_check.min(listening.unwrap_or(u64::MAX));
        next.min(self.now.saturating_add(self.raft.timer().min(self.until_review())))
    }

    /// Ends the calls. The jobs that were begun still run.
    pub fn end(mut self, stop: &Halt) {
        self.give_up_calls(stop);
        announce(&self.news.leader, None);
        match stop {
            Halt::Removed => self.watchers.removed(),
            Halt::Asked => {
                self.writer.group.is_check = true;
                self.flush();
            }
            Halt::Failed(_) => {}
        }
        self.watchers.end_turn();
    }

    fn is_only_voter(&self) -> bool {
        self.raft.membership().is_majority(&[self.options.id])
    }

    /// The only voter need not wait for its election timeout.
    fn lead_if_alone(&mut self) {
        let may_lead = self.is_only_voter() && !self.must_not_campaign() && !self.peers.is_joining;
        if may_lead {
            self.step(Input::ElectionTimeout);
        }
    }

    fn tell_time(&mut self, now: u64) {
        let elapsed = now - std::mem::replace(&mut self.now, now);
        // All servers copy their state at the same time, so that pause shows no failure of a peer or a disk.
        let paused = std::mem::take(&mut self.comparison.paused).min(elapsed);
        self.writer.excuse(paused);
        match elapsed - paused {
            // A server that waits to be added must not found a cluster with others that wait.
            elapsed if elapsed == 0 || self.peers.is_joining => {}
            elapsed => self.tick(elapsed),
        }
    }

    fn tick(&mut self, mut elapsed: u64) {
        if self.must_not_campaign() {
            self.raft.postpone_election();
            elapsed = elapsed.min(self.raft.timer() - 1);
        }
        self.step(Input::Tick { elapsed });
    }

    fn take(&mut self, incoming: Incoming<S>) -> Result<(), Halt> {
        match incoming {
            Incoming::Asked(ask, reply) => self.asked(ask, Asker::Client(reply)),
            Incoming::Read(reader) => self.asked_to_read(reader),
            Incoming::Frame(origin, frame) => self.receive(origin, frame)?,
            Incoming::Connection(event) => self.connection(event)?,
            Incoming::Synced(synced) => self.synced(synced?),
            Incoming::Saved(outcome) => self.note_saved(outcome)?,
            Incoming::Unreadable(file, error) => self.note_unreadable(&file, &error),
            Incoming::Digested(index, made, took) => self.digested(index, made, took),
            Incoming::Rechecked(digest) => self.rechecked(digest),
            Incoming::Chunk(request) => self.transmit(request),
            Incoming::Received(number, received) => self.received(number, received?)?,
            Incoming::Watch(watcher) => self.add_watcher(watcher),
            Incoming::Stop => self.begin_stop(),
        }
        Ok(())
    }

    fn end_turn(&mut self) -> Result<(), Halt> {
        self.apply_some();
        self.check_state()?;
        self.update_links()?;
        self.announce_comparison();
        self.recheck_or_free_copy();
        self.tell_fitness(false);
        self.report_problem();
        self.hand_over()?;
        self.review();
        self.dispatch();
        self.ask_for_comparison();
        self.check_state()?;
        self.answer_reads();
        self.use_loan();
        self.keep_log_short();
        self.borrow();
        self.end_needless_uploads();
        if self.now >= self.next_check {
            self.next_check = self.now + CHECK_TICKS;
            self.writer.group.is_check = true;
            self.check_snapshot();
            self.judge_state();
            self.tell_fitness(true);
            self.drop_needless_download();
            self.assert_invariants();
        }
        self.flush();
        self.announce();
        self.watchers.end_turn();
        Ok(())
    }

    fn check_state(&mut self) -> io::Result<()> {
        self.failure.take().map_or(Ok(()), Err)
    }

    /// A running sum that has drifted would refuse calls for ever, or never.
    fn assert_invariants(&self) {
        self.calls.assert_sums();
        assert!(self.applying.last <= self.raft.commit_index());
        let snapshot = self.snapshots.file.as_ref().map_or(LogIndex::ZERO, |file| file.index);
        assert_eq!(snapshot, self.raft.log().base().index, "the log continues its snapshot");
        debug_assert!(self.machine.data.is_consistent(), "the sums of the data are right");
    }

    fn step(&mut self, input: Input<S::Proposal>) {
        let seen = self.watchers.are_there().then(|| input.clone());
        self.raft.step(input, &mut self.effects);
        self.end_step(seen.as_slice());
    }

    fn propose(&mut self, proposals: Vec<S::Proposal>) {
        let seen = if self.watchers.are_there() { proposals.as_slice() } else { &[] };
        let seen: Vec<Input<S::Proposal>> = seen.iter().cloned().map(Input::Propose).collect();
        self.raft.propose_all(proposals, &mut self.effects);
        self.end_step(&seen);
    }

    fn append_noop(&mut self) {
        self.raft.append_noop(&mut self.effects);
        self.end_step(&[Input::Heartbeat]);
    }

    /// Carries out the effects of a step, and shows it to the watchers.
    fn end_step(&mut self, inputs: &[Input<S::Proposal>]) {
        let mut effects = std::mem::take(&mut self.effects);
        let seen = self.watchers.are_there().then(|| effects.as_slice().to_vec());
        effects.drain().for_each(|effect| self.carry_out(effect));
        self.effects = effects;
        if let Some(effects) = seen {
            let view = View { raft: &self.raft, data: &self.machine.data, durable: self.durable };
            self.watchers.step(&view, inputs, &effects);
        }
    }

    pub fn add_watcher(&mut self, watcher: Box<dyn Watcher<S>>) {
        self.apply_all();
        let view = View { raft: &self.raft, data: &self.machine.data, durable: self.durable };
        self.watchers.add(watcher, &view);
    }

    /// The state after the last entry that it has applied.
    pub fn machine(&self) -> &Machine<S> {
        &self.machine
    }

    fn carry_out(&mut self, effect: Effect<S::Proposal>) {
        match effect {
            Effect::Persist { id, write } => {
                self.peers.note_write(&write);
                self.writer.push(id, write);
            }
            Effect::Send { after, envelope } if after > self.durable => {
                if self.held_back.len() < HELD_BACK_MAX {
                    self.held_back.push_back((after, envelope));
                }
            }
            Effect::Send { envelope, .. } => self.send(envelope),
            Effect::Apply { id, payload } => self.committed(id, payload),
            Effect::Restore(snapshot) => self.restore(&snapshot.membership),
            Effect::ReadReady { id, index } => self.reads.confirm(id, index),
            Effect::ReadRefused { id, .. } => self.retry_reads(id),
            Effect::Event(event) => self.report(&event),
            // The driver proposes only while Raft accepts, and sees from the log how far a change is.
            Effect::Proposed(_) | Effect::ChangeAccepted(_) => {}
        }
    }

    fn synced(&mut self, synced: Synced) {
        self.writer.note_synced(&synced, self.now);
        self.admit_when_saved();
        if let Some(cleanup) = synced.cleanup {
            self.free(cleanup);
        }
        if synced.last == self.durable {
            return;
        }
        self.metrics.syncs += 1;
        self.metrics.sync_time += synced.took;
        self.metrics.log_bytes = synced.log_bytes;
        self.durable = synced.last;
        while let Some((_, envelope)) =
            self.held_back.pop_front_if(|(after, _)| *after <= synced.last)
        {
            self.send(envelope);
        }
        self.step(Input::Persisted(synced.last));
    }

    fn free(&self, cleanup: Cleanup) {
        let job = move || {
            cleanup();
            None
        };
        self.host.spawn(Worker::Snapshot, Box::new(job));
    }
}
