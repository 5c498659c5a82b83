// The inputs of bench-growth.mjs. One seed gives the same inputs for every build.

/** @typedef {(below: number) => number} Random a whole number from 0 to before `below` */

/**
 * @param {number} seed
 * @returns {Random}
 */
export function randomOf(seed) {
  let state = (seed % 0x7fff_fffe) + 1;
  return (below) => (state = (state * 48_271) % 0x7fff_ffff) % below;
}

/**
 * @param {Random} random
 * @param {number} count
 * @returns {{ key: string, value: string }[]} pairs with distinct keys
 */
export function pairs(random, count) {
  return Array.from({ length: count }, (_, i) => ({ key: `user${random(1e6)}-${i}`, value: `v${random(1e9)}` }));
}

/** @type {(random: Random, count: number) => string[]} */
export const puts = (random, count) => pairs(random, count).map(({ key, value }) => `put ${key} ${value}`);

/** @type {(random: Random, count: number) => string} A block with a caption after each tenth Put. */
export function story(random, count) {
  const lines = puts(random, count).map((line, i) => (i % 10 === 9 ? `${line}\n> ${i + 1} keys are stored.` : line));
  return ['servers: 3', ...lines].join('\n');
}

/** The virtual ms between two Puts of a scenario. */
export const PUT_EVERY = 100;

/**
 * A scenario file of Puts, with an expectation for each if `expects`.
 * @type {(random: Random, count: number, expects?: boolean) => string}
 */
export function scenario(random, count, expects = false) {
  const all = pairs(random, count).map((pair, i) => ({ ...pair, at: 1000 + PUT_EVERY * i }));
  const steps = all.map(({ key, value, at }) => ({ at, do: `put ${key} ${value}` }));
  const expect = all.map(({ key, value, at }) => ({ by: at + 2000, that: { store: key, value } }));
  const until = 3000 + PUT_EVERY * count;
  return JSON.stringify({ format: 1, revision: 2, seed: random(1e6), steps, ...(expects && { expect }), until });
}

/**
 * A scenario file in which all clients work until this second.
 * @type {(random: Random, seconds: number, work: string, more?: object) => string}
 */
export function workload(random, seconds, work, more = {}) {
  const steps = [{ at: 600, do: `all work ${work}` }];
  return JSON.stringify({ format: 1, revision: 2, seed: random(1e6), steps, until: 1000 * seconds, ...more });
}

/** @type {(random: Random, count: number) => string} A scenario file of Puts, after which all disks are lost. */
export function violation(random, count) {
  const { steps, until, ...start } = JSON.parse(scenario(random, count));
  const wipes = [1, 2, 3].flatMap((server) => [`wipe ${server}`, `restart ${server}`]);
  const end = [
    { at: until, do: wipes },
    { at: until + 1000, do: 'put x 1' },
  ];
  return JSON.stringify({ ...start, servers: 3, steps: [...steps, ...end], until: until + 2000 });
}

export const GETS_AND_APPENDS = '20 50 keys 1 gets 50 appends 50';

/**
 * Calls of five clients on one key, with distinct values and deletes. One late Get is stale.
 * @param {Random} random
 * @param {number} count
 * @returns {string} lines of JSON
 */
export function history(random, count) {
  const free = [0, 0, 0, 0, 0];
  const timed = Array.from({ length: count }, () => {
    const client = free.indexOf(Math.min(...free));
    const call = (free[client] ?? 0) + 1 + random(200);
    const end = (free[client] = call + 20 + random(80));
    return { client: client + 1, call, end, effect: call + random(end - call) };
  });
  /** @type {string | undefined} */
  let held;
  const calls = timed
    .sort((one, other) => one.effect - other.effect)
    .map(({ client, call, end }, i) => {
      const [die, before, value] = [random(100), held, `v${i}${'x'.repeat(random(20))};`];
      const op = die < 45 ? 'get' : die < 75 ? 'put' : die < 95 ? 'append' : 'delete';
      held = { get: before, put: value, append: (before ?? '') + value, delete: undefined }[op];
      const writes = op === 'put' || op === 'append';
      const answer = before === undefined && !writes ? 'no-key' : op === 'get' ? { value: before } : 'ok';
      return { client, call, return: end, op, key: 'k', ...(writes && { value }), answer };
    });
  const reads = calls.filter(({ answer }) => typeof answer === 'object');
  Object.assign(reads[Math.floor(0.9 * reads.length)] ?? {}, { answer: reads[Math.floor(0.8 * reads.length)]?.answer });
  const lines = calls.sort((one, other) => one.call - other.call).map((call) => JSON.stringify(call));
  return lines.join('\n');
}

/** @type {(random: Random, count: number) => string} Three logs of one history, with a new term now and then. */
export function logs(random, count) {
  let term = 1;
  const terms = Array.from({ length: count }, () => (term += random(10) === 0 ? 1 : 0));
  return [0, 1, 3].map((missing, i) => `S${i + 1}: ${terms.slice(0, count - missing).join(' ')}`).join('\n');
}

/** @type {(random: Random, count: number) => string} A typed history in which two clients write and read in turn. */
export function bars(random, count) {
  const values = Array.from({ length: count / 2 }, () => 10 + random(90));
  const gap = ' '.repeat(10);
  return `C1: ${values.map((value) => `|-Wx${value}-| ${gap}`).join('')}\nC2: ${values.map((value) => `${gap}|-Rx${value}-| `).join('')}`;
}
