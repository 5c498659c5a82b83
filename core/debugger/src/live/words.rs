//! Why a line, a file or an order cannot be used.

use kvraft_engine::sentence::Word;

words! {
    /// The sentences of live runs, for translations.
    WORDS:

    NO_TIMERS "live-timers" "`{verb}` cannot be done to your code, because its timers are its own. Cut the leader off, and they expire by themselves."
    NO_MEMBERS "live-members" "`{verb}` cannot be done to your code, because the lab's Raft has no function for it."
    NO_DISKS "live-disks" "`{verb}` cannot be done to your code, because its disk always works and takes no time."
    NO_CLOCKS "live-clocks" "`{verb}` cannot be done to your code, because all its servers share one clock."
    NO_OPTIONS "live-options" "`{verb}` cannot be done to your code, because it has none of our options."
    NO_STEPS "live-steps" "Your code can crash only between two of its steps. Leave `after` out."
    NO_NETWORK "live-network" "This network has only `delay MIN MAX`, `loss` and cuts. Use `hold` and `copy` on single messages."
    NO_CLIENT_LINKS "live-client-links" "A link of a client cannot be changed by itself. Use `drop` or `hold` on its messages."
    NO_CLERKS "live-clerks" "`{verb}` cannot be done to your code, because a client makes only the calls that you give it, and retries as its Clerk decides."
    NO_OPERATION "live-operation" "The lab has only `put KEY VALUE`, `append KEY VALUE` and `get KEY`."
    NO_FIRST "live-first" "The Clerk chooses the server that it asks. Leave `@` out."
    NO_COMPACT "live-compact" "Your service takes its snapshots by itself."
    NO_AUTO "live-auto" "Take each snapshot yourself, with `compact SERVER`."

    NO_SERVER "live-no-server" "There is no server {server}; the servers are S0 to {last}."
    NO_CLIENT "live-no-client" "There is no client {client}; the clients are C0 to {last}."
    SAME_SERVER "live-same-server" "{server} is named twice; expected different servers."
    NO_LEADER "live-no-leader" "There is no leader at the moment."
    NO_MESSAGE "live-no-message" "{message} is not under way."
    NO_SUCH_MESSAGE "live-no-such-message" "No message of this kind was under way between these two within {ms} ms."
    BAD_DELAY "live-bad-delay" "A delay is from 1 to {most} ms, and the shorter one comes first."
    BAD_LOSS "live-bad-loss" "A loss is at most 100 percent."
    LONG_TEXT "live-long-text" "A key or a value has at most {most} bytes."
    MANY_ACTIONS "live-many-actions" "A live run has at most {most} actions."
    ENDED "live-ended" "The run has ended. Go back to an earlier moment, or start again."

    DOWN "live-down" "{server} is down."
    UP "live-up" "{server} is running; only a crashed server can be restarted."
    PAUSED "live-paused" "{server} is frozen."
    RECEIVER_PAUSED "live-receiver-paused" "The receiver of {message} is frozen."
    NOT_PAUSED "live-not-paused" "{server} is not frozen."
    NOTHING_NEW "live-nothing-new" "{server} has applied nothing since its last snapshot."
    NOT_LEADER "live-not-leader" "{server} is not the leader, so it accepts no command."
    HELD "live-held" "{message} is held already."
    NOT_HELD "live-not-held" "{message} is not held."
    NO_COPY "live-no-copy" "Only a request from one server to another can be copied."
    BUSY "live-busy" "{client} still waits for its last call. Let another client call."
    REFUSED "live-refused" "The cluster has refused that: {reason}."

    NO_TAKE_OVER "live-no-take-over" "This program cannot play on from a run of {test}."
    BAD_ANSWER "live-bad-answer" "The program does not answer as a live cluster does. Build it again with the newest tap."
    BAD_TRACE "live-bad-trace" "The trace of the program cannot be read: {reason}"
    BAD_SERVERS "live-bad-servers" "A live run has 1 to {most} servers."
    BAD_SEED "live-bad-seed" "A seed is at most {most}."
    NO_SCENARIO "live-no-scenario" "There is no scenario `{found}`; expected one of: {known}."
    NO_FILE "live-no-file" "This is neither the file nor the link of a live run."
    LONG_FILE "live-long-file" "The file of a live run has at most {most} bytes."
    NO_JSON "live-no-json" "The file of the live run is no JSON from line {line}, column {column} on."
    BAD_MEMBER "live-bad-member" "In the live run, `{place}` is missing or wrong."
    OUT_OF_ORDER "live-out-of-order" "In the live run, `{place}` is before the previous action, at {before} ms. Sort the actions by time."
    UNKNOWN_FIELD "live-unknown-field" "In the live run, the unknown field `{place}` is ignored; expected one of: {known}."
    BAD_ACTION "live-bad-action" "In the live run, `{place}` is no action: {reason}"
    OTHER_VERSION "live-other-version" "This live run has the format {found}, and this program reads only {version}. Get a newer one."
}
