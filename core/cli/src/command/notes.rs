//! The judges' notes over all runs of a search. A note stops no search, so they are told at its end.

use kvraft_core::evidence::{Evidence, Finding, Harm, Review};
use serde_json::{Value, json};

/// The first note of a kind, and the number of runs with that kind.
struct Kind {
    test: String,
    seed: u64,
    first: Finding,
    line: u32,
    runs: u64,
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
        self.kinds.push(Kind { test: test.to_owned(), seed, first: note.clone(), line, runs: 1 });
        if self.kept.as_ref().is_none_or(|(harm, ..)| note.harm() < *harm) {
            self.kept = Some((note.harm(), format!("{test}, seed {seed}"), trace.into()));
        }
        self.kinds.sort_by_key(|kind| kind.first.harm());
    }

    /// The name and the trace of the first run with the most serious note.
    pub fn kept(&self) -> Option<(&str, &str)> {
        self.kept.as_ref().map(|(_, name, trace)| (&**name, &**trace))
    }

    /// Two lines for each kind.
    pub fn in_words(&self) -> Vec<String> {
        let lines = |Kind { test, seed, first, line, runs }: &Kind| {
            let place = first.at.as_ref().map_or(String::new(), |at| format!(" ({at})"));
            let runs = if *runs == 1 { "1 run".to_owned() } else { format!("{runs} runs") };
            let sentence = &first.headline.sentence;
            [
                format!("note in {runs}, first in {test}, seed {seed}, line {line}: {sentence}"),
                format!("  {}{place}", first.look.english),
            ]
        };
        self.kinds.iter().flat_map(lines).collect()
    }

    /// An object for each kind.
    pub fn in_json(&self) -> Value {
        let object = |Kind { test, seed, first, line, runs }: &Kind| {
            json!({
                "code": first.headline.code, "text": first.headline.sentence.to_string(),
                "test": test, "seed": seed, "line": line, "at": first.at, "runs": runs,
            })
        };
        self.kinds.iter().map(object).collect()
    }
}
