//! The course's network: the messages under way, their delays and their losses.

use super::chain::Chain;
use super::failure::{self, Failure, Result, ensure};
use super::links::Links;
use super::message::RpcKind;
use super::output::ClientReply;
use kvraft_engine::kv::Op;
use kvraft_engine::rng::Rng;
use kvraft_sim::course::cluster::Reliability;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum number of messages under way.
const MESSAGES_MAX: usize = 20_000;
/// The maximum size of all messages under way.
const BYTES_MAX: usize = 64 << 20;
/// The maximum number of messages that stand still. Further ones for a frozen server are lost, as
/// when the buffer of a socket is full.
const STOPPED_MAX: usize = 2000;

/// A request from one server to another.
#[derive(Clone)]
pub struct RpcCall {
    pub from: u32,
    /// The sender's life. A later life does not get the response.
    pub life: u32,
    pub to: u32,
    pub kind: Option<RpcKind>,
    /// The number of its first copy in the trace. A later request has a higher one.
    pub sent: u64,
    /// Its term; 0 for a kind of the node's own.
    pub term: u64,
    /// The index of the entry that it refers to; 0 for a kind of the node's own.
    pub last: u64,
    pub has_entries: bool,
    pub json: Rc<str>,
    /// The requests that have led to it, and itself.
    pub chain: Chain,
}

impl RpcCall {
    pub fn name(&self) -> &'static str {
        self.kind.map_or("request", RpcKind::name)
    }
}

pub enum Cargo {
    Message(RpcCall),
    Response(RpcCall, String),
    Request { to: u32, request: Op },
    Reply { from: u32, reply: ClientReply },
}

impl Cargo {
    /// Whether it is on its way back to a caller.
    pub fn is_back(&self) -> bool {
        matches!(self, Self::Response(..) | Self::Reply { .. })
    }

    /// The server that it leaves; none for a client.
    pub fn sender(&self) -> Option<u32> {
        match self {
            Self::Message(call) => Some(call.from),
            Self::Response(call, _) => Some(call.to),
            Self::Request { .. } => None,
            Self::Reply { from, .. } => Some(*from),
        }
    }

    /// The server that it goes to; none for a client.
    pub fn receiver(&self) -> Option<u32> {
        match self {
            Self::Message(call) => Some(call.to),
            Self::Response(call, _) => Some(call.from),
            Self::Request { to, .. } => Some(*to),
            Self::Reply { .. } => None,
        }
    }

    pub fn kind(&self) -> Option<RpcKind> {
        match self {
            Self::Message(call) | Self::Response(call, _) => call.kind,
            Self::Request { .. } | Self::Reply { .. } => None,
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Message(call) => call.json.len(),
            Self::Response(call, response) => call.json.len() + response.len(),
            Self::Request { .. } | Self::Reply { .. } => 0,
        }
    }
}

pub struct Flight {
    /// The number of the request in the trace.
    pub id: u64,
    pub cargo: Cargo,
    pub fate: Fate,
}

pub struct Fate {
    /// The time that a message takes, in ms. At least 1, so that no exchange can keep time from passing.
    pub delay: u64,
    /// The further time for which the course's network holds a response.
    pub held: u64,
    pub is_lost: bool,
    /// The decision whose effect ends when the message arrives.
    pub decision: Option<u64>,
}

impl Fate {
    pub fn plain(delay: u64, is_linked: bool) -> Self {
        Self { delay, held: 0, is_lost: !is_linked, decision: None }
    }
}

/// Why a message stands still.
#[derive(Clone, Copy)]
pub enum Stop {
    /// A person holds it, this number of ms before its arrival.
    Held(u64),
    /// Its receiver is frozen. It was due at this time.
    Overdue(u64),
}

pub struct Network {
    rng: Rng,
    /// The delays and losses that a person has chosen; none in a test or a hunt.
    pub links: Option<Links>,
    /// The messages that stand still, by their request's number.
    stopped: BTreeMap<u64, (Stop, Flight)>,
    /// On the reliable network, a message takes 1 to 5 ms.
    pub reliability: Reliability,
    /// The messages by their arrival and their request's number, which is under way once at a time.
    flights: BTreeMap<(u64, u64), Flight>,
    /// The size of all `flights`.
    bytes: usize,
    /// The latest arrival from one server at another. A reliable network keeps their order.
    arrivals: BTreeMap<(u32, u32), u64>,
}

impl Network {
    pub fn new(rng: Rng) -> Self {
        Self {
            rng,
            links: None,
            stopped: BTreeMap::new(),
            reliability: Reliability::Reliable,
            flights: BTreeMap::new(),
            bytes: 0,
            arrivals: BTreeMap::new(),
        }
    }

