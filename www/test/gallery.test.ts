import { readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { Session, initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { expectationText } from '../src/narration/condition-text.ts';
import { Engine } from '../src/engine/engine.ts';
import { Feed } from '../src/simulation/event-feed.ts';
import type { GalleryEntry } from '../src/simulation/scenario-files.ts';
import { loadLanguage, translator } from '../src/i18n/translate.ts';
import { firstSentence } from '../src/simulation/captions.ts';
import { storyOf } from '../src/simulation/scenario.ts';
import { strips } from '../scripts/plugins/strips.mjs';

const folder = new URL('../../core/cli/gallery/scenarios/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8');
const gallery = JSON.parse(read('index.json')) as readonly GalleryEntry[];

beforeAll(() => {
  const wasm = new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url);
  initSync({ module: readFileSync(wasm) });
});

test('the strips show every scenario: its question, its servers, its leaders, and its first violation', async () => {
  const all = await strips();
  expect(Object.keys(all)).toEqual(gallery.map(({ id }) => id));
  for (const [id, { opening, lanes, broken }] of Object.entries(all)) {
    const file = JSON.parse(read(`${id}.json`)) as { servers?: number; bugs?: readonly string[] };
    for (const language of ['en', 'zh-CN']) expect(firstSentence(opening[language] ?? '')[0], id).toMatch(/[?？]$/);
    expect([id, lanes.length]).toEqual([id, file.servers ?? 5]);
    const widths = lanes.map((lane) => lane.reduce((sum, [count = 0]) => sum + count, 0));
    expect([id, new Set(widths).size]).toEqual([id, 1]);
    const leads = lanes.some((lane) => lane.some(([, , kind]) => kind === 3));
    expect([id, leads]).toEqual([id, true]);
    if (file.bugs !== undefined) expect([id, broken]).not.toEqual([id, null]);
  }
});

test.each(gallery.map(({ id }) => id))('%s: every view of it can be read', (id) => {
  const engine = new Engine(Session.play(read(`${id}.json`)));
  const story = storyOf(engine)!;
  const t = translator('en');
  for (const each of story.expect) expect(expectationText(each, t)).not.toMatch(/undefined|[{}]/);
  const look = (): void => {
    const view = engine.view();
    engine.logs(0, 0);
    for (const server of view.servers) engine.inspect(server.id);
    for (const client of view.clients) engine.client(client.id);
    new Feed(true).read(engine, view);
    engine.told();
    engine.judges();
  };
  look();
  engine.seek((story.until ?? 5000) / 2);
  look();
  engine.seek(story.until ?? 5000);
  look();
  expect(engine.expectations().filter(({ verdict }) => verdict === 'failed')).toEqual([]);
  expect(engine.troubles()).toEqual([]);
});

type Hint = Readonly<Record<'en' | 'zh-CN', string>>;
const hintsOf = (id: string) => (JSON.parse(read(`../challenges/${id}.json`)) as { hints: readonly Hint[] }).hints;

// The form begins with another value, and the challenge allows one action.
test.each(['en', 'zh-CN'] as const)('the first hint in %s names the field, its value and the button', async (language) => {
  await loadLanguage(language);
  const t = translator(language);
  expect(hintsOf('first-write')[0]?.[language]).toMatch(new RegExp(`${t('form.value')}.* 1\\b.*${t('form.put')}`));
});

test('a hint that names the console says how to open it', () => {
  const challenges = JSON.parse(read('../challenges/index.json')) as readonly { id: string }[];
  const hints = challenges.flatMap(({ id }) => hintsOf(id)).flatMap((hint) => Object.values(hint));
  expect(hints.filter((hint) => /console|控制台/.test(hint) && !hint.includes('`/`'))).toEqual([]);
});
