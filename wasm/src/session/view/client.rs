//! A client and its calls.

use super::command::{AnswerView, CommandView};
use super::numbers::small;
use super::text::{VALUE_SHOWN, answer_within, command};
use kvraft_engine::types::Tick;
use kvraft_sim::sim::{Client, Operation, World};
use serde::Serialize;
use tsify::Tsify;

/// A client and its requests.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ClientView {
    pub id: u32,
    /// The server that its Clerk asks next: the leader, as far as it knows.
    pub target: u32,
    /// The current request, if any, with its number, its start and the number of attempts so far.
    pub request: Option<String>,
    pub number: u64,
    pub since: u64,
    pub attempts: u32,
    /// Commands that wait for the current one to finish.
    pub queued: u32,
    /// The client's last 50 operations, oldest first, as far as they are among the last 4096 of all
    /// clients.
    pub history: Vec<OperationView>,
    /// Ticks after which it gives up a call; none if it never does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub patience: Option<u64>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct OperationView {
    pub client: u32,
    pub number: u64,
    pub command: String,
    /// Tick of the call, and of the return; there is none while the call is under way.
    pub call: u64,
    pub returned: Option<u64>,
    /// `OK`, a value, `ErrNoKey`, `ErrTimeout`, …; empty while under way.
    pub result: String,
    pub outcome: OutcomeName,
    /// `command` as typed data. Every operation has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<CommandView>,
    /// `result` as typed data; none if the client has no answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<AnswerView>,
}

#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum OutcomeName {
    /// The call is under way.
    Pending,
    /// The store executed it (this includes ErrNoKey: a definite answer).
    Done,
    /// The Clerk gave up: the command may or may not have been executed.
    Unknown,
}

const OPERATIONS_SHOWN: usize = 50;

/// The number of latest operations among which a client's calls are searched. A client that has
/// been silent for longer shows none.
const OPERATIONS_SEARCHED: usize = 4096;

/// One client and its last calls.
pub fn client(world: &World, client: &Client, calls: usize) -> ClientView {
    let clerk = client.clerk();
    // Searches backwards and stops after a limit, because this is called many times a second.
    let latest = world.history().iter().rev().take(OPERATIONS_SEARCHED);
    let own = latest.filter(|operation| operation.client == clerk.id());
    let mut latest: Vec<&Operation> = own.take(calls.min(OPERATIONS_SHOWN)).collect();
    latest.reverse();
    ClientView {
        id: clerk.id().0,
        target: clerk.target().0,
        request: clerk.request().map(|request| command(&request.command)),
        number: clerk.last_number().0,
        since: call_of(world, client).map_or(0, |tick| tick.0),
        attempts: clerk.attempts(),
        queued: small(client.queue().len()),
        history: latest.into_iter().map(operation).collect(),
        patience: clerk.config().give_up_after,
    }
}

/// One call.
pub fn operation(operation: &Operation) -> OperationView {
    let (result, outcome) = result(operation, VALUE_SHOWN);
    OperationView {
        client: operation.client.0,
        number: operation.number.0,
        command: command(&operation.command),
        call: operation.call.0,
        returned: operation.returned.map(|tick| tick.0),
        result,
        outcome,
        request: Some((&operation.command).into()),
        answer: operation.answer.as_ref().map(AnswerView::from),
    }
}

/// How a call has ended. A value in the text is cut at `most` characters.
pub(crate) fn result(operation: &Operation, most: usize) -> (String, OutcomeName) {
    match (&operation.answer, operation.returned) {
        (Some(found), _) => (answer_within(found, most), OutcomeName::Done),
        (None, Some(_)) => ("ErrTimeout".to_owned(), OutcomeName::Unknown),
        (None, None) => (String::new(), OutcomeName::Pending),
    }
}

/// When the client made its current call.
pub(crate) fn call_of(world: &World, client: &Client) -> Option<Tick> {
    client.operation().and_then(|at| world.history().get(at)).map(|operation| operation.call)
}
