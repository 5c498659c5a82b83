//! The checks of the stages in which a reader builds a Raft and its store.
//!
//! A check is a script on the world of nodes, as a test of the course is. But it also steers single
//! timers and messages, so that it is short, and works on a Raft of which later parts are missing.
//! Only what the servers do can fail it.

mod words;

mod steering;

mod campaigns;

mod entries;

mod calls;

mod scripts;

mod table;

mod report;

mod hints;

use super::failure::Result;
use super::hunt::Hunt;
use super::nodes::Nodes;
use super::run::Run;
use super::world::NodeWorld;
use crate::hunt::search::USUAL_TRIES;
use crate::hunt::{Faults, Finding, Shrinker, Verdict};
use kvraft_engine::types::NodeId;
pub use report::{Checked, Ending, Step};
use steering::{Moment, Steered, Steering};
pub use table::Check;
use table::Play;
pub use words::STAGE_WORDS;
use words::sentence;

/// The number of runs in one part of a check that hunts.
const PART: u64 = 10;

impl Check {
    /// The number of its parts. It has passed once all have.
    pub fn parts(&self) -> u64 {
        match self.play {
            Play::Steered { .. } => 1,
            Play::Hunt { runs, .. } => runs / PART,
        }
    }

    /// Runs a part. `source` is empty, or the `source` line of a program whose outputs name their lines.
    pub fn run(&self, seed: u64, part: u64, nodes: &mut dyn Nodes, source: &str) -> Checked {
        if let Play::Hunt { first, runs } = self.play {
            let skipped = (seed % (1 << 32)) * runs + part * PART;
            return hunt((skipped..skipped + PART).map(|run| first + 2 * run), nodes, source);
        }
        let mut world = NodeWorld::new(nodes, self.servers(), seed);
        let mut steering = Steering::new(&mut world);
        let result = self.steer(&mut steering);
        let said = steering.steps;
        let (is_given, at, failure) = match result {
            Ok(is_given) => (is_given, Moment::default(), None),
            Err(stopped) => (false, stopped.at, Some(*stopped.failure)),
        };
        let ending = if is_given { Ending::Given } else { report::ending_of(failure.as_ref()) };
        world.end_calls();
        if matches!(ending, Ending::Passed | Ending::Failed) {
            world.trace_result(self.id, failure.as_ref());
        }
        let checked = Checked::new(ending, world.into_run(self.id, seed, failure), seed);
        if checked.headline.is_some() { checked.with_steps(&said, &at, source) } else { checked }
    }

    /// The number of its servers, unless it hunts.
    pub(super) fn servers(&self) -> u32 {
        if let Play::Steered { servers, .. } = self.play { servers } else { 0 }
    }

    /// Plays its script in a new world.
    pub(super) fn play_in(&self, world: &mut NodeWorld<'_>) -> Result {
        self.steer(&mut Steering::new(world)).map(drop).map_err(|stopped| *stopped.failure)
    }

    /// Returns whether the check is only about our own Raft, and so was left out.
    fn steer(&self, run: &mut Steering<'_, '_>) -> Steered<bool> {
        let Play::Steered { has_clients, has_snapshots, script, .. } = self.play else {
            return Ok(false);
        };
        run.world.snapshot_every = has_snapshots.then_some(scripts::restart::EVERY);
        run.world.add_clients(if has_clients { calls::CLIENTS } else { 0 });
        for server in run.all() {
            run.act(|world| world.begin_life(server.0))?;
        }
        if !has_clients && run.world.memory(0).our_raft.is_some() {
            return Ok(true);
        }
        let server = NodeId(0);
        let start = run.last_of(server);
        start.ensure(!has_clients || run.world.ledger.is_foreign, || {
            sentence!(NO_SERVICE, server = server)
        })?;
        script(run).map(|()| false)
    }
}

fn finding_in(run: &Run, is_it: impl Fn(&Finding) -> bool) -> Option<Finding> {
    Verdict::read(&run.trace).ok()?.findings.into_iter().find(is_it)
}

/// Ends at the first run with a finding, and shrinks that.
fn hunt(seeds: impl Iterator<Item = u64>, nodes: &mut dyn Nodes, source: &str) -> Checked {
    let (hunt, mut last) = (Hunt::new(Faults::default(), nodes), None);
    for seed in seeds {
        let run = hunt.run(seed, None, nodes);
        let Some(goal) = finding_in(&run, |_| true) else {
            last = Some(Checked::new(report::ending_of(run.failure.as_ref()), run, seed));
            continue;
        };
        // A node that has ended or hangs is not asked again.
        let tries =
            if run.failure.as_ref().is_some_and(report::is_gone) { 0 } else { USUAL_TRIES / 4 };
        let (mut shrinker, mut best) = (Shrinker::of(&goal, tries), (run, None));
        while let Some(only) = shrinker.next_try() {
            let run = hunt.run(seed, Some(&only), nodes);
            let found = finding_in(&run, |it| it.is_like(&goal));
            if found.is_some() {
                best = (run, Some(only));
            }
            shrinker.tell(found.map(|it| it.decisions));
        }
        return Checked { only: best.1, ..Checked::new(Ending::Failed, best.0, seed) }
            .with_finding(source);
    }
    last.expect("a part has runs")
}
