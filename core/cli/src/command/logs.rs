//! `kvraft-lab logs`: answers the questions about typed logs.

use super::input::{self, DOCUMENT_MAX};
use super::{FOUND, complain, premises, say, say_lines, unreadable};
use kvraft_sim::logs::{Arising, Candidate, Entries, Fate, Larger, Logs, Moment, STEPS};
use kvraft_sim::premises::Premises;
use kvraft_sim::scenario::logs_with_premises;
use serde_json::{Value, json};
use std::path::Path;
use std::process::ExitCode;

/// The exit code if the search has no answer.
const UNKNOWN: u8 = 2;

/// Say whether logs can arise, who can be elected, and what may become of each entry.
///
/// Exits with 0 if the logs can arise, 1 if they cannot, and 2 if that is unknown. 64 is for wrong
/// arguments, 65 for logs that cannot be read.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab logs \"S1: 5 6 7; S2: 5 8; S3: 5 8\"")]
pub struct Arguments {
    /// Logs such as `S1: 5 6 7; S2: 5 8; S3: 5 8`, a file with such logs or a scenario, or `-`.
    #[arg(allow_hyphen_values = true)]
    logs: String,
    /// Print a scenario that leads from empty logs to these, instead of the answers.
    #[arg(long, group = "output")]
    how: bool,
    /// Print a scenario in which this open entry is committed.
    #[arg(long, group = "output", value_name = "INDEX:TERM", value_parser = entry)]
    committed: Option<(u64, u64)>,
    /// Print a scenario in which this open entry is removed.
    #[arg(long, group = "output", value_name = "INDEX:TERM", value_parser = entry)]
    removed: Option<(u64, u64)>,
    /// Print an object instead of text.
    #[arg(long, group = "output")]
    json: bool,
}

fn entry(text: &str) -> Result<(u64, u64), &'static str> {
    let numbers =
        text.split_once(':').and_then(|(index, term)| index.parse().ok().zip(term.parse().ok()));
    numbers.ok_or("expected an index and a term, such as 2:3")
}

/// Prints the answers.
pub fn run(arguments: &Arguments) -> ExitCode {
    let (logs, premises) = match read(&arguments.logs) {
        Ok(read) => read,
        Err(error) => return unreadable(&error),
    };
    let (arising, moment) = (logs.can_arise(STEPS), Moment::of_logs(&logs));
    let code = match arising {
        Arising::Yes(_) => 0,
        Arising::No(_) => FOUND,
        Arising::Unknown => UNKNOWN,
    };
    let fates = if code == FOUND { None } else { moment.fates(STEPS) };
    let scenario = if arguments.how {
        how(&logs, &arising)
    } else if let Some(entry) = arguments.committed.or(arguments.removed) {
        let fates = fates.ok_or_else(|| verdict(&logs, &arising));
        fates.and_then(|fates| decided(&moment, &fates, entry, arguments.committed.is_some()))
    } else {
        let larger = (code == FOUND && !premises.is_size_stated).then(|| logs.in_larger_cluster());
        let answer = Answer { logs, premises, arising, larger, fates };
        if arguments.json {
            say(&answer.in_json().to_string());
        } else {
            say_lines(answer.in_words());
        }
        return code.into();
    };
    match scenario {
        Ok(file) => {
            say_lines(format!("{file:#}").lines());
            ExitCode::SUCCESS
        }
        Err(reason) => {
            complain(&reason);
            code.max(FOUND).into()
        }
    }
}

/// A file has precedence. A word such as `logs.txt` names a file even if that is missing.
fn read(what: &str) -> Result<(Logs, Premises), String> {
    let path = Path::new(what);
    let is_name = !what.contains(char::is_whitespace)
        && path.extension().is_some_and(|it| it.to_string_lossy().starts_with(char::is_alphabetic));
    if what != "-" && !path.is_file() && !is_name {
        return logs_with_premises(what).map_err(|error| error.to_string());
    }
    let text = input::read_text(path, DOCUMENT_MAX).map_err(|error| format!("{what}: {error}"))?;
    logs_with_premises(&text).map_err(|error| format!("{what}: {error}"))
}

/// The answer to "Can these logs arise?"
pub fn verdict(logs: &Logs, arising: &Arising) -> String {
    let cluster = match logs.servers.len() {
        1 => "a cluster of one server".to_owned(),
        count => format!("a cluster of {count} servers"),
    };
    match arising {
        Arising::Yes(story) if story.has_silent_leader() => {
            format!(
                "These logs can arise in {cluster}. In the run that was found, a leader appends no no-op."
            )
        }
        Arising::Yes(_) => format!("These logs can arise in {cluster}."),
        Arising::No(reason) => {
            format!("These logs cannot arise in {cluster}. {}", reason.sentence(logs).1)
        }
        Arising::Unknown => format!(
            "It is unknown whether these logs can arise in {cluster}: the search has reached its limit."
        ),
    }
}

