/** Looking changes nothing, and each tool works on what the screen shows. */
import { expect, test, vi } from 'vitest';

import { linkItems, messageItems } from '../src/cluster/menu-items.ts';
import { ChallengeSession } from '../src/lessons/challenge-session.ts';
import { LessonSession } from '../src/lessons/lesson-session.ts';
import { keepSolved } from '../src/lessons/saved-progress.ts';
import { canDo, linesOf } from '../src/player/steps.ts';
import { linkAddress, placeToShare } from '../src/simulation/run-address.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed, galleryFile, openWanted, reloaded } from './directed.ts';
import { lessonOf, play } from './lessons.ts';

vi.mock('../src/lessons/saved-progress.ts');
vi.stubGlobal('location', new URL('https://example.edu/lab/'));

const linkOf = (run: SimulatedRun) => linkAddress(run, placeToShare(run)).split('#r=')[1]!;
const lessonSession = (keep = () => {}) =>
  new LessonSession('elections', lessonOf('elections'), { play, randomSeed: () => '1', keep });

function challengeIn(run: SimulatedRun, id: string) {
  return new ChallengeSession(run, run.open.core.challenge(galleryFile(`challenges/${id}.json`)));
}

test('Follow takes the latest request of the branch, after a reload and from a link', async () => {
  const { run, at } = await directed();
  at(1000, 'c2 put city Oslo');
  at(1500, 'c1 get city');
  at(2000);
  const linked = await directed();
  await openWanted(linked.run, { link: linkOf(run) });
  for (const other of [await reloaded(run, await directed()), linked]) {
    expect(other.run.callToFollow()).toEqual({ client: 1, number: 1 });
    other.at(1200, 'crash 5');
    expect(other.run.callToFollow()).toEqual({ client: 2, number: 1 });
  }
});

test('a request that is only sent to be followed gets an unused key', async () => {
  const { run } = await directed();
  const logs = {
    S1: {
      entries: [
        { term: 1, key: 'x', value: '1' },
        { term: 1, key: 'x2', value: '2' },
      ],
    },
  };
  await openWanted(run, { file: JSON.stringify({ format: 1, logs }) });
  expect([run.callToFollow(), run.unusedKey('x'), run.unusedKey('y')]).toEqual([undefined, 'x3', 'y']);
});

test('Repair all repairs each fault of the menus of links and messages, and of the console', async () => {
  const { run, at } = await directed();
  at(1000, 'put x 1');
  const [hold] = messageItems(run.view.messages[0]!).filter(({ label }) => label === 'menu.hold');
  const items = [hold!, ...linkItems(run.view, 1, 2)].filter(({ label }) => label !== 'menu.link-calm');
  const faults = items.map((item) => (item.kind === 'action' ? item.lines : []));
  for (const lines of [...faults, ['clock 2 50'], ['full 3 on', 'crash 3'], ['pause 4', 'loss 30']]) {
    at(run.now, ...lines);
    expect(canDo('repair', run), lines.join()).toBe(true);
    at(run.now, ...linesOf('repair', run)!);
    expect([canDo('repair', run), run.engine!.needsCalming()], lines.join()).toEqual([false, false]);
  }
});

test('Repair all keeps the loss of the settings', async () => {
  const { run, at } = await directed();
  run.open.configure({ 'network.loss': 10 });
  at(1000);
  expect(canDo('repair', run)).toBe(false);
  at(1000, 'crash 1', 'loss 60');
  at(1000, ...linesOf('repair', run)!);
  expect(run.loss).toBe(10);
});

test('in a challenge, Repair all does what the challenge allows', async () => {
  const { run, at } = await directed();
  challengeIn(run, 'stale-read').begin(false);
  at(4000, 'clock 1 50', 'isolate 2');
  expect([canDo('repair', run), linesOf('repair', run)]).toEqual([true, ['heal']]);
});

test.each<[string, (run: SimulatedRun) => unknown]>([
  ['a lesson', (run) => openWanted(run, { link: lessonSession().experiment() })],
  ['slides', (run) => run.open.file(galleryFile('scenarios/bugs/commit-old-terms.json'), 'bugs/commit-old-terms')],
  ['a challenge', (run) => challengeIn(run, 'split-vote').begin(false)],
])('a bug that is switched on from %s gives a working cluster with that one bug', async (_, open) => {
  const { run, at } = await directed();
  await open(run);
  run.open.setBugs([...run.shownBugs, 'vote-twice']);
  at(2000, 'put x 1');
  at(3000);
  expect([run.shownBugs, run.story, run.guide]).toEqual([['vote-twice'], undefined, undefined]);
  expect(run.engine!.operation(1, 1)?.returned).toBeDefined();
});

test('a visited step of a lesson is not stored as progress, until the reader goes on from it', () => {
  const keep = vi.fn<() => void>();
  const session = lessonSession(keep);
  keep.mockClear();
  session.visit(session.lesson.parts.length - 1);
  session.visit(2);
  session.choose(0);
  expect(keep).not.toHaveBeenCalled();
  session.next();
  expect(keep).toHaveBeenLastCalledWith(expect.objectContaining({ done: 3, finished: false }));
});

test('a hand-in opens as its challenge, is judged again, and does not count as the reader’s solution', async () => {
  const { run, at } = await directed();
  const session = challengeIn(run, 'first-write');
  session.begin(false);
  at(5000, 'put x 1');
  const unsolved = linkOf(run);
  at(15_000);
  session.look();
  expect(session.attempt?.verdict).toBe('solved');
  const opened = async (wanted: Parameters<typeof openWanted>[1]) => {
    const other = (await directed()).run;
    await openWanted(other, wanted);
    expect(other.guide).toEqual({ place: 'challenge', id: 'first-write' });
    const judged = challengeIn(other, 'first-write');
    judged.follow();
    return judged.attempt?.verdict;
  };
  const [link, file] = [session.link().split('#r=')[1]!, session.file()];
  expect(keepSolved).toHaveBeenCalledWith('first-write');
  vi.mocked(keepSolved).mockClear();
  expect([await opened({ link }), await opened({ file }), await opened({ link: unsolved })]).toEqual([
    'solved',
    'solved',
    undefined,
  ]);
  expect(keepSolved).not.toHaveBeenCalled();
  run.rules = undefined;
  at(15_000, 'wipe 1');
  expect(await opened({ link: linkOf(run) })).toBe('refused');
});
