//! The faults and the checks that the course's tests are made of, with the course's time limits.

use super::cluster::{Cluster, Limits, Storage};
use super::failure::{self, Failure, Result, at_most, ensure, text_of};
use kvraft_engine::rng::Rng;
use kvraft_engine::sentence::Word;
use std::ops::Range;

/// The time that the course allows for an election, in ms.
pub const ELECTION: u64 = 1000;

/// A test under way.
pub struct Tester<'a> {
    pub cluster: &'a mut dyn Cluster,
    pub limits: Limits,
    pub servers: u32,
    pub clients: u32,
    /// Whether the network is unreliable at the start.
    pub is_unreliable: bool,
    pub rng: Rng,
    /// The side of each server, as the cluster has it.
    pub sides: Vec<Option<u32>>,
    /// The number of commands made so far.
    pub commands: u64,
}

/// How often a command is offered, if a leader accepts it and it is not applied in time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Attempts {
    One,
    Many,
}

impl Tester<'_> {
    pub fn all(&self) -> Range<u32> {
        0..self.servers
    }

    /// The number that a server or a client shows.
    pub fn id(&self, position: u32) -> u32 {
        self.cluster.first_id() + position
    }

    pub fn of_server(&self, text: &'static Word, server: u32) -> Failure {
        Failure::new(text).of(self.id(server))
    }

    pub fn of_client(&self, text: &'static Word, client: u32) -> Failure {
        let id = self.id(client);
        Failure::new(text).of_call(id, None)
    }

    pub fn sleep(&mut self, ms: u64) -> Result {
        self.wait(ms, |_| false).map(drop)
    }

    /// Lets time pass until a condition holds, for `most` ms at most. Returns whether it holds.
    pub fn wait(&mut self, most: u64, holds: impl Fn(&Self) -> bool) -> Result<bool> {
        let end = self.cluster.now() + most;
        while !holds(self) {
            if !self.cluster.step_until(end)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    pub fn any_server(&mut self) -> u32 {
        u32::try_from(self.rng.below(self.servers.into())).expect("it is a server")
    }

    /// The first `N` servers around the ring, from this one on.
    pub fn ring_from<const N: usize>(&self, first: u32) -> [u32; N] {
        let mut servers = self.all().cycle().skip(first as usize);
        [(); N].map(|()| servers.next().expect("a cycle has no end"))
    }

    /// Moves each server to the side that a function gives for it and its present side.
    fn arrange(&mut self, side: impl Fn(u32, Option<u32>) -> Option<u32>) {
        let sides: Vec<_> =
            self.all().map(|server| side(server, self.sides[server as usize])).collect();
        if sides != self.sides {
            self.cluster.arrange(&sides);
            self.sides = sides;
        }
    }

    pub fn is_connected(&self, server: u32) -> bool {
        self.sides[server as usize].is_some()
    }

    pub fn connect(&mut self, servers: &[u32]) {
        self.arrange(|server, side| if servers.contains(&server) { Some(0) } else { side });
    }

    pub fn disconnect(&mut self, servers: &[u32]) {
        self.arrange(|server, side| side.filter(|_| !servers.contains(&server)));
    }

    /// Puts these servers on side 1, and the others on side 0.
    pub fn partition(&mut self, servers: &[u32]) {
        self.arrange(|server, _| Some(servers.contains(&server).into()));
    }

    pub fn crash(&mut self, server: u32) {
        if self.cluster.is_up(server) {
            self.cluster.crash(server);
        }
    }

    /// Connects a server, and starts it if it is down.
    pub fn revive(&mut self, server: u32) -> Result {
        self.connect(&[server]);
        if self.cluster.is_up(server) { Ok(()) } else { self.cluster.boot(server) }
    }

    pub fn restart(&mut self, server: u32) -> Result {
        self.crash(server);
        self.revive(server)
    }

    pub fn revive_all(&mut self) -> Result {
        self.partition(&[]);
        self.all().try_for_each(|server| self.revive(server))
    }

    pub fn restart_all(&mut self, pause: u64) -> Result {
        self.all().for_each(|server| self.crash(server));
        self.sleep(pause)?;
        self.revive_all()
    }

    /// The servers that are up and connected.
    pub fn reachable(&self) -> Vec<u32> {
        self.all()
            .filter(|&server| self.cluster.is_up(server) && self.is_connected(server))
            .collect()
    }

    /// The connected leader of the latest term.
    pub fn leader(&self) -> Result<Option<u32>> {
        let leaders = self.reachable().into_iter().filter(|&server| self.cluster.is_leader(server));
        let mut leaders: Vec<(u64, u32)> =
            leaders.map(|server| (self.cluster.term(server), server)).collect();
        leaders.sort_unstable();
        if let Some([(term, one), (_, other)]) =
            leaders.windows(2).find(|pair| pair[0].0 == pair[1].0)
        {
            return Err(Failure::new(failure::TWO_LEADERS)
                .with("one", &self.id(*one))
                .with("other", &self.id(*other))
                .with("term", term));
        }
        Ok(leaders.last().map(|(_, server)| *server))
    }

    /// The course's `checkOneLeader`.
    pub fn one_leader(&mut self) -> Result<u32> {
        for _ in 0..10 {
            let pause = self.rng.between(450, 550);
            self.sleep(pause)?;
            if let Some(leader) = self.leader()? {
                return Ok(leader);
            }
        }
        Err(Failure::new(failure::NO_LEADER))
    }

    /// A command that differs from all before.
    pub fn new_command(&mut self) -> String {
        self.commands += 1;
        format!("c{}", self.commands)
    }

    /// Offers a server new commands. Returns those that it accepts, with their indexes.
    pub fn start(&mut self, server: u32, count: u64) -> Result<Vec<(u64, String)>> {
        let mut accepted = Vec::new();
        for _ in 0..count {
            let command = self.new_command();
            accepted.extend(self.cluster.propose(server, &command)?.map(|index| (index, command)));
        }
        Ok(accepted)
    }

    /// Waits until `count` servers have applied a command at an index. Returns whether they have.
    fn wait_for_copies(&mut self, index: u64, command: &str, count: usize) -> Result<bool> {
        self.wait(2 * ELECTION, |tester| {
            let copies = tester.all().filter(|&server| tester.cluster.applied(server) >= index);
            copies.count() >= count && tester.cluster.command(index) == Some(command)
        })
    }

    /// Demands that a leader accepts several commands at once, and that all servers apply them.
    pub fn agree_at_once(&mut self, leader: u32, count: u64) -> Result {
        let (start, all) = (self.cluster.now(), self.servers as usize);
        let accepted = self.start(leader, count)?;
        ensure(accepted.len() as u64 == count, || self.of_server(failure::REFUSED, leader))?;
        accepted.windows(2).try_for_each(|pair| follows(pair[1].0, pair[0].0))?;
        for (index, command) in accepted {
            let is_in_time = self.wait_for_copies(index, &command, all)?
                && self.limits.burst.is_none_or(|most| self.cluster.now() - start <= most);
            ensure(is_in_time, || no_agreement(&command, all))?;
        }
        Ok(())
    }

    /// The course's `one`: demands that `count` servers apply a new command within ten seconds.
    pub fn one(&mut self, count: usize) -> Result {
        let command = self.new_command();
        self.agree_on(&command, count, Attempts::Many).map(drop)
    }

    /// The same without a retry, where no leader has a reason to step down. Returns the index.
    pub fn one_try(&mut self, count: usize) -> Result<u64> {
        let command = self.new_command();
        self.agree_on(&command, count, Attempts::One)
    }

    pub fn agree_on(&mut self, command: &str, count: usize, attempts: Attempts) -> Result<u64> {
        let (end, mut server) = (self.cluster.now() + 10 * ELECTION, 0);
        while self.cluster.now() < end {
            let mut index = None;
            for _ in self.all() {
                server = (server + 1) % self.servers;
                if self.is_connected(server) {
                    index = self.cluster.propose(server, command)?;
                }
                if index.is_some() {
                    break;
                }
            }
            match index {
                Some(index) if self.wait_for_copies(index, command, count)? => return Ok(index),
                Some(_) if attempts == Attempts::One => break,
                Some(_) => {}
                None => self.sleep(50)?,
            }
        }
        Err(no_agreement(command, count))
    }

    /// Offers a command to each of these servers, which have no majority. The leader among them must
    /// accept it, and none may be applied. Returns the leader's index.
    pub fn no_commit(&mut self, servers: &[u32], leader: u32) -> Result<u64> {
        let (mut accepted, mut at_leader) = (Vec::new(), None);
        for &server in servers {
            let started = self.start(server, 1)?;
            if server == leader {
                at_leader = started.first().map(|(index, _)| *index);
            }
            accepted.extend(started);
        }
        self.sleep(2 * ELECTION)?;
        let committed = |index: u64| Failure::new(failure::MINORITY_COMMIT).with("index", &index);
        for (index, command) in accepted {
            ensure(self.cluster.command(index) != Some(&command), || committed(index))?;
        }
        let index = at_leader.ok_or_else(|| self.of_server(failure::REFUSED, leader))?;
        ensure(self.cluster.last_applied() < index, || committed(index))?;
        Ok(index)
    }

    /// The number of no-ops that were applied at these indexes.
    pub fn no_ops(&self, indexes: Range<u64>) -> u64 {
        let applied = indexes.take_while(|&index| index <= self.cluster.last_applied());
        applied.filter(|&index| self.cluster.command(index).is_none()).count() as u64
    }

    /// Demands that snapshots keep the saved logs short, or that a test without snapshots has none.
    pub fn check_log_sizes(&self) -> Result {
        self.all().try_for_each(|server| {
            let Storage { log, snapshot } = self.cluster.storage(server);
            let Some(snapshots) = self.limits.snapshots else {
                let unasked = || self.of_server(failure::UNASKED_SNAPSHOT, server);
                return ensure(snapshot.is_none(), unasked);
            };
            let is_overdue = snapshot.is_none() && self.cluster.applied(server) >= snapshots.due;
            ensure(!is_overdue, || self.of_server(failure::NO_SNAPSHOT, server))?;
            at_most(log, snapshots.log_max, snapshots.long_log)
                .map_err(|failure| failure.of(self.id(server)))
        })
    }
}

/// Demands that a command has the index after that of the command before it.
pub fn follows(index: u64, before: u64) -> Result {
    ensure(index == before + 1, || {
        Failure::new(failure::WRONG_INDEX).with("index", &index).with("expected", &(before + 1))
    })
}

fn no_agreement(command: &str, count: usize) -> Failure {
    Failure::new(failure::NO_AGREEMENT)
        .with("command", &text_of(Some(command)))
        .with("count", &count)
}