fn how(logs: &Logs, arising: &Arising) -> Result<Value, String> {
    let Arising::Yes(story) = arising else { return Err(verdict(logs, arising)) };
    story
        .to_arise(logs)
        .ok_or_else(|| "These logs can arise, but the run is too long for a scenario.".to_owned())
}

fn decided(
    moment: &Moment,
    fates: &[Entries],
    (index, term): (u64, u64),
    is_kept: bool,
) -> Result<Value, String> {
    let found = fates.iter().find(|it| it.term == term && (it.first..=it.last).contains(&index));
    let entries = found.ok_or_else(|| format!("No log has entry {index} of term {term}."))?;
    let not_open = || format!("Entry {index} of term {term} is {}, not open.", entries.fate.word());
    let Fate::Open { kept, removed } = &entries.fate else { return Err(not_open()) };
    let entry = Entries { first: index, last: index, ..entries.clone() };
    if is_kept { kept } else { removed }.to_decide(moment, &entry).ok_or_else(not_open)
}

/// All answers about some logs.
struct Answer {
    logs: Logs,
    premises: Premises,
    arising: Arising,
    larger: Option<Larger>,
    /// None for logs that cannot arise.
    fates: Option<Vec<Entries>>,
}

impl Answer {
    fn names(&self, servers: &[u32], separator: &str) -> String {
        servers.iter().map(|&id| self.logs.name(id)).collect::<Vec<_>>().join(separator)
    }

    fn in_words(&self) -> Vec<String> {
        let mut lines = vec![verdict(&self.logs, &self.arising)];
        lines.extend(self.larger.map(|larger| match larger {
            Larger::Yes(servers) => format!("They can arise in a cluster of {servers} servers."),
            Larger::No => "They cannot arise in a larger cluster either.".to_owned(),
            Larger::Unknown => "Whether they can arise in a larger cluster is unknown.".to_owned(),
        }));
        let (omitted, down) = (&self.premises.omitted, &self.premises.down);
        if !omitted.is_empty() {
            lines.push(format!(
                "Taken as empty, because no log is given: {}.",
                self.names(omitted, ", ")
            ));
        }
        if !down.is_empty() {
            lines.push(format!(
                "Down: {}. Such a server neither votes nor wins. The fates assume that it may restart.",
                self.names(down, ", ")
            ));
        }
        lines.extend(premises::in_words(&self.premises));
        if let Some(fates) = &self.fates {
            lines.extend(self.election());
            lines.extend(self.table(fates));
        }
        lines
    }

    fn election(&self) -> impl Iterator<Item = String> {
        let electable = self.logs.electable();
        let winners =
            if electable.is_empty() { "Nobody".to_owned() } else { self.names(&electable, ", ") };
        let votes = |Candidate { server, voters, .. }| {
            format!(
                "  {} can get the votes of {}",
                self.logs.name(server),
                self.names(&voters, ", ")
            )
        };
        [format!("{winners} can be elected.")]
            .into_iter()
            .chain(self.logs.candidates().into_iter().map(votes))
    }

    fn table(&self, fates: &[Entries]) -> Vec<String> {
        if fates.is_empty() {
            return Vec::new();
        }
        let row = |Entries { first, last, term, servers, fate }: &Entries| {
            let indexes = if first == last { first.to_string() } else { format!("{first}-{last}") };
            format!("{indexes:8}{term:6}  {:9}{}", fate.word(), self.names(servers, " "))
        };
        ["", "index     term  fate     on"]
            .map(str::to_owned)
            .into_iter()
            .chain(fates.iter().map(row))
            .collect()
    }

    fn in_json(&self) -> Value {
        let Self { logs, arising, .. } = self;
        let mut object = json!({ "servers": logs.servers.len(), "verdict": "unknown", "text": verdict(logs, arising) });
        match arising {
            Arising::Yes(story) => {
                object["verdict"] = "yes".into();
                object["withoutNoOp"] = story.has_silent_leader().into();
            }
            Arising::No(reason) => {
                object["verdict"] = "no".into();
                object["reason"] = reason.sentence(logs).0.into();
            }
            Arising::Unknown => {}
        }
        if let Some(larger) = self.larger {
            object["larger"] = json!({ "verdict": larger.word(), "servers": larger.servers() });
        }
        if let Some(fates) = &self.fates {
            let entries = |it: &Entries| json!({ "first": it.first, "last": it.last, "term": it.term, "servers": it.servers, "fate": it.fate.word() });
            let votes = |it: Candidate| json!({ "server": it.server, "voters": it.voters });
            object["names"] = (1..).zip(&logs.servers).map(|(id, _)| logs.name(id)).collect();
            object["electable"] = logs.electable().into();
            object["candidates"] = logs.candidates().into_iter().map(votes).collect();
            object["entries"] = fates.iter().map(entries).collect();
        }
        object["premises"] = premises::in_json(&self.premises);
        object
    }
}
