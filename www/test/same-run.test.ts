// @module-tag runs
/**
 * A run is the same run wherever it goes. After random actions from each way in, it goes through each form. One receiver
 * then goes on with it, and passes it on again. `KVRAFT_SEEDS=0..5000` tries more seeds.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { beforeAll, expect, test, vi } from 'vitest';

import { blockCode, fileCode, tagCode } from '../src/dialogs/embed-codes.ts';
import { embeddingOf } from '../src/dialogs/run-as-figure.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
import { readBrought } from '../src/page/brought.ts';
import { shownAddress } from '../src/page/shown-address.ts';
import { runLine } from '../src/player/console.ts';
import { linesOf } from '../src/player/steps.ts';
import { quoted } from '../src/run/command.ts';
import { placeToShare, sharedAddress } from '../src/simulation/run-address.ts';
import { fileOf } from '../src/simulation/run-file.ts';
import { setupOf } from '../src/simulation/scenario.ts';
import type { Place } from '../src/simulation/run-record.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { linkIn, NO_LINK, readOptions } from '../src/simulation/url-options.ts';
import { wantedIn } from '../src/simulation/wanted-run.ts';
import { directed, galleryFile, openWanted, reloaded } from './directed.ts';
import { controllerOf } from './followed.ts';
import { index, lessonOf, play } from './lessons.ts';
import { ORDINARY } from './ordinary-data.ts';
import { randomOf, SEED_FACTOR, seeds } from './seeds.ts';

beforeAll(
  () => void vi.stubGlobal('DOMParser', new (createRequire(import.meta.url)('jsdom').JSDOM)().window.DOMParser),
);

const PAGE = 'https://example.edu/lab/';
const idsIn = (name: string) => (JSON.parse(galleryFile(name)) as { id: string }[]).map(({ id }) => id);
const [SCENARIOS, CHALLENGES] = [idsIn('scenarios/index.json'), idsIn('challenges/index.json')];
const LINKS = new URL('../../tests/links/', import.meta.url);
const WORDS = [...ORDINARY.flatMap(({ key, value = '' }) => [key, value]).filter(Boolean), 'a,b&c=d', '(x).', '"#r=%'];

class Dice {
  readonly #next: () => number;
  constructor(seed: number) {
    this.#next = randomOf(seed);
  }
  below(count: number) {
    return Math.floor(this.#next() * count);
  }
  pick<T>(all: readonly T[]) {
    return all[this.below(all.length)]!;
  }
}

async function openUrl(run: SimulatedRun, url: string) {
  const { search, hash } = new URL(url, PAGE);
  const { options } = readOptions(search);
  const id = options.scenario;
  const file = id === undefined ? undefined : galleryFile(`scenarios/${id}.json`);
  return openWanted(run, wantedIn(options, { link: linkIn(hash), file, id, fragment: hash }));
}

async function bring(run: SimulatedRun, text: string) {
  const found = await readBrought(run, text, '');
  if (found.kind !== 'run') throw new Error(`It is taken for ${found.kind}: ${text}`);
  return openWanted(run, found.wanted);
}

const WAYS_IN: Record<string, (run: SimulatedRun, dice: Dice) => unknown> = {
  options: (run, dice) => {
    const more = [
      '',
      '&revision=2',
      '&revision=1&servers=3',
      '&revision=2&preset=lab',
      '&revision=2&members=3&clients=4',
    ];
    return openUrl(
      run,
      `?seed=${dice.below(1000)}${dice.pick([...more, '&revision=2&preset=production&bugs=vote-twice'])}`,
    );
  },
  scenario: (run, dice) =>
    openUrl(run, `?scenario=${dice.pick(SCENARIOS)}${dice.pick(['', '', '&seed=7', '&network.loss=5'])}`),
  'own scenario': (run, dice) => bring(run, galleryFile(`scenarios/${dice.pick(SCENARIOS)}.json`)),
  'stored link': (run, dice) => {
    const text = readFileSync(
      new URL(dice.pick(readdirSync(LINKS).filter((name) => !/explored|workloads/.test(name))), LINKS),
      'utf8',
    );
    return openWanted(run, { link: `${/^A[\w-]{20,}/m.exec(text)![0]}${dice.pick(['', '&at=400'])}` });
  },
  'file of actions': (run, dice) => {
    const steps = [
      { at: 600, do: ['put city Oslo', 'c2 append city "!"'] },
      dice.pick([
        { at: 900, do: 'crash leader' },
        { when: { committed: 3 }, do: 'isolate 2' },
      ]),
    ];
    return bring(run, JSON.stringify({ format: 1, seed: dice.below(100), steps, until: 1500 }));
  },
  challenge: (run, dice) => {
    const id = dice.pick(CHALLENGES);
    run.open.file(run.open.core.challenge(galleryFile(`challenges/${id}.json`)).view().scenario, id, 'challenge');
  },
  experiment: (run, dice) => {
    const { id } = dice.pick(index);
    const session = new LessonSession(id, lessonOf(id), { play, randomSeed: () => '1', keep: () => {} });
    session.go(dice.below(session.lesson.parts.length));
    return openWanted(run, { link: session.experiment() });
  },
};

async function actAtRandom(run: SimulatedRun, dice: Dice) {
  const server = () => 1 + dice.below(run.view.servers.length);
  const word = () => quoted(dice.pick(WORDS));
  const type = (...lines: string[]) => lines.map((line) => runLine(run, line));
  const actions = [
    () => type(`c${1 + dice.below(2)} ${dice.pick(['put', 'append'])} ${word()} ${word()}`),
    () => type(`put x ${dice.below(9)}`, 'get x'),
    () =>
      type(
        dice.pick([
          'crash leader',
          `crash ${server()}`,
          `isolate ${server()}`,
          `timeout ${server()}`,
          `loss 50 on 1 ${server()}`,
        ]),
      ),
    () => type(dice.pick([`add ${run.view.servers.length + 1}`, `add ${server()}`, `remove ${server()}`])),
    () => type(...(linesOf('repair', run) ?? [])),
    () => type(`drop m${run.view.messages[0]?.id}`),
    () => run.showMoment(run.end + dice.below(700)),
    () => run.showMoment(run.end + dice.below(50)),
    () => run.showMoment(dice.below(run.end + 1)),
    () => [run.showMoment(run.now), ...Array.from({ length: 1 + dice.below(5) }, () => run.step(1))],
    () => [run.showMoment(run.now), run.step(-1)],
    () => run.touched && run.actedAt !== undefined && run.undo(),
    () => [(run.captions.isPresented = false), run.travel.switchTo(dice.below(run.branches.length))],
    () => run.nameBranch(dice.below(run.branches.length), dice.pick(WORDS)),
    () => run.bookmarks.add(run.now, dice.pick(WORDS)),
    () => Object.assign(run.form!, { client: 1 + dice.below(2), value: dice.pick(WORDS) }),
    () => (run.key = dice.pick(WORDS)),
    () => run.captions.go(dice.below(run.captions.list.length)) && (run.captions.isPresented = true),
  ];
  for (let left = dice.below(14); 0 < left; left--) await Promise.resolve(dice.pick(actions)());
  run.travel.readView();
}

/** Before the first event, a step that causes none may or may not be due still. */
const comparable = (place: Place = {}) => (place.within?.events === 0 ? { ...place, within: undefined } : place);

