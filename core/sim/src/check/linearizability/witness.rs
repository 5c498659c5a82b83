//! Linearization points: one moment for each operation of an order, and the check that an order has
//! them.

use super::history::{NEVER, Saw, View};
use super::state::text_in;
use kvraft_engine::kv::{Answer, Command, Store};

/// When an operation takes effect in a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Point {
    /// Its position in the history.
    pub operation: usize,
    /// A moment between its call and its return.
    pub at: u64,
}

/// Why an order is not a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Flaw {
    /// It contains this operation twice, or no such operation exists.
    Stranger(usize),
    /// This operation returned, but is missing.
    Missing(usize),
    /// This operation returned before an operation that precedes it in the order was called.
    Late(usize),
    /// This operation would have received another answer.
    OtherAnswer(usize),
}

/// Checks that `order`, which lists the operations by their positions in the history, is a
/// linearization, in O(n log k) for k keys. Returns a moment for each operation. Operations that
/// say nothing may be missing.
pub(super) fn verify(
    views: &[View<'_>],
    order: impl Iterator<Item = usize> + Clone,
) -> Result<Vec<Point>, Flaw> {
    let mut store = Store::default();
    let mut is_placed = vec![false; views.len()];
    let mut moment = 0;
    for operation in order.clone() {
        let fresh = is_placed.get_mut(operation).filter(|placed| !**placed);
        *fresh.ok_or(Flaw::Stranger(operation))? = true;
        let view = &views[operation];
        moment = moment.max(view.call);
        if view.end < moment {
            return Err(Flaw::Late(operation));
        }
        let is_held = view.is_held_before(&store);
        let answer = store.execute(view.command);
        if !is_held.unwrap_or_else(|| view.saw.is(&answer)) {
            return Err(Flaw::OtherAnswer(operation));
        }
    }
    let missing = views
        .iter()
        .zip(&is_placed)
        .position(|(view, placed)| view.is_known() && !placed && !view.says_nothing());
    match missing {
        Some(operation) => Err(Flaw::Missing(operation)),
        None => Ok(points(views, order)),
    }
}

impl View<'_> {
    /// Whether the key holds the value that an Append's answer names as the previous one, as in the
    /// lab since 2024. None if the answer says something else.
    pub(super) fn is_held_before(&self, store: &Store) -> Option<bool> {
        let Command::Append { key, .. } = self.command else { return None };
        match self.saw {
            Saw::Held(text) => Some(store.get(key) == Some(text)),
            Saw::Empty => Some(store.get(key).unwrap_or_default().is_empty()),
            Saw::Answer(_) | Saw::Refused | Saw::Nothing | Saw::NoneOf(_) => None,
        }
    }
}

impl Saw<'_> {
    /// Whether the store's answer may be the one that the client received.
    pub(super) fn is(self, answer: &Answer) -> bool {
        match self {
            Self::Nothing => true,
            Self::Answer(got) => got == answer,
            Self::Refused => {
                matches!(
                    answer,
                    Answer::CasFailed { .. } | Answer::WrongVersion { .. } | Answer::NoKey
                )
            }
            // This was already checked before the Append.
            Self::Held(_) => false,
            Self::Empty => *answer == Answer::NoKey || text_in(answer) == Some(""),
            Self::NoneOf(others) => !others.contains(answer),
        }
    }
}

/// Moments for operations in an order that is known to be a linearization: each in the middle of
/// the time that the others leave to it.
pub(super) fn points(views: &[View<'_>], order: impl Iterator<Item = usize>) -> Vec<Point> {
    let mut earliest = 0;
    let mut points: Vec<Point> = order
        .map(|operation| {
            earliest = views[operation].call.max(earliest);
            Point { operation, at: earliest }
        })
        .collect();
    let mut latest = NEVER;
    for point in points.iter_mut().rev() {
        latest = latest.min(views[point.operation].end);
        if latest != NEVER {
            point.at += (latest - point.at) / 2;
        }
    }
    let mut last = 0;
    for point in &mut points {
        last = point.at.max(last);
        point.at = last;
    }
    points
}
