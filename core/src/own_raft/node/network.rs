//! The course's network: the messages under way, their delays and their losses.

use super::failure::{self, Failure, Result, ensure};
use super::message::RpcKind;
use super::output::ClientReply;
use crate::course::cluster::Reliability;
use crate::kv::Op;
use crate::rng::Rng;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum number of messages under way.
const MESSAGES_MAX: usize = 20_000;
/// The maximum size of all messages under way.
const BYTES_MAX: usize = 64 << 20;

/// A request from one server to another.
#[derive(Clone)]
pub struct RpcCall {
    pub from: u32,
    /// The sender's life. A later life does not get the response.
    pub life: u32,
    pub to: u32,
    pub kind: Option<RpcKind>,
    pub json: Rc<str>,
}

pub enum Cargo {
    Message(RpcCall),
    Response(RpcCall, String),
    Request { to: u32, request: Op },
    Reply { from: u32, reply: ClientReply },
}

impl Cargo {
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
    pub is_lost: bool,
}

pub struct Network {
    rng: Rng,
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
        let (flights, arrivals) = (BTreeMap::new(), BTreeMap::new());
        Self { rng, reliability: Reliability::Reliable, flights, bytes: 0, arrivals }
    }

    /// Sends a message. It takes at least 1 ms, so that no exchange can keep time from passing.
    pub fn send(&mut self, now: u64, id: u64, cargo: Cargo, is_linked: bool) {
        let is_unreliable = self.reliability != Reliability::Reliable;
        let mut arrival = now + self.rng.between(1, if is_unreliable { 26 } else { 5 });
        if self.reliability == Reliability::LateResponses
            && matches!(cargo, Cargo::Response(..))
            && self.rng.chance(667)
        {
            let most = self.rng.below(2000);
            arrival += 200 + self.rng.between(0, most);
        }
        if let Cargo::Message(call) = &cargo
            && !is_unreliable
        {
            let latest = self.arrivals.entry((call.from, call.to)).or_default();
            arrival = arrival.max(*latest);
            *latest = arrival;
        }
        let is_lost = !is_linked || (is_unreliable && self.rng.chance(100));
        self.bytes += cargo.bytes();
        self.flights.insert((arrival, id), Flight { id, cargo, is_lost });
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

    pub fn take(&mut self) -> Option<Flight> {
        let (_, flight) = self.flights.pop_first()?;
        self.bytes -= flight.cargo.bytes();
        Some(flight)
    }
}
