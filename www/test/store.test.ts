import { expect, test } from 'vitest';

import { clientItems } from '../src/cluster/menu-items.ts';
import { wordsOf } from '../src/simulation/situation.ts';
import { requestLine } from '../src/player/steps.ts';
import { lagOf } from '../src/panels/store-columns.ts';
import { storedOn, valueIn } from '../src/run/values.ts';
import { directed, engineOf, openWanted } from './directed.ts';

/** The run after the introduction: S3 leads, and city is Rio. */
async function introduced() {
  const played = await directed();
  played.narrator.introduce();
  played.narrator.introduction?.finish();
  /** Executes lines, and lets the cluster settle. */
  const after = (...lines: string[]): void => {
    played.at(played.run.view.now, ...lines);
    played.at(played.run.view.now + 1000);
  };
  const words = () => wordsOf(played.narrator.situation!, played.run.t);
  const shown = () => [1, 2, 3, 4, 5].map((id) => storedOn(played.run.values, id)?.text);
  return { ...played, after, words, shown };
}

const TEXTS = [
  'a b',
  'say "hi"',
  'back\\slash\\',
  'a;b',
  '@3',
  '#1',
  'a|b',
  '名字　张三',
  '“quoted”',
  '３',
  '=',
  'via',
  'at',
  'leader',
  '(1,2)',
  "it's",
  '😀',
  '<b>',
  'ErrNoKey',
];

test('any text is stored as it was typed, is read back, and survives a link', async () => {
  const { run, after, words } = await introduced();
  for (const text of TEXTS) {
    after(
      requestLine(run.view, 2, { verb: 'put', key: text, value: text }),
      requestLine(run.view, 2, { verb: 'append', key: text, value: text }),
    );
    expect([run.key, valueIn(run.values.servers[0]!, text)]).toEqual([text, text + text]);
    after(requestLine(run.view, 2, { verb: 'put', key: text, value: text }));
    const [, get] = clientItems(run.view.clients[0]!, text);
    after(...(get?.kind === 'action' ? get.lines : []));
    expect(words().title).toBe(`C1 reads “${text}”.`);
  }
  const { now } = run.view;
  const { store } = run.engine!.inspect(1);
  await openWanted(run, { link: run.engine!.link() });
  engineOf(run).seek(now);
  expect(run.engine!.inspect(1).store).toEqual(store);
});

test('the servers show the key of the latest request, or the chosen one, and the actions use it', async () => {
  const { run, player, after, shown } = await introduced();
  after();
  expect(shown()[0]).toBe('city = Rio');
  after('put name Alice', 'put town Paris');
  expect(shown()[0]).toBe('Paris');
  after('get name');
  expect(shown()).toEqual(Array(5).fill('Alice'));
  player.choose('no such');
  expect(shown()[0]).toBe('–');
  player.act('write');
  expect(run.engine?.recording()).toMatch(/put "no such" 7\n?$/);
  run.restart();
  after();
  expect(run.key).toBeUndefined();
});

test.each([
  ['isolate 5', 'S5', 'cannot reach the leader'],
  ['pause 2', 'S2', 'is frozen'],
  ['partition 3 4 | 1 2 5', 'S3', 'cannot reach the leader'],
])('after %s the headline has the answer, and names %s', async (fault, name, cause) => {
  const { run, after, words } = await introduced();
  after('put sky rain');
  after(fault);
  const leader = run.values.servers
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.current_term - a.current_term)[0]!.id;
  after(`append sky bow @${leader}`);
  expect(words().title).toBe(`sky += "bow" is committed. ${name} still has “rain”.`);
  after('get sky');
  expect(words()).toEqual({
    title: `C1 reads “rainbow”. ${name} still has “rain”.`,
    more: expect.stringContaining(cause),
  });
  after('put fish cod');
  expect(words().title).toBe(`fish = cod is committed. ${name} does not have it.`);
  after('get city');
  expect(words().title).toBe('C1 reads “Rio”.');
  after('get moon');
  expect(words().title).toBe('C1 finds no value for “moon”.');
  const { servers } = run.values;
  expect(0 < lagOf(servers[Number(name[1]) - 1]!, servers)).toBe(true);
  expect(lagOf(servers[0]!, servers)).toBe(0);
});

test('an answer is told while another client is stuck, and does not hide it', async () => {
  const { run, at, after, words } = await introduced();
  after('partition 3 4 | 1 2 5', 'c1 retry 5000', 'put y 1 @3');
  const leader = run.values.servers.find(({ id, role }) => role === 'leader' && id !== 3)!.id;
  at(run.view.now, `c2 get city @${leader}`);
  at(run.view.now + 100);
  expect(words()).toEqual({ title: 'C2 reads “Rio”.', more: 'C1 waits: S3 reaches only 2 of 5.' });
  after();
  expect(words().title).toBe('C1 waits: S3 reaches only 2 of 5.');
});

test('the answer to the reader is told among busy clients', async () => {
  const { run, at, after, words } = await introduced();
  after('c2 work 0 1');
  at(run.view.now, 'get city @3');
  at(run.view.now + 150);
  expect(words().title).toBe('C1 reads “Rio”.');
});

