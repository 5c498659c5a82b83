//! Short traces, written by hand.

use kvraft_core::evidence::{self, Review};

/// Turns lines such as `state s=0 role=leader` into JSON Lines. A semicolon also ends a line.
pub fn jsonl(short: &str) -> String {
    let line = |line: &str| {
        let members = line.split_whitespace().map(|word| {
            let (name, value) = word.split_once('=').unwrap_or(("e", word));
            (name, serde_json::from_str(value).unwrap_or(serde_json::Value::from(value)))
        });
        members.collect::<serde_json::Value>().to_string() + "\n"
    };
    short.split(['\n', ';']).filter(|line| !line.trim().is_empty()).map(line).collect()
}

/// The review of the first run of a trace.
pub fn judged(text: &str) -> Review {
    let read = evidence::read(text).unwrap_or_else(|error| panic!("{error}"));
    evidence::review(&read.runs[0], &read.entries)
}

/// The codes of the violations, then those of the notes.
pub fn codes(review: &Review) -> Vec<&'static str> {
    review.violations.iter().chain(&review.notes).map(|finding| finding.headline.code).collect()
}
