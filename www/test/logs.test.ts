import { expect, test } from 'vitest';

import type { LogsView } from '../src/engine/engine.ts';
import { EMPTY_VIEW, type ServerNode } from '../src/engine/frame.ts';
import { entryIn } from '../src/own-raft/trace/commands.ts';
import { translator } from '../src/i18n/translate.ts';
import { ColumnNeeds } from '../src/panels/column-needs.ts';
import { cellOf } from '../src/panels/log-cell.ts';
import { briefOf, fitted, verbFits } from '../src/panels/log-command.ts';
import { differenceOf, piecesOf } from '../src/panels/log-pieces.ts';
import { NEWEST, planOf as planWith, ticksOf, type Wishes } from '../src/panels/log-plan.ts';
import { LogReader } from '../src/panels/log-reader.ts';
import { outlinesOf } from '../src/panels/log-row.ts';
import { marksOf } from '../src/panels/server-marks.ts';
import { aClient, aCluster, aServer, partition } from './views.ts';

interface Log extends Partial<ServerNode> {
  /** The last index of each term; term 0 marks unknown entries. */
  readonly terms: readonly (readonly [term: number, last: number])[];
  readonly first?: number;
}

/** Logs of any length, with the number of indexes that were read. */
function logsOf(all: readonly Log[], { text = 'put key 123', isPartial = false } = {}) {
  const servers = all.map((log, i) => aServer(i + 1, { term: 50, ...log, lastIndex: log.terms.at(-1)?.[1] ?? 0 }));
  const read = { indexes: 0 };
  const window = (from: number, to: number): LogsView => {
    read.indexes += to - from + 1;
    const logs = servers.map(({ id, lastIndex, commitIndex }) => {
      const { terms, first = 1 } = all[id - 1]!;
      const entries: LogsView['servers'][number]['entries'] = [];
      const start = Math.max(from, first);
      for (let index = start; index <= Math.min(to, lastIndex); index++) {
        const [term] = terms.find(([, last]) => index <= last)!;
        if (term !== 0) entries[index - start] = entryIn(term, text);
      }
      const ends = { first_index: first, last_index: lastIndex, durable_index: lastIndex };
      return { server: id, ...ends, commit_index: commitIndex, last_applied: 0, entries };
    });
    return { from, to, servers: logs };
  };
  const view = { ...EMPTY_VIEW, servers, clients: text === 'no-op' ? [] : [aClient(1)] };
  return Object.assign(new LogReader(window, view, isPartial), { read });
}

