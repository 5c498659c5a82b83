//! The kinds of documents, and the errors for texts that are none.

use crate::scenario::LinkError;
use kvraft_engine::sentence::{self, Fact, Facts, Sentence};
use std::fmt;

/// A recognised text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Document {
    /// A scenario or a recording, as JSON.
    Scenario(String),
    /// The text of a story, for [`story_file`](crate::scenario::story_file).
    Story(String),
    /// A challenge, as JSON.
    Challenge(String),
    /// The text of a lesson, which only the page can read.
    Lesson(String),
    /// A run in a link.
    Link {
        /// The part for [`Scenario::from_link`](crate::scenario::Scenario::from_link).
        run: String,
        /// The part that the page adds after the run, from `&` on: a moment, bookmarks. Often
        /// empty.
        page: String,
    },
    /// A scenario of the page, by name.
    Address {
        /// The name.
        scenario: String,
        /// The tick to show it at.
        at: Option<u64>,
    },
    /// A history of clients' calls, for [`history::Reader`](crate::history::Reader).
    History,
    /// A trace or a log of somebody's own Raft, for the debugger's `evidence::Reader`.
    Evidence,
}

/// Why a text cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unknown {
    /// It is empty.
    Empty,
    /// It is in another encoding, or an archive, a picture or the like.
    NotText,
    /// It begins with this word, which no known format does.
    Begins(String),
    /// It is an export for other tools, which cannot be opened here.
    Trace,
    /// It contains a link that cannot be opened.
    Link(LinkError),
    /// It contains this number of links, which do not all have the same run.
    Links(usize),
}

impl Unknown {
    /// The stable code of the error, for translations and programs.
    pub fn code(&self) -> &'static str {
        match self {
            Self::Empty => "file-empty",
            Self::NotText => "file-encoding",
            Self::Begins(_) => "not-a-run",
            Self::Trace => "file-trace",
            Self::Links(_) => "many-links",
            Self::Link(error) => error.code(),
        }
    }

    /// The message, with separate facts.
    pub fn into_sentence(self) -> Sentence {
        match self {
            Self::Link(error) => error.into_sentence(),
            Self::Empty | Self::NotText | Self::Begins(_) | Self::Trace | Self::Links(_) => {
                Sentence::new(self.template(), self.facts())
            }
        }
    }

    fn template(&self) -> &'static str {
        match self {
            Self::Empty => "The file is empty.",
            Self::NotText => {
                "The file is not UTF-8; save it as UTF-8. If it is an archive, unpack it first."
            }
            Self::Trace => {
                "This trace was exported for other tools. Open the run by its link or its scenario file."
            }
            Self::Links(_) => "The text has {count} links with different runs; open one at a time.",
            Self::Begins(_) | Self::Link(_) => {
                "This is neither a scenario file nor a link, and no trace, log or history. A scenario file begins with a brace; this one begins with `{found}`."
            }
        }
    }

    fn facts(&self) -> Facts {
        match self {
            Self::Links(count) => vec![("count", Fact::Number(*count as u64))],
            Self::Begins(found) => vec![("found", Fact::name(found))],
            Self::Empty | Self::NotText | Self::Trace | Self::Link(_) => Facts::new(),
        }
    }
}

impl fmt::Display for Unknown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Link(error) => error.fmt(f),
            Self::Empty | Self::NotText | Self::Begins(_) | Self::Trace | Self::Links(_) => {
                sentence::fill(self.template(), &self.facts(), f)
            }
        }
    }
}

impl std::error::Error for Unknown {}
