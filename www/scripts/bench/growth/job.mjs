// What the interfaces of bench-growth.mjs have in common.

/**
 * @typedef {object} Cost
 * @property {number} ms of CPU time
 * @property {number} [mebibytes] the memory of the core
 * @property {number} [longest] the longest task of a page, in ms of CPU time
 */

/**
 * A feature at a size. `grows` is the factor by which the job itself grows with ten times the size.
 * @template Work
 * @typedef {readonly [name: string, size: number, grows: 1 | 10 | 100, work: Work]} Job
 */

/**
 * @typedef {object} Trial
 * @property {string} clone the repository, with its builds
 * @property {number} size
 * @property {number} seed
 */

/** The ms after which a trial counts as failed. */
export const PATIENCE = 180_000;
