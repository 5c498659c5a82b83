import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { EMPTY_VIEW } from '../src/engine/frame.ts';
import { linesOf } from '../src/player/steps.ts';
import { loadCore } from '../src/engine/engine.ts';

initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
const core = await loadCore();

test('random requests write short words, which a link repeats; a number of keys brings the unique values back', () => {
  const engine = core.start({ seed: '42', servers: 5, clients: 2 });
  const commands = () => engine.operations().map(({ command }) => command);
  engine.run(linesOf('work', { view: EMPTY_VIEW, loss: 0, repairs: [], isWorking: false, commands: [] })![0]!);
  engine.seek(1500);
  engine.run('all work 10 20');
  engine.seek(3000);
  expect(new Set(commands().map((line) => line.split(' ')[0]))).toEqual(new Set(['get', 'put', 'append']));
  for (const line of commands()) expect(line).toMatch(/^\w+ (car|hat|sky)( [a-z]{3,4}| \d)?$/);
  const count = (verb: string) => commands().filter((line) => line.startsWith(verb)).length;
  expect(3 * count('append')).toBeLessThan(count('put'));
  expect(engine.violations()).toEqual([]);

  const again = core.play(core.scriptOf(engine.link()));
  again.seek(3000);
  expect(again.hash()).toBe(engine.hash());

  engine.run('all work 10 20 keys 1 puts 100');
  engine.seek(4000);
  expect(commands().at(-1)).toMatch(/^put k1 "x \d \d+ y"$/);
  expect(() => engine.run('all work 10 20 keys 4294967295')).toThrow(/1000/);
});
