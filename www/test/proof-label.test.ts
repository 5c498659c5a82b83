/** Raft allows a leader without a no-op. So a proof that needs one is not called broken. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { compileAnswersWith, loadAnswers } from '../src/engine/answers.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url));
const gallery = (name: string) => read(`core/cli/gallery/scenarios/${name}.json`).toString();

initSync({ module: read('wasm/pkg/page/kvraft_wasm_bg.wasm') });
compileAnswersWith(() => WebAssembly.compile(read('wasm/pkg/answers/kvraft_answers_bg.wasm')));
vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('cancelAnimationFrame', () => {});
const answers = await loadAnswers();

async function opened(file: string): Promise<SimulatedRun> {
  const [run, size] = [new SimulatedRun(), { servers: 3, clients: 1 }];
  await run.open.first(size, '1', async () => run.open.record({ origin: { kind: 'file', json: file } }));
  return run;
}

test('a proof has the switch, and no fault', async () => {
  const run = await opened(answers.canArise('S1: 1 1; S2: 1 2; S3: 1 1').scenario!);
  expect([run.bugs, run.faults]).toEqual([['no-noop'], []]);
});

test.each([
  ['a file with captions', JSON.stringify({ format: 1, servers: 3, bugs: ['no-noop'], steps: [{ say: 'Look.' }] })],
  ['the museum’s scenario', gallery('bugs/no-noop')],
])('%s has the fault', async (_, file) => {
  expect((await opened(file)).faults).toEqual(['no-noop']);
});

test.each(['figure-8', 'first-election'])('a reader who turns the switch on in %s sees the fault', async (name) => {
  const run = await opened(gallery(name));
  run.open.configure({ ...run.settings, bugs: ['no-noop'] });
  expect(run.faults).toEqual(['no-noop']);
});
