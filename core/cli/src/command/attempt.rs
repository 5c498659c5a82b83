//! `kvraft-lab check --challenge`: checks whether a recording solves a challenge.

use super::input::{self, DOCUMENT_MAX};
use super::run::{read, scenario, scenario_in};
use super::{complain, say, unreadable};
use crate::challenges;
use kvraft_sim::challenge::{Attempt, judge};
use kvraft_sim::document::{self, Document, Unknown};
use kvraft_sim::scenario::{Challenge, Scenario};
use serde_json::{Value, json};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const SOLVED: u8 = 0;
const NOT_SOLVED: u8 = 1;
const REFUSED: u8 = 2;
/// The exit code for a file that cannot be read or parsed (`EX_DATAERR`).
const UNREADABLE: u8 = 65;

/// Judges every recording.
pub fn run(which: &str, files: &[PathBuf], as_json: bool) -> ExitCode {
    let challenge = match find(which) {
        Ok(challenge) => challenge,
        Err(error) => return unreadable(&error),
    };
    let mut codes = Vec::new();
    for file in files {
        let name = file.display().to_string();
        for (line, recording) in recordings(&name) {
            let (code, mut value, text) = one(&challenge, &name, recording);
            codes.push(code);
            if let Some(line) = line {
                value["line"] = line.into();
            }
            match code {
                _ if as_json => say(&value.to_string()),
                // The text begins with the name of the file.
                UNREADABLE => complain(&text),
                _ => say(&format!("{}: {text}", place(&name, line))),
            }
        }
    }
    // The exit code is that of the worst result: first a file that cannot be read, then a recording
    // that breaks the rules.
    let order = [UNREADABLE, REFUSED, NOT_SOLVED];
    ExitCode::from(order.into_iter().find(|code| codes.contains(code)).unwrap_or(SOLVED))
}

/// Finds a challenge: one of the page by its id, or a file.
fn find(which: &str) -> Result<Challenge, String> {
    let text = if let Some(text) = challenges::text_of(which) {
        text.to_owned()
    } else {
        input::read_text(Path::new(which), DOCUMENT_MAX).map_err(|error| {
            if error.kind() != ErrorKind::NotFound {
                return format!("{which}: {error}");
            }
            let known: Vec<&str> = challenges::ALL.iter().map(|(id, _)| *id).collect();
            format!("{which}: {error}; and the challenges of the page are {}", known.join(", "))
        })?
    };
    Challenge::from_json(&text).map_err(|error| format!("{which}: {error}"))
}

/// The recordings in a file. If it has several links, each comes with its line.
fn recordings(name: &str) -> Vec<(Option<usize>, Result<Scenario, String>)> {
    let text = match read(name) {
        Ok(text) => text,
        Err(error) => return vec![(None, Err(error))],
    };
    // A scenario may quote links in its narration.
    let links = match document::recognize(&text) {
        Ok(Document::Link { .. }) | Err(Unknown::Link(_) | Unknown::Links(_)) => {
            document::links(&text)
        }
        _ => Vec::new(),
    };
    if links.len() < 2 {
        return vec![(None, scenario_in(name, &text))];
    }
    let open = |found: document::FoundLink| {
        let line = Some(found.line);
        let recording = found.link.map_err(|error| error.to_string()).and_then(scenario);
        (line, recording.map_err(|error| format!("{}: {error}", place(name, line))))
    };
    links.into_iter().map(open).collect()
}

fn place(name: &str, line: Option<usize>) -> String {
    line.map_or(name.to_owned(), |line| format!("{name}:{line}"))
}

fn one(
    challenge: &Challenge,
    name: &str,
    recording: Result<Scenario, String>,
) -> (u8, Value, String) {
    let id = &challenge.id;
    let recording = match recording {
        Ok(recording) => recording,
        Err(error) => {
            let value = json!({ "file": name, "challenge": id, "error": error });
            return (UNREADABLE, value, error);
        }
    };
    match judge(challenge, &recording) {
        Ok(attempt) => {
            let code = if attempt.is_solution() { SOLVED } else { NOT_SOLVED };
            let text = in_words(challenge, &attempt);
            (code, in_json(name, id, &attempt), text)
        }
        Err(refusal) => {
            let value = json!({
                "file": name,
                "challenge": id,
                "verdict": "refused",
                "code": refusal.code(),
                "reason": refusal.to_string(),
            });
            (REFUSED, value, format!("refused: {refusal}"))
        }
    }
}

fn in_json(name: &str, id: &str, attempt: &Attempt) -> Value {
    let goals = attempt.goals.iter().map(|goal| goal.map(|tick| tick.0));
    json!({
        "file": name,
        "challenge": id,
        "verdict": if attempt.is_solution() { "solved" } else { "not-solved" },
        "goals": goals.collect::<Vec<_>>(),
        "spoiled": attempt.spoiled.map(|(at, tick)| json!({ "never": at, "tick": tick.0 })),
        "moves": attempt.moves,
        "ticks": attempt.end.0,
        "hash": format!("{:016x}", attempt.hash),
    })
}

fn in_words(challenge: &Challenge, attempt: &Attempt) -> String {
    let Attempt { goals, spoiled, moves, end, hash } = attempt;
    let english =
        |texts: &kvraft_sim::scenario::Texts| texts.get("en").cloned().unwrap_or_default();
    if attempt.is_solution() {
        let last = goals.iter().flatten().max().copied().unwrap_or_default();
        return format!(
            "solved at {last} ms, with {moves} actions; trace hash {hash:016x} at {end} ms"
        );
    }
    if let Some((at, tick)) = spoiled {
        let what = challenge.never.get(*at).map_or_default(|never| english(&never.say));
        return format!("not solved: spoiled at {tick} ms. {what}");
    }
    let reached = goals.iter().flatten().count();
    let missing = challenge.goals.get(reached).map_or_default(|goal| english(&goal.say));
    format!("not solved: {reached} of {} goals. Missing: {missing}", goals.len())
}