    /// What the network does to a message.
    pub fn roll(&mut self, now: u64, cargo: &Cargo, is_linked: bool) -> Fate {
        if let Some(links) = &self.links {
            let link = links.of(cargo.sender().zip(cargo.receiver()));
            let delay = self.rng.between(link.delay.0, link.delay.1);
            return Fate::plain(delay, is_linked && !self.rng.chance(link.loss));
        }
        let is_unreliable = self.reliability != Reliability::Reliable;
        let delay = self.rng.between(1, if is_unreliable { 26 } else { 5 });
        let mut fate = Fate::plain(delay, is_linked);
        if self.may_be_late(cargo) && self.rng.chance(667) {
            let most = self.rng.below(2000);
            fate.held = 200 + self.rng.between(0, most);
        }
        if let Cargo::Message(call) = cargo
            && !is_unreliable
        {
            let latest = self.arrivals.entry((call.from, call.to)).or_default();
            *latest = (now + delay).max(*latest);
            fate.delay = *latest - now;
        }
        fate.is_lost = fate.is_lost || (is_unreliable && self.rng.chance(100));
        fate
    }

    pub fn may_be_late(&self, cargo: &Cargo) -> bool {
        self.reliability == Reliability::LateResponses && matches!(cargo, Cargo::Response(..))
    }

    pub fn send(&mut self, now: u64, flight: Flight) {
        self.send_for(now + flight.fate.delay + flight.fate.held, flight);
    }

    /// Sends a message so that it is due at a time.
    pub fn send_for(&mut self, due: u64, flight: Flight) {
        self.bytes += flight.cargo.bytes();
        self.flights.insert((due, flight.id), flight);
    }

    pub fn check_load(&self) -> Result {
        ensure(self.flights.len() <= MESSAGES_MAX && self.bytes <= BYTES_MAX, || {
            Failure::new(failure::NETWORK_FULL)
                .with("most", &MESSAGES_MAX)
                .with("bytes", &BYTES_MAX)
        })
    }

    pub fn next_arrival(&self) -> Option<u64> {
        self.flights.first_key_value().map(|((arrival, _), _)| *arrival)
    }

    pub fn last_arrival(&self) -> Option<u64> {
        self.flights.last_key_value().map(|((arrival, _), _)| *arrival)
    }

    /// Takes out the next message, with the time at which it is due.
    pub fn take(&mut self) -> Option<(u64, Flight)> {
        let ((due, _), flight) = self.flights.pop_first()?;
        self.bytes -= flight.cargo.bytes();
        Some((due, flight))
    }

    /// The messages that move, each with the time at which it is due.
    pub fn moving(&self) -> impl Iterator<Item = (u64, &Flight)> {
        self.flights.iter().map(|((due, _), flight)| (*due, flight))
    }

    /// A message by its request's number, and whether a person holds it.
    pub fn find(&self, id: u64) -> Option<(&Flight, bool)> {
        let stopped = self.stopped.get(&id);
        let stopped = stopped.map(|(stop, flight)| (flight, matches!(stop, Stop::Held(_))));
        stopped.or_else(|| Some((self.flights.values().find(|flight| flight.id == id)?, false)))
    }

    /// Takes out a message, with the number of ms that it still needs.
    pub fn remove(&mut self, now: u64, id: u64) -> Option<(u64, Flight)> {
        if let Some((stop, flight)) = self.stopped.remove(&id) {
            return Some((if let Stop::Held(left) = stop { left } else { 0 }, flight));
        }
        let key = *self.flights.keys().find(|(_, own)| *own == id)?;
        let flight = self.flights.remove(&key)?;
        self.bytes -= flight.cargo.bytes();
        Some((key.0.saturating_sub(now), flight))
    }

    pub fn has_room_to_wait(&self) -> bool {
        self.stopped.len() < STOPPED_MAX
    }

    pub fn stop(&mut self, stop: Stop, flight: Flight) {
        self.stopped.insert(flight.id, (stop, flight));
    }

    /// Lets the messages go on that have waited for a frozen server.
    pub fn wake(&mut self, server: u32) {
        for (id, (stop, flight)) in std::mem::take(&mut self.stopped) {
            match stop {
                Stop::Overdue(due) if flight.cargo.receiver() == Some(server) => {
                    self.send_for(due, flight);
                }
                Stop::Overdue(_) | Stop::Held(_) => drop(self.stopped.insert(id, (stop, flight))),
            }
        }
    }
}
