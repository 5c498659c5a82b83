//! The steps of checks, and the ways in which they fail.

use kvraft_engine::sentence::Word;

words! {
    /// For translations.
    STAGE_WORDS:

    // Steps.
    ASKS "stage-asks" "{server} asks for votes in term {term}."
    WINS "stage-wins" "{server} becomes leader of term {term}."
    ALL_LOST "stage-all-lost" "Its requests are lost."
    VOTES "stage-votes" "{server} votes for {candidate} in term {term}."
    REFUSES "stage-refuses" "{server} refuses its vote to {candidate}."
    COUNTS "stage-counts" "{server} gets the vote of {peer}."
    ACCEPTS "stage-accepts" "{server} accepts `{command}` at index {index}."
    ACCEPTS_MANY "stage-accepts-many" "{server} accepts {count} commands, up to index {index}."
    COMMITS "stage-commits" "Index {index} is applied by {servers}."
    STORES "stage-stores" "{server} stores the entries up to index {index}."
    HEARS "stage-hears" "{server} gets an AppendEntries of {leader}."
    CONNECTS "stage-connects" "Only {servers} reach each other."
    HEALS "stage-heals" "All servers reach each other again."
    HOLDS_REQUEST "stage-holds-request" "The network holds a request of {server} to {peer} back."
    HOLDS_RESPONSE "stage-holds-response" "The network holds a response of {server} to {peer} back."
    LOSES_REQUESTS "stage-loses-requests" "For a while, the requests to {server} are lost."
    LOSES_RESPONSES "stage-loses-responses" "For a while, the responses of {server} are lost."
    RESTARTS "stage-restarts" "{server} crashes, and restarts from what it has saved."
    ALL_RESTART "stage-all-restart" "All servers crash, and restart from what they have saved."
    COMPACTS "stage-compacts" "The store of {server} takes a snapshot up to index {index}."
    INSTALLS "stage-installs" "{server} gets the snapshot up to index {index}."
    CALLS "stage-calls" "C{client} sends `{command}` to {server}."
    RETRIES "stage-retries" "C{client} sends the same request `{command}` again, to {server}."
    REPLIES "stage-replies" "{server} replies to `{command}` of C{client}."
    REPLY_LOST "stage-reply-lost" "{server} replies to `{command}`, and the reply is lost."
    WRITES "stage-writes" "C{client} makes {count} more writes."

    // Any check.
    NOT_REACHED "stage-not-reached" "The check could not bring your servers into its situation, so it has no verdict. The steps show how far it came."
    FLOODS "stage-floods" "{server} sends without end: more than {most} messages are under way. Send when something is new, or when a timer expires."
    NO_RESPONSE "stage-no-response" "{server} gave no response to the request of {peer}."
    HUNTED "stage-hunted" "The hunt has found a run that goes wrong."

    // Elections.
    NO_TIMER "stage-no-timer" "{server} has no timer running, so it waits for ever instead of starting an election."
    NO_REQUEST "stage-no-request" "The timer of {server} expired, but it asked nobody for a vote."
    SAME_TERM "stage-same-term" "{server} asked for votes in term {term}. An election needs a new term."
    NOT_CANDIDATE "stage-not-candidate" "{server} asked for votes in term {term}, but is no candidate of that term."
    NOT_ASKED "stage-not-asked" "{server} never asked {peer} for its vote."
    IN_STEP "stage-in-step" "All servers start their elections at the same moments, so each votes for itself and nobody wins."
    VOTE_REFUSED "stage-vote-refused" "{server} refused its vote to {candidate}, although it had not voted in term {term}."
    TERM_KEPT "stage-term-kept" "{server} heard of term {term}, but stayed in term {own}."
    TIMER_KEPT "stage-timer-kept" "{server} started an election only {wait} ms after it had voted for {candidate}."
    TWO_VOTES "stage-two-votes" "{server} voted for {candidate} in term {term}, after it had voted for {first}."
    OWN_VOTE "stage-own-vote" "{server} is a candidate of term {term}, but voted for {candidate} as well."
    OLD_ACCEPTED "stage-old-accepted" "{server} was in term {own}, but accepted a request of term {term}."
    TERM_BACK "stage-term-back" "{server} went back from term {own} to term {term}."
    TERM_HIDDEN "stage-term-hidden" "{server} was in term {own}, but its response said term {term}, so {peer} cannot learn that it is out of date."
    TOO_FEW "stage-too-few" "{server} became leader with {count} of {servers} votes. That is no majority."
    NOT_ELECTED "stage-not-elected" "{server} had the votes of a majority, its own included, but did not become leader."
    NO_VOTES "stage-no-votes" "{server} refused its vote to {candidate} in term {term}, although the log of {candidate} is up to date."
    OLD_VOTE "stage-old-vote" "{server} became leader of term {term} by counting a vote of term {old}."
    NO_HEARTBEAT "stage-no-heartbeat" "{server} is leader, but sent no AppendEntries to {peer}."
    HEARTBEAT_REFUSED "stage-heartbeat-refused" "{server} refused the AppendEntries of its leader {leader}, although their logs agree."
    LEADER_TIMED_OUT "stage-leader-timed-out" "{server} was leader, and started an election itself."
    NOT_QUIETED "stage-not-quieted" "{server} started an election only {wait} ms after it had heard from its leader."
    UNHEARD "stage-unheard" "{server} started an election, because it had heard nothing from its leader for {wait} ms."
    STILL_LEADS "stage-still-leads" "{server} heard of term {term}, but stayed leader."
    NOT_LEADER "stage-not-leader" "{server} sent the request of a leader in term {term}, which it has not won."
    STAYS_CANDIDATE "stage-stays-candidate" "{server} heard from {leader}, the leader of term {term}, but stayed a candidate."

    // Logs.
    FOLLOWER_ACCEPTS "stage-follower-accepts" "{server} accepted `{command}`, although it is not leader."
    NOT_ACCEPTED "stage-not-accepted" "{server} is leader, but returned no index for `{command}`."
    LOG_NOT_SHOWN "stage-log-not-shown" "{server} does not show its log. Print it as `memory` or `save` whenever it changes."
    NOT_APPENDED "stage-not-appended" "{server} returned index {index} for `{command}`, but its log has no entry with that command and term {term} there."
    NOT_SENT "stage-not-sent" "{server} never sent the entry at index {index} to {peer}."
    NOT_SENT_AGAIN "stage-not-sent-again" "{peer} never got the entry at index {index}, and {server} did not send it again."
    NOT_STORED "stage-not-stored" "{server} answered success, but does not have the leader's entry at index {index}."
    STAYS_REFUSED "stage-stays-refused" "{peer} refused {count} requests of {server}, the last with `prevLogIndex` {index}, and never caught up."
    LOG_DIFFERS "stage-log-differs" "The log of {server} differs from that of its leader {leader} at index {index}."
    RESENDS "stage-resends" "{peer} has confirmed index {index}, but {server} sends that entry again with every request."
    NOT_COMMITTED "stage-not-committed" "A majority has the entry at index {index}, but the leader {server} did not commit it."
    NOT_APPLIED "stage-not-applied" "{server} committed index {index}, but did not apply it."
    NOT_TOLD "stage-not-told" "{server} committed index {index}, but its `leaderCommit` never told {peer}."
    NOT_FOLLOWED "stage-not-followed" "{server} got `leaderCommit` {commit}, but did not commit index {index}."
    MINORITY "stage-minority" "{server} applied index {index}, which only {count} of {servers} servers have."
    CONFIRMS_MORE "stage-confirms-more" "{server} applied index {index}, although the response of {peer} confirmed only index {confirmed}."
    GAP_ACCEPTED "stage-gap-accepted" "{server} answered success for `prevLogIndex` {index}, but its log ended at index {last}."
    REMOVED "stage-removed" "A late request made {server} remove index {index}, which it had already acknowledged."
    COMMIT_BACK "stage-commit-back" "A late request made {server} lower its commit index from {before} to {index}."
    STALE_WINS "stage-stale-wins" "{server} voted for {candidate}, which lacks the committed entry at index {index}."
    LONGER_WINS "stage-longer-wins" "{server} voted for {candidate}, whose log is longer, but ends in an earlier term and lacks a committed entry."
    OLD_COUNTED "stage-old-counted" "{server}, leader of term {term}, applied an entry of term {old} by counting its copies. {peer} can still win and replace it."
    OLD_MATCH "stage-old-match" "{server} applied index {index} in term {term} by counting what {peer} had confirmed in term {old}. {peer} does not have that entry."
    OLD_RESPONSE "stage-old-response" "{server} applied index {index} in term {term} by counting a response of term {old}. {peer} does not have that entry."

    // Disks and snapshots.
    VOTE_UNSAVED "stage-vote-unsaved" "{server} voted in term {term} without saving that. So after a later restart it could vote again, for {candidate}."
    VOTE_UNREAD "stage-vote-unread" "{server} had saved its vote of term {term}, but after a restart it voted again, for {candidate}."
    TERM_UNSAVED "stage-term-unsaved" "{server} acknowledged an entry of term {term} without saving that term, and restarted in term {own}."
    TERM_UNREAD "stage-term-unread" "{server} had saved term {term}, but restarted in term {own}."
    ENTRY_UNSAVED "stage-entry-unsaved" "{server} did not save index {index} before others relied on it. After a restart it is gone."
    ENTRY_UNREAD "stage-entry-unread" "{server} had saved index {index}, but restarted without it."
    NO_SNAPSHOT "stage-no-snapshot" "{server} has applied index {index}, but has saved no snapshot."
    SNAPSHOT_TERM "stage-snapshot-term" "{server} gave its snapshot up to index {index} the term {found}, but that entry has term {term}."
    NO_INSTALL "stage-no-install" "{peer} needs index {index}, which only the snapshot of {server} still has, but got no InstallSnapshot."
    NOT_INSTALLED "stage-not-installed" "{server} got a snapshot up to index {index}, but did not put it in place of its log."
    NOT_RESTORED "stage-not-restored" "{server} installed a snapshot up to index {index}, but did not apply it."
    SNAPSHOT_AGAIN "stage-snapshot-again" "{peer} has confirmed the snapshot up to index {index}, but {server} sent it {count} times, and nothing after it."
    TAIL_KEPT "stage-tail-kept" "{server} installed a snapshot that ends in term {term}, but kept its own entries of term {old} after it."

    // The service.
    NO_SERVICE "stage-no-service" "{server} has no key/value service yet: it takes no requests of clients."
    NO_REPLY "stage-no-reply" "{server} never replied to `{command}` of C{client}."
    LEADER_REFUSES "stage-leader-refuses" "{server} is leader, but refused `{command}` of C{client}."
    WRONG_VALUE "stage-wrong-value" "C{client} read `{found}` for `{key}`; expected `{expected}`."
    VALUE_LOST "stage-value-lost" "After a change of leader, C{client} read `{found}` for `{key}`; expected `{expected}`."
    STALE_READ "stage-stale-read" "{server} is cut off and out of date, but answered a Get with the old value `{found}`."
    EARLY_REPLY "stage-early-reply" "{server} told C{client} that `{command}` was done, although no other server had it."
    DISPLACED "stage-displaced" "{server} told C{client} that `{command}` was done, but another entry was committed at its index."
    TWICE "stage-twice" "`{command}` was sent twice, and took effect twice: `{key}` is `{found}` instead of `{expected}`."
    SKIPPED "stage-skipped" "`{command}` of C{client} was acknowledged, but had no effect: `{key}` is `{found}` instead of `{expected}`."
    NOT_IN_SNAPSHOT "stage-not-in-snapshot" "{server} began again from a snapshot, and C{client} read `{found}` for `{key}`; expected `{expected}`."
}

/// A sentence with its facts, as in `sentence!(ASKS, server = S0, term = 1)`.
macro_rules! sentence {
    ($word:ident $(, $name:ident = $fact:expr)* $(,)?) => {
        $crate::node::Failure::new($crate::node::stages::words::$word)
            $(.with(stringify!($name), &$fact))*
    };
}
pub(super) use sentence;
