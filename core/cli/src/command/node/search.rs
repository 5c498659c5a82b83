//! Runs all tests with one seed after the other, until a run is not clean. So a bug that only a
//! late test shows is not kept waiting by the seeds of the early ones.

use super::Arguments;
use super::cluster::{Cluster, Launcher};
use super::report::{Aftermath, Judged, keep};
use super::shrink::{self, Case};
use crate::command::notes::Notes;
use crate::command::{FOUND, Line, say, show};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kvraft_debugger::hunt::Finding;
use kvraft_debugger::node::{Nodes, Run, Test, failure};
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The clean runs of a test.
struct Row {
    test: Test,
    passed: u64,
    virtual_ms: u64,
    rpcs: u64,
    wall: Duration,
}

impl Row {
    fn new(test: Test) -> Self {
        Self { test, passed: 0, virtual_ms: 0, rpcs: 0, wall: Duration::ZERO }
    }

    fn add(&mut self, run: &Run, wall: Duration) {
        self.passed += 1;
        self.virtual_ms += run.virtual_ms;
        self.rpcs += run.rpcs;
        self.wall += wall;
    }

    fn in_words(&self, width: usize) -> String {
        let Self { test, passed, virtual_ms, rpcs, wall } = self;
        let (seconds, tenths, wall) =
            (virtual_ms / 1000, virtual_ms / 100 % 10, wall.as_secs_f64());
        format!("{:width$} {passed:7} {seconds:8}.{tenths} {rpcs:10} {wall:8.2}", test.name)
    }
}

fn tell(arguments: &Arguments, lines: impl IntoIterator<Item = impl Into<Line>>) {
    if !arguments.json {
        show(lines.into_iter().map(Into::into));
    }
}

pub fn run(arguments: &Arguments, launch: &Launcher) -> Result<ExitCode, String> {
    let tests = arguments.test.iter().flat_map(|name| Test::named(name));
    let mut rows: Vec<Row> = tests.map(Row::new).collect();
    let width = rows.iter().map(|row| row.test.name.len()).max().unwrap_or_default();
    let seeds = arguments.seeds.clone().unwrap_or(0..1);
    let mut cluster = Cluster::start(launch, arguments.among_ours)?;
    let (start, mut clean, mut trace) = (Instant::now(), 0_u64, String::new());
    let mut notes = Notes::default();
    tell(arguments, arguments.skip.in_words());
    tell(arguments, [format!("{:width$}  passed  virtual s       RPCs   wall s", "test")]);
    let bar = progress((seeds.end - seeds.start).saturating_mul(rows.len() as u64), arguments.json);
    for seed in seeds.clone() {
        // A row is printed as soon as it is complete.
        let is_last = seed + 1 == seeds.end;
        for at in 0..rows.len() {
            let (test, begin) = (rows[at].test, Instant::now());
            bar.set_message(format!("seed {seed}, {:width$}", test.name));
            let run = cluster.lend(|nodes| play(arguments, &test, seed, nodes));
            let judged = Judged::new(test.name, seed, run, &arguments.skip)?;
            if !judged.is_clean() {
                drop(bar);
                let untold =
                    rows[if is_last { at } else { 0 }..].iter().filter(|row| row.passed > 0);
                tell(arguments, untold.map(|row| row.in_words(width)));
                tell(arguments, notes.in_words());
                return report(arguments, launch, (&test, judged), cluster.end(), clean);
            }
            if arguments.json {
                say(&judged.in_json(None).to_string());
            }
            judged.add_notes(&mut notes);
            rows[at].add(&judged.run, begin.elapsed());
            (clean, trace) = (clean + 1, judged.run.trace);
            bar.inc(1);
            if is_last {
                bar.suspend(|| tell(arguments, [rows[at].in_words(width)]));
            }
        }
    }
    drop(bar);
    tell(arguments, notes.in_words());
    keep(&arguments.out, notes.kept().map_or(&trace, |(_, trace)| trace))?;
    let kept = notes.kept().map(|(name, _)| format!("The trace of {name}, with its note,"));
    let kept = kept.as_deref().unwrap_or("The last run's trace");
    let (wall, out) = (start.elapsed().as_secs_f64(), arguments.out.display());
    tell(
        arguments,
        [
            "These tests are gentle: no request is late, and no snapshot is old. `--hunt` is not."
                .into(),
            format!("{clean} passed, 0 failed, {wall:.2} s. {kept} is in {out}."),
        ],
    );
    Ok(ExitCode::SUCCESS)
}

