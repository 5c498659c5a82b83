//! JSON Lines, with one operation on each line. [`super`] describes the format.

use super::edn::Datum;
use super::error::Wrong;
use super::events::Events;
use super::{jepsen, reply};
use crate::check::linearizability::{Call, Outcome};
use kvraft_engine::kv::{Answer, Command, ReadMode, Text};
use serde_json::{Map, Value, json};

const OPERATIONS: &str = "`get`, `put`, `append`, `delete` or `cas`";

const ANSWERS: &str =
    "`ok`, `no-key`, `maybe`, `value-too-long`, `refused`, or an object with `value` or `actual`";

/// Reads an object: an operation in our format, or an event as Jepsen records it.
pub(super) fn read(text: &str, line: u64, events: &mut Events) -> Result<(), Wrong> {
    let mut value: Value = serde_json::from_str(text).map_err(|error| {
        Wrong::Syntax(format!("a JSON object: {error}").replace(" at line 1 column", " at column"))
    })?;
    crate::whole::drop_zero_fractions(&mut value);
    let Value::Object(members) = value else { return Err(Wrong::expected("a JSON object")) };
    if !members.contains_key("client") && members.contains_key("type") {
        let members = members.into_iter().map(|(name, value)| (Datum::Text(name), datum(value)));
        return jepsen::take(members.collect(), line, events);
    }
    operation(Members::new(members), line, events)
}

/// Whether an object begins on this line and ends on a later one.
pub(super) fn is_cut_short(text: &str) -> bool {
    serde_json::from_str::<Value>(text).is_err_and(|error| error.is_eof())
}

fn datum(value: Value) -> Datum {
    match value {
        Value::Null => Datum::Nil,
        Value::Bool(truth) => Datum::Symbol(truth.to_string()),
        Value::Number(number) => Datum::Number(number.to_string()),
        Value::String(text) => Datum::Text(text),
        Value::Array(items) => Datum::List(items.into_iter().map(datum).collect()),
        Value::Object(members) => {
            let member = |(name, value)| (Datum::Text(name), datum(value));
            Datum::Map(members.into_iter().map(member).collect())
        }
    }
}

fn operation(mut members: Members, line: u64, events: &mut Events) -> Result<(), Wrong> {
    let process = members.number("client")?.ok_or(Wrong::Member("client", "a number"))?;
    let number = members.number("number")?;
    let call = members.number("call")?.ok_or(Wrong::Member("call", "a number"))?;
    let returned = members.number("return")?;
    let command = command(&mut members)?;
    let (command, outcome) = match members.0.remove("answer") {
        None => (command, Outcome::Unknown),
        Some(_) if returned.is_none() => {
            return Err(Wrong::Member("return", "there if there is an `answer`"));
        }
        Some(answer) if events.is_strict => {
            let verb = command.verb();
            reply::fit(command, outcome(&answer)?).map_err(|it| impossible(verb, it, &answer))?
        }
        Some(answer) => (command, outcome(&answer)?),
    };
    if let Some(name) = members.0.keys().next() {
        return Err(Wrong::Unknown(name.clone()));
    }
    events.operation(line, Call { process, command, call, returned, outcome }, number)
}

/// The error for an answer that is impossible for its operation.
fn impossible(verb: &str, expected: &str, told: &Value) -> Wrong {
    let told = if let Value::String(word) = told { word.clone() } else { told.to_string() };
    Wrong::Syntax(format!("a `{verb}` to answer {expected}, not `{told}`"))
}

fn command(members: &mut Members) -> Result<Command, Wrong> {
    let operation = members.text("op")?.ok_or(Wrong::Member("op", OPERATIONS))?;
    if !["get", "put", "append", "delete", "cas"].contains(&&*operation) {
        return Err(Wrong::Unknown(format!("op.{operation}")));
    }
    let key = members.text("key")?.ok_or(Wrong::Member("key", "a text"))?;
    let mut value = || members.text("value")?.ok_or(Wrong::Member("value", "a text"));
    match &*operation {
        "get" => {
            let via = members.text("via")?;
            let modes = [ReadMode::Log, ReadMode::Index, ReadMode::Lease, ReadMode::Version];
            let via = match via {
                None => Some(ReadMode::Log),
                Some(word) => modes.into_iter().find(|mode| *mode.word() == *word),
            };
            let via = via.ok_or(Wrong::Member("via", "`log`, `index`, `lease` or `version`"))?;
            Ok(Command::Get { key, via })
        }
        "put" => {
            let value = value()?;
            Ok(match members.number("version")? {
                Some(version) => Command::PutAt { key, value, version },
                None => Command::Put { key, value },
            })
        }
        "append" => Ok(Command::Append { key, value: value()? }),
        "delete" => Ok(Command::Delete { key }),
        _ => {
            let new = value()?;
            let expected = members.text("expected")?;
            let expected = expected.ok_or(Wrong::Member("expected", "a text"))?;
            Ok(Command::Cas { key, expected, new })
        }
    }
}

