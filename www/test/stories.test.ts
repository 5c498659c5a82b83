/** A story is written as it is read. */
import { readdirSync, readFileSync } from 'node:fs';

import { beforeAll, expect, test } from 'vitest';

import { blockCode } from '../src/dialogs/embed-codes.ts';
import { storyText } from '../src/dialogs/story-text.ts';
import { ATTRIBUTES, problemText, readAttributes } from '../src/embed/attributes.ts';
import { readBlock } from '../src/embed/block-text.ts';
import { inBlock } from '../src/embed/scenario-source.ts';
import type { Core } from '../src/engine/engine.ts';
import { LabError } from '../src/engine/errors.ts';
import { PRESETS, settingsOf } from '../src/engine/settings.ts';
import { quoted } from '../src/run/command.ts';
import { OWN } from '../src/simulation/url-options.ts';

import { directed } from './directed.ts';
import { randomOf, SEED_FACTOR, seeds } from './seeds.ts';

let core: Core;
beforeAll(async () => void (core = (await directed()).run.open.core));
const SAMPLES = new URL('../../tests/fuzz/corpus/story/', import.meta.url);

function figureOf(text: string) {
  const block = readBlock(text);
  return readAttributes((name) => block.attributes.get(name) ?? null, undefined, undefined, undefined, block);
}

function runOf(text: string) {
  const { options, problems } = figureOf(text);
  expect([options.source.kind, problems], text).toEqual(['story', []]);
  return JSON.parse(core.normalised(core.storyFile(text)));
}

/** The hash at the end, and what the slides say. */
function outcomeOf(json: string) {
  const engine = core.play(json);
  engine.seek(engine.scenario()!.until!);
  const slides = engine.told().map(({ tick, say, show }) => [tick, say, JSON.parse(show ?? '{}')]);
  const outcome = { end: engine.now(), hash: engine.hash(), slides };
  engine.free();
  return outcome;
}

test.each(readdirSync(SAMPLES))('the story %s is written as the same run', (name) => {
  const story = readFileSync(new URL(name, SAMPLES), 'utf8');
  const file = JSON.parse(core.storyFile(story));
  const serverNames = file.names && { list: file.names, line: (line: string) => core.withNames(line, file.names) };
  expect(runOf(storyText(file, { serverNames })!)).toEqual(runOf(story));
});

test('a story is written with the lines that its author has typed', () => {
  const story = 'servers: 3\n\nput sky rain\n> It rains.\nshow log stores\n\ncrash leader\nwait 10\n> Nobody leads.';
  expect(storyText(JSON.parse(core.storyFile(story)))).toBe(story);
});

const PIECES = [
  '"',
  "'",
  '\\',
  '\n',
  '\r',
  '\t',
  ' ',
  '  ',
  '\u2028',
  '\u200b',
  '\ufeff',
  '```',
  '>',
  '#',
  ':',
  '：',
  ';',
  '{user}',
  '|-Wx1-|',
  '键',
  '😀',
  'servers: 3',
  'at 5',
  'a',
];

test.each(seeds(100 * SEED_FACTOR))('seed %i: a block keeps any key, caption and label', (seed) => {
  const random = randomOf(seed);
  const text = () =>
    Array.from({ length: 1 + Math.floor(random() * 4) }, () => PIECES[Math.floor(random() * PIECES.length)]).join('');
  const key = text();
  const show = { panel: ['log'], wait: 0, labels: [{ on: 'S1:2', say: text() }], decisive: true };
  const steps = [
    { at: 500, do: `put ${quoted(key)} ${quoted(text())}` },
    { at: 700, say: text(), show },
  ];
  const file = { format: 1, seed, steps, until: 900 };
  const attributes = [
    ['scenario', '#r=…'],
    ['watch', key],
  ] as const;
  const code = blockCode({
    page: '',
    folder: '',
    address: '',
    height: 0,
    title: text(),
    attributes,
    body: storyText(file),
  });
  const lines = code.split('\n');
  expect(lines.filter((line) => line.trim().startsWith('```'))).toEqual(['```kvraft', '```']);
  const block = lines.slice(1, -1).join('\n');
  expect(outcomeOf(core.storyFile(block)), block).toEqual(outcomeOf(JSON.stringify(file)));
  expect(figureOf(block)).toMatchObject({ options: { source: { kind: 'story' }, watch: key }, problems: [] });
});

