//! One live run from its beginning to its end, and what is told of it.

use crate::command::findings::{Findings, Reported, Setting};
use crate::command::skip::Skip;
use crate::command::{FOUND, review, say, say_lines, show};
use kvraft_debugger::evidence::{self, GrowingRun, Harm, Standing};
use kvraft_debugger::live::{Ending, Live};
use serde_json::json;
use std::ops::Range;
use std::path::Path;

/// The size of a trace at which its run is stopped.
const TRACE_MAX: usize = 128 << 20;

/// What is known of the program and of the output.
pub struct Task<'a> {
    /// The hash of the program.
    pub module: u32,
    pub seeds: Range<u64>,
    pub skip: &'a Skip,
    pub out: Option<&'a Path>,
    /// Whether nothing is printed of each run.
    pub is_quiet: bool,
}

pub struct Played {
    live: Live,
    pub trace: String,
    /// What the host knows of an early end: the limit, or the lines that a node has failed at.
    pub remarks: Vec<String>,
    /// Why a node has failed.
    pub failure: Option<String>,
}

impl Played {
    /// Plays a run on a cluster, which answers an order.
    pub fn new(mut live: Live, mut cluster: impl FnMut(&str) -> String) -> Result<Self, String> {
        let (mut run, mut trace, mut remarks) = (GrowingRun::new(), String::new(), Vec::new());
        while let Some(order) = live.next(&mut run) {
            let answer = if trace.len() <= TRACE_MAX {
                cluster(&order)
            } else {
                remarks.push(format!("The trace has reached {} MiB, its limit.", TRACE_MAX >> 20));
                json!({ "now": live.now() * 1000, "ended": true }).to_string()
            };
            let lines = live.answer(&answer).map_err(|error| error.to_string())?;
            run.push(lines).map_err(|error| format!("The trace of the run: {error}"))?;
            trace += lines;
        }
        Ok(Self { live, trace, remarks, failure: None })
    }

    pub fn link(&self) -> String {
        self.live.link()
    }

    /// Judges and prints it, and returns its exit code. One run among many is told in full only if
    /// it has a finding or a wrong step.
    pub fn report(&mut self, task: &Task<'_>, is_single: bool) -> Result<u8, String> {
        let evidence = if self.trace.is_empty() {
            Ok(evidence::Evidence::default())
        } else {
            evidence::read(&self.trace)
        };
        let evidence = evidence.map_err(|error| format!("The trace of the run: {error}"))?;
        // The failure of a run with a result is told as a finding.
        let lacks_result = evidence.runs.iter().all(|run| run.result.is_none());
        self.remarks.splice(..0, self.failure.take().filter(|_| lacks_result));
        let mut analyses = review::analyses(&evidence);
        task.skip.apply(&mut analyses);
        let runs = Reported::all(&evidence, &analyses);
        let standings = analyses.iter().flat_map(|it| &it.review().standings);
        let held = standings.filter(|(_, standing)| matches!(standing, Standing::Holds(_))).count();
        let ending = self.live.outcome().map(|outcome| outcome.ending);
        let has_gone_wrong = runs.iter().any(Reported::has_gone_wrong);
        let misfits = self.live.actions().iter().filter(|done| done.refusal.is_some()).count();
        // A person who takes over ends a scenario, and that is no failure of the replay.
        let is_missed = ending == Some(Ending::NotReached) && self.live.actions().is_empty();
        let code = if has_gone_wrong || ending == Some(Ending::Finding) {
            FOUND
        } else if is_missed || misfits > 0 || self.live.has_ended() || held == 0 {
            review::UNTOLD
        } else {
            0
        };
        if task.is_quiet {
            return Ok(code);
        }
        let mut notes = analyses.iter().flat_map(|it| &it.review().notes);
        let is_full = is_single || code == FOUND || notes.any(|it| it.harm() == Harm::WrongStep);
        say_lines(self.steps(is_full));
        // The judges of a whole trace see more than those of a growing one.
        let outcome =
            self.live.outcome().filter(|one| !has_gone_wrong || one.ending == Ending::Finding);
        let result = match outcome.filter(|_| self.live.actions().is_empty()) {
            Some(outcome) => outcome.statement.sentence.to_string(),
            None if code == FOUND => "The run has a finding.".to_owned(),
            None if self.live.has_ended() => {
                "The run has ended early, without a finding.".to_owned()
            }
            None if misfits > 0 => {
                format!("No finding, but actions that no longer fit: {misfits}.")
            }
            None if held == 0 => "No property could be checked.".to_owned(),
            None => format!(
                "No finding in {} ms; properties that were checked and hold: {held}.",
                self.live.now()
            ),
        };
        say(&format!("{}: {result}", self.name()));
        say_lines(&self.remarks);
        if is_full {
            let out = task.out.map(|out| out.display().to_string());
            show(Findings::of(&runs).in_words(&Setting::of_own_run(), out.as_deref()));
        }
        Ok(code)
    }

    fn name(&self) -> String {
        let kind = self.live.scenario().map_or("live", |scenario| scenario.id);
        format!("{kind}, seed {}", self.live.seed())
    }

    /// The captions and the actions, each with its time.
    fn steps(&self, is_full: bool) -> impl Iterator<Item = String> {
        let captions = self.live.captions().iter().filter(move |_| is_full);
        let captions = captions.map(|one| (one.at, one.statement.sentence.to_string()));
        let actions = self.live.actions().iter().map(|done| match &done.refusal {
            None => (done.at(), done.line().to_owned()),
            Some(why) => (done.at(), format!("{}  <- not done: {}", done.line(), why.sentence)),
        });
        captions.chain(actions).map(|(at, text)| format!("{at:>8} ms  {text}"))
    }
}
