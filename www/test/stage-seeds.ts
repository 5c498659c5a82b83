/** The seeds with which tests run the checks of the stages. `KVRAFT_SEEDS=0..200` chooses them. */
import { SEED_FACTOR } from './seeds.ts';

const [FIRST = 0, END = 0] = (process.env['KVRAFT_SEEDS'] ?? `0..${Math.ceil(SEED_FACTOR / 4)}`)
  .split('..')
  .map(Number);
export const SEEDS = Array.from({ length: END - FIRST }, (_, at) => FIRST + at);
/** A learner gets the searches of seed 0. They take long, so only a wider run has others. */
export const IS_WIDE = process.env['KVRAFT_SEEDS'] !== undefined;
export const SEARCH_SEEDS = IS_WIDE ? SEEDS : [0];
