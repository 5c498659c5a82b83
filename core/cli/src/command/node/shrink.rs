//! Shrinks the run of a finding, and tells its story.

use super::Arguments;
use super::cluster::Cluster;
use crate::command::findings::Reported;
use crate::command::review;
use crate::command::skip::Skip;
use crate::command::story::Story;
use kvraft_debugger::evidence;
use kvraft_debugger::hunt::{Finding, Shrinker, Verdict};
use kvraft_debugger::node::{Nodes, Run};
use serde_json::{Value, json};
use std::time::Instant;

/// Plays a seed with only some of its decisions, or with all.
pub type Play<'a> = &'a dyn Fn(Option<&[u64]>, &mut dyn Nodes) -> Run;

/// A run with a finding.
#[derive(Clone)]
pub struct Case {
    pub seed: u64,
    /// The decisions that stay on; none for all.
    pub only: Option<Vec<u64>>,
    pub run: Run,
    pub finding: Finding,
    /// The number of decisions before the finding, when all were on.
    pub at_first: usize,
    /// Whether shrinking has stopped before it had tried to leave out each single decision.
    pub may_shrink: bool,
}

pub fn verdict(arguments: &Arguments, seed: u64, run: &Run) -> Result<Verdict, String> {
    Verdict::skipping(&run.trace, &arguments.skip.judges())
        .map_err(|error| format!("The trace of seed {seed}: {error}"))
}

impl Case {
    pub fn new(seed: u64, only: Option<Vec<u64>>, run: Run, finding: Finding) -> Self {
        Self { seed, only, run, at_first: finding.decisions.len(), finding, may_shrink: false }
    }

    /// The smallest run with the same kind of finding that is found within the tries and the time.
    pub fn shrunk(
        mut self,
        arguments: &Arguments,
        cluster: &mut Cluster<'_>,
        play: Play<'_>,
        deadline: Option<Instant>,
    ) -> Result<Self, String> {
        let mut shrinker = Shrinker::of(&self.finding, arguments.tries);
        while deadline.is_none_or(|deadline| Instant::now() < deadline)
            && let Some(only) = shrinker.next_try()
        {
            let run = cluster.play(|nodes| play(Some(&only), nodes));
            let found = verdict(arguments, self.seed, &run)?.like(&self.finding).cloned();
            shrinker.tell(found.as_ref().map(|finding| finding.decisions.clone()));
            if let Some(finding) = found {
                (self.only, self.run, self.finding) = (Some(only), run, finding);
            }
        }
        self.may_shrink = !shrinker.is_minimal();
        // The list still has decisions that took no effect before the finding.
        if self.only.as_ref().is_some_and(|only| *only != self.finding.decisions) {
            let only = self.finding.decisions.clone();
            let run = cluster.play(|nodes| play(Some(&only), nodes));
            if let Some(finding) = verdict(arguments, self.seed, &run)?.like(&self.finding) {
                (self.only, self.run, self.finding) = (Some(only), run, finding.clone());
            }
        }
        Ok(self)
    }

    pub fn story(&self) -> Story {
        Story::of_finding(&self.finding, &self.run.trace)
    }

    /// The flags that name its seed, its decisions and its company.
    pub fn flags(&self, arguments: &Arguments) -> String {
        flags(arguments, self.seed, self.only.as_deref())
    }

    /// What shrinking has achieved.
    pub fn decisions_in_words(&self) -> String {
        let more = if self.may_shrink { " More `--tries` or time may find fewer." } else { "" };
        let (before, after) = (self.at_first, self.finding.decisions.len());
        format!("Decisions: {before} at first, {after} in this run.{more}")
    }

    /// Gives `tell` its run, in which its finding is the first.
    pub fn reported<T>(&self, skip: &Skip, tell: impl FnOnce(&Reported<'_>) -> T) -> Option<T> {
        let evidence = evidence::read(&self.run.trace).ok()?;
        let mut reviews = review::reviews(&evidence);
        skip.apply(&mut reviews);
        let mut reported = Reported::all(&evidence, &reviews).into_iter().next()?;
        reported.lead_with(&self.finding, &self.run.trace);
        (!reported.report.explanations.is_empty()).then(|| tell(&reported))
    }

    pub fn in_json(&self) -> Value {
        json!({
            "finding": self.finding.kind, "damage": self.finding.is_damage,
            "class": self.finding.class.name(), "text": self.finding.headline.sentence.to_string(),
            "seed": self.seed, "only": self.only, "decisionsAtFirst": self.at_first,
            "steps": self.story().in_json()["steps"],
        })
    }
}

/// The flags that repeat a run, besides its test or `--hunt`.
pub fn flags(arguments: &Arguments, seed: u64, only: Option<&[u64]>) -> String {
    let only = match only {
        None => String::new(),
        Some([]) => " --only none".to_owned(),
        Some(only) => {
            format!(" --only {}", only.iter().map(u64::to_string).collect::<Vec<_>>().join(","))
        }
    };
    let company = if arguments.among_ours { " --among-ours" } else { "" };
    format!("--seeds {seed}..{}{only}{company}{}", seed + 1, arguments.skip.flag())
}
