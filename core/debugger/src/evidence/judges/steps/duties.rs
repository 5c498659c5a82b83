//! What Figures 2 and 13 ask of each step.

use super::words as w;
use crate::evidence::judges::words as look;
use crate::evidence::record::Rpc;
use crate::evidence::source::Variable;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{
    self, CommittedImmutable, CommittedOnQuorum, DurablePromises, ElectionSafety, FollowersCatchUp,
    LeaderCompleteness, LeaderElected, LeaderKnowledge, LogMatching, MajorityElects, OneVote,
    QuietTerms, StateMachineSafety, StateOrder,
};

/// One thing that a step of a server must do, or must not do.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Duty {
    /// Its stable code, which is that of its first sentence.
    pub code: &'static str,
    /// The rule of Figure 2 or 13.
    pub rule: &'static Word,
    /// The request whose handler has this duty; none if it is not that of one handler.
    pub handler: Option<Rpc>,
    /// The promises that depend on it, the nearest first.
    pub endangers: &'static [Property],
    /// Whether a trace can only suggest that it is not met. It is then told only in a failed run.
    pub is_hint: bool,
    /// The ways in which it is not met.
    pub(super) sentences: &'static [&'static Word],
    pub(super) look: &'static Word,
    /// The variable that usually shows it.
    pub(super) variable: Option<Variable>,
}

impl Duty {
    /// The duty that a sentence with this code is about.
    pub fn of(code: &str) -> Option<&'static Self> {
        DUTIES.iter().copied().find(|duty| duty.sentences.iter().any(|word| word.code == code))
    }

    const fn new(
        sentences: &'static [&'static Word],
        rule: &'static Word,
        look: &'static Word,
        endangers: &'static [Property],
    ) -> Self {
        let (code, handler, variable) = (sentences[0].code, None, None);
        Self { code, rule, handler, endangers, is_hint: false, sentences, look, variable }
    }

    const fn within(self, handler: Rpc) -> Self {
        Self { handler: Some(handler), ..self }
    }

    const fn about(self, variable: Variable) -> Self {
        Self { variable: Some(variable), ..self }
    }

    const fn hint(self) -> Self {
        Self { is_hint: true, ..self }
    }
}

macro_rules! duties {
    ($($name:ident [$($sentence:ident)+] $rule:ident $look:ident [$($promise:ident)+]
        $(.$with:ident($($value:expr)?))*;)*) => {
        $(pub(crate) const $name: &Duty =
            &Duty::new(&[$(w::$sentence),+], w::$rule, look::$look, &[$($promise),+])
                $(.$with($($value)?))*;)*

        /// All duties.
        pub const DUTIES: &[&Duty] = &[$($name),*];
    };
}

