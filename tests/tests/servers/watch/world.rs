//! Servers in virtual time, with the recorders and the merger of real ones. A seed decides their
//! faults, and those of their watcher.

use kvraft_core::kv::{Answer, Command, Store};
use kvraft_core::raft::{
    BugSet, Change, Config, Durable, Effect, Effects, Envelope, Input, Membership, Payload, ReadId,
    ReadKind, Server, Write, WriteId,
};
use kvraft_core::rng::Rng;
use kvraft_core::types::{EntryId, LogIndex, NodeId};
use kvraft_store::watch::{Merger, Queue, Record, Recorder, Told, decode};
use kvraft_store::{Call, Done, Proposal, View, Watcher};
use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

const SERVERS: u32 = 5;
/// A queue of this size is full after about 200 ms.
const QUEUE_BYTES: usize = 4000;

thread_local!(static CLOCK: Cell<u64> = const { Cell::new(0) });

/// Each look at the clock takes a microsecond.
fn clock() -> u64 {
    CLOCK.replace(CLOCK.get() + 1)
}

/// A server's process.
struct Life {
    number: u64,
    raft: Server<Proposal>,
    store: [Arc<Store>; 1],
    durable: WriteId,
    writes: VecDeque<(WriteId, Write<Proposal>)>,
    held: Vec<(WriteId, Envelope<Proposal>)>,
    /// The tickets of writes by their entries, and reads by their tickets.
    proposed: Vec<(EntryId, u64)>,
    reads: BTreeMap<u64, (Command, Option<LogIndex>)>,
    watcher: Option<(Recorder, Queue)>,
}

#[derive(Default)]
struct Machine {
    disk: Durable<Proposal>,
    life: Option<Life>,
    inbox: VecDeque<Envelope<Proposal>>,
    /// The times until which the server is frozen or cut off, and its watcher reads nothing.
    frozen: u64,
    isolated: u64,
    unread: u64,
}

pub struct World {
    rng: Rng,
    bugs: BugSet,
    /// In ms.
    now: u64,
    tickets: u64,
    machines: Vec<Machine>,
    merger: Merger,
}

impl World {
    /// The trace of `length` ms, of which the first `unwatched` are missing.
    pub fn trace(seed: u64, bugs: BugSet, unwatched: u64, length: u64) -> String {
        let machines = (0..SERVERS).map(|_| Machine::default()).collect();
        let merger = Merger::new(unwatched * 1000);
        let mut world = Self { rng: Rng::new(seed), bugs, now: 0, tickets: 0, machines, merger };
        for now in 0..length {
            world.now = now;
            CLOCK.set(now * 1000);
            for id in (1..=SERVERS).map(NodeId) {
                world.disturb(id);
                world.serve(id);
                if now >= unwatched && now % 10 == 0 {
                    world.watch(id);
                }
            }
            while let Some(id) = world.merger.merge().filter(|id| world.is_unread(*id)) {
                world.merger.give_up(id);
            }
        }
        world.merger.take()
    }

    fn machine(&mut self, id: NodeId) -> &mut Machine {
        &mut self.machines[id.0 as usize - 1]
    }

    fn is_unread(&mut self, id: NodeId) -> bool {
        let Machine { frozen, unread, .. } = *self.machine(id);
        self.now < frozen.max(unread)
    }

    /// Whether something happens now that does so once in this many ms.
    fn once_in(&mut self, ms: u64) -> bool {
        self.rng.below(ms) == 0
    }

    fn disturb(&mut self, id: NodeId) {
        let until = self.now + self.rng.below(500);
        if self.machine(id).life.is_none() {
            if self.now == 0 || self.once_in(100) {
                self.start(id);
            }
            return;
        }
        match self.rng.below(15_000) {
            0..6 => {
                self.disconnect(id);
                self.machine(id).life = None;
            }
            6..11 => self.disconnect(id),
            11..14 => self.machine(id).frozen = until,
            14..20 => self.machine(id).isolated = until,
            20..25 => self.machine(id).unread = until,
            _ => {}
        }
    }

    fn start(&mut self, id: NodeId) {
        let config = Config {
            election_timeout_min: 60,
            election_timeout_max: 120,
            heartbeat_interval: 20,
            batch_max: 6,
            chunk_max: 200,
            commit_notice: self.rng.chance(500),
            ..Config::production()
        };
        let (members, disk) = (Membership::new((1..=3).map(NodeId)), self.machine(id).disk.clone());
        let store = disk.snapshot.as_ref().map(|it| store_of(&it.data)).unwrap_or_default();
        let raft = Server::new(id, members, config, self.bugs, disk, Rng::new(self.rng.draw()));
        self.machine(id).life = Some(Life {
            number: clock(),
            raft,
            store: [Arc::new(store)],
            durable: WriteId(0),
            writes: VecDeque::new(),
            held: Vec::new(),
            proposed: Vec::new(),
            reads: BTreeMap::new(),
            watcher: None,
        });
    }

    /// Ends the watcher's connection, and loses what it has not read.
    fn disconnect(&mut self, id: NodeId) {
        if self.machine(id).life.as_mut().and_then(|life| life.watcher.take()).is_some() {
            self.merger.push(id, vec![Record { time: 0, told: Told::Broken }]);
        }
    }

    fn watch(&mut self, id: NodeId) {
        let is_unread = self.is_unread(id);
        let records = match &mut self.machine(id).life {
            _ if is_unread => Vec::new(),
            None => vec![Record { time: clock(), told: Told::Down }],
            Some(life) => {
                let (_, queue) = life.watcher.get_or_insert_with(|| {
                    let (filled, emptied) = Queue::ends_with(clock, QUEUE_BYTES);
                    let mut recorder = Recorder::new(filled, life.number).with_calls();
                    recorder.begin(View::new(&life.raft, &life.store, life.durable));
                    (recorder, emptied)
                });
                decode(&mut queue.take()).expect("they are records")
            }
        };
        self.merger.push(id, records);
    }

