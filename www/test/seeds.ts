/** How many seeds a random test tries. `tests/engine/src/seeds.rs` reads the same variable for the tests in Rust. */

const text = process.env['KVRAFT_SEED_FACTOR'] ?? '1';
if (!/^[1-9]\d*$/.test(text)) throw new Error(`KVRAFT_SEED_FACTOR is "${text}"; write it as 10`);

/** It is 10 before a release. */
export const SEED_FACTOR = Number(text);

/** The seeds that `KVRAFT_SEEDS=500..600` chooses, or else the first `count`. */
export function seeds(count: number) {
  const [first = 0, end = 0] = (process.env['KVRAFT_SEEDS'] ?? `0..${count}`).split('..').map(Number);
  return Array.from({ length: end - first }, (_, i) => first + i);
}

/** Numbers from 0 to 1. */
export function randomOf(seed: number) {
  let state = BigInt(seed);
  return () => {
    state = BigInt.asUintN(64, state * 6364136223846793005n + 1442695040888963407n);
    return Number(state >> 40n) / 2 ** 24;
  };
}
