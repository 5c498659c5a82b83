//! Stores in which a Get of a missing key returns "", like the lab until 2024, and what such an
//! answer says.

use super::history::{Key, NEVER, Saw, View};
use kvraft_engine::kv::{Answer, Command};

/// How a store answers a Get of a missing key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum MissingKey {
    /// Decided by the history: "" may mean a missing key if no client was told that a key does not
    /// exist.
    #[default]
    AsShown,
    /// With an answer of its own. "" is a value like any other.
    Told,
    /// With "", whatever the history shows.
    Empty,
}

impl MissingKey {
    /// Whether "" may mean a missing key in this history.
    pub(super) fn may_be_empty<'a>(self, mut history: impl Iterator<Item = View<'a>>) -> bool {
        match self {
            Self::AsShown => !history.any(|view| view.saw == Saw::Answer(&Answer::NoKey)),
            Self::Told => false,
            Self::Empty => true,
        }
    }
}

/// Changes the answers "" of a key so that they may mean a missing one. Returns whether there are
/// any.
pub(super) fn soften(key: &mut Key<'_>) -> bool {
    let writes_empty = |view: &View<'_>| match view.command {
        Command::Put { value, .. }
        | Command::PutAt { value, .. }
        | Command::Append { value, .. }
        | Command::Cas { new: value, .. } => value.is_empty(),
        Command::Get { .. } | Command::Delete { .. } | Command::OpenSession => false,
    };
    let is_written = key.views.iter().any(writes_empty);
    let (mut has_changed, created) = (false, created(&key.views));
    for view in &mut key.views {
        let is_get = matches!(view.command, Command::Get { .. });
        let found_no_key = is_get && view.saw == Saw::Answer(&Answer::NoKey);
        let is_value = is_written && created < view.call;
        let is_soft = view.found_empty() && !is_value || found_no_key && is_written;
        if !is_soft {
            continue;
        }
        // If no operation wrote "", the answer has only one meaning, which is faster to judge.
        view.saw = if is_get && !is_written { Saw::Answer(&Answer::NoKey) } else { Saw::Empty };
        has_changed = true;
    }
    has_changed
}

/// The time after which the key exists for ever: the first return of a Put, if nothing deletes it.
pub(super) fn created(views: &[View<'_>]) -> u64 {
    let mut time = NEVER;
    for view in views {
        match (view.command, view.saw) {
            (Command::Delete { .. }, _) => return NEVER,
            (Command::Put { .. }, Saw::Answer(Answer::Ok)) => time = time.min(view.end),
            _ => {}
        }
    }
    time
}

/// The answer in the form of a store that returns "" for a missing key.
pub(super) fn soft_answer(answer: Answer) -> Answer {
    if answer == Answer::NoKey { Answer::Value("".into()) } else { answer }
}
