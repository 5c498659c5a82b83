//! The commands of the client. Calls have the words of the action language.

use crate::spelling;
use kvraft_engine::kv::words::{self, Misquoted, QuoteError};
use kvraft_engine::kv::{Command, KEY_MAX, ReadMode};
use kvraft_engine::types::NodeId;
use std::path::PathBuf;

/// Each command as it is typed, and what it does.
const USAGES: [(&str, &str); 15] = [
    ("put KEY VALUE [at VERSION]", "sets the value; with `at`, only at that version"),
    ("get KEY [via version]", "reads the value, and its version"),
    ("append KEY VALUE", "appends to the value"),
    ("delete KEY", "removes the key"),
    ("cas KEY OLD NEW", "sets the value if it is OLD"),
    ("list [PREFIX]", "lists the keys that begin with PREFIX, in order"),
    ("backup FILE", "saves all keys in a new file, for `restore`"),
    ("status", "shows each server with its role, term and log"),
    ("members", "lists the members"),
    ("members add ID", "adds a server of the configuration"),
    ("members remove ID", "removes a member"),
    ("members replace OLD NEW", "adds NEW and removes OLD, as after a lost disk"),
    ("transfer ID", "transfers leadership"),
    ("help", "prints this list"),
    ("exit", "leaves the prompt"),
];

/// The first words of the commands.
pub const VERBS: [&str; 12] = [
    "put", "get", "append", "delete", "cas", "list", "backup", "status", "members", "transfer",
    "help", "exit",
];

const CHANGES: [&str; 4] = ["add", "remove", "replace", "transfer"];

/// One command.
#[derive(Debug, PartialEq, Eq)]
pub enum Line {
    Call(Command),
    List(String),
    Backup(PathBuf),
    Status,
    Members,
    Add { id: NodeId, replaces: Option<NodeId> },
    Remove(NodeId),
    Transfer(NodeId),
    Help,
    Exit,
}

/// The list of commands, a line for each.
pub fn help() -> impl Iterator<Item = String> {
    let usages = USAGES.iter().map(|(usage, meaning)| format!("  {usage:28}{meaning}"));
    usages.chain(["  A missing key has version 0.".to_owned()])
}

impl Line {
    /// Reads a typed line. None if it is empty, or a comment.
    pub fn typed(line: &str) -> Result<Option<Self>, String> {
        let words = words::split(line).map_err(|QuoteError { kind, column }| match kind {
            Misquoted::UnclosedQuote => format!("The quote in column {column} is never closed."),
            Misquoted::StrayQuote => format!(
                "The quote in column {column} is inside a word; put the word in quotes and write \\\"."
            ),
            Misquoted::BadEscape { found } => {
                format!("Unknown escape `{found}`; expected \\\" \\\\ \\n \\t or \\u{{1F600}}.")
            }
        })?;
        let words: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
        words.split_first().map(|(verb, rest)| Self::of(verb, rest)).transpose()
    }

    /// Reads words that are already split.
    pub fn of(verb: &str, rest: &[&str]) -> Result<Self, String> {
        let lower = verb.to_ascii_lowercase();
        let call = |command: Command| match command.validate() {
            Ok(()) if command.key().is_empty() => Err("The key is empty.".to_owned()),
            Ok(()) => Ok(Self::Call(command)),
            Err(error) => Err(format!("Too long: {error}.")),
        };
        match (lower.as_str(), rest) {
            ("get", &[key] | &[key, "via", "log" | "index" | "lease"]) => call(Command::get(key)),
            ("get", &[key, "via", "version"]) => {
                call(Command::Get { key: key.into(), via: ReadMode::Version })
            }
            ("put", &[key, value]) => call(Command::Put { key: key.into(), value: value.into() }),
            ("put", &[key, value, "at", version]) => {
                let wrong = |_| format!("A version is a whole number, not `{version}`.");
                let version = version.parse().map_err(wrong)?;
                call(Command::PutAt { key: key.into(), value: value.into(), version })
            }
            ("append", &[key, value]) => {
                call(Command::Append { key: key.into(), value: value.into() })
            }
            ("delete", &[key]) => call(Command::Delete { key: key.into() }),
            ("cas", &[key, old, new]) => {
                call(Command::Cas { key: key.into(), expected: old.into(), new: new.into() })
            }
            ("list", [prefix]) if prefix.len() > KEY_MAX => {
                Err(format!("Too long: a key has at most {KEY_MAX} bytes."))
            }
            ("list", [] | [_]) => Ok(Self::List(rest.concat())),
            ("backup", [file]) if !file.is_empty() => Ok(Self::Backup(file.into())),
            ("status", []) => Ok(Self::Status),
            ("members", [] | ["list"]) => Ok(Self::Members),
            ("members", ["add", id]) => Ok(Self::Add { id: server(id)?, replaces: None }),
            ("members", ["remove", id]) => Ok(Self::Remove(server(id)?)),
            ("members", ["replace", old, new]) => {
                Ok(Self::Add { id: server(new)?, replaces: Some(server(old)?) })
            }
            ("members", ["transfer", rest @ ..]) => Self::of("transfer", rest),
            ("members", [change, ..]) if CHANGES.contains(change) => {
                Err(usage(&format!("members {change}")))
            }
            ("members", [change, ..]) => Err(spelling::unknown("change", change, &CHANGES)),
            ("transfer", [id]) => Ok(Self::Transfer(server(id)?)),
            ("help" | "?", _) => Ok(Self::Help),
            ("exit" | "quit", []) => Ok(Self::Exit),
            ("set", _) => Err(format!("Unknown command `{verb}`; did you mean `put`?")),
            ("del" | "rm", _) => Err(format!("Unknown command `{verb}`; did you mean `delete`?")),
            ("put" | "append", [_, _, _, ..]) => {
                Err(format!("{} Put a value with spaces in quotes.", usage(&lower)))
            }
            (known, _) if VERBS.contains(&known) => Err(usage(known)),
            _ => Err(spelling::unknown("command", verb, &VERBS)),
        }
    }
}

fn usage(beginning: &str) -> String {
    let found = USAGES.iter().find(|(usage, _)| usage.starts_with(beginning));
    format!("Expected `{}`.", found.map_or(beginning, |(usage, _)| usage))
}

fn server(word: &str) -> Result<NodeId, String> {
    let id = word.strip_prefix(['S', 's']).unwrap_or(word).parse().ok().filter(|id| *id > 0);
    id.map(NodeId).ok_or_else(|| format!("A server is written as 3 or S3, not `{word}`."))
}
