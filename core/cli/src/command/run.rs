//! `kvraft-lab run`: plays a scenario.

use super::gallery::nearest;
use super::input::{self, DOCUMENT_MAX};
use super::{FOUND, say, say_lines, unreadable};
use crate::gallery::text_of;
use kvraft_engine::raft::BugSet;
use kvraft_sim::document::{self, Document, Unknown};
use kvraft_sim::logs::{Arising, STEPS};
use kvraft_sim::nemesis::{Nemesis, Seed, SeedError};
use kvraft_sim::scenario::{Deadline, Scenario, Texts, Trigger, Verdict, given_logs, story_file};
use kvraft_sim::session::{Happened, MEMORY_MAX, Session};
use serde_json::{Value, json};
use std::cell::LazyCell;
use std::fs;
use std::io;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

/// The maximum length of a name in messages. A longer argument is not a name.
const NAME_MAX: usize = 80;

/// The number of characters in a line of the narration.
const WIDTH: usize = 100;

/// The exit code of a run that has stopped before its end.
const UNKNOWN: u8 = 2;

const WAYS_TO_GO_ON: &str =
    "The action `compact auto` keeps a long run small, and `run --memory` raises the limit.";

/// Play a scenario, and print its narration, the violated properties and the result.
///
/// A scenario may have expectations: conditions that its run must meet. Only the failed ones are
/// printed, unless you give `--expectations`.
///
/// Exits with 1 if an expectation fails, an action cannot be done, or a property is violated although
/// the scenario switches on no bug; else with 0. 2 is for a run that stops at the limit of memory, 64
/// for wrong arguments, 65 for an input that is not a scenario.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab run figure-8\n  \
    kvraft-lab run my-scenario.json --until 10s --trace")]
pub struct Arguments {
    /// A scenario file, a name from the gallery (`figure-8`), a link (the page's URL, or the
    /// part of it after `#r=`), or `-`.
    scenario: String,
    /// The virtual time at which to stop, if the scenario has no end of its own. A plain number is
    /// in ms.
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = kvraft_store::time::or_milliseconds)]
    until: u64,
    /// The memory at which the run stops, in MiB.
    #[arg(long, value_name = "MIB", default_value_t = MEMORY_MAX >> 20)]
    memory: u64,
    #[command(flatten)]
    shown: Shown,
}

/// What is printed of a run.
#[derive(Clone, Copy, clap::Args)]
pub struct Shown {
    /// Print every expectation with its result, not only the failed ones.
    #[arg(long)]
    pub expectations: bool,
    /// Print every event.
    #[arg(long)]
    pub trace: bool,
    /// Print an object instead of text; with --trace also one for each event.
    #[arg(long)]
    pub json: bool,
}

/// Plays the scenario.
pub fn run(arguments: &Arguments) -> ExitCode {
    let what = &arguments.scenario;
    match read(what).and_then(|text| Ok((scenario_in(what, &text)?, text))) {
        Ok((scenario, text)) => {
            let until = scenario.until.map_or(arguments.until, |until| until.0);
            let warning = impossible_start(&scenario, &text);
            play_with(
                scenario,
                (until, arguments.memory.saturating_mul(1 << 20)),
                arguments.shown,
                warning,
            )
        }
        Err(error) => unreadable(&error),
    }
}

/// Only a file says which terms are given. With a bug, Raft's rules do not limit the logs.
fn impossible_start(scenario: &Scenario, text: &str) -> Option<String> {
    let file = match document::recognize(text) {
        Ok(Document::Scenario(file)) => file,
        Ok(Document::Story(story)) => story_file(&story).ok()?,
        Ok(_) | Err(_) => return None,
    };
    let has_logs = scenario.setup.starts().next().is_some() && scenario.setup.bugs == BugSet::NONE;
    let logs = has_logs.then(|| given_logs(&file).ok())??;
    let arising = logs.can_arise(STEPS);
    matches!(arising, Arising::No(_)).then(|| super::logs::verdict(&logs, &arising))
}

/// The argument for [`open_run`]. A seed must name its version.
pub fn name_of_run(what: &str) -> Result<String, SeedError> {
    match what.parse::<Seed>() {
        Err(question @ SeedError::NoVersion(_)) => Err(question),
        Ok(_) | Err(SeedError::NotASeed) => Ok(what.to_owned()),
    }
}

