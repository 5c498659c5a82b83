//! For each mistake, the lines of a step that are most likely to have it.

use super::words as why;
use crate::evidence::source::Variable::{self, Commit, Log, Match, Next, Reply, Role, Term, Vote};
use Pick::{
    Any, Call, Check, Entry, Exit, Fills, Guard, Helper, Inner, Lacks, NewTerm, Overwrite, Own,
    Persist, Seek, Unsaved, Value, Write, Writes, Written,
};
use kvraft_engine::sentence::Word;

/// A way to choose lines. A text has the [words](super::code::mentions) that they must be about.
#[derive(Clone, Copy)]
pub(super) enum Pick {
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

const TERM: &str = "term";
const SAME_TERM: &str = "term&==|term&!=";
const LAST_ENTRY: &str = "lastlog|uptodate|lastterm|lastindex|logterm|newer";
const HALF: &str = "/2|>>1|*2|2*|major|quorum|half";
const VOTED: &str = "votedfor|votefor|voted";
const GRANTED: &str = "grant";
const PREV_TERM: &str = "prev&term";
const CONFLICT: &str = "entr&term";
const LEADER: &str = "leader";
pub(super) const SNAPSHOT_INDEX: &str = "include&index|snapshot&index";

/// The codes of sentences and causes, the variable that they are about, and the picks in order.
pub(super) type Mistake = (&'static str, Variable, &'static [Pick]);

/// A response of an earlier term is taken for a current one.
pub(super) const OLD_RESPONSE: &[Pick] = &[Seek(SAME_TERM), Entry, Exit, Write];
/// A refusal is taken for a yes.
pub(super) const REFUSAL_COUNTED: &[Pick] = &[Check("grant|success"), Guard, Write, Guard];
/// The vote goes to a second candidate.
pub(super) const SECOND_VOTE: &[Pick] = &[Check(VOTED), Write, Guard];
/// A change is not persisted.
pub(super) const UNSAVED: &[Pick] = &[Unsaved, Persist, Call, Lacks(Reply, why::RELIES), Guard];
/// Nothing is known but that a write is wrong.
pub(super) const USUAL: &[Pick] = &[Write, Guard, Call, Guard];

const MISTAKES: &[Mistake] = &[
    ("term-went-back cause-any-term", Term, &[Check(TERM), Write, Call]),
    (
        "term-not-adopted response-term-ignored",
        Term,
        &[
            Lacks(Vote, why::NEEDS_TERM),
            Lacks(Role, why::NEEDS_TERM),
            Any("term&>|term&<"),
            Entry,
            Exit,
        ],
    ),
    ("old-request-accepted", Reply, &[Entry, Any("term&<|term&>="), Exit, Write]),
    ("term-hidden", Reply, &[Writes(Reply), Guard]),
    (
        "no-step-down",
        Role,
        &[Any("candidate|follower"), Lacks(Term, why::NEEDS_ROLE), Entry, Guard],
    ),
    (
        "leads-on cause-two-steps",
        Term,
        &[Lacks(Term, why::NEEDS_ROLE), Any("follower|leader"), Call, Guard],
    ),
    ("stale-candidate cause-log-compared", Reply, &[Check(LAST_ENTRY), Guard, Write]),
    (
        "vote-not-recorded cause-vote-not-stored",
        Reply,
        &[Overwrite, Lacks(Reply, why::NEEDS_VOTE), Guard, Writes(Vote)],
    ),
    (
        "own-vote-not-recorded",
        Term,
        &[Writes(Vote), Lacks(Term, why::NEEDS_VOTE), Lacks(Role, why::NEEDS_VOTE), Call],
    ),
    (
        "vote-changed cause-vote-cleared cause-heartbeat-clears cause-winner-clears \
         cause-step-down-clears",
        Vote,
        &[NewTerm, Write, Guard, Call],
    ),
    ("cause-vote-not-checked", Reply, SECOND_VOTE),
    ("vote-refused", Reply, &[Seek(LAST_ENTRY), Guard, Any(VOTED), Write]),
    ("vote-kept", Term, &[Lacks(Term, why::NEEDS_NO_VOTE), Guard, Call]),
    (
        "led-without-votes cause-half cause-miscounted cause-old-votes",
        Role,
        &[Check(HALF), Check(GRANTED), Check(SAME_TERM), Write],
    ),
    ("last-entry-misstated", Reply, &[Fills("last&term"), Fills("last&index"), Write]),
    ("prev-misstated", Reply, &[Fills(PREV_TERM), Fills("prev"), Write]),
    ("snapshot-misstated", Reply, &[Fills("include&term|snapshot&term"), Write]),
    ("cause-late-arguments", Reply, &[Seek(LEADER), Entry, Fills(TERM), Write]),
    ("appended-unelected", Log, &[Check(LEADER), Write, Guard]),
    (
        "success-without-match cause-no-prev-check",
        Reply,
        &[Check(PREV_TERM), Seek("len(&entr"), Seek("prev"), Write],
    ),
    ("success-beyond-log", Reply, &[Seek("len(&entr"), Check("prev"), Guard, Write]),
    (
        "success-without-storing success-with-other-entry cause-conflict-kept",
        Log,
        &[Written, Any(CONFLICT), Any("entr|conflict"), Write, Guard],
    ),
    ("refused-though-matching", Reply, &[Guard, Write, Guard]),
    ("cut-without-conflict cause-always-cut", Log, &[Helper, Write, Guard, Any(CONFLICT), Guard]),
    ("conflict-kept", Log, &[Write, Guard, Inner, Guard]),
    (
        "commit-unchecked commit-went-back cause-trusts-commit",
        Commit,
        &[Write, Writes(Commit), Value, Guard, Guard],
    ),
    ("commit-without-majority", Commit, &[Check(HALF), Any("match"), Value, Write, Guard]),
    (
        "old-term-counted cause-counts-old",
        Commit,
        &[Own("term&log|term&entr|term&index|term&("), Guard, Guard, Write],
    ),
    ("match-unproven cause-match-from-log", Match, &[Write, Value, Guard, Guard]),
    (
        "match-not-reset cause-match-kept",
        Next,
        &[Writes(Match), Lacks(Next, why::NEEDS_MATCH), Lacks(Role, why::NEEDS_MATCH), Call],
    ),
    ("old-response-used cause-old-response", Match, OLD_RESPONSE),
    (
        "answered-before-persist led-before-persist commit-before-persist cause-no-persist",
        Log,
        UNSAVED,
    ),
    ("snapshot-drops-suffix cause-suffix-dropped", Log, &[Write, Inner, Guard, Value]),
    ("snapshot-keeps-conflict", Log, &[Check(TERM), Write, Guard]),
    (
        "old-snapshot-installed cause-snapshot-cuts",
        Log,
        &[Check(SNAPSHOT_INDEX), Guard, Write, Guard],
    ),
    ("snapshot-sent-again", Reply, &[Write, Fills("nextindex")]),
];

/// The variable and the picks for the first of these codes that has any.
pub(super) fn picks_for(codes: &[&str]) -> (Option<Variable>, &'static [Pick]) {
    let row =
        |code: &&str| MISTAKES.iter().find(|(all, ..)| all.split(' ').any(|one| one == *code));
    codes
        .iter()
        .find_map(row)
        .map_or((None, USUAL), |(_, variable, picks)| (Some(*variable), picks))
}

#[cfg(test)]
mod tests {
    use super::MISTAKES;
    use crate::evidence::{CAUSES, FINDING_WORDS, STEP_WORDS};

    #[test]
    fn each_code_of_a_mistake_is_that_of_a_sentence_or_a_cause() {
        let titles = CAUSES.iter().map(|cause| &cause.title);
        let words = FINDING_WORDS.iter().chain(STEP_WORDS).copied().chain(titles);
        let known: Vec<_> = words.map(|word| word.code).collect();
        for code in MISTAKES.iter().flat_map(|(codes, ..)| codes.split(' ')) {
            assert!(known.contains(&code), "{code}");
        }
    }
}
