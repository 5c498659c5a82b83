//! The logs of a file as they are given, and the terms and votes that complete them.

use super::check::server_key;
use crate::logs::{Log, Logs};
use crate::sim::Setup;
use serde_json::Value;

/// Reads a checked file whose `logs` is an object. It has a log for each member.
pub(super) fn logs(file: &Value) -> Logs {
    let number = |value: &Value, key: &str| value.get(key).and_then(Value::as_u64);
    let count = number(file, "members").or_else(|| number(file, "servers"));
    let count = count.unwrap_or_else(|| Setup::default().servers.into());
    let mut servers: Vec<Log> = (0..count).map(|_| Log::default()).collect();
    for (key, value) in file.get("logs").and_then(Value::as_object).into_iter().flatten() {
        let Some(log) = position(key).and_then(|at| servers.get_mut(at)) else { continue };
        for entry in value.get("entries").unwrap_or(value).as_array().into_iter().flatten() {
            log.terms.push(entry.as_u64().or_else(|| number(entry, "term")).unwrap_or(0));
            log.commands.push(command(entry));
        }
        (log.term, log.commit) = (number(value, "term"), number(value, "commit"));
        (log.is_leader, log.is_down) = (is_leader(value), is_down(value));
        log.name = value.get("name").and_then(Value::as_str).map(str::to_owned);
    }
    Logs { base: number(file, "first_index").unwrap_or(1) - 1, servers }
}

fn command(entry: &Value) -> Option<String> {
    let text = |key: &str| entry.get(key).and_then(Value::as_str);
    text("command")
        .map(str::to_owned)
        .or_else(|| Some(format!("{}={}", text("key")?, text("value")?)))
}

fn position(key: &str) -> Option<usize> {
    usize::try_from(server_key(key)?).ok()?.checked_sub(1)
}

fn is_leader(log: &Value) -> bool {
    log.get("leader").and_then(Value::as_bool) == Some(true)
}

pub(super) fn is_down(log: &Value) -> bool {
    log.get("down").and_then(Value::as_bool) == Some(true)
}

/// The members for which a checked file has no log.
pub(super) fn omitted(file: &Value, members: usize) -> Vec<u32> {
    let keys = || file.get("logs").and_then(Value::as_object).into_iter().flat_map(|it| it.keys());
    (1..).take(members).filter(|&id| !keys().any(|key| server_key(key) == Some(id))).collect()
}

/// Whether `logs` is an object with a leader, and with a server that has no term. Other objects keep
/// the defaults of their stored runs: the last entry's term, and no vote.
pub(super) fn lacks_terms(file: &Value) -> bool {
    let logs =
        || file.get("logs").and_then(Value::as_object).into_iter().flat_map(|logs| logs.values());
    logs().any(is_leader) && logs().any(|log| log.get("term").is_none())
}

/// Gives each member of a checked file a term, and its vote for a given leader.
pub(super) fn complete(file: &mut Value) {
    for (id, start) in (1..).zip(logs(file).starts()) {
        let mut keys = file["logs"].as_object().into_iter().flat_map(|logs| logs.keys());
        let key = keys.find(|key| server_key(key) == Some(id)).cloned();
        let log = &mut file["logs"][key.unwrap_or_else(|| format!("S{id}"))];
        if log.is_array() {
            *log = serde_json::json!({ "entries": log.take() });
        }
        log["term"] = start.term.into();
        if let Some(leader) = start.voted_for.filter(|_| log.get("voted_for").is_none()) {
            log["voted_for"] = leader.into();
        }
    }
}
