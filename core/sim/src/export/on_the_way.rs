//! A store of facts about messages on their way.

use crate::sim::MessageId;
use std::collections::VecDeque;

/// Facts about each message on its way. Message numbers only grow, so a list in their order is
/// enough.
#[derive(Debug)]
pub(super) struct OnTheWay<T> {
    list: VecDeque<(MessageId, T)>,
}

impl<T> OnTheWay<T> {
    pub(super) fn new() -> Self {
        Self { list: VecDeque::new() }
    }

    /// Adds a message. Its number must be higher than all others.
    pub(super) fn insert(&mut self, message: MessageId, known: T) {
        self.list.push_back((message, known));
    }

    pub(super) fn get(&self, message: MessageId) -> Option<&T> {
        self.position(message).map(|at| &self.list[at].1)
    }

    pub(super) fn remove(&mut self, message: MessageId) -> Option<T> {
        self.list.remove(self.position(message)?).map(|(_, known)| known)
    }

    fn position(&self, message: MessageId) -> Option<usize> {
        self.list.binary_search_by_key(&message, |(other, _)| *other).ok()
    }
}
