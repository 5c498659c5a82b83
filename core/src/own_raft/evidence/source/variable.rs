//! What a statement of the program can assign.

use crate::evidence::run::Names;

/// A traced variable of a server, or the response that it fills in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Variable {
    /// `currentTerm`.
    Term,
    /// `votedFor`.
    Vote,
    /// Whether it follows, asks for votes or leads.
    Role,
    /// `commitIndex`.
    Commit,
    /// `lastApplied`.
    Applied,
    /// `log`.
    Log,
    /// The index of the last entry in the snapshot.
    Base,
    /// `nextIndex`.
    Next,
    /// `matchIndex`.
    Match,
    /// The response to the request that it handles.
    Reply,
}

impl Variable {
    /// All of them, in order.
    pub const ALL: &[Self] = &[
        Self::Term,
        Self::Vote,
        Self::Role,
        Self::Commit,
        Self::Applied,
        Self::Log,
        Self::Base,
        Self::Next,
        Self::Match,
        Self::Reply,
    ];

    /// Its member in a trace, such as `term`.
    pub fn key(self) -> &'static str {
        match self {
            Self::Term => "term",
            Self::Vote => "vote",
            Self::Role => "role",
            Self::Commit => "commit",
            Self::Applied => "applied",
            Self::Log => "log",
            Self::Base => "base",
            Self::Next => "next",
            Self::Match => "match",
            Self::Reply => "reply",
        }
    }

    /// The one with this [key](Self::key).
    pub fn named(key: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|variable| variable.key() == key)
    }

    /// The program's name for it, or else that of the paper.
    pub fn name(self, names: &Names) -> &str {
        let (own, usual) = match self {
            Self::Term => (&*names.term, "currentTerm"),
            Self::Vote => (&*names.vote, "votedFor"),
            Self::Commit => (&*names.commit, "commitIndex"),
            Self::Applied => (&*names.applied, "lastApplied"),
            Self::Log => (&*names.log, "log"),
            Self::Base => ("", "lastIncludedIndex"),
            Self::Next => ("", "nextIndex"),
            Self::Match => ("", "matchIndex"),
            Self::Role | Self::Reply => ("", self.key()),
        };
        if own.is_empty() { usual } else { own }
    }
}
