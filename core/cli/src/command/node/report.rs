//! Judges the trace of a run, and tells the result.

use super::shrink::Case;
use crate::command::findings::{Findings, Reported, Setting};
use crate::command::notes::Notes;
use crate::command::skip::Skip;
use crate::command::{Line, review};
use kvraft_debugger::evidence::{self, Evidence, Review};
use kvraft_debugger::node::{Failure, Run};
use serde_json::{Value, json};
use std::path::Path;

/// The number of lines of stderr that are printed: of the node at fault, or else of each node.
const STDERR_LINES: [usize; 2] = [30, 5];

const DIFFERS: &str = "A second run with this seed was different. Use only `now` and `random`, keep no variable \
    over an `init`, and do not depend on the order of a hash table.";

pub struct Judged {
    test: &'static str,
    pub seed: u64,
    pub run: Run,
    /// The trace as it was read. It has one run, and so `reviews` has one review.
    evidence: Evidence,
    reviews: Vec<Review>,
    skipped: Vec<&'static str>,
}

/// The facts that are gathered only after a run that was not clean.
pub struct Aftermath {
    /// The end of each node's stderr.
    pub stderr: Vec<String>,
    /// Whether a second run was the same; none if it was not tried.
    pub repeats: Option<bool>,
}

impl Aftermath {
    /// The lines that a node has failed at, the ends of stderr, and whether the run repeats.
    pub fn in_words(&self, failure: Option<&Failure>) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(failure) = failure {
            lines.extend(failure.input.iter().map(|line| format!("  > {line}")));
            lines.extend(failure.output.iter().map(|line| format!("  < {line}")));
        }
        let at_fault = failure.and_then(|failure| failure.server);
        for (server, stderr) in (0..).zip(&self.stderr) {
            if !stderr.is_empty() && at_fault.is_none_or(|at_fault| at_fault == server) {
                let shown = STDERR_LINES[usize::from(at_fault.is_none())];
                let skipped = stderr.lines().count().saturating_sub(shown);
                lines.push(format!("The end of S{server}'s stderr:"));
                lines.extend(stderr.lines().skip(skipped).map(|line| format!("  {line}")));
            }
        }
        if self.repeats == Some(false) {
            lines.push(DIFFERS.to_owned());
        }
        lines
    }
}

pub fn failure_in_json(failure: &Failure) -> Value {
    json!({
        "code": failure.code, "text": failure.to_string(), "server": failure.server,
        "input": failure.input, "output": failure.output,
    })
}

/// Writes a trace.
pub fn keep(file: &Path, trace: &str) -> Result<(), String> {
    std::fs::write(file, trace).map_err(|error| format!("{}: {error}", file.display()))
}

impl Judged {
    pub fn new(test: &'static str, seed: u64, run: Run, skip: &Skip) -> Result<Self, String> {
        let evidence = evidence::read(&run.trace);
        let evidence =
            evidence.map_err(|error| format!("The trace of {test}, seed {seed}: {error}"))?;
        let mut reviews = review::reviews(&evidence);
        skip.apply(&mut reviews);
        Ok(Self { test, seed, run, evidence, reviews, skipped: skip.ids() })
    }

    fn has_violation(&self) -> bool {
        self.reviews.iter().any(|review| !review.violations.is_empty())
    }

    pub fn is_clean(&self) -> bool {
        self.run.failure.is_none() && !self.has_violation()
    }

    pub fn add_notes(&self, notes: &mut Notes) {
        notes.add((self.test, self.seed), &self.run.trace, (&self.evidence, &self.reviews));
    }

    /// The failure and the findings. `case` is what the run was shrunk to, and `out` has its trace.
    pub fn in_words(&self, aftermath: &Aftermath, case: Option<&Case>, out: &str) -> Vec<Line> {
        let Self { test, seed, run, .. } = self;
        let mut lines = vec![String::new()];
        if let Some(failure) = &run.failure {
            lines.push(format!("{test}, seed {seed}, at {} ms: {failure}", run.virtual_ms));
        } else {
            // A replay without some of the test's faults has no result.
            let result =
                if self.evidence.runs[0].result.is_some() { "the test passed, but " } else { "" };
            lines.push(format!("{test}, seed {seed}: {result}a judge reports a broken promise."));
        }
        lines.extend(aftermath.in_words(run.failure.as_ref()));
        lines.extend(case.map(Case::decisions_in_words));
        let mut runs = Reported::all(&self.evidence, &self.reviews);
        if let Some(case) = case {
            runs[0].lead_with(&case.finding, &run.trace);
        }
        let blocks = Findings::of(&runs).in_words(&Setting::of_own_run(), Some(out));
        lines.iter().map(Line::from).chain(blocks).collect()
    }

    pub fn in_json(&self, aftermath: Option<&Aftermath>) -> Value {
        let run = &self.run;
        let mut object = json!({
            "test": self.test, "seed": self.seed, "passed": self.is_clean(),
            "virtualMs": run.virtual_ms, "rpcs": run.rpcs, "lines": run.lines,
            "skipped": self.skipped,
        });
        let (traced, review) = (&self.evidence.runs[0], &self.reviews[0]);
        object["notes"] = review::findings_in_json(traced, &review.notes);
        if let Some(failure) = &run.failure {
            object["failure"] = failure_in_json(failure);
        }
        if let Some(Aftermath { stderr, repeats }) = aftermath {
            object["violations"] = review::findings_in_json(traced, &review.violations);
            Reported::new(&self.evidence, traced, review).add_to(&mut object);
            object["stderr"] = json!(stderr);
            object["repeats"] = json!(repeats);
        }
        object
    }
}
