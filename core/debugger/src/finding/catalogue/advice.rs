//! The mistakes that make a test fail without breaking a promise. Each has a headline, what to try,
//! and what the run shows of it. A headline may name its share: `part` of `whole` seconds.

use kvraft_engine::sentence::Word;

/// The sentences of a mistake.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Mistake {
    pub headline: Word,
    pub title: Word,
    pub evidence: Word,
}

macro_rules! mistakes {
    ($($name:ident: SAYS $says:literal $headline:literal TRY $try:literal $title:literal SEEN $seen:literal $evidence:literal)*) => {
        $(pub(crate) const $name: &Mistake = &Mistake {
            headline: Word::new($says, $headline),
            title: Word::new($try, $title),
            evidence: Word::new($seen, $evidence),
        };)*

        pub(crate) const ALL: &[&Mistake] = &[$($name),*];

        /// The sentences of all advice, for translations.
        pub const ADVICE_WORDS: &[&Word] = &[$(&$name.headline, &$name.title, &$name.evidence),*];
    };
}

mistakes! {
    // Elections that fail.
    SPLIT_VOTES:
        SAYS "why-split-votes" "No leader for {part} s: the candidates time out together and split the votes."
        TRY "try-split-votes" "Draw a new random timeout for each election."
        SEEN "seen-split-votes" "{count} of {elections} failed elections had a rival of the same moment; in term {term}, two began {apart} ms apart. A server tries again after about {wait} ms."
    STALE_CANDIDATES:
        SAYS "why-stale-candidates" "No leader for {part} s: servers with outdated logs keep the others from starting an election."
        TRY "try-stale-candidates" "Restart the election timer when you grant a vote, not when you refuse it or see a later term."
        SEEN "seen-stale-candidates" "{count} of {elections} failed elections were refused for the candidate’s log, as {server} was by {voter}. That server had then started no election for {wait} s without a leader."
    VOTE_KEPT:
        SAYS "why-vote-kept" "No leader for {part} s: servers keep the vote of an earlier term."
        TRY "try-vote-kept" "Clear the vote whenever the term rises, and start without one."
        SEEN "seen-vote-kept" "{voter} refused {server} in term {term} with `{name}` still at {other}, although it had given no vote in that term. {count} of {elections} failed elections went so."
    VOTE_REFUSED:
        SAYS "why-vote-refused" "No leader for {part} s: servers refuse a candidate whose log is up to date."
        TRY "try-vote-refused" "Grant a free vote if the candidate’s log is at least as up to date: an equal log is enough."
        SEEN "seen-vote-refused" "{voter} refused {server} in term {term}, although it had given no vote in that term and its log was not newer. {count} of {elections} failed elections went so."
    WRONG_CLAIM:
        SAYS "why-wrong-claim" "No leader for {part} s: candidates describe their logs wrongly."
        TRY "try-wrong-claim" "Fill `lastLogIndex` and `lastLogTerm` from the last entry."
        SEEN "seen-wrong-claim" "{server} asked with index {index} of term {claimed}, but its log ends at index {last} of term {actual}. So {voter} refused."
    VOTES_UNCOUNTED:
        SAYS "why-votes-uncounted" "No leader for {part} s: a candidate with a majority of votes does not become leader."
        TRY "try-votes-uncounted" "Lead as soon as more than half have voted: count the candidate’s own vote, and wait for no other response."
        SEEN "seen-votes-uncounted" "{server} had {votes} of {servers} votes in term {term}, with its own. {count} of {elections} failed elections went so."
    SERIAL_VOTES:
        SAYS "why-serial-votes" "No leader for {part} s: candidates ask for votes one server after the other."
        TRY "try-serial-votes" "Send each RequestVote in a goroutine of its own."
        SEEN "seen-serial-votes" "In term {term}, {server} waited {wait} ms for {voter}, and asked no other server in that time."
    NO_REQUESTS:
        SAYS "why-no-requests" "No leader for {part} s: candidates ask for no votes."
        TRY "try-no-requests" "Send a RequestVote with the new term to all other servers."
        SEEN "seen-no-requests" "{server} became a candidate of term {term}, and sent no RequestVote of that term."
    HASTY_CANDIDATES:
        SAYS "why-hasty-candidates" "No leader for {part} s: the election timeout ends before the votes arrive."
        TRY "try-hasty-candidates" "Make the election timeout longer: several hundred ms."
        SEEN "seen-hasty-candidates" "Elections follow each other after {wait} ms. The votes for {server} in term {term} came when it had moved on."
    NO_ELECTION:
        SAYS "why-no-election" "No leader for {part} s: no server starts an election in time."
        TRY "try-no-election" "Let each server that is not leader start an election after less than a second without a leader."
        SEEN "seen-no-election" "For {wait} s there was no leader and no new election. The timeout is too long, the timer does not run, or something keeps restarting it."
    NO_RETRY:
        SAYS "why-no-retry" "No leader for {part} s: a candidate that has not won starts no new election."
        TRY "try-no-retry" "Keep the election timer running while a server is a candidate."
        SEEN "seen-no-retry" "{server} did not win term {term}, and stayed its candidate for {wait} s."
    TERM_IGNORED:
        SAYS "why-term-ignored" "A leader goes on after a response with a later term."
        TRY "try-term-ignored" "Step down when any response has a later term."
        SEEN "seen-term-ignored" "{server} responded with term {term}, and {leader} sent it {count} more requests of its old term."
    DENIES:
        SAYS "why-denies" "There was a leader for {wait} s, but the tester was not told so."
        TRY "try-denies" "Return from `GetState` whether the server’s role is leader."
        SEEN "seen-denies" "{server} led the highest term, and the tester asks every connected server twice in a second."

    // Elections although there is a leader.
    TIMER_RUNS_ON:
        SAYS "why-timer-runs-on" "Needless elections, {count} in {whole} s: a heartbeat does not restart the election timer."
        TRY "try-timer-runs-on" "Restart the election timer with every AppendEntries of the current leader."
        SEEN "seen-timer-runs-on" "{server} started an election {wait} ms after a request of {leader} had reached it."
    TIMER_ON_SUCCESS:
        SAYS "why-timer-on-success" "Needless elections, {count} in {whole} s: a refused AppendEntries does not restart the election timer."
        TRY "try-timer-on-success" "Restart the election timer before you check the log, also if you then refuse."
        SEEN "seen-timer-on-success" "{server} started an election {wait} ms after it had refused a request of {leader} for its log."
    SHORT_TIMEOUT:
        SAYS "why-short-timeout" "Needless elections, {count} in {whole} s: the election timeout is too short."
        TRY "try-short-timeout" "Make the election timeout several times as long as the interval between heartbeats."
        SEEN "seen-short-timeout" "{server} started an election after only {wait} ms without a request of {leader}."
    RARE_HEARTBEATS:
        SAYS "why-rare-heartbeats" "Needless elections, {count} in {whole} s: heartbeats are too rare for the election timeout."
        TRY "try-rare-heartbeats" "Send a heartbeat about every 100 ms, also without new entries, and let the timeout be several times as long."
        SEEN "seen-rare-heartbeats" "{server} got no request of {leader} for {wait} ms, and started an election."
    NO_HEARTBEATS:
        SAYS "why-no-heartbeats" "Needless elections, {count} in {whole} s: a new leader sends no heartbeat in time."
        TRY "try-no-heartbeats" "Send heartbeats as soon as a server becomes leader, and then about every 100 ms."
        SEEN "seen-no-heartbeats" "{leader} had led for {wait} ms without a request to {server}, which then started an election."
    SERIAL_HEARTBEATS:
        SAYS "why-serial-heartbeats" "Needless elections, {count} in {whole} s: heartbeats wait for the response to an earlier request."
        TRY "try-serial-heartbeats" "Send each AppendEntries in a goroutine of its own, without the lock, and wait for none."
        SEEN "seen-serial-heartbeats" "While a request of {leader} to {other} was open, {server} got nothing for {wait} ms, and started an election."
    LEADER_TIMES_OUT:
        SAYS "why-leader-times-out" "Needless elections, {count} in {whole} s: a leader starts an election itself."
        TRY "try-leader-times-out" "Let the election timer start no election while the server is leader."
        SEEN "seen-leader-times-out" "{leader} became a candidate after it had led for {wait} ms."

    // Entries that do not reach a follower.
    SINGLE_STEPS:
        SAYS "why-single-steps" "Finding where the logs part took {part} of the last {whole} seconds, one entry at a time."
        TRY "try-single-steps" "Skip a whole term with each refusal."
        SEEN "seen-single-steps" "{server} refused {count} requests; in {wait} s, {leader} went back entry by entry from {first} to {last}. Let the refusal name the first index of the conflicting term, or the log’s end."
    NO_STEP_BACK:
        SAYS "why-no-step-back" "For {part} s, refusals did not move the leader back to where the logs part."
        TRY "try-no-step-back" "Lower `nextIndex` after each refusal, below the index that was refused."
        SEEN "seen-no-step-back" "{server} refused {count} requests of {leader}, which never went below `prevLogIndex` {index}."
    WRONG_PREVIOUS:
        SAYS "why-wrong-previous" "For {part} s, the leader sent a `prevLogTerm` that is not in its own log."
        TRY "try-wrong-previous" "Take `prevLogTerm` from the entry at `prevLogIndex`."
        SEEN "seen-wrong-previous" "{leader} sent term {claimed} for index {index}, where its log has term {actual}. {server} refused {count} such requests."
    REFUSES_MATCH:
        SAYS "why-refuses-match" "For {part} s, a follower refused requests that match its log."
        TRY "try-refuses-match" "Respond with success whenever the entry at `prevLogIndex` matches, also at the log’s beginning and to a heartbeat."
        SEEN "seen-refuses-match" "{server} refused {count} requests of {leader}, although its log agrees with them at `prevLogIndex`, last at {index}."
    BELOW_SNAPSHOT:
        SAYS "why-below-snapshot" "For {part} s, a follower refused requests that begin inside its snapshot."
        TRY "try-below-snapshot" "Accept what the follower’s snapshot covers, or send the leader forward to its end."
        SEEN "seen-below-snapshot" "The snapshot of {server} ends at index {base}. It refused {count} requests of {leader}, the last with `prevLogIndex` {index}."
    SNAPSHOT_EDGE:
        SAYS "why-snapshot-edge" "For {part} s, a follower refused the entries right after its snapshot."
        TRY "try-snapshot-edge" "Keep the term of the snapshot’s last entry, and use it for `prevLogTerm` on both sides."
        SEEN "seen-snapshot-edge" "The snapshot of {server} ends at index {index}. It refused {count} requests of {leader} with that `prevLogIndex`."
    SNAPSHOT_AGAIN:
        SAYS "why-snapshot-again" "For {part} s, the leader sent the same snapshot again and again."
        TRY "try-snapshot-again" "After the response to InstallSnapshot, move `nextIndex` and `matchIndex` past the snapshot."
        SEEN "seen-snapshot-again" "{leader} sent {server} the same snapshot {count} times; it ends at index {index}."
    SNAPSHOT_IGNORED:
        SAYS "why-snapshot-ignored" "For {part} s, a follower got a snapshot and did not install it."
        TRY "try-snapshot-ignored" "Let InstallSnapshot replace the log, and move the log’s beginning to the snapshot’s last index."
        SEEN "seen-snapshot-ignored" "{leader} sent a snapshot {count} times that ends at index {index}; the log of {server} still ends at {last}."
    NO_SNAPSHOT:
        SAYS "why-no-snapshot" "For {part} s, a follower needed a snapshot, and the leader sent none."
        TRY "try-no-snapshot" "Send InstallSnapshot when a follower needs an entry that is no longer in the log."
        SEEN "seen-no-snapshot" "{leader} has the entries up to index {index} only in its snapshot, and {server} lacks some of them."
    SILENT_LEADER:
        SAYS "why-silent-leader" "The leader sent a follower nothing for {wait} s."
        TRY "try-silent-leader" "Send each follower a request with every heartbeat, whatever became of the last one."
        SEEN "seen-silent-leader" "{server} was behind and could be reached, but got no request of {leader}."
    HANDLER_HANGS:
        SAYS "why-handler-hangs" "The handler of a request did not return for {wait} s."
        TRY "try-handler-hangs" "Look for a path that keeps the lock, or a send on a channel that nobody reads."
        SEEN "seen-handler-hangs" "The request of {sender} arrived, and got no response until the end of the run."
    CONFIRMED_LOST:
        SAYS "why-confirmed-lost" "For {part} s, a follower lacked entries that it had confirmed, and the leader did not send them again."
        TRY "try-confirmed-lost" "Cut the log only at an entry that conflicts, and persist it before you respond."
        SEEN "seen-confirmed-lost" "{server} had confirmed index {index} to {leader}, but its log ends at {last}. It refused {count} requests for that."
    NOT_STORED:
        SAYS "why-not-stored" "For {part} s, a follower responded with success to entries that it does not have."
        TRY "try-not-stored" "Check `prevLogIndex` in every request, replace entries that conflict, and append all new ones."
        SEEN "seen-not-stored" "{server} accepted {count} requests of {leader}, the last up to index {index}; its log does not have the leader’s entry there."
    ENTRIES_UNSENT:
        SAYS "why-entries-unsent" "For {part} s, the leader did not send entries that a follower lacks."
        TRY "try-entries-unsent" "Send the entries from `nextIndex` to the log’s end with every request, also with a heartbeat."
        SEEN "seen-entries-unsent" "{leader} sent {server} {count} requests without entries, although it lacks index {last}."
    NEXT_STAYS:
        SAYS "why-next-stays" "For {part} s, the leader sent the same entries again, and never the next ones."
        TRY "try-next-stays" "After a success, move `nextIndex` past the entries sent, and send up to the log’s end."
        SEEN "seen-next-stays" "{server} accepted {count} requests with nothing new, the last up to index {index}; the log of {leader} ends at {last}."
    FEW_ENTRIES:
        SAYS "why-few-entries" "Copying logs took {part} of the tester’s last {whole} seconds."
        TRY "try-few-entries" "Send all missing entries at once."
        SEEN "seen-few-entries" "No AppendEntries carries more than {most}. {server} lacked {count}: at least {rounds} round trips."
    SINGLE_ENTRIES:
        SAYS "why-single-entries" "Copying logs one entry at a time took {part} of the tester’s last {whole} seconds."
        TRY "try-single-entries" "Send all missing entries in one request."
        SEEN "seen-single-entries" "No AppendEntries carries more than one entry, and {server} lacked {count}."
    WAITS_TO_RESEND:
        SAYS "why-waits-to-resend" "Catching up took {part} of the last {whole} seconds: each step waits for a heartbeat."
        TRY "try-waits-to-resend" "Send again when a response arrives."
        SEEN "seen-waits-to-resend" "{leader} sends about every {interval} ms. After {count} responses that left a follower behind, the next request waited {wait} ms on average."
    LATE_REFUSALS:
        SAYS "why-late-refusals" "Catching up took {part} of the last {whole} seconds: late refusals undo it."
        TRY "try-late-refusals" "Ignore a refusal of an older request."
        SEEN "seen-late-refusals" "{count} late refusals moved `nextIndex` forward again, once from {before} to {after}."
    WAITS_TO_SEND:
        SAYS "why-waits-to-send" "New entries waited for a heartbeat for {part} of {whole} seconds."
        TRY "try-waits-to-send" "Send a new entry at once, not with the next heartbeat."
        SEEN "seen-waits-to-send" "{count} times, a new entry waited before the leader sent it: {wait} ms on average."

    // Entries that are not committed or not applied.
    MATCH_LAGS:
        SAYS "why-match-lags" "A majority had an entry for {wait} s, but the leader’s `matchIndex` does not say so."
        TRY "try-match-lags" "After a success, set `matchIndex` to `prevLogIndex` plus the number of entries sent."
        SEEN "seen-match-lags" "{copies} of {servers} servers have index {index}. By the `matchIndex` of {leader}, a majority has only {matched}."
    MAJORITY_TOO_LARGE:
        SAYS "why-majority-too-large" "A majority had an entry for {wait} s, but the leader waits for more servers."
        TRY "try-majority-too-large" "Count the leader itself, and commit as soon as more than half have the entry."
        SEEN "seen-majority-too-large" "{copies} of {servers} servers have index {index}, and `{name}` of {leader} stays at {commit}. In this run, leaders committed only with more servers."
    STOPS_AT_OLD_TERM:
        SAYS "why-stops-at-old-term" "A majority had an entry for {wait} s, but committing stops at an entry of an earlier term."
        TRY "try-stops-at-old-term" "Look past entries of earlier terms: committing an entry of the current term commits all before it."
        SEEN "seen-stops-at-old-term" "{copies} of {servers} servers have index {index}, of the leader’s term. `{name}` of {leader} stays at {commit}, right before an entry of an earlier term."
    NOT_COMMITTED:
        SAYS "why-not-committed" "A majority had an entry for {wait} s, and the leader did not commit it."
        TRY "try-not-committed" "After each success, commit the highest index of the current term that a majority has, up to the log’s last."
        SEEN "seen-not-committed" "{copies} of {servers} servers have index {index}, of the leader’s term. `{name}` of {leader} stays at {commit}."
    COMMIT_UNSENT:
        SAYS "why-commit-unsent" "For {part} s, the leader did not tell a follower of its commit."
        TRY "try-commit-unsent" "Put the commit index into `leaderCommit` of every AppendEntries, also of a heartbeat."
        SEEN "seen-commit-unsent" "{leader} has committed index {index}, but {count} requests to {server} had a lower `leaderCommit`, the last {commit}."
    COMMIT_IGNORED:
        SAYS "why-commit-ignored" "For {part} s, a follower was told of a commit and did not follow it."
        TRY "try-commit-ignored" "Follow `leaderCommit` in every AppendEntries that you accept, also in a heartbeat."
        SEEN "seen-commit-ignored" "{server} accepted {count} requests that commit index {index}; its `{name}` stays at {commit}."
    SHORT_HEARTBEATS:
        SAYS "why-short-heartbeats" "For {part} s, heartbeats ended before the committed entry, so a follower could not commit it."
        TRY "try-short-heartbeats" "Give a heartbeat the same `prevLogIndex` and entries as any other AppendEntries."
        SEEN "seen-short-heartbeats" "{leader} has committed index {index}, but {count} requests to {server} ended before it, the last at index {last}."
    NOT_APPLIED:
        SAYS "why-not-applied" "An entry was committed, but not applied for {part} s."
        TRY "try-not-applied" "Apply up to and including the commit index, wherever it rises: on leaders and on followers."
        SEEN "seen-not-applied" "{server} knows that index {index} is committed, and has applied only up to {applied}."
    APPLY_STOPS:
        SAYS "why-apply-stops" "Applying stopped before the commit index, for {part} s."
        TRY "try-apply-stops" "Apply up to and including the commit index, and look at it again before you wait."
        SEEN "seen-apply-stops" "After its commit index rose to {index}, {server} applied entries only up to {applied}."
    APPLY_SKIPPED:
        SAYS "why-apply-skipped" "For {part} s, a committed entry counted as applied, but had not reached the service."
        TRY "try-apply-skipped" "Give the service every entry that `{name}` passes."
        SEEN "seen-apply-skipped" "`{name}` of {server} is {counted}, but its service has got only index {applied}."
    SNAPSHOT_UNAPPLIED:
        SAYS "why-snapshot-unapplied" "For {part} s, a follower had a snapshot that it did not give to its service."
        TRY "try-snapshot-unapplied" "Give an installed snapshot to the service, and go on applying after its last index."
        SEEN "seen-snapshot-unapplied" "The snapshot of {server} ends at index {base}, but its service has got only index {applied}."
    COMMITS_LATE:
        SAYS "why-commits-late" "Entries that a majority had waited for their commit for {part} of {whole} seconds."
        TRY "try-commits-late" "Move the commit index when a response arrives, not on a timer."
        SEEN "seen-commits-late" "{count} times, a majority had confirmed an entry, and the leader committed it {wait} ms later on average."
    TELLS_LATE:
        SAYS "why-tells-late" "Followers waited to hear of commits for {part} of {whole} seconds."
        TRY "try-tells-late" "Send heartbeats every 100 ms, or one more when the commit index rises."
        SEEN "seen-tells-late" "{count} times, a follower learned of a commit {wait} ms after the leader on average."
    APPLIES_LATE:
        SAYS "why-applies-late" "Committed entries waited to be applied for {part} of {whole} seconds."
        TRY "try-applies-late" "Apply as soon as the commit index rises: wake the goroutine instead of letting it sleep."
        SEEN "seen-applies-late" "{count} times, a committed entry waited before it was applied: {wait} ms on average."

    // Commands and clients.
    WRONG_INDEX:
        SAYS "why-wrong-index" "A command is applied at another index than `Start` returned."
        TRY "try-wrong-index" "Return from `Start` the index with which the entry will be applied."
        SEEN "seen-wrong-index" "`Start` returned index {named} for `{command}`, and {server} applied it at index {index}."
    WRONG_COMMAND:
        SAYS "why-wrong-command" "The service gets another value than the command that `Start` accepted."
        TRY "try-wrong-command" "Apply the entry’s command itself, with its own index."
        SEEN "seen-wrong-command" "`Start` accepted `{accepted}` at index {index}, and {server} applied `{command}` there."
    UNDELIVERED:
        SAYS "why-undelivered" "Entries count as applied, but no command is seen to reach the service."
        TRY "try-undelivered" "Send each entry on `applyCh`, with `CommandValid` set to true."
        SEEN "seen-undelivered" "`{name}` rose, and the trace has no command that the service got."
    NO_OP:
        SAYS "why-no-op" "The first command got index {index}, because the leader adds an entry of its own first."
        TRY "try-no-op" "Add no no-op after an election: this tester expects the commands at 1, 2, 3."
        SEEN "seen-no-op" "The leader’s log had an entry of its term before `Start` accepted a command, which then got index {index}."
    FIRST_INDEX:
        SAYS "why-first-index" "The first command got index {index}; the tester expects 1."
        TRY "try-first-index" "Count the log’s entries from 1."
        SEEN "seen-first-index" "`Start` returned index {index} for the first command of the run."
    ACCEPTS_AS_FOLLOWER:
        SAYS "why-accepts-as-follower" "A server that is not leader accepted the command."
        TRY "try-accepts-as-follower" "Return false from `Start` unless the server is leader."
        SEEN "seen-accepts-as-follower" "{server} accepted a command in term {term}, which it never led."
    NOT_ACCEPTED:
        SAYS "why-not-accepted" "There was a leader for {wait} s, but its log got no new command."
        TRY "try-not-accepted" "Let a leader append each command to its log, and return its index and that it leads."
        SEEN "seen-not-accepted" "The log of {leader} did not grow, although the tester offers its command to every server."
    WAITS_AS_FOLLOWER:
        SAYS "why-waits-as-follower" "A client waited {wait} s at a server that had stopped leading."
        TRY "try-waits-as-follower" "End a request’s wait when the term changes, or after a timeout, so that the client tries again."
        SEEN "seen-waits-as-follower" "{server} got the request as leader of term {term}. That term is over, and the handler has not returned."
    NO_REPLY:
        SAYS "why-no-reply" "A client’s request got no reply for {wait} s."
        TRY "try-no-reply" "Wake the waiting handler for every entry that is applied, also for a duplicate, and let it wait before the entry can be applied."
        SEEN "seen-no-reply" "The request reached {server}, and its handler has not returned."
    WRONG_SERVER:
        SAYS "why-wrong-server" "For {part} s, no request of a client reached the leader."
        TRY "try-wrong-server" "Try the next server after each refusal and each lost request."
        SEEN "seen-wrong-server" "None of {all} requests reached a leader; the last went to {server}."
    ASKS_AGAIN:
        SAYS "why-asks-again" "A client sends the same request again and again, although the leader handles it."
        TRY "try-asks-again" "Reply with success once the entry is applied, also to a duplicate, and let the client accept that reply."
        SEEN "seen-asks-again" "A leader got the same request {count} times, last {server}."
    FORGETS_LEADER:
        SAYS "why-forgets-leader" "Clients spent {part} of {whole} seconds finding the leader."
        TRY "try-forgets-leader" "Remember the leader, and ask it first."
        SEEN "seen-forgets-leader" "{count} of {all} requests went to a server that was not leader."
    REPLIES_LATE:
        SAYS "why-replies-late" "Clients waited for the reply to an applied command for {part} of {whole} seconds."
        TRY "try-replies-late" "Wake the handler when its entry is applied, instead of letting it sleep and look."
        SEEN "seen-replies-late" "{count} times, all was applied, and the handler returned {wait} ms later on average."
    CLERK_SLEEPS:
        SAYS "why-clerk-sleeps" "For {part} of {whole} seconds, Raft waited for the client’s next request."
        TRY "try-clerk-sleeps" "Let the client sleep only after it has tried all servers."
        SEEN "seen-clerk-sleeps" "{count} times, no server had a request to handle: for {wait} ms on average."

    // Too much.
    MANY_HEARTBEATS:
        SAYS "why-many-heartbeats" "Too many requests: the leader sends a heartbeat every {interval} ms."
        TRY "try-many-heartbeats" "Send each follower at most ten heartbeats in a second."
        SEEN "seen-many-heartbeats" "{count} of the {all} requests in the last {wait} s had no entries; the last came from {server}."
    MANY_VOTES:
        SAYS "why-many-votes" "Too many requests: {count} of {all} ask for votes."
        TRY "try-many-votes" "Ask each server once in an election, and wait a random timeout of several hundred ms before the next."
        SEEN "seen-many-votes" "The servers sent {count} requests for votes in the last {wait} s; the last came from {server}."
    SENT_CONFIRMED:
        SAYS "why-sent-confirmed" "The leader sends entries again that a follower has already confirmed."
        TRY "try-sent-confirmed" "Move `nextIndex` forward after each success, and send only the entries from there."
        SEEN "seen-sent-confirmed" "{count} of {all} requests began with an entry that their receiver had confirmed. They carried {entries} entries; the last came from {server}."
    SENT_UNDER_WAY:
        SAYS "why-sent-under-way" "The leader sends entries again while they are still under way."
        TRY "try-sent-under-way" "Send a follower one request for all new entries, and the next after its response or with the heartbeat."
        SEEN "seen-sent-under-way" "{count} of {all} requests repeated entries whose response had not yet arrived. They carried {entries} entries; the last came from {server}."
    NEVER_TRIMS:
        SAYS "why-never-trims" "The log is too large: {server} has never dropped an entry for a snapshot."
        TRY "try-never-trims" "Take snapshots on every server, and let `Snapshot` drop the entries up to its index."
        SEEN "seen-never-trims" "{server} has applied index {applied}, and still has all {count} entries."
    LOG_UNTRIMMED:
        SAYS "why-log-untrimmed" "The log is too large: it keeps entries that the snapshot covers."
        TRY "try-log-untrimmed" "Drop the entries up to the snapshot’s index, and persist the shorter log."
        SEEN "seen-log-untrimmed" "The snapshot of {server} ends at index {base}, but its log of {count} entries begins before that."
    RARE_SNAPSHOTS:
        SAYS "why-rare-snapshots" "The log is too large: the last snapshot of {server} is long ago."
        TRY "try-rare-snapshots" "Check the size after every applied entry, on every server, and let `Snapshot` accept each newer index."
        SEEN "seen-rare-snapshots" "{server} has applied index {applied}, but its snapshot ends at {base}, and its log has {count} entries."
    LOG_UNAPPLIED:
        SAYS "why-log-unapplied" "The log is too large: most of it is not applied, so no snapshot can cover it."
        TRY "try-log-unapplied" "Add an entry for a request only once while it waits, and check that this server catches up."
        SEEN "seen-log-unapplied" "{server} has {count} entries after index {base}, and has applied only index {applied}."
    STATE_LARGE:
        SAYS "why-state-large" "The saved state is too large, although no log has more than {count} entries."
        TRY "try-state-large" "Persist after you shorten the log, and keep the snapshot out of the Raft state."
        SEEN "seen-state-large" "The longest log, that of {server}, has {count} entries after index {base}."

    // Deadlocks.
    CYCLE:
        SAYS "why-cycle" "A deadlock: {function} waits for `{awaited}` while it holds `{lock}`."
        TRY "try-cycle" "Release `{lock}` before you wait for `{awaited}`."
        SEEN "seen-cycle" "Each waits for the next: {cycle}."
    WAITS_LOCKED:
        SAYS "why-waits-locked" "Time stands still: {function} waits for `{awaited}` while it holds `{lock}`."
        TRY "try-waits-locked" "Do not hold `{lock}` while you wait for `{awaited}`."
        SEEN "seen-waits-locked" "The wait of {function} does not end, so no other goroutine gets `{lock}`."
    LOCKED_TWICE:
        SAYS "why-locked-twice" "A deadlock: {function} waits for `{lock}`, which it already holds."
        TRY "try-locked-twice" "Take `{lock}` once: in the caller, or in the function that it calls."
        SEEN "seen-locked-twice" "Go’s locks cannot be taken twice, so {function} waits for itself."
    LOCK_KEPT:
        SAYS "why-lock-kept" "Time stands still: the lock is held at {function}, and never released."
        TRY "try-lock-kept" "Release the lock on every path, and before each send on a channel, call or sleep."
        SEEN "seen-lock-kept" "The lock is awaited at {places}."

    // What Go or the tester has printed.
    COMPILE_ERROR:
        SAYS "why-compile-error" "The code does not compile, so no test ran."
        TRY "try-compile-error" "Fix the line that the compiler names."
        SEEN "seen-compile-error" "{at}: {error}"
    NOT_BUILT:
        SAYS "why-not-built" "Go could not build the tests, so none ran."
        TRY "try-not-built" "Run `go vet` in the lab’s folder, and fix what it reports."
        SEEN "seen-not-built" "Go reports a failed build or set-up, without a line of the source."
    NO_PROGRAM:
        SAYS "why-no-program" "The program of the servers, `{name}`, is not built, so the tester could not start them."
        TRY "try-no-program" "Run the tests with `make` in `src`, such as `make RUN=\"-run 3A\" raft1`. It builds the servers first; `go test` does not."
        SEEN "seen-no-program" "The tester starts each server as a process, and did not find the file `{name}`."
    UNKNOWN_RPC:
        SAYS "why-unknown-rpc" "`Call` names `{name}`, which is no handler."
        TRY "try-unknown-rpc" "Give `Call` the exact name of a handler: an exported method with two parameters, the second a pointer, and no result."
        SEEN "seen-unknown-rpc" "labrpc ended the test at `{name}`. It knows only: {known}."
    LOWER_CASE:
        SAYS "why-lower-case" "The test failed, perhaps because `{field}` is never sent or saved."
        TRY "try-lower-case" "Begin each field of a message or of the saved state with a capital letter."
        SEEN "seen-lower-case" "labgob warns of the lower-case field `{field}` of `{type}`."
    RACE:
        SAYS "why-race" "The test failed, and Go found a data race, which may be the reason."
        TRY "try-race" "Hold the same lock at both lines, or copy the data while you hold it."
        SEEN "seen-race" "Two goroutines use the same memory at {first} and at {second}."
    HISTORY_PAGE:
        SAYS "why-history-page" "The tester saw a wrong result, and wrote a page with the clients’ calls."
        TRY "try-history-page" "Run `kvraft-lab check` on the tester’s page, to see which calls contradict each other."
        SEEN "seen-history-page" "The tester wrote {path}."
    APPENDED_TWICE:
        SAYS "why-appended-twice" "`{value}` is in a value twice: probably an Append took effect twice."
        TRY "try-appended-twice" "Detect a retried request when its entry is applied. Keep the table of duplicates in each snapshot, and move it with a shard."
        SEEN "seen-appended-twice" "The value that was read has `{value}` more often than the tester expected."
    OTHER_VALUE:
        SAYS "why-other-value" "A Get has returned `{value}`, which another client wrote to its own key: probably a handler replied with the result of another entry."
        TRY "try-other-value" "After a change of leader, another command may be at the index that `Start` has returned. Reply only if the applied entry is the request’s own. The page shows this bug as `answer-by-index`."
        SEEN "seen-other-value" "The value that was read, `{value}`, has none of the Appends that the tester expected."
    APPEND_MISSING:
        SAYS "why-append-missing" "`{value}` is missing from a value: probably a write was lost, or the read was stale."
        TRY "try-append-missing" "If only tests with snapshots fail, check that the service never installs a snapshot that is older than its state, and that each snapshot has the state of its index. Otherwise, reply only when the request’s own entry is applied, also to a Get, and take no new request for a duplicate. Apply no write to a shard that has moved."
        SEEN "seen-append-missing" "The tester expected `{value}`, and the value that was read lacks it."

    // A file that tells too little.
    UNTRACED:
        SAYS "why-untraced" "This file shows too little."
        TRY "try-untraced" "Record the test: run `kvraft-lab test` in the folder of your lab."
        SEEN "seen-untraced" "This file does not have all that the servers did. A trace with their variables and messages shows where the time went."
}
