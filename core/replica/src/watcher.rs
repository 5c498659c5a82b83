//! The hook through which a service shows each step of a server to others.

use crate::call::Trouble;
use crate::service::Service;
use kvraft_engine::raft::{Effect, Input, Server, WriteId};

/// A server between two steps.
pub struct View<'a, S: Service> {
    pub raft: &'a Server<S::Proposal>,
    /// The state after entry `raft.last_applied()`.
    pub data: &'a S::Data,
    pub durable: WriteId,
}

/// `kvraft_store::Watcher` describes these methods.
pub trait Watcher<S: Service>: Send {
    fn begin(&mut self, view: &View<'_, S>);

    fn step(
        &mut self,
        view: &View<'_, S>,
        inputs: &[Input<S::Proposal>],
        effects: &[Effect<S::Proposal>],
    );

    fn called(&mut self, ticket: u64, call: &S::Call);

    fn returned(&mut self, ticket: u64, result: &Result<S::Done, Trouble>);

    fn removed(&mut self);

    fn is_over(&self) -> bool;
}
