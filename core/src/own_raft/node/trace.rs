//! Writes the lines of `raft.jsonl`.

use super::disk::Saved;
use super::failure::text_of;
use super::message::{LogEntry, RpcKind, RpcRequest};
use serde_json::{Map, Value};
use std::fmt::{self, Write};

/// The number of entries that the trace shows of one request.
const ENTRIES_SHOWN: usize = 16;

#[derive(Default)]
pub struct Trace {
    /// All lines after the run's first.
    pub text: String,
    /// The number of the last request.
    requests: u64,
    /// Whether a message had a kind of the node's own. The judges cannot read it, so it may be a vote.
    pub has_own_kinds: bool,
}

impl Trace {
    /// Writes a line. `members` is JSON without its braces.
    pub fn line(&mut self, now: u64, event: &str, members: fmt::Arguments<'_>) {
        let _ = writeln!(self.text, r#"{{"t":{now},"e":"{event}",{members}}}"#);
    }

    /// Writes a line with the members of an object, which has at least one.
    pub fn object(&mut self, now: u64, event: &str, object: &Value) {
        let object = object.to_string();
        self.line(now, event, format_args!("{}", &object[1..object.len() - 1]));
    }

    /// Removes the `persist` lines. Then the judges leave open whether servers save in time.
    pub fn omit_writes(&mut self) {
        let lines = self.text.split_inclusive('\n');
        self.text = lines.filter(|line| !line.contains(r#","e":"persist","#)).collect();
    }

    pub fn server(&mut self, now: u64, event: &str, server: u32) {
        self.line(now, event, format_args!(r#""s":{server}"#));
    }

    pub fn message(&mut self, now: u64, event: &str, id: u64) {
        self.line(now, event, format_args!(r#""m":{id}"#));
    }

    /// Writes that a request leaves a server or a client, and returns its number.
    pub fn send(
        &mut self,
        now: u64,
        from: Option<u32>,
        to: u32,
        request: Option<&RpcRequest>,
    ) -> u64 {
        self.requests += 1;
        self.has_own_kinds |= from.is_some() && request.is_none();
        let (id, rpc) = (self.requests, request.map_or("request", |request| request.kind.name()));
        let from = from.map(|from| format!(r#","s":{from}"#)).unwrap_or_default();
        let args = request.map(args).unwrap_or_default();
        self.line(now, "send", format_args!(r#""m":{id}{from},"to":{to},"rpc":"{rpc}"{args}"#));
        id
    }
}

fn args(request: &RpcRequest) -> String {
    let (mut args, count) = (request.numbers(), request.entries.len());
    if request.kind == RpcKind::Append {
        args["entries"] = entries(&request.entries[..count.min(ENTRIES_SHOWN)]);
    }
    if count > ENTRIES_SHOWN {
        format!(r#","args":{args},"count":{count}"#)
    } else {
        format!(r#","args":{args}"#)
    }
}

fn entries(entries: &[LogEntry]) -> Value {
    entries
        .iter()
        .map(|entry| format!("{}:{}", entry.term, text_of(entry.command.as_deref())))
        .collect()
}

/// Adds the saved log to a state, without its first `kept` entries.
pub fn add_log(state: &mut Map<String, Value>, saved: &Saved, kept: usize) {
    if let Some(log) = &saved.log {
        state.insert("base".into(), saved.base().into());
        state.insert("from".into(), (saved.base() + 1).into());
        state.insert("keep".into(), kept.into());
        state.insert("log".into(), entries(&log[kept..]));
    }
}
