//! The task that owns the core's [`Server`], gives it one input after another, and carries out the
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

mod calls;

mod attempts;

mod changes;

mod clock;

mod peers;

mod report;

mod snapshots;

mod watchers;

mod writer;

use crate::disk::Disk;
use crate::handle::Stop;
use crate::identity::{self, Identity};
use crate::inbox::{Incoming, Synced};
use crate::machine::Machine;
use crate::members::ids;
use crate::net::Local;
use crate::options::Options;
use crate::proposal::Proposal;
use crate::random;
use crate::status::Metrics;
use crate::watcher::{View, Watcher};
use calls::Calls;
use changes::Job;
use clock::{Clock, ticks};
use kvraft_engine::raft::{
    Config, Durable, Effect, Effects, Envelope, Input, Membership, Server, WriteId,
};
use peers::Peers;
use snapshots::Snapshots;
use std::collections::VecDeque;
use std::io;
use tokio::sync::mpsc::UnboundedReceiver;
use watchers::Watchers;
use writer::Writer;

/// The maximum number of inputs in one turn.
const TURN_MAX: usize = 4096;

/// The core and the state of its driver.
pub struct Driver {
    options: Options,
    raft: Server<Proposal>,
    machine: Machine,
    clock: Clock,
    /// Empty between steps; kept for its memory.
    effects: Effects<Proposal>,
    writer: Writer,
    /// All writes up to this one are durable.
    durable: WriteId,
    /// Messages that wait for a write to become durable.
    held_back: VecDeque<(WriteId, Envelope<Proposal>)>,
    peers: Peers,
    calls: Calls,
    /// The change that this server carries out as leader.
    job: Option<Job>,
    snapshots: Snapshots,
    watchers: Watchers,
    metrics: Metrics,
}

impl From<io::Error> for Stop {
    fn from(error: io::Error) -> Self {
        Self::Failed(error.to_string())
    }
}

fn start_raft(
    options: &Options,
    identity: &Identity,
    durable: Durable<Proposal>,
) -> io::Result<Server<Proposal>> {
    let config = Config {
        election_timeout_min: ticks(options.election_timeout),
        election_timeout_max: ticks(options.election_timeout).saturating_mul(2),
        heartbeat_interval: ticks(options.heartbeat),
        batch_max: 1024,
        coalesce: true,
        // One byte of a snapshot's stand-in is one chunk of its file.
        chunk_max: 1,
        // Without leases, nothing but progress depends on a clock.
        lease_drift: None,
        ..Config::production()
    };
    let founders = Membership::new(ids(&identity.founders));
    Server::start(options.id, founders, config, durable, random::number()?)
        .map_err(|why| io::Error::new(io::ErrorKind::InvalidInput, why))
}

impl Driver {
    pub fn new(
        options: Options,
        identity: Identity,
        disk: Disk,
        local: Local,
        watchers: Vec<Box<dyn Watcher>>,
    ) -> io::Result<Self> {
        let durable = disk.durable().clone();
        let mut snapshots = Snapshots::default();
        let machine = match &durable.snapshot {
            None => Machine::new(ids(&identity.founders)),
            Some(snapshot) => snapshots.open(&options.folder, snapshot)?,
        };
        let is_blank = identity::is_blank(&durable);
        let mut driver = Self {
            raft: start_raft(&options, &identity, durable.clone())?,
            metrics: Metrics { log_bytes: disk.log_bytes(), ..Metrics::default() },
            clock: Clock::start(),
            effects: Effects::new(),
            writer: Writer::start(disk, local.inbox.clone())?,
            durable: WriteId::default(),
            held_back: VecDeque::new(),
            peers: Peers::new(local, identity, is_blank, machine.addresses.clone()),
            calls: Calls::new(random::number()?),
            job: None,
            snapshots,
            watchers: Watchers::default(),
            machine,
            options,
        };
        driver.peers.note_addresses(&durable.log);
        for watcher in watchers {
            driver.add_watcher(watcher);
        }
        Ok(driver)
    }

    /// Runs until the server must stop.
    pub async fn run(mut self, mut inbox: UnboundedReceiver<Incoming>) -> Stop {
        let Err(stop) = self.take_turns(&mut inbox).await;
        drop(inbox);
        self.give_up_calls(&stop);
        if stop == Stop::Removed {
            self.watchers.removed();
        }
        self.watchers.end_turn();
        let (snapshots, writer) = (self.snapshots, self.writer);
        let finish = move || {
            snapshots.finish();
            writer.finish();
        };
        let _ = tokio::task::spawn_blocking(finish).await;
        stop
    }