fn play(arguments: &Arguments, test: &Test, seed: u64, nodes: &mut dyn Nodes) -> Run {
    match arguments.only() {
        Some(only) => test.replay(seed, Some(only), nodes),
        None => test.run(seed, nodes),
    }
}

/// Tells of a run that was not clean, after a number of clean ones.
fn report(
    arguments: &Arguments,
    launch: &Launcher,
    (test, mut judged): (&Test, Judged),
    mut stderr: Vec<String>,
    clean: u64,
) -> Result<ExitCode, String> {
    let seed = judged.seed;
    let repeats = repeats(arguments, test, &judged, launch);
    let case = if arguments.shrink && repeats != Some(false) {
        shrunk(arguments, launch, test, seed)?
    } else {
        None
    };
    if let Some(case) = &case {
        let mut fresh = Cluster::start(launch, arguments.among_ours)?;
        let run = fresh.lend(|nodes| test.replay(seed, case.only.as_deref(), nodes));
        (judged, stderr) = (Judged::new(test.name, seed, run, &arguments.skip)?, fresh.end());
    }
    let aftermath = Aftermath { stderr, repeats };
    if arguments.json {
        let mut object = judged.in_json(Some(&aftermath));
        if let Some(case) = &case {
            object["shrunk"] = case.in_json();
        }
        say(&object.to_string());
    } else {
        show(judged.in_words(&aftermath, case.as_ref(), &arguments.out.display().to_string()));
    }
    keep(&arguments.out, &judged.run.trace)?;
    let only = case.as_ref().map_or(arguments.only(), |case| case.only.as_deref());
    let (out, flags) = (arguments.out.display(), shrink::flags(arguments, seed, only));
    tell(
        arguments,
        [
            String::new(),
            format!("{clean} passed, 1 failed. Its trace is in {out}: drop it on the page."),
            format!("To run it again: --test {} {flags}", test.name),
        ],
    );
    Ok(ExitCode::from(FOUND))
}

/// The run with as few decisions as are found; none if it does not fail again.
fn shrunk(
    arguments: &Arguments,
    launch: &Launcher,
    test: &Test,
    seed: u64,
) -> Result<Option<Case>, String> {
    let play = |only: Option<&[u64]>, nodes: &mut dyn Nodes| test.replay(seed, only, nodes);
    let mut cluster = Cluster::start(launch, arguments.among_ours)?;
    let run = cluster.play(|nodes| play(arguments.only(), nodes));
    // The first violation has the shortest story, and needs fewer of the test's faults than a demand.
    let findings = shrink::verdict(arguments, seed, &run)?.findings;
    let rank = |finding: &Finding| (!finding.is_damage && finding.judged.is_none(), finding.line);
    let Some(finding) = findings.into_iter().min_by_key(rank) else { return Ok(None) };
    let case = Case::new(seed, arguments.only().map(<[u64]>::to_vec), run, finding);
    case.shrunk(arguments, &mut cluster, &play, None).map(Some)
}

/// Whether new copies of the program make the same run. Not tried with one that was stuck or has ended.
fn repeats(arguments: &Arguments, test: &Test, judged: &Judged, launch: &Launcher) -> Option<bool> {
    let code = judged.run.failure.as_ref().map(|failure| failure.code);
    if code == Some(failure::WAITS.code) || code == Some(failure::ENDED.code) {
        return None;
    }
    let mut fresh = Cluster::start(launch, arguments.among_ours).ok()?;
    Some(fresh.lend(|nodes| play(arguments, test, judged.seed, nodes)).trace == judged.run.trace)
}

fn progress(runs: u64, is_hidden: bool) -> ProgressBar {
    let style = ProgressStyle::with_template("{msg} {wide_bar} {pos}/{len}, {eta} left");
    let bar = if is_hidden { ProgressBar::hidden() } else { ProgressBar::new(runs) };
    bar.with_style(style.expect("the template is right")).with_finish(ProgressFinish::AndClear)
}
