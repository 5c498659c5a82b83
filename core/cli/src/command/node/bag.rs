//! What a hunt has gathered, and its report.

use super::Arguments;
use super::report::{Aftermath, failure_in_json, keep};
use super::shrink::Case;
use crate::command::Line;
use crate::command::findings::{Detail, Setting};
use crate::command::notes::Notes;
use kvraft_debugger::evidence::{Finding, Harm};
use kvraft_debugger::hunt::{Class, Fault, NAME, Verdict};
use kvraft_debugger::node::{Hunt, Run};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

/// The number of runs of a group that are shrunk. One that is short at first need not end shortest.
const CASES_MAX: usize = 3;

/// The runs whose worst finding is of one kind.
pub struct Group {
    /// The most promising of them, the best first. Never empty.
    pub cases: Vec<Case>,
    runs: u64,
    /// The time from the start of the search to the first of them.
    first: Duration,
}

/// The run that is shown for a group.
pub struct Told {
    pub case: Case,
    pub aftermath: Aftermath,
}

#[derive(Default)]
pub struct Bag {
    pub groups: Vec<Group>,
    runs: u64,
    lines: u64,
    time: Duration,
    /// The number of runs that have reached each situation, by its code.
    reached: BTreeMap<&'static str, u64>,
    /// The notes of the runs without a finding.
    notes: Notes,
    /// The trace of the last run without a finding.
    last: String,
}

fn runs(count: u64) -> String {
    if count == 1 { "1 run".to_owned() } else { format!("{count} runs") }
}

/// The file for a finding's trace: `--out` for the first, and a name beside it for each other.
fn file(arguments: &Arguments, at: usize, case: &Case) -> PathBuf {
    let out = &arguments.out;
    if at == 0 { out.clone() } else { out.with_extension(format!("{}.jsonl", case.finding.kind)) }
}

fn flags(arguments: &Arguments, case: &Case) -> String {
    let faults = arguments.faults.map(|faults| format!(" --faults={faults}"));
    format!("--hunt{} {}", faults.unwrap_or_default(), case.flags(arguments))
}

impl Bag {
    pub fn add(
        &mut self,
        arguments: &Arguments,
        seed: u64,
        run: Run,
        verdict: Verdict,
        time: Duration,
    ) {
        (self.runs, self.lines, self.time) = (self.runs + 1, self.lines + run.lines, time);
        run.reached.iter().for_each(|word| *self.reached.entry(word.code).or_default() += 1);
        let Some(finding) = verdict.findings.into_iter().next() else {
            for (line, note) in &verdict.notes {
                self.notes.add_one((NAME, seed), &run.trace, *line, note);
            }
            self.last = run.trace;
            return;
        };
        let known = self.groups.iter().position(|group| group.cases[0].finding.is_like(&finding));
        let at = known.unwrap_or_else(|| {
            self.groups.push(Group { cases: Vec::new(), runs: 0, first: time });
            self.groups.len() - 1
        });
        let group = &mut self.groups[at];
        group.runs += 1;
        group.cases.push(Case::new(seed, arguments.only().map(<[u64]>::to_vec), run, finding));
        group.cases.sort_by_key(|case| (case.finding.class, case.at_first, case.seed));
        group.cases.truncate(CASES_MAX);
    }

    /// Puts damage before broken rules, and what the course's network can produce before the rest.
    pub fn sort(&mut self) {
        self.groups.sort_by_key(|group| {
            let finding = &group.cases[0].finding;
            let harm = finding.judged.as_ref().map_or(Harm::Damage, Finding::harm);
            (!finding.is_damage, harm, finding.class, finding.kind.clone())
        });
    }

    pub fn progress(&self) -> String {
        let kinds: Vec<_> = self.groups.iter().map(|group| &*group.cases[0].finding.kind).collect();
        let found = if kinds.is_empty() { "nothing".to_owned() } else { kinds.join(", ") };
        format!("{}; found so far: {found}", runs(self.runs))
    }

    /// Writes the trace of each finding; without one, that of a note or of the last run.
    pub fn keep(&self, arguments: &Arguments, told: &[Told]) -> Result<(), String> {
        if told.is_empty() {
            return keep(&arguments.out, self.notes.kept().map_or(&self.last, |(_, trace)| trace));
        }
        let mut cases = told.iter().map(|told| &told.case).enumerate();
        cases.try_for_each(|(at, case)| keep(&file(arguments, at, case), &case.run.trace))
    }

