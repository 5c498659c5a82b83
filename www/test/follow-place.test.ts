/** The value of `follow` in a URL or an element. */
import { expect, test } from 'vitest';

import { followText, parseFollow } from '../src/simulation/follow-place.ts';
import { controllerOf, followed } from './followed.ts';

test.each([
  ['write', 'write'],
  ['1.2.4', { client: 1, number: 2, station: 4 }],
  ['1.2.0', { client: 1, number: 2, station: 0 }],
  ['1.2.9.index-reused.6.1', { client: 1, number: 2, station: 9, outcome: { name: 'index-reused', first: 6, own: 1 } }],
  ['50.7', { client: 50, number: 7, station: 1 }],
  ['999.999999999999999.99999', { client: 999, number: 999_999_999_999_999, station: 99_999 }],
])('“%s” is read', (text, wish) => {
  expect(parseFollow(text)).toEqual(wish);
});

test.each([
  ['incomplete', ['', '1', '1.', '.1', '1..2', '1.2.', '1.2.3.4', '1.2.3.duplicate', '1.2.duplicate.4']],
  ['not counted from 1', ['0.1.1', '1.0.1', '-1.1', '1.-1', '01.1', '1.1.01']],
  ['too large', ['1000.1', '1.9007199254740993', '1.1.100000']],
  ['no plain digits', ['1e2.1', '0x1.1', '+1.1', '1,2,3', 'C1.2', '１.２', 'NaN.1', '1.Infinity']],
  ['with more around it', [' 1.2', '1.2 ', '1.2\n', 'x\n1.2', 'write.1', 'Write', 'writes']],
])('a text that is %s is refused', (_, texts) => {
  expect(texts.filter((text) => parseFollow(text) !== undefined)).toEqual([]);
});

test('the text of each stop leads back to it', async () => {
  const { run, following } = await followed('put x 1');
  const controller = controllerOf(run);
  for (const [at, stop] of following.stops.entries()) {
    const place = { ...following.call, station: at + 1 };
    expect(parseFollow(followText(place))).toEqual(place);
    expect(controller.follow(place, place.station)).toBe(true);
    expect([controller.place, controller.following?.current]).toEqual([place, stop]);
  }
});

test('a station beyond the last is the last, and a call that does not exist is not followed', async () => {
  const { run, following } = await followed('put x 1');
  const controller = controllerOf(run);
  expect(controller.follow({ client: 1, number: 2 })).toBe(false);
  expect(controller.follow({ client: 999, number: 999_999_999_999_999 })).toBe(false);
  expect(controller.follow(following.call, 99_999)).toBe(true);
  expect(controller.place?.station).toBe(following.stops.length);
});

test.each([
  ['an unknown outcome', 'flood', 1],
  ['an outcome that the run does not have', 'duplicate', 2],
  ['a cause beyond the last station', 'no-majority', 99_999],
  ['a cause at station 0', 'reply-lost', 0],
])('%s shows the station, and claims nothing', async (_, name, first) => {
  const { run, following } = await followed('put x 1');
  const controller = controllerOf(run);
  expect(controller.follow({ ...following.call, outcome: { name, first, own: 1 } }, 2)).toBe(true);
  expect([controller.place, controller.title]).toEqual([
    { ...following.call, station: 2 },
    'Request 1 of C1, step by step',
  ]);
});

test.each(['duplicate', 'no-majority', 'read-lease'])(
  'the history returns to a step of %s, although that was left',
  async (name) => {
    const { run, following } = await followed('put x 1', { servers: 5 });
    const controller = controllerOf(run);
    const own = run.engine!.actions();
    controller.returnTo({ client: 1, number: 9, station: 3, outcome: { name, first: 1, own: following.call.number } });
    const place = controller.place!;
    expect(place).toMatchObject({ station: 3, outcome: { name } });
    controller.leave();
    expect(run.engine!.actions()).toEqual(own);
    expect([controller.returnTo(place), controller.place]).toEqual([true, place]);
  },
);
