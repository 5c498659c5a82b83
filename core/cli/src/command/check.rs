//! `kvraft-lab check`: checks whether client histories are linearizable, whether a traced Raft
//! keeps its promises, or whether recordings solve a challenge.

use super::content::{self, Content, Failure};
use super::explain::{self, Explained};
use super::findings::{Findings, Folders, Reported, Setting};
use super::own::kept::{self, KeptFinding};
use super::skip::Skip;
use super::{
    Line, USAGE, complain, history, parts, review, say, say_aside, say_lines, show, source,
};
use indicatif::{ProgressBar, ProgressStyle};
use kvraft_debugger::evidence::{self, Evidence, Speakers};
use kvraft_sim::check::linearizability::{Budget, Judgement, MissingKey};
use kvraft_sim::history::{Decision, Parsed, Relation, relations};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Check client histories, or a trace or log of your own Raft.
///
/// A trace (`raft.jsonl`), the output of `go test` or a log of servers: prints each finding with its
/// steps and its line of your source, and why each failed test has failed. Exits with 1 if a
/// property is violated or a test has failed; else with 2 if a test has no result or no property
/// could be checked; else with 0.
///
/// A history: is there an order of the operations, each at one moment between its call and its
/// return, that explains every reply?
///
/// Reads JSON Lines such as
/// {"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}, histories of
/// Jepsen, Maelstrom and Elle (`history.edn`, `history.txt`, JSON, the console's log), and the page
/// or log of Porcupine. Also reads bars as lectures draw them, `C1: |-Wx1-| |-Rx2-|`, in which
/// columns are times. Exits with 0 if all are linearizable, 1 if one is not, else 2 if one could
/// not be decided: it is over the budget, has no reply, or needs `--initial` or `--join`; 64 for wrong arguments, 65 for a file that cannot be read.
///
/// With `--challenge`, the files are recordings (scenario files or links) that the page shares.
/// Exits with 0 if all solve the challenge, else 2 if one breaks its rules, 1 if one does not reach
/// the goals.
#[derive(Clone, Default, clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab check history.txt\n  \
    kvraft-lab check raft.jsonl --source raft.py\n  \
    kvraft-lab check kvraft-hunt")]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
pub struct Arguments {
    /// The histories, traces or logs, also packed with gzip; `-` is standard input. For a hunt's
    /// folder, such as kvraft-hunt, it prints each finding that is kept there.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Check recordings against a challenge of the page, or against a challenge file.
    #[arg(long, value_name = "ID|FILE")]
    challenge: Option<String>,
    /// Print an object for each file instead of text.
    #[arg(long)]
    json: bool,
    /// The maximum number of steps for each history: for its verdict and for the calls that show it.
    #[arg(long, value_name = "STEPS", default_value_t = 50_000_000)]
    budget: u64,
    /// The reply to a Get of a missing key: "" as in the lab until 2024, or a reply of its own.
    /// Usually the history shows it: "" may mean a missing key if no operation is answered
    /// `no-key`.
    #[arg(long, value_name = "HOW", value_enum, default_value_t = Missing::AsShown)]
    missing_key: Missing,
    /// The value with which every key of a history begins, such as 0, or `nil` for an empty store. Without
    /// this, a history that is linearizable only if some key has a first value has no verdict.
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true, conflicts_with = "challenge")]
    initial: Option<String>,
    /// Also print how each line of the file was understood, and why a property was not checked.
    #[arg(long, conflicts_with = "challenge")]
    explain: bool,
    /// The lines of each test in a log, or all if it has no tests, come from one cluster. Without
    /// this, only the titles of the course's Raft tests say so.
    #[arg(long, conflicts_with = "challenge")]
    one_cluster: bool,
    /// The files are the traces or logs of the servers of one cluster, or the histories of its clients:
    /// check them as one.
    #[arg(long, conflicts_with = "challenge")]
    join: bool,
    /// Print only the findings of this kind, with all their steps. The kind is the word in a
    /// finding's brackets, or `violated-property`, `stall`, `deviation`, `note` or `failed-test`.
    #[arg(long, value_name = "KIND", conflicts_with_all = ["challenge", "json", "explain"])]
    only: Option<String>,
    /// Your source files, for a trace that names source lines. Give them after the trace. A file such as
    /// raft.jsonl.source beside the trace is read without this.
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with = "challenge")]
    source: Vec<PathBuf>,
    /// Write the run of the first finding to this file, with only the source around the lines that
    /// it names. The page and this command open it at that finding.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["challenge", "json"])]
    for_ta: Option<PathBuf>,
    /// For the tap: adds the source that the findings show to each trace, from the file beside it.
    #[arg(long, hide = true)]
    quote: bool,
    #[command(flatten)]
    skip: Skip,
}

