//! The moves of checks that get entries copied and applied. If that does not happen, they look for
//! the first step on the way that is missing.

use super::campaigns::listed;
use super::steering::{Exchange, Moment, PATIENCE, Steered, Steering};
use super::words::sentence;
use crate::node::disk::Saved;
use crate::node::message::RpcKind::{Append, Snapshot, Vote};
use crate::node::naming::Naming;
use kvraft_engine::types::NodeId;
use kvraft_sim::course::cluster::Cluster;

/// The number of commands that are offered in place of one whose leader has stepped down.
const ATTEMPTS: usize = 3;

/// A command in the log of the leader that has accepted it.
#[derive(Clone)]
pub struct Accepted {
    pub leader: NodeId,
    pub term: u64,
    pub index: u64,
    pub command: String,
    pub at: Moment,
}

impl Steering<'_, '_> {
    pub fn log(&self, server: NodeId) -> &Saved {
        self.world.machine(server.0).shown_log()
    }

    pub fn applied(&self, server: NodeId) -> u64 {
        self.world.applied(server.0)
    }

    /// None if the server does not show it.
    pub fn commit_index(&self, server: NodeId) -> Option<u64> {
        self.world.memory(server.0).state.as_ref()?.commit
    }

    /// The event in which a server has applied an index.
    pub fn when_applied(&self, server: NodeId, index: u64) -> Moment {
        let own = self.applies.iter().rev().filter(|(own, ..)| *own == server);
        let since = own.take_while(|(_, applied, _)| *applied >= index).last();
        since.map_or_else(|| self.last_of(server), |(.., at)| at.clone())
    }

    pub fn has(&self, server: NodeId, entry: &Accepted) -> bool {
        let log = self.log(server);
        log.entry(entry.index).map_or(entry.index <= log.base(), |own| {
            own.term == entry.term && own.command.as_deref() == Some(&entry.command)
        })
    }

    /// Offers a server a new command, which is a letter.
    pub fn offer(&mut self, server: NodeId) -> Steered<(String, Option<u64>, Moment)> {
        let command = Naming::Letters.text_of(Some(&self.world.new_command())).into_owned();
        let (index, at) = self.act(|world| world.offer(server.0, &command, None))?;
        Ok((command, index, at))
    }

    /// Gives a leader some commands at once, and returns the last.
    pub fn append(&mut self, leader: NodeId, count: u64) -> Steered<Accepted> {
        if !self.leads(leader) {
            return self.unreached(leader, sentence!(EXPECTED_TO_STAY));
        }
        for _ in 1..count {
            self.accept(leader)?;
        }
        let entry = self.accept(leader)?;
        let Accepted { index, command, at, term, .. } = entry.clone();
        if !self.wait(PATIENCE, |it| it.has(leader, &entry) || it.term(leader) != term)?
            || !self.has(leader, &entry)
        {
            at.ensure(self.log(leader).log.is_some(), || {
                sentence!(LOG_NOT_SHOWN, server = leader)
            })?;
            return at.fail(sentence!(
                NOT_APPENDED,
                server = leader,
                index = index,
                command = command,
                term = term
            ));
        }
        let step = match count {
            0 | 1 => sentence!(ACCEPTS, server = leader, command = command, index = index),
            _ => sentence!(ACCEPTS_MANY, server = leader, count = count, index = index),
        };
        self.say(&at, step);
        Ok(entry)
    }

    fn accept(&mut self, leader: NodeId) -> Steered<Accepted> {
        let (command, index, at) = self.offer(leader)?;
        let Some(index) = index else {
            return at.fail(sentence!(NOT_ACCEPTED, server = leader, command = command));
        };
        Ok(Accepted { leader, term: self.term(leader), index, command, at })
    }

    /// Waits for something that the leader of an entry owes. Returns false only if it still leads.
    pub fn owed(&mut self, entry: &Accepted, holds: impl Fn(&Self) -> bool) -> Steered<bool> {
        let is_over = |it: &Self| !it.leads(entry.leader) || it.term(entry.leader) != entry.term;
        self.wait(PATIENCE, |it| holds(it) || is_over(it))?;
        if holds(self) || !is_over(self) {
            return Ok(holds(self));
        }
        // A timer that was held back may have started that election, so nobody is to blame.
        self.unreached(entry.leader, sentence!(EXPECTED_TO_STAY))
    }

    /// Fails if a server has started an election within some ms of a request of its leader.
    pub fn demand_quiet(&self, position: usize, most: u64) -> Steered {
        for request in self.since(position).filter(|one| one.kind == Some(Vote)) {
            let (server, ms) = (request.from, request.sent.ms);
            let is_heard = |one: &&Exchange| {
                one.to == server && one.kind == Some(Append) && one.term + 1 == request.term
            };
            let heard =
                self.exchanges.iter().filter(is_heard).filter_map(|one| one.handled.as_ref());
            let last =
                heard.filter(|at| at.offset < request.sent.offset).max_by_key(|at| at.offset);
            if let Some(at) = last.filter(|at| ms - at.ms <= most) {
                return at.fail(sentence!(NOT_QUIETED, server = server, wait = ms - at.ms));
            }
        }
        Ok(())
    }

