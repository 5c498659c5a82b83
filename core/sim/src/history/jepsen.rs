//! Events as Jepsen records them: a process invokes an operation, and then the operation is `:ok`,
//! has failed, or has an unknown result (`:info`). The same event is a map in EDN or JSON
//! (`history.edn`, the logs of Porcupine's tests), or a row of columns (`history.txt`, the
//! console).
//!
//! | operation | value |
//! | --- | --- |
//! | `:read` `:get` | nil, and in the `:ok` event the value read; nil for a missing key |
//! | `:write` `:put` `:append` | the value written |
//! | `:cas` | `[OLD NEW]` |
//! | `:txn` | one of these as `[[:r KEY nil]]`, `[[:w KEY VALUE]]` or `[[:cas KEY OLD NEW]]` |
//!
//! The key is the member `:key`, or comes before the value, `[KEY VALUE]`; a Cas may also be flat,
//! `[KEY OLD NEW]`. Without a key, there is a single register. A register begins as nil, unless
//! [`super::initial`] gives it a value. An operation that has failed did not happen.

use super::edn::{self, Datum, skip_blank};
use super::error::Wrong;
use super::events::{Events, NIL};
use crate::check::linearizability::{Call, Outcome};
use kvraft_engine::kv::{Answer, Command, Text};

/// The key of a history with a single register.
const REGISTER: &str = "register";

const OPERATIONS: &str = "`:read`, `:write`, `:cas`, `:get`, `:put` or `:append`";

const CAS: &str = "`[OLD NEW]` or `[KEY OLD NEW]`";

const SINGLE: &str = "one operation on a register, such as `[[:r KEY nil]]`; this transaction needs \
                      another checker, such as Elle";

const READS: [&str; 3] = ["read", "get", "r"];

const WRITES: [&str; 3] = ["write", "put", "w"];

const KINDS: &str = "`:invoke`, `:ok`, `:fail` or `:info`";

pub(super) const EVENT: &str =
    "one whole event on each line, such as `1 :ok :read 2`, and one format in the whole file";

/// The members that Jepsen and Maelstrom add to an event.
const ADDED: [&str; 6] = ["index", "time", "error", "exception", "node", "final?"];

/// The kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl Kind {
    fn of(name: &str) -> Option<Self> {
        match name {
            "invoke" => Some(Self::Invoke),
            "ok" => Some(Self::Ok),
            "fail" => Some(Self::Fail),
            "info" => Some(Self::Info),
            _ => None,
        }
    }
}

/// The relevant members of an event.
struct Record {
    process: u64,
    kind: Kind,
    operation: String,
    key: Option<Datum>,
    value: Datum,
    /// Whether the failure of a Cas means that it found another value, and not only that it did not
    /// happen.
    tells_refusal: bool,
}

/// Parses a map; see [`super::pieces`].
pub(super) fn read_map(text: &str, line: u64, events: &mut Events) -> Result<(), Wrong> {
    let (datum, rest) = edn::value(text)?;
    if !skip_blank(rest).is_empty() {
        return Err(Wrong::expected("the end of the line"));
    }
    let Datum::Map(members) = datum else { return Err(Wrong::expected("`{`")) };
    take(members, line, events)
}

/// Adds the event that the members of a map describe.
pub(super) fn take(
    members: Vec<(Datum, Datum)>,
    line: u64,
    events: &mut Events,
) -> Result<(), Wrong> {
    let mut known: [Option<Datum>; 5] = Default::default();
    let mut stranger = None;
    for (name, value) in members {
        let name = name.name().unwrap_or_default();
        let at = ["process", "type", "f", "key", "value"].iter().position(|known| *known == name);
        match at {
            Some(at) if known[at].is_some() => {
                return Err(Wrong::Syntax(format!("`:{name}` only once")));
            }
            Some(at) => known[at] = Some(value),
            None if let ("index", None, Datum::Number(index)) =
                (name, events.first_index, &value) =>
            {
                events.first_index = index.parse().ok();
            }
            None if ADDED.contains(&name) => {}
            None => stranger = stranger.or_else(|| Some(name.to_owned())),
        }
    }
    let [process, kind, operation, key, value] = known;
    let kind = kind.as_ref().and_then(Datum::name).and_then(Kind::of);
    if matches!(process, Some(Datum::Word(_) | Datum::Symbol(_) | Datum::Text(_)))
        && is_fault(kind, operation.as_ref().and_then(Datum::name).unwrap_or("txn"))
    {
        return Ok(());
    }
    let has_value = value.is_some();
    // Jepsen's tests add members of all kinds. Most maps with a key come from Porcupine's tests or
    // are written by hand, where another member is a mistake.
    if let Some(stranger) = stranger.filter(|_| key.is_some()) {
        let name = operation.as_ref().and_then(Datum::name).filter(|name| *name != "txn");
        name.map(check_known).transpose()?;
        return Err(Wrong::Unknown(format!(":{stranger}")));
    }
    let process = match process {
        Some(Datum::Number(number)) => {
            number.parse().map_err(|_| Wrong::Member("process", "a number"))?
        }
        _ => return Err(Wrong::Member("process", "a number")),
    };
    let operation = match operation.as_ref().and_then(Datum::name) {
        Some(name) => name,
        // Elle's transactions need no `:f`.
        None if kind != Some(Kind::Invoke) || matches!(value, Some(Datum::List(_))) => "txn",
        None => return Err(Wrong::Member("f", OPERATIONS)),
    };
    let record = Record {
        process,
        kind: kind.ok_or(Wrong::Member("type", KINDS))?,
        operation: operation.to_owned(),
        key,
        value: value.unwrap_or(Datum::Nil),
        tells_refusal: false,
    };
    // A value that is left out is not a write of nil.
    if !has_value && record.kind == Kind::Invoke && WRITES.contains(&&*record.operation) {
        return Err(Wrong::Member("value", "a number or a text"));
    }
    happened(record, line, events)
}

