//! `kvraft-lab check`: checks whether client histories are linearizable, whether a traced Raft
//! keeps its promises, or whether recordings solve a challenge.

use super::content::{self, Content, Failure};
use super::explain::{self, Explained};
use super::skip::Skip;
use super::{complain, history, review, say_lines};
use kvraft_core::check::linearizability::{Judgement, MissingKey};
use kvraft_core::evidence;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Check client histories, or a trace or log of your own Raft.
///
/// A trace (`raft.jsonl`), the output of `go test` or a log of servers: prints each test, and the
/// first promise of Raft that it breaks. Exits with 1 if a promise is broken or a test has failed;
/// else with 2 if a test has no result or no promise could be checked; else with 0.
///
/// A history: is there an order of the operations, each at one moment between its call and its
/// return, that explains every answer?
///
/// Reads JSON Lines such as
/// {"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}, histories of
/// Jepsen, Maelstrom and Elle (`history.edn`, `history.txt`, JSON, the console's log), and the page
/// or log of Porcupine. Exits with 0 if all are linearizable, 1 if one is not, else 2 if one could
/// not be decided within the budget; 64 for wrong arguments, 65 for a file that cannot be read.
///
/// With `--challenge`, the files are recordings (scenario files or links) that the page shares.
/// Exits with 0 if all solve the challenge, else 2 if one breaks its rules, 1 if one does not reach
/// the goals.
#[derive(clap::Args)]
pub struct Arguments {
    /// The histories, traces or logs, also packed with gzip; `-` is standard input.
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
    /// Also print what was made of each line.
    #[arg(long, conflicts_with = "challenge")]
    explain: bool,
    /// The lines of each test in a log, or all if it has no tests, come from one cluster. Without
    /// this, only the titles of the course's Raft tests say so.
    #[arg(long, conflicts_with = "challenge")]
    one_cluster: bool,
    #[command(flatten)]
    skip: Skip,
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

/// The exit code and the output for one file.
fn judge(file: &Path, arguments: &Arguments) -> (u8, Vec<String>) {
    let name = file.display().to_string();
    let mut reader = evidence::Reader::default();
    if arguments.one_cluster {
        reader.expect_one_cluster();
    }
    match content::read(file, reader) {
        Ok(Content::Evidence(evidence)) => {
            let mut reviews = review::reviews(&evidence);
            arguments.skip.apply(&mut reviews);
            let explained = arguments.explain.then(|| explain::lines(&evidence));
            let lines = if arguments.json {
                let mut object = review::in_json(&name, &evidence, &reviews);
                object["skipped"] = arguments.skip.ids().into();
                as_json(object, explained)
            } else {
                let mut lines = review::in_words(&evidence, &reviews);
                lines.extend(arguments.skip.in_words());
                as_words(&name, lines, explained)
            };
            (review::exit_code(&evidence, &reviews), lines)
        }
        Ok(Content::History(parsed)) => {
            let judged = history::judge(&parsed, arguments.budget, arguments.missing_key.into());
            let code = match &judged.judgement {
                Judgement::Linearizable(_) => YES,
                Judgement::Illegal(_) => NO,
                Judgement::Unknown { .. } => RAN_OUT,
            };
            let explained = arguments.explain.then(|| explain::calls(&parsed.history));
            let lines = if arguments.json {
                as_json(history::in_json(&name, &parsed, &judged), explained)
            } else {
                as_words(&name, history::in_words(&parsed, &judged), explained)
            };
            (code, lines)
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
                Failure::File(words) => (None, words),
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

/// The verdict comes last, where it stays in sight after the lines of a long file.
fn as_words<'a>(
    name: &str,
    mut verdict: Vec<String>,
    explained: Option<impl Iterator<Item = Explained<'a>>>,
) -> Vec<String> {
    verdict[0].insert_str(0, &format!("{name}: "));
    explained.into_iter().flatten().map(|line| line.in_words()).chain(verdict).collect()
}

fn as_json<'a>(
    mut verdict: Value,
    explained: Option<impl Iterator<Item = Explained<'a>>>,
) -> Vec<String> {
    if let Some(lines) = explained {
        verdict["explained"] = lines.map(|line| line.in_json()).collect();
    }
    vec![verdict.to_string()]
}
