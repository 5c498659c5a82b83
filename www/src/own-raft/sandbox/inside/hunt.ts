/** Plays and judges one run of a hunt, of nodes or of a module of tests. */
import { loadHuntTools, wide, type HuntTools, type NodeHunt, type PhraseView } from '../../../engine/hunt-tools.ts';
import { HUNT } from '../../program/hunt-name.ts';
import { hashOf } from '../../program/ticket.ts';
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
  const run = await (loaded.setup.kind === 'node'
    ? onNodes(loaded, name, stuckAt, tools)
    : inModule(loaded, name, tools));
  if (run.findings.length > 0) return run;
  // The search reads the cause of a deviation from its trace. An earlier finding with that cause is not fixed.
  return { ...run, trace: run.wrong_steps?.length ? run.trace : '', printed: '' };
}

async function onNodes(
  loaded: Loaded,
  name: RunName,
  stuckAt: Position | undefined,
  tools: HuntTools,
): Promise<Played> {
  const nodes = await loaded.nodes();
  nodeHunt ??= new tools.NodeHunt(nodes.outsideRun());
  const run = nodeHunt.run(String(name.seed), nodes.inRun(stuckAt), name.only && wide(name.only), name.bytesMax);
  report({ kind: 'working' });
  const { findings, wrong_steps } = tools.outcomeOf(run.trace);
  const [trace, unreached] = [run.trace + nodes.source, nodes.recorder?.unreached()];
  return { kind: 'ended', ...run, trace, findings, wrong_steps, unreached, ...nodes.said(run.failure?.server) };
}

async function inModule(loaded: Loaded, { seed, only }: RunName, tools: HuntTools): Promise<Played> {
  let trace = '';
  hash ??= hashOf(loaded.setup.bytes);
  const ticket = { test: HUNT, seed, module: hash, ...(only && { only: only.map(String) }) };
  const stop = runTest(await loaded.module(), ticket, (piece) => (trace += piece));
  report({ kind: 'working' });
  const {
    reached,
    missed,
    codes,
    given_up: givenUp,
    not_understood: remarks = [],
    ...outcome
  } = tools.outcomeOf(trace);
  const known = new Map(codes);
  const phrases = (texts: readonly string[]): PhraseView[] =>
    texts.map((text) => ({ code: known.get(text) ?? '', text, facts: {} }));
  return {
    kind: 'ended',
    trace,
    ...outcome,
    reached: phrases(reached),
    missed: phrases(missed),
    remarks,
    printed: '',
    stop: typeof givenUp === 'string' ? { why: 'given-up', detail: givenUp } : stop,
  };
}
