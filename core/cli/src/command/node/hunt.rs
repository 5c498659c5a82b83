//! `--hunt`: plays seeds on all cores, groups their findings, and shrinks a run for each group.

use super::Arguments;
use super::bag::{Bag, Group, Told};
use super::cluster::{Cluster, Launcher};
use super::report::Aftermath;
use super::shrink::{Case, verdict};
use crate::command::{FOUND, say, say_lines, show};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kvraft_debugger::node::{Hunt, Nodes};
use std::process::ExitCode;
use std::sync::{Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};

/// The time of a search without `--for` and `--seeds`.
const DEFAULT_TIME: Duration = Duration::from_secs(30);
/// The least time for shrinking. It gets as much as the search, if that is more.
const SHRINK_TIME: Duration = Duration::from_secs(10);

/// What the threads share.
struct Hunter<'a> {
    arguments: &'a Arguments,
    launch: &'a Launcher,
    hunt: Hunt,
    jobs: usize,
    /// The limit of the search; none if it plays all of its seeds.
    time: Option<Duration>,
    bar: ProgressBar,
}

pub fn run(arguments: &Arguments, launch: &Launcher) -> Result<ExitCode, String> {
    let faults = arguments.faults.unwrap_or_default();
    let hunt = Cluster::start(launch, arguments.among_ours)?.lend(|nodes| Hunt::new(faults, nodes));
    if !arguments.json {
        say_lines(arguments.skip.in_words());
        say_lines(hunt.remarks().iter().map(|remark| remark.sentence.to_string()));
    }
    let cores = || thread::available_parallelism().map_or(1, usize::from);
    let hunter = Hunter {
        arguments,
        launch,
        hunt,
        jobs: arguments.jobs.map_or_else(cores, usize::from),
        time: arguments.time.or(arguments.seeds.is_none().then_some(DEFAULT_TIME)),
        bar: progress(arguments.json),
    };
    let bag = hunter.search()?;
    let told = hunter.shrink_all(&bag.groups)?;
    drop(hunter);
    bag.keep(arguments, &told)?;
    if arguments.json {
        bag.in_json(arguments, &hunt, &told).iter().for_each(|object| say(&object.to_string()));
    } else {
        show(bag.in_words(arguments, &hunt, &told));
    }
    Ok(if told.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FOUND) })
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no holder panics")
}

impl Hunter<'_> {
    /// Gives each task to one of the threads, each of which has its own copies of the program. An
    /// error ends them all.
    fn share<T>(
        &self,
        tasks: impl Iterator<Item = T> + Send,
        work: impl Fn(T, &mut Cluster<'_>) -> Result<(), String> + Sync,
    ) -> Result<(), String> {
        let tasks = Mutex::new(Ok(tasks));
        let next = || lock(&tasks).as_mut().ok()?.next();
        let work_off = || {
            let Some(first) = next() else { return Ok(()) };
            let mut cluster = Cluster::start(self.launch, self.arguments.among_ours)?;
            let mut own = [first].into_iter().chain(std::iter::from_fn(next));
            own.try_for_each(|task| work(task, &mut cluster))
        };
        thread::scope(|scope| {
            for _ in 0..self.jobs {
                scope.spawn(|| work_off().map_err(|error: String| *lock(&tasks) = Err(error)));
            }
        });
        tasks.into_inner().expect("no holder panics").map(drop)
    }

    fn search(&self) -> Result<Bag, String> {
        let (start, arguments) = (Instant::now(), self.arguments);
        let seeds = arguments.seeds.clone().unwrap_or(0..u64::MAX);
        let first = seeds.start;
        let is_in_time =
            |seed: &u64| *seed == first || self.time.is_none_or(|time| start.elapsed() < time);
        let bag = Mutex::new(Bag::default());
        self.share(seeds.take_while(is_in_time), |seed, cluster| {
            let run = cluster.play(|nodes| self.hunt.run(seed, arguments.only(), nodes));
            let verdict = verdict(arguments, seed, &run)?;
            let mut bag = lock(&bag);
            bag.add(arguments, seed, run, verdict, start.elapsed());
            self.bar.set_message(bag.progress());
            Ok(())
        })?;
        let mut bag = bag.into_inner().expect("no holder panics");
        bag.sort();
        Ok(bag)
    }

    fn shrink_all(&self, groups: &[Group]) -> Result<Vec<Told>, String> {
        let rounds = u32::try_from(groups.len().div_ceil(self.jobs).max(1)).unwrap_or(u32::MAX);
        let time = self.time.map(|time| time.max(SHRINK_TIME) / rounds);
        let told = Mutex::new(Vec::new());
        self.share(groups.iter().enumerate(), |(at, group), cluster| {
            self.bar.set_message(format!("shrinking finding {} of {}", at + 1, groups.len()));
            let one = self.shrink(group, cluster, time.map(|time| Instant::now() + time))?;
            lock(&told).push((at, one));
            Ok(())
        })?;
        let mut told = told.into_inner().expect("no holder panics");
        told.sort_by_key(|(at, _)| *at);
        Ok(told.into_iter().map(|(_, one)| one).collect())
    }

    /// Shrinks each case of a group, and plays the one with the shortest story on new copies of the program.
    fn shrink(
        &self,
        group: &Group,
        cluster: &mut Cluster<'_>,
        deadline: Option<Instant>,
    ) -> Result<Told, String> {
        let mut cases = group.cases.clone();
        for case in cases.iter_mut().filter(|_| self.arguments.only.is_none()) {
            let seed = case.seed;
            let play =
                |only: Option<&[u64]>, nodes: &mut dyn Nodes| self.hunt.run(seed, only, nodes);
            *case = case.clone().shrunk(self.arguments, cluster, &play, deadline)?;
        }
        let rank = |case: &Case| (case.finding.class, case.story().steps().count());
        let case = cases.into_iter().min_by_key(rank).expect("a group has a case");
        let mut fresh = Cluster::start(self.launch, self.arguments.among_ours)?;
        let again = fresh.lend(|nodes| self.hunt.run(case.seed, case.only.as_deref(), nodes));
        let repeats = Some(again.trace == case.run.trace);
        Ok(Told { case, aftermath: Aftermath { stderr: fresh.end(), repeats } })
    }
}

fn progress(is_hidden: bool) -> ProgressBar {
    let style = ProgressStyle::with_template("{elapsed:>4}  {wide_msg}");
    let bar = if is_hidden { ProgressBar::hidden() } else { ProgressBar::no_length() };
    bar.with_style(style.expect("the template is right")).with_finish(ProgressFinish::AndClear)
}
