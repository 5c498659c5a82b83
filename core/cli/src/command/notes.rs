//! The wrong steps and notes in all runs of a search. They stop no search, so they are told at its end.

use super::findings::{Block, Detail, Reported, Setting, same_cause};
use super::output::Line;
use kvraft_debugger::evidence::{self, Analysis, CauseKeys, Evidence, Finding, Harm, Statement};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

/// The requests and the fields of messages that were not understood: each text with its code.
#[derive(Default)]
pub struct NotUnderstood(BTreeMap<String, &'static str>);

impl NotUnderstood {
    pub fn add(&mut self, statements: &[Statement]) {
        self.0.extend(statements.iter().map(|it| (it.sentence.to_string(), it.code)));
    }

    pub fn in_words(&self) -> impl Iterator<Item = &String> {
        self.0.keys()
    }

    pub fn in_json(&self) -> Value {
        self.0.iter().map(|(text, code)| json!({ "code": code, "text": text })).collect()
    }
}

/// The first note of a kind, and the number of runs with that kind.
struct Kind {
    test: String,
    seed: u64,
    trace: String,
    first: Finding,
    line: u32,
    runs: u64,
    block: Option<Block>,
    cause: CauseKeys,
}

/// Each kind of note so far, the most serious first.
#[derive(Default)]
pub struct Notes {
    kinds: Vec<Kind>,
}

impl Notes {
    /// Adds the notes of a run.
    pub fn add(&mut self, (test, seed): (&str, u64), trace: &str, read: (&Evidence, &[Analysis])) {
        for (run, analysis) in read.0.runs.iter().zip(read.1) {
            for note in &analysis.review().notes {
                self.add_one((test, seed), trace, run.records[note.record].line, note);
            }
        }
    }

    /// Adds one note of a run, with its line in the trace.
    pub fn add_one(&mut self, (test, seed): (&str, u64), trace: &str, line: u32, note: &Finding) {
        let is_same = |kind: &&mut Kind| kind.first.headline.code == note.headline.code;
        if let Some(kind) = self.kinds.iter_mut().find(is_same) {
            kind.runs += 1;
            return;
        }
        let (block, cause) = block_of(note, trace).unzip();
        let (first, cause) = (note.clone(), cause.unwrap_or_default());
        let (test, trace) = (test.to_owned(), trace.to_owned());
        self.kinds.push(Kind { test, seed, trace, first, line, runs: 1, block, cause });
        self.kinds.sort_by_key(|kind| kind.first.harm());
    }

    /// The trace of the first run with the most serious note.
    pub fn kept(&self) -> Option<&str> {
        self.kinds.first().map(|kind| &*kind.trace)
    }

    /// The sentence for a file with that trace, or else with that of the last run.
    pub fn say_where(&self, file: &Path) -> String {
        let noted =
            |it: &Kind| format!("The trace of {}, seed {}, with its note,", it.test, it.seed);
        let trace = self.kinds.first().map_or("The last run's trace".to_owned(), noted);
        format!("{trace} is in {}.", file.display())
    }

    /// The first wrong step of each kind, the number of runs with that kind, its trace, and its cause.
    pub fn wrong_steps(&self) -> impl Iterator<Item = (&Finding, u64, &str, &CauseKeys)> {
        let wrong = self.kinds.iter().filter(|kind| kind.first.harm() == Harm::WrongStep);
        wrong.map(|kind| (&kind.first, kind.runs, &*kind.trace, &kind.cause))
    }

    /// A block for each cause, between empty lines.
    pub fn in_words(&self) -> Vec<Line> {
        self.beside(&[])
    }

    /// The kinds that are not yet reported, and for each the position of the first with its cause.
    fn unreported(&self, reported: &[&CauseKeys]) -> (Vec<&Kind>, Vec<usize>) {
        let is_new = |kind: &&Kind| {
            kind.first.harm() != Harm::WrongStep || !reported.iter().any(|it| it.meet(&kind.cause))
        };
        let kinds: Vec<_> = self.kinds.iter().filter(is_new).collect();
        let reports = CauseKeys::reports(kinds.iter().map(|kind| &kind.cause));
        (kinds, reports)
    }

    /// The number of deviations that have a block in [`Self::beside`].
    pub fn deviations_beside(&self, reported: &[&CauseKeys]) -> usize {
        let (kinds, reports) = self.unreported(reported);
        let firsts = kinds.iter().enumerate().filter(|(at, _)| reports[*at] == *at);
        firsts.filter(|(_, it)| it.block.is_some() && it.first.harm() == Harm::WrongStep).count()
    }

    /// The blocks without the wrong steps that have one of these causes, which are reported already.
    pub fn beside(&self, reported: &[&CauseKeys]) -> Vec<Line> {
        let (kinds, reports) = self.unreported(reported);
        let lines = |at: usize| {
            let Kind { test, seed, line, runs, block, .. } = kinds[at];
            let others = (at + 1..kinds.len()).filter(|other| reports[*other] == at);
            let others =
                same_cause(others.map(|other| kinds[other].first.headline.code.to_owned()));
            let runs = if *runs == 1 { "1 run".to_owned() } else { format!("{runs} runs") };
            let seen = format!("in {runs}, first in {test}, seed {seed}, line {line} of its trace");
            Some(
                block
                    .as_ref()
                    .filter(|_| reports[at] == at)?
                    .lines([seen])
                    .into_iter()
                    .chain(others),
            )
        };
        let gap = self.kinds.first().map(|_| Line::default());
        (0..kinds.len()).filter_map(lines).flatten().chain(gap).collect()
    }
}

/// The block of a note in the first run of a trace. A search keeps no run, so this reads it again.
fn block_of(note: &Finding, trace: &str) -> Option<(Block, CauseKeys)> {
    let evidence = evidence::read(trace).ok()?;
    let run = evidence.runs.first()?;
    let mut analysis = Analysis::new(&evidence, run);
    analysis.keep_note(note);
    let reported = Reported::new(&evidence, run, &analysis);
    let mut explanations = reported.report.explanations.iter();
    let position = explanations.position(|one| one.finding.headline.code == note.headline.code)?;
    let detail = if note.harm() < Harm::Hint { Detail::Usual } else { Detail::Short };
    let cause = reported.report.explanations[position].cause_keys();
    Some((reported.block(position, detail, &Setting::of_own_run()), cause))
}
