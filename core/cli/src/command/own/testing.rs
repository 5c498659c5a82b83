//! Runs all tests with one seed after the other, until a run is not clean. So a bug that only a
//! late test shows is not kept waiting by the seeds of the early ones.

use super::hunt_report::Saved;
use crate::command::findings::{Findings, Setting};
use crate::command::notes::Notes;
use crate::command::program::{Player, Target, Ticket, Trial};
use crate::command::review::UNTOLD;
use crate::command::skip::Skip;
use crate::command::{FOUND, printable, say, say_lines, show};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kvraft_debugger::evidence::What;
use std::ops::Range;
use std::thread;
use std::time::{Duration, Instant};

pub struct Task<'a> {
    /// Neither is empty.
    pub tests: Vec<String>,
    pub seeds: Range<u64>,
    /// As in a ticket.
    pub only: Option<Vec<String>>,
    pub jobs: usize,
    /// The maximum number of runs for shrinking a failure; none if it stays as it is.
    pub tries: Option<u32>,
    pub skip: &'a Skip,
    pub is_json: bool,
}

/// Nothing but the time depends on the number of jobs.
pub struct Tested {
    /// The first run that is not clean, or else the last; and the number of runs up to it.
    pub last: Trial,
    pub runs: u64,
    pub notes: Notes,
    pub time: Duration,
}

/// The clean runs of a test that are not printed yet.
#[derive(Clone, Default)]
struct Row {
    passed: u64,
    virtual_time: Duration,
    rpcs: usize,
    wall: Duration,
}

impl Row {
    fn add(&mut self, trial: &Trial, wall: Duration) {
        let records = trial.run().map_or(&[][..], |run| &run.records);
        self.passed += 1;
        self.virtual_time += Duration::from_micros(records.last().map_or(0, |last| last.time));
        self.rpcs += records.iter().filter(|it| matches!(it.what, What::Sent { .. })).count();
        self.wall += wall;
    }
}

impl Task<'_> {
    /// Prints a table, unless it is for JSON. `on_clean` gets each clean run.
    pub fn run(
        &self,
        target: &dyn Target,
        mut on_clean: impl FnMut(&Trial),
    ) -> Result<Tested, String> {
        let count = (self.seeds.end - self.seeds.start).saturating_mul(self.tests.len() as u64);
        let players = (0..count).take(self.jobs).map(|_| target.player());
        let mut players = players.collect::<Result<Vec<_>, _>>()?;
        if !self.is_json {
            say_lines(self.skip.in_words());
            say(&format!("{:1$}  passed  virtual s       RPCs   wall s", "test", self.width()));
        }
        let (start, bar, module) = (Instant::now(), self.progress(count), target.hash());
        let (mut rows, mut notes) = (vec![Row::default(); self.tests.len()], Notes::default());
        let ticket = |test: &String, seed| Ticket {
            test: test.clone(),
            seed,
            module,
            only: self.only.clone(),
        };
        let mut tickets =
            self.seeds.clone().flat_map(|seed| self.tests.iter().map(move |it| ticket(it, seed)));
        let (mut runs, mut at) = (0, 0);
        let mut last = 'search: loop {
            for (outcome, player) in
                self.play(&mut players, &mut tickets).into_iter().zip(&mut players)
            {
                let (mut trial, wall) = outcome?;
                let Ticket { test, seed, .. } = &trial.played.ticket;
                runs += 1;
                if !trial.is_clean() {
                    trial.played.stderr = player.end();
                    break 'search trial;
                }
                notes.add((test, *seed), &trial.played.trace, (&trial.evidence, &trial.analyses));
                on_clean(&trial);
                rows[at].add(&trial, wall);
                bar.set_message(format!("seed {seed}, {:1$}", printable(test), self.width()));
                bar.inc(1);
                // A row is printed as soon as it is complete.
                if seed + 1 == self.seeds.end {
                    bar.suspend(|| self.print(test, &std::mem::take(&mut rows[at])));
                }
                at = (at + 1) % rows.len();
                if runs == count {
                    break 'search trial;
                }
            }
        };
        drop((bar, players));
        self.tests.iter().zip(&rows).for_each(|(test, row)| self.print(test, row));
        let time = start.elapsed();
        if !last.is_clean() {
            last = target.examine(last, self.skip, self.tries)?;
        }
        Ok(Tested { last, runs, notes, time })
    }

    /// Gives each player one ticket.
    fn play(
        &self,
        players: &mut [Box<dyn Player + '_>],
        tickets: impl Iterator<Item = Ticket>,
    ) -> Vec<Result<(Trial, Duration), String>> {
        let start = Instant::now();
        thread::scope(|scope| {
            let threads = players.iter_mut().zip(tickets).map(|(player, ticket)| {
                scope.spawn(move || Ok((player.test(ticket)?.judge(self.skip)?, start.elapsed())))
            });
            let threads: Vec<_> = threads.collect();
            threads.into_iter().map(|thread| thread.join().expect("a run does not panic")).collect()
        })
    }

    fn width(&self) -> usize {
        self.tests.iter().map(String::len).max().unwrap_or_default().min(100)
    }

    fn print(&self, test: &str, Row { passed, virtual_time, rpcs, wall }: &Row) {
        let (width, seconds, wall) = (self.width(), virtual_time.as_secs_f64(), wall.as_secs_f64());
        if *passed > 0 && !self.is_json {
            say(&format!("{test:width$} {passed:7} {seconds:10.1} {rpcs:10} {wall:8.2}"));
        }
    }

    fn progress(&self, runs: u64) -> ProgressBar {
        let style = ProgressStyle::with_template("{msg} {wide_bar} {pos}/{len}, {eta} left");
        let bar = if self.is_json { ProgressBar::hidden() } else { ProgressBar::new(runs) };
        bar.with_style(style.expect("the template is right")).with_finish(ProgressFinish::AndClear)
    }
}