/// The reply to a Get of a missing key.
#[derive(Clone, Copy, Debug, Default, clap::ValueEnum)]
enum Missing {
    /// As the history shows it.
    #[default]
    AsShown,
    /// The reply is "".
    Empty,
    /// The reply reports that the key is missing, and "" is a value like any other.
    #[value(name = "reported")]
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

/// The variable by which the tap asks `--only` for the short report of a hunt.
const TAP_BRIEF: &str = "KVRAFT_TAP_BRIEF";
/// Its value for a kept finding. The tap then names the next step itself.
const NUMBERED: &str = "numbered";

const YES: u8 = 0;
const NO: u8 = 1;
const RAN_OUT: u8 = 2;
/// The exit code for a file that cannot be read or parsed (`EX_DATAERR`).
pub const UNREADABLE: u8 = 65;

/// Checks every file.
pub fn run(arguments: &Arguments) -> ExitCode {
    if let Some(challenge) = &arguments.challenge {
        return super::attempt::run(challenge, &arguments.files, arguments.json);
    }
    if arguments.quote {
        let quoted = arguments.files.iter().try_for_each(|file| source::quote(file));
        return ExitCode::from(
            quoted.inspect_err(|words| complain(words)).map_or(UNREADABLE, |()| YES),
        );
    }
    let has_folder = arguments.files.iter().any(|file| file.is_dir());
    if has_folder && (arguments.join || arguments.for_ta.is_some()) {
        complain(
            "`--join` and `--for-ta` take files. A hunt's folder has a separate run for each finding.",
        );
        return ExitCode::from(USAGE);
    }
    if arguments.for_ta.is_some() && arguments.files.len() > 1 && !arguments.join {
        complain("`--for-ta` writes one run; give it one trace.");
        return ExitCode::from(USAGE);
    }
    if arguments.join {
        return ExitCode::from(judge_joined(arguments));
    }
    let mut speakers = Speakers::default();
    let (mut codes, mut histories) = (Vec::new(), Vec::new());
    for file in &arguments.files {
        if file.is_dir() {
            codes.extend(judge_kept(file, arguments));
            continue;
        }
        match content::read(file, reader(arguments)) {
            Ok(Content::History(parsed)) => histories.push((file.display().to_string(), *parsed)),
            other => codes.push(judge_content(file, other, arguments, &mut speakers)),
        }
    }
    codes.extend(judge_histories(histories, arguments));
    if speakers.are_apart() {
        say_aside(parts::HINT);
        codes.push(RAN_OUT);
    }
    // The exit code is that of the worst result: first a file that cannot be read, then a history
    // that is not linearizable.
    let order = [UNREADABLE, USAGE, NO, RAN_OUT];
    ExitCode::from(order.into_iter().find(|code| codes.contains(code)).unwrap_or(YES))
}

/// Prints the findings of one kind in a trace, as `--only` does, and returns the exit code.
pub fn print_kind(trace: &Path, kind: &str) -> u8 {
    let arguments = Arguments { only: Some(kind.to_owned()), ..Arguments::default() };
    judge(trace, &arguments, &mut Speakers::default())
}

/// Prints each finding in a hunt's folder, and returns the exit codes.
fn judge_kept(folder: &Path, arguments: &Arguments) -> Vec<u8> {
    let mut all = match kept::findings_in(folder) {
        Ok(all) => all,
        Err(words) => {
            let words = format!("This is a folder. {words} Name the files to check.");
            return vec![refuse(&folder.display().to_string(), None, &words, arguments)];
        }
    };
    let is_asked = |finding: &KeptFinding| arguments.only.as_ref() == Some(&finding.name);
    if all.iter().any(is_asked) {
        all.retain(is_asked);
    }
    let mut codes = Vec::new();
    for KeptFinding { number, name, trace } in all {
        say_lines(
            (!arguments.json).then(|| format!("Finding {number}, from {}.", trace.display())),
        );
        // The trace may also have a graver finding, which has a number of its own.
        let own = (!arguments.json && !arguments.explain).then_some(name);
        let arguments = Arguments { only: arguments.only.clone().or(own), ..arguments.clone() };
        codes.push(judge(&trace, &arguments, &mut Speakers::default()));
        say_lines((!arguments.json).then_some(""));
    }
    say_lines((!arguments.json).then_some(kept::AS_IT_WAS));
    codes
}

fn reader(arguments: &Arguments) -> evidence::Reader {
    let mut reader = evidence::Reader::default();
    if arguments.one_cluster {
        reader.expect_one_cluster();
    }
    reader
}

/// Prints the verdict on all files as one, and returns its exit code.
fn judge_joined(arguments: &Arguments) -> u8 {
    let names: Vec<_> = arguments.files.iter().map(|file| file.display().to_string()).collect();
    let name = names.join(" + ");
    if arguments.files.iter().any(|file| content::is_history(file)) {
        return match parts::read_histories(&arguments.files) {
            Ok(whole) => judge_history(&name, whole, arguments),
            Err((file, failure)) => fail(&file.display().to_string(), failure, arguments),
        };
    }
    match parts::read(&arguments.files, reader(arguments)) {
        Ok(evidence) => judge_runs(&name, &arguments.files[0], evidence, arguments),
        Err((Some(file), failure)) => fail(&file.display().to_string(), failure, arguments),
        Err((None, failure)) => fail(&name, failure, arguments),
    }
}

/// Prints the verdict on one file, and returns its exit code.
fn judge(file: &Path, arguments: &Arguments, speakers: &mut Speakers) -> u8 {
    judge_content(file, content::read(file, reader(arguments)), arguments, speakers)
}

fn judge_content(
    file: &Path,
    content: Result<Content, Failure>,
    arguments: &Arguments,
    speakers: &mut Speakers,
) -> u8 {
    let name = file.display().to_string();
    match content {
        Ok(Content::Evidence(evidence)) => {
            speakers.add(&name, &evidence);
            judge_runs(&name, file, *evidence, arguments)
        }
        Ok(Content::History(parsed)) => judge_history(&name, *parsed, arguments),
        Err(failure) => fail(&name, failure, arguments),
    }
}

/// Prints the verdict on each history that is not a part of another, and returns the exit codes.
fn judge_histories(histories: Vec<(String, Parsed)>, arguments: &Arguments) -> Vec<u8> {
    let all: Vec<&Parsed> = histories.iter().map(|(_, parsed)| parsed).collect();
    let relations = if all.len() > 1 { relations(&all) } else { vec![Relation::Alone] };
    let judge = |((name, parsed), relation): ((String, Parsed), &Relation)| {
        if *relation != Relation::Part {
            return judge_history(&name, parsed, arguments);
        }
        let words = parts::why_not_alone(&parsed);
        let value = json!({ "file": name, "verdict": "unknown", "reason": words });
        say(&if arguments.json { value.to_string() } else { format!("{name}: unknown: {words}") });
        RAN_OUT
    };
    let codes = histories.into_iter().zip(&relations).map(judge).collect();
    if relations.contains(&Relation::Rerun) {
        say_aside(parts::RERUNS);
    }
    codes
}

/// Prints the verdict on a history, and returns its exit code.
fn judge_history(name: &str, mut parsed: Parsed, arguments: &Arguments) -> u8 {
    if arguments.for_ta.is_some() || arguments.only.is_some() {
        complain(&format!("{name}: `--only` and `--for-ta` are for traces; this is a history."));
        return USAGE;
    }
    if let Some(value) = &arguments.initial {
        parsed.begin_with(value);
    }
    let Decision { judged, doubt, keys } = decide(&parsed, arguments);
    let code = match &judged.judgement {
        Judgement::Linearizable(_) => YES,
        Judgement::Illegal(_) => NO,
        Judgement::Unknown { .. } => RAN_OUT,
    };
    let explained = arguments.explain.then(|| explain::calls(&parsed.history));
    if arguments.json {
        let mut verdict = match &doubt {
            Some(doubt) => history::doubt_in_json(name, &parsed, doubt),
            None => history::in_json(name, &parsed, &judged, keys),
        };
        history::add_premises(&mut verdict, &parsed);
        say_json(verdict, explained);
    } else {
        let mut verdict = if let Some(doubt) = &doubt {
            history::doubt_in_words(&parsed, doubt)
        } else {
            history::in_words(&parsed, &judged, keys)
        };
        verdict.extend(history::premises_in_words(&parsed));
        verdict[0].insert_str(0, &format!("{name}: "));
        say_explained(explained);
        say_lines(verdict);
    }
    if doubt.is_some() { RAN_OUT } else { code }
}

/// Checks a history. After a million steps, a terminal shows how much of the budget is used.
fn decide(parsed: &Parsed, arguments: &Arguments) -> Decision {
    let bar = ProgressBar::new(arguments.budget);
    let style = ProgressStyle::with_template("{spinner} {elapsed} {percent} % of the budget used");
    bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    let progress = |steps: u64| {
        if steps >= 1_000_000 {
            bar.set_position(steps);
        }
    };
    let mut budget = Budget::with_progress(arguments.budget, &progress);
    let decision = parsed.decide(&mut budget, arguments.missing_key.into());
    bar.finish_and_clear();
    decision
}

/// Says why a file has no verdict, and returns the exit code for that.
fn fail(name: &str, failure: Failure, arguments: &Arguments) -> u8 {
    match failure {
        Failure::Line { line, words, is_too_long: true } => {
            let words = format!("gave up at line {line}: {words}");
            let value =
                json!({ "file": name, "verdict": "unknown", "line": line, "reason": words });
            let text = format!("{name}: unknown: {words}");
            say(&if arguments.json { value.to_string() } else { text });
            RAN_OUT
        }
        Failure::Line { line, words, .. } => refuse(name, Some(line), &words, arguments),
        Failure::File(words) => refuse(name, None, &words, arguments),
    }
}

/// Says why a file cannot be checked, and returns the exit code for that.
fn refuse(name: &str, line: Option<u64>, words: &str, arguments: &Arguments) -> u8 {
    if arguments.json {
        say(&json!({ "file": name, "error": words, "line": line }).to_string());
    } else {
        let line = line.map_or(String::new(), |line| format!("{line}:"));
        complain(&format!("{name}:{line} {words}"));
    }
    UNREADABLE
}

/// Prints the verdict on a trace or a log, and returns its exit code.
fn judge_runs(name: &str, file: &Path, mut evidence: Evidence, arguments: &Arguments) -> u8 {
    source::join_own(&mut evidence, file);
    if let Err(words) = source::join(&mut evidence, &arguments.source) {
        return refuse(name, None, &words, arguments);
    }
    let mut analyses = review::analyses(&evidence);
    arguments.skip.apply(&mut analyses);
    let mut runs = Reported::all(&evidence, &analyses);
    if let [only] = &mut *runs {
        only.file = file.to_str().filter(|_| file.extension().is_some_and(|it| it == "jsonl"));
    }
    let explained = arguments.explain.then(|| explain::lines(&evidence));
    let files = arguments.source.iter().map(PathBuf::as_path).chain([file]);
    let setting = Setting { folders: Folders::around(files), tells_command: true };
    let mut findings = Findings::of(&runs);
    if arguments.json {
        let mut object = review::in_json(name, &evidence, &runs);
        object["skipped"] = arguments.skip.ids().into();
        say_json(object, explained);
    } else if let Some(kind) = &arguments.only {
        if let Err(words) = findings.keep_only(kind) {
            complain(&format!("{name}: {words}"));
            return USAGE;
        }
        let blocks = match std::env::var_os(TAP_BRIEF) {
            Some(brief) if brief == NUMBERED => findings.first_in_words(&setting, None),
            Some(_) => findings.first_in_words(&setting, Some(&to_read_again(file, arguments))),
            None => findings.in_whole(&setting),
        };
        show(blocks.into_iter().skip(1));
    } else {
        say_explained(explained);
        say(&format!("{name}: {}", review::headline(&evidence, &runs)));
        say_lines(review::lost_bytes(&evidence));
        say_lines(review::ids(&evidence));
        say_lines(review::not_understood(&evidence).in_words());
        show(review::in_words(
            &runs,
            findings.in_words(&setting, Some(&to_read_again(file, arguments))),
            arguments.explain,
        ));
        show(arguments.skip.in_words().map(Line::from));
    }
    if let Some(to) = &arguments.for_ta {
        match findings.first().map(|first| source::write_for_ta(first, file, to)) {
            Some(Ok(words)) => say(&words),
            Some(Err(words)) => return refuse(name, None, &words, arguments),
            None => {
                say("Nothing was found and no test has failed, so no file for a TA is written.");
            }
        }
    }
    review::exit_code(&runs)
}

/// The arguments with which `check` reads the same again.
fn to_read_again(file: &Path, arguments: &Arguments) -> String {
    let word = |file: &Path| match file.display().to_string() {
        name if name.contains(' ') => format!("\"{name}\""),
        name => name,
    };
    let mut words = Vec::from_iter(arguments.one_cluster.then(|| "--one-cluster".to_owned()));
    if arguments.join {
        words.push("--join".to_owned());
        words.extend(arguments.files.iter().map(|file| word(file)));
    } else {
        words.push(word(file));
    }
    words.join(" ")
}

/// These lines come before the verdict, so that it stays in sight after those of a long file.
fn say_explained<'a>(explained: Option<impl Iterator<Item = Explained<'a>>>) {
    say_lines(explained.into_iter().flatten().map(|line| line.in_words()));
}

fn say_json<'a>(mut verdict: Value, explained: Option<impl Iterator<Item = Explained<'a>>>) {
    if let Some(lines) = explained {
        verdict["explained"] = lines.map(|line| line.in_json()).collect();
    }
    say(&verdict.to_string());
}
