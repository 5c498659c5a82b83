import { expect, test } from 'vitest';

import { ColumnNeeds, type Content } from '../src/panels/column-needs.ts';
import { cutEnd, cutMiddle } from '../src/run/cut-text.ts';
import { widthOf } from '../src/panels/log-columns.ts';
import { LogReader } from '../src/panels/log-reader.ts';
import { layoutOf } from '../src/panels/row-layout.ts';
import { planRows } from '../src/panels/row-plan.ts';
import { RANDOM_REQUESTS } from '../src/player/steps.ts';
import { lineOf } from '../src/run/command.ts';
import { lettersOf } from '../src/run/letters.ts';
import { directed } from './directed.ts';
import { ORDINARY_LINES, THREE_PUTS } from './ordinary-data.ts';

const measure = (text: string) => 7 * lettersOf(text).length;
/** The widths of the rows on a phone and on a laptop. */
const WIDTHS = [366, 876];

/** The rows of a run after the introduction. */
async function rowsIn(width: number) {
  const { run, player, narrator, at } = await directed();
  narrator.introduce();
  narrator.introduction?.finish();
  const memory = new ColumnNeeds();
  const layout = layoutOf({
    width,
    height: 260,
    servers: 5,
    hasLog: true,
    hasStore: true,
    opens: true,
    isOpen: false,
    isTouched: false,
    hasRange: false,
    clerks: undefined,
    labels: 'none',
    texts: [],
  });
  const draw = (more: Partial<Content> = {}) => {
    const { read, view, coming, hasTraffic } = run.logs();
    const logs = new LogReader(read, view);
    const content = { logs, stores: run.values, chosen: run.key, coming, hasTraffic, ...more };
    const needs = memory.of({ ...content, measure: { command: measure, value: measure } });
    const rows = planRows(logs, layout, { hasLog: true, needs: needs.entries, keys: needs.store });
    expect(rows.plan.names + widthOf(rows.plan, rows.plan)).toBeLessThanOrEqual(rows.layout.logs.width);
    return { plan: rows.plan, store: rows.store!, keys: rows.store!.columns.map(({ key }) => key) };
  };
  const wait = (time: number) => at(run.view.now + time);
  const act = (line: string, time = 0) => {
    at(run.view.now, line);
    memory.forget();
    draw();
    wait(time);
  };
  return { run, player, draw, act, wait };
}

test.each(WIDTHS)('in %i px, no column moves between a request and its last effect', async (width) => {
  const { run, draw, act, wait } = await rowsIn(width);
  for (const line of [...ORDINARY_LINES, 'get city', 'put motto short', 'delete count']) {
    act(line);
    const first = draw();
    expect(first.keys).toContain(run.key);
    for (let step = 0; step < 10; step++) {
      wait(15);
      expect(draw(), line).toEqual(first);
    }
  }
});

test('one long command does not keep the entries of later random requests wide', async () => {
  const { draw, act, wait } = await rowsIn(900);
  act(ORDINARY_LINES[0]!, 1000);
  act(`all ${RANDOM_REQUESTS}`, 5000);
  wait(100);
  expect(draw().plan.column).toBeLessThan(160);
});

test.each(WIDTHS)('in %i px, the columns come to rest under random requests', async (width) => {
  const { draw, act, wait } = await rowsIn(width);
  act(`all ${RANDOM_REQUESTS}`, 1000);
  const pictures = Array.from({ length: 150 }, () => {
    wait(40);
    const { plan, store } = draw();
    return JSON.stringify([plan.widths, store]);
  });
  const moves = pictures.filter((each, i) => each !== pictures[i - 1]);
  expect(moves).toEqual([...new Set(moves)]);
  expect(moves.length).toBeLessThan(10);
});

test('the chosen key comes first, then those that differ in another run, then the latest written', async () => {
  const { run, player, draw, act } = await rowsIn(876);
  for (const line of ORDINARY_LINES.slice(0, 6)) act(line, 200);
  const other = run.values.servers;
  for (const command of THREE_PUTS) act(lineOf(command), 200);
  expect(draw().keys).toEqual(expect.arrayContaining(['city', 'fruit', 'owner']));
  expect(draw().keys).not.toContain('motto');
  player.choose('motto');
  expect(draw().keys).toEqual(expect.arrayContaining(['motto', 'owner']));
  expect(draw().keys.length + draw().store.more).toBe(10);
  for (const line of ORDINARY_LINES.slice(0, 3)) act(line, 200);
  expect(draw().keys).not.toContain('fruit');
  expect(draw({ stores: { servers: run.values.servers, other } }).keys).toContain('fruit');
});

test.each([
  ['Amsterdam', '', 'Amsterdam'],
  ['alice,bob,carol,dave', ',dave', 'alic…,dave'],
  ['alice,bob,mallory', ',mallory', 'a…,mallory'],
  ['alice and everybody else', ' and everybody else', '…body else'],
  ['The quick brown fox', '', 'The q… fox'],
  ['👩‍💻'.repeat(11), '', `${'👩‍💻'.repeat(5)}…${'👩‍💻'.repeat(4)}`],
])('the value %s keeps what was appended', (value, appended, cut) => {
  expect(cutMiddle(value, 70, measure, appended)).toBe(cut);
});

test('a text without any room is still a text', () => {
  expect([cutEnd('Amsterdam', -5, measure), cutMiddle('Amsterdam', -5, measure)]).toEqual(['A…', '…']);
});

test('rows too low for borders leave room for the border of the open row', () => {
  const needs = { width: 336, height: 120, servers: 5, hasLog: true, hasStore: false, opens: false, isTouched: true };
  const rest = { hasRange: true, clerks: undefined, labels: 'none', texts: [] } as const;
  const closed = layoutOf({ ...needs, ...rest, isOpen: false });
  const open = layoutOf({ ...needs, ...rest, isOpen: true, height: 290 });
  expect([open.isFramed, open.above + open.below]).toEqual([false, 170]);
  expect(closed.logs.height - open.logs.height).toBe(6);
});
