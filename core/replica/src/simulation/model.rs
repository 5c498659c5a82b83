//! A copy of the user's state machine outside any server, which takes calls as they are encoded.

use super::equality::same;
use super::failure::{Failure, FailureKind, contrasted, shown};
use super::panics::users;
use crate::guarded;
use crate::own::calls::excess;
use crate::state_machine::StateMachine;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::sync::Arc;

/// A state machine whose values can be compared and shown.
pub trait Testable:
    StateMachine<Command: Debug, Query: Debug, Output: Debug + PartialEq, Answer: Debug + PartialEq>
    + Debug
    + PartialEq
{
}

impl<M> Testable for M where
    M: StateMachine<
            Command: Debug,
            Query: Debug,
            Output: Debug + PartialEq,
            Answer: Debug + PartialEq,
        > + Debug
        + PartialEq
{
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Command(Arc<[u8]>),
    Query(Arc<[u8]>),
}

#[derive(PartialEq)]
pub enum Returned<M: Testable> {
    Output(M::Output),
    Answer(M::Answer),
}

impl<M: Testable> Debug for Returned<M> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Output(output) => output.fmt(f),
            Self::Answer(answer) => answer.fmt(f),
        }
    }
}

fn unencodable(what: &str) -> impl Fn(String) -> Failure {
    move |why| Failure::new(FailureKind::Unencodable, format!("{what} cannot be sent: {why}"))
}

pub fn encoded(what: &str, value: &impl Serialize) -> Result<Vec<u8>, Failure> {
    guarded::encode(value).and_then(|it| excess(&it).map_or(Ok(it), Err)).map_err(unencodable(what))
}

/// The bytes of a value that arrives unchanged, and the value as it arrives.
pub fn sent<T: Serialize + DeserializeOwned + Debug>(
    what: &str,
    value: &T,
    is_same: fn(&T, &T) -> bool,
) -> Result<(Vec<u8>, T), Failure> {
    let bytes = encoded(what, value)?;
    let arrived = guarded::decode(&bytes).map_err(unencodable(what))?;
    if is_same(value, &arrived) {
        return Ok((bytes, arrived));
    }
    let lines = contrasted(["sent", "received"], [value, &arrived]);
    Err(Failure::new(
        FailureKind::EncodingChangesValue,
        format!("{what} changes when it is encoded and decoded.{lines}"),
    ))
}

pub fn decoded<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Failure> {
    guarded::decode(bytes).map_err(unencodable("a value"))
}

impl Step {
    /// Returns the result as a client would receive it.
    pub fn take<M: Testable>(&self, machine: &mut M) -> Result<Returned<M>, Failure> {
        Ok(match self {
            Self::Command(bytes) => {
                let command = decoded(bytes)?;
                Returned::Output(
                    sent("an output", &users("apply", || machine.apply(command))?, same)?.1,
                )
            }
            Self::Query(bytes) => {
                let query = decoded(bytes)?;
                Returned::Answer(
                    sent("an answer", &users("query", || machine.query(query))?, same)?.1,
                )
            }
        })
    }

    pub fn spell<M: Testable>(&self) -> String {
        match self {
            Self::Command(bytes) => decoded::<M::Command>(bytes).map(|it| shown(&it)),
            Self::Query(bytes) => {
                decoded::<M::Query>(bytes).map(|it| format!("query {}", shown(&it)))
            }
        }
        .unwrap_or_else(|failure| failure.message)
    }
}

pub fn new<M: Testable>() -> Result<M, Failure> {
    users("default", M::default)
}

/// The state that a server would restore from a snapshot of this one.
pub fn restored<M: Testable>(machine: &M) -> Result<M, Failure> {
    let snapshot = users("snapshot", || machine.snapshot())?;
    let snapshot = guarded::encode(&snapshot).and_then(|bytes| guarded::decode(&bytes));
    let snapshot = snapshot.map_err(unencodable("a snapshot"))?;
    users("restore", || M::restore(snapshot))
}

/// Each step in words, with its result on a new state.
pub fn spell<M: Testable>(steps: &[Step]) -> Vec<String> {
    let mut machine = new::<M>().ok();
    let line = |step: &Step| match machine.as_mut().map(|machine| step.take(machine)) {
        Some(Ok(result)) => format!("{} → {}", step.spell::<M>(), shown(&result)),
        _ => step.spell::<M>(),
    };
    steps.iter().map(line).collect()
}