duties! {
    TERM_NOT_ADOPTED [TERM_NOT_ADOPTED] RULE_ADOPT LOOK_TERM
        [LeaderElected OneVote CommittedImmutable LeaderCompleteness].about(Variable::Term);
    RESPONSE_TERM_IGNORED [RESPONSE_TERM_IGNORED] RULE_ADOPT LOOK_TERM
        [LeaderElected FollowersCatchUp].about(Variable::Term);
    OLD_REQUEST_ACCEPTED [OLD_REQUEST_ACCEPTED] RULE_OLD_TERM LOOK_TERM
        [OneVote ElectionSafety CommittedImmutable LeaderCompleteness].about(Variable::Reply);
    TERM_HIDDEN [TERM_HIDDEN] RULE_TELL_TERM LOOK_TERM
        [LeaderElected].about(Variable::Reply).hint();
    NO_STEP_DOWN [NO_STEP_DOWN LEADS_ON] RULE_FOLLOW LOOK_TERM
        [QuietTerms MajorityElects ElectionSafety].about(Variable::Role).hint();

    STALE_CANDIDATE [STALE_CANDIDATE] RULE_UP_TO_DATE LOOK_GRANT
        [LeaderCompleteness CommittedImmutable StateMachineSafety]
        .within(Rpc::Vote).about(Variable::Reply);
    VOTE_NOT_RECORDED [VOTE_NOT_RECORDED OWN_VOTE_NOT_RECORDED] RULE_VOTED_FOR LOOK_VOTE_WRITE
        [OneVote ElectionSafety].about(Variable::Vote);
    VOTE_CHANGED [VOTE_CHANGED] RULE_VOTED_FOR LOOK_VOTE_WRITE
        [OneVote ElectionSafety].about(Variable::Vote);
    VOTE_REFUSED [VOTE_REFUSED] RULE_GRANT LOOK_GRANT
        [LeaderElected].within(Rpc::Vote).about(Variable::Reply);
    VOTE_KEPT [VOTE_KEPT] RULE_VOTED_FOR LOOK_TERM [LeaderElected].about(Variable::Vote);
    LED_WITHOUT_VOTES [LED_WITHOUT_VOTES] RULE_MAJORITY LOOK_COUNT
        [MajorityElects ElectionSafety LeaderCompleteness].about(Variable::Role);
    LAST_MISSTATED [LAST_MISSTATED] RULE_ARGUMENTS LOOK_SEND [LeaderCompleteness LeaderElected];

    SUCCESS_WITHOUT_MATCH [SUCCESS_WITHOUT_MATCH SUCCESS_BEYOND_LOG] RULE_PREV LOOK_APPEND
        [LogMatching CommittedImmutable StateMachineSafety LeaderKnowledge CommittedOnQuorum]
        .within(Rpc::Append).about(Variable::Reply);
    SUCCESS_WITHOUT_STORING [SUCCESS_WITHOUT_STORING SUCCESS_WITH_OTHER] RULE_STORE LOOK_APPEND
        [CommittedOnQuorum LogMatching CommittedImmutable LeaderCompleteness StateMachineSafety]
        .within(Rpc::Append).about(Variable::Log);
    REFUSED_MATCHING [REFUSED_MATCHING] RULE_PREV LOOK_APPEND
        [FollowersCatchUp].within(Rpc::Append).about(Variable::Reply).hint();
    CUT_WITHOUT_CONFLICT [CUT_WITHOUT_CONFLICT CUT_MATCHING CUT_UNASKED] RULE_CONFLICT LOOK_APPEND
        [CommittedImmutable LeaderCompleteness StateMachineSafety]
        .within(Rpc::Append).about(Variable::Log);
    CONFLICT_KEPT [CONFLICT_KEPT] RULE_CONFLICT LOOK_APPEND
        [LogMatching StateMachineSafety].within(Rpc::Append).about(Variable::Log);
    APPENDED_UNELECTED [APPENDED_UNELECTED] RULE_LEADER_APPENDS LOOK_START
        [LogMatching StateMachineSafety CommittedImmutable].about(Variable::Log);
    PREV_MISSTATED [PREV_MISSTATED BASE_MISSTATED] RULE_ARGUMENTS LOOK_SEND
        [FollowersCatchUp LogMatching];

    COMMIT_UNCHECKED [COMMIT_UNCHECKED COMMIT_UNMATCHED COMMIT_UNTOLD] RULE_FOLLOW_COMMIT LOOK_COMMIT
        [StateMachineSafety CommittedImmutable StateOrder CommittedOnQuorum]
        .within(Rpc::Append).about(Variable::Commit);
    COMMIT_BACK [COMMIT_BACK] RULE_COMMIT_RISES LOOK_COMMIT [StateOrder].about(Variable::Commit);
    COMMIT_WITHOUT_MAJORITY [COMMIT_WITHOUT_MAJORITY] RULE_COMMIT LOOK_COMMIT
        [CommittedOnQuorum LeaderCompleteness CommittedImmutable StateMachineSafety]
        .about(Variable::Commit);
    OLD_TERM_COUNTED [OLD_TERM_COUNTED] RULE_COMMIT LOOK_COMMIT
        [CommittedOnQuorum LeaderCompleteness CommittedImmutable StateMachineSafety]
        .about(Variable::Commit);

    MATCH_UNPROVEN [MATCH_UNPROVEN] RULE_MATCH LOOK_RESPONSE
        [LeaderKnowledge CommittedOnQuorum LeaderCompleteness].about(Variable::Match);
    MATCH_NOT_RESET [MATCH_NOT_RESET] RULE_MATCH LOOK_HEARTBEAT
        [LeaderKnowledge CommittedOnQuorum LeaderCompleteness].about(Variable::Match);
    OLD_RESPONSE_USED [OLD_RESPONSE_USED] RULE_RESPONSE LOOK_RESPONSE
        [LeaderKnowledge CommittedOnQuorum FollowersCatchUp].about(Variable::Next);

    ANSWER_UNSAVED [ENTRY_UNSAVED VOTE_UNSAVED TERM_UNSAVED NOT_IN_SAVE] RULE_PERSIST LOOK_PERSIST
        [DurablePromises OneVote LeaderCompleteness CommittedImmutable].about(Variable::Log);
    LED_UNSAVED [LED_UNSAVED] RULE_PERSIST LOOK_PERSIST
        [DurablePromises OneVote ElectionSafety].about(Variable::Vote);
    COMMIT_UNSAVED [COMMIT_UNSAVED] RULE_PERSIST LOOK_PERSIST
        [DurablePromises LeaderCompleteness CommittedImmutable StateMachineSafety]
        .about(Variable::Log);

    SUFFIX_DROPPED [SUFFIX_DROPPED] RULE_KEEP_SUFFIX LOOK_SNAPSHOT
        [CommittedImmutable LeaderCompleteness StateMachineSafety].about(Variable::Log);
    SUFFIX_KEPT [SUFFIX_KEPT] RULE_DISCARD LOOK_SNAPSHOT
        [LogMatching StateMachineSafety].within(Rpc::Snapshot).about(Variable::Log);
    OLD_SNAPSHOT_INSTALLED [OLD_SNAPSHOT_INSTALLED] RULE_NEWER_SNAPSHOT LOOK_SNAPSHOT
        [StateOrder CommittedImmutable].within(Rpc::Snapshot).about(Variable::Commit);
    SNAPSHOT_SENT_AGAIN [SNAPSHOT_SENT_AGAIN] RULE_AFTER_SNAPSHOT LOOK_SEND
        [FollowersCatchUp].about(Variable::Next);

    TIMER_NOT_RESTARTED [TIMER_NOT_RESTARTED] RULE_TIMER LOOK_TIMER [QuietTerms].hint();
    TIMER_ON_REFUSAL [TIMER_ON_REFUSAL] RULE_TIMER LOOK_TIMER [LeaderElected].hint();
}