pub(super) fn outcome(answer: &Value) -> Result<Outcome, Wrong> {
    let wrong = Wrong::Member("answer", ANSWERS);
    let answer = match answer {
        Value::String(word) => return reply::of_word(word).ok_or(wrong),
        Value::Object(members) => {
            let mut members = Members::new(members.clone());
            let answer = match (members.text("value")?, members.0.remove("actual")) {
                (Some(value), None) => match members.number("version")? {
                    Some(version) => Answer::Versioned { value, version },
                    None => Answer::Value(value),
                },
                (None, Some(Value::String(actual))) => Answer::CasFailed { actual: actual.into() },
                (None, Some(actual)) => {
                    Answer::WrongVersion { actual: actual.as_u64().ok_or(wrong)? }
                }
                _ => return Err(wrong),
            };
            if let Some(name) = members.0.keys().next() {
                return Err(Wrong::Unknown(format!("answer.{name}")));
            }
            answer
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => return Err(wrong),
    };
    Ok(Outcome::Answered(answer))
}

/// The members of an object that have not been read yet.
struct Members(Map<String, Value>);

impl Members {
    /// Removes members that are null, because many languages write missing ones like that.
    fn new(mut members: Map<String, Value>) -> Self {
        members.retain(|_, value| !value.is_null());
        Self(members)
    }

    fn number(&mut self, name: &'static str) -> Result<Option<u64>, Wrong> {
        let number = |value: Value| value.as_u64().ok_or(Wrong::Member(name, "a whole number"));
        self.0.remove(name).map(number).transpose()
    }

    fn text(&mut self, name: &'static str) -> Result<Option<Text>, Wrong> {
        match self.0.remove(name) {
            None => Ok(None),
            Some(Value::String(text)) => Ok(Some(text.into())),
            Some(_) => Err(Wrong::Member(name, "a text")),
        }
    }
}

/// One operation as a line, without the line end.
pub fn to_line(call: &Call, number: Option<u64>) -> String {
    let mut members = Map::new();
    let mut put = |name: &str, value: Value| members.insert(name.to_owned(), value);
    put("client", call.process.into());
    if let Some(number) = number {
        put("number", number.into());
    }
    put("call", call.call.into());
    if let Some(returned) = call.returned {
        put("return", returned.into());
    }
    put("op", call.command.verb().into());
    put("key", call.command.key().into());
    match &call.command {
        Command::Put { value, .. } | Command::Append { value, .. } => {
            put("value", (**value).into());
        }
        Command::PutAt { value, version, .. } => {
            put("value", (**value).into());
            put("version", (*version).into());
        }
        Command::Cas { expected, new, .. } => {
            put("value", (**new).into());
            put("expected", (**expected).into());
        }
        Command::Get { via: ReadMode::Log, .. } | Command::Delete { .. } | Command::OpenSession => {
        }
        Command::Get { via, .. } => {
            put("via", via.word().into());
        }
    }
    match &call.outcome {
        Outcome::Unknown => None,
        Outcome::Refused => put("answer", "refused".into()),
        Outcome::Answered(answer) => put("answer", answer_value(answer)),
    };
    Value::Object(members).to_string()
}

/// An answer in the format.
pub fn answer_value(answer: &Answer) -> Value {
    match answer {
        Answer::Ok => "ok".into(),
        Answer::NoKey => "no-key".into(),
        Answer::Maybe => "maybe".into(),
        Answer::ValueTooLong => "value-too-long".into(),
        Answer::Value(value) => json!({ "value": **value }),
        Answer::Versioned { value, version } => json!({ "value": **value, "version": version }),
        Answer::CasFailed { actual } => json!({ "actual": **actual }),
        Answer::WrongVersion { actual } => json!({ "actual": actual }),
    }
}
