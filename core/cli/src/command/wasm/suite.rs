//! A module of tests that the tap has built, and one run of it.
//! `www/src/own-raft/sandbox/inside/test-run.ts` writes the same trace, to the byte.

use super::ticket::{self, Ticket};
use crate::command::input;
use crate::command::review;
use crate::command::skip::Skip;
use crate::command::story::Story;
use crate::command::wasi::{Limits, MODULE_MAX, Program, Setup, Stop, panic_lines};
use kvraft_debugger::evidence::{self, Evidence, Finding, Review, TestRun};
use kvraft_debugger::hunt::{self, Faults};
use serde_json::Value;
use std::path::Path;

pub struct Suite {
    pub program: Program,
    pub hash: u32,
    /// The names of the tests, in the order of the source.
    pub tests: Vec<String>,
    pub has_hunt: bool,
    /// The faults that the hunt may use; none for the module's own choice.
    faults: Option<Faults>,
    skip: Skip,
}

/// One run, judged.
pub struct Trial {
    pub ticket: Ticket,
    pub trace: String,
    pub evidence: Evidence,
    pub reviews: Vec<Review>,
    /// The findings of a hunt's run.
    pub story: Option<Story>,
    /// Why the run has no result. This says nothing against the Raft in it.
    pub stop: Option<Stop>,
}

impl Trial {
    pub fn run(&self) -> Option<&TestRun> {
        self.evidence.runs.first()
    }

    /// What a failed test complains of.
    pub fn complaint(&self) -> Option<&str> {
        Some(&self.run()?.result.as_ref().filter(|result| !result.is_passed)?.text)
    }

    /// The worst finding of a hunt's run.
    pub fn found(&self) -> Option<&hunt::Finding> {
        self.story.as_ref()?.findings.first()
    }

    pub fn has_failed(&self) -> bool {
        self.story.is_some() || !self.violations().is_empty() || self.complaint().is_some()
    }

    pub fn is_clean(&self) -> bool {
        !self.has_failed() && self.stop.is_none()
    }

    pub fn violations(&self) -> &[Finding] {
        self.reviews.first().map_or(&[], |review| &review.violations)
    }
}

impl Suite {
    pub fn open(path: &Path, skip: Skip, faults: Option<Faults>) -> Result<Self, String> {
        let bytes = input::read(path, MODULE_MAX).map_err(|error| error.to_string())?;
        let program = Program::load(&bytes).map_err(|stop| stop.to_string())?;
        let section = program.section("kvraft-tap").unwrap_or_default();
        let section: Value = serde_json::from_slice(section).unwrap_or_default();
        let names = section["tests"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let tests: Vec<String> =
            names.filter(|name| ticket::is_test(name)).map(str::to_owned).collect();
        let has_hunt = section["hunt"] == true;
        if section["version"] != 1 || tests.is_empty() && !has_hunt {
            return Err("The module has no list of tests that this version can read. \
                 Build it with `go run kvraft-tap.go -wasm`."
                .to_owned());
        }
        Ok(Self { program, hash: ticket::hash(&bytes), tests, has_hunt, faults, skip })
    }

    pub fn run(&self, ticket: Ticket, limits: Limits) -> Result<Trial, String> {
        let Ticket { test, seed, only, .. } = &ticket;
        let setup = Setup::of_test(test, *seed, only.as_deref(), self.faults, limits);
        let mut process = self.program.start(setup).map_err(|stop| stop.to_string())?;
        let stop = process.call("_start", &[]).err().unwrap_or(Stop::Exited(0));
        if matches!(stop, Stop::Invalid(_)) {
            return Err(stop.to_string());
        }
        let [output, errors] = process.take_output();
        drop(process);
        let Some(rest) = output.strip_prefix(b"{") else {
            let (trace, evidence, reviews) = Default::default();
            return Ok(Trial { ticket, trace, evidence, reviews, story: None, stop: Some(stop) });
        };
        let mut trace = format!("{{\"wasm\":\"{ticket}\",{}", String::from_utf8_lossy(rest));
        let mut stop = Some(stop).filter(|_| !trace.contains("\"e\":\"test\""));
        if let Some(Stop::Exited(_)) = stop
            && let Some(lines) = panic_lines(&String::from_utf8_lossy(&errors))
        {
            trace += &lines;
            stop = None;
        }
        let evidence =
            evidence::read(&trace).map_err(|error| format!("The trace of {ticket}: {error}"))?;
        let mut reviews = review::reviews(&evidence);
        self.skip.apply(&mut reviews);
        let first = evidence.runs.first().zip(reviews.first());
        let story = first.and_then(|(run, review)| Story::of(&evidence, run, review));
        Ok(Trial { ticket, trace, evidence, reviews, story, stop })
    }
}
