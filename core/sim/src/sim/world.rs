//! The world: servers, disks, network and clients, driven by one queue of what is due, in the order
//! of (tick, sequence number). It knows nothing about judges.

use super::agenda::Agenda;
use super::client::{Client, Operation, Values, Workload};
use super::decisions::{Decision, Decisions};
use super::disk::Disk;
use super::event::Event;
use super::journal::Journal;
use super::message::{InFlight, MessageId};
use super::network::{Network, client_position, position};
use super::node::{Node, Status};
use super::options::Options;
use super::setup::{CLIENTS_MAX, GivenMemory, SERVERS_MAX, Setup};
use kvraft_engine::kv::{Clerk, ClerkEffect};
use kvraft_engine::raft::{BugSet, ChangeRefused};
use kvraft_engine::rng::Rng;
use kvraft_engine::tape::Tape;
use kvraft_engine::types::{ClientId, NodeId, Tick};
use std::collections::VecDeque;
use std::sync::Arc;

/// Maximum number of calls that may wait behind a client's current one.
pub const QUEUE_MAX: usize = 1000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Due {
    /// The message in this slot arrives, or is lost.
    Message { slot: usize, id: MessageId },
    /// The timer of this server may have expired.
    Timer { server: usize, incarnation: u64 },
    /// A sync of this server's disk ends.
    Disk { server: usize, incarnation: u64 },
    /// This server reads the next message that arrived while it was paused.
    Inbox { server: usize, incarnation: u64 },
    /// The timer of this client may have expired, or its workload may make a call.
    Client(usize),
    /// This server takes the snapshot of a round of `compact auto`.
    Snapshot(usize),
    /// A round of `compact auto` ends.
    RoundEnd,
    /// The server at this position takes its given commit index and role.
    Memory(usize),
}

/// The state of the rounds of `compact auto`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Compaction {
    /// The number of calls until the next round; none without `compact auto`.
    pub calls_left: Option<usize>,
    /// Calls and messages for paused servers so far; 0 under `compact auto`.
    pub backlog: u64,
    /// Whether a round has ended and the history has not been shortened since.
    pub has_round_ended: bool,
    pub calls_removed: u64,
    /// The length of the history after it was last shortened.
    pub calls_that_stayed: usize,
}

/// Statistics of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of events.
    pub events: u64,
    /// The number of remote procedure calls as the lab counts them: requests, not responses.
    pub rpcs: u64,
    /// The number of elections started.
    pub elections: u64,
}

/// The whole simulation. A clone of it continues independently.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) setup: Setup,
    pub(super) servers: Vec<NodeId>,
    pub(super) now: Tick,
    pub(super) queue: Agenda<Due>,
    pub(super) nodes: Vec<Node>,
    pub(super) clients: Vec<Client>,
    pub(super) network: Network,
    pub(super) messages: Vec<Option<InFlight>>,
    pub(super) free_slots: Vec<usize>,
    pub(super) last_message: MessageId,
    /// The request number of the last `propose`.
    pub(super) last_proposal: u64,
    pub(super) disk_rng: Rng,
    pub(super) history: Tape<Operation>,
    pub(super) compaction: Compaction,
    pub(super) journal: Journal,
    /// None unless they are collected.
    pub(super) decisions: Option<Decisions>,
    /// See [`Counts`].
    pub(super) rpcs: u64,
    pub(super) elections: u64,
    /// The number of actions and crashes so far that may have kept servers from working, and the
    /// tick of the last one.
    pub(super) disturbances: (u64, Tick),
    /// The leader's response to the latest request to change the members, within one action.
    pub(super) change_outcome: Option<Result<(), ChangeRefused>>,
    /// Whether any server has or had a limit on sessions.
    pub(super) removes_sessions: bool,
    /// An empty list, kept from step to step to reuse its memory.
    pub(super) clerk_effects: Vec<ClerkEffect>,
}

/// The random generators for each purpose.
const NETWORK_STREAM: u64 = 1;
const DISK_STREAM: u64 = 2;
const CLIENT_STREAMS: u64 = 2 << 32;

