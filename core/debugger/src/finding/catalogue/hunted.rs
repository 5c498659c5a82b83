//! What a hunt finds by itself, and writes into its trace. Each row begins with the title of its
//! kind. The sentences after it are those of the tap, which has them in its files `kinds.go`.

use super::complaint::Complaint;
use super::harm::Harm;
use super::kind::Kind;
use super::topic::Topic;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property::{ElectionSafety, FollowersCatchUp, LeaderElected};
use kvraft_sim::course::failure;

kinds! {
    CONFLICT "kind-conflict" "Two commands at one index"
    TAP_CONFLICT "tap-conflict" "{server} applies {command} at index {index}, where {other} has applied {first}."
        => Kind::hunted("conflict", Topic::Commit).in_nodes(&[failure::APPLY_DIFFERS, failure::INVENTED]);
    GAP "kind-gap" "An index is skipped"
    TAP_GAP "tap-gap" "{server} applies index {index} after index {before}, so its service misses a command."
        => Kind::hunted("gap", Topic::Apply);
    REPEAT "kind-repeat" "An index is applied again"
    TAP_REPEAT "tap-repeat" "{server} applies index {index} again, when its service is at index {before}."
        => Kind::hunted("repeat", Topic::Apply);
    WRONG_INDEX "kind-wrong-index" "A command is applied at another index than it was given"
    TAP_WRONG_INDEX "tap-wrong-index" "{server} applies {command} at index {index}, but Start has returned index {promised} for it."
        => Kind::hunted("wrong-index", Topic::Commit).in_nodes(&[failure::MOVED]);
    BAD_SNAPSHOT "kind-bad-snapshot" "A snapshot has the wrong content"
    TAP_BAD_SNAPSHOT "tap-bad-snapshot" "{server} gives its service a snapshot for index {index} that has the state of index {actual}."
    TAP_CHANGED_SNAPSHOT "tap-changed-snapshot" "{server} gives its service a snapshot for index {index} whose {size} bytes differ from the {written} that the service has written."
    TAP_FOREIGN_SNAPSHOT "tap-foreign-snapshot" "{server} gives its service a snapshot for index {index} that has bytes that the service has not written."
        => Kind::hunted("bad-snapshot", Topic::Snapshot).in_nodes(&[failure::WRONG_SNAPSHOT]);
    NO_LEADER "kind-no-leader" "No leader is elected"
    TAP_NO_ELECTION "tap-no-election" "In 30 s without faults, `GetState` of no server has said that it is leader."
    TAP_NO_LEADER "tap-no-leader" "No server has been leader for 15 s without faults."
    TAP_NO_LEADER_IN_MAJORITY "tap-no-leader-in-majority" "No server has been leader for 15 s while a majority was connected."
        => Kind::hunted("no-leader", Topic::Timer).endangers(&[LeaderElected]).unmet(Complaint::NoLeader)
            .in_nodes(&[failure::NO_LEADER]);
    NO_COMMIT "kind-no-commit" "A new command is never committed"
    TAP_NO_COMMIT "tap-no-commit" "No new command was applied in 30 s without faults, though a leader was given one again and again."
    TAP_NO_COMMIT_IN_MAJORITY "tap-no-commit-in-majority" "No new command was applied in 30 s while a majority was connected, though a leader was given one again and again."
        => Kind::hunted("no-commit", Topic::Response).endangers(&[FollowersCatchUp]).unmet(Complaint::NoAgreement)
            .in_nodes(&[failure::NO_COMMIT, failure::REFUSED]);
    LEFT_BEHIND "kind-left-behind" "A server never catches up"
    TAP_LEFT_BEHIND "tap-left-behind" "After 30 s without faults, the service of {server} is still at index {index}; others have reached index {highest}."
    TAP_LEFT_BEHIND_IN_MAJORITY "tap-left-behind-in-majority" "After 30 s while a majority was connected, the service of {server} is still at index {index}; others have reached index {highest}."
    TAP_LEFT_EMPTY "tap-left-empty" "After 30 s without faults, the service of {server} has applied nothing; others have reached index {highest}."
    TAP_LEFT_EMPTY_IN_MAJORITY "tap-left-empty-in-majority" "After 30 s while a majority was connected, the service of {server} has applied nothing; others have reached index {highest}."
        => Kind::hunted("left-behind", Topic::Response).endangers(&[FollowersCatchUp]).unmet(Complaint::NoAgreement)
            .in_nodes(&[failure::LEFT_BEHIND]);
    DEADLOCK "kind-deadlock" "A deadlock"
    TAP_WAITS_WITH_LOCK "tap-waits-with-lock" "{server} waits at {at} with the lock that it took at {taken}. Waiting for the lock: {waiting}."
    TAP_KEEPS_LOCK "tap-keeps-lock" "{server} has not released the lock that it took at {taken}. Waiting for the lock: {waiting}."
    TAP_DEADLOCK "tap-deadlock" "{server} has not released the lock that it took at {taken} for more than 10 s. Waiting for the lock: {waiting}."
    TAP_DEADLOCK_UNPLACED_SENDING "tap-deadlock-unplaced-sending" "{server} has not released a lock for more than 10 s. Its goroutines wait to send at {sending}. Waiting for the lock: {waiting}."
    TAP_DEADLOCK_UNPLACED "tap-deadlock-unplaced" "{server} has not released a lock for more than 10 s. Waiting for the lock: {waiting}."
    TAP_DEADLOCK_SENDING "tap-deadlock-sending" "{server} has not released the lock that it took at {taken} for more than 10 s. Its goroutines wait to send at {sending}. Waiting for the lock: {waiting}."
        => Kind::hunted("deadlock", Topic::Lock).halts();
    PANIC "kind-panic" "A panic"
    TAP_PANIC "tap-panic" "A server panics at {at}: {message}"
        => Kind::hunted("panic", Topic::Panic).halts();
    EXIT "kind-exit" "The program ends"
    TAP_EXIT_UNNAMED "tap-exit-unnamed" "A server ends the process at {at}: {message}"
    TAP_EXIT "tap-exit" "{server} ends the process at {at}: {message}"
    TAP_EXIT_CODE "tap-exit-code" "A server ends the process with the code {status}."
    TAP_EXIT_OUTPUT "tap-exit-output" "A server ends the process with the code {status}. Its last output: {output}"
        => Kind::hunted("exit", Topic::Exit).halts().in_nodes(&[failure::ENDED]);
    ENDLESS_LOOP "kind-endless-loop" "The program hangs"
    TAP_STOPS_TIME "tap-stops-time" "The loop at {at} runs without a sleep, so virtual time cannot pass."
        => Kind::hunted("endless-loop", Topic::Loops).halts().in_nodes(&[failure::WAITS]);
    ENDLESS_OUTPUT "kind-endless-output" "Output without end"
    TAP_ENDLESS_OUTPUT "tap-endless-output" "A server has printed more than 2 MB at one moment."
        => Kind::hunted("endless-output", Topic::Loops).halts()
            .in_nodes(&[failure::LONG_LINE, failure::NETWORK_FULL, failure::STORAGE_FULL, failure::RUN_TOO_LONG]);
    EXECUTED_TWICE "kind-twice" "A write takes effect twice"
    TAP_TWICE "tap-twice" "{call} of {client} returned {result}: the {call2} has taken effect twice."
        => Kind::hunted("twice", Topic::Service);
    LOST "kind-lost" "A write is lost"
    TAP_NO_ORDER "tap-no-order" "{call} of {client} returned {result}, which no order of the writes to that key gives."
    TAP_DIVERGED "tap-diverged" "{call} of {client} returned {result}, but {call2} of {client2} returned {result2}; Appends cannot lead from one to the other."
    TAP_LOST "tap-lost" "{call} of {client} returned {result}, without {value}, though it began after {call2} of {client2} returned."
    TAP_REORDERED "tap-reordered" "{call} of {client} returned {result}, though the {later} began after {call2} of {client2} returned."
    TAP_VERSION_TWICE "tap-version-twice" "{call} of {client} returned {result}, but the {call2} of {client2} is also known to have made version {version}. Only one can have."
        => Kind::hunted("lost", Topic::Service);
    STALE "kind-stale" "A stale read"
    TAP_STALE "tap-stale" "{call} of {client} returned {result}, though it began after {call2} of {client2} returned {result2}."
    TAP_STALE_AFTER_WRITE "tap-stale-after-write" "{call} of {client} returned {result}, though it began after {call2} of {client2} returned."
        => Kind::hunted("stale", Topic::Service);
    FOREIGN "kind-foreign" "A value that does not belong there"
    TAP_FOREIGN "tap-foreign" "{call} of {client} returned {result}, but nobody has written {value} to that key."
    TAP_FOREIGN_FROM "tap-foreign-from" "{call} of {client} returned {result}, but nobody has written {value} to that key. It is from the {call2} of {client2}."
    TAP_FOREIGN_VERSION "tap-foreign-version" "{call} of {client} returned {result}, which no Put has made."
    TAP_FOREIGN_VERSION_FROM "tap-foreign-version-from" "{call} of {client} returned {result}, which no Put has made. It is from the {call2} of {client2}."
        => Kind::hunted("foreign", Topic::Service);
    WRONG_ERROR "kind-wrong-error" "A call returns the wrong error"
    TAP_TOOK_EFFECT "tap-took-effect" "{call} of {client} returned {result}, but it has taken effect. A Clerk that has retried must return ErrMaybe."
    TAP_TOOK_EFFECT_SEEN "tap-took-effect-seen" "{call} of {client} returned {result}, but it has taken effect: {call2} of {client2} returned {result2}. A Clerk that has retried must return ErrMaybe."
    TAP_NO_RESULT "tap-no-result" "{call} of {client} returned {result}, which is no result that this call can have."
    TAP_CONTRADICTION "tap-contradiction" "{call} of {client} returned {result}, and later {call2} of {client2} returned {result2}. One of the two is wrong."
        => Kind::hunted("wrong-error", Topic::Service);
    NEVER_RETURNS "kind-never-returns" "A call never returns"
    TAP_NEVER_RETURNS "tap-never-returns" "The {call} of {client} has not returned after 30 s without faults, though another Clerk is served."
        => Kind::hunted("never-returns", Topic::Service).unmet(Complaint::NoReply).in_nodes(&[failure::NO_REPLY]);
    NO_SERVICE "kind-no-service" "The service serves nobody"
    TAP_NO_SERVICE "tap-no-service" "The {call} of a new Clerk has not returned after 30 s without faults."
        => Kind::hunted("no-service", Topic::Service).unmet(Complaint::NoReply);
    LOG_SIZE "kind-log-size" "The log grows beyond its bound"
    TAP_LOG_SIZE "tap-log-size" "After 80 more Puts and 30 s, the Raft state of {server} has {size} bytes. maxraftstate is {limit}, and the course allows {bound}."
        => Kind::hunted("log-size", Topic::Service).unmet(Complaint::LargeLog);
    CHANGED_COMMAND "kind-changed-command" "The service changes a command in the log"
    TAP_CHANGED_COMMAND "tap-changed-command" "The command at index {index} has changed after {server} applied it, so the service shares a map or a slice with the log."
        => Kind::hunted("changed-command", Topic::Service).harm(Harm::Danger);
    SHARD_STUCK "kind-shard-stuck" "A shard never serves again"
    TAP_SHARD_STUCK "tap-shard-stuck" "The {call} of a new Clerk has not returned after 30 s without faults. Configuration {number} gives its shard {shard} to {group}."
        => Kind::hunted("shard-stuck", Topic::Service).unmet(Complaint::NoReply);
    CONTROLLER_STUCK "kind-controller-stuck" "The controller never returns"
    TAP_CONTROLLER_STUCK "tap-controller-stuck" "The {method} of {controller} has not returned after 30 s without faults, and no other controller is at work."
        => Kind::hunted("controller-stuck", Topic::Service).unmet(Complaint::NoReply);
    BAD_CONFIG "kind-bad-config" "A wrong configuration"
    TAP_CONFIG_BACK "tap-config-back" "The Query of {controller} returned configuration {number}, though it began after another had returned configuration {floor}."
    TAP_TWO_MEANINGS "tap-two-meanings" "Query has returned two configurations with the number {number}. One gives shard {shard} to {first}, and the other to {group}."
    TAP_NO_MEMBER "tap-no-member" "Configuration {number} gives shard {shard} to {group}, which is none of the groups that have joined and not left."
        => Kind::hunted("bad-config", Topic::Service);
    UNBALANCED "kind-unbalanced" "The shards are dealt out against the rules"
    TAP_UNBALANCED "tap-unbalanced" "Configuration {number} gives {count} shards to {group}, and {least} to {other}."
    TAP_NEEDLESS_MOVE "tap-needless-move" "Configuration {number} moves shard {shard} from {first} to {group}, though neither has joined or left."
        => Kind::hunted("unbalanced", Topic::Service).harm(Harm::Danger);
    TWO_HOLDERS "kind-two-holders" "Two clients hold one lock"
    TAP_TWO_HOLDERS "tap-two-holders" "{call} of {client} returned, though {client2} holds that lock."
        => Kind::hunted("two-holders", Topic::Service);
    LOCK_STUCK "kind-lock-stuck" "A free lock is never acquired"
    TAP_LOCK_STUCK "tap-lock-stuck" "The {call} of {client} has not returned after 30 s without faults, though no client holds that lock."
    TAP_LOCK_SHARED "tap-lock-shared" "The {call} of {client} has not returned after 30 s without faults, while another client holds a lock with another name."
        => Kind::hunted("lock-stuck", Topic::Service).unmet(Complaint::NoReply);
    PROTOCOL "kind-protocol" "A line that the node protocol does not allow"
        => Kind::hunted("protocol", Topic::Protocol)
            .in_nodes(&[
                failure::NO_LINE, failure::NO_JSON, failure::OUT_OF_STEP, failure::UNKNOWN,
                failure::MISSING, failure::NUMBER, failure::STRING, failure::LIST,
                failure::OBJECT, failure::CHOICE, failure::UNASKED, failure::TO_ITSELF,
            ]);
    TWO_LEADERS "kind-two-leaders" "Two leaders in one term"
    TAP_TWO_LEADERS "tap-two-leaders" "{other} and {server} have both said that they lead term {term}."
        => Kind::hunted("two-leaders", Topic::Count).endangers(&[ElectionSafety]).hidden()
            .in_nodes(&[failure::TWO_LEADERS]);
    SPIN "kind-spin" "A loop without a sleep"
    TAP_SPIN "tap-spin" "The loop at {at} runs without a sleep, and keeps a CPU busy for as long as it waits."
        => Kind::hunted("spin", Topic::Loops).halts().hidden();
    ROLLBACK "kind-rollback" "A snapshot takes the service back"
    TAP_ROLLBACK "tap-rollback" "{server} gives its service a snapshot up to index {index}, when the service is at index {before}."
        => Kind::hunted("rollback", Topic::Apply).harm(Harm::Danger).in_nodes(&[failure::SNAPSHOT_BACK]);
    NOT_REPLAYED "kind-not-replayed" "The log is not applied again after a restart"
    TAP_NOT_REPLAYED "tap-not-replayed" "{server} restarts, and the first index that it applies is {index}. A service that has lost its state needs those from index {needed} on."
        => Kind::hunted("not-replayed", Topic::Apply).harm(Harm::Danger);
    STORM "kind-storm" "Requests without end"
    TAP_STORM "tap-storm" "After the faults, {count} requests were sent in {seconds} s, but the cluster still has not caught up."
        => Kind::hunted("storm", Topic::Response).harm(Harm::Danger).endangers(&[FollowersCatchUp])
            .unmet(Complaint::Requests).in_nodes(&[failure::STORM]);
    STALE_TAIL "kind-stale-tail" "Entries are kept after a snapshot that contradicts them"
        => Kind::hunted("stale-tail", Topic::Snapshot).harm(Harm::Danger).in_nodes(&[failure::STALE_TAIL]);
}

/// Any other kind: that of a newer tap, or a failed demand of a test.
pub(crate) const OTHER: &Kind = &Kind::hunted("", Topic::Service).harm(Harm::Danger);