/// The columns of an event and their position in the text: PROCESS, TYPE, and the rest.
pub(super) fn columns(text: &str) -> Option<(usize, &str, &str, &str)> {
    text.match_indices(':').find_map(|(at, _)| {
        let (before, word) = text.split_at(at);
        let end = word.find(char::is_whitespace)?;
        let (word, rest) = word.split_at(end);
        Kind::of(&word[1..])?;
        let front = before.trim_end();
        let process = front.rsplit(char::is_whitespace).next()?;
        let is_apart = front.len() < before.len() && !process.is_empty();
        is_apart.then_some((front.len() - process.len(), process, &word[1..], rest))
    })
}

/// Whether a text that has no [`columns`] is a part of an event, such as `1 :o`, `:OK :read 1`,
/// `1 ok read 1` or `1,:ok,:read,1`.
pub(super) fn is_damaged(text: &str) -> bool {
    let is_cut = |word: &str| {
        word.len() > 1 && [":invoke", ":ok", ":fail", ":info"].iter().any(|it| it.starts_with(word))
    };
    let is_process = |word: &str| word.parse::<u64>().is_ok();
    let words: Vec<&str> = text.split_whitespace().collect();
    // In the console, an event follows the name of its logger.
    let logger = words.iter().position(|it| matches!(*it, "jepsen.util" | "jepsen.print"));
    let event = logger.map(|at| words[at + 1..].strip_prefix(&["-"]).unwrap_or(&words[at + 1..]));
    has_kind_and_operation(text)
        || has_keywords(text)
        || matches!(words[..], [.., process, kind] if is_process(process) && is_cut(kind))
        || matches!(words[..], [process, ":"] if is_process(process))
        || matches!(event, Some([process] | [process, ":"]) if is_process(process))
        || words.array_windows().any(|&[process, kind, operation]| {
            let is_kind = Kind::of(kind).is_some_and(|it| it != Kind::Info);
            is_process(process) && is_kind && is_operation(operation)
        })
}

fn has_kind_and_operation(text: &str) -> bool {
    text.split_whitespace().zip(text.split_whitespace().skip(1)).any(|(kind, operation)| {
        operation.strip_prefix(':').is_some_and(is_operation)
            && Kind::of(&kind.trim_start_matches(':').to_ascii_lowercase()).is_some()
    })
}

/// Whether the keyword of an operation follows that of a kind, whatever is between them. Maps do not count.
fn has_keywords(text: &str) -> bool {
    let text = text.split("{:").next().unwrap_or_default().to_ascii_lowercase();
    let is_end = |it: char| !it.is_ascii_alphanumeric() && it != '-';
    let mut keywords = text.split(':').skip(1).filter_map(|it| it.split(is_end).next());
    keywords.any(|it| Kind::of(it).is_some()) && keywords.next().is_some_and(is_operation)
}

