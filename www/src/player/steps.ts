/** The lines of the action language behind the form, the large buttons and the suggested next steps. Pure. */
import { leaderOf, numberOf, type ClusterView } from '../engine/frame.ts';
import type { ClusterRun } from '../run/cluster-run.ts';
import { lineOf, quoted, type Command } from '../run/command.ts';
import { reachesMajority, canAgree, inRole } from '../run/majority.ts';
import type { Step } from '../run/step.ts';

/** It has few Appends, so that a Put replaces a value before that has grown long. */
export const RANDOM_REQUESTS = 'work 20 50 keys words gets 40 puts 50 appends 10';

/** A new client is sent to the leader, because it would first try the servers one by one. */
export function requestLine(view: ClusterView, client: number, command: Command, server?: number): string {
  const leader = leaderOf(view);
  const isNew = leader !== undefined && view.clients[client - 1]?.number === 0;
  const first = server ?? (isNew ? leader.id : undefined);
  return `c${client} ${lineOf(command)}${first ? ` @${first}` : ''}`;
}

/** An instructive partition for a newcomer: the leader with a minority on one side. */
export function teachingPartition(view: ClusterView, leader: number | undefined): string {
  const ids = view.servers.map((server) => numberOf(server.id, view));
  const first = numberOf(leader ?? 1, view);
  const minority = Math.max(1, Math.floor((ids.length - 1) / 2));
  const side = Array.from({ length: minority }, (_, i) => ids[(ids.indexOf(first) + i) % ids.length] ?? first);
  const rest = ids.filter((id) => !side.includes(id));
  return `partition ${side.join(' ')} | ${rest.join(' ')}`;
}

/** The lines of a step at this moment, on the reader's key; undefined if it has to wait for a leader. */
export function linesOf(
  step: Step,
  run: Pick<ClusterRun, 'view' | 'loss' | 'repairs' | 'isWorking' | 'commands'>,
  key?: string,
): readonly string[] | undefined {
  const { view, loss, isWorking, commands } = run;
  const leader = leaderOf(view);
  const client = view.clients.find(({ waiting }) => !waiting)?.id ?? 1;
  const written = commands.filter(({ verb }) => verb === 'put' || verb === 'append');
  const put: Command = { verb: 'put', key: key ?? 'x', value: String(written.length + 1) };
  const heal = view.cuts.length === 0 ? [] : ['heal'];
  const restart = view.servers.flatMap(({ id, status }) =>
    status === 'up' ? [] : `${status === 'paused' ? 'resume' : 'restart'} ${numberOf(id, view)}`,
  );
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
      return leader === undefined && canAgree(view) ? undefined : [requestLine(view, client, put)];
    case 'ask-old':
      return [`c${client} ${lineOf(put)} @${inRole(view, 'leader').at(-1)?.id ?? 1}`];
    case 'read':
      return [`c${client} get ${quoted(key ?? written.at(-1)?.key ?? 'x')}`];
    case 'lose':
      return [loss === 0 ? 'loss 20' : 'loss 0'];
    case 'work':
      return [isWorking ? 'all rest' : `all ${RANDOM_REQUESTS}`];
    case 'heal':
      return heal;
    case 'restart':
      return restart;
    case 'repair':
      // A server with a full disk cannot restart.
      return [...heal, ...run.repairs, ...restart];
    default:
      return [];
  }
}

/** Whether the run has the clients or servers that a step needs. */
export function isPossible(step: Step, { servers, clients }: ClusterView): boolean {
  if (step === 'cut' || step === 'cut-now') return 1 < servers.length;
  return 0 < clients.length || !['write', 'write-now', 'ask-old', 'read', 'work'].includes(step);
}

/** The first step towards a whole cluster; undefined if it is whole. */
export function repair(view: ClusterView): Step | undefined {
  if (0 < view.cuts.length) return 'heal';
  return view.servers.some(({ status }) => status !== 'up') ? 'restart' : undefined;
}

/** Whether the button of a step can be pressed now. */
export function canDo(step: Step, run: ClusterRun): boolean {
  const isNeedless = step === 'repair' && repair(run.view) === undefined && run.repairs.length === 0;
  return run.isReady && !run.isBusy && !isNeedless && run.offers(step) && isPossible(step, run.view);
}
