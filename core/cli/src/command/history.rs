//! The verdict on a client history, as `kvraft-lab check` prints it.

use kvraft_engine::kv::Text;
use kvraft_sim::check::linearizability::{
    ANSWERS_MAX, Call, Counterexample, Culprit, Judged, Judgement, MissingKey, Outcome, Point,
    Semantics, Verdict, check_calls,
};
use kvraft_sim::history::{Doubt, KeyCount, Needed, Parsed, answer_value};
use serde_json::{Map, Value, json};

const NO_REPLY: &str = "no call has a reply";

/// The maximum number of contradicting calls that are printed.
const SHOWN_MAX: usize = 18;

const COURSE: &str = "  checked with the course's model: a Put that is answered ErrMaybe has taken effect \
    by its return if its version fitted";

/// The place of a call: its line, with its file if the history is joined.
fn place(parsed: &Parsed, operation: usize) -> String {
    let file = parsed.file_of(operation).map(|name| format!(" of {name}"));
    format!("line {}{}", parsed.history.lines[operation], file.unwrap_or_default())
}

/// Why a history has no verdict, and what to do.
pub fn doubt_in_words(parsed: &Parsed, doubt: &Doubt) -> Vec<String> {
    let Doubt::FirstValue(Needed { key, value, fits_all_keys }) = doubt else {
        return vec![format!("unknown: {NO_REPLY}, so the history shows nothing about the store")];
    };
    if value.is_some() && parsed.history.first_value(key) == *value {
        return vec![
            format!("unknown: linearizable only if key {key:?} begins with a version above 1"),
            "  Begin the history with the writes of its keys.".to_owned(),
        ];
    }
    let Some((value, argument)) = value.as_deref().filter(|_| *fits_all_keys).map(spelled) else {
        let how = value
            .as_deref()
            .map_or("with a value".to_owned(), |it| format!("as {}", spelled(it).0));
        return vec![
            format!("unknown: linearizable only if key {key:?} begins {how}, not empty"),
            "  If your store begins empty, add `--initial nil`; else begin the history with the \
             writes of its keys."
                .to_owned(),
        ];
    };
    let (keys, empty) =
        if parsed.has_registers() { ("register", "as nil") } else { ("key", "empty") };
    vec![
        format!("unknown: linearizable only if every {keys} begins as {value}, not {empty}"),
        format!("  If your test begins so, add `--initial {argument}`; else add `--initial nil`."),
    ]
}

/// A value as it is shown, and as it is typed into a shell.
fn spelled(value: &str) -> (String, String) {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let is_word = value.starts_with(char::is_alphanumeric) && value.chars().all(is_plain);
    if is_word && value != "nil" || value.parse::<i64>().is_ok() {
        return (value.to_owned(), value.to_owned());
    }
    let quoted = Value::from(value).to_string();
    let argument = format!("'{}'", quoted.replace('\'', "\\u0027"));
    (quoted, argument)
}

pub fn doubt_in_json(name: &str, parsed: &Parsed, doubt: &Doubt) -> Value {
    let operations = parsed.history.in_file().count();
    let mut object =
        json!({ "file": name, "operations": operations, "verdict": "unknown", "reason": NO_REPLY });
    if let Doubt::FirstValue(Needed { key, value, fits_all_keys }) = doubt {
        object["key"] = (**key).into();
        let is_given = value.is_some() && parsed.history.first_value(key) == *value;
        object["reason"] = if is_given {
            "the verdict depends on the first version; begin the history with the writes of its keys"
        } else {
            "the verdict depends on the first value; give it with `--initial`"
        }
        .into();
        if let Some(value) = value.as_deref().filter(|_| *fits_all_keys) {
            object["linearizableWithInitial"] = value.into();
        }
    }
    object
}

/// How many keys fail, in a history that has several.
fn failing_keys(KeyCount { all, failing, undecided }: KeyCount) -> Option<String> {
    let verb = if failing == 1 { "is" } else { "are" };
    let open = if undecided > 0 {
        format!("; for {undecided} more, that is unknown")
    } else {
        String::new()
    };
    (all > 1).then(|| format!("  {failing} of {all} keys {verb} not linearizable{open}"))
}

fn is_of_course(parsed: &Parsed) -> bool {
    parsed.semantics(MissingKey::AsShown) == Semantics::Course
}