impl World {
    /// A world at tick 0. Panics if the numbers in the setup are out of range, so check user input
    /// before.
    pub fn new(setup: Setup) -> Self {
        assert!((1..=SERVERS_MAX).contains(&setup.servers), "1 to {SERVERS_MAX} servers");
        assert!(
            setup.members.is_none_or(|members| members <= setup.servers),
            "members are servers"
        );
        assert!(setup.clients <= CLIENTS_MAX, "at most {CLIENTS_MAX} clients");
        let root = Rng::new(setup.seed);
        let servers: Vec<NodeId> = (1..=setup.servers).map(NodeId).collect();
        let network = Network::new(
            servers.len(),
            setup.clients as usize,
            setup.link,
            root.fork(NETWORK_STREAM),
        );
        let clients = (1..=setup.clients).map(|id| Client {
            clerk: Clerk::open(ClientId(id), &servers, setup.clerk.clone())
                .simulated(setup.revision_of_clerks),
            queue: VecDeque::new(),
            workload: None,
            values: Values::Unique,
            clock: Tick(0),
            alarm: None,
            free_from: Tick(0),
            operation: None,
            attempts: None,
            retried: Vec::new(),
        });
        let mut world = Self {
            servers: servers.clone(),
            now: Tick(0),
            queue: Agenda::new(),
            nodes: Vec::new(),
            clients: clients.collect(),
            network,
            messages: Vec::new(),
            free_slots: Vec::new(),
            last_message: MessageId(0),
            last_proposal: 0,
            disk_rng: root.fork(DISK_STREAM),
            history: Tape::default(),
            compaction: Compaction::default(),
            journal: Journal::default(),
            decisions: None,
            rpcs: 0,
            elections: 0,
            disturbances: (0, Tick(0)),
            change_outcome: None,
            removes_sessions: setup.kv.sessions_max.is_some(),
            clerk_effects: Vec::new(),
            setup,
        };
        for id in servers {
            world.add_node(id, Arc::new(Options::of(id, &world.setup)));
        }
        world
    }

    pub(super) fn add_node(&mut self, id: NodeId, options: Arc<Options>) {
        let start = self.setup.start_of(id);
        let has_memory = start.memory != GivenMemory::default();
        let mut durable = start.disk.cloned().unwrap_or_default();
        // The setup gives the founders, so the first writes of a run are those of Figure 2.
        durable.founders = Some(Arc::new(self.setup.first_membership(id)));
        let disk = Disk::new(durable, self.setup.disk);
        let server = self.boot(id, 0, &disk, &options);
        self.nodes.push(Node {
            id,
            server,
            options,
            disk,
            status: Status::Up,
            incarnation: 0,
            clock_percent: 100,
            clock: self.now,
            clock_rest: 0,
            timer_started: self.now,
            alarm: None,
            outbox: VecDeque::new(),
            effects_until_crash: None,
            inbox: VecDeque::new(),
            skipped: Vec::new(),
        });
        self.set_alarm(position(id));
        if has_memory {
            self.schedule(Tick(0), Due::Memory(position(id)));
        }
    }

    /// Executes the next thing that is due. Returns false if nothing is scheduled.
    pub fn step(&mut self) -> bool {
        let Some((at, due)) = self.queue.pop() else { return false };
        self.now = at;
        match due {
            Due::Message { slot, id } => self.arrive(slot, id),
            Due::Timer { server, incarnation } => self.look_at_timer(server, incarnation),
            Due::Disk { server, incarnation } => self.finish_sync(server, incarnation),
            Due::Inbox { server, incarnation } => self.read_inbox(server, incarnation),
            Due::Client(client) => self.look_at_client(client),
            Due::Snapshot(server) => self.take_snapshot(server),
            Due::Memory(server) => self.load_memory(server),
            Due::RoundEnd => self.compaction.has_round_ended = true,
        }
        true
    }

    /// When the next thing is due; none if nothing is scheduled.
    #[inline]
    pub fn next_due(&self) -> Option<Tick> {
        self.queue.next_due()
    }

    /// The length of the queue: one item for each message on its way, and a few for each server and
    /// client.
    pub fn scheduled(&self) -> usize {
        self.queue.len()
    }

    /// Advances the clock to `tick`. Nothing may be due before.
    pub fn pass_time_until(&mut self, tick: Tick) {
        debug_assert!(self.next_due().is_none_or(|due| due >= tick), "something is due before");
        self.now = self.now.max(tick);
    }

    /// Runs up to and including `tick` and discards the events.
    pub fn run_until(&mut self, tick: Tick) {
        while self.next_due().is_some_and(|due| due <= tick) {
            self.step();
            self.clear_events();
        }
        self.pass_time_until(tick);
    }

    /// The events since they were last taken or cleared.
    #[inline]
    pub fn events(&self) -> &[Event] {
        self.journal.events()
    }

    /// Whether these events are certain to include no action, no crash, no new leader and no new
    /// membership, and no round of `compact auto` has ended.
    pub(crate) fn is_routine(&self) -> bool {
        !self.journal.has_news && !self.compaction.has_round_ended
    }

    /// Moves each event to `take`, and keeps the memory of their list.
    pub(crate) fn drain_events(&mut self, take: impl FnMut(Event)) {
        self.journal.drain(take);
    }

    /// Discards the events.
    #[inline]
    pub fn clear_events(&mut self) {
        self.journal.clear();
    }