    async fn take_turns(
        &mut self,
        inbox: &mut UnboundedReceiver<Incoming>,
    ) -> Result<std::convert::Infallible, Stop> {
        if self.raft.membership().is_majority(&[self.options.id]) {
            self.step(Input::ElectionTimeout)?;
        }
        let mut inputs = Vec::new();
        loop {
            self.end_turn()?;
            tokio::select! {
                biased;
                _ = inbox.recv_many(&mut inputs, TURN_MAX) => {}
                () = self.clock.wait(self.raft.timer().min(self.until_review())) => {}
            }
            // Time comes first: a server that was suspended must notice that before it does
            // anything else.
            self.tell_time()?;
            inputs.drain(..).try_for_each(|incoming| self.take(incoming))?;
        }
    }

    fn tell_time(&mut self) -> Result<(), Stop> {
        match self.clock.elapsed() {
            // A server that waits to be added must not found a cluster with others that wait.
            elapsed if elapsed == 0 || self.peers.is_joining => Ok(()),
            elapsed => self.step(Input::Tick { elapsed }),
        }
    }

    fn take(&mut self, incoming: Incoming) -> Result<(), Stop> {
        match incoming {
            Incoming::Asked(ask, reply) => self.asked(ask, calls::Asker::Client(reply)),
            Incoming::Frame(peer, frame) => self.receive(peer, frame)?,
            Incoming::Synced(synced) => self.synced(&synced?)?,
            Incoming::Saved(index, file) => self.snapshots.saved(index, file?, self.clock.now()),
            Incoming::Show(reply) => drop(reply.send(self.card())),
            Incoming::Met { card, line, reply } => drop(reply.send(self.meet(&card, line)?)),
            Incoming::Lost(peer) => self.doubt_forwarded(peer),
            Incoming::Absent(peer) => self.miss(peer)?,
            Incoming::Watch(watcher) => self.add_watcher(watcher),
            Incoming::Stop => return Err(Stop::Asked),
        }
        Ok(())
    }

    fn end_turn(&mut self) -> Result<(), Stop> {
        self.update_links()?;
        self.review()?;
        self.dispatch()?;
        self.keep_log_short()?;
        self.writer.flush();
        self.watchers.end_turn();
        Ok(())
    }

    fn step(&mut self, input: Input<Proposal>) -> Result<(), Stop> {
        let seen = self.watchers.are_there().then(|| input.clone());
        self.raft.step(input, &mut self.effects);
        self.end_step(seen.as_slice())
    }

    fn propose(&mut self, proposals: Vec<Proposal>) -> Result<(), Stop> {
        let seen = if self.watchers.are_there() { proposals.as_slice() } else { &[] };
        let seen: Vec<Input<Proposal>> = seen.iter().cloned().map(Input::Propose).collect();
        self.raft.propose_all(proposals, &mut self.effects);
        self.end_step(&seen)
    }

    /// Carries out the effects of a step, and shows it to the watchers.
    fn end_step(&mut self, inputs: &[Input<Proposal>]) -> Result<(), Stop> {
        let mut effects = std::mem::take(&mut self.effects);
        let seen = self.watchers.are_there().then(|| effects.as_slice().to_vec());
        effects.drain().try_for_each(|effect| self.carry_out(effect))?;
        self.effects = effects;
        if let Some(effects) = seen {
            let view = View::new(&self.raft, self.machine.stores(), self.durable);
            self.watchers.step(view, inputs, &effects);
        }
        Ok(())
    }

    fn add_watcher(&mut self, watcher: Box<dyn Watcher>) {
        self.watchers.add(watcher, View::new(&self.raft, self.machine.stores(), self.durable));
    }

    fn carry_out(&mut self, effect: Effect<Proposal>) -> Result<(), Stop> {
        match effect {
            Effect::Persist { id, write } => {
                self.peers.note_write(&write);
                self.writer.push(id, write);
            }
            Effect::Send { after, envelope } if after > self.durable => {
                self.held_back.push_back((after, envelope));
            }
            Effect::Send { envelope, .. } => self.send(envelope),
            Effect::Apply { id, payload } => {
                self.snapshots.count(&payload);
                let result = self.machine.apply(id.index, &payload);
                self.applied(id, result);
            }
            Effect::Restore(snapshot) => self.restore(&snapshot)?,
            // Only a leader reads, and it has applied all that is committed.
            Effect::ReadReady { id, index } => self.answer_reads(id, index),
            Effect::ReadRefused { id, .. } => self.retry_reads(id),
            Effect::Event(event) => self.report(&event),
            // The driver proposes only while Raft accepts, and sees from the log how far a change is.
            Effect::Proposed(_) | Effect::ChangeAccepted(_) => {}
        }
        Ok(())
    }

    fn synced(&mut self, synced: &Synced) -> Result<(), Stop> {
        self.metrics.syncs += 1;
        self.metrics.sync_time += synced.took;
        self.metrics.log_bytes = synced.log_bytes;
        self.durable = synced.last;
        while let Some((_, envelope)) =
            self.held_back.pop_front_if(|(after, _)| *after <= synced.last)
        {
            self.send(envelope);
        }
        self.step(Input::Persisted(synced.last))
    }
}
