// @module-tag runs
/** The page decides nothing by a text that the bindings have made for display. */
import { readFileSync } from 'node:fs';

import { expect, test, vi } from 'vitest';

import { Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { briefOf } from '../src/panels/log-command.ts';
import { requestMarks } from '../src/player/request-marks.ts';
import { canDo, linesOf } from '../src/player/steps.ts';
import { directed, engineOf } from './directed.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../core/cli/gallery/scenarios/${name}.json`, import.meta.url), 'utf8');
/** The fields and methods with such texts. All texts below them count. */
const DISPLAY = new Set([
  'text',
  'long_text',
  'command',
  'result',
  'request',
  'about',
  'recording',
  'fields',
  'line',
  'facts',
]);
const STEPS = ['crash', 'write', 'cut', 'lose', 'read', 'work', 'repair'] as const;
const LINES = `put x 1; get x; get y; isolate 2; append x "a b"; cas x 1 2; get x via version; delete y; loss 20; calm; heal;
  all work 20 50; all rest; partition 1 2 | 3 4 | 5; put z 1; heal; wipe 1; wipe 2; wipe 3; wipe 4; wipe 5; get x`;

function scrambled(value: unknown, name: string): unknown {
  if (typeof value === 'string') return DISPLAY.has(name) ? '#'.repeat(value.length) : value;
  if (Array.isArray(value)) return value.map((each) => scrambled(each, name));
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, scrambled(each, name === 'facts' ? name : key)]),
  );
}

/** The situation, the marks, the cells of the logs and the buttons, in every scenario and in a run by hand. */
async function decisions() {
  const { run, player, narrator, at } = await directed();
  const all: unknown[] = [];
  const look = (tick: number, ...lines: string[]): void => {
    at(tick, ...lines);
    const { why, next, accused, stuck } = run.headline({ fraction: 0, realTime: 0, playing: false }, player);
    const buttons = STEPS.map((step) => [canDo(step, run), linesOf(step, run, run.key)]);
    const cells = run.values.window.servers.map(({ entries }) => entries.map(briefOf));
    all.push([
      narrator.situation?.name,
      why,
      next,
      accused,
      run.marks,
      requestMarks(run.calls(), stuck),
      buttons,
      cells,
    ]);
  };
  for (const [i, line] of LINES.split(/;\s+/).entries()) {
    look(500 * (i + 1), line);
    look(500 * (i + 1) + 150);
  }
  for (const { id } of JSON.parse(read('index'))) {
    run.open.file(read(id), id);
    for (const { tick } of run.captions.list) look(tick);
  }
  return { all, sample: run.engine?.events(0, 1)[0]?.text };
}

test('the entries of a message and the cut of a value arrive as data', async () => {
  const { run, at } = await directed();
  const engine = engineOf(run);
  const carried = () =>
    engine.view().messages.flatMap(({ id }) => engine.fields(id).flatMap(({ entry = [] }) => [...entry]));
  at(1000, 'put x a…', `put y ${'a'.repeat(201)}`);
  while (carried().length === 0 && engine.now() < 1500) engine.step();
  expect(carried().slice(0, 2)).toEqual([2, 1]);
  at(2000);
  expect(engine.inspect(1).store.map((pair) => pair.is_cut)).toEqual([undefined, true]);
});

test('scrambled texts change no situation, mark or button', async () => {
  const plain = await decisions();
  const methods = Session.prototype as unknown as Record<string, (...given: unknown[]) => unknown>;
  for (const name of Object.getOwnPropertyNames(methods).filter((each) => each !== 'constructor')) {
    const method = methods[name]!;
    vi.spyOn(methods, name).mockImplementation(function (this: Session, ...given) {
      return scrambled(method.apply(this, given), name);
    });
  }
  const { all, sample } = await decisions();
  expect(sample).toMatch(/^#+$/);
  expect(all).toEqual(plain.all);
});
