//! The wrong steps and notes in all runs of a search. They stop no search, so they are told at its end.

use super::findings::{Block, Detail, Reported, Setting};
use super::output::Line;
use kvraft_debugger::evidence::{self, Evidence, Finding, Harm, Review};
use serde_json::{Value, json};

/// The first note of a kind, and the number of runs with that kind.
struct Kind {
    test: String,
    seed: u64,
    first: Finding,
    line: u32,
    runs: u64,
    block: Option<Block>,
}

/// Each kind of note so far.
#[derive(Default)]
pub struct Notes {
    kinds: Vec<Kind>,
    /// The first run with the most serious note: that note's harm, the run's name, and its trace.
    kept: Option<(Harm, String, String)>,
}

impl Notes {
    /// Adds the notes of a run.
    pub fn add(&mut self, (test, seed): (&str, u64), trace: &str, read: (&Evidence, &[Review])) {
        for (run, review) in read.0.runs.iter().zip(read.1) {
            for note in &review.notes {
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
        let (first, block) = (note.clone(), block_of(note, trace));
        self.kinds.push(Kind { test: test.to_owned(), seed, first, line, runs: 1, block });
        if self.kept.as_ref().is_none_or(|(harm, ..)| note.harm() < *harm) {
            self.kept = Some((note.harm(), format!("{test}, seed {seed}"), trace.into()));
        }
        self.kinds.sort_by_key(|kind| kind.first.harm());
    }

    /// The name and the trace of the first run with the most serious note.
    pub fn kept(&self) -> Option<(&str, &str)> {
        self.kept.as_ref().map(|(_, name, trace)| (&**name, &**trace))
    }

    /// A block for each kind, between empty lines.
    pub fn in_words(&self) -> Vec<Line> {
        let lines = |Kind { test, seed, line, runs, block, .. }: &Kind| {
            let runs = if *runs == 1 { "1 run".to_owned() } else { format!("{runs} runs") };
            let seen = format!("in {runs}, first in {test}, seed {seed}, line {line} of its trace");
            block.as_ref().map(|block| block.lines([seen]))
        };
        let gap = self.kinds.first().map(|_| Line::default());
        self.kinds.iter().filter_map(lines).flatten().chain(gap).collect()
    }

    /// An object for each kind.
    pub fn in_json(&self) -> Value {
        let object = |Kind { test, seed, first, line, runs, .. }: &Kind| {
            json!({
                "code": first.headline.code, "text": first.headline.sentence.to_string(),
                "test": test, "seed": seed, "line": line, "at": first.at, "runs": runs,
            })
        };
        self.kinds.iter().map(object).collect()
    }
}

/// The block of a note in the first run of a trace. A search keeps no run, so this reads it again.
fn block_of(note: &Finding, trace: &str) -> Option<Block> {
    let evidence = evidence::read(trace).ok()?;
    let review = Review { notes: vec![note.clone()], ..Review::default() };
    let reported = Reported::new(&evidence, evidence.runs.first()?, &review);
    let mut explanations = reported.report.explanations.iter();
    let position = explanations.position(|one| one.finding.headline.code == note.headline.code)?;
    let detail = if note.harm() < Harm::Hint { Detail::Whole } else { Detail::Short };
    Some(reported.block(position, detail, &Setting::of_own_run()))
}
