//! Turns `"logs": "S1: 5 6 7; S2: 5 8"` into the keys `logs`, `servers` and `first_index` of a file.
//! Each server gets only the keys that were typed.

use super::error::FormatError;
use super::typed::{self, Entry, Row, Typed};
use crate::premises::Premises;
use crate::sim::SERVERS_MAX;
use kvraft_engine::raft::Revision;
use serde_json::{Map, Value};

/// The file with all that its typed logs say, and what their reader has assumed. None if the file's
/// `logs` is no text.
pub(super) fn expanded(file: &Value) -> Result<Option<(Value, Premises)>, FormatError> {
    let Some(text) = file.get("logs").and_then(Value::as_str) else { return Ok(None) };
    let stated = file["members"].as_u64().or_else(|| file["servers"].as_u64());
    let stated = stated.and_then(|it| usize::try_from(it.min(SERVERS_MAX.into())).ok());
    let typed = typed::read(text, first_index(file), stated)?;
    Ok(Some((with_logs(file, &typed), typed.premises)))
}

/// The file from which a run begins. If it states the first revision, it stays the run that it has
/// always been: all its servers are up, and a line such as `3 servers` is a heading.
pub(super) fn expanded_for_run(file: &Value) -> Result<Option<Value>, FormatError> {
    let Some(text) = file.get("logs").and_then(Value::as_str) else { return Ok(None) };
    if file["revision"].as_u64().and_then(Revision::from_number) == Some(Revision::R1)
        && let Ok(mut typed) = typed::read_every_line(text, first_index(file))
    {
        for log in &mut typed.logs {
            log.down = None;
        }
        return Ok(Some(with_logs(file, &typed)));
    }
    Ok(expanded(file)?.map(|(file, _)| file))
}

fn first_index(file: &Value) -> u64 {
    file["first_index"].as_u64().unwrap_or(1)
}

fn with_logs(file: &Value, typed: &Typed) -> Value {
    let mut file = file.clone();
    if let Some(index) = typed.first_index {
        file["first_index"] = index.into();
    }
    let logs = (1..).zip(&typed.logs).map(|(id, log)| (format!("S{id}"), server(log)));
    file["logs"] = Value::Object(logs.collect());
    if file.get("servers").is_none() {
        file["servers"] = typed.logs.len().into();
    }
    file
}

fn server(log: &Row) -> Value {
    let mut keys = Map::new();
    keys.insert("entries".into(), log.entries.iter().map(entry).collect());
    if let Some(term) = log.term {
        keys.insert("term".into(), term.into());
    }
    if let Some(commit) = log.commit {
        keys.insert("commit".into(), commit.into());
    }
    if let Some(name) = &log.name {
        keys.insert("name".into(), name.as_str().into());
    }
    if log.is_leader {
        keys.insert("leader".into(), true.into());
    }
    if log.down.is_some() {
        keys.insert("down".into(), true.into());
    }
    Value::Object(keys)
}

fn entry(entry: &Entry) -> Value {
    let Some(command) = &entry.command else { return entry.term.into() };
    let mut keys = Map::new();
    keys.insert("term".into(), entry.term.into());
    keys.insert("command".into(), command.as_str().into());
    Value::Object(keys)
}