/// Parses an event of `history.txt` or of the console, given its [`columns`].
pub(super) fn read_columns(
    text: &str,
    (_, process, kind, rest): (usize, &str, &str, &str),
    line: u64,
    events: &mut Events,
) -> Result<(), Wrong> {
    let rest = rest.trim_start();
    let (operation, rest) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
    let rest = rest.trim_start_matches(' ');
    let kind = Kind::of(kind).ok_or_else(|| Wrong::expected(KINDS))?;
    // Two events are on this line. A quoted value may say anything.
    if rest.split('"').step_by(2).any(has_kind_and_operation) {
        return Err(Wrong::expected(EVENT));
    }
    if process.starts_with(':') && is_fault(Some(kind), operation.trim_start_matches(':')) {
        return Ok(());
    }
    let process = process.parse().map_err(|_| Wrong::expected("the number of a process"))?;
    if kind == Kind::Invoke && operation.trim_start_matches(':') != "txn" {
        check_known(operation.trim_start_matches(':'))?;
    }
    let is_cas = operation == ":cas";
    let (mut value, mut is_explained) = (Datum::Nil, false);
    // A failed operation, or one with an unknown result, may have an error instead of its value.
    if matches!(kind, Kind::Invoke | Kind::Ok) {
        let is_write = kind == Kind::Invoke && WRITES.contains(&operation.trim_start_matches(':'));
        let is_result = kind == Kind::Ok && READS.contains(&operation.trim_start_matches(':'));
        let read = if rest.trim().is_empty() && is_result {
            return Err(Wrong::expected(EVENT));
        } else if rest.trim().is_empty() && !is_write {
            Ok((Datum::Nil, ""))
        } else {
            edn::value(rest)
        };
        let (read, behind) = match read {
            Err(_) if is_cas => return Err(Wrong::expected(CAS)),
            read => read?,
        };
        if !behind.is_empty() && !behind.starts_with(char::is_whitespace) {
            return Err(Wrong::expected("a space behind the value"));
        }
        value = read;
    } else if let Ok((_, behind)) = edn::value(rest) {
        is_explained = !behind.trim().is_empty();
    }
    // The oldest logs have no errors: there, a Cas fails only when it finds another value.
    let tells_refusal = text.starts_with("INFO  jepsen.util - ") && !is_explained;
    let operation = operation.strip_prefix(':').unwrap_or(operation).to_owned();
    happened(Record { process, kind, operation, key: None, value, tells_refusal }, line, events)
}

fn happened(record: Record, line: u64, events: &mut Events) -> Result<(), Wrong> {
    let Record { process, kind, tells_refusal, .. } = record;
    match kind {
        Kind::Invoke => {
            let call = events.tick(line);
            let command = command(record, events)?;
            let outcome = Outcome::Unknown;
            events.called(line, Call { process, command, call, returned: None, outcome })
        }
        Kind::Ok => {
            let answer = answer(record, events)?;
            events.returned(line, process, Outcome::Answered(answer));
            Ok(())
        }
        Kind::Fail => {
            if matches!(events.open(process)?.command, Command::Cas { .. }) && tells_refusal {
                events.returned(line, process, Outcome::Refused);
            } else {
                events.failed(line, process);
            }
            Ok(())
        }
        // The call stays open, but the log may continue with the same process number.
        Kind::Info => {
            events.gave_up(process);
            Ok(())
        }
    }
}

/// Whether an event of a process without a number is a fault that the nemesis injects, and no call.
fn is_fault(kind: Option<Kind>, operation: &str) -> bool {
    kind == Some(Kind::Info) || !is_operation(operation)
}

fn is_operation(name: &str) -> bool {
    name == "txn" || check_known(name).is_ok()
}

fn check_known(operation: &str) -> Result<(), Wrong> {
    let is_known =
        [&READS[..], &WRITES, &["cas", "append"]].iter().any(|it| it.contains(&operation));
    if is_known { Ok(()) } else { Err(Wrong::Unknown(format!("f.{operation}"))) }
}

/// Whether a value has the steps of a transaction, `[[:r 1 nil] [:w 2 3]]`, also behind a key.
fn has_steps(value: &Datum) -> bool {
    let is_step = |item: &Datum| matches!(item, Datum::List(step) if step.len() >= 3 && step[0].name().is_some());
    matches!(value, Datum::List(items) if items.iter().any(|it| is_step(it) || has_steps(it)))
}

