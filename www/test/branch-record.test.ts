/** A record of a run gives the same branches in a fresh engine, wherever the reader has acted. */
import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadCore, type Engine } from '../src/engine/engine.ts';
import { atOnce } from '../src/engine/portions.ts';
import { LabError } from '../src/engine/errors.ts';
import { earlierRecord } from '../src/simulation/earlier-format.ts';
import { engineFor } from '../src/simulation/opened-run.ts';
import type { Origin } from '../src/simulation/origin.ts';
import { keptAsEarlier } from './earlier-run.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
const core = await loadCore();
const scenario = (name: string): Origin => ({
  kind: 'file',
  json: readFileSync(new URL(`../../core/cli/gallery/scenarios/${name}.json`, import.meta.url), 'utf8'),
});

const STARTS: Record<string, Origin> = {
  'a plain run': { kind: 'options', servers: 3, clients: 2, seed: '42' },
  'Figure 7': scenario('figure-7'),
  'Figure 8': scenario('figure-8'),
};
const LINES = ['put x 1', 'c2 get x', 'crash 1', 'restart 1', 'timeout 2', 'isolate 3', 'heal', 'delay 5 5'];
/** The last seeds have rare cases: time that passes without an event, and actions without an event. */
const SEEDS = [...Array.from({ length: 100 }, (_, at) => at + 1), 211, 761, 1645];
const MOVES = 20;

/** Makes a random move, and returns its name. */
function move(engine: Engine, below: (limit: number) => number): string {
  const [line, branch] = [LINES[below(LINES.length)]!, below(engine.branches().length)];
  const tick = [0, engine.now(), engine.end(), below(engine.end() + 300)][below(4)]!;
  const moves = Object.entries({
    [line]: () => engine.run(line),
    step: () => engine.step(),
    back: () => engine.stepBack(),
    [`seek ${tick}`]: () => engine.seek(tick),
    [`branch ${branch}`]: () => atOnce(engine.toBranch(branch)),
  });
  const [name, make] = moves[below(moves.length)]!;
  try {
    make();
  } catch (error) {
    // A line may be refused, such as a crash of a server that is down.
    if (!(error instanceof LabError)) throw error;
  }
  return name;
}

test.each(Object.entries(STARTS))('random moves in %s are repeated with equal branches', async (_, origin) => {
  for (const seed of SEEDS) {
    let state = seed;
    const below = (limit: number): number => (state = (state * 48_271) % 0x7fff_ffff) % limit;
    const engine = engineFor(core, origin);
    const earlier = keptAsEarlier(engine);
    const moves = Array.from({ length: MOVES }, () => move(engine, below));
    const records = [{ branches: engine.records(), branch: engine.branch() }];
    if (earlier().moment.record)
      records.push((await earlierRecord(core, earlier(), { origin })) as (typeof records)[0]);
    for (const { branches, branch } of records) {
      const fresh = engineFor(core, origin);
      atOnce(fresh.plan(branches, branch));
      if (branches.length === 1) atOnce(fresh.toPlace(branches[0]!.seen!));
      expect([fresh.branch(), fresh.branches()], `seed ${seed}: ${moves.join(', ')}`).toEqual([
        engine.branch(),
        engine.branches(),
      ]);
      fresh.free();
    }
    engine.free();
  }
});
