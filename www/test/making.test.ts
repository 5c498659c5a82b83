import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';

import { withBugs } from '../src/engine/settings.ts';
import { Draft } from '../src/making/draft.ts';
import { keptFigures } from '../src/making/kept-figures.ts';
import { fileOfLogs, reworded, rowsOf } from '../src/making/scenario-file.ts';
import { directed, engineOf } from './directed.ts';

const stored: Record<string, string> = {};
const methods = {
  getItem: (key: string) => stored[key] ?? null,
  setItem: (key: string, text: string) => (stored[key] = text),
};
vi.stubGlobal('localStorage', Object.setPrototypeOf(stored, methods));

const gallery = (id: string) =>
  readFileSync(new URL(`../../core/cli/gallery/scenarios/${id}.json`, import.meta.url), 'utf8');

async function editing(json = JSON.stringify(fileOfLogs('S1: 5 6 7; S2: 5 8; S3: 5 8', 'Title', 'First.'))) {
  const played = await directed();
  const draft = new Draft(played.run);
  draft.open(json);
  const outline = () => draft.file.steps!.map(({ at, say, do: lines }) => [at, say ?? lines]);
  return { ...played, draft, outline };
}

test('a new slide keeps the actions before it, and leaves the earlier slide as it was', async () => {
  const { draft, at, outline, run } = await editing();
  at(0, 'crash 1', 'timeout 2');
  at(200);
  draft.addSlide('Last.');
  draft.go(0);
  draft.addSlide('Third.');
  draft.go(0);
  draft.addSlide('Second.');
  expect(outline()).toEqual([
    [0, 'First.'],
    [0, 'Second.'],
    [0, 'Third.'],
    [1, ['crash 1', 'timeout 2']],
    [200, 'Last.'],
  ]);
  expect([draft.shown, run.view.servers[0]!.status]).toEqual([1, 'up']);
});

test.each(['figure-8', 'leader-crash', 'figure-7'])('the file repeats what the author did in %s', async (id) => {
  const { draft, at, run } = await editing(gallery(id));
  const [until, tick] = [run.story!.until!, run.captions.list[2]!.tick + 3];
  at(tick, 'heartbeat 1', 'clock 2 101');
  run.playback.step();
  engineOf(run).run('clock 3 102');
  at(until);
  const hash = run.engine!.hash();
  at(tick + 300);
  draft.addSlide('New.');
  expect(run.captions.textOf(run.captions.index)).toBe('New.');
  at(until);
  expect([run.touched, run.engine!.hash()]).toEqual([false, hash]);
});

test('an opened file loses nothing: other languages, conditions, expectations, a large seed', async () => {
  const file = JSON.parse(gallery('figure-8'));
  const { draft } = await editing(
    JSON.stringify({ ...file, seed: 0 }).replace('"seed":0', '"seed":18446744073709551615'),
  );
  const step = file.steps[draft.shown!];
  draft.changeStep(draft.shown!, { say: reworded(step.say, '新的。', 'zh-CN') });
  step.say['zh-CN'] = '新的。';
  expect(draft.file).toEqual({ ...file, seed: '18446744073709551615' });
});

test('deleting a caption does not move the later steps', async () => {
  const steps = [{ say: 'A.' }, { wait: 50, say: 'B.' }, { wait: 50, say: 'C.' }];
  const { draft, run } = await editing(JSON.stringify({ format: 1, steps }));
  draft.changeStep(1, { say: undefined });
  expect(run.captions.list.map(({ tick }) => tick)).toEqual([0, 100]);
});

test('a refused change keeps the draft, and Undo brings back actions that had no slide', async () => {
  const { draft, at, outline } = await editing();
  at(5, 'crash 2');
  expect(() => draft.changeStep(0, { do: 'crash 9' })).toThrow('9');
  draft.go(0);
  expect(outline()).toEqual([[0, 'First.']]);
  draft.undo();
  expect(outline()).toEqual([
    [0, 'First.'],
    [5, ['crash 2']],
  ]);
});

test('other settings keep the captions of a draft', async () => {
  const { run, outline } = await editing();
  run.open.configure({ ...run.settings, bugs: ['vote-twice'] });
  expect([run.bugs, outline()]).toEqual([['vote-twice'], [[0, 'First.']]]);
});

test('the present run becomes a draft at the same moment', async () => {
  const { run, at } = await directed();
  at(900, 'put x 1');
  at(1000);
  const [draft, hash] = [new Draft(run), run.engine!.hash()];
  draft.takeRun('Mine');
  draft.addSlide('Written.');
  expect([run.title, run.view.now, run.engine!.hash()]).toEqual(['Mine', 1000, hash]);
});

test('the rows of written logs give the same logs', async () => {
  const { run, draft } = await editing(
    JSON.stringify(fileOfLogs('7 8; S1: 1 2 leader commit 7; S2: 1; S3:', 'T', 'C')),
  );
  const script = run.engine!.script()!;
  draft.change({ ...draft.file, logs: rowsOf(JSON.parse(script))! });
  expect(run.engine!.script()).toBe(script);
});

test('a scenario in which the reader has acted keeps its later slides', async () => {
  const { run, at } = await directed();
  run.open.file(JSON.stringify({ format: 1, steps: [{ say: 'A.' }, { at: 90, say: 'B.' }] }));
  at(5, 'crash 1');
  const draft = new Draft(run);
  draft.takeRun('Mine');
  expect(draft.file.steps).toMatchObject([{ say: { en: 'A.' } }, { do: ['crash 1'] }, { say: { en: 'B.' } }]);
});

test('each figure is kept by itself, with a change of its settings, and is kept once', async () => {
  const kept = () => keptFigures().filter(({ text }) => text.includes('Kept'));
  const first = JSON.stringify(fileOfLogs('S1: 1', 'Kept', 'First.'));
  await editing(first);
  await editing(first);
  const { draft, run } = await editing(first.replace('First', 'Second'));
  expect(kept()).toHaveLength(2);
  run.open.configure(withBugs(run.settings, ['vote-twice']));
  draft.follow();
  expect(
    kept()
      .map(({ text }) => text)
      .sort(),
  ).toEqual([first, run.draft!].sort());
  expect(run.draft).toContain('vote-twice');
});

test('an older version that Back brings overwrites nothing, and is not called kept', async () => {
  const titles = () =>
    keptFigures()
      .filter(({ text }) => text.includes('Back'))
      .map(({ text }) => JSON.parse(text).title as string)
      .sort();
  const { draft, run, at } = await editing(JSON.stringify(fileOfLogs('S1: 1', 'A', 'Back.')));
  const older = { origin: run.origin };
  draft.change({ ...draft.file, title: 'B' });
  expect(draft.standing).toBe('kept');
  at(5, 'crash 1');
  expect(draft.standing).toBe('acting');
  void run.open.record(older);
  draft.follow();
  expect([titles(), draft.standing]).toEqual([['B'], 'outdated']);
  draft.change({ ...draft.file, title: 'C' });
  expect([titles(), draft.standing]).toEqual([['B', 'C'], 'copy']);
});

test('Undo takes back a new seed', async () => {
  const { draft, run } = await editing();
  const before = run.draft;
  run.restart('77');
  draft.follow();
  draft.undo();
  expect(run.draft).toBe(before);
});
