//! Those who watch a server. They see a call return after the step that has completed it.

use crate::service::Service;
use crate::watcher::{View, Watcher};
use crate::wire::Tell;
use kvraft_engine::raft::{Effect, Input};

#[derive(Default)]
pub struct Watchers<S: Service> {
    all: Vec<Box<dyn Watcher<S>>>,
    /// The results that they have not seen yet, with their tickets.
    results: Vec<(u64, Tell<S>)>,
}

impl<S: Service> Watchers<S> {
    pub fn are_there(&self) -> bool {
        !self.all.is_empty()
    }

    pub fn add(&mut self, mut watcher: Box<dyn Watcher<S>>, view: &View<'_, S>) {
        watcher.begin(view);
        self.all.push(watcher);
    }

    pub fn step(
        &mut self,
        view: &View<'_, S>,
        inputs: &[Input<S::Proposal>],
        effects: &[Effect<S::Proposal>],
    ) {
        for watcher in &mut self.all {
            watcher.step(view, inputs, effects);
        }
        self.show_results();
    }

    pub fn called(&mut self, ticket: u64, call: &S::Call) {
        for watcher in &mut self.all {
            watcher.called(ticket, call);
        }
    }

    pub fn returned(&mut self, ticket: u64, tell: &Tell<S>) {
        if self.are_there() {
            self.results.push((ticket, tell.clone()));
        }
    }

    pub fn removed(&mut self) {
        for watcher in &mut self.all {
            watcher.removed();
        }
    }

    pub fn end_turn(&mut self) {
        self.show_results();
        self.all.retain(|watcher| !watcher.is_over());
    }

    fn show_results(&mut self) {
        for (ticket, tell) in self.results.drain(..) {
            let result = tell.done();
            for watcher in &mut self.all {
                watcher.returned(ticket, &result);
            }
        }
    }
}
