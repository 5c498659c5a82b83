//! `kvraft-lab check`: checks whether client histories are linearizable, whether a traced Raft
//! keeps its promises, or whether recordings solve a challenge.

use super::{complain, history, input, review, say_lines};
use kvraft_core::check::linearizability::{Judgement, MissingKey};
use kvraft_core::document::{self, Document};
use kvraft_core::encoding::Decoder;
use kvraft_core::evidence::{self, Evidence, ReadError};
use kvraft_core::history::{Limits, LineError, Parsed, Reader, Wrong};
use serde_json::json;
use std::io::{self, Read};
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
        let (code, lines) = judge(file, arguments);
        codes.push(code);
        if code == UNREADABLE && !arguments.json {
            complain(&lines.concat());
        } else {
            say_lines(lines);
        }
    }
    // The exit code is that of the worst result: first a file that cannot be read, then a history
    // that is not linearizable.
    let order = [UNREADABLE, NO, RAN_OUT];
    ExitCode::from(order.into_iter().find(|code| codes.contains(code)).unwrap_or(YES))
}

/// What a file contains.
enum Content {
    History(Parsed),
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
fn judge(file: &Path, arguments: &Arguments) -> (u8, Vec<String>) {
    let name = file.display().to_string();
    let named = |mut lines: Vec<String>| {
        lines[0].insert_str(0, &format!("{name}: "));
        lines
    };
    match read(file) {
        Ok(Content::Evidence(evidence)) => {
            let reviews = review::reviews(&evidence);
            let text = if arguments.json {
                vec![review::in_json(&name, &evidence, &reviews).to_string()]
            } else {
                named(review::in_words(&evidence, &reviews))
            };
            (review::exit_code(&evidence, &reviews), text)
        }
        Ok(Content::History(history)) => {
            let judged = history::judge(&history, arguments.budget, arguments.missing_key.into());
            let code = match &judged.judgement {
                Judgement::Linearizable(_) => YES,
                Judgement::Illegal(_) => NO,
                Judgement::Unknown { .. } => RAN_OUT,
            };
            let text = if arguments.json {
                vec![history::in_json(&name, &history, &judged).to_string()]
            } else {
                named(history::in_words(&history, &judged))
            };
            (code, text)
        }
        Err(Failure::Line { line, words, is_too_long: true }) => {
            let words = format!("gave up at line {line}: {words}");
            let value =
                json!({ "file": name, "verdict": "unknown", "line": line, "reason": words });
            let text = format!("{name}: unknown: {words}");
            (RAN_OUT, vec![if arguments.json { value.to_string() } else { text }])
        }
        Err(failure) => {
            let (line, words) = match failure {
                Failure::File(error) => (None, error.to_string()),
                Failure::Line { line, words, .. } => (Some(line), words),
            };
            if arguments.json {
                let value = json!({ "file": name, "error": words, "line": line });
                return (UNREADABLE, vec![value.to_string()]);
            }
            let line = line.map_or(String::new(), |line| format!("{line}:"));
            (UNREADABLE, vec![format!("{name}:{line} {words}")])
        }
    }
}

/// Reads a file in pieces, because it may be long. Its beginning tells what it is.
fn read(file: &Path) -> Result<Content, Failure> {
    let mut input = input::open(file).map_err(Failure::File)?;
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
    Ok(Content::History(reader.parsed()?))
}