    /// The requests of an entry's leader and term that a follower has handled.
    pub fn handled_by<'s>(
        &'s self,
        follower: NodeId,
        entry: &'s Accepted,
    ) -> impl DoubleEndedIterator<Item = (&'s Exchange, &'s Moment)> + Clone {
        let is_own = move |one: &&Exchange| {
            (one.from, one.to, one.term) == (entry.leader, follower, entry.term)
        };
        self.exchanges.iter().filter(is_own).filter_map(|one| Some((one, one.handled.as_ref()?)))
    }

    /// Demands that a follower gets an entry.
    pub fn copy(&mut self, entry: &Accepted, follower: NodeId) -> Steered<Moment> {
        if self.owed(entry, |it| it.has(follower, entry))? {
            let mut handled = self.handled_by(follower, entry);
            let stored = handled.find(|(one, _)| one.is_granted() && one.end >= entry.index);
            return Ok(stored.map_or_else(|| self.last_of(follower), |(_, at)| at.clone()));
        }
        let (server, index) = (entry.leader, entry.index);
        self.miss_snapshot(entry, follower)?;
        let appends = self.handled_by(follower, entry).filter(|(one, _)| one.kind == Some(Append));
        if let Some((_, at)) = appends.clone().find(|(one, _)| one.response.is_none()) {
            return at.fail(sentence!(NO_RESPONSE, server = follower, peer = server));
        }
        if let Some((_, at)) = appends.clone().find(|(one, _)| {
            one.is_granted()
                && one.end >= index
                && (one.carries(index) || self.was_sent(entry, follower))
        }) {
            if appends.clone().any(|(one, _)| one.carries(index)) {
                return at.fail(sentence!(NOT_STORED, server = follower, index = index));
            }
            return entry.at.fail(sentence!(
                NOT_SENT_AGAIN,
                server = server,
                peer = follower,
                index = index
            ));
        }
        let refusals = appends.filter(|(one, _)| !one.is_granted() && one.returned.is_some());
        let count = refusals.clone().count();
        if let Some((one, at)) = refusals.clone().next_back().filter(|_| count > ATTEMPTS) {
            let (own, theirs) = (self.log(server), self.log(follower));
            let fits = one.index == 0
                || own.entry(one.index).is_some_and(|it| Some(it) == theirs.entry(one.index));
            let first = refusals.clone().find(|(it, _)| it.index == one.index).unwrap_or((one, at));
            if fits {
                return first.1.fail(sentence!(
                    HEARTBEAT_REFUSED,
                    server = follower,
                    leader = server
                ));
            }
            return first.0.latest().fail(sentence!(
                STAYS_REFUSED,
                server = server,
                peer = follower,
                count = count,
                index = one.index
            ));
        }
        if self.was_sent(entry, follower) {
            return entry.at.fail(sentence!(
                NOT_SENT_AGAIN,
                server = server,
                peer = follower,
                index = index
            ));
        }
        let mut later = self.exchanges.iter().filter(|one| one.sent.offset >= entry.at.offset);
        let at =
            later.find(|one| one.is(Append, server, follower)).map_or(&entry.at, |one| &one.sent);
        at.fail(sentence!(NOT_SENT, server = server, peer = follower, index = index))
    }

    fn was_sent(&self, entry: &Accepted, follower: NodeId) -> bool {
        self.exchanges
            .iter()
            .any(|one| one.is(Append, entry.leader, follower) && one.carries(entry.index))
    }

    /// Fails if a follower that needs the leader's snapshot is stuck before the entries after it.
    fn miss_snapshot(&self, entry: &Accepted, follower: NodeId) -> Steered {
        let (server, base) = (entry.leader, self.log(entry.leader).base());
        let installs =
            self.handled_by(follower, entry).filter(|(one, _)| one.kind == Some(Snapshot));
        let Some((one, at)) = installs.clone().next() else {
            let mut sent = self.exchanges.iter().filter(|one| one.is(Snapshot, server, follower));
            if let Some(one) = sent.find(|it| it.term != entry.term && it.sent.ms > entry.at.ms) {
                let failure = sentence!(INSTALL_TERM, server = server, term = entry.term);
                return one.sent.fail(failure.with("found", &one.term));
            }
            let needed = self.applied(follower) + 1;
            let last = self.handled_by(follower, entry).next_back();
            let at = last.map_or_else(|| self.last_of(server), |(one, _)| one.sent.clone());
            return at.ensure(needed > base, || {
                sentence!(NO_INSTALL, server = server, peer = follower, index = needed)
            });
        };
        at.ensure(one.response.is_some(), || {
            sentence!(NO_RESPONSE, server = follower, peer = server)
        })?;
        at.ensure(self.log(follower).base() >= one.index, || {
            sentence!(NOT_INSTALLED, server = follower, index = one.index)
        })?;
        let mut later = self.handled_by(follower, entry).filter(|(it, _)| it.id > one.id);
        one.latest().ensure(
            later.any(|(it, _)| it.kind == Some(Append) && it.index >= one.index),
            || {
                sentence!(
                    SNAPSHOT_AGAIN,
                    server = server,
                    peer = follower,
                    index = one.index,
                    count = installs.count()
                )
            },
        )
    }

    /// Demands that a server which has an entry applies it. A majority must have it.
    pub fn apply(&mut self, entry: &Accepted, server: NodeId) -> Steered {
        let (leader, index) = (entry.leader, entry.index);
        if self.owed(entry, |it| it.applied(server) >= index)? {
            return Ok(());
        }
        let is_committed = self.commit_index(server) >= Some(index);
        let base = self.log(server).base();
        let install = self.handled_by(server, entry).rfind(|(one, _)| one.kind == Some(Snapshot));
        if let Some((_, at)) = install.filter(|_| self.applied(server) < base) {
            return at.fail(sentence!(NOT_RESTORED, server = server, index = base));
        }
        let at = if server == leader {
            self.when_known(entry)
        } else {
            let told = self
                .handled_by(server, entry)
                .find(|(one, _)| one.commit >= index && one.is_granted());
            let Some((one, at)) = told else {
                let last = self
                    .handled_by(server, entry)
                    .next_back()
                    .map_or(&entry.at, |(one, _)| &one.sent);
                return last.fail(sentence!(
                    NOT_TOLD,
                    server = leader,
                    index = index,
                    peer = server
                ));
            };
            at.ensure(is_committed, || {
                sentence!(NOT_FOLLOWED, server = server, commit = one.commit, index = index)
            })?;
            at.clone()
        };
        at.ensure(is_committed, || sentence!(NOT_COMMITTED, server = server, index = index))?;
        at.fail(sentence!(NOT_APPLIED, server = server, index = index))
    }

    /// The response with which a leader has learned that a majority has its entry.
    fn when_known(&self, entry: &Accepted) -> Moment {
        let confirmation = |follower| {
            let own = self.handled_by(follower, entry).map(|(one, _)| one);
            own.filter(|one| one.is_granted() && one.end >= entry.index)
                .find_map(|one| one.returned.clone())
        };
        let mut all: Vec<_> = self.all().into_iter().filter_map(confirmation).collect();
        all.sort_by_key(|at| at.offset);
        all.into_iter().nth(self.all().len() / 2 - 1).unwrap_or_else(|| entry.at.clone())
    }

    /// Gets some commands applied by these servers. The first is their leader, or becomes that.
    pub fn commit(&mut self, servers: &[NodeId], count: u64) -> Steered<Accepted> {
        self.elect(servers[0])?;
        let entry = self.append(servers[0], count)?;
        for follower in &servers[1..] {
            self.copy(&entry, *follower)?;
        }
        for server in servers {
            self.apply(&entry, *server)?;
        }
        self.say_now(sentence!(COMMITS, index = entry.index, servers = listed(servers)));
        Ok(entry)
    }

    /// Demands that a follower has the entries of a leader, and no others.
    pub fn demand_same_log(&self, entry: &Accepted, follower: NodeId) -> Steered {
        let (own, theirs) = (self.log(entry.leader), self.log(follower));
        let mut indexes = own.base().max(theirs.base()) + 1..=own.last().max(theirs.last());
        let Some(index) = indexes.find(|index| own.entry(*index) != theirs.entry(*index)) else {
            return Ok(());
        };
        let stores = self
            .handled_by(follower, entry)
            .filter(|(one, _)| one.is_granted() && one.end > one.index);
        let at = stores.clone().rfind(|(one, _)| one.index < index).or(stores.clone().next_back());
        at.map_or(&entry.at, |(_, at)| at).fail(sentence!(
            LOG_DIFFERS,
            server = follower,
            leader = entry.leader,
            index = index
        ))
    }

    /// Crashes a server and starts it again. Returns what it had saved, and its start.
    pub fn restart(&mut self, server: NodeId) -> Steered<(Saved, Moment)> {
        let saved = self.world.machine(server.0).saved.clone();
        self.world.end_life(server.0);
        let ((), at) = self.act(|world| world.begin_life(server.0))?;
        self.say(&at, sentence!(RESTARTS, server = server));
        Ok((saved, at))
    }

    pub fn restart_all(&mut self) -> Steered {
        let steps = self.steps.len();
        self.all().into_iter().try_for_each(|server| self.restart(server).map(drop))?;
        self.steps.truncate(steps);
        self.say_now(sentence!(ALL_RESTART));
        Ok(())
    }
}
