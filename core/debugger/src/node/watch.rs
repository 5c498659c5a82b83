//! What a hunt notices while the world runs: the moments at which it aims, and the situations that
//! it has reached.

use super::failure::{self, Failure};
use super::message::RpcKind;
use super::network::RpcCall;
use super::words;
use super::world::NodeWorld;
use kvraft_engine::sentence::Word;
use kvraft_sim::course::cluster::Cluster;
use serde_json::json;

impl NodeWorld<'_> {
    pub fn reach(&mut self, situation: &'static Word, is_reached: bool) {
        let is_new = || self.reached.iter().all(|known| known.code != situation.code);
        if is_reached && self.mix.is_some() && is_new() {
            self.reached.push(situation);
        }
    }

    /// Notes that a server has just done something that a fault should follow.
    pub fn expose(&mut self, server: u32) {
        if self.mix.as_ref().is_some_and(|mix| mix.aim > 0) && !self.exposed.contains(&server) {
            self.exposed.push(server);
        }
    }

    pub fn see_election(&mut self, server: u32) {
        if self.decisions.is_some() {
            let step = json!({ "s": server, "term": self.term(server) });
            self.trace.step(self.now, "leader", step);
        }
        self.elections += 1;
        self.reach(words::NEW_LEADER, self.elections > 1);
        self.reach(words::OLD_LEADER, self.leaders().len() > 1);
        self.expose(server);
    }

    /// Tells of entries that should have gone with a snapshot (Figure 13, rule 7). The judges cannot
    /// see that, because a trace has no term of a snapshot. The run goes on, and may show damage.
    pub fn see_write(&mut self, server: u32) {
        let saved = &self.machine(server).saved;
        if let (Some(snapshot), Some(first)) = (&saved.snapshot, saved.entries().first())
            && first.term < snapshot.term
            && self.mix.is_some()
        {
            let broken = Failure::new(failure::STALE_TAIL).with("old", &first.term);
            let broken = broken.with("term", &snapshot.term).of(server);
            self.trace.finding(self.now, broken.code, false, &broken);
        }
    }

    pub fn see_request(&mut self, call: &RpcCall) {
        let (Some(kind), Some(_)) = (call.kind, &self.mix) else { return };
        let is_current = call.term >= self.term(call.to);
        self.reach(words::OLD_REQUEST, !is_current);
        if is_current && kind == RpcKind::Snapshot {
            self.reach(words::INSTALL, true);
            self.reach(words::OLD_SNAPSHOT, call.last < self.applied(call.to));
        } else if is_current && kind == RpcKind::Append {
            let latest = &mut self.memory_mut(call.to).latest_append;
            let (now, before) = ((call.term, call.sent), *latest);
            *latest = before.max(now);
            self.reach(words::OLD_APPEND, now < before);
        }
    }

    pub fn see_response(&mut self, call: &RpcCall) {
        self.reach(words::OLD_RESPONSE, call.kind.is_some() && call.term < self.term(call.from));
    }

    /// The servers that take themselves for leaders, that of the latest term first.
    pub fn leaders(&self) -> Vec<u32> {
        let mut leaders: Vec<u32> = self.all().filter(|server| self.is_leader(*server)).collect();
        leaders.sort_by_key(|server| std::cmp::Reverse(self.term(*server)));
        leaders
    }
}
