/** Given logs as a textbook draws them: equal boxes, and only what was typed. Pure. */
import type { GivenLogsView } from '../engine/answers.ts';
import type { Language } from '../i18n/language.ts';
import { hueOf } from '../ui/tokens.ts';
import { sayIn } from './answer-texts.ts';
import { INK, MARGIN, MONO, MUTED, pictureOf, tag, text, widthOf, type Look, type Picture } from './svg-text.ts';

type Log = GivenLogsView['servers'][number];

/** The hues of terms. They are pale and strong in turn, so that consecutive terms also differ in grey. */
const FILLS = ['#deedff', '#a1dbaf', '#f2e6fa', '#e9c48b', '#d5f1f5', '#f7b4d0', '#e7efd9', '#c4c3ff'];
/** In px: the sizes of texts, the height of the indexes, the gap below a row, and the least side of a box. */
const SIZE = { term: 16, name: 15, small: 12 };
const INDEXES = 18;
const GAP = 10;
const SIDE = 32;
const STAR = 'M0 -7L1.9 -2.5L6.7 -2.2L3 1L4.1 5.7L0 3.1L-4.1 5.7L-3 1L-6.7 -2.2L-1.9 -2.5Z';
const CENTRED = { 'text-anchor': 'middle' };
/** A box is pale on any ground, so its texts do not inherit their colour. */
const IN_BOX = { ...CENTRED, fill: INK };

interface Grid {
  readonly firstIndex: number;
  readonly columns: number;
  /** The left edge of the first column, and the size of a box. */
  readonly left: number;
  readonly width: number;
  readonly height: number;
}

export function logsSvg(logs: GivenLogsView, look: Look): Picture {
  const { language } = look;
  const say = sayIn(look);
  const grid = gridOf(logs);
  const notes = logs.servers.map((_, row) => noteOf(logs, row, language));
  const end = grid.left + grid.columns * grid.width;
  const noteWidth = Math.max(0, ...notes.map((note) => (note === '' ? 0 : GAP + widthOf(note, SIZE.small - 1))));
  const topOf = (row: number): number => MARGIN + INDEXES + row * (grid.height + GAP);
  const rows = logs.servers.flatMap((log, row) => {
    const middle = topOf(row) + grid.height / 2;
    const note = notes[row] ?? '';
    return [
      text(nameOf(log, row), MARGIN, middle + 5, SIZE.name, { 'font-weight': 'bold' }),
      ...(logs.premises.down.includes(row + 1) ? [crossingOut(nameOf(log, row), middle)] : []),
      ...(log.is_leader ? [tag('path', { d: STAR, transform: `translate(${grid.left - 13} ${middle})` })] : []),
      ...boxes(log, grid, topOf(row)),
      ...commitMark(log, grid, topOf(row) + grid.height),
      ...(note === '' ? [] : [text(note, end + GAP, middle + 4, SIZE.small)]),
    ];
  });
  const drawing = {
    title: say('logs.title', { servers: logs.servers.length }),
    description: descriptionOf(logs, language),
    width: end + noteWidth + MARGIN,
    height: topOf(logs.servers.length),
    shapes: [...indexes(grid), ...rows],
  };
  return pictureOf(drawing, look);
}

function gridOf({ servers, first_index: firstIndex }: GivenLogsView): Grid {
  const entries = servers.flatMap((log) => log.entries);
  const columns = Math.max(0, ...servers.map((log) => log.entries.length));
  let widest = widthOf(`${firstIndex + columns - 1}`, SIZE.small);
  for (const { term, command = '' } of entries) {
    widest = Math.max(widest, widthOf(`${term}`, SIZE.term), widthOf(command, SIZE.small));
  }
  const star = servers.some((log) => log.is_leader) ? 16 : 0;
  return {
    firstIndex,
    columns,
    left: MARGIN + Math.ceil(Math.max(...servers.map((log, row) => widthOf(nameOf(log, row), SIZE.name)))) + star + GAP,
    width: Math.max(SIDE, Math.ceil(widest) + 10),
    height: entries.some(({ command }) => command !== undefined) ? SIDE + 12 : SIDE,
  };
}

export const nameOf = ({ name }: Log, row: number): string => name ?? `S${row + 1}`;

const centreOf = ({ left, width }: Grid, column: number): number => left + (column + 0.5) * width;

/** The line through the name of a server that is down. */
function crossingOut(name: string, middle: number): string {
  return tag('path', {
    d: `M${MARGIN - 2} ${middle}h${Math.ceil(widthOf(name, SIZE.name)) + 4}`,
    stroke: INK,
    'stroke-width': 1.5,
  });
}

function indexes(grid: Grid): string[] {
  const index = (column: number): string =>
    text(`${grid.firstIndex + column}`, centreOf(grid, column), MARGIN + 11, SIZE.small, { ...CENTRED, fill: MUTED });
  return Array.from({ length: grid.columns }, (_, column) => index(column));
}

function boxes({ entries }: Log, grid: Grid, y: number): string[] {
  const { left, width, height } = grid;
  return entries.flatMap(({ term, command }, column) => {
    const x = centreOf(grid, column);
    const fill = FILLS[hueOf(term)] ?? '#fff';
    return [
      tag('rect', { x: left + column * width, y, width, height, fill, stroke: INK }),
      text(`${term}`, x, y + (height === SIDE ? 22 : 19), SIZE.term, IN_BOX),
      ...(command === undefined ? [] : [text(command, x, y + 36, SIZE.small, { ...IN_BOX, 'font-family': MONO })]),
    ];
  });
}

/** The triangle below the entry at a given commit index. */
function commitMark({ commit, entries }: Log, grid: Grid, bottom: number): string[] {
  const column = (commit ?? 0) - grid.firstIndex;
  if (entries[column] === undefined) return [];
  return [tag('path', { d: `M${centreOf(grid, column)} ${bottom}l5 7h-10z` })];
}

/** What is given about a server besides its log, such as "leader, term 9". */
function noteOf({ servers, premises }: GivenLogsView, row: number, language: Language): string {
  const say = sayIn({ language });
  const { is_leader: isLeader, term, commit } = servers[row] ?? {};
  const parts = [
    ...(premises.down.includes(row + 1) ? [say('logs.down')] : []),
    ...(premises.omitted.includes(row + 1) ? [say('logs.omitted')] : []),
    ...(isLeader ? [say('logs.leader')] : []),
    ...(term === undefined ? [] : [say('logs.term', { term })]),
    ...(commit === undefined ? [] : [`commitIndex ${commit}`]),
  ];
  return parts.join(say('comma'));
}

function descriptionOf(logs: GivenLogsView, language: Language): string {
  const { servers, first_index: index } = logs;
  const say = sayIn({ language });
  const rows = servers.map((log, row) => {
    const entries = log.entries.map(({ term, command }) => (command === undefined ? term : `${term} (${command})`));
    const parts = [entries.join(' ') || say('logs.empty'), noteOf(logs, row, language)];
    return `${nameOf(log, row)}: ${parts.filter((part) => part !== '').join(say('comma'))}`;
  });
  return say('logs.description', { index, rows: rows.join('; ') });
}
