//! Completion of a line, and suggestions for unknown words.

use super::verbs::VERBS;
use super::words::client_of;
use crate::sim::options::OPTIONS;

/// The words that can complete `line`: verbs, then the arguments that the verb expects.
pub fn complete(line: &str, servers: u32, clients: u32) -> Vec<String> {
    let typed = line.rsplit(char::is_whitespace).next().unwrap_or_default();
    let before: Vec<&str> = line[..line.len() - typed.len()].split_whitespace().collect();
    let is_caller = |word: &str| client_of(word).is_some() || word == "all";
    let verb = before.iter().position(|word| !is_caller(word));
    let mut words = Vec::new();
    let mut offer = |word: &str| {
        if word.starts_with(typed) && word != typed {
            words.push(word.to_owned());
        }
    };
    match verb.map(|at| expected(before[at], &before[at + 1..])) {
        None => {
            for (verb, _) in VERBS {
                offer(verb);
            }
            if before.is_empty() && !typed.is_empty() {
                offer_ids("c", clients, &mut offer);
                offer("all");
            }
        }
        Some(kind @ (Expected::Servers | Expected::Ends | Expected::Members)) => {
            offer_ids("", servers, &mut offer);
            offer("leader");
            if matches!(kind, Expected::Ends) {
                offer_ids("c", clients, &mut offer);
            } else if matches!(kind, Expected::Members) {
                offer("learners");
            }
        }
        Some(Expected::Options) => OPTIONS.iter().map(|option| option.name).for_each(offer),
        Some(Expected::Words(known)) => known.iter().copied().for_each(offer),
    }
    words
}

fn offer_ids(prefix: &str, last: u32, offer: &mut dyn FnMut(&str)) {
    for id in 1..=last {
        offer(&format!("{prefix}{id}"));
    }
}

/// The argument that a verb expects next.
enum Expected {
    Servers,
    /// Servers or clients.
    Ends,
    /// Servers, voting members or learners.
    Members,
    /// The options of a server.
    Options,
    Words(&'static [&'static str]),
}

fn expected(verb: &str, arguments: &[&str]) -> Expected {
    match (verb, arguments) {
        ("lie" | "disorder" | "full", [_]) => Expected::Words(&["on", "off"]),
        (
            "crash" | "wipe" | "restart" | "pause" | "resume" | "timeout" | "heartbeat"
            | "transfer" | "compact" | "isolate" | "partition" | "bridge" | "oneway" | "attach"
            | "detach" | "lie" | "disorder" | "full",
            _,
        )
        | (
            "clock" | "members" | "add" | "remove" | "option" | "request" | "sessions" | "propose",
            [],
        )
        | ("disk", [.., "on"]) => Expected::Servers,
        ("option", [_]) => Expected::Options,
        ("request", [_, _, _]) => Expected::Words(&["open"]),
        ("members", _) => Expected::Members,
        ("cut" | "mend", [] | [_])
        | (
            "delay" | "loss" | "duplicate" | "late" | "reorder" | "order" | "bandwidth",
            [.., "on"] | [_, .., "on", _],
        ) => Expected::Ends,
        ("order", []) => Expected::Words(&["fifo", "any"]),
        ("bandwidth", []) => Expected::Words(&["unlimited"]),
        ("delay", [_, _]) => Expected::Words(&["tail", "on"]),
        ("disk", [_, _]) | ("delay", [_, _, "tail"]) => Expected::Words(&["on"]),
        ("loss" | "duplicate" | "late" | "reorder" | "order" | "bandwidth", [_]) => {
            Expected::Words(&["on"])
        }
        ("patience", []) => Expected::Words(&["forever"]),
        ("work", [_, _, ..]) if arguments.len().is_multiple_of(2) => {
            Expected::Words(&["keys", "gets", "puts", "appends", "via"])
        }
        ("work", [.., "keys"]) => Expected::Words(&["words"]),
        ("get", [_]) => Expected::Words(&["via"]),
        ("get" | "work", [.., "via"]) => Expected::Words(&["log", "index", "lease", "version"]),
        _ => Expected::Words(&[]),
    }
}

/// The known word with the smallest difference, if that is small enough.
pub fn nearest<'a>(
    word: &str,
    known: impl IntoIterator<Item = &'a &'static str>,
) -> Option<&'static str> {
    let word: String = word.chars().take(20).collect();
    let distances = known.into_iter().map(|known| (strsim::levenshtein(&word, known), *known));
    let (distance, known) = distances.min()?;
    (distance <= 2 && distance < known.len()).then_some(known)
}
