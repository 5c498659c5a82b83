/** What the next build of a program is tried against: the run that the room shows when that build is dropped. */
import type { How, RunOfProgram } from '../controls/source.ts';
import type { Start } from '../feed/start.ts';
import type { Hunted } from '../hunt/kept.ts';
import { isProgram } from '../program/dropped.ts';
import { HUNT, LIVE } from '../program/hunt-name.ts';
import { ticketOfTrace } from '../program/ticket.ts';
import type { Kind } from '../sandbox/orders.ts';
import { kindOf } from '../sandbox/sandbox.ts';
import { mostUrgent } from '../trace/summary.ts';
import type { Intake } from './intake.ts';

export interface Trial {
  readonly how: How;
  /** The run of a test that has failed. */
  readonly failed?: RunOfProgram | undefined;
  /** The program whose findings a hunt tries first. */
  readonly earlier?: Hunted | undefined;
  /** The beginning of a live run. Without it, the room's live run goes on. */
  readonly start?: Start | undefined;
}

/** Undefined if nothing tells how to repeat the run. Only a program of the same `kind` can repeat it. */
export async function trialOf({ maker, shown }: Intake): Promise<(Trial & { readonly kind: Kind }) | undefined> {
  const finding = shown && mostUrgent(shown.evidence.runs);
  if (shown?.again !== undefined && (maker?.how ?? 'live') === 'live') return { how: 'live', ...shown.again };
  if (maker !== undefined) {
    const { how, run, program } = maker;
    return how && { how, kind: kindOf(program), failed: finding && run, earlier: finding && program };
  }
  if (shown === undefined || finding === undefined) return undefined;
  const ticket = await ticketOfTrace(shown.blob).catch(() => undefined);
  if (ticket !== undefined) return { how: 'tests', kind: 'module', failed: ticket };
  // What remains is the run of a node that the browser has kept, under the name of that node.
  if (!isProgram(shown.name) || finding.is_of_nodes !== true || finding.name === LIVE) return undefined;
  if (finding.name === HUNT) return { how: 'hunt', kind: 'node', earlier: shown.name };
  return { how: 'tests', kind: 'node', failed: { test: finding.name, seed: Number(finding.seed ?? 0) } };
}
