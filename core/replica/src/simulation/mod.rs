//! The simulation as users call it. [`crate::world`] has the cluster and its faults.

mod failure;

mod panics;

mod equality;

mod model;

mod examine;

mod recorded;

mod history;

mod workload;

#[cfg(test)]
mod tests;

#[cfg(test)]
mod verdicts;

#[cfg(test)]
mod programs;

#[cfg(test)]
mod restart_tests;

use crate::digest::RECHECK_PAUSE;
use crate::locked;
use crate::state_machine::StateMachine;
use crate::world::World;
use crate::world::run::{chosen_seeds, failing};
use examine::{Earlier, Invariants, diagnose};
pub use failure::{Failure, FailureKind};
use kvraft_engine::rng::Rng;
use model::Step;
use panics::caught;
use std::fmt::{self, Debug};
use std::ops::Range;
use std::sync::Mutex;
use std::time::Instant;
use workload::{Calls, Generator};

/// Tests a state machine in simulated clusters: the code of a real [`Replica`](crate::Replica), with
/// virtual time, files and connections.
///
/// A seed decides the size of its cluster, the calls of four clients, and the faults: crashes, power
/// losses, partitions, slow, full and damaged disks, changes of members, and restores. So a seed repeats
/// its run, as long as your code is deterministic. [`FailureKind`] lists what is checked.
///
/// States are compared with `==` after each command, so it must compare all that matters.
pub struct Simulation<'a, M: StateMachine> {
    command: Box<Generator<'a, M, M::Command>>,
    query: Box<Generator<'a, M, M::Query>>,
    invariants: Invariants<'a, M>,
    commands_min: usize,
    seeds: Range<u64>,
}

/// What a [`Simulation`] without a failure has tested.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Summary {
    /// The seeds that were run.
    pub seeds: Range<u64>,
    /// The commands and queries that have returned a result.
    pub calls: u64,
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Seeds {:?} show no failure in {} calls.", self.seeds, self.calls)
    }
}

impl<'a, M> Simulation<'a, M>
where
    M: StateMachine + Debug + PartialEq,
    M::Command: Debug,
    M::Query: Debug,
    M::Output: Debug + PartialEq,
    M::Answer: Debug + PartialEq,
{
    /// Takes a generator of commands and one of queries. They must take all their choices from the
    /// [`Rng`]. Few different keys and small numbers make calls meet, and so find more.
    pub fn new(
        command: impl Fn(&mut Rng) -> M::Command + Sync + 'a,
        query: impl Fn(&mut Rng) -> M::Query + Sync + 'a,
    ) -> Self {
        Self::with_state(move |rng, _| command(rng), move |rng, _| query(rng))
    }

    /// The same with generators that see the state, for example to name a job that is leased. It is the
    /// latest state of any server, and other commands may change it before the call arrives.
    pub fn with_state(
        command: impl Fn(&mut Rng, &M) -> M::Command + Sync + 'a,
        query: impl Fn(&mut Rng, &M) -> M::Query + Sync + 'a,
    ) -> Self {
        let (command, query) = (Box::new(command), Box::new(query));
        let invariants = Invariants { of_states: Vec::new(), of_commands: Vec::new() };
        Self { command, query, invariants, commands_min: 0, seeds: 0..100 }
    }

    /// Adds something that must hold of the first state, and after each command. `words` say what that is.
    pub fn invariant(mut self, words: &'a str, holds: impl Fn(&M) -> bool + Sync + 'a) -> Self {
        self.invariants.of_states.push((words, Box::new(holds)));
        self
    }

    /// Adds something that must hold of each command. `holds` receives the state before it, the
    /// command, its output, and the state after it.
    pub fn command_invariant(
        mut self,
        words: &'a str,
        holds: impl Fn(&M, &M::Command, &M::Output, &M) -> bool + Sync + 'a,
    ) -> Self {
        self.invariants.of_commands.push((words, Box::new(holds)));
        self
    }

    /// Makes each run apply at least this many commands, instead of about 150. The whole state is
    /// checked after each, so use fewer seeds for thousands.
    pub fn commands(self, at_least: usize) -> Self {
        Self { commands_min: at_least, ..self }
    }

    /// Runs these seeds instead of `0..100`. The variable `KVRAFT_SEEDS=17..18` overrides both.
    pub fn seeds(self, seeds: Range<u64>) -> Self {
        Self { seeds, ..self }
    }

    /// Runs the seeds on all cores, and returns the failure of the lowest that has shown one.
    ///
    /// It takes at least a second, to see whether the clock changes a result. Panics inside it are not
    /// printed; the failure has the message and the place.
    pub fn run(&self) -> Result<Summary, Failure> {
        let invalid = |why| Failure::new(FailureKind::Other, why);
        let seeds = chosen_seeds(self.seeds.clone()).map_err(invalid)?;
        if seeds.is_empty() {
            return Err(invalid(format!("the range {seeds:?} has no seeds")));
        }
        let of_seed = |seed, failure| Failure { seed: Some(seed), ..failure };
        let (first, steps) = self.run_seed(seeds.start).map_err(|it| of_seed(seeds.start, it))?;
        let (earlier, began, calls) = (Earlier::<M>::of(&steps), Instant::now(), Mutex::new(first));
        let test = |seed| self.run_seed(seed).map(|(count, _)| *locked(&calls) += count);
        if let Some((seed, failure)) = failing(seeds.start + 1..seeds.end, 1, test).pop() {
            return Err(of_seed(seed, failure));
        }
        match earlier.differs_after(RECHECK_PAUSE.saturating_sub(began.elapsed())) {
            Some(failure) => Err(of_seed(seeds.start, failure)),
            None => Ok(Summary { seeds, calls: *locked(&calls) }),
        }
    }

    /// Returns the number of calls with a result, and the calls in the order of the log.
    fn run_seed(&self, seed: u64) -> Result<(u64, Vec<Step>), Failure> {
        let mut world = World::of_seed(seed, &Calls::<M>::new(&*self.command, &*self.query));
        let symptom = caught(FailureKind::Other, "the simulated cluster has failed", || {
            while world.workload.history.order.len() < self.commands_min {
                world.play_faults(false);
            }
            world.play_faults(true);
            world.play_incident();
        });
        let steps = world.workload.history.steps();
        diagnose(&steps, &self.invariants, symptom.is_err()).map_or(symptom, Err)?;
        Ok((world.workload.count, steps))
    }
}

impl<M: StateMachine> Debug for Simulation<'_, M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Simulation").field("seeds", &self.seeds).finish_non_exhaustive()
    }
}
