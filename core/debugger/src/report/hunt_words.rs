//! All that a hunt says of its faults, its steps and its findings.

use crate::finding::catalogue::hunted;
use crate::statement::{self, Statement};
use kvraft_engine::sentence::{Facts, Sentence, Word};

pub fn statement(word: &'static Word, facts: Facts) -> Statement {
    Statement { code: word.code, sentence: Sentence::new(word.english, facts) }
}

words! {
    /// The sentences of classes, steps and kinds of findings, for translations.
    WORDS, hunted::WORDS, statement::WORDS:

    UNKNOWN_FAULT "faults-unknown" "Unknown fault `{found}`; expected one of: {known}."

    NETWORK "class-network" "The course's network can produce this run."
    SCHEDULE "class-schedule" "This run needs a schedule that is legal, but rare in the course's tests."
    LATE "class-late" "This run needs a late request. The paper allows those, but the course's network delays a request by 26 ms at most."
    DUPLICATE "class-duplicate" "This run needs a request that arrives twice. The paper allows those, but the course's network makes none."

    IN_SERVICE "layer-service" "Look at your service: up to here, Raft has given it the same commands on every server."
    IN_GROUP "layer-group" "Look at the servers of your groups first: Raft has given them the same commands, and one has handled a shard wrongly."
    IN_CONTROLLER "layer-controller" "Look at your controller first."
    IN_CLERK "layer-clerk" "Look at your Clerk first."
    IN_RAFT "layer-raft" "Look at your Raft first: it has gone wrong beneath the service."

    FIVE_SERVERS "step-five-servers" "The cluster has five servers."
    LARGE_SNAPSHOTS "step-large-snapshots" "Each snapshot has more than {bytes} bytes."
    LEADER "step-leader" "{server} becomes leader of term {term}."
    LEADERS "step-leaders" "After {count} more elections, {server} is leader of term {term}."
    CALM "step-calm" "The faults end: all servers are up and connected."
    COMMAND "step-command" "{server} accepts the command `{command}` at index {index}."
    COMMANDS "step-commands" "{server} accepts {count} commands, the last at index {index}."
    OFFER "step-offer" "{server} is offered the command `{command}`."
    OFFERS "step-offers" "{server} is offered {count} commands."
    CALL "step-call" "{from} calls `{command}`."
    CALLS "step-calls" "{from} makes up to {count} calls in a row."
    LONG_VALUE "step-long-value" "{from} writes a value of more than {bytes} bytes."
    LOSS "step-loss" "The {rpc} from {from} to {to} is lost."
    RESPONSE_LOSS "step-response-loss" "The response of {to} to the {rpc} of {from} is lost."
    HELD "step-held" "The {rpc} from {from} to {to} is delayed by {ms} ms."
    HELD_UNTIL "step-held-until" "The {rpc} from {from} to {to} is delayed until {until} s."
    RESPONSE_HELD "step-response-held" "The response of {to} to the {rpc} of {from} is delayed by {ms} ms."
    RESPONSE_HELD_UNTIL "step-response-held-until" "The response of {to} to the {rpc} of {from} is delayed until {until} s."
    TWICE "step-duplicate" "The {rpc} from {from} to {to} is duplicated."
    TWICE_UNTIL "step-duplicate-until" "The {rpc} from {from} to {to} arrives a second time at {until} s."
    PARTITION "step-partition" "A partition separates {side} from the others."
    PARTITION_UNTIL "step-partition-until" "A partition separates {side} from the others until {until} s."
    CUT "step-cut" "All requests from {from} to {to} are lost."
    CUT_UNTIL "step-cut-until" "All requests from {from} to {to} are lost until {until} s."
    CRASH "step-crash" "{server} crashes."
    CRASH_UNTIL "step-crash-until" "{server} crashes, and is down until {until} s."
    WRITE_CRASH "step-write-crash" "{server} crashes at a write to its disk."
    WRITE_CRASH_UNTIL "step-write-crash-until" "{server} crashes at a write to its disk, and is down until {until} s."
    WRITE_CRASH_AT "step-write-crash-at" "{server} crashes at the write to its disk at {at}."
    WRITE_CRASH_AT_UNTIL "step-write-crash-at-until" "{server} crashes at the write to its disk at {at}, and is down until {until} s."
    LAG "step-lag" "The next requests of {from} take {ms} ms each."
    CONTROLLER_STARTS "step-controller-starts" "A new controller, {controller}, starts."
    JOINS "step-joins" "{controller} lets {group} join."
    LEAVES "step-leaves" "{controller} lets {group} leave."
    CHANGES_AGAIN "step-changes-again" "{controller} asks for the last change again."
    SWITCHED_OFF "step-switched-off" "{group} has left, and is switched off."
    GROUP_CRASH "step-group-crash" "All servers of {group} crash."
    GROUP_CRASH_UNTIL "step-group-crash-until" "All servers of {group} crash, and are down until {until} s."
    CONTROLLER_CRASH "step-controller-crash" "{controller} crashes."
    CONTROLLER_CUT "step-controller-cut" "{controller} is cut off from all servers."
    CONTROLLER_CUT_UNTIL "step-controller-cut-until" "{controller} is cut off from all servers until {until} s."
    LIMIT "step-limit" "The servers have a `maxraftstate` of {bytes} bytes."
    SNAPSHOT "step-snapshot" "The service of {server} takes a snapshot up to index {index}."
    SNAPSHOTS "step-snapshots" "The service is told to take a snapshot after every {every} entries."
    SLOW_READER "step-slow-reader" "The service of {server} does not read `applyCh` for {ms} ms."
    PAUSE "step-pause" "{server} pauses for {ms} ms before the lock at {at}."
    STALL "step-stall" "{server} pauses for {ms} ms before the send at {at}."
}
