//! Tells the marks of a trace as steps in plain words.

use super::marks::Mark;
use super::words::{self, statement};
use crate::evidence::{self, Statement};
use kvraft_engine::sentence::{Fact, Facts, Word};
use serde_json::Value;
use std::collections::BTreeMap;

/// The texts of the marks that a story tells.
pub const MARKS: &[&str] = &["\"decision\"", "\"step\"", "\"ends\""];

/// One step of the story of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    /// Its line in the trace, counted from 1.
    pub line: u32,
    /// Its time since the run began.
    pub micros: u64,
    /// What happens. Its code is that of one of [`WORDS`](super::WORDS).
    pub statement: Statement,
}

/// The steps before a line of a trace.
pub fn before(trace: &str, line: u32) -> Vec<Step> {
    let Some(run) = evidence::read(trace).ok().and_then(|read| read.runs.into_iter().next()) else {
        return Vec::new();
    };
    of_marks(&Mark::all(trace, &run, MARKS), line)
}

/// The same, from the [`MARKS`] of a run.
pub fn of_marks(marks: &[Mark], line: u32) -> Vec<Step> {
    let before = marks.iter().filter(|mark| mark.line < line);
    let (ends, mut marks): (Vec<&Mark>, Vec<&Mark>) =
        before.partition(|mark| mark.members["ends"].is_u64());
    marks.retain(|mark| !name_of(&mark.members).is_empty());
    // Of two ends of one decision, the first counts.
    let ends: BTreeMap<_, _> =
        ends.iter().rev().map(|end| (end.members["ends"].as_u64(), end.micros)).collect();
    let step = |mark: &Mark, statement| Step { line: mark.line, micros: mark.micros, statement };
    let alone = |mark: &&Mark| step(mark, tell(&mark.members, ends.get(&mark.decision()).copied()));
    let mut steps = Vec::new();
    for row in marks.chunk_by(|one, next| are_one_row(&one.members, &next.members)) {
        let (first, last) = (row[0], row[row.len() - 1]);
        let together = |word, count: usize| {
            let mut facts = facts_of(&last.members, None);
            facts.push(("count", Fact::Number(count as u64)));
            filled(word, &facts)
        };
        let are_accepted = row.iter().all(|mark| mark.members["index"].is_u64());
        let commands = if are_accepted { words::COMMANDS } else { words::OFFERS };
        match (name_of(&first.members), row.len()) {
            ("command", count @ 2..) if let Some(all) = together(commands, count) => {
                steps.push(step(first, all));
            }
            ("leader", count @ 3..) if let Some(rest) = together(words::LEADERS, count - 1) => {
                steps.extend([alone(&first), step(last, rest)]);
            }
            _ => steps.extend(row.iter().map(alone)),
        }
    }
    steps
}

/// The English sentence of a decision or a step, for its member `text`.
pub fn text_of_mark(members: &Value) -> String {
    tell(members, None).sentence.to_string()
}

fn name_of(members: &Value) -> &str {
    members["what"].as_str().or(members["step"].as_str()).unwrap_or_default()
}

/// Whether two marks are elections in a row, or commands in a row for one server.
fn are_one_row(one: &Value, next: &Value) -> bool {
    match (name_of(one), name_of(next)) {
        ("command", "command") => one["s"] == next["s"],
        names => names == ("leader", "leader"),
    }
}

/// The first sentence for which a mark has all the facts, or else its own text.
fn tell(members: &Value, until: Option<u64>) -> Statement {
    let sentences: &[&Word] = match (name_of(members), members["reply"] == true) {
        ("five-servers", _) => &[words::FIVE_SERVERS],
        ("leader", _) => &[words::LEADER],
        ("calm", _) => &[words::CALM],
        ("command", _) => &[words::COMMAND, words::OFFER],
        ("call", _) => &[words::CALL],
        ("loss", false) => &[words::LOSS],
        ("loss", true) => &[words::RESPONSE_LOSS],
        ("delay" | "late-request", false) => &[words::HELD_UNTIL, words::HELD],
        ("delay", true) | ("late-response", _) => {
            &[words::RESPONSE_HELD_UNTIL, words::RESPONSE_HELD]
        }
        ("duplicate", false) => &[words::TWICE_UNTIL, words::TWICE],
        ("partition", _) => &[words::PARTITION_UNTIL, words::PARTITION],
        ("one-way-cut", _) => &[words::CUT_UNTIL, words::CUT],
        ("crash", _) => &[words::CRASH_UNTIL, words::CRASH],
        ("crash-at-write", _) => &[words::WRITE_CRASH_UNTIL, words::WRITE_CRASH],
        ("snapshot", _) => &[words::SNAPSHOT, words::SNAPSHOTS],
        ("slow-reader", _) => &[words::SLOW_READER],
        ("pause", _) => &[words::PAUSE],
        ("stall", _) => &[words::STALL],
        _ => &[],
    };
    let facts = facts_of(members, until);
    let told = sentences.iter().find_map(|word| filled(word, &facts));
    told.unwrap_or_else(|| own_text(members))
}

/// The `text` of a mark, which nobody can translate.
pub fn own_text(members: &Value) -> Statement {
    let text = members["text"].as_str().unwrap_or(name_of(members));
    statement(words::TEXT, vec![("text", Fact::name(&text))])
}

/// The names of the facts in a sentence.
pub fn names_in(word: &'static Word) -> impl Iterator<Item = &'static str> {
    word.english.split(['{', '}']).skip(1).step_by(2)
}

/// A sentence with its facts; none if one of them is unknown.
fn filled(word: &'static Word, known: &Facts) -> Option<Statement> {
    let fact = |name| known.iter().find(|(known, _)| *known == name).cloned();
    Some(statement(word, names_in(word).map(fact).collect::<Option<_>>()?))
}

fn facts_of(members: &Value, until: Option<u64>) -> Facts {
    let server = |server: &Value| Some(format!("S{}", server.as_u64()?));
    let client = members["client"].as_u64().map(|client| format!("C{client}"));
    let text = |name: &str| {
        let number = || members[name].as_number().map(ToString::to_string);
        members[name].as_str().map(str::to_owned).or_else(number)
    };
    let side = members["side"].as_array().filter(|side| !side.is_empty());
    let side = side.and_then(|side| side.iter().map(server).collect::<Option<Vec<_>>>());
    let names = [
        ("server", server(&members["s"])),
        ("from", server(&members["s"]).or(client)),
        ("to", server(&members["to"])),
        ("side", side.map(|side| side.join(", "))),
        ("rpc", members["rpc"].as_str().map(|rpc| rpc_name(rpc).to_owned())),
        (
            "until",
            until.map(|micros| format!("{}.{:03}", micros / 1_000_000, micros / 1000 % 1000)),
        ),
        ("command", text("command")),
        ("at", text("at")),
    ];
    let names = names.into_iter().filter_map(|(name, fact)| Some((name, Fact::Name(fact?))));
    let numbers = ["term", "index", "ms", "every"].into_iter();
    let numbers = numbers.filter_map(|name| Some((name, Fact::Number(members[name].as_u64()?))));
    names.chain(numbers).collect()
}

/// The paper's name of a request, or else that of its handler.
fn rpc_name(rpc: &str) -> &str {
    match rpc {
        "vote" => "RequestVote",
        "prevote" => "PreVote",
        "append" => "AppendEntries",
        "snapshot" => "InstallSnapshot",
        _ => rpc.rsplit('.').next().unwrap_or(rpc),
    }
}
