import { readFileSync, readdirSync } from 'node:fs';

import { beforeAll, expect, test, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { withBugs } from '../src/engine/settings.ts';
import { inScenario } from '../src/simulation/scenario-words.ts';
import { placesOf } from '../src/panels/scrubber-marks.ts';
import { firstSentence } from '../src/simulation/captions.ts';
import { runLine } from '../src/player/console.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { wantedRun } from '../src/simulation/wanted-run.ts';
import { pictureOf, stageOf } from '../src/slides/step-picture.ts';

beforeAll(() => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
  vi.stubGlobal('requestAnimationFrame', () => 1);
});

const fileOf = (id: string): string =>
  readFileSync(new URL(`../../core/cli/gallery/scenarios/${id}.json`, import.meta.url), 'utf8');
const USUAL = { title: 'Usual.', more: 'Usual reason.' };

async function playing(id: string, run = new SimulatedRun()): Promise<SimulatedRun> {
  await run.open.first({ servers: 5, clients: 2 }, '1');
  run.open.file(fileOf(id), id);
  return run;
}

test('all captions are known from the start, and each is reached in both directions, also two of one tick', async () => {
  const run = await playing('figure-7');
  const { captions } = run;
  expect([captions.list.length, run.engine?.end()]).toEqual([8, 0]);
  expect(captions.list[6]?.tick).toBe(captions.list[7]?.tick);
  const walk = (way: 1 | -1): number[] =>
    captions.list.map(() => {
      captions.step(way);
      // The run itself has said it by now.
      expect(run.engine?.told().map(({ say }) => say)).toContainEqual(captions.list[captions.index]?.say);
      return captions.index;
    });
  expect(walk(1)).toEqual([1, 2, 3, 4, 5, 6, 7, 7]);
  expect(walk(-1)).toEqual([6, 5, 4, 3, 2, 1, 0, 0]);
  expect(captions.go(8)).toBe(false);
});

test('a caption replaces both lines of the headline, until the reader acts', async () => {
  const run = await playing('figure-7');
  run.captions.go(1);
  const told = inScenario(USUAL, run, undefined);
  expect(told).toMatchObject({ title: 'S1 starts an election in term 8.', scenario: { note: '2 of 8' } });
  expect(told.more).toMatch(/^S4 and S5 refuse/);
  await runLine(run, 'crash 1');
  expect(inScenario(USUAL, run, undefined)).toMatchObject({
    ...USUAL,
    scenario: { name: 'Figure 7: repairing the logs' },
  });
  expect(run.captions.list).toEqual([]);
});

test('a violation takes the large sentence, and a later caption is below it, except on a slide', async () => {
  const run = await playing('stale-read');
  run.travel.moved((engine) => engine.seek(18_000));
  const brokenAt = run.engine!.violations()[0]!.tick;
  run.travel.moved((engine) => engine.seek(brokenAt));
  expect(inScenario(USUAL, run, brokenAt)).toMatchObject(USUAL);
  run.captions.step(1);
  const caption = run.captions.list[run.captions.index]?.say.get('en');
  const onSlide = inScenario(USUAL, run, brokenAt);
  expect(`${onSlide.title} ${onSlide.more}`).toBe(caption);
  expect(onSlide.isAlarm).toBe(true);
  run.captions.isPresented = false;
  expect(inScenario(USUAL, run, brokenAt)).toMatchObject({ title: USUAL.title, more: caption });
});

test("a reader's file without an end gets its captions as they are said", async () => {
  const run = await playing('figure-7');
  run.open.file(JSON.stringify({ format: 1, id: 'own', steps: [{ at: 900_000, say: { en: 'Late.' } }] }));
  run.travel.moved((engine) => engine.seek(900_000));
  expect(inScenario(USUAL, run, undefined).title).toBe('Late.');
});

test.each([
  ['Leader of term 8. It assumes. More.', 'Leader of term 8.'],
  ['As in Fig. 8 (diss. §6.4), 1.5 s pass. (b) follows.', 'As in Fig. 8 (diss. §6.4), 1.5 s pass.'],
  ['任期 8 的领导者。它先假定。', '任期 8 的领导者。'],
  ['no full stop', 'no full stop'],
])('the first sentence of "%s"', (text, first) => {
  expect(firstSentence(text)).toEqual([first, text.slice(first.length).trim()]);
});

test('numbers on the time line keep their distance and stay on it', () => {
  expect(placesOf([0, 400, 400, 410, 990, 1000], 1000, 0.125)).toEqual([0, 0.4, 0.525, 0.65, 0.875, 1]);
  expect(placesOf([1000, 1000, 1000, 1000], 1000, 0.5)).toEqual([0.25, 0.5, 0.75, 1]);
});

test.each(['sessions-in-snapshots', 'lost-reply-broken'])('without its bug, %s keeps its actions only', async (id) => {
  const run = await playing(id);
  const played = (): unknown => {
    run.travel.moved((engine) => engine.seek(run.story?.until ?? 0));
    return run.engine?.recording();
  };
  const [actions, { length }] = [played(), run.captions.list];
  run.open.configure({ ...run.settings });
  expect(run.captions.list).toHaveLength(length);
  run.open.configure(withBugs(run.settings, []));
  expect(run.captions.list).toHaveLength(0);
  expect(played()).toEqual(actions);
  expect([run.view.violations, run.view.clients[0]?.waiting]).toEqual([0, false]);
  await run.open.record((await wantedRun(run, { servers: 5, clients: 2, link: run.engine!.link() })).record);
  expect(inScenario(USUAL, run, undefined).scenario?.note).toMatch(/^changed by you/);
});

test('the stage of every scenario has the panels that its steps call for', async () => {
  const names = readdirSync(new URL('../../core/cli/gallery/scenarios', import.meta.url));
  const missing = new Set<string>();
  for (const id of names.flatMap((name) => /^(?!index\.)(.*)\.json$/.exec(name)?.[1] ?? [])) {
    const { list } = (await playing(id)).captions;
    const panels = stageOf(list, 'en').panels.join().replace('terms', 'log');
    const words = list.map(({ say }) => say.get('en')).join(' ');
    if (/\b(entry|entries|index) \d/i.test(words) && !panels.includes('log')) missing.add(`${id}: log`);
    // Five servers need the whole stage.
    if (id === 'leader-crash') continue;
    if (/session table|waits for index|snapshot/i.test(words) && !panels.includes('server'))
      missing.add(`${id}: server`);
  }
  expect([...missing]).toEqual([]);
});

test('a step marks its subject, and not every server that it mentions', async () => {
  const { captions, view, values } = await playing('figure-8');
  const pictured = { servers: view.servers, newest: values.window, read: () => undefined };
  const caption = captions.list[4]!;
  const marked = (show: string | undefined) =>
    pictureOf({ ...caption, show }, 'en', pictured).subject.flatMap(({ servers }) => servers);
  expect(marked(caption.show)).toEqual([1]);
  expect(marked(undefined)).toEqual([5, 1]);
});
