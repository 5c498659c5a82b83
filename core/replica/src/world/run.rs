//! The run of one seed, and the runs of many.

use super::files::small;
use super::incidents::incidents;
use super::restarts::restarts;
use super::restores::restores;
use super::{Workload, World};
use crate::locked;
use kvraft_engine::rng::Rng;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, thread};

/// How long the faults last, in ms.
pub const FAULTS_FOR: u64 = 5_000;

impl<W: Workload> World<W> {
    /// A cluster whose size the seed decides, and whether its servers may become unfit.
    pub fn of_seed(seed: u64, like: &W) -> Self {
        let mut world = Self::new(seed, [3, 3, 5, 3, 2, 3, 4, 3, 1][small(seed % 9)], like);
        let mut rng = Rng::new(!seed);
        world.doubts = rng.chance(500).then_some(rng);
        world
    }

    /// Faults, and then progress.
    pub fn play_faults(&mut self, may_damage: bool) {
        self.strike_for(FAULTS_FOR, may_damage);
        self.heal();
        self.repair();
        self.require_progress();
    }

    /// One more incident in the healed cluster. Then the history is checked.
    pub fn play_incident(&mut self) {
        // Stops and checks of files that the faults have caused end within this time.
        self.clients.are_paused = true;
        self.run(3_000);
        self.clients.are_paused = false;
        self.require_progress();
        if self.listed.len() >= 3 {
            let (leader, follower) = self.roles();
            let all = [&incidents()[..], &restores(), &restarts()].concat();
            self.rng.pick(&all).expect("there are some")(self, leader, follower);
            self.heal();
            self.require_progress();
        }
        self.judge_history();
    }
}

/// The seeds of `KVRAFT_SEEDS`, such as `500..600` or `600` for those from 0; `usual` without it.
pub fn chosen_seeds(usual: Range<u64>) -> Result<Range<u64>, String> {
    let Ok(text) = env::var("KVRAFT_SEEDS") else { return Ok(usual) };
    let (first, end) = text.split_once("..").unwrap_or(("0", &text));
    let seeds = first.trim().parse().and_then(|first| Ok(first..end.trim().parse()?));
    seeds.map_err(|_| format!("KVRAFT_SEEDS is {text:?}; write it as 500..600"))
}

/// Tests seeds on all cores, until `most` have failed. Returns the lowest that fail, with their errors.
pub fn failing<E: Send>(
    seeds: Range<u64>,
    most: usize,
    test: impl Fn(u64) -> Result<(), E> + Sync,
) -> Vec<(u64, E)> {
    // Seeds are taken in order, so all before one that fails are tested.
    let (seeds, count) = (Mutex::new(seeds), AtomicUsize::new(0));
    let next = || if count.load(Ordering::Relaxed) < most { locked(&seeds).next() } else { None };
    let work = || {
        let failed = std::iter::from_fn(next).filter_map(|seed| Some((seed, test(seed).err()?)));
        failed.inspect(|_| _ = count.fetch_add(1, Ordering::Relaxed)).collect::<Vec<_>>()
    };
    let mut failed: Vec<_> = thread::scope(|scope| {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let threads: Vec<_> = (0..cores).map(|_| scope.spawn(work)).collect();
        threads.into_iter().flat_map(|it| it.join().expect("a test catches its panics")).collect()
    });
    failed.sort_by_key(|(seed, _)| *seed);
    failed.truncate(most);
    failed
}