/// A key on which the course's model finds nothing, although the versions that its Gets returned
/// cannot be explained. That model compares only their values.
fn wrong_versions(parsed: &Parsed, judged: &Judged) -> Option<Text> {
    const STEPS: u64 = 2_000_000;
    if !is_of_course(parsed) || !matches!(judged.judgement, Judgement::Linearizable(_)) {
        return None;
    }
    match check_calls(&parsed.history.calls, STEPS) {
        Verdict::Illegal { key } => Some(key),
        Verdict::Linearizable | Verdict::Unknown { .. } => None,
    }
}

/// The verdict, and for a history that is not linearizable the operations that show it.
pub fn in_words(parsed: &Parsed, judged: &Judged, keys: Option<KeyCount>) -> Vec<String> {
    let mut lines = verdict(parsed, judged);
    lines.extend(keys.and_then(failing_keys));
    lines.extend(is_of_course(parsed).then(|| COURSE.to_owned()));
    lines.extend(wrong_versions(parsed, judged).map(|key| {
        format!("  note: Gets of key {key:?} returned wrong versions, which that model ignores")
    }));
    lines
}

fn verdict(parsed: &Parsed, judged: &Judged) -> Vec<String> {
    let history = &parsed.history;
    let supposed = if judged.missing_reads_empty { "; a missing key reads as \"\"" } else { "" };
    match &judged.judgement {
        Judgement::Linearizable(points) => {
            let verdict =
                format!("linearizable ({} operations{supposed})", history.in_file().count());
            [verdict].into_iter().chain(order(parsed, points)).chain(asked_reads(parsed)).collect()
        }
        Judgement::Unknown { key, steps } => {
            vec![format!("unknown: the budget ran out at key {key:?} after {steps} steps")]
        }
        Judgement::Illegal(example) => {
            let Counterexample { key, stuck, prefix, culprits, is_minimal } = &**example;
            let (count, line) = (prefix.len(), place(parsed, *stuck));
            let set = if *is_minimal {
                "these contradict each other, whatever the others do"
            } else {
                "among these is a contradiction (the budget did not suffice to find the least)"
            };
            let mut lines = vec![
                format!("NOT linearizable: the operations on key {key:?}{supposed}"),
                format!(
                    "  {count} of them can be ordered, up to the return of the one called on {line}"
                ),
                format!("  {set}:"),
            ];
            let hidden = culprits.len().saturating_sub(SHOWN_MAX);
            lines.extend(
                (hidden > 0).then(|| format!("    … {hidden} earlier calls, which `--json` lists")),
            );
            lines.extend(culprits[hidden..].iter().map(|one| culprit(parsed, one)));
            lines
        }
    }
}

/// A legal order of a short typed history.
fn order(parsed: &Parsed, points: &[Point]) -> Option<String> {
    const BARS_MAX: usize = 30;
    if !(1..=BARS_MAX).contains(&parsed.bars().len()) || points.is_empty() {
        return None;
    }
    let labels: Vec<_> =
        parsed.in_order(points).into_iter().map(|at| as_typed(parsed, at)).collect();
    Some(format!("  a legal order: {}", labels.join(", ")))
}

/// The possible replies of each read such as `Rx?`.
fn asked_reads(parsed: &Parsed) -> impl Iterator<Item = String> {
    parsed.asked_reads().into_iter().map(|(at, replies)| {
        let read = as_typed(parsed, at);
        let answers: Vec<String> = replies.answers.iter().map(ToString::to_string).collect();
        let more = if replies.is_cut { ", and perhaps more" } else { "" };
        if answers.is_empty() {
            format!("  the replies of {read} are unknown: the search has reached its limit")
        } else {
            format!("  {read} can return {}{more}", answers.join(" or "))
        }
    })
}

/// What the verdict on a typed history assumes.
pub fn premises_in_words(parsed: &Parsed) -> impl Iterator<Item = String> {
    super::premises::in_words(parsed.premises()).into_iter().map(|line| format!("  {line}"))
}

/// Adds what only a typed history has to the object of its verdict.
pub fn add_premises(object: &mut Value, parsed: &Parsed) {
    if parsed.bars().is_empty() {
        return;
    }
    object["premises"] = super::premises::in_json(parsed.premises());
    if object["verdict"] == "linearizable" {
        object["reads"] = all(&parsed.asked_reads(), |(at, replies)| {
            let (line, column) = (parsed.history.lines[*at], parsed.history.calls[*at].call);
            let answers = all(&replies.answers, answer_value);
            json!({ "line": line, "call": column, "replies": answers, "cut": replies.is_cut })
        });
    }
}

