//! The stages that several scenarios have.

use super::play::{Ending, Part, Play, Progress};
use super::words;
use crate::live::orders;
use crate::live::scene::Message;
use kvraft_engine::kv::Command;
use kvraft_sim::sim::MessageAction;

/// The time after which another command is offered, as in the course, in ms.
const RETRY: u64 = 2000;
/// The time that a server gets to act on what it has heard, in ms.
pub const REACTION: u64 = 500;

impl Play<'_> {
    fn put(&mut self, server: u32, key: &str, value: u32) {
        let command = Command::Put { key: key.into(), value: value.to_string().into() };
        self.orders.push(orders::call(1, &command, Some(server)));
    }

    /// The leader of the latest term among these.
    fn leader_of(&self, side: &[Part]) -> Option<u32> {
        let servers = side.iter().map(|part| self.server(*part));
        servers.filter(|server| self.scene.leads(*server)).max_by_key(|one| self.scene.term(*one))
    }

    /// Lets only these talk, until all of them have applied a new command. Their leader gets a part.
    pub fn commit(&mut self, part: Option<Part>, side: &[Part]) -> Progress {
        self.connect(side);
        let highest = side.iter().map(|part| self.scene.term(self.server(*part))).max();
        let is_current = |leader: &u32| Some(self.scene.term(*leader)) == highest;
        let Some(leader) = self.leader_of(side).filter(is_current) else { return Progress::Wait };
        let term = self.scene.term(leader);
        let mut offered = self.memo.first_proposal..self.seen.proposals.len();
        let is_applied =
            |proposal| side.iter().all(|part| self.seen.has_applied(self.server(*part), proposal));
        // With an earlier command, their logs would not be alike yet.
        if term == self.memo.level && offered.next_back().is_some_and(is_applied) {
            if let Some(part) = part {
                self.give(part, leader);
            }
            self.cast.term = term;
            return Progress::Next;
        }
        if term != self.memo.level || self.memo.alarm.is_none_or(|alarm| alarm <= self.now) {
            // A slow Raft needs longer for each further command.
            let tries = (self.seen.proposals.len() - self.memo.first_proposal) as u64;
            (self.memo.level, self.memo.alarm) = (term, Some(self.now + RETRY * (1 + tries)));
            self.cast.commands.0 += 1;
            self.put(leader, "x", self.cast.commands.0);
        }
        Progress::Wait
    }

    /// Lets only these talk, until they have a new leader. It gets the first of the parts that can
    /// win. The next stage begins before its first AppendEntries arrives.
    pub fn elect(&mut self, winners: &[Part], side: &[Part]) -> Progress {
        self.connect(side);
        if self.is_new() {
            let leaders = self.scene.all().filter(|server| self.scene.leads(*server));
            self.cast.term = leaders.map(|one| self.scene.term(one)).fold(self.cast.term, i64::max);
        }
        let leader =
            self.leader_of(side).filter(|leader| self.scene.term(*leader) > self.cast.term);
        let Some(leader) = leader else { return Progress::Wait };
        if !self.has(winners, leader) {
            return Progress::End(Ending::Finding, words::WRONG_WINNER);
        }
        self.give(winners[0], leader);
        self.cast.term = self.scene.term(leader);
        Progress::Next
    }

    /// Whether a part still leads the term that it has won.
    pub fn still_leads(&self, part: Part) -> bool {
        self.scene.leads(self.server(part)) && self.scene.term(self.server(part)) == self.cast.term
    }

    /// Lets a leader reach only these, and gives it commands that the scenario is about.
    pub fn propose(&mut self, leader: Part, count: usize, hearers: &[Part]) -> Progress {
        self.let_speak(leader, hearers);
        for _ in 0..if self.is_new() { count } else { 0 } {
            self.cast.commands.1 += 1;
            self.put(self.server(leader), "y", self.cast.commands.1);
        }
        let accepted = self.memo.first_proposal..self.seen.proposals.len();
        if accepted.len() == count {
            self.cast.proposals.extend(accepted);
            return Progress::Next;
        }
        if self.linger(REACTION) == Progress::Next {
            return Progress::missed(words::NO_START);
        }
        Progress::Wait
    }

    /// The index in messages of one of the scenario's proposals.
    pub fn position(&self, proposal: usize) -> i64 {
        self.seen.proposals[self.cast.proposals[proposal]].position
    }

    /// The number of indexes at which it was applied.
    pub fn times_applied(&self, proposal: usize) -> usize {
        self.seen.times_applied(self.cast.proposals[proposal])
    }

    /// Waits until these have stored the last proposal of a leader.
    pub fn copy_to(&mut self, leader: Part, followers: &[Part]) -> Progress {
        let (term, index) = (self.cast.term, self.position(self.cast.proposals.len() - 1));
        if followers.iter().all(|part| self.seen.has_stored(self.server(*part), term, index)) {
            Progress::Next
        } else {
            self.wait_for(leader)
        }
    }

    /// Waits as long as a part leads.
    pub fn wait_for(&self, leader: Part) -> Progress {
        if self.still_leads(leader) { Progress::Wait } else { Progress::missed(words::DEPOSED) }
    }

    /// Holds a copy of such a request, over two looks. The request itself goes on, because its sender
    /// may wait for the response. Returns whether the copy is held now.
    pub fn hold_copy(&mut self, is_such: impl Fn(&Message<'_>) -> bool) -> bool {
        let is_free = |message: &Message<'_>| !message.is_held && !message.route.is_response;
        let newest = self.scene.messages().into_iter().rfind(|one| is_free(one) && is_such(one));
        let is_copy = std::mem::take(&mut self.memo.is_copying);
        let Some(newest) = newest else { return false };
        if is_copy {
            self.handle(MessageAction::Hold, &newest);
            self.cast.held = Some(newest.number);
        } else {
            self.handle(MessageAction::Copy, &newest);
            self.memo.is_copying = true;
        }
        is_copy
    }

    /// Delivers the held request. It proves something only if its term is still the receiver's.
    pub fn deliver_held(&mut self) -> Progress {
        if self.is_new() {
            let held = self.cast.held.and_then(|number| self.scene.message(number));
            let is_current =
                |one: &Message<'_>| one.request.term == Some(self.scene.term(one.route.callee));
            let Some(held) = held.filter(is_current) else {
                return Progress::missed(words::DEPOSED);
            };
            self.handle(MessageAction::Deliver, &held);
        }
        self.linger(REACTION)
    }
}