impl Tested {
    pub fn exit_code(&self) -> u8 {
        match &self.last {
            last if last.has_failed() => FOUND,
            last if last.is_clean() => 0,
            _ => UNTOLD,
        }
    }

    /// The trace of the run that failed, or else of one with a note, or else of the last.
    pub fn trace(&self) -> &str {
        let noted = self.notes.kept().filter(|_| self.last.is_clean());
        noted.unwrap_or(&self.last.played.trace)
    }

    pub fn print(&self, saved: &Saved) {
        let Self { last, runs, notes, time } = self;
        show(notes.in_words());
        if last.is_clean() {
            say(
                "These tests are gentle: no request is late, and no snapshot is old. `kvraft-lab hunt` is not.",
            );
            say_lines(saved.trace.iter().map(|path| notes.say_where(path)));
            return say(&format!("{runs} passed, 0 failed, {:.2} s.", time.as_secs_f64()));
        }
        let (played, Ticket { test, seed, .. }) = (&last.played, &last.played.ticket);
        let what = match (&played.failure, last.complaint()) {
            (Some(failure), _) => format!(", at {} ms: {failure}", played.virtual_ms),
            (None, Some(_)) => ": the test failed.".to_owned(),
            _ if last.has_failed() => ": a checker reports a violated property.".to_owned(),
            _ => ": no result.".to_owned(),
        };
        say_lines(["", &format!("{test}, seed {seed}{what}")]);
        say_lines(played.stopped.iter().chain(&played.details()));
        say_lines(last.shrunk.iter().flat_map(|shrunk| shrunk.in_words("Decisions")));
        let out = saved.trace.as_ref().map(|path| path.display().to_string());
        show(Findings::of(&last.reported()).in_words(&Setting::of_own_run(), out.as_deref()));
        let end = if last.has_failed() { "failed" } else { "without a result" };
        say_lines(["", &format!("{} passed, 1 {end}.", runs - 1)]);
        saved.print();
    }
}
