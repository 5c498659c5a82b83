//! This crate's servers as a cluster for the course's tests. The checkers watch, but end no run.

use super::cluster::{Cluster, Reliability, Storage, Traffic};
use super::failure::{self, Failure, Result, ensure, text_of};
use super::outcome::{Cost, Done};
use crate::check::Checker;
use crate::sim::{Action, Event, Link, Node, Setup, Status, Summary, World};
use kvraft_engine::kv::{Answer, Applied, Command, Text};
use kvraft_engine::sentence::Word;
use kvraft_engine::types::{ClientId, NodeId, Tick};

/// The most events of a run. The longest test of correct servers has about a third of them.
const EVENTS_MAX: u64 = 3_000_000;

const BUSY: &Word =
    &Word::new("busy", "The test was stopped after {most} events. The servers send too much.");

pub struct OnSim {
    pub world: World,
    pub checker: Checker,
    /// All actions so far.
    pub actions: Vec<Done>,
    /// The stages that have ended.
    pub stages: Vec<Cost>,
    /// Their cost together.
    before_stage: Cost,
    /// The tick of the world's last step, and the number of steps at it.
    steps: (Tick, u64),
    sides: Vec<Option<u32>>,
    callers: Vec<Caller>,
    /// Whether the test has no clients. Only then are the other fields kept.
    is_raft_alone: bool,
    /// The applied commands from index 1 on; none for a no-op.
    applied: Vec<Option<Text>>,
    /// The first entry that a server has applied wrongly. The next step fails with it.
    wrong_entry: Option<Failure>,
    /// The number of all messages, and an estimate of their bytes.
    sent: (usize, usize),
    /// The length of the longest proposed command.
    longest: usize,
}

#[derive(Clone, Copy, Default)]
struct Caller {
    side: Option<u32>,
    /// The place of its last call in the history, until that call's value is taken.
    call: Option<usize>,
}

impl OnSim {
    pub fn new(setup: Setup, is_raft_alone: bool) -> Self {
        Self {
            sides: vec![Some(0); setup.servers as usize],
            callers: vec![Caller::default(); setup.clients as usize],
            world: World::new(setup),
            checker: Checker::new(),
            actions: Vec::new(),
            stages: Vec::new(),
            before_stage: Cost::default(),
            steps: (Tick(0), 0),
            is_raft_alone,
            applied: Vec::new(),
            wrong_entry: None,
            sent: (0, 0),
            longest: 0,
        }
    }

    fn node(&self, server: u32) -> &Node {
        &self.world.nodes()[server as usize]
    }

    pub fn act(&mut self, action: Action) {
        let tick = self.world.now();
        let after = self.is_due(tick).then(|| self.steps_at(tick));
        self.world.act(&action).expect("a script does only what is possible");
        self.actions.push(Done { tick, after, action });
        self.observe();
    }

    fn is_due(&self, end: Tick) -> bool {
        self.world.next_due().is_some_and(|due| due <= end)
    }

    fn steps_at(&self, tick: Tick) -> u64 {
        if self.steps.0 == tick { self.steps.1 } else { 0 }
    }

    fn step(&mut self) {
        self.world.step();
        self.steps = (self.world.now(), self.steps_at(self.world.now()) + 1);
        self.observe();
    }

    /// Does all that is still due at this tick, as a player does. Messages without a delay may never
    /// let a tick end, so this has a limit too.
    pub fn end_tick(&mut self) {
        while self.is_due(self.world.now()) && self.world.counts().events < EVENTS_MAX + 10_000 {
            self.step();
        }
    }

    fn observe(&mut self) {
        self.checker.observe(&self.world, self.world.events());
        for event in if self.is_raft_alone { self.world.events() } else { &[] } {
            if let Event::Sent { summary, .. } = event {
                let count =
                    if let Summary::AppendEntries { count, .. } = summary { *count } else { 0 };
                self.sent = (self.sent.0 + 1, self.sent.1 + 100 + size(count) * self.longest);
            } else if let Event::Applied { server, applied } = event
                && let Err(failure) = note_applied(&mut self.applied, applied)
            {
                self.wrong_entry.get_or_insert(failure.of(server.0));
            }
        }
        self.world.clear_events();
    }

    fn link_client(&mut self, client: u32) {
        let side = self.callers[client as usize].side;
        for (server, its_side) in (1..).map(NodeId).zip(self.sides.clone()) {
            let (client, reachable) =
                (Some(ClientId(client + 1)), side.is_none() || side == its_side);
            self.act(Action::Reach { client, server, reachable });
        }
    }
}

/// The course's tester compares what the servers apply at each index.
fn note_applied(commands: &mut Vec<Option<Text>>, applied: &Applied) -> Result {
    let (index, last) = (size(applied.id.index.0), commands.len());
    let found = applied.request.as_ref().and_then(|request| {
        if let Command::Put { value, .. } = &request.command { Some(value) } else { None }
    });
    ensure(index <= last + 1, || {
        Failure::new(failure::APPLY_ORDER).with("index", &index).with("applied", &last)
    })?;
    let Some(expected) = commands.get(index - 1) else {
        commands.push(found.cloned());
        return Ok(());
    };
    ensure(found == expected.as_ref(), || {
        let [found, expected] =
            [found, expected.as_ref()].map(|it| text_of(it.map(|text| &**text)));
        let failure = Failure::new(failure::APPLY_DIFFERS).with("index", &index);
        failure.with("found", &found).with("expected", &expected)
    })
}

