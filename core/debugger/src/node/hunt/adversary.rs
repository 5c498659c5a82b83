//! The first phase of a run: commands or calls, cuts and crashes. The faults of single messages are
//! in `fates.rs`.

use super::calm::{KEYS, LONG_KEY, WORK_MAX};
use crate::hunt::Fault;
use crate::node::decisions::{SLOT, Topic};
use crate::node::failure::Result;
use crate::node::mix::{Mix, one_of};
use crate::node::words;
use crate::node::world::NodeWorld;
use kvraft_engine::kv::Command;
use kvraft_engine::rng::Rng;
use kvraft_sim::course::cluster::Cluster;
use serde_json::json;
use std::collections::BTreeMap;

/// The faults that last for a while.
const OUTAGES: [Fault; 3] = [Fault::Partition, Fault::OneWayCut, Fault::Crash];
/// The number of further commands in a run with a long log.
const BURST: u64 = 110;
/// The longest time that an outage waits for an election, in ms.
const ELECTION_MAX: u64 = 3000;

/// The place of the decision on a new leader's command. The ranks of leaders are below it.
const ELECTED: u32 = 8;

/// What ends an outage.
enum Repair {
    Restart(u32),
    Mend(Vec<(u32, u32)>),
}

pub struct Adversary<'a, 'b> {
    world: &'a mut NodeWorld<'b>,
    mix: Mix,
    /// The repairs to come, by their times and the numbers of their decisions.
    repairs: BTreeMap<(u64, u64), Repair>,
    /// The keys of the repairs that follow the next election, each with its time after that.
    after_election: Vec<((u64, u64), u64)>,
    /// The number of elections that it has seen.
    elections: u64,
    /// The number and the time of the decision on a long log, until a leader has got its commands.
    burst: Option<(u64, u64)>,
    /// The calls that the first client still has to make for it, in a run with clients.
    calls_left: u64,
}

impl<'a, 'b> Adversary<'a, 'b> {
    pub fn new(world: &'a mut NodeWorld<'b>, mix: Mix) -> Self {
        Self {
            world,
            mix,
            repairs: BTreeMap::new(),
            after_election: Vec::new(),
            elections: 0,
            burst: None,
            calls_left: 0,
        }
    }

    /// Decides on a long log and on large snapshots, for the code that sends them in parts.
    pub fn plan_bulk(&mut self) {
        let burst = self.world.decide(Topic::LongLog, 0, 100);
        self.burst = burst.map(|(number, mut dice)| (number, dice.below(self.mix.length / 2)));
        if self.mix.rate(Fault::Snapshot) > 0
            && let Some((number, mut dice)) = self.world.decide(Topic::LargeSnapshots, 0, 1000)
        {
            let bytes = one_of(&mut dice, &[1500, 1500, 10_000]);
            self.world.ledger.pad_snapshots(bytes, &mut dice);
            let world = &mut *self.world;
            if world.callers.is_empty() {
                world.trace.decision(0, number, "large-snapshots", json!({ "bytes": bytes }));
            } else {
                world.trace.decision(
                    0,
                    number,
                    "long-value",
                    json!({ "client": 1, "bytes": bytes }),
                );
                let value = format!("{};", world.ledger.padding).into();
                world.call(1, Command::Put { key: LONG_KEY.into(), value });
            }
        }
    }

    /// Starts the servers, plays the faults, repairs all, and lets the late messages arrive.
    pub fn play(mut self) -> Result {
        self.world.all().try_for_each(|server| self.world.begin_life(server))?;
        for slot in 1..=self.mix.length / SLOT {
            self.run_until(slot * SLOT)?;
            self.give_work()?;
            for fault in OUTAGES {
                if let Some((number, dice)) = self.world.roll_next(fault, 0) {
                    self.strike(fault, number, dice, None);
                }
            }
        }
        self.react();
        self.world.mix = Some(Mix::calm(self.mix.latency));
        self.world.trace.step(self.world.now, "calm", json!({}));
        while let Some((_, repair)) = self.repairs.pop_first() {
            self.repair(repair)?;
        }
        let last = self.world.network.last_arrival().unwrap_or(self.world.now);
        while self.world.handle_next(last)? {}
        Ok(())
    }

