//! The lines `name: value` of a story. They have the names and values of the page's URL.

use super::super::check::unknown_key;
use super::super::error::FormatError;
use serde_json::Value;

/// The settings of the run, besides those such as `network.loss`.
const OF_RUN: [&str; 11] = [
    "title", "servers", "members", "clients", "seed", "revision", "preset", "bugs", "leader",
    "logs", "until",
];
const PARTS: [&str; 5] = ["config", "service", "clerk", "network", "disks"];

/// These say how a figure shows the run. The element reads them.
const OF_FIGURE: [&str; 16] = [
    "caption", "view", "watch", "follow", "controls", "autoplay", "speed", "at", "slide", "step",
    "lang", "theme", "height", "loading", "session", "page",
];

/// The page's preset `lab`, which a scenario file lacks.
pub(super) const LAB: [(&str, &str); 6] = [
    ("config.election_timeout", "250-400"),
    ("config.heartbeat_interval", "100"),
    ("service.max_raft_state", "1000"),
    ("network.delay", "0-26"),
    ("network.loss", "10"),
    ("disks.sync", "0-1"),
];

pub(super) fn is_known(name: &str) -> bool {
    let has_part = name.split_once('.').is_some_and(|(part, _)| PARTS.contains(&part));
    OF_RUN.contains(&name) || OF_FIGURE.contains(&name) || has_part && !name.contains(' ')
}

/// Writes a setting into a scenario file, whose reader checks its value.
pub(super) fn set(file: &mut Value, name: &str, text: &str) -> Result<(), FormatError> {
    if !is_known(name) {
        return Err(unknown_key("", name, [&OF_RUN[..], &OF_FIGURE].concat()));
    }
    if let Some((part, key)) = name.split_once('.') {
        file[part][key] = value(text);
        return Ok(());
    }
    file[name] = match name {
        "title" => words(text).into(),
        // JavaScript would round a large number.
        "seed" | "logs" => text.trim_matches('"').into(),
        "bugs" => {
            text.split([',', ' ', '，', '、']).filter(|it| !["", "none"].contains(it)).collect()
        }
        _ if OF_FIGURE.contains(&name) => return Ok(()),
        _ => value(text),
    };
    Ok(())
}

pub(super) fn value(text: &str) -> Value {
    let number = |text: &str| text.trim().parse::<u64>().ok();
    let range =
        text.split_once(['-', '–']).and_then(|(low, high)| Some(vec![number(low)?, number(high)?]));
    match text {
        "on" => true.into(),
        "off" => false.into(),
        "none" | "" => Value::Null,
        _ => range.map_or_else(
            || serde_json::from_str(text).unwrap_or_else(|_| text.into()),
            Value::from,
        ),
    }
}

/// A caption, a label or a title. One in double quotes with a backslash is read as in JSON, so that it can
/// have line breaks. Other quotes belong to the text.
pub(super) fn words(text: &str) -> String {
    let escaped = text.contains('\\').then(|| serde_json::from_str::<Value>(text).ok()).flatten();
    escaped.as_ref().and_then(|it| it.as_str()).unwrap_or(text).to_owned()
}
