//! `kvraft-lab check`: checks whether client histories are linearizable, whether a traced Raft
//! keeps its promises, or whether recordings solve a challenge.

use super::review;
use kvraft_core::check::linearizability::{
    Call, Counterexample, Culprit, Judged, Judgement, MissingKey, Outcome, Point, judge_calls_with,
};
use kvraft_core::document::{self, Document};
use kvraft_core::encoding::Decoder;
use kvraft_core::evidence::{self, Evidence, ReadError};
use kvraft_core::history::{History, Limits, LineError, Reader, Wrong, answer_value};
use serde_json::{Map, Value, json};
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Check client histories, or a trace or log of your own Raft.
///
/// A trace (`raft.jsonl`) or the output of `go test`: prints each test, and the first promise of
/// Raft that it breaks. Exits with 1 if a promise is broken or a test has failed, else 2 if no
/// promise could be checked, else 0.
///
/// A history: is there an order of the operations, each at one moment between its call and its
/// return, that explains every answer?
///
/// Reads JSON Lines (see the documentation of `kvraft_core::history`), histories of Jepsen,
/// Maelstrom and Elle (`history.edn`, `history.txt`, JSON, the console's log), and the page or log
/// of Porcupine. Exits with 0 if all are linearizable, 1 if one is not, else 2 if one could not be
/// decided within the budget; 64 for wrong arguments, 65 for a file that cannot be read.
///
/// With `--challenge`, the files are recordings (scenario files or links) that the page shares.
/// Exits with 0 if all solve the challenge, else 2 if one breaks its rules, 1 if one does not reach
/// the goals.
#[derive(clap::Args)]
pub struct Arguments {
    /// The histories, traces or logs; `-` is standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Check recordings against a challenge of the page, or against a challenge file.
    #[arg(long, value_name = "ID|FILE")]
    challenge: Option<String>,
    /// Print an object for each file instead of text.
    #[arg(long)]
    json: bool,
    /// The maximum number of operations that the search looks at for each file.
    #[arg(long, value_name = "STEPS", default_value_t = 50_000_000)]
    budget: u64,
    /// The reply to a Get of a missing key: "" as in the lab until 2024, or a reply of its own.
    /// Usually the history shows it: "" may mean a missing key if no operation is answered
    /// `no-key`.
    #[arg(long, value_name = "HOW", value_enum, default_value_t = Missing::AsShown)]
    missing_key: Missing,
}

/// The reply to a Get of a missing key.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Missing {
    AsShown,
    Empty,
    Told,
}

impl From<Missing> for MissingKey {
    fn from(missing: Missing) -> Self {
        match missing {
            Missing::AsShown => Self::AsShown,
            Missing::Empty => Self::Empty,
            Missing::Told => Self::Told,
        }
    }
}

const YES: u8 = 0;
const NO: u8 = 1;
const RAN_OUT: u8 = 2;
/// The exit code for a file that cannot be read or parsed (`EX_DATAERR`).
const UNREADABLE: u8 = 65;

/// The number of bytes that are read at a time.
const PIECE: u64 = 1 << 18;

/// Checks every file.
pub fn run(arguments: &Arguments) -> ExitCode {
    if let Some(challenge) = &arguments.challenge {
        return super::attempt::run(challenge, &arguments.files, arguments.json);
    }
    let mut codes = Vec::new();
    for file in &arguments.files {
        let (code, text) = judge(file, arguments);
        codes.push(code);
        let written = if code == UNREADABLE && !arguments.json {
            writeln!(io::stderr(), "{text}")
        } else {
            writeln!(io::stdout(), "{text}")
        };
        if written.is_err() {
            // The reader of the output has closed it.
            break;
        }
    }
    // The exit code is that of the worst result: first a file that cannot be read, then a history
    // that is not linearizable.
    let order = [UNREADABLE, NO, RAN_OUT];
    ExitCode::from(order.into_iter().find(|code| codes.contains(code)).unwrap_or(YES))
}

/// What a file contains.
enum Content {
    History(History),
    Evidence(Evidence),
}

/// Why a file cannot be checked.
enum Failure {
    File(io::Error),
    Line { line: u64, words: String, is_too_long: bool },
}

impl From<LineError> for Failure {
    fn from(LineError { line, kind }: LineError) -> Self {
        Self::Line { line, words: kind.to_string(), is_too_long: kind == Wrong::TooLong }
    }
}

impl From<ReadError> for Failure {
    fn from(error: ReadError) -> Self {
        let words = error.sentence().to_string();
        Self::Line { line: error.line.into(), words, is_too_long: error.is_too_long() }
    }
}

/// The exit code and the output for one file.
fn judge(file: &Path, arguments: &Arguments) -> (u8, String) {
    let name = file.display().to_string();
    match read(file) {
        Ok(Content::Evidence(evidence)) => {
            let reviews = review::reviews(&evidence);
            let text = if arguments.json {
                review::in_json(&name, &evidence, &reviews).to_string()
            } else {
                format!("{name}: {}", review::in_words(&evidence, &reviews))
            };
            (review::exit_code(&evidence, &reviews), text)
        }
        Ok(Content::History(history)) => {
            let missing = arguments.missing_key.into();
            let judged = judge_calls_with(&history.calls, arguments.budget, missing);
            let code = match &judged.judgement {
                Judgement::Linearizable(_) => YES,
                Judgement::Illegal(_) => NO,
                Judgement::Unknown { .. } => RAN_OUT,
            };
            let text = if arguments.json {
                in_json(&name, &history, &judged).to_string()
            } else {
                format!("{name}: {}", in_words(&history, &judged))
            };
            (code, text)
        }
        Err(Failure::Line { line, words, is_too_long: true }) => {
            let words = format!("gave up at line {line}: {words}");
            let value =
                json!({ "file": name, "verdict": "unknown", "line": line, "reason": words });
            let text = format!("{name}: unknown: {words}");
            (RAN_OUT, if arguments.json { value.to_string() } else { text })
        }
        Err(failure) => {
            let (line, words) = match failure {
                Failure::File(error) => (None, error.to_string()),
                Failure::Line { line, words, .. } => (Some(line), words),
            };
            if arguments.json {
                let value = json!({ "file": name, "error": words, "line": line });
                return (UNREADABLE, value.to_string());
            }
            let line = line.map_or(String::new(), |line| format!("{line}:"));
            (UNREADABLE, format!("{name}:{line} {words}"))
        }
    }
}

