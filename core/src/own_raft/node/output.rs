//! The line that a node prints, checked before any of it takes effect. `disk.rs` reads `save`.

use super::failure::{self, Failure, Result, ensure};
use super::member::{Member, NUMBER_MAX};
use super::message::{RpcKind, RpcRequest};
use crate::kv::{Answer, Reply};
use crate::types::NodeId;
use serde_json::{Map, Value};

const MEMBERS: [&str; 11] = [
    "line", "timer", "save", "send", "response", "index", "apply", "state", "say", "service",
    "reply",
];

/// What an output must fit.
#[derive(Clone, Copy)]
pub struct Expected {
    pub line: u64,
    pub server: u32,
    pub servers: u32,
    pub allows_own_kinds: bool,
}

pub struct Output {
    pub timer: Option<u64>,
    pub send: Vec<Outgoing>,
    pub index: Option<u64>,
    pub apply: Vec<Application>,
    /// The variables that the node shows, by the names of the trace.
    pub state: Map<String, Value>,
    pub say: Option<String>,
    pub has_service: bool,
    pub replies: Vec<ClientReply>,
}

pub struct Outgoing {
    pub to: u32,
    /// None for a kind of the node's own.
    pub request: Option<RpcRequest>,
    /// The whole message.
    pub json: String,
}

pub enum Application {
    Entry { index: u64, command: Option<String> },
    Snapshot { index: u64, data: String },
}

pub struct ClientReply {
    pub client: u32,
    pub number: u64,
    pub reply: Reply,
}

impl Output {
    pub fn read(line: Member<'_>, expected: Expected) -> Result<Self> {
        ensure(line.get("line").value == expected.line, || {
            Failure::new(failure::OUT_OF_STEP).with("line", &expected.line)
        })?;
        line.only(&MEMBERS)?;
        let servers = expected.servers;
        Ok(Self {
            // A timer of 0 could keep time from passing.
            timer: line.get("timer").optional(Member::number)?.map(|timer| timer.max(1)),
            send: line.get("send").list(|message| outgoing(message, expected))?,
            index: line.get("index").optional(|index| index.between(1, NUMBER_MAX))?,
            apply: line.get("apply").list(application)?,
            state: line.get("state").optional(|shown| state(shown, servers))?.unwrap_or_default(),
            say: line.get("say").optional(Member::text)?,
            has_service: line.get("service").optional(Member::flag)?.unwrap_or_default(),
            replies: line.get("reply").list(|one| reply(one, servers))?,
        })
    }
}

fn outgoing(message: Member<'_>, expected: Expected) -> Result<Outgoing> {
    message.object()?;
    let to = message.get("to").below(expected.servers)?;
    ensure(to != expected.server, || Failure::new(failure::TO_ITSELF))?;
    let kind = RpcKind::read(message, expected.allows_own_kinds)?;
    let request = kind.map(|kind| RpcRequest::read(kind, message)).transpose()?;
    Ok(Outgoing { to, request, json: message.value.to_string() })
}

fn application(item: Member<'_>) -> Result<Application> {
    item.only(&["index", "command", "snapshot"])?;
    let index = item.get("index").number()?;
    Ok(match item.get("snapshot").optional(Member::text)? {
        Some(data) => Application::Snapshot { index, data },
        None => Application::Entry { index, command: item.get("command").optional(Member::text)? },
    })
}

fn state(shown: Member<'_>, servers: u32) -> Result<Map<String, Value>> {
    shown.only(&["role", "term", "vote", "commit", "next", "match"])?;
    let mut state = Map::new();
    state.insert(
        "role".into(),
        shown.get("role").choice(&["follower", "candidate", "leader"])?.into(),
    );
    state.insert("term".into(), shown.get("term").number()?.into());
    if shown.names("vote") {
        state.insert("vote".into(), shown.get("vote").server_or_nobody(servers)?.into());
    }
    if let Some(commit) = shown.get("commit").optional(Member::number)? {
        state.insert("commit".into(), commit.into());
    }
    for name in ["next", "match"] {
        let mut indexes = shown.get(name).list(|index| index.between(0, NUMBER_MAX))?;
        indexes.truncate(servers as usize);
        if !indexes.is_empty() {
            state.insert(name.into(), indexes.into());
        }
    }
    Ok(state)
}

fn reply(item: Member<'_>, servers: u32) -> Result<ClientReply> {
    item.only(&["client", "number", "ok", "value", "leader"])?;
    let reply = if item.get("ok").flag()? {
        let value = item.get("value").optional(Member::text)?;
        Reply::Executed(value.map_or(Answer::Ok, |value| Answer::Value(value.into())))
    } else {
        Reply::WrongLeader { hint: item.get("leader").server_or_nobody(servers)?.map(NodeId) }
    };
    let client = item.get("client").below(u32::MAX)?;
    Ok(ClientReply { client, number: item.get("number").number()?, reply })
}