/// The whole run of a seed of `explore`, or the scenario that [`open`] finds.
pub fn open_run(what: &str) -> Result<Scenario, String> {
    let Ok(seed) = what.parse() else { return open(what) };
    let mut nemesis = Nemesis::of(seed, BugSet::NONE);
    let _ = nemesis.run();
    Ok(nemesis.export())
}

/// Writes a scenario as a file.
pub fn save(path: &Path, scenario: &Scenario) -> Result<(), String> {
    fs::write(path, format!("{:#}\n", scenario.to_json()))
        .map_err(|error| format!("{}: {error}", path.display()))
}

/// Reads a scenario from a file, the gallery, a link, or standard input.
pub fn open(what: &str) -> Result<Scenario, String> {
    scenario_in(what, &read(what)?)
}

/// The text of a file, of a scenario of the gallery, or of the argument itself if it is no name.
pub fn read(what: &str) -> Result<String, String> {
    let path = Path::new(what);
    match input::read_text(path, DOCUMENT_MAX) {
        Ok(text) => Ok(text),
        // A file has precedence, even if it cannot be read.
        Err(error) if what == "-" || path.exists() && !path.is_dir() => {
            Err(format!("{what}: {error}"))
        }
        Err(error) => match text_of(what) {
            Some(text) => Ok(text.to_owned()),
            None if is_name(what) => Err(unknown(what, &error)),
            None => Ok(what.to_owned()),
        },
    }
}

/// The scenario in a text that was [`read`] for `what`.
pub fn scenario_in(what: &str, text: &str) -> Result<Scenario, String> {
    document::recognize(text).map_err(|error| error.to_string()).and_then(scenario).map_err(
        |error| {
            // A link is too long to be shown as a name.
            let shown: String = what.chars().take(NAME_MAX).collect();
            format!("{shown}{}: {error}", if shown == what { "" } else { "…" })
        },
    )
}

/// Whether an argument is just a name, and contains no document.
fn is_name(what: &str) -> bool {
    matches!(document::recognize(what), Err(Unknown::Begins(_) | Unknown::Empty))
}

pub const CHALLENGE: &str = "This is a challenge. Drop it on the page to solve it; \
    `kvraft-lab check --challenge FILE SOLUTION` checks a solution.";
pub const LESSON: &str = "This is a lesson. Drop it on the page, which also names its mistakes.";

/// The scenario that a document is or names.
pub fn scenario(document: Document) -> Result<Scenario, String> {
    match document {
        Document::Scenario(json) => Scenario::from_json(&json).map_err(|error| error.to_string()),
        Document::Story(story) => story_file(&story)
            .and_then(|file| Scenario::from_json(&file))
            .map_err(|error| error.to_string()),
        Document::Challenge(_) => Err(CHALLENGE.to_owned()),
        Document::Lesson(_) => Err(LESSON.to_owned()),
        Document::Link { run, .. } => Scenario::from_link(&run).map_err(|error| error.to_string()),
        Document::Address { scenario, .. } => match text_of(&scenario) {
            Some(text) => Scenario::from_json(text).map_err(|error| error.to_string()),
            None => Err(format!(
                "a URL without `#r=` carries no run, and the gallery has no `{scenario}`"
            )),
        },
        Document::Evidence => {
            Err("This is a trace or a log of a Raft; `kvraft-lab check` reads it.".to_owned())
        }
        Document::History => {
            Err("this is a client history; `kvraft-lab check` checks it".to_owned())
        }
        _ => Err("this is no scenario".to_owned()),
    }
}

/// The message for a file that does not exist. It suggests the scenario that may have been meant.
fn unknown(what: &str, file: &io::Error) -> String {
    match nearest(what) {
        Some(known) => format!("{what}: {file}; did you mean the gallery's `{known}`?"),
        None => format!("{what}: {file}; `kvraft-lab gallery` lists the names that are known"),
    }
}

/// Plays a scenario up to a tick and prints the result.
pub fn play(scenario: Scenario, until: u64, shown: Shown) -> ExitCode {
    play_with(scenario, (until, MEMORY_MAX), shown, None)
}

