/** The reader's nodes: they tell the page how far they are, and keep what they print. */
import type { NodeExchange } from '../../../engine/node-tools.ts';
import { LIMITS, MIB } from '../limits.ts';
import type { Setup } from '../orders.ts';
import type { Fault, Position, Said } from '../reports.ts';
import { report } from './channel.ts';
import { record, type Recorder } from './lines/recorder.ts';
import { loadNodes, type Listener } from './nodes.ts';
import type { OwnData } from './own-data.ts';

/** The interval between two reports of the position, in ms. */
const INTERVAL = 100;
/** The number of prints that are kept, and the characters of each. */
const PRINTS_MAX = 200;
const PRINT_MAX = 1000;
/** The most prints of one order that are sent at once. */
const SENT_MAX = 5000;

const labelled = (server: number | undefined, text: string): string =>
  server === undefined ? text : `S${server}: ${text}`;

export interface WatchedNodes {
  /** The `source` line for their traces. Empty unless their lines are recorded. */
  readonly source: string;
  /** Undefined unless their lines are recorded. */
  readonly recorder: Recorder | undefined;
  /** The nodes for a run. They are spared the line at which they are known to get stuck. */
  inRun(stuckAt: Position | undefined): NodeExchange;
  /** The nodes for something that is not repeated. They report only that they go on. */
  outsideRun(data?: OwnData): NodeExchange;
  /** The end of the console of one server, or of all, since the last call. */
  said(server?: number): Said;
}

export async function watchNodes(setup: Setup): Promise<WatchedNodes> {
  /** While the script is loaded, it is no server's turn. */
  let turn: number | undefined;
  let prints: { readonly server: number | undefined; readonly text: string }[] = [];
  let fault: Fault | undefined;
  let room = LIMITS.nodeOutput * MIB;
  /** The prints that this step may still send at once, and those that this order has sent. */
  let [sendable, sent] = [PRINTS_MAX, 0];
  const print = (text: string): void => {
    if (text === '' || room < 0) return;
    room -= text.length;
    if (room < 0) report({ kind: 'trouble', why: 'printed', detail: '' });
    // The end of a module's stderr matters most; it comes in one piece.
    const kept = text.length <= 2 * PRINT_MAX ? text : `${text.slice(0, PRINT_MAX)} … ${text.slice(-PRINT_MAX)}`;
    if (0 < sendable-- && sent++ < SENT_MAX) report({ kind: 'printed', text: labelled(turn, kept) });
    if (prints.push({ server: turn, text: kept }) === 10 * PRINTS_MAX) prints = prints.slice(-5 * PRINTS_MAX);
  };
  const recorder = setup.recordsLines ? record(setup.name, setup.text) : undefined;
  report({ kind: 'running' });
  let ownData: OwnData | undefined;
  const listener: Listener = {
    print,
    threw: (thrown) => void (fault ??= thrown),
    stepped: (server, input, store) => ownData?.look(server, input, store),
  };
  const nodes = await loadNodes(setup, listener, recorder);

  const watched = (isRun: boolean, stuckAt?: Position, data?: OwnData): NodeExchange => {
    let [line, due] = [0, 0];
    return (server, text) => {
      line++;
      const isExact = stuckAt !== undefined && stuckAt.line <= line;
      if (isExact && stuckAt.isExact) return { seconds: String(LIMITS.wait) };
      if (isExact || due <= performance.now()) {
        due = performance.now() + INTERVAL;
        report({ kind: 'running', at: isRun ? { line, isExact } : undefined });
      }
      const begins = text.startsWith('{"line":1,');
      if (0 < sent && (begins || isExact)) report({ kind: 'cleared' });
      // A run that is repeated prints again, except in the step that is stuck.
      sendable = isRun && !isExact ? 0 : PRINTS_MAX;
      if (begins) {
        // A run begins. The hunt and the live cluster play short runs of their own before the one that is shown.
        prints = prints.filter((each) => each.server === undefined);
        fault = undefined;
      }
      [turn, room, ownData] = [server, LIMITS.nodeOutput * MIB, data];
      return nodes(server, text);
    };
  };
  return {
    source: recorder?.source ?? '',
    recorder,
    inRun: (stuckAt) => watched(true, stuckAt),
    outsideRun: (data) => watched(false, undefined, data),
    said(wanted) {
      const printed = prints
        .filter(({ server }) => server === undefined || server === (wanted ?? server))
        .slice(-PRINTS_MAX)
        .map(({ server, text }) => labelled(server, text))
        .join('');
      const said = { printed, fault };
      [prints, fault, sent] = [[], undefined, 0];
      return said;
    },
  };
}
