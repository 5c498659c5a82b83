//! A block of operations as the other blocks see it: its times, and what it does to the key's existence.

use super::history::{Saw, View};
use super::segments::Obstacle;
use kvraft_engine::kv::{Answer, Command};

/// Operations that are adjacent in every order, with their zone.
pub(super) struct Block {
    pub(super) order: Vec<u32>,
    pub(super) kind: Kind,
    pub(super) first_return: (u64, u32),
    pub(super) last_call: (u64, u32),
}

/// What a block needs of the key's existence, and what it makes of it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// An operation that found the key missing.
    Missing,
    /// Begins with an Append that found the key missing.
    Create,
    /// Begins with a Put, or is an Append that no operation saw.
    Write,
    /// A Delete that found the key.
    Delete,
    /// A Put or an Append without an answer that no operation saw.
    MayWrite,
    /// A Delete without an answer.
    MayDelete,
}

impl Kind {
    /// The kind of an operation that is in no segment, if it is a block by itself.
    pub(super) fn of_single(view: &View<'_>) -> Option<Self> {
        Some(match (view.command, view.saw) {
            (_, Saw::Answer(Answer::NoKey)) => Self::Missing,
            (Command::Append { .. }, Saw::Answer(Answer::Ok)) => Self::Write,
            (Command::Delete { .. }, Saw::Answer(Answer::Ok)) => Self::Delete,
            (Command::Put { .. } | Command::Append { .. }, Saw::Nothing) => Self::MayWrite,
            (Command::Delete { .. }, Saw::Nothing) => Self::MayDelete,
            _ => return None,
        })
    }

    pub(super) fn is_optional(self) -> bool {
        matches!(self, Self::MayWrite | Self::MayDelete)
    }

    pub(super) fn deletes(self) -> bool {
        matches!(self, Self::Delete | Self::MayDelete)
    }
}

impl Block {
    pub(super) fn new(views: &[View<'_>], order: Vec<u32>, kind: Kind) -> Self {
        let first_return = order.iter().map(|&one| (views[one as usize].end, one)).min();
        let last_call = order.iter().map(|&one| (views[one as usize].call, one)).max();
        let (first_return, last_call) = first_return.zip(last_call).expect("no block is empty");
        Self { order, kind, first_return, last_call }
    }

    /// Whether its first return comes before its last call. The block then fills its zone alone.
    /// Any other block can be placed at a single moment.
    pub(super) fn is_forward(&self) -> bool {
        self.first_return.0 < self.last_call.0
    }

    /// The operations that show its zone. The last operation shows that the others belong together.
    pub(super) fn witnesses(&self) -> [u32; 4] {
        [self.order[0], self.first_return.1, self.last_call.1, self.order[self.order.len() - 1]]
    }

    pub(super) fn conflict_with(&self, other: &Self) -> Obstacle {
        Obstacle::Conflict([self.witnesses(), other.witnesses()].concat())
    }
}