/// The operation, its key and its value, for both positions of the key.
fn parts(record: Record) -> Result<(String, Option<Datum>, Datum), Wrong> {
    let Record { mut operation, mut key, mut value, .. } = record;
    if operation == "txn" {
        let Datum::List(mut steps) = value else { return Err(Wrong::expected(SINGLE)) };
        let (Some(Datum::List(mut step)), true) = (steps.pop(), steps.is_empty()) else {
            return Err(Wrong::expected(SINGLE));
        };
        if step.len() == 4 && step[0].name() == Some("cas") {
            let pair = step.split_off(2);
            step.push(Datum::List(pair));
        }
        let Ok([name, of, with]) = <[Datum; 3]>::try_from(step) else {
            return Err(Wrong::expected(SINGLE));
        };
        name.name().unwrap_or_default().clone_into(&mut operation);
        // Elle's lists are no registers: `[:append 1 2]`, `[:r 1 [2]]`.
        let is_of_list = match &with {
            Datum::Text(_) => false,
            Datum::List(_) => operation != "cas",
            Datum::Nil | Datum::Number(_) | Datum::Word(_) | Datum::Symbol(_) | Datum::Map(_) => {
                operation == "append"
            }
        };
        if is_of_list {
            return Err(Wrong::expected(SINGLE));
        }
        (key, value) = (Some(of), with);
    } else if has_steps(&value) {
        return Err(Wrong::expected(SINGLE));
    } else if key.is_none()
        && operation == "cas"
        && let Datum::List(items) = &mut value
        && items.len() == 3
    {
        key = Some(items.remove(0));
    } else if key.is_none()
        && let Datum::List(items) = &mut value
        && let [_, second] = &mut items[..]
    {
        // A Cas has two values of its own.
        if operation != "cas" || matches!(second, Datum::List(_)) {
            let second = std::mem::replace(second, Datum::Nil);
            key = Some(items.swap_remove(0));
            value = second;
        }
    }
    Ok((operation, key, value))
}

fn command(record: Record, events: &mut Events) -> Result<Command, Wrong> {
    let process = record.process;
    let (operation, key, value) = parts(record)?;
    check_known(&operation)?;
    let has_key = key.is_some();
    let key: Text = match key {
        None => REGISTER.into(),
        Some(Datum::Nil) => return Err(Wrong::Member("key", "a text")),
        Some(key) => events.note_key(&key).map(|()| key.to_string().into())?,
    };
    // A call whose key was not recognised would be judged against the wrong writes.
    let names_register = has_key && *key == *REGISTER;
    events.has_registers = true;
    if !names_register && *events.has_keys.get_or_insert(has_key) != has_key {
        return Err(Wrong::expected("a key in every call, as in `[KEY VALUE]`, or in none"));
    }
    let written = |value: &Datum, events: &mut Events| {
        if *value != Datum::Nil {
            return text(value, events);
        }
        events.note_value(value)?;
        events.reset.insert(key.clone(), process);
        Ok(NIL.into())
    };
    match &*operation {
        "read" | "get" | "r" => Ok(Command::get(key)),
        "write" | "put" | "w" => Ok(Command::Put { value: written(&value, events)?, key }),
        "append" if matches!(value, Datum::Text(_)) => {
            Ok(Command::Append { key, value: text(&value, events)? })
        }
        "append" => Err(Wrong::Member("value", "a text")),
        _ => {
            let pair = if let Datum::List(pair) = value { pair } else { Vec::new() };
            let pair: Result<[Datum; 2], _> = pair.try_into();
            match pair.map_err(|_| Wrong::expected(CAS))? {
                [Datum::Nil, new] => {
                    Ok(Command::PutAt { value: written(&new, events)?, key, version: 0 })
                }
                [expected, new] => Ok(Command::Cas {
                    expected: text(&expected, events)?,
                    new: written(&new, events)?,
                    key,
                }),
            }
        }
    }
}

/// The value of a register. A set or the balances of a bank need another model, so they are not
/// reported as a wrong value.
fn text(value: &Datum, events: &mut Events) -> Result<Text, Wrong> {
    match value {
        Datum::Number(_) | Datum::Word(_) | Datum::Symbol(_) | Datum::Text(_) => {
            events.note_value(value).map(|()| value.to_string().into())
        }
        Datum::Nil | Datum::List(_) | Datum::Map(_) => {
            Err(Wrong::Member("value", "a number or a text"))
        }
    }
}

/// The answer to a command whose event was `:ok`.
fn answer(record: Record, events: &mut Events) -> Result<Answer, Wrong> {
    let process = record.process;
    let command = &events.open(process)?.command;
    // If the call has no key before its value, a list in the answer is the value itself.
    let is_register = command.key() == REGISTER && record.key.is_none();
    let is_read = READS.contains(&&*record.operation);
    let (operation, key, value) = if is_register && is_read {
        (record.operation, None, record.value)
    } else {
        parts(record)?
    };
    let is_same = match command {
        Command::Get { .. } => READS.contains(&&*operation),
        Command::Put { .. } => WRITES.contains(&&*operation),
        Command::PutAt { .. } | Command::Cas { .. } => operation == "cas",
        Command::Append { .. } | Command::Delete { .. } | Command::OpenSession => {
            operation == command.verb()
        }
    };
    if !is_same || key.is_some_and(|key| key.to_string() != command.key()) {
        return Err(Wrong::Return { process });
    }
    Ok(match (command, value) {
        (Command::Get { .. }, Datum::Nil) => Answer::NoKey,
        (Command::Get { .. }, value) => Answer::Value(text(&value, events)?),
        _ => Answer::Ok,
    })
}
