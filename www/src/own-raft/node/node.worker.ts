/** A Web Worker that runs each test with each seed, until a run is not clean. */
import { loadNodeTools, type NodeExchange } from '../../engine/node-tools.ts';
import { loadNodes } from './nodes.ts';
import { WAIT, type Order, type Outcome, type Position, type Report } from './orders.ts';

/** The interval between two reports of the position, in ms. */
const INTERVAL = 100;
/** The number of characters that are kept of a node's console. */
const PRINTED_MAX = 4096;

const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<Order>) => void) | null;
  postMessage(report: Report): void;
};

scope.onmessage = async ({ data }) => {
  scope.postMessage(await work(data).catch((error: unknown): Outcome => ({ kind: 'trouble', why: 'worker', detail: String(error) })));
};

/** The end of each node's console in this run, and the server whose turn it is. */
let printed: string[] = [];
let turn = 0;

async function work(order: Order): Promise<Outcome> {
  const tools = await loadNodeTools(order.tools);
  scope.postMessage({ kind: 'running' });
  const print = (text: string): void => void (printed[turn] = ((printed[turn] ?? '') + text).slice(-PRINTED_MAX));
  const nodes = await loadNodes(order.program, print).catch(String);
  if (typeof nodes !== 'function') return { kind: 'trouble', why: nodes === undefined ? 'class' : 'load', detail: nodes?.slice(0, 300) ?? '' };
  const tests = tools.tests(order.test);
  /** For each kind of note, the trace of the first run that has it. */
  const noted = new Map<string, string>();
  for (let passed = order.stuckAt?.passed ?? 0; ; passed++) {
    const [test = '', seed] = [tests[Math.floor(passed / order.seeds)], order.seed + (passed % order.seeds)];
    const at = { passed, test, seed, line: 0, isExact: false };
    printed = [];
    const run = tools.run(test, String(seed), order.amongOurs, watched(nodes, at, order.stuckAt));
    scope.postMessage({ kind: 'judging' });
    const notes = run.failure === undefined ? tools.notesIfClean(run.trace) : undefined;
    for (const code of notes ?? []) if (!noted.has(code)) noted.set(code, run.trace);
    const isClean = notes !== undefined;
    if (!isClean || passed + 1 >= tests.length * order.seeds) {
      const shown = printed.map((text, server) => (text !== '' && server === (run.failure?.server ?? server) ? `S${server}:\n${text}` : ''));
      const kinds = isClean ? noted.size : 0;
      const trace = kinds === 0 ? run.trace : [...new Set(noted.values())].join('');
      return { kind: 'ended', at, run: { ...run, trace }, isClean, kinds, printed: shown.join('') };
    }
  }
}

/** Reports the position in a run, and spares the node the line at which it is known to get stuck. */
function watched(nodes: NodeExchange, start: Position, stuckAt: Position | undefined): NodeExchange {
  let [line, due] = [0, 0];
  return (server, text) => {
    line++;
    const isExact = stuckAt?.passed === start.passed && line >= stuckAt.line;
    if (isExact && stuckAt.isExact) return { seconds: String(WAIT) };
    if (isExact || performance.now() >= due) {
      due = performance.now() + INTERVAL;
      scope.postMessage({ kind: 'running', at: { ...start, line, isExact } });
    }
    turn = server;
    return nodes(server, text);
  };
}