    fn run_until(&mut self, end: u64) -> Result {
        loop {
            self.follow_election()?;
            self.react();
            self.call_in_burst();
            let due = self.repairs.keys().next().map(|(time, _)| *time).filter(|time| *time <= end);
            if self.world.handle_next(due.unwrap_or(end))? {
                continue;
            }
            let Some(((_, number), repair)) = due.and_then(|_| self.repairs.pop_first()) else {
                return Ok(());
            };
            self.world.trace.ends(self.world.now, number);
            self.repair(repair)?;
        }
    }

    /// After an election, brings repairs forward, and may give the new leader a command at once.
    fn follow_election(&mut self) -> Result {
        if std::mem::replace(&mut self.elections, self.world.elections) == self.elections {
            return Ok(());
        }
        for (key, wait) in self.after_election.drain(..) {
            if let Some(repair) = self.repairs.remove(&key) {
                self.repairs.insert((self.world.now + wait, key.1), repair);
            }
        }
        if let Some(&leader) = self.world.leaders().first()
            && self.world.callers.is_empty()
            && let Some((number, _)) = self.roll_work(ELECTED, self.mix.work)
        {
            self.offer(number, leader)?;
        }
        Ok(())
    }

    /// Plans the restart of each server that has crashed at a write, and aims at the exposed ones.
    fn react(&mut self) {
        for (server, number, mut dice) in std::mem::take(&mut self.world.crashed_at_write) {
            self.plan(number, &mut dice, Repair::Restart(server));
        }
        for server in std::mem::take(&mut self.world.exposed) {
            for fault in
                OUTAGES.into_iter().filter(|fault| self.mix.rate(*fault) > 0).collect::<Vec<_>>()
            {
                let rolled = self.world.decide(Topic::Fault(fault), 1 + server, self.mix.aim);
                if let Some((number, dice)) = rolled {
                    self.strike(fault, number, dice, Some(server));
                }
            }
        }
    }

    /// Begins an outage. Without a target it counts servers from the leader, so that it keeps its
    /// meaning when another server leads in a shrunk run.
    fn strike(&mut self, fault: Fault, number: u64, mut dice: Rng, target: Option<u32>) {
        // Two outages of three servers leave no majority.
        let most = self.world.servers as usize / 2 + usize::from(dice.chance(400));
        if self.repairs.len() >= most + usize::from(target.is_some()) {
            return;
        }
        let world = &mut *self.world;
        let (servers, leader) = (world.servers, world.leaders().first().copied().unwrap_or(0));
        let others: Vec<u32> = (1..servers).collect();
        let offset = if dice.chance(500) { 0 } else { one_of(&mut dice, &others) };
        let server = target.unwrap_or((leader + offset) % servers);
        let other = (server + one_of(&mut dice, &others)) % servers;
        let (members, repair) = if fault == Fault::Crash {
            if !world.is_up(server) {
                return;
            }
            (json!({ "s": server }), Repair::Restart(server))
        } else if fault == Fault::OneWayCut {
            (json!({ "s": server, "to": other }), Repair::Mend(vec![(server, other)]))
        } else {
            let is_pair = servers > 3 && dice.chance(600);
            let (side, rest): (Vec<u32>, Vec<u32>) =
                world.all().partition(|one| *one == server || is_pair && *one == other);
            let pairs = side.iter().flat_map(|one| rest.iter().map(move |other| (*one, *other)));
            let links = pairs.flat_map(|(one, other)| [(one, other), (other, one)]).collect();
            (json!({ "side": side }), Repair::Mend(links))
        };
        world.trace.decision(world.now, number, fault.name(), members);
        match &repair {
            Repair::Restart(server) => world.end_life(*server),
            Repair::Mend(links) => world.relink(|world| world.cuts.extend(links)),
        }
        self.plan(number, &mut dice, repair);
    }

    fn plan(&mut self, number: u64, dice: &mut Rng, repair: Repair) {
        let now = self.world.now;
        let time = if dice.chance(500) {
            // This suits any node's timeouts, and survives the shifts of time in a shrunk run.
            let most = one_of(dice, &[10, 200, 600]);
            self.after_election.push(((now + ELECTION_MAX, number), dice.between(1, most)));
            now + ELECTION_MAX
        } else if matches!(repair, Repair::Restart(_)) && dice.chance(600) {
            // A server that is back at once still meets the election or the leader that it has left.
            now + dice.between(1, 20)
        } else {
            now + dice.between(1, self.mix.longest)
        };
        self.repairs.insert((time, number), repair);
        let down = self.world.all().filter(|server| !self.world.is_up(*server)).count();
        self.world.reach(words::MAJORITY_DOWN, 2 * down > self.world.servers as usize);
    }

