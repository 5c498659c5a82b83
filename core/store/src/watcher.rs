//! The hook through which others see each step of a server.

use crate::call::{Call, Done, Trouble};
use crate::machine::place;
use crate::proposal::Proposal;
use crate::service::KeyValue;
use kvraft_engine::kv::Store;
use kvraft_engine::raft::{Effect, Input, Server, WriteId};
use kvraft_replica::watcher as replica;
use std::sync::Arc;

/// A server between two steps.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct View<'a> {
    /// Its Raft.
    pub raft: &'a Server<Proposal>,
    /// Its keys after entry `raft.last_applied()`, each in one of these stores. Cloning the list
    /// is cheap, and keeps this state.
    pub stores: &'a [Arc<Store>],
    /// The last write that is durable.
    pub durable: WriteId,
}

impl<'a> View<'a> {
    #[doc(hidden)]
    pub fn new(raft: &'a Server<Proposal>, stores: &'a [Arc<Store>], durable: WriteId) -> Self {
        Self { raft, stores, durable }
    }

    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&'a str> {
        self.stores.get(place(key, self.stores.len()))?.get(key)
    }
}

/// Sees what a server does. Its methods run between the server's steps, so they must not block.
/// A server without watchers copies nothing for them.
pub trait Watcher: Send {
    /// The first thing it sees: the server as it is now.
    fn begin(&mut self, _view: View<'_>) {}

    /// The server took a step, and is now as in `view`. None of its messages has left yet; a
    /// message leaves once the write that it names is [`Input::Persisted`]. There is one input,
    /// except that proposals which arrive together are one step.
    fn step(&mut self, view: View<'_>, inputs: &[Input<Proposal>], effects: &[Effect<Proposal>]);

    /// A client has made a call at this server. Each call has another ticket.
    fn called(&mut self, _ticket: u64, _call: &Call) {}

    /// A call returns to its client. It may have been made before this watcher began.
    fn returned(&mut self, _ticket: u64, _result: &Result<Done, Trouble>) {}

    /// The server stops, because it was removed from the cluster.
    fn removed(&mut self) {}

    /// Whether it has seen enough. It is then dropped.
    fn is_over(&self) -> bool {
        false
    }
}

pub(crate) fn adapted(watcher: Box<dyn Watcher>) -> Box<dyn replica::Watcher<KeyValue>> {
    Box::new(Adapted(watcher))
}

struct Adapted(Box<dyn Watcher>);

impl replica::Watcher<KeyValue> for Adapted {
    fn begin(&mut self, view: &replica::View<'_, KeyValue>) {
        self.0.begin(View::new(view.raft, &view.data.stores, view.durable));
    }

    fn step(
        &mut self,
        view: &replica::View<'_, KeyValue>,
        inputs: &[Input<Proposal>],
        effects: &[Effect<Proposal>],
    ) {
        self.0.step(View::new(view.raft, &view.data.stores, view.durable), inputs, effects);
    }

    fn called(&mut self, ticket: u64, call: &Call) {
        self.0.called(ticket, call);
    }

    fn returned(&mut self, ticket: u64, result: &Result<Done, Trouble>) {
        self.0.returned(ticket, result);
    }

    fn removed(&mut self) {
        self.0.removed();
    }

    fn is_over(&self) -> bool {
        self.0.is_over()
    }
}