fn play_with(
    scenario: Scenario,
    (until, memory): (u64, u64),
    shown: Shown,
    warning: Option<String>,
) -> ExitCode {
    let mut session = Session::play(Arc::new(scenario));
    session.keep_memory(0);
    session.limit_memory(memory);
    if shown.trace {
        print_trace(&mut session, until, shown.json);
    } else {
        session.advance(until, u64::MAX);
    }
    report(&session, until, shown, warning)
}

/// Prints the result of a run that was played to `until`, or to its limit of memory.
fn report(session: &Session, until: u64, shown: Shown, warning: Option<String>) -> ExitCode {
    let stopped = session.ensure_room().err().filter(|_| session.world().now().0 < until);
    let stopped = stopped.map(|why| format!("{why} {WAYS_TO_GO_ON}"));
    let scenario = session.scenario().cloned().unwrap_or_default();
    let expectations = scenario.expectations.iter().zip(session.verdicts());
    let failed = expectations.clone().any(|(_, verdict)| matches!(verdict, Verdict::Failed(_)));
    // A scenario that shows a bug expects the violation, so its expectations decide.
    let violations = session.report().violations();
    let surprised = scenario.setup.bugs == BugSet::NONE && !violations.is_empty();
    let is_fine = !failed && !surprised && session.troubles().is_empty();
    let (verdict, code) = match (is_fine, &stopped) {
        (false, _) => ("FAILED", FOUND),
        (true, Some(_)) => ("UNKNOWN", UNKNOWN),
        (true, None) => ("passed", 0),
    };
    let hash = format!("{:016x}", session.world().trace_hash());
    let warnings =
        [Vec::from_iter(warning), missing_things(session), Vec::from_iter(stopped)].concat();
    if shown.json {
        let expectations = expectations.map(|(expectation, verdict)| {
            let (verdict, decided) = word(*verdict);
            json!({ "when": when(expectation.deadline), "verdict": verdict, "decided": decided })
        });
        let troubles = session
            .troubles()
            .iter()
            .map(|one| json!({ "tick": one.tick.0, "place": one.place, "reason": one.reason.to_string() }));
        let violations = violations.iter().map(|one| {
            let property = one.breach.property().id();
            json!({ "tick": one.tick.0, "property": property, "sentence": one.breach.to_string() })
        });
        let value = json!({
            "passed": code == 0,
            "hash": hash,
            "ticks": session.world().now().0,
            "events": session.event_count(),
            "expectations": expectations.collect::<Vec<Value>>(),
            "troubles": troubles.collect::<Vec<Value>>(),
            "violations": violations.collect::<Vec<Value>>(),
            "untaken": untaken(session, &scenario),
            "warnings": warnings,
        });
        say(&value.to_string());
    } else {
        print_narration(session, &scenario);
        if !scenario.names.is_empty() {
            let names = scenario.names.iter().zip(1..).map(|(name, id)| format!("{name} is S{id}"));
            say(&format!("Below, {}.", names.collect::<Vec<_>>().join(", ")));
        }
        print_expectations(session, &scenario, shown.expectations);
        for one in session.troubles() {
            say(&format!("at {} ms, {}: {}", one.tick, one.place, one.reason));
        }
        for one in violations {
            say(&one.to_string());
        }
        for one in [untaken(session, &scenario), warnings].concat() {
            say(&one);
        }
        let (now, events) = (session.world().now(), session.event_count());
        say(&format!("{verdict}: {now} ms, {events} events, trace hash {hash}"));
    }
    ExitCode::from(code)
}

/// Prints the title, the caption, and what the narrator has said at which time. An empty line follows
/// each part.
fn print_narration(session: &Session, scenario: &Scenario) {
    let head = [&scenario.title, &scenario.caption].map(|texts| paragraph("", texts)).concat();
    let steps = session.told().iter().flat_map(|told| {
        paragraph(&format!("{:>6} ms  ", told.tick.0), &scenario.steps[told.step].say)
    });
    for lines in [head, steps.collect()].into_iter().filter(|lines| !lines.is_empty()) {
        say_lines(lines);
        say("");
    }
}