    fn repair(&mut self, repair: Repair) -> Result {
        match repair {
            Repair::Restart(server) => {
                self.world.reach(words::RESTART, true);
                let has_snapshot = self.world.machine(server).saved.snapshot.is_some();
                self.world.reach(words::SNAPSHOT_RESTART, has_snapshot);
                self.world.begin_life(server)
            }
            Repair::Mend(links) => {
                self.world.relink(|world| {
                    for link in links {
                        let at = world.cuts.iter().position(|cut| *cut == link);
                        world.cuts.swap_remove(at.expect("it was cut"));
                    }
                });
                Ok(())
            }
        }
    }

    /// Lets idle clients call. Without clients, offers commands to all that take themselves for leaders.
    fn give_work(&mut self) -> Result {
        for client in (0..).take(self.world.callers.len()) {
            if let Some((number, dice)) = self.roll_work(client, self.mix.work)
                && !self.world.is_calling(client)
            {
                self.call(number, dice, client);
            }
        }
        if self.world.callers.is_empty() {
            for (rank, leader) in (0..).zip(self.world.leaders()) {
                self.give_burst(leader)?;
                // Two in a row make requests that overlap.
                for rate in [self.mix.work, self.mix.work / 3] {
                    if let Some((number, _)) = self.roll_work(rank, rate)
                        && self.world.is_up(leader)
                    {
                        self.offer(number, leader)?;
                    }
                }
            }
        }
        Ok(())
    }

    fn give_burst(&mut self, leader: u32) -> Result {
        let world = &mut *self.world;
        let Some((number, _)) = self.burst.take_if(|(_, due)| *due <= world.now) else {
            return Ok(());
        };
        world.trace.decision(world.now, number, "long-log", json!({ "s": leader, "count": BURST }));
        world.burst = BURST;
        (0..BURST).try_for_each(|_| {
            let command = world.new_command();
            world.offer(leader, &command, None).map(drop)
        })
    }

    fn call_in_burst(&mut self) {
        let world = &mut *self.world;
        if !world.callers.is_empty()
            && let Some((number, _)) = self.burst.take_if(|(_, due)| *due <= world.now)
        {
            let members = json!({ "client": 0, "count": BURST });
            world.trace.decision(world.now, number, "many-calls", members);
            (world.burst, self.calls_left) = (BURST, BURST);
        }
        if self.calls_left > 0 && !world.is_calling(0) {
            self.calls_left -= 1;
            let value = format!("{};", world.new_command()).into();
            world.call(0, Command::Put { key: KEYS[1].into(), value });
        }
    }

    fn roll_work(&mut self, place: u32, rate: u32) -> Option<(u64, Rng)> {
        (self.world.commands < WORK_MAX + self.world.burst).then_some(())?;
        self.world.decide(Topic::Work, place, rate)
    }

    fn offer(&mut self, number: u64, server: u32) -> Result {
        let (start, world) = (self.world.trace.text.len(), &mut *self.world);
        let command = world.new_command();
        let index = world.offer(server, &command, None);
        // The decision comes before all that it causes, even if the node fails at it.
        let effects = world.trace.text.split_off(start);
        let name = world.trace.naming.text_of(Some(&command));
        let mut members = json!({ "s": server, "command": command, "name": name });
        if let Ok(Some(index)) = index {
            members["index"] = index.into();
        }
        world.trace.decision(world.now, number, "command", members);
        world.trace.text.push_str(&effects);
        index.map(drop)
    }

    fn call(&mut self, number: u64, mut dice: Rng, client: u32) {
        let key = if dice.chance(750) { KEYS[0] } else { KEYS[1] };
        let value = format!("{};", self.world.new_command()).into();
        let command = match dice.below(10) {
            0 => Command::Put { key: key.into(), value },
            1..=5 => Command::Append { key: key.into(), value },
            _ => Command::get(key),
        };
        let members = json!({ "client": client, "command": command.to_string() });
        self.world.trace.decision(self.world.now, number, "call", members);
        self.world.call(client, command);
    }
}
