//! The faults and the checks that the course's tests are made of, with the course's time limits.

use super::failure::{self, Failure, Result, at_most, ensure};
use super::trace::text_of;
use super::world::{ELECTION, Memory, NodeWorld};

impl NodeWorld<'_> {
    pub fn any_server(&mut self) -> u32 {
        u32::try_from(self.rng.below(self.servers.into())).expect("it is a server")
    }

    /// The first `N` servers around the ring, from this one on.
    pub fn ring_from<const N: usize>(&self, first: u32) -> [u32; N] {
        let mut servers = self.all().cycle().skip(first as usize);
        [(); N].map(|()| servers.next().expect("a cycle has no end"))
    }

    /// Moves each server to the side that a function gives for it and its present side.
    pub fn arrange(&mut self, side: impl Fn(u32, Option<u32>) -> Option<u32>) {
        let pairs = self.all().flat_map(|from| self.all().map(move |to| (from, to)));
        let before: Vec<_> =
            pairs.map(|(from, to)| (from, to, self.are_linked(from, to))).collect();
        for server in self.all() {
            self.machine_mut(server).side = side(server, self.machine(server).side);
        }
        for (from, to, was_linked) in before {
            if from != to && was_linked != self.are_linked(from, to) {
                let event = if was_linked { "cut" } else { "mend" };
                self.trace.line(self.now, event, format_args!(r#""from":{from},"to":{to}"#));
            }
        }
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
        let Memory { is_up, asked, .. } = std::mem::take(self.memory_mut(server));
        if is_up {
            self.trace.server(self.now, "crash", server);
        }
        for (_, id) in asked.into_values() {
            self.trace.message(self.now, "lost", id);
        }
    }

    /// Connects a server, and starts it if it is down.
    pub fn revive(&mut self, server: u32) -> Result {
        self.connect(&[server]);
        if self.memory(server).is_up { Ok(()) } else { self.boot(server) }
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
            .filter(|&server| self.memory(server).is_up && self.machine(server).side.is_some())
            .collect()
    }

    /// The connected leader of the latest term.
    pub fn leader(&self) -> Result<Option<u32>> {
        let leaders =
            self.reachable().into_iter().filter(|&server| self.memory(server).is_leader());
        let mut leaders: Vec<(u64, u32)> =
            leaders.map(|server| (self.memory(server).term(), server)).collect();
        leaders.sort_unstable();
        if let Some([(term, one), (_, other)]) =
            leaders.windows(2).find(|pair| pair[0].0 == pair[1].0)
        {
            return Err(Failure::new(failure::TWO_LEADERS)
                .with("one", one)
                .with("other", other)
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
            accepted.extend(self.propose(server, &command, None)?.map(|index| (index, command)));
        }
        Ok(accepted)
    }

    /// Waits until `count` servers have applied a command at an index. Returns whether they have.
    fn wait_for_copies(&mut self, index: u64, command: &str, count: usize) -> Result<bool> {
        self.wait(2 * ELECTION, |world| {
            let copies = world.all().filter(|&server| world.memory(server).applied >= index);
            copies.count() >= count && world.ledger.command(index) == Some(command)
        })
    }

    /// Demands that a leader accepts several commands at once, and that all servers apply them.
    pub fn agree_at_once(&mut self, leader: u32, count: u64) -> Result {
        let (accepted, all) = (self.start(leader, count)?, self.servers as usize);
        ensure(accepted.len() as u64 == count, || Failure::new(failure::REFUSED).of(leader))?;
        for (index, command) in accepted {
            ensure(self.wait_for_copies(index, &command, all)?, || no_agreement(&command, all))?;
        }
        Ok(())
    }

    /// The course's `one`: demands that `count` servers apply a new command within ten seconds.
    pub fn one(&mut self, count: usize) -> Result {
        let command = self.new_command();
        self.agree_on(&command, count)
    }

    pub fn agree_on(&mut self, command: &str, count: usize) -> Result {
        let (end, mut server) = (self.now + 10 * ELECTION, 0);
        while self.now < end {
            let mut index = None;
            for _ in self.all() {
                server = (server + 1) % self.servers;
                if self.machine(server).side.is_some() {
                    index = self.propose(server, command, None)?;
                }
                if index.is_some() {
                    break;
                }
            }
            match index {
                Some(index) if self.wait_for_copies(index, command, count)? => return Ok(()),
                Some(_) => {}
                None => self.sleep(50)?,
            }
        }
        Err(no_agreement(command, count))
    }

    /// Offers a command to each of these servers, which have no majority. None may be applied.
    pub fn no_commit(&mut self, servers: &[u32]) -> Result {
        let mut accepted = Vec::new();
        for &server in servers {
            accepted.extend(self.start(server, 1)?);
        }
        self.sleep(2 * ELECTION)?;
        accepted.iter().try_for_each(|(index, command)| {
            let is_applied = self.ledger.command(*index) == Some(command);
            ensure(!is_applied, || Failure::new(failure::MINORITY_COMMIT).with("index", index))
        })
    }

    /// In a test with snapshots, demands that they keep the saved logs short.
    pub fn check_log_sizes(&self) -> Result {
        let Some(every) = self.snapshot_every else { return Ok(()) };
        let most = usize::try_from(8 * every).expect("it is small");
        self.all().try_for_each(|server| {
            let saved = &self.machine(server).saved;
            let is_overdue = saved.snapshot.is_none() && self.memory(server).applied >= 2 * every;
            ensure(!is_overdue, || Failure::new(failure::NO_SNAPSHOT).of(server))?;
            at_most(saved.entries().len(), most, failure::LONG_LOG)
                .map_err(|failure| failure.of(server))
        })
    }
}

fn no_agreement(command: &str, count: usize) -> Failure {
    Failure::new(failure::NO_AGREEMENT)
        .with("command", &text_of(Some(command)))
        .with("count", &count)
}