/** All that a link keeps. It has the place as a slide or as a moment, and no branch but the current one. */
function facts(run: SimulatedRun, withPlace = true) {
  const { engine, origin, start, title, guide, lesson, form, key, bookmarks } = run;
  const servers = run.travel.readView().servers.map(({ id }) => engine!.inspect(id));
  const { id, reseeded = false } = origin.kind === 'file' ? origin : {};
  return {
    setup: { members: start.servers, ...JSON.parse(setupOf(engine!.export())) },
    belongsTo: { id, reseeded, title, guide, lesson, slides: run.captions.list.length },
    steps: engine!.ownSteps().map(({ at, after, line }) => [at, after, line]),
    form,
    key,
    bookmarks: bookmarks.list,
    ...(withPlace && {
      place: comparable(placeToShare(run)),
      now: [run.now, engine!.hash(), engine!.actionCount(), run.actedAt],
      stores: servers.map(({ store }) => store),
    }),
  };
}

/** A story has the actions of a scenario and of its reader as one list, and neither the form nor bookmarks. */
function factsOfStory(run: SimulatedRun, withPlace = true) {
  const { setup, key, place, now, stores } = facts(run, withPlace);
  return { setup, key, place, now: now?.slice(0, 3), stores };
}

/** What the browser and a file keep besides. A received branch may not have been simulated to its end yet. */
const branchesOf = (run: SimulatedRun) =>
  run
    .record()
    .branches!.map(({ origin, name, steps }) => [origin, name, steps.map(({ at, after, line }) => [at, after, line])]);

