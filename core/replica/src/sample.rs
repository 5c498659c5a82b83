//! A small service for the tests of this crate.

use crate::call::Caller;
use crate::guarded::encode;
use crate::own::Own;
use crate::own::calls::{Call, Proposal};
use crate::state_machine::StateMachine;
use std::sync::Arc;

/// A list. Each call returns its length.
#[derive(Debug, Default, PartialEq)]
pub struct Texts(pub Vec<String>);

pub type Sample = Own<Texts, true>;

impl StateMachine for Texts {
    const NAME: &'static str = "texts";

    type Command = String;
    type Output = usize;
    type Query = ();
    type Answer = usize;
    /// With enough bytes for several chunks.
    type Snapshot = (String, Vec<String>);

    fn apply(&mut self, text: String) -> usize {
        self.0.push(text);
        self.0.len()
    }

    fn query(&self, (): ()) -> usize {
        self.0.len()
    }

    fn snapshot(&self) -> Self::Snapshot {
        ("-".repeat(4_200), self.0.clone())
    }

    fn restore((_, texts): Self::Snapshot) -> Self {
        Self(texts)
    }
}

pub fn call(text: &str, caller: Option<Caller>) -> Arc<Call> {
    Arc::new(Call::Command(caller, encode(&text).expect("it is a text")))
}

pub fn push(text: &str) -> Proposal {
    Proposal::Write(call(text, None))
}
