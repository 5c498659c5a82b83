//! What happens to a message: on the course's network, on that network with some faults switched
//! off, in a hunt, or live.

use super::decisions::Topic;
use super::mix::{Mix, one_of};
use super::network::{Cargo, Fate, Flight, RpcCall};
use super::world::NodeWorld;
use crate::hunt::Fault;
use kvraft_engine::rng::Rng;
use kvraft_sim::course::cluster::Reliability;
use serde_json::json;

/// The longest time that a request takes on the course's network, in ms.
const DELAY_MAX: u64 = 26;

impl NodeWorld<'_> {
    /// Sends a message on its way. `id` is the number of its request in the trace, whose last line
    /// tells that it leaves.
    pub fn post(&mut self, id: u64, cargo: Cargo) {
        let is_linked = self.can_carry(&cargo);
        let mut fate = match &self.mix {
            Some(Mix { latency, .. }) => Fate::plain(*latency, is_linked),
            None => self.network.roll(self.now, &cargo, is_linked),
        };
        if is_linked && self.mix.is_some() {
            self.harass(&cargo, &mut fate);
        } else if is_linked && self.network.reliability != Reliability::Reliable {
            self.revise(&cargo, &mut fate);
        }
        if self.is_live() {
            self.trace.add(format_args!(r#""due":{}"#, self.now + fate.delay));
        }
        self.network.send(self.now, Flight { id, cargo, fate });
    }

    /// Gives a message at most one of the hunt's faults.
    fn harass(&mut self, cargo: &Cargo, fate: &mut Fate) {
        let Some(first) = self.next_message(cargo) else { return };
        let faults: &[Fault] = if cargo.is_back() {
            &[Fault::Loss, Fault::LateResponse]
        } else {
            &[Fault::Loss, Fault::LateRequest, Fault::Delay]
        };
        let (Some(mix), Some(decisions)) = (&self.mix, &self.decisions) else { return };
        let rolled = |&fault: &Fault| {
            Some((fault, decisions.roll(first + fault as u64, mix.rate_for(fault, cargo.kind()))?))
        };
        let Some((fault, mut dice)) = faults.iter().find_map(rolled) else { return };
        let number = first + fault as u64;
        if fault == Fault::Loss {
            fate.is_lost = true;
        } else {
            (fate.delay, fate.decision) = (delay(fault, fate.delay, &mut dice), Some(number));
        }
        self.trace_fault(number, fault, cargo, (!fate.is_lost).then_some(fate.delay));
    }

    /// Makes the losses and late responses of the course's network decisions. Its dice are one
    /// stream, which shifts when one is switched off. So a list decides by itself, without them.
    fn revise(&mut self, cargo: &Cargo, fate: &mut Fate) {
        let Some(first) = self.next_message(cargo) else { return };
        let Some(decisions) = &self.decisions else { return };
        let [loss, late] = [Fault::Loss, Fault::LateResponse].map(|fault| first + fault as u64);
        fate.is_lost = decisions.is_listed(loss).unwrap_or(fate.is_lost);
        let may_be_late = self.network.may_be_late(cargo) && !fate.is_lost;
        if fate.is_lost {
            self.trace_fault(loss, Fault::Loss, cargo, None);
        } else if may_be_late && decisions.is_listed(late).unwrap_or(fate.held > 0) {
            if fate.held == 0 {
                fate.held = delay(Fault::LateResponse, 0, &mut decisions.dice(late));
            }
            fate.decision = Some(late);
            self.trace_fault(late, Fault::LateResponse, cargo, Some(fate.delay + fate.held));
        } else {
            fate.held = 0;
        }
    }

    /// The fate of a second copy of a request, if the hunt makes one.
    pub fn duplicate(&mut self, call: &RpcCall) -> Option<Fate> {
        let mix = self.mix.as_ref()?;
        let (latency, rate) = (mix.latency, mix.rate_for(Fault::Duplicate, call.kind));
        let cargo = Some(Cargo::Message(call.clone())).filter(|cargo| self.can_carry(cargo))?;
        let (number, mut dice) =
            self.decide(Topic::Fault(Fault::Duplicate), place_of(&cargo), rate)?;
        let delay = delay(Fault::Duplicate, latency, &mut dice);
        self.trace_fault(number, Fault::Duplicate, &cargo, Some(delay));
        Some(Fate { decision: Some(number), ..Fate::plain(delay, true) })
    }

    fn next_message(&mut self, cargo: &Cargo) -> Option<u64> {
        Some(self.decisions.as_mut()?.next_message(place_of(cargo), self.now))
    }

    fn trace_fault(&mut self, number: u64, fault: Fault, cargo: &Cargo, ms: Option<u64>) {
        let mut members = match cargo {
            Cargo::Message(call) | Cargo::Response(call, _) => {
                json!({ "s": call.from, "to": call.to, "rpc": call.name() })
            }
            Cargo::Request { to, request } => {
                json!({ "client": request.client.0, "to": to, "rpc": "request" })
            }
            Cargo::Reply { from, reply } => {
                json!({ "client": reply.client, "to": from, "rpc": "request" })
            }
        };
        if cargo.is_back() {
            members["reply"] = true.into();
        }
        if let Some(ms) = ms {
            members["ms"] = ms.into();
        }
        self.trace.decision(self.now, number, fault.name(), members);
    }
}

/// The time that a message with a fault takes, in ms. Short ones are more likely.
fn delay(fault: Fault, latency: u64, dice: &mut Rng) -> u64 {
    let (least, most) = if fault == Fault::Delay {
        (latency + 1, DELAY_MAX)
    } else if fault == Fault::LateResponse {
        (200, dice.between(200, 2200))
    } else if fault == Fault::LateRequest {
        (DELAY_MAX + 1, one_of(dice, &[200, 1000, 3000]))
    } else {
        (latency, one_of(dice, &[DELAY_MAX, 300, 3000]))
    };
    dice.between(least, most)
}

/// The link and the direction of a message, as a number. No test has more than 7 servers and 20 clients.
fn place_of(cargo: &Cargo) -> u32 {
    let (caller, server) = match cargo {
        Cargo::Message(call) | Cargo::Response(call, _) => (call.from, call.to),
        Cargo::Request { to, request } => (8 + request.client.0, *to),
        Cargo::Reply { from, reply } => (8 + reply.client, *from),
    };
    (caller % 128 * 8 + server % 8) * 2 + u32::from(cargo.is_back())
}
