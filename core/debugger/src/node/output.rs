//! The line that a node prints, checked before any of it takes effect. `disk.rs` reads `save` and `memory`.

use super::failure::{self, Failure, Result, ensure};
use super::json::{List, OrNull};
use super::member::{Member, NUMBER_MAX};
use super::message::{RpcKind, RpcRequest};
use super::places::Places;
use kvraft_engine::kv::{Answer, Reply};
use kvraft_engine::types::NodeId;
use std::borrow::Cow;
use std::fmt;

const MEMBERS: [&str; 16] = [
    "line", "timer", "save", "send", "response", "index", "apply", "state", "say", "service",
    "reply", "at", "in", "wrote", "ran", "memory",
];

/// What an output must fit.
#[derive(Clone, Copy)]
pub struct Expected {
    pub line: u64,
    pub server: u32,
    pub servers: u32,
    pub allows_own_kinds: bool,
}

pub struct Output<'a> {
    pub timer: Option<u64>,
    pub send: Vec<Outgoing<'a>>,
    pub index: Option<u64>,
    pub apply: Vec<Application<'a>>,
    pub state: Option<Shown>,
    pub say: Option<Cow<'a, str>>,
    pub places: Places,
    pub has_service: bool,
    pub replies: Vec<ClientReply>,
}

/// The variables that a node shows. They are displayed as JSON without its braces.
#[derive(Clone, PartialEq, Eq)]
pub struct Shown {
    pub role: &'static str,
    pub term: u64,
    /// None if it is not shown.
    pub vote: Option<OrNull<u32>>,
    pub commit: Option<u64>,
    pub next: Vec<u64>,
    pub matched: Vec<u64>,
}

impl fmt::Display for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, r#""role":"{}","term":{}"#, self.role, self.term)?;
        self.vote.iter().try_for_each(|vote| write!(f, r#","vote":{vote}"#))?;
        self.commit.iter().try_for_each(|commit| write!(f, r#","commit":{commit}"#))?;
        for (name, indexes) in [("next", &self.next), ("match", &self.matched)] {
            if !indexes.is_empty() {
                write!(f, r#","{name}":{}"#, List(indexes))?;
            }
        }
        Ok(())
    }
}

pub struct Outgoing<'a> {
    pub to: u32,
    /// None for a kind of the node's own.
    pub request: Option<RpcRequest<'a>>,
    /// The whole message.
    pub json: String,
}

pub enum Application<'a> {
    Entry { index: u64, command: Option<Cow<'a, str>> },
    Snapshot { index: u64, data: Cow<'a, str> },
}

pub struct ClientReply {
    pub client: u32,
    pub number: u64,
    pub reply: Reply,
}

/// Demands that an output has the number of its input.
pub fn in_step(line: Member<'_, '_>, number: u64) -> Result {
    ensure(line.get("line").as_number() == Some(number), || {
        Failure::new(failure::OUT_OF_STEP).with("line", &number)
    })
}

impl<'a> Output<'a> {
    pub fn read(line: Member<'a, '_>, expected: Expected) -> Result<Self> {
        in_step(line, expected.line)?;
        // The adapter of the stages has not found a field that it must show.
        if let Some(field) = line.get("lacks").optional(Member::text)? {
            return Err(Failure::new(failure::LACKS).with("field", &field));
        }
        line.only(&MEMBERS)?;
        let servers = expected.servers;
        Ok(Self {
            // A timer of 0 could keep time from passing.
            timer: line.get("timer").optional(Member::number)?.map(|timer| timer.max(1)),
            send: line.get("send").list(|message| outgoing(message, expected))?,
            index: line.get("index").optional(|index| index.between(1, NUMBER_MAX))?,
            apply: line.get("apply").list(application)?,
            state: line.get("state").optional(|shown| state(shown, servers))?,
            say: line.get("say").optional(Member::text)?,
            places: Places::read(line)?,
            has_service: line.get("service").optional(Member::flag)?.unwrap_or_default(),
            replies: line.get("reply").list(|one| reply(one, servers))?,
        })
    }
}

fn outgoing<'a>(message: Member<'a, '_>, expected: Expected) -> Result<Outgoing<'a>> {
    let json = message.compact()?;
    let to = message.get("to").below(expected.servers)?;
    ensure(to != expected.server, || Failure::new(failure::TO_ITSELF))?;
    let kind = RpcKind::read(message, expected.allows_own_kinds)?;
    let request = kind.map(|kind| RpcRequest::read(kind, message)).transpose()?;
    Ok(Outgoing { to, request, json })
}

fn application<'a>(item: Member<'a, '_>) -> Result<Application<'a>> {
    item.only(&["index", "command", "snapshot"])?;
    let index = item.get("index").number()?;
    Ok(match item.get("snapshot").optional(Member::text)? {
        Some(data) => Application::Snapshot { index, data },
        None => Application::Entry { index, command: item.get("command").optional(Member::text)? },
    })
}

fn state(shown: Member<'_, '_>, servers: u32) -> Result<Shown> {
    shown.only(&["role", "term", "vote", "commit", "next", "match"])?;
    let vote = || shown.get("vote").server_or_nobody(servers).map(OrNull);
    let indexes = |name| -> Result<_> {
        let mut indexes = shown.get(name).list(|index| index.between(0, NUMBER_MAX))?;
        indexes.truncate(servers as usize);
        Ok(indexes)
    };
    Ok(Shown {
        role: shown.get("role").choice(&["follower", "candidate", "leader"])?,
        term: shown.get("term").number()?,
        vote: shown.names("vote").then(vote).transpose()?,
        commit: shown.get("commit").optional(Member::number)?,
        next: indexes("next")?,
        matched: indexes("match")?,
    })
}

pub fn reply(item: Member<'_, '_>, servers: u32) -> Result<ClientReply> {
    item.only(&["client", "number", "ok", "value", "leader"])?;
    let reply = if item.get("ok").flag()? {
        let value = item.get("value").optional(Member::text)?;
        Reply::Executed(value.map_or(Answer::Ok, |value| Answer::Value((*value).into())))
    } else {
        Reply::WrongLeader { hint: item.get("leader").server_or_nobody(servers)?.map(NodeId) }
    };
    let client = item.get("client").below(u32::MAX)?;
    Ok(ClientReply { client, number: item.get("number").number()?, reply })
}
