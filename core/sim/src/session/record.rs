//! Recorded actions and events.

use crate::console::ParseError;
use crate::sim::{Action, ActionError, Event, Outcome};
use kvraft_engine::sentence::Sentence;
use kvraft_engine::types::Tick;
use std::fmt;

/// An action, with the place at which it was done.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recorded {
    /// The tick at which it was done.
    pub tick: Tick,
    /// How many of the things due at that tick happened before it; none if all of them did.
    pub after: Option<u64>,
    /// The action.
    pub action: Action,
    pub(super) outcome: Outcome,
    pub(super) scripted: bool,
    pub(super) automatic: bool,
}

impl Recorded {
    /// Its immediate result, such as the number of a call.
    pub fn outcome(&self) -> Outcome {
        self.outcome
    }

    /// Whether a person did it.
    pub fn is_own(&self) -> bool {
        !self.scripted && !self.automatic
    }

    /// Whether the session did it, see [`Session::compact_after`](super::Session::compact_after).
    pub fn is_automatic(&self) -> bool {
        self.automatic
    }

    /// Whether the scenario did it, rather than a person.
    pub fn is_scripted(&self) -> bool {
        self.scripted
    }
}

/// A line of the action language, and its place in a branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Planned {
    /// The tick.
    pub tick: Tick,
    /// How many of the things due at that tick happen before it; none if all of them do.
    pub after: Option<u64>,
    /// The number of actions before it, with those of the scenario. It orders this action and the
    /// scenario's steps of the same tick.
    pub position: usize,
    /// The line.
    pub line: String,
}

/// An event with its tick.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happened {
    /// The tick at which it happened.
    pub tick: Tick,
    /// The event.
    pub event: Event,
}

/// Why a line was not executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineError {
    /// It is not an action.
    Parse(ParseError),
    /// The action is impossible now.
    Action(ActionError),
}

impl From<ActionError> for LineError {
    fn from(error: ActionError) -> Self {
        Self::Action(error)
    }
}

impl LineError {
    /// A stable code, for translations and programs.
    pub fn code(&self) -> &'static str {
        match self {
            Self::Parse(error) => error.kind.code(),
            Self::Action(error) => error.code(),
        }
    }

    /// The reason as a sentence with its facts.
    pub fn sentence(&self) -> Sentence {
        match self {
            Self::Parse(error) => error.sentence(),
            Self::Action(error) => error.sentence(),
        }
    }
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Parse(error) => error.fmt(f),
            Self::Action(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for LineError {}
