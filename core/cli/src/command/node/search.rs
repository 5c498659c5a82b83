//! Runs each test with each seed, until a run is not clean.

use super::Arguments;
use super::cluster::{Cluster, Launcher};
use super::report::{Aftermath, Judged};
use crate::command::notes::Notes;
use crate::command::{FOUND, say, say_lines};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kvraft_core::node::{AmongOurs, Run, Test, failure};
use std::process::ExitCode;
use std::time::Instant;

pub fn run(arguments: &Arguments, launch: &Launcher) -> Result<ExitCode, String> {
    let tests: Vec<Test> = arguments.test.iter().flat_map(|name| Test::named(name)).collect();
    let width = tests.iter().map(|test| test.name.len()).max().unwrap_or_default();
    let seeds = arguments.seeds.end - arguments.seeds.start;
    let tell = |line: String| {
        if !arguments.json {
            say(&line);
        }
    };
    let mut cluster = Cluster::start(launch)?;
    let (start, mut clean, mut trace) = (Instant::now(), 0_u64, String::new());
    let mut notes = Notes::default();
    arguments.skip.in_words().into_iter().for_each(tell);
    tell(format!("{:width$}  passed  virtual s       RPCs   wall s", "test"));
    for test in &tests {
        let (bar, begin, mut virtual_ms, mut rpcs) =
            (progress(test, seeds, arguments.json), Instant::now(), 0, 0);
        for seed in arguments.seeds.clone() {
            let run = run_once(arguments, test, seed, &mut cluster);
            let judged = Judged::new(test.name, seed, run, &arguments.skip)?;
            if !judged.is_clean() {
                drop(bar);
                notes.in_words().into_iter().for_each(tell);
                let stderr = cluster.end();
                let aftermath =
                    Aftermath { stderr, repeats: repeats(arguments, test, &judged, launch) };
                if arguments.json {
                    say(&judged.in_json(Some(&aftermath)).to_string());
                } else {
                    say_lines(judged.in_words(&aftermath));
                }
                keep(arguments, &judged.run.trace)?;
                let (out, name, next) = (arguments.out.display(), test.name, seed + 1);
                tell(String::new());
                tell(format!(
                    "{clean} passed, 1 failed. Its trace is in {out}: drop it on the page."
                ));
                let skip = arguments.skip.flag();
                tell(format!("To run it again: --test {name} --seeds {seed}..{next}{skip}"));
                return Ok(ExitCode::from(FOUND));
            }
            if arguments.json {
                say(&judged.in_json(None).to_string());
            }
            judged.add_notes(&mut notes);
            clean += 1;
            virtual_ms += judged.run.virtual_ms;
            rpcs += judged.run.rpcs;
            trace = judged.run.trace;
            bar.inc(1);
        }
        drop(bar);
        let (seconds, tenths, wall) =
            (virtual_ms / 1000, virtual_ms / 100 % 10, begin.elapsed().as_secs_f64());
        tell(format!("{:width$} {seeds:7} {seconds:8}.{tenths} {rpcs:10} {wall:8.2}", test.name));
    }
    notes.in_words().into_iter().for_each(tell);
    keep(arguments, notes.kept().map_or(&trace, |(_, trace)| trace))?;
    let kept = notes.kept().map(|(name, _)| format!("The trace of {name}, with its note,"));
    let kept = kept.as_deref().unwrap_or("The last run's trace");
    let (wall, out) = (start.elapsed().as_secs_f64(), arguments.out.display());
    tell(format!("{clean} passed, 0 failed, {wall:.2} s. {kept} is in {out}."));
    Ok(ExitCode::SUCCESS)
}

fn run_once(arguments: &Arguments, test: &Test, seed: u64, cluster: &mut Cluster<'_>) -> Run {
    if arguments.among_ours {
        test.run(seed, &mut AmongOurs::new(cluster))
    } else {
        test.run(seed, cluster)
    }
}

/// Whether new copies of the program make the same run. Not tried with one that was stuck or has ended.
fn repeats(arguments: &Arguments, test: &Test, judged: &Judged, launch: &Launcher) -> Option<bool> {
    let code = judged.run.failure.as_ref().map(|failure| failure.code);
    if code == Some(failure::WAITS.code) || code == Some(failure::ENDED.code) {
        return None;
    }
    Some(
        run_once(arguments, test, judged.seed, &mut Cluster::start(launch).ok()?).trace
            == judged.run.trace,
    )
}

fn keep(arguments: &Arguments, trace: &str) -> Result<(), String> {
    std::fs::write(&arguments.out, trace)
        .map_err(|error| format!("{}: {error}", arguments.out.display()))
}

fn progress(test: &Test, seeds: u64, is_hidden: bool) -> ProgressBar {
    let style = ProgressStyle::with_template("{msg} {wide_bar} {pos}/{len}, {eta} left");
    let bar = if is_hidden { ProgressBar::hidden() } else { ProgressBar::new(seeds) };
    bar.with_style(style.expect("the template is right"))
        .with_message(test.name)
        .with_finish(ProgressFinish::AndClear)
}
