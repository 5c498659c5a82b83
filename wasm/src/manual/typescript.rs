//! The declarations that cannot be derived from Rust's types.

use wasm_bindgen::prelude::*;

// These methods are generic so that they refuse an argument that is certainly wrong, and accept an
// argument that may be right. For example, `kind.startsWith('persist-')` does not narrow an effect.
// `apply` has two signatures so that a subclass can override it with a parameter `ServerEffect`.
#[wasm_bindgen(typescript_custom_section)]
const METHODS: &str = r#"
/** How a Get reads. */
export type ReadVia = "log" | "index" | "lease" | "version";

/** The second signature matches every literal with a character, but not the type `string`. */
interface AllowedVia {
    [unknown: string]: string;
    [literal: `${any}${any}`]: ReadVia;
}

/** A `Command` whose `via` is a `ReadVia`, or a string that is known only at run time. */
export type CheckedCommand<Via extends string> =
    | Exclude<Command, { get: unknown }>
    | { get: { key: string; via?: ReadVia | (Via & AllowedVia[Via]) } };

/** The kinds of the effects that `Durable` applies. */
export type WriteKind = Extract<ServerEffect["kind"], `persist-${string}`>;

export interface Clerk {
    /** Starts a call. Throws `call-under-way` if the last one has not returned. */
    call<Via extends string = string>(command: CheckedCommand<Via>): void;
}

export interface Server {
    /**
     * Delivers a client's request. It is proposed to Raft if this server is leader, and refused
     * otherwise. A key has at most 1,024 bytes, and a value at most 1 MiB.
     */
    propose<Via extends string = string>(request: Omit<ClientRequest, "command"> & { command: CheckedCommand<Via> }): void;
}

export interface Durable {
    /**
     * Applies an effect whose kind begins with `persist-`, and returns its `id`. Throws
     * `write-out-of-order` if the write cannot follow those before it.
     */
    apply(write: Extract<ServerEffect, { kind: WriteKind }>): number;
    /** The same for any effect that may be a write, with its bytes in either form. */
    apply<Kind extends string = string>(
        write: AnyBytes<ServerEffect> & { kind: [Extract<WriteKind, Kind>] extends [never] ? WriteKind : Kind },
    ): number;
}
"#;
