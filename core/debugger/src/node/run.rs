//! The end of a run: its result, and the first and last lines of its trace.

use super::failure::{self, Failure};
use super::world::NodeWorld;
use kvraft_engine::sentence::Word;
use serde_json::{Value, json};

/// A test or a hunt that was run with one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Run {
    /// Why the test failed. A test may pass although the judges find a violation in its trace.
    pub failure: Option<Failure>,
    /// The content of a `raft.jsonl`.
    pub trace: String,
    /// The virtual time at its end, in ms.
    pub virtual_ms: u64,
    /// The number of lines that nodes were given.
    pub lines: u64,
    /// The number of requests between servers.
    pub rpcs: u64,
    /// The situations that a run of a hunt has reached; none for a test.
    pub reached: Vec<&'static Word>,
}

/// The failures that are wrong whatever the faults were, by their kinds of findings. Those that
/// `kind_of` tells apart by their facts are missing.
const KINDS: [(&str, &[&Word]); 9] = [
    ("conflict", &[failure::APPLY_DIFFERS, failure::INVENTED]),
    ("wrong-index", &[failure::MOVED]),
    ("bad-snapshot", &[failure::WRONG_SNAPSHOT]),
    ("two-leaders", &[failure::TWO_LEADERS]),
    ("rollback", &[failure::SNAPSHOT_BACK]),
    ("exit", &[failure::ENDED]),
    ("endless-loop", &[failure::WAITS]),
    (
        "endless-output",
        &[failure::LONG_LINE, failure::NETWORK_FULL, failure::STORAGE_FULL, failure::RUN_TOO_LONG],
    ),
    (
        "protocol",
        &[
            failure::NO_LINE,
            failure::NO_JSON,
            failure::OUT_OF_STEP,
            failure::UNKNOWN,
            failure::MISSING,
            failure::NUMBER,
            failure::STRING,
            failure::LIST,
            failure::OBJECT,
            failure::CHOICE,
            failure::UNASKED,
            failure::TO_ITSELF,
        ],
    ),
];

/// The failures of a demand for progress, by their kinds of findings.
const DEMANDS: [(&str, &[&Word]); 4] = [
    ("no-leader", &[failure::NO_LEADER]),
    ("no-commit", &[failure::NO_COMMIT, failure::REFUSED]),
    ("left-behind", &[failure::LEFT_BEHIND]),
    ("never-returns", &[failure::NO_REPLY]),
];

fn look_up(table: &[(&'static str, &[&Word])], failure: &Failure) -> Option<&'static str> {
    let has_it = |texts: &[&Word]| texts.iter().any(|text| text.code == failure.code);
    table.iter().find(|(_, texts)| has_it(texts)).map(|(kind, _)| *kind)
}

/// The kind of finding of a failure; none if only a test's demand is not met.
pub fn kind_of(failure: &Failure) -> Option<&'static str> {
    if failure.code != failure::APPLY_ORDER.code {
        return look_up(&KINDS, failure);
    }
    let number = |wanted| failure.names().find(|(name, _)| *name == wanted)?.1.parse::<u64>().ok();
    Some(match number("snapshot") {
        Some(_) => "rollback",
        None if number("index") > number("applied") => "gap",
        None => "repeat",
    })
}

impl NodeWorld<'_> {
    /// Writes the result. A live run, and one with decisions, also tells its failure as a finding.
    pub fn trace_result(&mut self, name: &str, failure: Option<&Failure>) {
        let text = failure.map(ToString::to_string).unwrap_or_default();
        if let Some(failure) = failure.filter(|_| self.decisions.is_some() || self.is_live()) {
            let kind = kind_of(failure).or(look_up(&DEMANDS, failure));
            let is_damage = kind.is_some_and(|kind| kind != "rollback" && kind != "two-leaders");
            self.trace.finding(self.now, kind.unwrap_or(failure.code), is_damage, failure);
        }
        let result = json!({ "name": name, "ok": failure.is_none(), "text": text });
        self.trace.object(self.now, "test", &result);
    }

    /// The first line of the trace.
    pub fn head(&self, name: &str, seed: u64) -> Value {
        let mut head = json!({
            "e": "run", "version": 1, "test": name, "seed": seed,
            "servers": self.servers, "first": 0, "unit": "ms", "nodes": true,
        });
        if !self.trace.has_own_kinds {
            head["messages"] = "all".into();
        }
        head
    }

    pub fn into_run(self, name: &str, seed: u64, failure: Option<Failure>) -> Run {
        let head = self.head(name, seed);
        let Self { mut trace, now, lines, traffic, reached, .. } = self;
        trace.text.insert_str(0, &format!("{head}\n"));
        let rpcs = traffic.requests as u64;
        Run { failure, trace: trace.text, virtual_ms: now, lines, rpcs, reached }
    }
}