const embedding = (run: SimulatedRun) => embeddingOf({ run, page: PAGE, shows: () => true }, placeToShare(run));

/** Each gives a run to a new reader. */
const FORMS: Record<string, (run: SimulatedRun, other: SimulatedRun) => Promise<{ note?: unknown } | void>> = {
  file: (run, other) => bring(other, fileOf(run, placeToShare(run))),
  link: (run, other) => openUrl(other, sharedAddress(run, placeToShare(run))),
  'pasted link': (run, other) => bring(other, `See ${PAGE}${sharedAddress(run, placeToShare(run))}.`),
  tag: (run, other) => bring(other, tagCode(embedding(run))),
  block: (run, other) => bring(other, blockCode(embedding(run))),
  'HTML file': (run, other) => bring(other, fileCode(embedding(run), 'const mark = "#r="', 'en', '1')),
  'address bar': async (run, other) => {
    const { slide, isPresented = false } = run.place;
    const place = { isSlide: isPresented, isInRoom: false, caption: isPresented && !run.touched ? slide : undefined };
    const address = shownAddress(run, place, { search: '', hash: '' });
    // The address of a challenge has no actions.
    return run.guide || address.endsWith(NO_LINK) ? FORMS['link']!(run, other) : openUrl(other, address);
  },
};

async function newReader() {
  const { run } = await directed();
  const rows = controllerOf(run);
  run.open.onstation = (wish) => rows.resume(wish);
  run.open.ondiffer = () => expect.unreachable('the run is said to differ');
  return { run, rows };
}

/** Returns all receivers. */
async function passOn(run: SimulatedRun, about: string) {
  const kept = (await reloaded(run, await newReader())).run;
  expect(facts(kept), `${about}, browser`).toEqual(facts(run));
  const [after, before] = [kept.record(), run.record()].map((all) => ({ ...all, place: comparable(all.place) }));
  expect(after, `${about}, browser`).toEqual(before);
  const receivers = [kept];
  // A link names the slide, and not the moment to which the run has played since.
  if (run.place.isPresented) run.captions.go(Math.max(0, run.captions.index));
  // A link to 0 ms plays from the start.
  const hasPlace = 0 < run.now || run.place.isPresented;
  for (const [name, give] of Object.entries(FORMS)) {
    const other = (await newReader()).run;
    expect((await give(run, other))?.note, `${about}, ${name}`).toBeUndefined();
    const isStory = name === 'block' && embedding(run).body !== undefined;
    const keptOf = (each: SimulatedRun) => (isStory ? factsOfStory(each, hasPlace) : facts(each, hasPlace));
    expect(keptOf(other), `${about}, ${name}`).toEqual(keptOf(run));
    if (name === 'file' && 1 < run.branches.length) expect(branchesOf(other), about).toEqual(branchesOf(run));
    if (hasPlace && !isStory) expect(other.callToFollow(), `${about}, ${name}`).toEqual(run.callToFollow());
    if (isStory) other.close();
    else receivers.push(other);
  }
  return receivers;
}

/** Their blocks cannot be stories: they are at a first slide, or at a station that shares its ms with an action. */
const RARE = [197, 246, 277, 886];

test.each([...new Set([...seeds(105 * SEED_FACTOR), ...RARE])])(
  'seed %i: a run has the same record and stores in each form',
  { timeout: 60_000 },
  async (seed) => {
    const dice = new Dice(seed);
    const [way, open] = Object.entries(WAYS_IN)[seed % Object.keys(WAYS_IN).length]!;
    const { run, rows } = await newReader();
    await open(run, dice);
    await actAtRandom(run, dice);
    const call = dice.below(4) === 0 ? run.callToFollow() : undefined;
    if (call !== undefined) rows.follow(call, 1 + dice.below(8));
    const receivers = await passOn(run, way);

    // The same action has the same effect on both sides, and the sender's later actions do not happen.
    const next = dice.pick(receivers);
    next.station = run.station = () => undefined;
    if (0 < run.now) {
      for (const each of [run, next]) await [runLine(each, 'timers 200'), each.showMoment(each.now + 500)][1];
      expect(facts(next), `${way}, after an action`).toEqual(facts(run));
    }
    await actAtRandom(next, dice);
    const others = await passOn(next, `${way}, passed on again`);
    for (const each of [run, ...receivers, ...others]) each.close();
  },
);
