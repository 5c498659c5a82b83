//! The state of a run, and its time. `exchange.rs` talks to the nodes, `clients.rs` moves the clients,
//! and `on_nodes.rs` runs the course's tests on it.

use super::disk::Saved;
use super::failure::Result;
use super::ledger::Ledger;
use super::network::{Cargo, Flight, Network};
use super::nodes::Nodes;
use super::output::Shown;
use super::trace::Trace;
use crate::course::cluster::Traffic;
use crate::kv::{Clerk, Op, Text};
use crate::rng::Rng;
use std::collections::BTreeMap;
use std::ops::Range;

/// What the world knows of one server.
#[derive(Default)]
pub struct Machine {
    /// The number of its starts.
    pub life: u32,
    /// Servers on the same side reach each other. None while it is disconnected.
    pub side: Option<u32>,
    pub saved: Saved,
    pub memory: Memory,
}

/// The part of a machine that a crash clears.
#[derive(Default)]
pub struct Memory {
    pub is_up: bool,
    /// The time at which its timer expires.
    pub timer: Option<u64>,
    /// The variables as it has last shown them.
    pub state: Option<Shown>,
    /// The last index that it has applied. Never above the ledger's last.
    pub applied: u64,
    /// The index of a snapshot that the service has made, until the node is told.
    pub snapshot_due: Option<u64>,
    /// The requests that the world's service has started here, by their indexes.
    pub started: BTreeMap<u64, Op>,
    /// Each client's latest request without a reply: its own number, and its number in the trace.
    pub asked: BTreeMap<u32, (u64, u64)>,
}

/// A client of the key/value service.
pub struct Caller {
    pub clerk: Clerk,
    /// The time up to which the Clerk's clock has advanced.
    pub clock: u64,
    /// The side whose servers it reaches; none for all servers.
    pub side: Option<u32>,
    /// The call under way, and its time.
    pub call: Option<(Op, u64)>,
    /// The value that its last call has read.
    pub read: Option<Text>,
}

pub struct NodeWorld<'a> {
    pub nodes: &'a mut dyn Nodes,
    /// The virtual time in ms.
    pub now: u64,
    /// The number of lines that nodes were given.
    pub lines: u64,
    pub servers: u32,
    pub machines: Vec<Machine>,
    pub callers: Vec<Caller>,
    pub network: Network,
    pub ledger: Ledger,
    pub trace: Trace,
    /// The traffic between servers.
    pub traffic: Traffic,
    /// The number of entries between two snapshots; none in a test without snapshots.
    pub snapshot_every: Option<u64>,
    /// The nodes' random numbers.
    pub dice: Rng,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Due {
    Timer(u32),
    Retry(u32),
    Arrival,
}

impl<'a> NodeWorld<'a> {
    /// A world whose servers are connected, and not started yet.
    pub fn new(nodes: &'a mut dyn Nodes, servers: u32, seed: u64) -> Self {
        let rng = Rng::new(seed);
        Self {
            nodes,
            now: 0,
            lines: 0,
            servers,
            machines: (0..servers)
                .map(|_| Machine { side: Some(0), ..Machine::default() })
                .collect(),
            callers: Vec::new(),
            network: Network::new(rng.fork(1)),
            ledger: Ledger::default(),
            trace: Trace::default(),
            traffic: Traffic::default(),
            snapshot_every: None,
            dice: rng.fork(2),
        }
    }

    pub fn all(&self) -> Range<u32> {
        0..self.servers
    }

    pub fn machine(&self, server: u32) -> &Machine {
        &self.machines[server as usize]
    }

    pub fn machine_mut(&mut self, server: u32) -> &mut Machine {
        &mut self.machines[server as usize]
    }

    pub fn memory(&self, server: u32) -> &Memory {
        &self.machine(server).memory
    }

    pub fn memory_mut(&mut self, server: u32) -> &mut Memory {
        &mut self.machine_mut(server).memory
    }

    pub fn are_linked(&self, one: u32, other: u32) -> bool {
        let side = self.machine(one).side;
        side.is_some() && side == self.machine(other).side
    }

    /// Whether a message has a way, and a receiver. It needs both when it leaves and when it arrives.
    fn can_carry(&self, cargo: &Cargo) -> bool {
        let reaches = |client: u32, server| {
            let side = self.callers[client as usize].side;
            side.is_none() || side == self.machine(server).side
        };
        match cargo {
            Cargo::Message(call) => {
                self.are_linked(call.from, call.to) && self.memory(call.to).is_up
            }
            Cargo::Response(call, _) => {
                let caller = self.machine(call.from);
                self.are_linked(call.from, call.to)
                    && caller.memory.is_up
                    && caller.life == call.life
            }
            Cargo::Request { to, request } => {
                reaches(request.client.0, *to) && self.memory(*to).is_up
            }
            Cargo::Reply { from, reply } => reaches(reply.client, *from),
        }
    }

    pub fn post(&mut self, id: u64, cargo: Cargo) {
        let is_linked = self.can_carry(&cargo);
        self.network.send(self.now, id, cargo, is_linked);
    }

    /// Handles the next event. Without one until `end`, goes there and returns false.
    pub fn handle_next(&mut self, end: u64) -> Result<bool> {
        let timers =
            self.all().filter_map(|server| Some((self.memory(server).timer?, Due::Timer(server))));
        let retries = self.callers.iter().filter_map(|Caller { clerk, clock, .. }| {
            Some((clock + clerk.timer()?, Due::Retry(clerk.id().0)))
        });
        let arrival = self.network.next_arrival().map(|time| (time, Due::Arrival));
        let next = timers.chain(retries).chain(arrival).min();
        let Some((time, due)) = next.filter(|(time, _)| *time <= end) else {
            self.now = end;
            return Ok(false);
        };
        self.now = time;
        match due {
            Due::Timer(server) => self.expire_timer(server)?,
            Due::Retry(client) => self.step_clerk(client, None),
            Due::Arrival => self.deliver()?,
        }
        Ok(true)
    }

    fn deliver(&mut self) -> Result {
        let Some(Flight { id, cargo, is_lost }) = self.network.take() else { return Ok(()) };
        if is_lost || !self.can_carry(&cargo) {
            self.trace.message(self.now, "lost", id);
            return Ok(());
        }
        let is_back = matches!(cargo, Cargo::Response(..) | Cargo::Reply { .. });
        self.trace.message(self.now, if is_back { "back" } else { "receive" }, id);
        match cargo {
            Cargo::Message(call) => self.deliver_message(id, &call),
            Cargo::Response(call, response) => self.deliver_response(&call, &response),
            Cargo::Request { to, request } => self.deliver_request(id, to, &request),
            Cargo::Reply { from, reply } => {
                self.deliver_reply(from, reply);
                Ok(())
            }
        }
    }
}
