/** The commands behind the four actions and the suggested next steps. No DOM. */
import type { Engine } from '../engine/engine.ts';
import { leaderOf, numberOf } from '../engine/frame.ts';
import type { Step } from '../run/step.ts';
import type { Lab } from '../simulation/lab.ts';
import { canAgree, inRole, reachesMajority } from '../simulation/majority.ts';
import { wordsIn } from '../simulation/values.ts';
import { RANDOM_REQUESTS, teachingPartition } from './menu-items.ts';

/** The part of a run from which commands are made. */
export interface Acted extends Pick<Lab, 'view' | 'loss' | 'quote'> {
  readonly engine: Pick<Engine, 'recording'> | undefined;
}

/** A request as a line. A new client is sent to the leader, because it would first try the servers one by one. */
export function requestLine(lab: Acted, client: number, verb: string, words: readonly string[]): string {
  const leader = leaderOf(lab.view);
  const first = leader !== undefined && lab.view.clients[client - 1]?.number === 0 ? [`@${leader.id}`] : [];
  return [`c${client}`, verb, ...words.map((word) => lab.quote(word)), ...first].join(' ');
}

/** The key of the last action, if that is a request. */
export function lastKey(recording: string): string | undefined {
  const [, rest] = /(?:^|\n)\d+ (?:c\d+ )?(?:put|append|get|cas|delete) ([^\n]*)\n?$/.exec(recording) ?? [];
  return wordsIn(rest ?? '')[0];
}

/** The commands of a step at this moment, on the reader's key; undefined if it has to wait for a leader. */
export function linesOf(step: Step, lab: Acted, key?: string): readonly string[] | undefined {
  const { view, loss, engine } = lab;
  const leader = leaderOf(view);
  const recording = engine?.recording() ?? '';
  const idle = view.clients.find(({ waiting }) => !waiting);
  const client = `c${idle?.id ?? 1}`;
  const written = [...recording.matchAll(/\b(?:put|append) ("(?:\\.|[^"\\])*"|\S+)/g)];
  const put = `${client} put ${lab.quote(key ?? 'x')} ${written.length + 1}`;
  const heal = view.cuts.length === 0 ? [] : ['heal'];
  const restart = view.servers.flatMap(({ id, status }) => (status === 'up' ? [] : `${status === 'paused' ? 'resume' : 'restart'} ${numberOf(id, view)}`));
  switch (step) {
    case 'crash':
      return leader && [`crash ${numberOf(leader.id, view)}`];
    case 'cut':
    case 'cut-now':
      // A leader that is cut off already would get the same cut again.
      return leader !== undefined && reachesMajority(leader, view) ? [teachingPartition(view, leader.id)] : undefined;
    case 'write':
    case 'write-now':
      // Without a majority the request is sent, so that it gets stuck.
      if (leader === undefined) return canAgree(view) ? undefined : [put];
      return [requestLine(lab, idle?.id ?? 1, 'put', [key ?? 'x', String(written.length + 1)])];
    case 'ask-old':
      return [`${put} @${inRole(view, 'leader').at(-1)?.id ?? 1}`];
    case 'read':
      return [`${client} get ${key === undefined ? (written.at(-1)?.[1] ?? 'x') : lab.quote(key)}`];
    case 'lose':
      return [loss === 0 ? 'loss 20' : 'loss 0'];
    case 'work':
      return [areWorking(recording) ? 'all rest' : `all ${RANDOM_REQUESTS}`];
    case 'heal':
      return heal;
    case 'restart':
      return restart;
    case 'repair':
      return [...heal, ...restart, ...(loss === 0 ? [] : ['loss 0'])];
    default:
      return [];
  }
}

/** Whether all clients were told to send requests by themselves. */
export function areWorking(recording: string): boolean {
  return recording.match(/^\d+ all (work|rest)/gm)?.at(-1)?.endsWith('work') ?? false;
}

/** Whether the run has the clients or servers that a step needs. */
export function isPossible(step: Step, { view }: Acted): boolean {
  if (step === 'cut' || step === 'cut-now') return 1 < view.servers.length;
  return 0 < view.clients.length || !['write', 'write-now', 'ask-old', 'read', 'work'].includes(step);
}
