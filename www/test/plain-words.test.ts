import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { Engine } from '../src/engine/engine.ts';
import { timeText, translator } from '../src/i18n/translate.ts';
import { narrate } from '../src/narration/event-text.ts';
import { fateText } from '../src/panels/entry-card.ts';
import { fateOf, rowOf } from '../src/run/entry-fate.ts';
import { speedText } from '../src/run/playback.ts';

beforeAll(() => void initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) }));

const t = translator('en');
const begin = (): Engine => new Engine(new Session({ servers: 3, clients: 2, seed: '42' }));

test.each([
  ['c1 attach 1', 'C1 can reach S1 again.'],
  ['c2 detach 3', 'C2 can no longer reach S3.'],
  ['all work 20 50', 'Every client now sends requests by itself.'],
  ['c1 patience forever', 'C1 no longer gives up.'],
  ['loss 0', 'Messages are no longer lost.'],
  ['loss 2.5 on c1 2', 'C1 → S2: 2.5 % of the messages are now lost.'],
  ['delay 5 900 tail', 'Messages now take 5–900 ms.'],
  ['disk 7 7 on 3', 'S3: A write to disk now takes 7 ms.'],
  ['order fifo', 'Messages now stay in order.'],
])('`%s` is told as a sentence', (line, text) => {
  const engine = begin();
  engine.run(line);
  const event = engine.events(0, Infinity).find(({ kind }) => kind === 'tuned')!;
  expect(narrate(event, { leads: false, command: undefined, result: undefined }, t).text).toBe(text);
});

test('long times read as a clock, and a fraction of speed has a whole divisor', () => {
  expect([599_999, 3_600_007, 15_032_944].map(timeText)).toEqual(['599\u202f999 ms', '1:00:00.007', '4:10:32.944']);
  expect([1 / 20, 1 / 1.2, 0.999].map(speedText)).toEqual(['1/20×', '0.83×', '1×']);
});

test('an entry stays committed when every server that knew it has crashed', () => {
  const engine = begin();
  const fate = (index: number) => {
    const logs = engine.logs(index, index);
    const row = rowOf(logs, index);
    return fateOf(logs, row, row.best!.term)!;
  };
  for (const [tick, line] of [[1000, 'put x 1'], [20_000, 'isolate leader'], [20_000, 'put x 2']] as const) {
    engine.seek(tick);
    engine.run(line);
  }
  engine.seek(20_060);
  for (const id of [1, 2, 3]) engine.run(`crash ${id}`);
  expect(engine.view().servers.map(({ commitIndex }) => commitIndex)).toEqual([0, 0, 0]);
  expect([1, 2, 3].map((index) => fate(index).state)).toEqual(['committed', 'committed', 'pending']);
  expect(fateText(fate(2), t)).toContain('forgotten in a crash');
  engine.seekEvent(engine.events(0, 2000).find(({ kind, index }) => kind === 'appended' && index === 2)!.sequence + 1);
  expect(fate(2).state).toBe('pending');
});
