//! Why a source file cannot join a run.

use crate::statement::Statement;
use kvraft_engine::sentence::{Fact, Sentence, Word};
use std::fmt::Display;

words! {
    /// The sentences about source files, for translations.
    SOURCE_WORDS:
    NO_PLACES "source-no-places" "`{name}` is not used: the trace names no source line."
    NOT_NAMED "source-not-named" "`{name}` is not used: the trace names source lines only in {files}."
    OTHER_TRACE "source-other-trace" "`{name}` is not used: it has the source of another trace."
    AMBIGUOUS "source-ambiguous" "`{name}` is not used: the trace names several files of this name, {files}."
    TOO_LARGE "source-too-large" "`{name}` is not used: a source file may have at most 4 MiB and 100,000 lines."
    NO_TEXT "source-no-text" "`{name}` is not used: it is no text."
    TOO_SHORT "source-too-short" "`{name}` is not the version that ran: the trace names line {line}, and this file ends before it."
    DIFFERS "source-differs" "`{name}` is not the version that ran: its line {line} differs from the one in the trace."
}

pub(crate) fn refusal(word: &'static Word, facts: &[(&'static str, &dyn Display)]) -> Statement {
    let facts = facts.iter().map(|(name, value)| (*name, Fact::name(value))).collect();
    Statement { code: word.code, sentence: Sentence::new(word.english, facts) }
}
