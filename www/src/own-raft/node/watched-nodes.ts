/** The reader's nodes in a Worker: they tell the page how far they are, and keep what they print. */
import type { NodeExchange } from '../../engine/node-tools.ts';
import type { Program } from '../program.ts';
import { loadNodes } from './nodes.ts';
import { WAIT, type Position, type Running, type Unfinished } from './orders.ts';

/** The interval between two reports of the position, in ms. */
const INTERVAL = 100;
/** The number of characters that are kept of a node's console. */
const PRINTED_MAX = 4096;

export interface WatchedNodes {
  /**
   * The nodes for a run that begins at this position. They are spared the line at which they are known to get stuck.
   * Without a position, they report only that they go on.
   */
  inRun(start?: Position, stuckAt?: Position): NodeExchange;
  /** The end of the console of one server in the last run, or of all. */
  printed(server: number | undefined): string;
}

export async function watchNodes(
  program: Program,
  report: (running: Running) => void,
): Promise<WatchedNodes | Unfinished> {
  let printed: string[] = [];
  let turn = 0;
  const print = (text: string): void => {
    printed[turn] = ((printed[turn] ?? '') + text).slice(-PRINTED_MAX);
  };
  report({ kind: 'running' });
  const nodes = await loadNodes(program, print).catch(String);
  if (typeof nodes !== 'function') {
    return { kind: 'trouble', why: nodes === undefined ? 'class' : 'load', detail: nodes?.slice(0, 300) ?? '' };
  }
  return {
    inRun(start, stuckAt) {
      let [line, due] = [0, 0];
      printed = [];
      return (server, text) => {
        line++;
        const isExact = stuckAt !== undefined && stuckAt.passed === start?.passed && line >= stuckAt.line;
        if (isExact && stuckAt.isExact) return { seconds: String(WAIT) };
        if (isExact || performance.now() >= due) {
          due = performance.now() + INTERVAL;
          report({ kind: 'running', at: start && { ...start, line, isExact } });
        }
        turn = server;
        return nodes(server, text);
      };
    },
    printed: (wanted) =>
      printed
        .map((text, server) => (text !== '' && server === (wanted ?? server) ? `S${server}:\n${text}` : ''))
        .join(''),
  };
}
