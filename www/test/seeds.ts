/** How many seeds a random test tries. `tests/engine/src/seeds.rs` reads the same variable for the tests in Rust. */

const text = process.env['KVRAFT_SEED_FACTOR'] ?? '1';
if (!/^[1-9]\d*$/.test(text)) throw new Error(`KVRAFT_SEED_FACTOR is "${text}"; write it as 10`);

/** It is 10 before a release. */
export const SEED_FACTOR = Number(text);