/// Reads a file in pieces, because it may be long. Its beginning tells what it is.
fn read(file: &Path) -> Result<Content, Failure> {
    let mut input: Box<dyn Read> = if file.as_os_str() == "-" {
        Box::new(io::stdin())
    } else {
        Box::new(File::open(file).map_err(Failure::File)?)
    };
    let mut next = || {
        let mut piece = Vec::new();
        input.by_ref().take(PIECE).read_to_end(&mut piece).map(|_| piece).map_err(Failure::File)
    };
    let mut piece = next()?;
    let beginning = Decoder::default().decode(&piece).unwrap_or_default();
    if document::recognize(&beginning) == Ok(Document::Evidence) {
        let mut reader = evidence::Reader::default();
        while !piece.is_empty() {
            reader.bytes(&piece)?;
            piece = next()?;
        }
        return Ok(Content::Evidence(reader.end()?));
    }
    let mut reader = Reader::new(Limits::default());
    while !piece.is_empty() {
        reader.bytes(&piece)?;
        piece = next()?;
    }
    Ok(Content::History(reader.end()?))
}

fn in_words(history: &History, judged: &Judged) -> String {
    let supposed = if judged.missing_reads_empty { "; a missing key reads as \"\"" } else { "" };
    match &judged.judgement {
        Judgement::Linearizable(_) => {
            format!("linearizable ({} operations{supposed})", history.calls.len())
        }
        Judgement::Unknown { key, steps } => {
            format!("unknown: the budget ran out at key {key:?} after {steps} steps")
        }
        Judgement::Illegal(example) => {
            let Counterexample { key, stuck, prefix, culprits, is_minimal } = &**example;
            let (count, line) = (prefix.len(), history.lines[*stuck]);
            let set = if *is_minimal {
                "these contradict each other, whatever the others do"
            } else {
                "among these is a contradiction (the budget did not suffice to find the least)"
            };
            let words = format!(
                "NOT linearizable: the operations on key {key:?}{supposed}\n  {count} of them can be ordered, \
                 up to the return of the one called on line {line}\n  {set}:\n"
            );
            let shown: Vec<String> = culprits.iter().map(|one| culprit(history, one)).collect();
            words + &shown.join("\n")
        }
    }
}

/// One culprit, as a line of the output.
fn culprit(history: &History, Culprit { operation, could_have_seen }: &Culprit) -> String {
    let Call { process, command, call, returned, outcome } = &history.calls[*operation];
    let end = returned.map_or("…".to_owned(), |returned| returned.to_string());
    let saw = match outcome {
        Outcome::Answered(answer) => answer.to_string(),
        Outcome::Refused => "refused".to_owned(),
        Outcome::Unknown => "no answer".to_owned(),
    };
    let others: Vec<String> = could_have_seen.iter().map(ToString::to_string).collect();
    let others = if others.is_empty() {
        String::new()
    } else {
        format!("; could have been {}", others.join(", "))
    };
    let line = history.lines[*operation];
    format!("    line {line}: process {process}, {call} to {end}: {command} → {saw}{others}")
}

fn in_json(name: &str, history: &History, judged: &Judged) -> Value {
    let mut object = Map::new();
    object.insert("file".to_owned(), name.into());
    object.insert("operations".to_owned(), history.calls.len().into());
    let mut put = |name: &str, value: Value| object.insert(name.to_owned(), value);
    if judged.missing_reads_empty {
        put("missingKeyReads", "".into());
    }
    match &judged.judgement {
        Judgement::Linearizable(points) => {
            put("verdict", "linearizable".into());
            put("points", all(points, |point| point_in_json(history, point)));
        }
        Judgement::Unknown { key, steps } => {
            put("verdict", "unknown".into());
            put("key", (**key).into());
            put("steps", (*steps).into());
        }
        Judgement::Illegal(example) => {
            put("verdict", "illegal".into());
            put("key", (*example.key).into());
            put("stuckAtLine", history.lines[example.stuck].into());
            put("minimal", example.is_minimal.into());
            put("prefix", all(&example.prefix, |point| point_in_json(history, point)));
            put("culprits", all(&example.culprits, |one| culprit_in_json(history, one)));
        }
    }
    Value::Object(object)
}

fn all<T>(items: &[T], value: impl Fn(&T) -> Value) -> Value {
    Value::Array(items.iter().map(value).collect())
}

fn point_in_json(history: &History, point: &Point) -> Value {
    json!({ "line": history.lines[point.operation], "at": point.at })
}

fn culprit_in_json(history: &History, Culprit { operation, could_have_seen }: &Culprit) -> Value {
    let Call { process, command, call, returned, outcome } = &history.calls[*operation];
    let saw = match outcome {
        Outcome::Answered(answer) => answer_value(answer),
        Outcome::Refused => "refused".into(),
        Outcome::Unknown => Value::Null,
    };
    json!({
        "line": history.lines[*operation],
        "client": process,
        "call": call,
        "return": returned,
        "operation": command.to_string(),
        "saw": saw,
        "couldHaveSeen": all(could_have_seen, answer_value),
    })
}