    /// Returns the events since the last call. To reuse the memory, pass the vector to
    /// [`World::recycle`].
    pub fn take_events(&mut self) -> Vec<Event> {
        self.journal.take()
    }

    /// Takes back a vector of events to reuse its memory.
    pub fn recycle(&mut self, events: Vec<Event>) {
        self.journal.recycle(events);
    }

    /// Gives `client` a workload. This is part of the setup: call it before the run, or between two
    /// parts of it.
    pub fn set_workload(&mut self, client: ClientId, workload: Workload) {
        let at = client_position(client);
        self.clients[at].workload = Some(workload);
        self.clients[at].values = Values::Unique;
        self.wake_client(at, self.now);
    }

    /// The random generator for the workload of `client`.
    pub fn workload_rng(&self, client: ClientId) -> Rng {
        Rng::new(self.setup.seed).fork(CLIENT_STREAMS + u64::from(client.0))
    }
}

/// The queue and the events.
impl World {
    #[inline]
    pub(super) fn schedule(&mut self, at: Tick, due: Due) {
        self.queue.push(at, due);
    }

    pub(super) fn emit(&mut self, event: Event) {
        self.journal.add(self.now, event);
    }
}

/// For the explanation of a step.
impl World {
    /// The decisions since the last call. The first call begins to collect them.
    pub(crate) fn take_decisions(&mut self) -> Vec<Decision> {
        self.decisions.replace(Decisions::default()).unwrap_or_default().list
    }

    /// Switches all teaching bugs off, and keeps the state.
    pub(crate) fn forget_bugs(&mut self) {
        self.setup.bugs = BugSet::NONE;
        for node in &mut self.nodes {
            node.server.forget_bugs();
        }
    }
}

/// What other modules may read.
impl World {
    /// How the run began.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The current tick.
    pub fn now(&self) -> Tick {
        self.now
    }

    /// All servers, S1 first.
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// The number of servers: those of the setup, and those that `add` has started.
    pub fn server_count(&self) -> u32 {
        self.servers.last().map_or(0, |server| server.0)
    }

    /// One server, if it exists.
    #[inline]
    pub fn node(&self, server: NodeId) -> Option<&Node> {
        // Server ids start at 1.
        self.nodes.get((server.0 as usize).wrapping_sub(1))
    }

    /// All clients, C1 first.
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// One client, if it exists.
    pub fn client(&self, client: ClientId) -> Option<&Client> {
        self.clients.get(usize::try_from(client.0.checked_sub(1)?).ok()?)
    }

    /// The network.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The messages on their way. Their order is stable but has no meaning.
    pub fn messages(&self) -> impl Iterator<Item = &InFlight> {
        self.messages.iter().flatten()
    }

    /// The id that the next message will get.
    pub fn next_message(&self) -> MessageId {
        MessageId(self.last_message.0 + 1)
    }

    /// All calls of all clients, in the order in which they were made. Under `compact auto`, a
    /// session keeps only the latest ones and the older ones that explain them.
    pub fn history(&self) -> &Tape<Operation> {
        &self.history
    }

    /// The hash of all events so far, with their ticks. Equal runs have equal hashes on every
    /// machine.
    pub fn trace_hash(&self) -> u64 {
        self.journal.trace_hash()
    }

    /// The statistics so far.
    pub fn counts(&self) -> Counts {
        Counts { events: self.journal.count, rpcs: self.rpcs, elections: self.elections }
    }

    /// How many actions and crashes so far may have kept servers from working, and the tick of the
    /// last one.
    pub fn disturbances(&self) -> (u64, Tick) {
        self.disturbances
    }

    /// The running server that considers itself leader of the highest term.
    pub fn leader(&self) -> Option<NodeId> {
        let leads = |node: &&Node| node.status == Status::Up && node.raft().is_leader();
        let leaders = self.nodes.iter().filter(leads);
        leaders.max_by_key(|node| node.raft().current_term()).map(|node| node.id)
    }

    /// Whether all servers are running and have the same log, committed and applied to its end, and
    /// the same store.
    pub fn replicas_agree(&self) -> bool {
        let is_same = |pair: &[Node]| pair[0].server.store() == pair[1].server.store();
        self.digests_agree() && self.nodes.windows(2).all(is_same)
    }

    /// The same by the digests of the stores, so that the time does not grow with a store.
    pub(crate) fn digests_agree(&self) -> bool {
        let Some(first) = self.nodes.first() else { return true };
        let last = first.raft().log().last();
        self.nodes.iter().all(|node| {
            let raft = node.raft();
            node.status == Status::Up
                // The entries before it are the same by Log Matching, or replaced by a snapshot.
                && raft.log().last() == last
                && raft.commit_index() == last.index
                && raft.last_applied() == last.index
                && node.server.store().digest() == first.server.store().digest()
                && node.server.sessions() == first.server.sessions()
        })
    }
}