    pub fn in_words(&self, arguments: &Arguments, hunt: &Hunt, told: &[Told]) -> Vec<Line> {
        let (mut lines, setting) = (Vec::new(), Setting::of_own_run());
        for (at, (group, Told { case, aftermath })) in self.groups.iter().zip(told).enumerate() {
            let (count, first) = (runs(group.runs), group.first.as_secs_f64());
            let seen = [format!("in {count}, first after {first:.1} s")];
            let block = case.reported(&arguments.skip, |it| it.block(0, Detail::Whole, &setting));
            lines.extend(block.map(|block| block.lines(seen)).unwrap_or_default());
            let failure = case.run.failure.as_ref().filter(|_| case.finding.judged.is_none());
            let file = file(arguments, at, case);
            let rest = aftermath.in_words(failure).into_iter().chain([
                case.decisions_in_words(),
                format!("Its trace is in {}: drop it on the page.", file.display()),
                format!("To run it again: {}", flags(arguments, case)),
            ]);
            lines.extend(rest.map(Line::from));
        }
        let notes = self.notes.in_words();
        lines.extend(if notes.is_empty() { vec![Line::default()] } else { notes });
        lines.extend(self.summary(arguments, hunt).iter().map(Line::from));
        lines
    }

    fn summary(&self, arguments: &Arguments, hunt: &Hunt) -> Vec<String> {
        let mut lines = Vec::new();
        let (all, seconds) = (runs(self.runs), self.time.as_secs_f64());
        if !self.groups.is_empty() {
            let count: u64 = self.groups.iter().map(|group| group.runs).sum();
            lines.push(format!("{all} in {seconds:.1} s, {count} with a finding."));
            return lines;
        }
        lines.push(format!(
            "{all} in {seconds:.1} s, and no finding. That is no proof. They reached:"
        ));
        for situation in hunt.situations() {
            let count = self.reached.get(situation.code).copied().map_or("never".to_owned(), runs);
            lines.push(format!("{count:>14}  {}", situation.english));
        }
        let is_rough = |fault: Fault| fault.class() != Class::Network;
        if arguments.seeds.as_ref().map_or(0, |seeds| seeds.start) + self.runs <= 201
            && hunt.in_use().iter().any(is_rough)
        {
            lines.push("Seeds up to 200 have only the faults of the course's network. Hunt longer for the others.".to_owned());
        }
        let kept =
            self.notes.kept().map(|(name, _)| format!("The trace of {name}, with its note,"));
        let kept = kept.as_deref().unwrap_or("The last run's trace");
        lines.push(format!("{kept} is in {}.", arguments.out.display()));
        lines
    }

    /// An object for each finding, and then the summary.
    pub fn in_json(&self, arguments: &Arguments, hunt: &Hunt, told: &[Told]) -> Vec<Value> {
        let finding = |(at, (group, Told { case, aftermath })): (usize, (&Group, &Told))| {
            let mut object = case.in_json();
            case.reported(&arguments.skip, |reported| reported.add_to(&mut object));
            object["runs"] = group.runs.into();
            object["firstSeconds"] = group.first.as_secs_f64().into();
            object["failure"] = case.run.failure.as_ref().map(failure_in_json).into();
            object["stderr"] = json!(aftermath.stderr);
            object["repeats"] = json!(aftermath.repeats);
            object["trace"] = file(arguments, at, case).display().to_string().into();
            object["again"] = flags(arguments, case).into();
            object
        };
        let count = |code: &str| self.reached.get(code).copied().unwrap_or(0).into();
        let reached = hunt.situations().into_iter();
        let reached =
            reached.map(|word| (word.code.trim_start_matches("reached-").into(), count(word.code)));
        let remarks = hunt.remarks().into_iter();
        let remarks =
            remarks.map(|one| json!({ "code": one.code, "text": one.sentence.to_string() }));
        let summary = json!({
            "summary": true, "runs": self.runs, "lines": self.lines,
            "seconds": self.time.as_secs_f64(), "findings": told.len(),
            "faults": hunt.in_use().iter().map(Fault::name).collect::<Value>(),
            "remarks": remarks.collect::<Value>(), "reached": Value::Object(reached.collect()),
            "notes": self.notes.in_json(), "skipped": arguments.skip.ids(),
        });
        self.groups.iter().zip(told).enumerate().map(finding).chain([summary]).collect()
    }
}