/// A text in English, or else in the language that it has. Its first line begins with `label`, and
/// the others are indented as far.
fn paragraph(label: &str, texts: &Texts) -> Vec<String> {
    let text = texts.get("en").or_else(|| texts.values().next());
    let mut lines: Vec<String> = Vec::new();
    for word in text.into_iter().flat_map(|text| text.split_whitespace()) {
        match lines.last_mut() {
            Some(last) if last.chars().count() + word.chars().count() < WIDTH => {
                last.extend([" ", word]);
            }
            Some(_) => lines.push(" ".repeat(label.len()) + word),
            None => lines.push(label.to_owned() + word),
        }
    }
    lines
}

/// Prints the failed expectations, or all. Each is followed by its text in the scenario's file.
fn print_expectations(session: &Session, scenario: &Scenario, all: bool) {
    let verdicts = session.verdicts();
    let file = LazyCell::new(|| scenario.to_json());
    for (at, (expectation, verdict)) in scenario.expectations.iter().zip(verdicts).enumerate() {
        if all || matches!(verdict, Verdict::Failed(_)) {
            let ((verdict, decided), when) = (word(*verdict), when(expectation.deadline));
            let at_tick = decided.map_or(String::new(), |tick| format!(" at {tick} ms"));
            say(&format!("expectation {at} ({when}): {verdict}{at_tick}"));
            say(&format!("  {}", file["expect"][at]));
        }
    }
    let open = verdicts.iter().filter(|verdict| matches!(verdict, Verdict::Open)).count();
    if open > 0 && !all {
        say(&format!("expectations that are still open: {open}; `--expectations` lists them"));
    }
}

/// The steps that were never done, and why: most often a mistake in the scenario.
fn untaken(session: &Session, scenario: &Scenario) -> Vec<String> {
    let Some(next) = session.next_step().filter(|_| !session.is_full()) else { return Vec::new() };
    let (now, last) = (session.world().now(), scenario.steps.len() - 1);
    let why = match &scenario.steps[next].trigger {
        Trigger::At { tick, .. } if *tick > now => {
            format!("comes after the end: it waits for {tick} ms, and the run ends at {now} ms")
        }
        Trigger::When(_) => "never came: what it waits for did not come true".to_owned(),
        Trigger::At { .. } | Trigger::Then => "comes after the end".to_owned(),
    };
    let behind = match last - next {
        0 => None,
        1 => Some(format!("steps[{last}] never came: it waits for steps[{next}]")),
        _ => Some(format!("steps[{}] to steps[{last}] never came: they wait for it", next + 1)),
    };
    [format!("steps[{next}] {why}")].into_iter().chain(behind).collect()
}

/// The labels and subjects that name something that does not exist.
fn missing_things(played: &Session) -> Vec<String> {
    let has_pictures = |it: &&Arc<Scenario>| it.steps.iter().any(|step| step.show.is_some());
    let Some(scenario) = played.scenario().filter(has_pictures).filter(|_| !played.is_full())
    else {
        return Vec::new();
    };
    // The search moves in time, so it has a session of its own.
    let mut session = Session::play(scenario.clone());
    session.advance(played.world().now().0, u64::MAX);
    let warning = |(step, name)| {
        format!("warning: steps[{step}].show names {name}, which does not exist then")
    };
    session.missing_things().into_iter().map(warning).collect()
}

/// Prints every event up to a tick, as a line or as an object.
pub fn print_trace(session: &mut Session, until: u64, as_json: bool) {
    while session.world().now().0 < until && !session.is_full() {
        let before = session.event_count();
        session.advance(1, u64::MAX);
        for (_, happened) in session.events_since(before) {
            let Happened { tick, event } = happened;
            say(&if as_json {
                json!({ "tick": tick.0, "event": event.to_string() }).to_string()
            } else {
                format!("{tick:>7} {event}")
            });
        }
    }
}

fn word(verdict: Verdict) -> (&'static str, Option<u64>) {
    match verdict {
        Verdict::Open => ("open", None),
        Verdict::Met(tick) => ("met", Some(tick.0)),
        Verdict::Failed(tick) => ("failed", Some(tick.0)),
    }
}

fn when(deadline: Deadline) -> String {
    match deadline {
        Deadline::At(tick) => format!("at {tick} ms"),
        Deadline::By(tick) => format!("by {tick} ms"),
        Deadline::Always => "always".to_owned(),
        Deadline::Never => "never".to_owned(),
        Deadline::End => "at the end".to_owned(),
    }
}
