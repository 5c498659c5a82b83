import { afterAll, beforeAll, expect, test, vi } from 'vitest';

import { galleryFiles } from '../scripts/plugins/exhibits.mjs';
import { strips } from '../scripts/plugins/strips.mjs';
import { PARTS, TOPICS, fetchItems, itemsOf, partOf } from '../src/dialogs/topics.ts';
import { shownText } from '../src/lessons/learn-texts.ts';
import { index as lessons } from './lessons.ts';

const files = galleryFiles();
const idsIn = (folder: string): readonly string[] =>
  [...files.keys()].flatMap((name) => new RegExp(`^${folder}/(?!index.json)([^/]+).json$`).exec(name)?.[1] ?? []);

beforeAll(async () => {
  const served = new Map(files)
    .set('lessons/index.json', JSON.stringify(lessons))
    .set('scenarios/strips.json', JSON.stringify(await strips()));
  vi.stubGlobal('document', { baseURI: 'http://localhost/' });
  vi.stubGlobal('fetch', (url: URL) => Promise.resolve(new Response(served.get(url.pathname.slice(1)))));
}, 60_000);
afterAll(() => void vi.unstubAllGlobals());

test('each lesson, scenario, bug and challenge is listed once, a lesson’s slides with that lesson', async () => {
  const { items, isComplete } = await fetchItems();
  const listed = TOPICS.flatMap((topic) => itemsOf(topic, items)).flatMap((item) => [
    `${item.kind} ${item.id}`,
    ...(item.kind === 'lesson' && item.slides !== undefined ? [`scenario ${item.slides}`] : []),
  ]);
  const existing = [
    ...lessons.map(({ id }) => `lesson ${id}`),
    ...idsIn('scenarios').map((id) => `scenario ${id}`),
    ...idsIn('scenarios/bugs').map((id) => `bug ${id}`),
    ...idsIn('challenges').map((id) => `challenge ${id}`),
  ];
  expect(listed.sort()).toEqual(existing.sort());
  expect(isComplete).toBe(true);
});

test.each(TOPICS)('%s has a lesson, and something to watch, break and try', async (topic) => {
  const { items } = await fetchItems();
  expect(new Set(itemsOf(topic, items).map(partOf))).toEqual(new Set(PARTS));
});

test('each challenge says what its solution shows', () => {
  expect(idsIn('challenges').filter((id) => shownText(id, { language: 'en' }) === undefined)).toEqual([]);
});
