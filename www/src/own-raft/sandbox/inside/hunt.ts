/** Plays and judges one run of a hunt, of nodes or of a module of tests. */
import { loadHuntTools, wide, type HuntTools, type NodeHunt, type PhraseView } from '../../../engine/hunt-tools.ts';
import { HUNT } from '../../hunt/name.ts';
import { hashOf } from '../../wasm/ticket.ts';
import type { RunName } from '../orders.ts';
import type { Played, Position } from '../reports.ts';
import { report } from './channel.ts';
import type { Loaded } from './loaded.ts';
import { runTest } from './test-run.ts';

/** They are kept from run to run. */
let nodeHunt: NodeHunt | undefined;
let hash: string | undefined;

export async function hunt(loaded: Loaded, name: RunName, stuckAt: Position | undefined): Promise<Played> {
  const tools = await loadHuntTools(await loaded.tools());
  const run = await (loaded.setup.kind === 'node' ? onNodes(loaded, name, stuckAt, tools) : inModule(loaded, name));
  report({ kind: 'working' });
  const found = run.trace === '' ? undefined : tools.worstFinding(run.trace);
  return found === undefined ? { ...run, trace: '', printed: '' } : { ...run, found };
}

async function onNodes(
  loaded: Loaded,
  name: RunName,
  stuckAt: Position | undefined,
  tools: HuntTools,
): Promise<Played> {
  const nodes = await loaded.nodes();
  nodeHunt ??= tools.huntNodes(nodes.outsideRun());
  const run = nodeHunt.run(String(name.seed), nodes.inRun(stuckAt), name.only && wide(name.only));
  return { kind: 'ended', ...run, ...nodes.said(run.failure?.server) };
}

async function inModule(loaded: Loaded, { seed, only }: RunName): Promise<Played> {
  let trace = '';
  hash ??= hashOf(loaded.setup.bytes);
  const ticket = { test: HUNT, seed, module: hash, ...(only && { only: only.map(String) }) };
  const stop = runTest(await loaded.module(), ticket, (piece) => (trace += piece));
  const { reached, missed, givenUp } = summaryOf(trace);
  return {
    kind: 'ended',
    trace,
    reached: phrases(reached),
    missed: phrases(missed),
    remarks: [],
    printed: '',
    stop: typeof givenUp === 'string' ? { why: 'given-up', detail: givenUp } : stop,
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