test('a scenario with a condition or two languages is not written as a story', () => {
  const show = { panel: 'log', wait: 0 };
  expect(storyText({ steps: [{ when: { leader: 'any' }, do: 'put x 1' }] })).toBeUndefined();
  expect(storyText({ steps: [{ at: 0, say: { en: 'One.', 'zh-CN': '一。' }, show }] })).toBeUndefined();
});

test.each(Object.entries(PRESETS))('the preset %s of a story is that of the page', (name, settings) => {
  expect(settingsOf(core.storyFile(`preset: ${name}\n> Now.`))).toEqual({ ...settings, 'clerk.give_up_after': null });
});

test('the core knows each attribute that can stand beside a story', () => {
  const others = ['scenario', 'story', 'history', 'lesson', 'challenge', 'beside', 'test', 'tests', 'plain', 'ask'];
  const isUnknown = (name: string) => {
    try {
      return !core.storyFile(`${name}: 1\n> Now.`);
    } catch (error) {
      return /no key|no command/.test(String(error));
    }
  };
  expect(ATTRIBUTES.filter(isUnknown)).toEqual(others);
});

test.each([
  ['scenario: lost-reply\nservers: 3', 'Not used in line 2'],
  ['lesson: clients\n\nview: log', 'Not used in line 3'],
  ['ask: fates\nfollow: write\nS1: 1', 'Not used in line 2'],
  ['servers: 3\nclients: many', 'Line 2 has “clients: many”'],
  ['preset: fast', 'Line 1 has “preset: fast”'],
  ['network.lose: 10', 'Did you mean “network.loss”?'],
  ['captoin: One\n{ "format": 1 }', 'line 1: “captoin: One”. Did you mean “caption”?'],
  ['beside: vote-twice\nservers: 3', 'Not used in line 2'],
  ['challenge: two-leaders\nseed: 3', 'Not used in line 2'],
])('a line without an effect gets a message: %j', (text, message) => {
  expect(figureOf(text).problems.map((problem) => problemText(problem, 'en'))).toEqual([
    expect.stringContaining(message),
  ]);
});

test('an error in a block’s JSON or settings has its line', () => {
  const block = readBlock(
    'network.loss: 500\n{ "format": 1, "steps": [\n{ "do": "a, [b" },\n{ "at": 1,\n"sya": "x", "do": ["heal",\n"isolat 1"] }] }',
  );
  const places = [['network.loss'], ['steps[0].do'], ['steps[1]', 'sya'], ['steps[1].do[1]'], ['until']];
  const errorAt = ([path, found]: string[]) =>
    new LabError(found ? { code: 'unknown-key', facts: { found } } : { code: 'wrong' }, '', undefined, path);
  expect(places.map((place) => inBlock(errorAt(place), block).path)).toEqual([
    'line 1',
    'line 3',
    'line 5',
    'line 6',
    'until',
  ]);
});

test('each parameter of the page’s URL is a line of a block', () => {
  expect(OWN.filter((name) => !ATTRIBUTES.includes(name))).toEqual(['caption']);
});

test.each([
  'Which entries are safe?\n> From the exam of 2019.\nS1: 1 1\nS2: 1',
  '> Consider these logs:\n> S1: 1 1\n> S2: 1',
  'S1: 1 1\nS2: 1\nWhich server can\nget elected?',
  '> 哪个能当选？\n假设如下。\nS1: 1 1\nS2: 1',
  '> Figure 7\n| S1 | 1 | 1 |\n| S2 | 1 | |',
])('a block of release 0.1.7 with text beside its logs is not a story: %j', (text) => {
  expect(figureOf(text).options).toMatchObject({ source: { kind: 'inline' }, isTyped: true, revision: 2 });
});

test.each(['', 'view: ring form\n', 'seed: 7\n'])('captions do not change the run of logs: %j', (settings) => {
  const logs = 'S1: 1 1\nS2: 1\nS3: 1';
  const { source, seed, revision } = figureOf(settings + logs).options;
  const before = { ...JSON.parse((source as { json: string }).json), revision, ...(seed && { seed }) };
  const { steps, until, ...setup } = runOf(`${settings}> Who can win?\n${logs}`);
  expect([setup, steps.length, until]).toEqual([JSON.parse(core.normalised(JSON.stringify(before))), 1, 0]);
});
