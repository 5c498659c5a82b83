//! The ways to choose the lines of a step that are most likely to have a mistake.

use super::missing;
use crate::evidence::source::Variable::{self, Reply};
use Pick::{Call, Check, Entry, Exit, Guard, Lacks, Persist, Seek, Unsaved, Write};
use kvraft_engine::sentence::Word;

/// A way to choose lines. A text has the words that they must be about, as in `a&b|c`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pick {
    /// The statement that wrote the variable; the call, if that is in a helper of many callers.
    Write,
    /// The same, but nothing if the variable was not written.
    Written,
    /// That statement in the helper.
    Inner,
    /// The statements that wrote this variable, the last first.
    Writes(Variable),
    /// The write, if it undoes the storing of the vote.
    Overwrite,
    /// The call that has led to the write.
    Call,
    /// The lines that computed the value.
    Value,
    /// The nearest condition that has let the step through, and is not chosen yet.
    Guard,
    /// The lines that have decided that condition in a function of their own.
    Helper,
    /// The conditions on the way to the write that are about these words.
    Seek(&'static str),
    /// The same, or else the nearest condition as the place where they are missing.
    Check(&'static str),
    /// The same as `Seek`, but only in the function of the write.
    Own(&'static str),
    /// Any condition that ran and is about these words.
    Any(&'static str),
    /// If the write is part of entering a term: the comparison of terms, and the call.
    NewTerm,
    /// The first condition of the section, as the place where a check belongs.
    Entry,
    /// The first exit of the section that is not chosen yet.
    Exit,
    /// The write of this variable, as the place where something is missing.
    Lacks(Variable, &'static Word),
    /// The place where a persist belongs.
    Unsaved,
    /// A persist that ran too early, or in a goroutine.
    Persist,
    /// The assignments to names with these words, in the function of a request and in its callers.
    Fills(&'static str),
}

pub(super) const TERM: &str = "term";
pub(super) const SAME_TERM: &str = "term&==|term&!=";
pub(super) const LAST_ENTRY: &str = "lastlog|uptodate|lastterm|lastindex|logterm|newer";
pub(super) const HALF: &str = "/2|>>1|*2|2*|major|quorum|half";
pub(super) const VOTED: &str = "votedfor|votefor|voted";
pub(super) const GRANTED: &str = "grant";
pub(super) const PREV_TERM: &str = "prev&term";
pub(super) const CONFLICT: &str = "entr&term";
pub(super) const LEADER: &str = "leader";
pub(crate) const SNAPSHOT_INDEX: &str = "include&index|snapshot&index";

/// The variable that a mistake is about, and its picks in order.
pub(crate) type Lines = (Variable, &'static [Pick]);

/// A response of an earlier term is taken for a current one.
pub(crate) const OLD_RESPONSE: &[Pick] = &[Seek(SAME_TERM), Entry, Exit, Write];
/// A refusal is taken for a yes.
pub(crate) const REFUSAL_COUNTED: &[Pick] = &[Check("grant|success"), Guard, Write, Guard];
/// The vote goes to a second candidate.
pub(crate) const SECOND_VOTE: &[Pick] = &[Check(VOTED), Write, Guard];
/// A change is not persisted.
pub(crate) const UNSAVED: &[Pick] = &[Unsaved, Persist, Call, Lacks(Reply, missing::RELIES), Guard];
/// Nothing is known but that a write is wrong.
pub(crate) const USUAL: &[Pick] = &[Write, Guard, Call, Guard];
