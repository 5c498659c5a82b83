import { expect, test } from 'vitest';

import { Shrinks, type Shrink, type ShownRun } from '../src/dialogs/explore-shrinks.ts';
import type { Hire, Report } from '../src/dialogs/explore-workers.ts';

interface Hired {
  readonly report: (report: Report) => void;
  ended: boolean;
}

/** Workers that do nothing by themselves; the test reports in their name. */
function begin() {
  const [crew, page]: [Hired[], Hired[]] = [[], []];
  const hire =
    (hired: Hired[]): Hire =>
    (_order, report) => {
      const one = { report, ended: false };
      hired.push(one);
      return () => (one.ended = true);
    };
  return { shrinks: new Shrinks(hire(crew), hire(page), () => 0), crew, page };
}

const shrunk = (story: string, done = true): Report => ({
  kind: 'shrunk',
  view: { property: 'one-vote', trials: 9, actions: 2, servers: 3, done },
  story,
});
const failing = (): ShownRun => ({ identity: {}, branch: 0, violation: '700 S2 voted twice.' });

function known(shrink: Shrink | undefined): Shrink {
  if (shrink === undefined) throw new Error('There is no such shrink.');
  return shrink;
}

test('a result belongs to its run, also after a rewind, and to no other run, branch or violation', () => {
  const { shrinks, crew } = begin();
  const run = failing();
  shrinks.start(run, '{}');
  crew[0]?.report(shrunk('small'));
  expect(shrinks.of(run)).toMatchObject({ isRunning: false, best: { story: 'small' } });
  expect(shrinks.of({ ...run, violation: undefined })).toBe(shrinks.of(run));
  for (const other of [failing(), { ...run, branch: 1 }, { ...run, violation: '900 S1 voted twice.' }, 'v4:0']) {
    expect(shrinks.of(other)).toBeUndefined();
  }
});

test('the shrunk run knows its result once it has opened', async () => {
  const { shrinks, crew } = begin();
  const [run, small] = [failing(), failing()];
  shrinks.start(run, '{}');
  crew[0]?.report(shrunk('small', false));
  const shrink = known(shrinks.of(run));
  await shrinks.open(shrink, () => Promise.resolve(undefined));
  expect([crew[0]?.ended, shrinks.behind(small)]).toEqual([true, undefined]);
  await shrinks.open(shrink, (story) => Promise.resolve(story === 'small' ? small : undefined));
  expect(shrinks.behind({ ...small, violation: undefined })).toBe(shrink);
  expect([shrinks.behind({ ...small, branch: 1 }), shrinks.behind(failing())]).toEqual([undefined, undefined]);
});

test('a new shrink stops the last one, which keeps its latest result and hears no more', () => {
  const { shrinks, crew } = begin();
  shrinks.start('v4:0 vote-twice', '{}');
  crew[0]?.report(shrunk('large', false));
  crew[0]?.report(shrunk('smaller', false));
  shrinks.start('v4:1 vote-twice', '{}');
  crew[0]?.report(shrunk('late'));
  expect(crew.map(({ ended }) => ended)).toEqual([true, false]);
  expect(shrinks.of('v4:0 vote-twice')).toMatchObject({ isRunning: false, best: { story: 'smaller' } });
  expect(shrinks.of('v4:0 no-noop')).toBeUndefined();
  shrinks.forget(known(shrinks.of('v4:1 vote-twice')));
  expect([crew[1]?.ended, shrinks.of('v4:1 vote-twice')]).toEqual([true, undefined]);
});

test('without a worker the page shrinks, and a failure there is the result', () => {
  const { shrinks, crew, page } = begin();
  const failed: Report = { kind: 'failed', stage: 'load', code: 'load', detail: 'why' };
  shrinks.start('v4:0', '{}');
  crew[0]?.report(failed);
  expect(shrinks.of('v4:0')).toMatchObject({ isRunning: true, trouble: undefined });
  page[0]?.report(failed);
  expect(shrinks.of('v4:0')).toMatchObject({ isRunning: false, trouble: 'why' });
});
