//! The sentences of wrong steps, and the rules that they break.

use kvraft_engine::sentence::Word;

words! {
    /// The sentences of wrong steps and of their rules, for translations.
    STEP_WORDS:

    // Terms.
    TERM_NOT_ADOPTED "term-not-adopted" "{server} handled a request of term {term} from {sender}, but stayed in term {own}."
    RESPONSE_TERM_IGNORED "response-term-ignored" "{server} acted on a response of term {term} from {sender}, but stayed in term {own}."
    OLD_REQUEST_ACCEPTED "old-request-accepted" "{server} was in term {own}, but accepted a request of term {term} from {sender}."
    TERM_HIDDEN "term-hidden" "{server} was in term {own}, but its response to a request of term {term} said term {told}."
    NO_STEP_DOWN "no-step-down" "{server} did not become a follower when it heard from {sender}, the leader of term {term}."
    LEADS_ON "leads-on" "{server} moved from term {own} to term {term}, and stayed leader."

    // Votes.
    STALE_CANDIDATE "stale-candidate" "{server} voted for {candidate}, whose log is less up to date: it ends at index {index} in term {term}, and its own at index {last} in term {own}."
    VOTE_NOT_RECORDED "vote-not-recorded" "{server} granted its vote to {candidate} in term {term}, but `{name}` was {value} afterwards."
    OWN_VOTE_NOT_RECORDED "own-vote-not-recorded" "{server} asked for votes in term {term}, but `{name}` was {value}: it had not voted for itself."
    VOTE_CHANGED "vote-changed" "{server} had voted for {candidate} in term {term}, and changed `{name}` to {value} in the same term."
    VOTE_REFUSED "vote-refused" "{server} refused its vote to {candidate}, although it had not voted in term {term} and the log of {candidate} is up to date."
    VOTE_KEPT "vote-kept" "{server} entered term {term} with `{name}` still {value} from an earlier term, and then refused its vote to {candidate}."
    LED_WITHOUT_VOTES "led-without-votes" "{server} became leader of term {term} with {count} of the {needed} votes that it needed in that term."
    LAST_MISSTATED "last-entry-misstated" "{server} asked for votes with `lastLogIndex` {index} and `lastLogTerm` {term}, but its log ends at index {last} in term {own}."

    // Logs.
    SUCCESS_WITHOUT_MATCH "success-without-match" "{server} answered success, but its entry at `prevLogIndex` {index} has term {own}, not {term}."
    SUCCESS_BEYOND_LOG "success-beyond-log" "{server} answered success, but has no entry at `prevLogIndex` {index}: its log ends at index {last}."
    SUCCESS_WITHOUT_STORING "success-without-storing" "{server} answered success for the entries up to index {index}, but its log then ended at index {last}."
    SUCCESS_WITH_OTHER "success-with-other-entry" "{server} answered success for an entry of term {term} at index {index}, but kept its own entry of term {own} there."
    REFUSED_MATCHING "refused-though-matching" "{server} refused an AppendEntries of its leader, although its entry at `prevLogIndex` {index} has term {term}, as in the request."
    CUT_WITHOUT_CONFLICT "cut-without-conflict" "{server} removed the entry at index {index}, which it had from the leader of its current term."
    CUT_MATCHING "cut-matching" "{server} removed its entries from index {index} on, although its leader {sender} has the same entry of term {term} there."
    CUT_UNASKED "cut-unasked" "{server} removed its entries from index {index} on, while it handled no request of a leader."
    CONFLICT_KEPT "conflict-kept" "{server} replaced its entry at index {index}, but kept the old entries after it, up to index {last}."
    APPENDED_UNELECTED "appended-unelected" "{server} accepted a command for index {index}, although it was not leader."
    PREV_MISSTATED "prev-misstated" "{server} sent `prevLogTerm` {term}, but its entry at `prevLogIndex` {index} has term {own}."
    BASE_MISSTATED "snapshot-misstated" "{server} sent a snapshot with `lastIncludedTerm` {term}, but the entry at index {index} has term {own}."

    // Commits.
    COMMIT_UNCHECKED "commit-unchecked" "{server} moved its commit index to {index}, but the requests of term {term} had shown its log to match only up to index {checked}."
    COMMIT_UNMATCHED "commit-unmatched" "{server} moved its commit index to {index} before it had accepted any AppendEntries of term {term}."
    COMMIT_UNTOLD "commit-untold" "{server} moved its commit index to {index}, although it was not leader and no `leaderCommit` had been above {told}."
    COMMIT_BACK "commit-went-back" "{server} lowered its commit index from {before} to {index}."
    COMMIT_WITHOUT_MAJORITY "commit-without-majority" "{server}, leader of term {term}, committed index {index} when it knew of {count} of the {needed} copies that it needed."
    OLD_TERM_COUNTED "old-term-counted" "{server}, leader of term {term}, committed index {index} by counting copies of an entry of term {old}."

    // Responses.
    MATCH_UNPROVEN "match-unproven" "{server} set `matchIndex` of {peer} to {index}, but {peer} had confirmed only index {proven} in term {term}."
    MATCH_NOT_RESET "match-not-reset" "{server} began to lead term {term} with `matchIndex` of {peer} at {index}, not at 0."
    OLD_RESPONSE_USED "old-response-used" "{server}, leader of term {term}, changed `{name}` of {peer} from {before} to {index} on the response to a request of term {old}."

    // Disks.
    ENTRY_UNSAVED "answered-before-persist" "{server} changed its log at index {index}, and answered success without persisting that change."
    VOTE_UNSAVED "voted-before-persist" "{server} granted its vote to {candidate} in term {term} without persisting that vote."
    TERM_UNSAVED "acknowledged-in-unsaved-term" "{server} acknowledged entries in term {term} without persisting that term."
    NOT_IN_SAVE "answered-before-save" "{server} answered success for index {index}, but had not put that entry into `save.log`."
    LED_UNSAVED "led-before-persist" "{server} acted as leader of term {term} before it had persisted that term and its own vote."
    COMMIT_UNSAVED "commit-before-persist" "{server} counted its own copy of entry {index} for a commit before it had persisted it."

    // Snapshots.
    SUFFIX_DROPPED "snapshot-drops-suffix" "{server} replaced its log up to index {base} by a snapshot that agrees with it, and also dropped the entries from {index} to {last}."
    SUFFIX_KEPT "snapshot-keeps-conflict" "{server} installed a snapshot that ends at index {base} in term {term}. Its own entry there had term {own}, but it kept the entries after it."
    OLD_SNAPSHOT_INSTALLED "old-snapshot-installed" "{server} went back to a snapshot that ends at index {base}, although it had committed index {index}."
    SNAPSHOT_SENT_AGAIN "snapshot-sent-again" "{server} sent the snapshot up to index {index} again, after {peer} had confirmed it {count} times in {wait} ms."

    // Timers.
    TIMER_NOT_RESTARTED "timer-not-restarted" "{server} started an election only {wait} ms after it had said yes to a request of {sender}."
    TIMER_ON_REFUSAL "timer-on-refusal" "{server} waited {wait} ms for an election while it refused requests. Without a refusal, no server waited more than {longest} ms."

    // The rules of Figures 2 and 13.
    RULE_ADOPT "duty-adopt" "A server that sees a higher term in a request or a response adopts it and becomes a follower (Figure 2, all servers)."
    RULE_OLD_TERM "duty-old-term" "A server refuses a request whose term is below its own (Figures 2 and 13, step 1 of each handler)."
    RULE_TELL_TERM "duty-tell-term" "A response carries `currentTerm`, so that its receiver can update itself (Figure 2, results)."
    RULE_FOLLOW "duty-follow" "A server becomes a follower when it sees a higher term, or the leader of its own term (Figure 2, all servers and candidates)."
    RULE_UP_TO_DATE "duty-up-to-date" "A server votes only for a log that is at least as up to date as its own: the later last term wins, then the longer log (Figure 2, RequestVote, step 2; §5.4.1)."
    RULE_VOTED_FOR "duty-voted-for" "`votedFor` is the candidate that got this server's vote in the current term. Only a new term clears it (Figure 2, state)."
    RULE_GRANT "duty-grant" "A server that has not voted in this term grants its vote to a candidate whose log is up to date (Figure 2, RequestVote, step 2)."
    RULE_MAJORITY "duty-majority" "A candidate becomes leader when a majority has voted for it in its current term (Figure 2, candidates)."
    RULE_ARGUMENTS "duty-arguments" "A request names an entry of the sender's log by its index and by the term of that entry (Figures 2 and 13, arguments)."
    RULE_PREV "duty-prev" "A server refuses an AppendEntries of its leader exactly if it has no entry of term `prevLogTerm` at `prevLogIndex` (Figure 2, AppendEntries, step 2)."
    RULE_CONFLICT "duty-conflict" "A server deletes an entry only if it conflicts with a new one, and then also all entries after it (Figure 2, AppendEntries, step 3)."
    RULE_STORE "duty-store" "A server replaces conflicting entries, and appends those that it does not have yet (Figure 2, AppendEntries, steps 3 and 4)."
    RULE_LEADER_APPENDS "duty-leader-appends" "Only a leader appends the command of a client to its log (Figure 2, leaders)."
    RULE_FOLLOW_COMMIT "duty-follow-commit" "A follower commits up to `leaderCommit`, but not beyond the last entry of a request that it accepts (Figure 2, AppendEntries, step 5)."
    RULE_COMMIT_RISES "duty-commit-rises" "`commitIndex` never decreases (Figure 2, state)."
    RULE_COMMIT "duty-commit" "A leader commits index N when a majority has it and the entry at N is of its current term (Figure 2, leaders; §5.4.2)."
    RULE_MATCH "duty-match" "`matchIndex` starts at 0 after each election, and is the highest index known to be on that server (Figure 2, state of leaders)."
    RULE_RESPONSE "duty-response" "A leader updates `nextIndex` and `matchIndex` from the responses to the requests of its current term (Figure 2, leaders)."
    RULE_PERSIST "duty-persist" "`currentTerm`, `votedFor` and the log are on disk before a server responds or relies on them (Figure 2, state)."
    RULE_KEEP_SUFFIX "duty-keep-suffix" "If the log has the last entry of a snapshot, the entries after it stay (Figure 13, step 6)."
    RULE_DISCARD "duty-discard" "If the log does not have the last entry of a snapshot, the whole log is discarded (Figure 13, step 7)."
    RULE_NEWER_SNAPSHOT "duty-newer-snapshot" "A snapshot replaces only older state: a late one must not take a server back (Figure 13, steps 5 and 6)."
    RULE_AFTER_SNAPSHOT "duty-after-snapshot" "When a follower has a snapshot, its `nextIndex` moves to the entry after it (Figure 2, leaders; §7)."
    RULE_TIMER "duty-timer" "A follower restarts its election timer when it hears from the current leader or grants a vote, not when it refuses a vote or an old term (Figure 2, followers)."
}
