//! The declarations that let TypeScript narrow a result by its `kind` or `verb`.
//!
//! Methods return the exact types. Those are subtypes of interfaces such as `EventView`, which programs
//! extend and make values of.
//! `www/test/binding-types.test.ts` compares these declarations with the core's lists and with runs.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const EXACT: &str = r#"
/** The kinds of events. A later release may add kinds. */
export type EventKind =
    | "append-refused" | "appended" | "applied" | "became-leader" | "bridged" | "called"
    | "calmed" | "change-abandoned" | "committed" | "compacted" | "crashed" | "cut"
    | "cut-one-way" | "delivered" | "disk-full" | "dropped" | "duplicated" | "election-started"
    | "follower-lost-entries"
    | "gave-up" | "healed" | "held" | "ignored" | "membership-entered" | "mended"
    | "partitioned" | "paused" | "persisted" | "pre-vote-granted" | "pre-vote-refused"
    | "pre-vote-started" | "quorum-lost" | "released" | "restarted" | "restored" | "resumed"
    | "returned" | "sent" | "skipped" | "snapshot-installed" | "stepped-down"
    | "transfer-abandoned" | "transfer-started" | "truncated" | "tuned" | "vote-granted"
    | "vote-refused" | "writes-lost" | "written";

/** For a field of an event, the kinds that always have it. Other kinds may have it, too. */
interface KindsWithField {
    server:
        | "append-refused" | "appended" | "applied" | "became-leader" | "change-abandoned"
        | "committed" | "compacted" | "crashed" | "disk-full" | "election-started" | "ignored"
        | "membership-entered" | "paused" | "persisted" | "pre-vote-granted"
        | "pre-vote-refused" | "pre-vote-started" | "quorum-lost" | "restarted" | "restored"
        | "resumed" | "skipped" | "snapshot-installed" | "stepped-down" | "transfer-abandoned"
        | "transfer-started" | "truncated" | "vote-granted" | "vote-refused" | "writes-lost"
        | "written" | "follower-lost-entries";
    client: "called" | "gave-up" | "returned";
    peer:
        | "append-refused" | "ignored" | "pre-vote-granted" | "pre-vote-refused"
        | "transfer-abandoned" | "transfer-started" | "vote-granted" | "vote-refused"
        | "follower-lost-entries";
    term:
        | "appended" | "applied" | "became-leader" | "election-started" | "pre-vote-granted"
        | "pre-vote-refused" | "pre-vote-started" | "quorum-lost" | "skipped" | "stepped-down"
        | "vote-granted" | "vote-refused";
    index:
        | "append-refused" | "appended" | "applied" | "called" | "committed" | "compacted"
        | "gave-up" | "membership-entered" | "restored" | "returned" | "skipped"
        | "snapshot-installed" | "truncated" | "writes-lost" | "follower-lost-entries";
    message: "delivered" | "dropped" | "duplicated" | "held" | "released" | "sent";
    tuning: "tuned";
}

type FieldsOfEvent<Kind> = {
    [Field in keyof KindsWithField as Kind extends KindsWithField[Field] ? Field : never]:
        Field extends "tuning" ? TuningView & { verb: ActionVerb } : number;
};

/** An event whose `kind` says which fields it has. A later release may add kinds. */
export type ExactEvent = { [Kind in EventKind]: EventView & { kind: Kind } & FieldsOfEvent<Kind> }[EventKind];

/** An answer whose `kind` says which fields it has. */
export type ExactAnswer = AnswerView & (
    | { kind: "ok" }
    | { kind: "value"; value: string }
    | { kind: "no-key" }
    | { kind: "cas-failed"; value: string }
    | { kind: "wrong-version"; version: number }
    | { kind: "maybe" }
    | { kind: "too-long" }
);

/** A command whose `verb` says which fields it has. */
export type ExactCommand = CommandView & (
    | { verb: "get" }
    | { verb: "put"; value: string }
    | { verb: "append"; value: string }
    | { verb: "delete" }
    | { verb: "cas"; expected: string; value: string }
    | { verb: "open-session" }
);

/** An operation with an exact command and an exact answer. */
export interface ExactOperation extends OperationView {
    request?: ExactCommand;
    answer?: ExactAnswer;
}

/** A client with exact operations. */
export interface ExactClient extends ClientView {
    history: ExactOperation[];
}

/** A decision with an exact answer. */
export interface ExactDecision extends DecisionView {
    answer: ExactAnswer | undefined;
}

/** A log entry with an exact command. */
export interface ExactEntry extends EntryView {
    command?: ExactCommand;
}

/** One server's log with exact entries. */
export interface ExactLog extends LogView {
    entries: ExactEntry[];
}

/** The logs with exact entries. */
export interface ExactLogs extends LogsView {
    servers: ExactLog[];
}

/** The verbs of the action language. A later release may add verbs. */
export type ActionVerb =
    | "put" | "append" | "get" | "delete" | "cas" | "crash" | "restart" | "pause" | "resume"
    | "timeout" | "heartbeat" | "transfer" | "compact" | "wipe" | "option" | "members"
    | "add" | "remove"
    | "isolate" | "partition" | "bridge" | "oneway" | "cut" | "mend" | "heal" | "calm" | "delay"
    | "loss" | "duplicate" | "late" | "reorder" | "order" | "bandwidth" | "disk" | "lie"
    | "disorder" | "full" | "clock" | "deliver" | "drop" | "copy" | "hold" | "release"
    | "detach" | "attach" | "work" | "rest" | "patience" | "retry" | "again" | "request"
    | "sessions" | "timers" | "propose";

/** An action with one of the known verbs. */
export type ExactAction = ActionView & { verb: ActionVerb; command?: ExactCommand };

/** A notable moment whose `kind` says which fields it has. A later release may add kinds. */
export type ExactMark = MarkView & (
    | { kind: "leader"; server: number; term: number }
    | { kind: "crashed"; server: number }
    | { kind: "restarted"; server: number }
    | { kind: "cut" }
    | { kind: "healed" }
    | { kind: "added"; server: number }
    | { kind: "removed"; server: number }
    | { kind: "violation"; property: string }
);
"#;
