// Prepares the list of scenarios: the opening of each, and a small picture of its run with a lane per server. The build
// plays each scenario with the same wasm that it serves, so the pictures are never outdated.
import { readFileSync } from 'node:fs';

import { decodeFrame } from '../../src/engine/frame.ts';
import { pageCore } from './page-core.mjs';

const folder = new URL('../../../core/cli/gallery/scenarios/', import.meta.url);
const NAME = 'scenarios/strips.json';

/** Samples taken of each run. */
const SAMPLES = 96;
const KINDS = { crashed: 0, follower: 1, candidate: 2, leader: 3, paused: 4 };

/**
 * A summary of a run. Each lane is a server: segments [samples, term, kind], one after the other.
 * @param {{ Session: typeof import('../../../wasm/pkg/page/kvraft_wasm.js').Session }} wasm
 */
export function stripOf({ Session }, json) {
  const session = Session.play(json);
  const { until, servers = 5 } = JSON.parse(json);
  const lanes = Array.from({ length: servers }, () => []);
  for (let sample = 0; sample < SAMPLES; sample++) {
    session.seek(Math.round(((sample + 0.5) * until) / SAMPLES));
    const view = decodeFrame(session.frame());
    for (const [at, lane] of lanes.entries()) {
      const { role, status, term } = view.servers[at];
      const kind = KINDS[status === 'up' ? role : status];
      const last = lane.at(-1);
      if (last?.[1] === term && last[2] === kind) last[0] += 1;
      else lane.push([1, term, kind]);
    }
  }
  session.seek(until);
  const part = (tick) => Number((tick / until).toFixed(3));
  const [broken] = session.violations();
  const strip = { lanes, broken: broken === undefined ? null : part(broken.tick) };
  session.free();
  return strip;
}

/**
 * For each scenario, by id: its first caption, and the picture of its run.
 * @returns {Promise<Record<string, import('../../src/simulation/scenario-files.ts').Strip>>}
 */
export async function strips() {
  const wasm = await pageCore();
  const index = JSON.parse(readFileSync(new URL('index.json', folder), 'utf8'));
  const entry = ({ id }) => {
    const json = readFileSync(new URL(`${id}.json`, folder), 'utf8');
    const opening = JSON.parse(json).steps.find((step) => step.say)?.say ?? {};
    return [id, { opening, ...stripOf(wasm, json) }];
  };
  return Object.fromEntries(index.map(entry));
}

/** @returns {import('vite').Plugin} */
export function galleryStrips() {
  return {
    name: 'gallery-strips',
    async generateBundle() {
      const source = JSON.stringify(await strips());
      this.emitFile({ type: 'asset', fileName: NAME, source });
    },
    configureServer(server) {
      server.middlewares.use((request, response, next) => {
        const path = new URL(request.url ?? '/', 'http://localhost').pathname;
        if (!path.endsWith(NAME)) return next();
        strips().then(
          (all) => response.setHeader('content-type', 'application/json').end(JSON.stringify(all)),
          next,
        );
      });
    },
  };
}
