//! Switches off the faults that a failure does not need, and tells those that are left.

use super::played::{Shrunk, Trial};
use super::ticket::Ticket;
use indicatif::ProgressBar;
use kvraft_debugger::evidence::{Finding, Record, Rpc, What};
use kvraft_debugger::hunt::{self, Shrinker};
use kvraft_sim::check::Property;
use serde_json::Value;

/// What a smaller run must still show.
enum Goal {
    Broken(Option<Property>),
    /// The test fails with these words. Its cuts and crashes stay, because it expects their
    /// effects.
    Complaint(String),
    /// The worst finding of a hunt's run has the kind and place of this one.
    Found(Box<hunt::Finding>),
}

/// A complaint without the servers, terms and indexes of one run.
fn gist(complaint: &str) -> String {
    complaint.replace(|c: char| c.is_ascii_digit(), "")
}

impl Goal {
    fn violation<'a>(&self, trial: &'a Trial) -> Option<(&'a Finding, &'a Record)> {
        let Self::Broken(property) = self else { return None };
        let finding = trial.violations().iter().find(|finding| finding.property == *property)?;
        Some((finding, trial.run()?.records.get(finding.record)?))
    }

    /// The lines of the trace up to the failure; none if the run does not fail in this way.
    fn lines<'a>(&self, trial: &'a Trial) -> Option<impl Iterator<Item = &'a str>> {
        let count = match self {
            Self::Broken(_) => self.violation(trial)?.1.line as usize,
            Self::Complaint(words) => (gist(trial.complaint()?) == *words).then_some(usize::MAX)?,
            Self::Found(goal) => {
                trial.found.as_ref().filter(|found| found.is_like(goal))?.line as usize
            }
        };
        Some(trial.played.trace.lines().take(count))
    }

    /// The tester's decisions before the failure.
    fn faults(&self, trial: &Trial) -> Option<Vec<Value>> {
        let lines = self.lines(trial)?.filter_map(|line| serde_json::from_str(line).ok());
        Some(lines.filter(|line: &Value| line["e"] == "decision").collect())
    }

    /// The numbers of those that may be switched off.
    fn numbers(&self, trial: &Trial) -> Option<Vec<u64>> {
        if let Self::Found(goal) = self {
            return Some(
                trial.found.as_ref().filter(|found| found.is_like(goal))?.decisions.clone(),
            );
        }
        let is_free = |fault: &&Value| {
            matches!(self, Self::Broken(_)) || fault["what"] == "loss" || fault["what"] == "delay"
        };
        let faults = self.faults(trial)?;
        Some(faults.iter().filter(is_free).filter_map(|fault| fault["n"].as_u64()).collect())
    }
}

/// The smallest run that was found in a number of tries. `play` takes the most bytes of a trace.
pub fn shrink(
    failed: Trial,
    tries: u32,
    play: impl Fn(Ticket, Option<usize>) -> Result<Trial, String>,
) -> Result<Trial, String> {
    let bar = ProgressBar::new(tries.into());
    let goal = match (failed.found.as_ref(), failed.violations().first()) {
        (Some(found), _) => Goal::Found(Box::new(found.clone())),
        (None, Some(finding)) => Goal::Broken(finding.property),
        (None, None) => Goal::Complaint(gist(failed.complaint().unwrap_or_default())),
    };
    let before = goal.faults(&failed).unwrap_or_default().len();
    // A try that has not failed long after the original did is given up.
    let length: usize = goal.lines(&failed).into_iter().flatten().map(str::len).sum();
    let short = Some(2 * length + (32 << 10));
    let mut best = None;
    let mut shrinker = match &goal {
        Goal::Found(found) => Shrinker::of(found, tries),
        Goal::Broken(_) | Goal::Complaint(_) => {
            Shrinker::new(goal.numbers(&failed).unwrap_or_default(), tries)
        }
    };
    while let Some(faults) = shrinker.next_try() {
        bar.inc(1);
        let pinned = matches!(goal, Goal::Complaint(_)).then(|| "tester".to_owned());
        let only = Some(pinned.into_iter().chain(faults.iter().map(u64::to_string)).collect());
        let trial = play(Ticket { only, ..failed.played.ticket.clone() }, short).ok();
        shrinker.tell(trial.and_then(|trial| {
            let used = goal.numbers(&trial)?;
            best = Some(trial.played.ticket);
            Some(used)
        }));
    }
    bar.finish_and_clear();
    let best = best.map_or(Ok(failed), |ticket| play(ticket, None))?;
    let faults = goal.faults(&best).unwrap_or_default();
    let (decisions, is_minimal) = ([before, faults.len()], shrinker.is_minimal());
    let shrunk = |steps| Shrunk { decisions, is_minimal, steps };
    let mut story = Vec::new();
    // A run of the hunt has a story of its own.
    if matches!(goal, Goal::Found(_)) {
        return Ok(Trial { shrunk: Some(shrunk(story)), ..best });
    }
    let line = |micros: u64, text: &str| format!("{:>8} ms  {text}", micros / 1000);
    story.extend(
        faults.iter().map(|fault| line(fault["t"].as_u64().unwrap_or(0), &in_words(fault, &best))),
    );
    story.extend(match goal.violation(&best) {
        Some((finding, record)) => Some(line(record.time, &finding.headline.sentence.to_string())),
        None => best
            .run()
            .and_then(|run| run.records.last())
            .map(|last| line(last.time, "The test fails.")),
    });
    Ok(Trial { shrunk: Some(shrunk(story)), ..best })
}

/// A fault of a course's test. Unlike those of the hunt, it names its request only by a number.
fn in_words(fault: &Value, trial: &Trial) -> String {
    let name =
        |member: &str| fault[member].as_u64().map_or("a client".to_owned(), |id| format!("S{id}"));
    let (from, to, number) = (name("s"), name("to"), fault["m"].as_u64());
    let rpc = trial.run().into_iter().flat_map(|run| &run.records).find_map(|record| {
        let What::Sent { message, content, .. } = &record.what else { return None };
        content.rpc.filter(|_| Some(*message) == number)
    });
    let rpc = match rpc {
        Some(Rpc::Vote) => "RequestVote",
        Some(Rpc::PreVote) => "PreVote",
        Some(Rpc::Append) => "AppendEntries",
        Some(Rpc::Snapshot) => "InstallSnapshot",
        Some(Rpc::Other) | None => "request",
    };
    let message = if fault["reply"] == true {
        format!("The response of {to} to the {rpc} of {from}")
    } else {
        format!("The {rpc} from {from} to {to}")
    };
    match fault["what"].as_str() {
        Some("crash") => format!("The tester crashes {from}."),
        Some("cut") if fault["s"].is_null() => "The tester partitions the servers.".to_owned(),
        Some("cut") => format!("The tester isolates {from}."),
        Some("delay") => format!("{message} is delayed by {} ms.", fault["ms"]),
        _ => format!("{message} is lost."),
    }
}
