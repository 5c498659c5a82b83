/** The reasons of single steps, on the real core. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { describe as describeMessage } from '../src/narration/message-text.ts';
import { fetchReasons } from '../src/simulation/narrator.ts';
import { explainStep, stepText } from '../src/simulation/reason-text.ts';
import { directed, engineOf } from './directed.ts';
import { followed, GALLERY } from './followed.ts';

test('each step names the server that has acted in it, also within one millisecond', async () => {
  const { run, player } = await followed('put x 1', { servers: 5 });
  await fetchReasons();
  const titles = Array.from({ length: 30 }, () => {
    run.step(1);
    run.travel.readView();
    return run.headline({ fraction: 0, realTime: 0, playing: false }, player).title;
  });
  expect(titles.filter((title) => title.includes('appends'))).toEqual(
    [2, 3, 4, 5].map((id) => `S${id} appends entry 2.`),
  );
});

test('a refusal for an old term names the terms, and no conflict', async () => {
  const { run, act } = await followed('get x');
  const engine = engineOf(run);
  act('heartbeat 1');
  act('timeout 2');
  const refusal = () => engine.view().messages.find(({ kind, a }) => kind === 'append-response' && a === 0);
  while (refusal() === undefined) engine.step();
  expect(describeMessage(refusal()!, run.t)).not.toContain('conflict');
  expect(stepText(explainStep(engine, engine.view().eventCount - 1), run.t)?.title).toBe(
    'S2 refuses: its term 2 is greater than 1.',
  );
});

test.each([
  ['bugs/vote-twice', /votes for S\d. The bug causes this. Without it: S\d refuses S\d: votedFor is/],
  [
    'lost-reply-broken',
    /Start\(\) returns index 3. The bug causes this. Without it: S1 replies OK from its session table/,
  ],
  ['figure-8-broken', /commits entries 1–2. The bug causes this. Without it: S1 does not commit entry 2 yet/],
])('%s: the reason is what the bug did', async (id, sentence) => {
  const { run } = await directed();
  run.open.file(readFileSync(new URL(`${id}.json`, GALLERY), 'utf8'));
  const [engine, texts] = [engineOf(run), [] as string[]];
  while (engine.view().violations === 0 && engine.step())
    texts.push(Object.values(stepText(explainStep(engine, engine.view().eventCount - 1), run.t) ?? {}).join(' '));
  expect(texts.filter((text) => text.includes('bug')).join('\n')).toMatch(sentence);
});
