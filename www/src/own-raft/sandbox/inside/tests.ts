/** One of the course's tests on nodes, or one of a module's own. */
import { loadNodeTools } from '../../../engine/node-tools.ts';
import type { Ticket } from '../../program/ticket.ts';
import type { NodeTest } from '../orders.ts';
import type { ModuleTested, Position, Tested } from '../reports.ts';
import { report } from './channel.ts';
import type { Loaded } from './loaded.ts';
import { runTest } from './test-run.ts';

export async function testNodes(loaded: Loaded, wanted: NodeTest, stuckAt: Position | undefined): Promise<Tested> {
  const tools = await loadNodeTools(await loaded.tools());
  const nodes = await loaded.nodes();
  const { trace, failure } = tools.run(wanted.test, String(wanted.seed), wanted.amongOurs, nodes.inRun(stuckAt));
  report({ kind: 'working' });
  const notes = failure === undefined ? tools.notesIfClean(trace) : undefined;
  const isOfUse = wanted.wantsTrace || notes === undefined || notes.some((code) => !wanted.noted.includes(code));
  return { kind: 'ended', trace: isOfUse ? trace + nodes.source : '', failure, notes, ...nodes.said(failure?.server) };
}

export async function testModule(loaded: Loaded, ticket: Ticket): Promise<ModuleTested> {
  return { kind: 'ended', stop: runTest(await loaded.module(), ticket, (text) => report({ kind: 'piece', text })) };
}
