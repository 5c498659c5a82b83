//! The steps against Figures 2 and 13 of the paper. `judges/steps/` finds them.

use super::harm::Harm;
use super::kind::Kind;
use super::missing;
use super::picks::Pick::{
    Any, Call, Check, Entry, Exit, Fills, Guard, Helper, Inner, Lacks, NewTerm, Overwrite, Own,
    Seek, Value, Write, Writes, Written,
};
use super::picks::{
    CONFLICT, GRANTED, HALF, LAST_ENTRY, LEADER, OLD_RESPONSE, PREV_TERM, SAME_TERM,
    SNAPSHOT_INDEX, TERM, UNSAVED, VOTED,
};
use super::reach::Reach;
use super::rules;
use super::topic::Topic;
use crate::evidence::record::Rpc;
use crate::evidence::source::Variable::{Commit, Log, Match, Next, Reply, Role, Term, Vote};
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{
    CommittedImmutable, CommittedOnQuorum, DurablePromises, ElectionSafety, FollowersCatchUp,
    LeaderCompleteness, LeaderElected, LeaderKnowledge, LogMatching, MajorityElects, OneVote,
    QuietTerms, StateMachineSafety, StateOrder,
};

kinds! {
    // Terms.
    TERM_NOT_ADOPTED "term-not-adopted" "{server} handled a request of term {term} from {sender}, but stayed in term {own}."
        => Kind::step(rules::ADOPT, Topic::Term)
            .endangers(&[LeaderElected, OneVote, CommittedImmutable, LeaderCompleteness]).about(Term)
            .reach(Reach::Term).focus(Term)
            .lines(Term, &[Lacks(Vote, missing::NEEDS_TERM), Lacks(Role, missing::NEEDS_TERM), Any("term&>|term&<"), Entry, Exit]);
    RESPONSE_TERM_IGNORED "response-term-ignored" "{server} acted on a response of term {term} from {sender}, but stayed in term {own}."
        => Kind::step(rules::ADOPT, Topic::Term).endangers(&[LeaderElected, FollowersCatchUp]).about(Term).focus(Term)
            .lines(Term, &[Lacks(Vote, missing::NEEDS_TERM), Lacks(Role, missing::NEEDS_TERM), Any("term&>|term&<"), Entry, Exit]);
    OLD_REQUEST_ACCEPTED "old-request-accepted" "{server} was in term {own}, but accepted a request of term {term} from {sender}."
        => Kind::step(rules::OLD_TERM, Topic::Term)
            .endangers(&[OneVote, ElectionSafety, CommittedImmutable, LeaderCompleteness]).about(Reply)
            .reach(Reach::Term).focus(Term).lines(Reply, &[Entry, Any("term&<|term&>="), Exit, Write]);
    TERM_HIDDEN "term-hidden" "{server} was in term {own}, but its response to a request of term {term} said term {told}."
        => Kind::step(rules::TELL_TERM, Topic::Term).endangers(&[LeaderElected]).about(Reply).harm(Harm::Hint)
            .focus(Term).lines(Reply, &[Writes(Reply), Guard]);
    NO_STEP_DOWN "no-step-down" "{server} did not become a follower when it heard from {sender}, the leader of term {term}."
    LEADS_ON "leads-on" "{server} moved from term {own} to term {term}, and stayed leader."
        => Kind::step(rules::FOLLOW, Topic::Term).endangers(&[QuietTerms, MajorityElects, ElectionSafety]).about(Role)
            .harm(Harm::Hint).reach(Reach::Term)
            .lines(Role, &[Any("candidate|follower"), Lacks(Term, missing::NEEDS_ROLE), Entry, Guard])
            .lines_for(LEADS_ON, Term, &[Lacks(Term, missing::NEEDS_ROLE), Any("follower|leader"), Call, Guard]);

    // Votes.
    STALE_CANDIDATE "stale-candidate" "{server} voted for {candidate}, whose log is less up to date: it ends at index {index} in term {term}, and its own at index {last} in term {own}."
        => Kind::step(rules::UP_TO_DATE, Topic::Grant)
            .endangers(&[LeaderCompleteness, CommittedImmutable, StateMachineSafety]).within(Rpc::Vote).about(Reply)
            .reach(Reach::Election).lines(Reply, &[Check(LAST_ENTRY), Guard, Write]);
    VOTE_NOT_RECORDED "vote-not-recorded" "{server} granted its vote to {candidate} in term {term}, but `{name}` was {value} afterwards."
    OWN_VOTE_NOT_RECORDED "own-vote-not-recorded" "{server} asked for votes in term {term}, but `{name}` was {value}: it had not voted for itself."
        => Kind::step(rules::VOTED_FOR, Topic::VoteWrite).endangers(&[OneVote, ElectionSafety]).about(Vote)
            .reach(Reach::Vote).focus(Vote)
            .lines(Reply, &[Overwrite, Lacks(Reply, missing::NEEDS_VOTE), Guard, Writes(Vote)])
            .lines_for(OWN_VOTE_NOT_RECORDED, Term, &[Writes(Vote), Lacks(Term, missing::NEEDS_VOTE), Lacks(Role, missing::NEEDS_VOTE), Call]);
    VOTE_CHANGED "vote-changed" "{server} had voted for {candidate} in term {term}, and changed `{name}` to {value} in the same term."
        => Kind::step(rules::VOTED_FOR, Topic::VoteWrite).endangers(&[OneVote, ElectionSafety]).about(Vote)
            .reach(Reach::Vote).focus(Vote).lines(Vote, &[NewTerm, Write, Guard, Call]);
    VOTE_REFUSED "vote-refused" "{server} refused its vote to {candidate}, although it had not voted in term {term} and the log of {candidate} is up to date."
        => Kind::step(rules::GRANT, Topic::Grant).endangers(&[LeaderElected]).within(Rpc::Vote).about(Reply)
            .focus(Vote).lines(Reply, &[Seek(LAST_ENTRY), Guard, Any(VOTED), Write]);
    VOTE_KEPT "vote-kept" "{server} entered term {term} with `{name}` still {value} from an earlier term, and then refused its vote to {candidate}."
        => Kind::step(rules::VOTED_FOR, Topic::Term).endangers(&[LeaderElected]).about(Vote).focus(Vote)
            .lines(Term, &[Lacks(Term, missing::NEEDS_NO_VOTE), Guard, Call]);
    LED_WITHOUT_VOTES "led-without-votes" "{server} became leader of term {term} with {count} of the {needed} votes that it needed in that term."
        => Kind::step(rules::MAJORITY, Topic::Count).endangers(&[MajorityElects, ElectionSafety, LeaderCompleteness])
            .about(Role).reach(Reach::Election).focus(Vote)
            .lines(Role, &[Check(HALF), Check(GRANTED), Check(SAME_TERM), Write]);
    LAST_MISSTATED "last-entry-misstated" "{server} asked for votes with `lastLogIndex` {index} and `lastLogTerm` {term}, but its log ends at index {last} in term {own}."
        => Kind::step(rules::ARGUMENTS, Topic::Send).endangers(&[LeaderCompleteness, LeaderElected])
            .reach(Reach::Election).focus(Log).lines(Reply, &[Fills("last&term"), Fills("last&index"), Write]);

    // Logs.
    SUCCESS_WITHOUT_MATCH "success-without-match" "{server} answered success, but its entry at `prevLogIndex` {index} has term {own}, not {term}."
    SUCCESS_BEYOND_LOG "success-beyond-log" "{server} answered success, but has no entry at `prevLogIndex` {index}: its log ends at index {last}."
        => Kind::step(rules::PREV, Topic::Append)
            .endangers(&[LogMatching, CommittedImmutable, StateMachineSafety, LeaderKnowledge, CommittedOnQuorum])
            .within(Rpc::Append).about(Reply).reach(Reach::Confirmation)
            .lines(Reply, &[Check(PREV_TERM), Seek("len(&entr"), Seek("prev"), Write])
            .lines_for(SUCCESS_BEYOND_LOG, Reply, &[Seek("len(&entr"), Check("prev"), Guard, Write]);
    SUCCESS_WITHOUT_STORING "success-without-storing" "{server} answered success for the entries up to index {index}, but its log then ended at index {last}."
    SUCCESS_WITH_OTHER "success-with-other-entry" "{server} answered success for an entry of term {term} at index {index}, but kept its own entry of term {own} there."
        => Kind::step(rules::STORE, Topic::Append)
            .endangers(&[CommittedOnQuorum, LogMatching, CommittedImmutable, LeaderCompleteness, StateMachineSafety])
            .within(Rpc::Append).about(Log).reach(Reach::Confirmation)
            .lines(Log, &[Written, Any(CONFLICT), Any("entr|conflict"), Write, Guard]);
    REFUSED_MATCHING "refused-though-matching" "{server} refused an AppendEntries of its leader, although its entry at `prevLogIndex` {index} has term {term}, as in the request."
        => Kind::step(rules::PREV, Topic::Append).endangers(&[FollowersCatchUp]).within(Rpc::Append).about(Reply)
            .harm(Harm::Hint).lines(Reply, &[Guard, Write, Guard]);
    CUT_WITHOUT_CONFLICT "cut-without-conflict" "{server} removed the entry at index {index}, which it had from the leader of its current term."
    CUT_MATCHING "cut-matching" "{server} removed its entries from index {index} on, although its leader {sender} has the same entry of term {term} there."
    CUT_UNASKED "cut-unasked" "{server} removed its entries from index {index} on, while it handled no request of a leader."
        => Kind::step(rules::CONFLICT, Topic::Append)
            .endangers(&[CommittedImmutable, LeaderCompleteness, StateMachineSafety]).within(Rpc::Append).about(Log)
            .reach(Reach::Removal).lines(Log, &[Helper, Write, Guard, Any(CONFLICT), Guard]);
    CONFLICT_KEPT "conflict-kept" "{server} replaced its entry at index {index}, but kept the old entries after it, up to index {last}."
        => Kind::step(rules::CONFLICT, Topic::Append).endangers(&[LogMatching, StateMachineSafety])
            .within(Rpc::Append).about(Log).reach(Reach::Confirmation).lines(Log, &[Write, Guard, Inner, Guard]);
    APPENDED_UNELECTED "appended-unelected" "{server} accepted a command for index {index}, although it was not leader."
        => Kind::step(rules::LEADER_APPENDS, Topic::Start)
            .endangers(&[LogMatching, StateMachineSafety, CommittedImmutable]).about(Log).reach(Reach::Term)
            .focus(Term).lines(Log, &[Check(LEADER), Write, Guard]);
    PREV_MISSTATED "prev-misstated" "{server} sent `prevLogTerm` {term}, but its entry at `prevLogIndex` {index} has term {own}."
    BASE_MISSTATED "snapshot-misstated" "{server} sent a snapshot with `lastIncludedTerm` {term}, but the entry at index {index} has term {own}."
        => Kind::step(rules::ARGUMENTS, Topic::Send).endangers(&[FollowersCatchUp, LogMatching])
            .reach(Reach::Confirmation).lines(Reply, &[Fills(PREV_TERM), Fills("prev"), Write])
            .lines_for(BASE_MISSTATED, Reply, &[Fills("include&term|snapshot&term"), Write]);

    // Commits.
    COMMIT_UNCHECKED "commit-unchecked" "{server} moved its commit index to {index}, but the requests of term {term} had shown its log to match only up to index {checked}."
    COMMIT_UNMATCHED "commit-unmatched" "{server} moved its commit index to {index} before it had accepted any AppendEntries of term {term}."
    COMMIT_UNTOLD "commit-untold" "{server} moved its commit index to {index}, although it was not leader and no `leaderCommit` had been above {told}."
        => Kind::step(rules::FOLLOW_COMMIT, Topic::Commit)
            .endangers(&[StateMachineSafety, CommittedImmutable, StateOrder, CommittedOnQuorum]).within(Rpc::Append)
            .about(Commit).reach(Reach::FollowerCommit).lines(Commit, &[Write, Writes(Commit), Value, Guard, Guard]);
    COMMIT_BACK "commit-went-back" "{server} lowered its commit index from {before} to {index}."
        => Kind::step(rules::COMMIT_RISES, Topic::Commit).endangers(&[StateOrder]).about(Commit).focus(Commit)
            .lines(Commit, &[Write, Writes(Commit), Value, Guard, Guard]);
    COMMIT_WITHOUT_MAJORITY "commit-without-majority" "{server}, leader of term {term}, committed index {index} when it knew of {count} of the {needed} copies that it needed."
        => Kind::step(rules::COMMIT, Topic::Commit)
            .endangers(&[CommittedOnQuorum, LeaderCompleteness, CommittedImmutable, StateMachineSafety]).about(Commit)
            .reach(Reach::LeaderCommit).lines(Commit, &[Check(HALF), Any("match"), Value, Write, Guard]);
    OLD_TERM_COUNTED "old-term-counted" "{server}, leader of term {term}, committed index {index} by counting copies of an entry of term {old}."
        => Kind::step(rules::COMMIT, Topic::Commit)
            .endangers(&[CommittedOnQuorum, LeaderCompleteness, CommittedImmutable, StateMachineSafety]).about(Commit)
            .reach(Reach::LeaderCommit)
            .lines(Commit, &[Own("term&log|term&entr|term&index|term&("), Guard, Guard, Write]);

    // Responses.
    MATCH_UNPROVEN "match-unproven" "{server} set `matchIndex` of {peer} to {index}, but {peer} had confirmed only index {proven} in term {term}."
        => Kind::step(rules::MATCH, Topic::Response)
            .endangers(&[LeaderKnowledge, CommittedOnQuorum, LeaderCompleteness]).about(Match).reach(Reach::Match)
            .lines(Match, &[Write, Value, Guard, Guard]);
    MATCH_NOT_RESET "match-not-reset" "{server} began to lead term {term} with `matchIndex` of {peer} at {index}, not at 0."
        => Kind::step(rules::MATCH, Topic::Heartbeat)
            .endangers(&[LeaderKnowledge, CommittedOnQuorum, LeaderCompleteness]).about(Match).reach(Reach::Match)
            .lines(Next, &[Writes(Match), Lacks(Next, missing::NEEDS_MATCH), Lacks(Role, missing::NEEDS_MATCH), Call]);
    OLD_RESPONSE_USED "old-response-used" "{server}, leader of term {term}, changed `{name}` of {peer} from {before} to {index} on the response to a request of term {old}."
        => Kind::step(rules::RESPONSE, Topic::Response)
            .endangers(&[LeaderKnowledge, CommittedOnQuorum, FollowersCatchUp]).about(Next).reach(Reach::Match)
            .lines(Match, OLD_RESPONSE);

    // Disks.
    ENTRY_UNSAVED "answered-before-persist" "{server} changed its log at index {index}, and answered success without persisting that change."
    VOTE_UNSAVED "voted-before-persist" "{server} granted its vote to {candidate} in term {term} without persisting that vote."
    TERM_UNSAVED "acknowledged-in-unsaved-term" "{server} acknowledged entries in term {term} without persisting that term."
    NOT_IN_SAVE "answered-before-save" "{server} answered success for index {index}, but had not put that entry into `save.log`."
        => Kind::step(rules::PERSIST, Topic::Persist)
            .endangers(&[DurablePromises, OneVote, LeaderCompleteness, CommittedImmutable]).about(Log)
            .reach(Reach::Unsaved).lines(Log, UNSAVED);
    LED_UNSAVED "led-before-persist" "{server} acted as leader of term {term} before it had persisted that term and its own vote."
        => Kind::step(rules::PERSIST, Topic::Persist).endangers(&[DurablePromises, OneVote, ElectionSafety])
            .about(Vote).reach(Reach::Unsaved).lines(Log, UNSAVED);
    COMMIT_UNSAVED "commit-before-persist" "{server} counted its own copy of entry {index} for a commit before it had persisted it."
        => Kind::step(rules::PERSIST, Topic::Persist)
            .endangers(&[DurablePromises, LeaderCompleteness, CommittedImmutable, StateMachineSafety]).about(Log)
            .reach(Reach::Unsaved).lines(Log, UNSAVED);

    // Snapshots.
    SUFFIX_DROPPED "snapshot-drops-suffix" "{server} replaced its log up to index {base} by a snapshot that agrees with it, and also dropped the entries from {index} to {last}."
        => Kind::step(rules::KEEP_SUFFIX, Topic::Snapshot)
            .endangers(&[CommittedImmutable, LeaderCompleteness, StateMachineSafety]).about(Log).reach(Reach::Removal)
            .lines(Log, &[Write, Inner, Guard, Value]);
    SUFFIX_KEPT "snapshot-keeps-conflict" "{server} installed a snapshot that ends at index {base} in term {term}. Its own entry there had term {own}, but it kept the entries after it."
        => Kind::step(rules::DISCARD, Topic::Snapshot).endangers(&[LogMatching, StateMachineSafety])
            .within(Rpc::Snapshot).about(Log).reach(Reach::Confirmation).lines(Log, &[Check(TERM), Write, Guard]);
    OLD_SNAPSHOT_INSTALLED "old-snapshot-installed" "{server} went back to a snapshot that ends at index {base}, although it had committed index {index}."
        => Kind::step(rules::NEWER_SNAPSHOT, Topic::Snapshot).endangers(&[StateOrder, CommittedImmutable])
            .within(Rpc::Snapshot).about(Commit).reach(Reach::Snapshot)
            .lines(Log, &[Check(SNAPSHOT_INDEX), Guard, Write, Guard]);
    SNAPSHOT_SENT_AGAIN "snapshot-sent-again" "{server} sent the snapshot up to index {index} again, after {peer} had confirmed it {count} times in {wait} ms."
        => Kind::step(rules::AFTER_SNAPSHOT, Topic::Send).endangers(&[FollowersCatchUp]).about(Next)
            .lines(Reply, &[Write, Fills("nextindex")]);

    // Timers.
    TIMER_NOT_RESTARTED "timer-not-restarted" "{server} started an election only {wait} ms after it had said yes to a request of {sender}."
        => Kind::step(rules::TIMER, Topic::Timer).endangers(&[QuietTerms]).harm(Harm::Hint);
    TIMER_ON_REFUSAL "timer-on-refusal" "{server} waited {wait} ms for an election while it refused requests. Without a refusal, no server waited more than {longest} ms."
        => Kind::step(rules::TIMER, Topic::Timer).endangers(&[LeaderElected]).harm(Harm::Hint);
}