/// An operation of a typed history: its label and its client, or the value with which a key begins.
fn as_typed(parsed: &Parsed, operation: usize) -> String {
    let command = &parsed.history.calls[operation].command;
    match parsed.bars().get(operation) {
        Some(bar) if bar.client.is_empty() => bar.label.clone(),
        Some(bar) => format!("{} by {}", bar.label, bar.client),
        None => {
            format!("{} begins as {}", command.key(), command.values().next().map_or("", |it| it))
        }
    }
}

/// One culprit, as a line of the output.
fn culprit(parsed: &Parsed, Culprit { operation, could_have_seen }: &Culprit) -> String {
    let history = &parsed.history;
    let whole @ Call { command, call, returned, outcome, .. } = &history.calls[*operation];
    let process = parsed.client(whole);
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
        let more = if others.len() < ANSWERS_MAX { "" } else { ", and perhaps more" };
        format!("; could have been {}{more}", others.join(", "))
    };
    let line = history.lines[*operation];
    if parsed.bars().is_empty() {
        let line = place(parsed, *operation);
        format!("    {line}: process {process}, {call} to {end}: {command} → {saw}{others}")
    } else if line == 0 {
        format!("    {}", as_typed(parsed, *operation))
    } else {
        format!(
            "    line {line}, columns {call} to {end}: {}{others}",
            as_typed(parsed, *operation)
        )
    }
}

/// The verdict as the object that `--json` prints.
pub fn in_json(name: &str, parsed: &Parsed, judged: &Judged, keys: Option<KeyCount>) -> Value {
    let history = &parsed.history;
    let mut object = Map::new();
    object.insert("file".to_owned(), name.into());
    object.insert("operations".to_owned(), history.in_file().count().into());
    let mut put = |name: &str, value: Value| object.insert(name.to_owned(), value);
    if is_of_course(parsed) {
        put("model", "course".into());
        put("errMaybe", "takes effect by its return if its version fits".into());
    }
    if let Some(key) = wrong_versions(parsed, judged) {
        put("wrongVersionsAtKey", (*key).into());
    }
    if let Some(KeyCount { all, failing, undecided }) = keys {
        put("keys", json!({ "all": all, "failing": failing, "undecided": undecided }));
    }
    if judged.missing_reads_empty {
        put("missingKeyReads", "".into());
    }
    match &judged.judgement {
        Judgement::Linearizable(points) => {
            put("verdict", "linearizable".into());
            put("points", all(points, |point| point_in_json(parsed, point)));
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
            put("prefix", all(&example.prefix, |point| point_in_json(parsed, point)));
            put("culprits", all(&example.culprits, |one| culprit_in_json(parsed, one)));
        }
    }
    Value::Object(object)
}

fn all<T>(items: &[T], value: impl Fn(&T) -> Value) -> Value {
    Value::Array(items.iter().map(value).collect())
}

/// Adds the line of a call to an object, and its file if the history is joined.
fn with_place(mut object: Value, parsed: &Parsed, operation: usize) -> Value {
    object["line"] = parsed.history.lines[operation].into();
    if let Some(file) = parsed.file_of(operation) {
        object["file"] = file.into();
    }
    object
}

fn point_in_json(parsed: &Parsed, point: &Point) -> Value {
    with_place(json!({ "at": point.at }), parsed, point.operation)
}

fn culprit_in_json(parsed: &Parsed, Culprit { operation, could_have_seen }: &Culprit) -> Value {
    let history = &parsed.history;
    let whole @ Call { command, call, returned, outcome, .. } = &history.calls[*operation];
    let saw = match outcome {
        Outcome::Answered(answer) => answer_value(answer),
        Outcome::Refused => "refused".into(),
        Outcome::Unknown => Value::Null,
    };
    let object = json!({
        "client": parsed.client(whole),
        "call": call,
        "return": returned,
        "operation": command.to_string(),
        "saw": saw,
        "couldHaveSeen": all(could_have_seen, answer_value),
    });
    with_place(object, parsed, *operation)
}