const aLog = (terms: string): Log => ({ term: 8, terms: Array.from(terms, (term, i) => [Number(term), i + 1]) });
const FIGURE_7 = ['11144556668', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
const figure7 = () => logsOf(FIGURE_7.map(aLog), { text: 'no-op' });
const even = (last: number, facts: Partial<Log> = {}): Log => ({ terms: [[1, last]], ...facts });
const BOX = { width: 560, height: 230 };
const measure = (text: string) => 7 * text.length;
function planOf(logs: LogReader, wishes: Omit<Wishes, 'needs'>) {
  const content = { logs, stores: { servers: [] }, measure: { command: measure, value: measure } };
  return planWith(logs, { ...wishes, needs: new ColumnNeeds().of(content).entries });
}
const shown = (logs: LogReader, wishes: Partial<Wishes> = {}): string => {
  const { from, to, label, isBars } = planOf(logs, { ...BOX, ...wishes });
  return `${from}–${to} ${isBars ? 'bars' : label}`;
};
const bars = (logs: LogReader): string[] =>
  piecesOf(logs, { from: 1, to: logs.last }, true).map((pieces) =>
    pieces.map(({ from, to, kind, term }) => `${from}–${to} ${kind} ${term}`).join(', '),
  );

test.each([
  [300, 150],
  [366, 200],
  [560, 230],
  [900, 560],
])('Figure 7 is whole, by terms, in %i × %i', (width, height) => {
  expect(shown(figure7(), { width, height })).toBe('1–12 term');
  const { names, column, notes, row } = planOf(figure7(), { width, height });
  expect(names + 12 * column + notes).toBeLessThanOrEqual(width);
  expect(7 * row).toBeLessThan(height);
  expect(0 < notes).toBe(560 <= width);
});

test('columns are as wide as their commands need, up to a limit', () => {
  const cell = (last: number, text: string): string =>
    fitted(entryIn(1, text), planOf(logsOf([even(last)], { text }), BOX).widths![0]!, measure);
  for (const last of [1, 4, 6, 40]) expect(cell(last, 'put color blue')).toBe('color=blue');
  expect(cell(40, `put motto ${'y'.repeat(99)}`)).toBe(`motto=${'y'.repeat(23)}…`);
  expect(cell(40, `put ${'k'.repeat(99)} blue`)).toBe(`${'k'.repeat(24)}…=blue`);
  expect(shown(logsOf([even(40)], { text: `put x ${'y'.repeat(99)}` }))).toBe('39–40 command');
});

test('in too little room, the named entries keep their commands, or else the newest', () => {
  const withCommands = (named: number[]) => {
    const { widths = [] } = planOf(logsOf([even(5)]), { ...BOX, width: 280, range: { from: 1, to: 5 }, named });
    return widths.flatMap((width, i) => (84 <= width ? i + 1 : []));
  };
  expect([[], [2], [1, 3]].map(withCommands)).toEqual([
    [4, 5],
    [2, 5],
    [1, 3],
  ]);
});

test('the entry of the headline keeps its command, also where the logs part', () => {
  const phone = { width: 200, height: 150, spoken: 7 };
  expect(shown(logsOf([even(9)]), phone)).toBe('7–7 command');
  const { from, widths = [] } = planOf(logsOf([aLog('111111222'), aLog('1111111')]), phone);
  expect([from, ...widths.map((width) => 77 <= width)]).toEqual([6, false, true, false, false]);
});

test('entries that rush by are bars, unless the reader has chosen a place', () => {
  expect(shown(logsOf([even(300)]), { isRushing: true })).toBe('248–300 bars');
  expect(shown(logsOf([even(300)]), { isRushing: true, place: NEWEST })).toBe('295–300 command');
});

test('the followers of Figure 7 differ from the leader as the paper says', () => {
  const logs = figure7();
  const { servers } = logs.newest;
  expect(servers.map((log) => differenceOf(logs, log, servers[0]!))).toEqual([
    undefined,
    { kind: 'short' },
    { kind: 'short' },
    { kind: 'long', from: 11 },
    { kind: 'long', from: 11 },
    { kind: 'conflicts', from: 6 },
    { kind: 'conflicts', from: 4 },
  ]);
});

test('entries of a later term do not conflict with a leader that was left behind', () => {
  const logs = logsOf([{ ...aLog('111'), term: 1 }, aLog('122')]);
  const [old, other] = logs.newest.servers;
  expect(differenceOf(logs, other!, old!)).toBeUndefined();
});

test('logs that agree show their newest commands, however far one lags', () => {
  expect(shown(logsOf([even(0)]))).toBe('1–6 command');
  expect(shown(logsOf([even(2), even(1)]))).toBe('1–6 command');
  expect(shown(logsOf([even(500), even(3)]))).toBe('495–500 command');
  expect(shown(logsOf([even(500), even(3)]), { width: 300 })).toBe('498–500 command');
});

test('where logs part stays in view with the newest entry, in less and less detail', () => {
  const parted = (last: number, facts: Partial<Log> = {}) =>
    logsOf([
      {
        terms: [
          [1, 100],
          [2, last],
        ],
      },
      even(102, { commitIndex: 100, ...facts }),
    ]);
  expect([103, 107, 115, 150, 900].map((last) => shown(parted(last)))).toEqual([
    '98–103 command',
    '100–107 command',
    '100–115 command',
    '100–150 bars',
    '1–900 bars',
  ]);
  expect(shown(parted(900), { place: NEWEST })).toBe('895–900 command');
  expect(shown(parted(900, { status: 'crashed' }))).toBe('895–900 command');
});

test('a recorded run opens where its shortest log ends, or where commits ended', () => {
  const run = (commitIndex: number) => logsOf([even(457, { commitIndex }), even(317)], { isPartial: true });
  expect(shown(run(400))).toBe('317–457 bars');
  expect(shown(run(13))).toBe('1–457 bars');
});

test('a bar ends where its entries begin to conflict', () => {
  const [pieces] = piecesOf(logsOf([even(400)]), { from: 1, to: 400 }, true, [301]);
  expect(pieces?.map(({ from }) => from)).toEqual([1, 301]);
});

test('the reader and the host choose before the data does', () => {
  const logs = logsOf([even(500, { first: 101 }), even(500, { first: 201 })]);
  expect(shown(logs, { place: 'whole' })).toBe('100–500 bars');
  expect(shown(logs, { place: { index: 300, at: 1 } })).toBe('295–300 command');
  expect(shown(logs, { place: { index: 1, at: 0 } })).toBe('100–105 command');
  expect(shown(logs, { marked: 300 })).toBe('298–303 command');
  expect(shown(logs, { range: { from: 1, to: 4 }, label: 'term' })).toBe('1–4 term');
});

test('bars join entries by term, and committed ones across terms', () => {
  const logs = logsOf([
    {
      terms: [
        [1, 5],
        [3, 13],
        [19, 99],
        [23, 457],
      ],
      commitIndex: 13,
    },
    {
      terms: [
        [1, 5],
        [3, 13],
        [19, 120],
      ],
      first: 8,
    },
  ]);
  expect(bars(logs)).toEqual([
    '1–13 committed 0, 14–99 open 19, 100–457 open 23',
    '1–7 snapshot 0, 8–13 committed 3, 14–120 open 19, 121–457 none 0',
  ]);
});

test('a bar of a recorded run does not cover unknown entries', () => {
  const logs = logsOf(
    [
      {
        terms: [
          [1, 40],
          [0, 42],
          [1, 300],
        ],
      },
    ],
    { isPartial: true },
  );
  expect(bars(logs)).toEqual(['1–40 open 1, 41–42 unknown 0, 43–300 open 1']);
});

test('of a million entries, few are read', () => {
  const MILLION = 1_000_000;
  const healthy = logsOf([even(MILLION, { commitIndex: MILLION }), even(MILLION - 1)]);
  piecesOf(healthy, planOf(healthy, BOX), false);
  expect(healthy.read.indexes).toBeLessThan(20);
  const parted = logsOf([
    {
      terms: [
        [1, 333_333],
        [2, MILLION],
      ],
      commitIndex: 700_000,
    },
    even(400_000),
  ]);
  expect(parted.parting()).toBe(333_334);
  expect(bars(parted)[1]).toBe('1–333333 committed 1, 333334–400000 open 1, 400001–1000000 none 0');
  expect(parted.read.indexes).toBeLessThan(100);
});

test('numbers above narrow columns are round, and leave room for each other', () => {
  const ticks = (last: number) => ticksOf(planOf(logsOf([even(last)]), { ...BOX, place: 'whole' }));
  expect(ticks(8)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect(ticks(457)).toEqual([50, 100, 150, 200, 250, 300, 350, 400, 450]);
  expect(ticks(1_000_000)).toEqual([500_000, 1_000_000]);
});

test.each([
  ['put sky rain', 'put', 'sky=rain', false],
  ['append sky bow', 'append', 'sky+=bow', false],
  ['get sky', 'get', 'sky?', true],
  ['delete sky', 'delete', '−sky', false],
  ['cas x 1 2', 'cas', 'x=1→2', false],
  ['put 名字 "张 三"', 'put', '名字=张 三', false],
  ['put x ""', 'put', 'x=""', false],
  ['put x "cut by the co…', 'put', 'x=cut by the co…', false],
  ['put x "C:\\\\tmp \\"a\\""', 'put', 'x=C:\\tmp "a"', false],
  ['put x "张\\u{3000}三"', 'put', 'x=张\u3000三', false],
  ['other "\\u{zz} \\u{ffffff}"', '', 'other "\\u{zz} \\u{ffffff}"', false],
  ['members S1 S2', 'members', 'S1 S2', false],
  ['no-op', 'no-op', '', true],
  ['constructor 9595', '', 'constructor 9595', false],
])('a cell tells %s from other commands', (line, verb, text, isIdle) => {
  expect(briefOf(entryIn(1, line))).toEqual({ verb, text, isIdle });
});

test.each([
  ['S1 S2 S3 → S3 S4 S5', 'S1–3→S3–5'],
  ['S1 S3 S9 S10 learners S11', 'S1 S3 S9–10 learners S11'],
])('a narrow cell writes the members %s with ranges', (members, text) => {
  expect(fitted(entryIn(1, `members ${members}`), 80, measure)).toBe(text);
});

test('the column of a short list of members has room for its verb', () => {
  const column = planOf(logsOf([even(1)], { text: 'members S1' }), BOX).widths![0]!;
  expect(verbFits(entryIn(1, 'members S1'), column, measure)).toBe(true);
});

test.each([
  [90, 'members', 'S1–5'],
  [60, '', 'S1–5'],
  [46, '', '1'],
])('a cell of %i px cuts no word of a change of members', (column, verb, text) => {
  const logs = logsOf([even(1)], { text: 'members S1 S2 S3 S4 S5' });
  const plan = { ...planOf(logs, BOX), widths: [column] };
  const piece = piecesOf(logs, { from: 1, to: 1 }, false)[0]![0]!;
  const drawing = { plan, partial: undefined, offset: 0, measure, t: translator('en') };
  const anything = expect.anything();
  expect(cellOf(piece, logs.newest.servers[0]!, '', drawing)).toMatchObject({
    values: [anything, anything, verb, anything, text],
  });
});

test('a column that shows a short command whole may be too narrow for its verb', () => {
  const append = entryIn(1, 'append x 1');
  expect(fitted(append, 60, measure)).toBe('x+=1');
  expect([60, 80].map((column) => verbFits(append, column, measure))).toEqual([false, true]);
});

test('neighbouring entries with the same mark share one outline', () => {
  const lit = [4, 5, 6, 8].map((index) => ({ kind: 'lit', server: 1, index }) as const);
  expect(outlinesOf([...lit, { kind: 'conflict', server: 1, index: 9, to: 11 }])).toEqual([
    { kind: 'lit', from: 4, to: 6 },
    { kind: 'lit', from: 8, to: 8 },
    { kind: 'conflict', from: 9, to: 11 },
  ]);
});

test('a server is marked as leader, as down, or as cut off from a majority', () => {
  const servers = [
    aServer(1, { role: 'leader' }),
    aServer(2, { status: 'crashed' }),
    ...[3, 4, 5].map((id) => aServer(id)),
  ];
  const cuts = [2, 3, 4, 5].flatMap((id) => [
    { from: 1, to: id },
    { from: id, to: 1 },
  ]);
  const marks = servers.map((server) => marksOf(server, { ...EMPTY_VIEW, servers, cuts }));
  expect(marks).toEqual([['leader', 'isolated'], ['crashed'], [], [], []]);
});

test.each<[string, (id: number) => Partial<ServerNode>]>([
  ['a frozen server', (id) => (id === 3 ? { status: 'paused' } : {})],
  ['a recorded run, which has no membership', () => ({ majorities: [] })],
])('only the server behind the wall is isolated, with %s', (_, factsOf) => {
  const servers = [1, 2, 3, 4, 5].map((id) => aServer(id, factsOf(id)));
  const view = aCluster(5, { servers, cuts: partition([1], [2, 3, 4, 5]) });
  expect(servers.filter((each) => marksOf(each, view).includes('isolated')).map(({ id }) => id)).toEqual([1]);
});
