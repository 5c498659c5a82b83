//! Keeps the meaning of a recorded action on another build, where another server may lead and
//! messages have other numbers. On the build that it was recorded on, nothing changes.

use super::error::{LiveError, Result};
use super::offer::servers_in;
use super::plan::Deed;
use super::scene::{Message, Route, Scene};
use super::words;
use kvraft_sim::sim::{Action, MessageAction};
use std::collections::BTreeMap;

/// The longest time that a recorded action waits for its leader or its message, in ms.
pub const PATIENCE: u64 = 5000;

#[derive(Clone, Debug, Default)]
pub struct Refit {
    /// For each recorded server, the one that has its part now. A permutation.
    parts: Vec<u32>,
    /// For each recorded message that an action has named, the one that has its part now.
    messages: BTreeMap<u64, u64>,
}

impl Refit {
    /// The action for this run. `is_late` tells that it can wait no longer for a leader.
    pub fn fit(
        &mut self,
        mut action: Action,
        deed: &Deed,
        scene: Scene<'_>,
        is_late: bool,
    ) -> Result<Action> {
        if self.parts.is_empty() {
            self.parts = scene.all().collect();
        }
        match (deed.leader, scene.leader()) {
            (Some(recorded), Some(leader)) => self.follow(recorded, leader, scene),
            (Some(_), None) if !is_late => return Err(LiveError::new(words::NO_LEADER)),
            (Some(_) | None, _) => {}
        }
        for server in servers_in(&mut action) {
            server.0 = self.part(server.0);
        }
        if let (Action::Message { message, deed: verb }, Some(route)) = (&mut action, deed.message)
        {
            let missing = || LiveError::new(words::NO_SUCH_MESSAGE).with("ms", &PATIENCE);
            let found = self.find(message.0, route, *verb, scene).ok_or_else(missing)?;
            self.messages.insert(message.0, found);
            message.0 = found;
        }
        Ok(action)
    }

    /// The recorded server whose part a server has.
    pub fn recorded(&self, server: u32) -> u32 {
        (0..).zip(&self.parts).find(|(_, part)| **part == server).map_or(server, |(own, _)| own)
    }

    fn part(&self, recorded: u32) -> u32 {
        self.parts.get(recorded as usize).copied().unwrap_or(recorded)
    }

    /// Gives the leader the part of the recorded one, if no fault tells the two apart.
    fn follow(&mut self, recorded: u32, leader: u32, scene: Scene<'_>) {
        let other = self.part(recorded);
        let swapped = |server| match server {
            _ if server == leader => other,
            _ if server == other => leader,
            _ => server,
        };
        let faults = |server| (scene.is_down(server), scene.is_paused(server));
        let is_same =
            |(from, to)| scene.is_cut(from, to) == scene.is_cut(swapped(from), swapped(to));
        if other < scene.servers && faults(other) == faults(leader) && scene.links().all(is_same) {
            self.parts.iter_mut().for_each(|part| *part = swapped(*part));
        }
    }

    /// The message that an earlier action has found, or the one with this number, or the oldest of
    /// its kind.
    fn find(
        &self,
        number: u64,
        route: Route,
        verb: MessageAction,
        scene: Scene<'_>,
    ) -> Option<u64> {
        let caller = route.caller.map(|caller| self.part(caller));
        let route = Route { caller, callee: self.part(route.callee), ..route };
        let messages = scene.messages();
        let numbered = |number| messages.iter().find(|message| message.number == number);
        let known = self.messages.get(&number).and_then(|known| numbered(*known));
        let fits = |message: &&Message<'_>| message.route == route;
        let is_free = |message: &&Message<'_>| message.is_held == (verb == MessageAction::Release);
        let found = (known.filter(|known| known.route.is_response == route.is_response))
            .or_else(|| numbered(number).filter(fits))
            .or_else(|| messages.iter().filter(fits).find(is_free));
        found.map(|message| message.number)
    }
}
