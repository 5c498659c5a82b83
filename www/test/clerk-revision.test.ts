/** A new run has Clerks that skip a hint to a silent leader. A run that release 0.1.5 kept has its own Clerks. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { loadCore, type Engine } from '../src/engine/engine.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('cancelAnimationFrame', () => {});
const core = await loadCore();

const START = { servers: 5, clients: 1, seed: '42' };
const earlierRun = (): Engine => core.play(JSON.stringify({ format: 1, ...START, clerk: { give_up_after: 8000 } }));

/** Puts the leader and the next server into a minority, and returns whether a Put returns within 500 ms. */
function putsSoon(engine: Engine): boolean {
  for (const line of ['timeout 1', 'partition 1 2']) {
    engine.run(line);
    engine.seek(engine.now() + 1000);
  }
  engine.run('put x 1 @1');
  engine.seek(engine.now() + 500);
  return engine.view().clients.every(({ waiting }) => !waiting);
}

test('a new run has the latest Clerks, with and without settings, and so has its link', () => {
  expect(putsSoon(earlierRun())).toBe(false);
  for (const settings of [{}, { 'config.batch_max': 5 }]) {
    const engine = core.start({ ...START, settings });
    expect(putsSoon(engine)).toBe(true);
    const linked = core.openLink(engine.link());
    linked.seek(engine.now());
    expect(linked.hash()).toBe(engine.hash());
  }
});

test.each([
  ['release 0.1.5', earlierRun],
  ['this release', () => core.start(START)],
])('a run that %s kept comes back with all its branches', async (_, begin) => {
  const engine = begin();
  putsSoon(engine);
  engine.seek(engine.now() - 1);
  engine.run('heal');
  const moment = { tick: engine.now(), events: engine.view().eventCount, hash: engine.hash() };
  const run = new SimulatedRun();
  await run.open.first(START, START.seed);
  const kept = { moment: { ...moment, link: engine.link(), record: engine.record() }, playing: false };
  expect(await run.earlier.restore(kept)).toBe('restored');
  expect(engine.branches()).toHaveLength(2);
  expect(run.engine?.branches()).toEqual(engine.branches());
  expect([run.engine?.hash(), run.settings]).toEqual([engine.hash(), {}]);
});
