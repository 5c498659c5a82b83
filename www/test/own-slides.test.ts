import { expect, test } from 'vitest';

import { givenLogs } from '../src/slides/given-logs.ts';
import { warningsOf } from '../src/slides/warnings.ts';
import { directed } from './directed.ts';

async function opened(file: object) {
  const played = await directed();
  played.run.open.file(JSON.stringify({ format: 1, ...file }));
  return played;
}

test('captions of one moment are shown one after the other, also without `until`', async () => {
  const { run, watch } = await opened({ steps: [{ say: 'A?' }, { say: 'B.' }, { at: 50, say: 'C?' }, { say: 'D.' }] });
  expect([run.captions.list.length, run.captions.isChosen]).toEqual([4, true]);
  const seen = new Set<number>();
  for (let second = 0; second < 12; second++) {
    seen.add(run.captions.index);
    watch(1);
  }
  expect([...seen]).toEqual([0, 1, 2, 3]);
});

test('slides warn of a lost step, a failed expectation and a label on nothing', async () => {
  const show = { labels: [{ on: 'S9', say: 'Here.' }] };
  const steps = [{ do: 'timeout 1' }, { say: 'A.', show }, { when: { down: 1 }, say: 'B.' }];
  const { run } = await opened({ steps, until: 500, expect: [{ end: { down: 1 } }] });
  expect(warningsOf(run).join('\n')).toMatch(/^steps\[2\] never.*\n.*expect\[0\] fails.*\nSlide 1 points at S9.*$/);
});

test('impossible logs have their entries and their rule marked', async () => {
  const { run } = await opened({ logs: 'S1: 1 3 3; S2: 1 2 3; S3: 1 4 2; S4: 1' });
  const { marks, notes } = givenLogs(run);
  expect(marks.map(({ server, index, to }) => `S${server}:${index}-${to}`).sort()).toEqual([
    'S1:2-3',
    'S2:2-3',
    'S3:2-3',
  ]);
  expect(Object.fromEntries(notes!)).toEqual({ 1: 'Log Matching', 2: 'Log Matching', 3: 'Terms decrease' });
  expect(givenLogs(run, true).marks).toEqual([]);
});
