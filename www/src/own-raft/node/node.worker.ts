/** A Web Worker that runs each test with each seed, until a run is not clean. */
import { loadNodeTools } from '../../engine/node-tools.ts';
import type { Order, Outcome, Report } from './orders.ts';
import { watchNodes } from './watched-nodes.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<Order>) => void) | null;
  postMessage(report: Report): void;
};

scope.onmessage = async ({ data }) => {
  scope.postMessage(await work(data).catch((error: unknown): Outcome => ({ kind: 'trouble', why: 'worker', detail: String(error) })));
};

async function work(order: Order): Promise<Outcome> {
  const tools = await loadNodeTools(order.tools);
  const nodes = await watchNodes(order.program, (running) => scope.postMessage(running));
  if ('kind' in nodes) return nodes;
  const tests = tools.tests(order.test);
  /** For each kind of note, the trace of the first run that has it. */
  const noted = new Map<string, string>();
  for (let passed = order.stuckAt?.passed ?? 0; ; passed++) {
    const [test = '', seed] = [tests[Math.floor(passed / order.seeds)], order.seed + (passed % order.seeds)];
    const at = { passed, test, seed, line: 0, isExact: false };
    const run = tools.run(test, String(seed), order.amongOurs, nodes.inRun(at, order.stuckAt));
    scope.postMessage({ kind: 'judging' });
    const notes = run.failure === undefined ? tools.notesIfClean(run.trace) : undefined;
    for (const code of notes ?? []) if (!noted.has(code)) noted.set(code, run.trace);
    const isClean = notes !== undefined;
    if (!isClean || passed + 1 >= tests.length * order.seeds) {
      const kinds = isClean ? noted.size : 0;
      const trace = kinds === 0 ? run.trace : [...new Set(noted.values())].join('');
      return { kind: 'ended', at, run: { ...run, trace }, isClean, kinds, printed: nodes.printed(run.failure?.server) };
    }
  }
}
