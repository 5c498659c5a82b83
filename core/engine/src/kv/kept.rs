//! An answer as a session keeps it. Every server keeps the answer to a Get in case of a retry, but
//! most never send it. So a long value that grows is kept in two parts, and joined only on demand.

use super::command::{Answer, Text};
use std::sync::{Arc, OnceLock};

/// The maximum bytes of a value that a snapshot keeps as the answer to a Get.
const READ_VALUE_MAX: usize = 256;

#[derive(Clone, Debug)]
pub(super) enum Kept {
    Whole(Answer),
    /// An [`Answer::Value`].
    Split(Arc<Split>),
}

#[derive(Debug)]
pub(super) struct Split {
    /// The beginning of the value, shared with earlier answers.
    head: Text,
    rest: Text,
    joined: OnceLock<Answer>,
}

impl Kept {
    /// The answer whose value is `head` followed by `rest`.
    pub(super) fn split(head: &Text, rest: &str) -> Self {
        Self::Split(Arc::new(Split {
            head: head.clone(),
            rest: rest.into(),
            joined: OnceLock::new(),
        }))
    }

    /// The answer as a snapshot has it. Only this is the same on all servers.
    pub(super) fn replicated(&self) -> &Answer {
        let value_bytes = match self {
            Self::Whole(Answer::Value(value)) => value.len(),
            Self::Whole(_) => 0,
            Self::Split(split) => split.head.len() + split.rest.len(),
        };
        if value_bytes > READ_VALUE_MAX { &Answer::Maybe } else { self.answer() }
    }

    #[inline]
    pub(super) fn answer(&self) -> &Answer {
        match self {
            Self::Whole(answer) => answer,
            Self::Split(split) => {
                let join = || Answer::Value((String::from(&*split.head) + &split.rest).into());
                split.joined.get_or_init(join)
            }
        }
    }
}

impl PartialEq for Kept {
    fn eq(&self, other: &Self) -> bool {
        self.replicated() == other.replicated()
    }
}

impl Eq for Kept {}
