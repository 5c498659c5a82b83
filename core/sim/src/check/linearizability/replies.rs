//! All replies that a read without a known reply may have had.

use super::alternatives::alternatives;
use super::budget::Budget;
use super::history::{Call, Saw, View, by_key};
use super::turns;
use kvraft_engine::kv::Answer;

/// The maximum number of replies. A read beside four Appends has 65.
const REPLIES_MAX: usize = 100;

/// The replies with which a history stays linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replies {
    /// In the order in which they were found.
    pub answers: Vec<Answer>,
    /// Whether the search has stopped at a limit, so that there may be more.
    pub is_cut: bool,
}

/// Each client makes one call after the other. The call at `read` must have returned.
pub(crate) fn possible_replies(history: &[Call], read: usize, steps: u64) -> Replies {
    let view = |(at, call): (usize, _)| {
        let call: &Call = call;
        let any_reply = View::new(&call.command, call.call, call.returned, Saw::NoneOf(&[]));
        if at == read { any_reply } else { View::of_any_store(call) }
    };
    let views = history.iter().enumerate().map(view).zip(turns::of(history));
    let keys = by_key(history.len(), views.map(|(view, turn)| View { turn, ..view }));
    let found = keys.iter().find_map(|key| {
        let at = key.places.binary_search(&read).ok()?;
        Some(alternatives(&key.views, at, REPLIES_MAX, &mut Budget::new(steps)))
    });
    let (answers, are_all) = found.unwrap_or_default();
    Replies { answers, is_cut: !are_all }
}

impl Replies {
    /// For a read that was not searched.
    pub(crate) const UNKNOWN: Self = Self { answers: Vec::new(), is_cut: true };
}
