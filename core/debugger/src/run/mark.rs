//! The lines that a hunt adds to a trace, and those of a service with groups.

use crate::statement::Statement;
use kvraft_engine::sentence::{Fact, Facts};
use kvraft_engine::types::NodeId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    Event(Event),
    /// The effect of the decision with this number is over.
    Ends(u64),
    Found(FindingLine),
    Summary(Summary),
    Group(Group),
    Config(Config),
    /// A key, and its shard.
    Key(String, u64),
    Holds(Holding),
}

/// A decision, or another step of a story.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Event {
    /// Its `what` or `step`, such as `crash`; empty if it has neither.
    pub name: String,
    /// The number of a decision.
    pub decision: Option<u64>,
    /// Whether it happens to a response, not to a request.
    pub is_response: bool,
    /// By the names that they have in the sentences of steps.
    pub facts: Facts,
    pub text: Option<String>,
    /// For the step `raft`: what Raft has done wrong beneath its service.
    pub wrong: Option<Box<FindingLine>>,
}

/// A finding of the hunt's own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FindingLine {
    /// The code of its kind, also if the catalogue does not have it.
    pub code: String,
    /// What its line says, or else its kind.
    pub is_damage: bool,
    pub at: Option<String>,
    pub layer: Option<Layer>,
    pub index: Option<i64>,
    pub term: Option<i64>,
    /// The number of the client or the controller whose call it is about.
    pub caller: Option<u64>,
    /// It only quotes the line's `text` if the line lacks a known code, or a fact.
    pub headline: Statement,
}

/// The part of a key/value server that a finding blames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layer {
    Service,
    /// The servers of a group, in a service with shards.
    Group,
    Controller,
    Clerk,
    Raft,
}

/// What a Go lab says at the end of a run.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The number of requests between its servers.
    pub requests: u64,
    /// The situations that it has reached, and the others.
    pub reached: Vec<String>,
    pub missed: Vec<String>,
    /// Each of those texts with its code, if it has one.
    pub codes: Vec<(String, String)>,
    /// The parts of the lab that it has seen at work, and those that had their chance and did nothing.
    pub written: Vec<String>,
    pub unwritten: Vec<String>,
    /// The kinds of wrong steps that the judges see in it.
    pub wrong_steps: Vec<String>,
    /// Why it has no result.
    pub given_up: Option<String>,
}

impl Mark {
    pub fn event(&self) -> Option<&Event> {
        if let Self::Event(event) = self { Some(event) } else { None }
    }

    /// Whether the faults end with it.
    pub fn is_calm(&self) -> bool {
        self.event().is_some_and(|event| event.name == "calm")
    }
}

impl Event {
    pub fn fact(&self, name: &str) -> Option<&Fact> {
        self.facts.iter().find(|(own, _)| *own == name).map(|(_, fact)| fact)
    }
}

#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub id: u64,
    /// In the order of the numbers that they have in the group.
    pub servers: Vec<NodeId>,
}

#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    pub number: u64,
    /// The group of each shard.
    pub owners: Vec<u64>,
}

/// What the memory of a service has for a key, after a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Holding {
    pub server: NodeId,
    /// That the service was last given; none just after its start.
    pub index: Option<i64>,
    pub key: String,
    /// It may have copies from several configurations.
    pub values: Vec<String>,
    /// The fields that lead to them, such as `KVServer.data`.
    pub fields: Vec<String>,
}