    /// One ms of a server.
    fn serve(&mut self, id: NodeId) {
        let (now, is_written) = (self.now, self.rng.chance(250));
        let machine = self.machine(id);
        let Some(life) = &mut machine.life else { return machine.inbox.clear() };
        if now < machine.frozen {
            return;
        }
        let mut inputs = vec![Input::Tick { elapsed: 1 }];
        if let Some((number, write)) = life.writes.pop_front_if(|_| is_written) {
            machine.disk.apply(&write);
            inputs.push(Input::Persisted(number));
        }
        inputs.extend(machine.inbox.drain(..).map(Input::Receive));
        for input in inputs {
            self.step(id, input);
        }
        if let Some(input) = self.request(id) {
            self.step(id, input);
        }
    }

    /// What a client, an operator or the store wants of a server now.
    fn request(&mut self, id: NodeId) -> Option<Input<Proposal>> {
        self.tickets += 1;
        let (ticket, key) = (self.tickets, format!("k{}", self.rng.below(4)).into());
        let voters = (1..=SERVERS).filter(|_| self.rng.chance(750)).map(NodeId).collect();
        let choice = self.rng.below(600);
        let life = self.machine(id).life.as_mut()?;
        let command = match (choice, life.raft.is_leader()) {
            (0, true) => return Some(Input::ChangeMembership(Change { voters, learners: vec![] })),
            (1, _) => {
                let data = serde_json::to_vec(&life.store[0].iter().collect::<Vec<_>>()).ok()?;
                return Some(Input::Compact { up_to: life.raft.last_applied(), data: data.into() });
            }
            (2..12, _) => Command::get(key),
            (12..50, true) => Command::Put { key, value: format!("{ticket},").into() },
            (50..60, true) => Command::Append { key, value: format!("{ticket},").into() },
            (60..63, true) => Command::Delete { key },
            _ => return None,
        };
        let call = Call::new(command);
        life.watcher.iter_mut().for_each(|(recorder, _)| recorder.called(ticket, &call));
        if call.is_read() {
            life.reads.insert(ticket, (call.command, None));
            return Some(Input::Read { id: ReadId(ticket), kind: ReadKind::Index });
        }
        Some(Input::Propose(Proposal::Write(Arc::new(call))))
    }

    fn step(&mut self, id: NodeId, input: Input<Proposal>) {
        let ticket = self.tickets;
        let Some(life) = &mut self.machine(id).life else { return };
        for envelope in life.step(input, ticket) {
            let cut_until = self.machine(id).isolated.max(self.machine(envelope.to).isolated);
            if cut_until <= self.now && !self.once_in(100) {
                self.machine(envelope.to).inbox.push_back(envelope);
            }
        }
    }
}

impl Life {
    /// Returns the messages that leave.
    fn step(&mut self, input: Input<Proposal>, ticket: u64) -> Vec<Envelope<Proposal>> {
        if let Input::Persisted(write) = input {
            self.durable = write;
        }
        let (mut effects, mut done) = (Effects::new(), Vec::new());
        self.raft.step(input.clone(), &mut effects);
        for effect in effects.as_slice().iter().cloned() {
            let store = Arc::make_mut(&mut self.store[0]);
            match effect {
                Effect::Persist { id, write } => self.writes.push_back((id, write)),
                Effect::Send { after, envelope } => self.held.push((after, envelope)),
                Effect::Apply { id, payload: Payload::Command(proposal) } => {
                    let answer = store.execute(proposal.command().expect("it is a write"));
                    let waiting = self.proposed.iter().find(|(entry, _)| *entry == id);
                    done.extend(waiting.map(|(_, ticket)| (*ticket, answer, id.index)));
                }
                Effect::Restore(snapshot) => *store = store_of(&snapshot.data),
                Effect::Proposed(entry) => self.proposed.extend(entry.map(|it| (it, ticket))),
                Effect::ReadReady { id, index } => {
                    self.reads.entry(id.0).and_modify(|read| read.1 = Some(index));
                }
                Effect::Apply { .. }
                | Effect::ReadRefused { .. }
                | Effect::ChangeAccepted(_)
                | Effect::Event(_) => {}
            }
        }
        let applied = self.raft.last_applied();
        let ready =
            self.reads.extract_if(.., |_, (_, index)| index.is_some_and(|it| it <= applied));
        done.extend(ready.map(|(ticket, (get, _))| {
            let value = self.store[0].get(get.key());
            (ticket, value.map_or(Answer::NoKey, |it| Answer::Value(it.into())), applied)
        }));
        if let Some((recorder, _)) = &mut self.watcher {
            recorder.step(
                View::new(&self.raft, &self.store, self.durable),
                &[input],
                effects.as_slice(),
            );
            for (ticket, answer, index) in done {
                recorder.returned(ticket, &Ok(Done::new(answer, 0, index)));
            }
        }
        self.held.extract_if(.., |(after, _)| *after <= self.durable).map(|(_, it)| it).collect()
    }
}

fn store_of(snapshot: &[u8]) -> Store {
    let (mut store, pairs) = (Store::default(), serde_json::from_slice(snapshot));
    let pairs: Vec<(String, String)> = pairs.expect("it is a snapshot");
    for (key, value) in pairs {
        store.restore(&key.into(), value.into(), 1);
    }
    store
}
