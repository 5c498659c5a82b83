//! One run of a program, before and after its judges.

use super::ticket::Ticket;
use crate::command::findings::Reported;
use crate::command::review;
use crate::command::skip::Skip;
use crate::command::story::Story;
use kvraft_debugger::evidence::{self, Analysis, Evidence, Finding, TestRun};
use kvraft_debugger::hunt;
use kvraft_debugger::node::Failure;

/// The number of lines of stderr that are printed: of the node at fault, or else of each node.
const STDERR_LINES: [usize; 2] = [30, 5];

const DIFFERS: &str = "A second run with this seed was different. Use only `now` and `random`, keep no variable \
    over an `init`, and do not depend on the order of a hash table.";

#[derive(Clone, Default)]
pub struct Played {
    pub ticket: Ticket,
    pub trace: String,
    /// The limit at which a module was stopped. This says nothing against the Raft in it.
    pub stopped: Option<String>,
    /// Whether a module has ended its run of the hunt without a result.
    pub is_given_up: bool,
    /// The rest is known only of nodes.
    pub failure: Option<Failure>,
    pub virtual_ms: u64,
    pub lines: u64,
    pub coverage: Option<hunt::search::Coverage>,
    /// The end of each node's stderr, after a run that is reported.
    pub stderr: Vec<String>,
    /// Whether a second run was the same; none if it was not tried.
    pub repeats: Option<bool>,
}

impl Played {
    /// The lines that a node has failed at, the ends of stderr, and whether the run repeats.
    pub fn details(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(failure) = &self.failure {
            lines.extend(failure.input.iter().map(|line| format!("  > {line}")));
            lines.extend(failure.output.iter().map(|line| format!("  < {line}")));
        }
        let at_fault = self.failure.as_ref().and_then(|failure| failure.server);
        for (server, stderr) in (0..).zip(&self.stderr) {
            if !stderr.is_empty() && at_fault.is_none_or(|at_fault| at_fault == server) {
                let shown = STDERR_LINES[usize::from(at_fault.is_none())];
                let skipped = stderr.lines().count().saturating_sub(shown);
                lines.push(format!("The end of S{server}'s stderr:"));
                lines.extend(stderr.lines().skip(skipped).map(|line| format!("  {line}")));
            }
        }
        lines.extend((self.repeats == Some(false)).then(|| DIFFERS.to_owned()));
        lines
    }

    pub fn unreadable(&self, error: &evidence::ReadError) -> String {
        format!("The trace of {}, seed {}: {error}", self.ticket.test, self.ticket.seed)
    }

    pub fn verdict(&self, skip: &Skip) -> Result<hunt::Verdict, String> {
        if self.trace.is_empty() {
            return Ok(hunt::Verdict::default());
        }
        hunt::Verdict::skipping(&self.trace, &skip.judges()).map_err(|it| self.unreadable(&it))
    }

    pub fn judge(self, skip: &Skip) -> Result<Trial, String> {
        let evidence = match &*self.trace {
            "" => Evidence::default(),
            trace => evidence::read(trace).map_err(|error| self.unreadable(&error))?,
        };
        let mut analyses = review::analyses(&evidence);
        skip.apply(&mut analyses);
        let first = evidence.runs.first().zip(analyses.first());
        let story = first.and_then(|(run, analysis)| Story::of(&evidence, run, analysis));
        let found = story.and_then(|story| story.findings.into_iter().next());
        Ok(Trial { played: self, evidence, analyses, found, shrunk: None })
    }
}

/// What shrinking has achieved.
pub struct Shrunk {
    /// The number of decisions before the failure: at first, and now.
    pub decisions: [usize; 2],
    pub is_minimal: bool,
    /// The faults that are left of a module's test, and its failure.
    pub steps: Vec<String>,
}

impl Shrunk {
    pub fn in_words(&self, subject: &str) -> Vec<String> {
        let [before, after] = self.decisions;
        let more = if self.is_minimal { "" } else { " More `--tries` may find fewer." };
        let counts = format!("{subject}: {before} at first, {after} after shrinking.{more}");
        [counts].into_iter().chain(self.steps.iter().cloned()).collect()
    }
}

/// A run with its judgement.
pub struct Trial {
    pub played: Played,
    pub evidence: Evidence,
    pub analyses: Vec<Analysis>,
    /// The finding that it was shrunk for, or else the worst of a hunt's run.
    pub found: Option<hunt::Finding>,
    pub shrunk: Option<Shrunk>,
}

impl Trial {
    pub fn run(&self) -> Option<&TestRun> {
        self.evidence.runs.first()
    }

    /// What a failed test complains of.
    pub fn complaint(&self) -> Option<&str> {
        Some(&self.run()?.result.as_ref().filter(|result| !result.is_passed)?.text)
    }

    pub fn violations(&self) -> &[Finding] {
        self.analyses.first().map_or(&[], |analysis| &analysis.review().violations)
    }

    pub fn has_failed(&self) -> bool {
        self.found.is_some() || !self.violations().is_empty() || self.complaint().is_some()
    }

    pub fn is_clean(&self) -> bool {
        !self.has_failed() && self.played.stopped.is_none()
    }

    /// Its report, which begins with the finding that it was shrunk for.
    pub fn reported(&self) -> Vec<Reported<'_>> {
        let mut runs = Reported::all(&self.evidence, &self.analyses);
        if let (Some(first), Some(found), Some(_)) = (runs.first_mut(), &self.found, &self.shrunk) {
            first.lead_with(found, &self.played.trace);
        }
        runs
    }
}