impl Cluster for OnSim {
    fn first_id(&self) -> u32 {
        1
    }

    fn now(&self) -> u64 {
        self.world.now().0
    }

    fn step_until(&mut self, end: u64) -> Result<bool> {
        let is_due = self.is_due(Tick(end));
        if is_due {
            self.step();
        } else {
            self.world.pass_time_until(Tick(end));
        }
        let is_short = self.world.counts().events < EVENTS_MAX;
        ensure(is_short, || Failure::new(BUSY).with("most", &EVENTS_MAX))?;
        self.wrong_entry.take().map_or(Ok(is_due), Err)
    }

    fn set_network(&mut self, network: Reliability) {
        let Link { delay_min: min, delay_max: max, shape, loss, late, .. } = link(network);
        self.act(Action::Delay { link: None, min, max, shape });
        self.act(Action::Loss { link: None, permille: loss });
        self.act(Action::Late { link: None, permille: late });
    }

    fn arrange(&mut self, sides: &[Option<u32>]) {
        let mut groups: Vec<(Option<u32>, Vec<NodeId>)> = Vec::new();
        for (server, &side) in (1..).map(NodeId).zip(sides) {
            match groups.iter_mut().find(|(known, _)| side.is_some() && *known == side) {
                Some((_, group)) => group.push(server),
                None => groups.push((side, vec![server])),
            }
        }
        let groups: Vec<_> = groups.into_iter().map(|(_, group)| group).collect();
        self.act(if groups.len() == 1 { Action::Heal } else { Action::Partition(groups) });
        self.sides = sides.to_vec();
        for client in 0..self.world.setup().clients {
            if self.callers[client as usize].side.is_some() {
                self.link_client(client);
            }
        }
    }

    fn traffic(&self) -> Traffic {
        let (requests, (messages, bytes)) = (size(self.world.counts().rpcs), self.sent);
        Traffic { requests, responses: messages.saturating_sub(requests), bytes }
    }

    fn crash(&mut self, server: u32) {
        self.act(Action::Crash(NodeId(server + 1)));
    }

    fn boot(&mut self, server: u32) -> Result {
        self.act(Action::Restart(NodeId(server + 1)));
        Ok(())
    }

    fn is_up(&self, server: u32) -> bool {
        self.node(server).status() == Status::Up
    }

    fn is_leader(&self, server: u32) -> bool {
        self.node(server).raft().is_leader()
    }

    fn term(&self, server: u32) -> u64 {
        self.node(server).raft().current_term().0
    }

    fn applied(&self, server: u32) -> u64 {
        if self.is_up(server) { self.node(server).raft().last_applied().0 } else { 0 }
    }

    fn storage(&self, server: u32) -> Storage {
        let node = self.node(server);
        let snapshot = node.raft().snapshot().map(|snapshot| snapshot.data.len());
        Storage { log: size(node.disk().log_size()), snapshot: snapshot.filter(|&bytes| bytes > 0) }
    }

    fn propose(&mut self, server: u32, command: &str) -> Result<Option<u64>> {
        if !self.is_up(server) || !self.is_leader(server) {
            return Ok(None);
        }
        self.longest = self.longest.max(command.len());
        let before = self.node(server).raft().log().last();
        self.act(Action::Propose { server: NodeId(server + 1), command: command.into() });
        let last = self.node(server).raft().log().last();
        Ok((last != before).then_some(last.index.0))
    }

    fn command(&self, index: u64) -> Option<&str> {
        self.applied.get(size(index.checked_sub(1)?))?.as_deref()
    }

    fn last_applied(&self) -> u64 {
        self.applied.len() as u64
    }

    fn attach(&mut self, client: u32, side: Option<u32>) {
        self.callers[client as usize].side = side;
        self.link_client(client);
    }

    fn call(&mut self, client: u32, command: Command) {
        self.callers[client as usize].call = Some(self.world.history().len());
        self.act(Action::Submit { client: ClientId(client + 1), command, first: None });
    }

    fn is_calling(&self, client: u32) -> bool {
        self.world.clients()[client as usize].operation().is_some()
    }

    fn take_read(&mut self, client: u32) -> Option<Text> {
        let call = self.world.history().get(self.callers[client as usize].call.take()?)?;
        let value =
            if let Some(Answer::Value(value)) = &call.answer { Some(value.clone()) } else { None };
        matches!(call.command, Command::Get { .. }).then(|| value.unwrap_or_default())
    }

    fn begin_stage(&mut self) {
        let (rpcs, ops) = (self.world.counts().rpcs, self.world.history().len() as u64);
        let now = Cost { virtual_ms: self.now(), rpcs, ops };
        let before = std::mem::replace(&mut self.before_stage, now);
        self.stages.push(Cost {
            virtual_ms: now.virtual_ms - before.virtual_ms,
            rpcs: rpcs - before.rpcs,
            ops: ops - before.ops,
        });
    }
}

pub fn link(network: Reliability) -> Link {
    let (delay_max, loss, late) = match network {
        Reliability::Reliable => (1, 0, 0),
        Reliability::Unreliable => (26, 100, 0),
        Reliability::LateResponses => (26, 100, 667),
    };
    Link { delay_min: 0, delay_max, loss, late, ..Link::default() }
}

pub fn size(count: u64) -> usize {
    usize::try_from(count).unwrap_or(usize::MAX)
}
