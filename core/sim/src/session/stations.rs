//! The stations of one call: the decisions about it, from the Clerk through the servers and back.

mod copies;

use super::Session;
use super::reader::Walk;
use super::run::{Place, Run};
use crate::sim::{Address, Decision, World};
use copies::Copies;
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{ClientId, EntryId, NodeId, RequestNumber};

/// The most stations, and steps of the run, for which a call is followed.
const STATIONS_MAX: usize = 20_000;
const STEPS_MAX: usize = 2_000_000;
/// The same beyond the furthest place seen, where a call may never return.
const STATIONS_AHEAD: usize = 200;
const STEPS_AHEAD: usize = 30_000;
/// The most steps after a call's return in which its followers are awaited. One may be isolated.
const STEPS_AFTER: usize = 5_000;

/// A decision about a call. Stations of the same step have the same places.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Station {
    /// The decision.
    pub decision: Decision,
    /// The number of events before its step.
    pub before: u64,
    /// The place after its step. No action is possible between the two.
    pub after: Place,
}

impl Session {
    /// The stations of a call in this branch. Beyond the furthest place seen, they are what happens
    /// unless somebody acts. Empty if there is no such call, or if its start is out of reach.
    #[doc(hidden)]
    pub fn stations(&self, client: ClientId, number: RequestNumber) -> Vec<Station> {
        self.follow(client, number, None)
    }

    /// The same, and what each follower does with the call's entry: it appends, writes, confirms
    /// and executes it. So these stations may go on after the call has returned.
    #[doc(hidden)]
    pub fn stations_with_followers(&self, client: ClientId, number: RequestNumber) -> Vec<Station> {
        self.follow(client, number, Some(Copies::default()))
    }

    fn follow(
        &self,
        client: ClientId,
        number: RequestNumber,
        mut copies: Option<Copies>,
    ) -> Vec<Station> {
        let is_before = |run: &Run| {
            run.world.client(client).is_some_and(|one| one.clerk().last_number() < number)
        };
        let Some(run) = self.keyframes.last_of(&self.branches, self.current, &is_before) else {
            return Vec::new();
        };
        let mut walk = Walk { branch: self.current, run: run.clone() };
        let mut call =
            Call { client, number, asked: None, entries: Vec::new(), is_applying: false };
        let (mut stations, mut steps) = (Vec::new(), 0);
        walk.run.world.take_decisions();
        let (mut stations_max, mut steps_max) = (STATIONS_MAX, STEPS_MAX);
        let mut has_returned = false;
        while stations.len() < stations_max && steps < steps_max {
            let before = walk.run.place().events;
            if walk.step(&self.branches, Place::END).is_none() {
                break;
            }
            let after = walk.run.place();
            let is_ahead = self.branch().end < after;
            if is_ahead {
                stations_max = stations_max.min(stations.len() + STATIONS_AHEAD);
                steps_max = steps_max.min(steps + STEPS_AHEAD);
            }
            steps += usize::from(is_ahead || !stations.is_empty());
            let decisions = walk.run.world.take_decisions();
            let world = &walk.run.world;
            for mut decision in decisions {
                let own = if has_returned { None } else { call.station(&decision, world) };
                let is_of_copy = copies.as_mut().is_some_and(|all| all.note(&decision, own, world));
                if own.is_none() && !is_of_copy {
                    continue;
                }
                decision.reason = own.unwrap_or(decision.reason);
                stations.push(Station { decision, before, after });
                if matches!(
                    own,
                    Some(Reason::Returned | Reason::SessionLost | Reason::GaveUp { .. })
                ) {
                    has_returned = true;
                    steps_max = steps_max.min(steps + STEPS_AFTER);
                }
            }
            if has_returned && copies.as_ref().is_none_or(|all| all.are_applied(world)) {
                break;
            }
        }
        stations
    }
}

/// What is known about the call so far.
struct Call {
    client: ClientId,
    number: RequestNumber,
    /// The server that the Clerk has asked last; none before the call.
    asked: Option<Address>,
    /// The entries with its request that may still be committed.
    entries: Vec<Proposal>,
    /// Whether the entry that was applied last is a station.
    is_applying: bool,
}

struct Proposal {
    server: NodeId,
    id: EntryId,
    /// Whether the disk of that server has had it.
    is_durable: bool,
}

impl Call {
    /// The reason of a decision, if that is a station. `world` is as after the step.
    ///
    /// Of the servers that commit and apply an entry, only leaders and the server that has proposed
    /// it count. `Copies` has the followers.
    #[expect(clippy::wildcard_enum_match_arm, reason = "most reasons name their call")]
    fn station(&mut self, decision: &Decision, world: &World) -> Option<Reason> {
        let Decision { party, reason, call, to, .. } = *decision;
        let opens_session = self.asked.is_some() && call == Some((self.client, RequestNumber(0)));
        let is_own = opens_session || call == Some((self.client, self.number));
        if is_own {
            self.asked = to.or(self.asked);
        }
        self.asked?;
        let Address::Server(server) = party else { return is_own.then_some(reason) };
        let node = world.node(server)?;
        let is_involved =
            self.asked == Some(party) || self.entries.iter().any(|one| one.server == server);
        let counts = |one: &Proposal| one.server == server || node.raft().is_leader();
        let is_station = match reason {
            Reason::Started { index, term } if is_own => {
                self.entries.push(Proposal {
                    server,
                    id: EntryId { index, term },
                    is_durable: false,
                });
                true
            }
            Reason::Persisted { index, .. } => {
                let is_new = |one: &Proposal| {
                    one.server == server && !one.is_durable && one.id.index <= index
                };
                let one = self.entries.iter_mut().find(|one| is_new(one))?;
                one.is_durable = true;
                node.disk().holds(one.id)
            }
            Reason::Committed { first, index, .. }
            | Reason::CommittedJointly { first, index, .. }
            | Reason::LearnsCommit { first, index, .. } => {
                // A snapshot may have taken the entry in the same step.
                let holds = |id: EntryId| {
                    node.raft().log().term_at(id.index).is_none_or(|term| term == id.term)
                };
                self.entries.iter().any(|one| {
                    counts(one) && (first..=index).contains(&one.id.index) && holds(one.id)
                })
            }
            Reason::Truncated { first, index } => self
                .entries
                .iter()
                .any(|one| one.server == server && (first..=index).contains(&one.id.index)),
            Reason::Applied { index, term } => {
                self.is_applying =
                    self.entries.iter().any(|one| counts(one) && one.id == EntryId { index, term });
                let is_replaced = |one: &Proposal| one.id.index == index && one.id.term != term;
                if let Some(at) = self.entries.iter().position(is_replaced) {
                    let own = self.entries.swap_remove(at).id.term;
                    return Some(Reason::IndexReused { index, term, own });
                }
                self.is_applying
            }
            Reason::Executed { .. }
            | Reason::ExecutedUnchecked { .. }
            | Reason::Duplicate { .. } => self.is_applying,
            Reason::NoSession => is_own && (self.is_applying || decision.reply.is_some()),
            Reason::Crashed | Reason::Restarted { .. } | Reason::QuorumLost => is_involved,
            Reason::BecameLeader { .. } => true,
            _ => is_own,
        };
        is_station.then_some(reason)
    }
}

#[cfg(test)]
mod tests;