test('the key in use is read even if the core does not list it', async () => {
  const { run, at, after, shown } = await introduced();
  after('put y 2');
  for (let i = 0; i < 200; i++) {
    engineOf(run).run(`put k${i} 1`);
    engineOf(run).advance(100, 1000);
  }
  at(run.engine!.now());
  after('get city');
  expect([valueIn(run.values.servers[0]!, 'y'), shown()[0]]).toEqual([null, 'Rio']);
  after('get z');
  expect(valueIn(run.values.servers[0]!, 'z')).toBeUndefined();
});

test('the headline has a value of a usual length whole', async () => {
  const { after, words } = await introduced();
  after('put home "221B Baker Street, London"', 'get home');
  expect(words().title).toBe('C1 reads “221B Baker Street, London”.');
});

test('a value of over 200 letters ends in what was appended', async () => {
  const { run, after } = await introduced();
  after(`put city ${'长'.repeat(197)}`, 'append city ,bob');
  expect(valueIn(run.values.servers[0]!, 'city')).toBe(`${'长'.repeat(100)}…${'长'.repeat(96)},bob`);
});

const WIPE_ALL = [1, 2, 3, 4, 5].map((id) => `wipe ${id}`);
const RESTART_ALL = [1, 2, 3, 4, 5].map((id) => `restart ${id}`);

test('the dare is won with the last disk, stays won when the judges object, and is taken back by undo', async () => {
  const { run, narrator, titles, watch, at, after } = await introduced();
  watch(0.1);
  expect(narrator.situation).toMatchObject({ name: 'turn', next: 'begin', aside: 'follow' });
  for (const line of WIPE_ALL) after(line);
  expect(titles.slice(-5)).toEqual([
    ...[1, 2, 3, 4].map((id) => `S${id} has lost its disk. city is still on ${5 - id} of 5.`),
    'You did it: city is gone.',
  ]);
  const won = run.view.now;
  after(...RESTART_ALL);
  expect([0 < run.view.violations, titles.at(-1), narrator.situation?.next]).toEqual([
    true,
    'You did it: city is gone.',
    'disks',
  ]);
  after('get city');
  expect(titles.at(-1)).toBe('You did it: C1 finds city gone.');
  at(run.view.now, 'put city 2');
  at(run.view.now + 100);
  expect(titles.at(-1)).toBe('city = 2 is committed.');
  after();
  expect(titles.at(-1)).toBe('After a wiped disk, a property is violated.');
  at(won - 1);
  void run.undo();
  at(run.view.now - 1);
  expect(titles.at(-1)).toBe('S4 has lost its disk. city is still on 1 of 5.');
});

test('the dare is won when a wiped majority answers a Get, also after many other calls and from a link', async () => {
  const { run, titles, at, after } = await introduced();
  after('all work 1 2');
  for (let i = 0; i < 4; i++) after();
  after('all rest');
  after('crash 4', 'crash 5', ...WIPE_ALL.slice(0, 3), ...RESTART_ALL.slice(0, 3));
  expect(titles.at(-1)).not.toContain('You did it');
  after('c2 get city');
  expect(titles.at(-1)).toBe('You did it: C2 finds city gone.');
  const { now } = run.view;
  await openWanted(run, { link: run.engine!.link() });
  at(now);
  expect(titles.at(-1)).toBe('You did it: C2 finds city gone.');
});

test.each([
  ['all servers crash', [[1, 2, 3, 4, 5].map((id) => `crash ${id}`), ['wipe 1'], RESTART_ALL, ['get city']]],
  ['city is deleted', [['delete city'], ['get city'], WIPE_ALL]],
  ['city is deleted, and a new write is lost', [['delete city'], ['put city 2', ...WIPE_ALL]]],
  ['only a snapshot has city', [['compact 5'], ['crash 5', ...WIPE_ALL.slice(0, 4)]]],
  ['the value reads like the error', [['put city ErrNoKey'], ['wipe 1'], ['get city']]],
])('the dare is not won if %s', async (_, actions) => {
  const { run, titles, after } = await introduced();
  for (const lines of actions) after(...lines);
  expect(run.transcript.entries.filter(({ kind }) => kind === 'error')).toEqual([]);
  expect(titles.filter((title) => title.includes('You did it'))).toEqual([]);
});

test('the dare is not won if the key was never committed', async () => {
  const { narrator, at } = await directed();
  at(225, 'put x 1');
  at(240, ...WIPE_ALL);
  expect(narrator.situation?.name).toBe('stuck.leaderless');
});

test('in any run, the dare is about the key of the first request', async () => {
  const { titles, at } = await directed();
  at(300, 'put sky rain');
  at(400, 'put x 1');
  at(600, 'wipe 2');
  expect(titles.at(-1)).toBe('S2 has lost its disk. sky is still on 4 of 5.');
});

test('the introduction names Raft, can be read at 200 words a minute, and always offers lesson 1', async () => {
  const { run, narrator, watch } = await directed();
  narrator.introduce();
  const said = new Set<string>();
  for (let i = 0; i < 21; i++) {
    watch(1);
    said.add(Object.values(wordsOf(narrator.situation!, run.t)).join(' '));
    expect(narrator.situation?.next).toBe('begin');
  }
  const words = [...said].join(' ');
  expect(words).toMatch(/^Five servers.*This is Raft.*lessons.*forget city/);
  expect(words.split(' ').length / (19.4 / 60)).toBeLessThan(200);
});
