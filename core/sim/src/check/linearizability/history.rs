//! The input of the judgement: calls with their outcomes, separated by key.

use super::table::{Table, hash_of};
use crate::sim::Operation;
use kvraft_engine::kv::{Answer, Command};
use std::num::NonZeroU32;

/// One call of a client: the command, the times, and what the client learned.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// The client. Each process makes one call at a time.
    pub process: u64,
    /// The command.
    pub command: Command,
    /// When it was called, in any unit.
    pub call: u64,
    /// When it returned; none if it never did.
    pub returned: Option<u64>,
    /// What the client learned.
    pub outcome: Outcome,
}

/// What the client of an operation learned.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It received this answer.
    Answered(Answer),
    /// A Cas or a Put at a version did nothing because the key had another value or version, or was
    /// missing. The client was not told which.
    Refused,
    /// It learned nothing. The operation may have taken effect at any time after the call, or
    /// never.
    Unknown,
}

impl From<&Operation> for Call {
    fn from(operation: &Operation) -> Self {
        Self {
            process: operation.client.0.into(),
            command: operation.command.clone(),
            call: operation.call.0,
            returned: operation.returned.map(|tick| tick.0),
            outcome: operation.answer.clone().map_or(Outcome::Unknown, Outcome::Answered),
        }
    }
}

/// An operation as the judge sees it, from whatever source.
#[derive(Clone, Copy, Debug)]
pub(super) struct View<'a> {
    pub(super) command: &'a Command,
    pub(super) call: u64,
    /// The time by which it has certainly taken effect; [`NEVER`] if the outcome is unknown.
    pub(super) end: u64,
    pub(super) saw: Saw<'a>,
    pub(super) turn: Option<Turn>,
}

/// The place of a call in a series of one client's calls, each of which begins as the one before
/// returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Turn {
    pub(super) series: NonZeroU32,
    pub(super) rank: u32,
}

/// What the answer to an operation says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Saw<'a> {
    Answer(&'a Answer),
    /// See [`Outcome::Refused`].
    Refused,
    /// The key held this text: the answer to an Append that returns the previous value, or to a Get
    /// whose version does not count.
    Held(&'a str),
    /// The key held "" or was missing, which this store does not distinguish; see `missing`.
    Empty,
    /// See [`Outcome::Unknown`].
    Nothing,
    /// It has returned, but not with one of these answers. Used to find out which other answers
    /// were possible.
    NoneOf(&'a [Answer]),
}

/// The end of an operation whose outcome is unknown.
pub(super) const NEVER: u64 = u64::MAX;

impl<'a> View<'a> {
    pub(super) fn new(
        command: &'a Command,
        call: u64,
        returned: Option<u64>,
        saw: Saw<'a>,
    ) -> Self {
        match (returned, saw) {
            // `ErrMaybe` says no more than a missing answer.
            (None, _) | (_, Saw::Nothing | Saw::Answer(Answer::Maybe)) => {
                Self { command, call, end: NEVER, saw: Saw::Nothing, turn: None }
            }
            // [`NEVER`] is reserved.
            (Some(end), _) => Self { command, call, end: end.min(NEVER - 1), saw, turn: None },
        }
    }

    /// Whether it must take effect.
    pub(super) fn is_known(&self) -> bool {
        self.end != NEVER
    }

    /// The same operation with an unknown outcome.
    pub(super) fn forgotten(self) -> Self {
        Self { end: NEVER, saw: Saw::Nothing, ..self }
    }

    pub(super) fn is_append(&self) -> bool {
        matches!(self.command, Command::Append { .. })
    }

    /// The value that it writes if it takes effect. None if its answer says that it wrote nothing.
    pub(super) fn written(&self) -> Option<&'a str> {
        let is_refused = match self.saw {
            Saw::Answer(answer) => *answer != Answer::Ok,
            Saw::Refused => true,
            Saw::Held(_) | Saw::Empty | Saw::Nothing | Saw::NoneOf(_) => false,
        };
        match self.command {
            Command::Put { value, .. }
            | Command::PutAt { value, .. }
            | Command::Append { value, .. }
            | Command::Cas { new: value, .. } => (!is_refused).then_some(value),
            Command::Get { .. } | Command::Delete { .. } | Command::OpenSession => None,
        }
    }

    pub(super) fn written_length(&self) -> usize {
        self.written().map_or(0, str::len)
    }

    /// Whether the answer was an empty text, which in some stores means that the key is missing.
    pub(super) fn found_empty(&self) -> bool {
        match self.saw {
            Saw::Answer(Answer::Value(text)) => {
                text.is_empty() && matches!(self.command, Command::Get { .. })
            }
            Saw::Held(text) => text.is_empty(),
            Saw::Answer(_) | Saw::Refused | Saw::Empty | Saw::Nothing | Saw::NoneOf(_) => false,
        }
    }

    /// A call answered by the rules of another store: in the lab of 2024, an Append returns the
    /// previous value.
    pub(super) fn of_any_store(call: &'a Call) -> Self {
        let view = Self::from(call);
        match (view.command, view.saw) {
            (Command::Append { .. }, Saw::Answer(Answer::Value(text))) => {
                Self { saw: Saw::Held(text), ..view }
            }
            _ => view,
        }
    }

    /// Whether it says nothing about the value of a key: it is a read without an answer, or
    /// concerns no key.
    pub(super) fn says_nothing(&self) -> bool {
        match self.command {
            Command::OpenSession => true,
            Command::Get { .. } => !self.is_known(),
            Command::Put { .. }
            | Command::PutAt { .. }
            | Command::Append { .. }
            | Command::Delete { .. }
            | Command::Cas { .. } => false,
        }
    }
}

impl<'a> From<&'a Operation> for View<'a> {
    fn from(operation: &'a Operation) -> Self {
        let saw = operation.answer.as_ref().map_or(Saw::Nothing, Saw::Answer);
        let returned = operation.returned.map(|tick| tick.0);
        Self::new(&operation.command, operation.call.0, returned, saw)
    }
}

impl<'a> From<&'a Call> for View<'a> {
    fn from(call: &'a Call) -> Self {
        let saw = match &call.outcome {
            Outcome::Answered(answer) => Saw::Answer(answer),
            Outcome::Refused => Saw::Refused,
            Outcome::Unknown => Saw::Nothing,
        };
        Self::new(&call.command, call.call, call.returned, saw)
    }
}

/// The operations of one key, in the order of the history.
pub(super) struct Key<'a> {
    pub(super) name: &'a str,
    pub(super) views: Vec<View<'a>>,
    /// The position of each in the whole history.
    pub(super) places: Vec<usize>,
}

/// Divides a history by key and leaves out operations that say nothing. The keys are in the order
/// of their first calls.
pub(super) fn by_key<'a>(
    length: usize,
    history: impl Iterator<Item = View<'a>> + Clone,
) -> Vec<Key<'a>> {
    let mut table = Table::new(length);
    let mut keys: Vec<Key<'a>> = Vec::new();
    for (place, view) in history.enumerate() {
        if view.says_nothing() {
            continue;
        }
        let name = view.command.key();
        let next = u32::try_from(keys.len()).expect("histories have fewer than 2^32 operations");
        let same = |number: u32| keys[number as usize].name == name;
        let found = table.find_or_put(hash_of(name.as_bytes()), next, same);
        if found.is_none() {
            keys.push(Key { name, views: Vec::new(), places: Vec::new() });
        }
        let key = &mut keys[found.unwrap_or(next) as usize];
        key.views.push(view);
        key.places.push(place);
    }
    keys
}
