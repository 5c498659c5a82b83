//! Short traces, written by hand.

use kvraft_debugger::evidence::{self, Review};
use serde_json::json;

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

/// The `source` line of `raft.go`. A comment such as `// 12: SETS = USES` has the names of its statement.
pub fn source_of(text: &str) -> String {
    let (mut flow, mut functions, mut open) = (Vec::new(), Vec::new(), vec![0]);
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| line.trim() != "}") {
        let (code, names) = line.split_once(&format!(" // {number}: ")).unwrap_or((line, "="));
        let (sets, uses) = names.split_once('=').expect("it has both lists");
        let mut sets = sets.to_owned();
        if let Some(name) =
            code.strip_prefix("func (rf *Raft) ").and_then(|it| it.split('(').next())
        {
            let length = text.lines().skip(number).position(|line| line == "}");
            functions.push(json!([
                format!("Raft.{name}"),
                number,
                length.map(|it| number + it + 1)
            ]));
            sets = format!("Raft.{name}()");
        }
        let form = match code.split_whitespace().next() {
            Some(form @ ("func" | "if")) => form,
            Some("return") => "exit",
            _ if code.ends_with(',') => "part",
            _ => "do",
        };
        open.truncate(code.matches('\t').count() + 1);
        flow.push(json!([number, form, open.last(), sets, uses]));
        open.push(flow.len());
    }
    json!({"e": "source", "file": "raft.go", "text": text, "functions": functions, "flow": flow})
        .to_string()
}
