/** A Web Worker that plays and judges one run of a hunt after the other, of nodes or of a module of tests. */
import { loadHuntTools, wide, type HuntTools, type NodeHunt, type PhraseView } from '../../engine/hunt-tools.ts';
import type { Report, Unfinished } from '../node/orders.ts';
import { watchNodes, type WatchedNodes } from '../node/watched-nodes.ts';
import type { Program } from '../program.ts';
import { runTest } from '../wasm/test-run.ts';
import { HUNT } from './name.ts';
import type { Order, Played, Quarry, Setup } from './orders.ts';

type Unjudged = Omit<Played, 'found'>;

const report = (message: Report<Played>): void => self.postMessage(message);

let setup: Setup;
/** They are kept from run to run. */
let nodes: WatchedNodes | undefined;
let hunt: NodeHunt | undefined;

self.addEventListener('message', ({ data }: MessageEvent<Setup | Order>) => {
  if ('quarry' in data) setup = data;
  else play(data).then(report, (error: unknown) => report({ kind: 'trouble', why: 'worker', detail: String(error) }));
});

async function play(order: Order): Promise<Played | Unfinished> {
  const { quarry } = setup;
  const tools = await loadHuntTools(setup.tools);
  const run = quarry.kind === 'node' ? await onNodes(quarry.program, order, tools) : inModule(quarry, order);
  if (run.kind !== 'ended') return run;
  report({ kind: 'judging' });
  const found = run.trace === '' ? undefined : tools.worstFinding(run.trace);
  return { ...run, found, trace: found === undefined ? '' : run.trace };
}

async function onNodes(program: Program, order: Order, tools: HuntTools): Promise<Unjudged | Unfinished> {
  const loaded = nodes ?? (await watchNodes(program, report));
  if ('kind' in loaded) return loaded;
  if (hunt === undefined) {
    hunt = tools.huntNodes(loaded.inRun());
    // A node may have ended while the hunt tried which parts it has.
    return onNodes(program, order, tools);
  }
  const { seed, only, stuckAt } = order;
  const exchange = loaded.inRun({ passed: 0, test: HUNT, seed, line: 0, isExact: false }, stuckAt);
  const run = hunt.run(String(seed), exchange, only && wide(only));
  // A node that has ended is of no use to the next run.
  nodes = run.failure?.code === 'ended' ? undefined : loaded;
  return { kind: 'ended', ...run, printed: loaded.printed(run.failure?.server), stop: undefined };
}

function inModule({ compiled, hash }: Quarry & { kind: 'module' }, { seed, only }: Order): Unjudged {
  report({ kind: 'running' });
  let trace = '';
  const ticket = { test: HUNT, seed, module: hash, ...(only && { only: only.map(String) }) };
  const stop = runTest(compiled, ticket, (piece) => (trace += piece));
  const { reached, missed, givenUp } = summaryOf(trace);
  const unfinished = typeof givenUp === 'string' ? ({ why: 'given-up', detail: givenUp } as const) : stop;
  return {
    kind: 'ended',
    trace,
    reached: phrases(reached),
    missed: phrases(missed),
    remarks: [],
    printed: '',
    stop: unfinished,
  };
}

/** The line in which a module sums up its run. */
function summaryOf(trace: string): Readonly<Record<string, unknown>> {
  const at = trace.lastIndexOf('"reached":');
  try {
    return at < 0 ? {} : JSON.parse(trace.slice(trace.lastIndexOf('\n', at) + 1, trace.indexOf('\n', at)));
  } catch {
    return {};
  }
}

/** A module names its situations in English, which is also the key of their translation. */
const phrases = (texts: unknown): PhraseView[] =>
  (Array.isArray(texts) ? texts.map(String) : []).map((text) => ({ code: text, text, facts: {} }));
