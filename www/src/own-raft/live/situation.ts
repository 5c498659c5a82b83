/** Chooses the headline of a live run. It tells what the trace shows, and never what a correct Raft would do. Pure. */
import type { MarkView } from '../../engine/engine.ts';
import { leaderOf, type ClusterView, type ServerNode } from '../../engine/frame.ts';
import type { live } from '../../i18n/en/live.ts';
import type { KeyPart } from '../../i18n/message.ts';
import { timeText, type Params } from '../../i18n/translate.ts';
import { partyName } from '../../narration/message-text.ts';
import { commandText, answerText, shortened, type Call } from '../../run/command.ts';
import { canAgree, countOf, inRole, reachOf, reachesMajority } from '../../run/majority.ts';
import { entryAt, latestWrite, type Values } from '../../run/values.ts';
import type { Failover } from './failovers.ts';

export interface Situation {
  readonly name: KeyPart<keyof typeof live, 'live.now.'>;
  /** The server that the sentence begins with. */
  readonly subject?: string;
  readonly params?: Params;
  /** The name of the rule behind it; see narration/raft-rules.ts. */
  readonly why: string;
}

export interface Facts {
  readonly view: ClusterView;
  readonly values: Values;
  /** Both up to the moment, oldest first. */
  readonly marks: readonly MarkView[];
  readonly calls: readonly Call[];
  /** The failover in which the latest leader was elected, if it is to be reported. */
  readonly failover?: Failover | undefined;
}

/** The ms without a leader after which the headline says how long it has been. */
const LONG = 5000;
/** The ms for which a failover comes before other news, except a new request of the reader. */
const FAILOVER_STAYS = 8000;

export function situationOf(facts: Facts): Situation {
  const { view, calls, marks } = facts;
  const [leader, old] = inRole(view, 'leader');
  const failover = tookOver(leader, facts);
  if (failover !== undefined && view.now < (facts.failover?.to ?? 0) + FAILOVER_STAYS) return failover;
  const reply = calls.reduce<Call | undefined>(
    (last, call) => (call.returned !== undefined && (last?.returned ?? 0) <= call.returned ? call : last),
    undefined,
  );
  const waiting = calls.filter(({ returned }) => returned === undefined).at(-1);
  const isNews = (time: number | undefined): boolean => time !== undefined && (marks.at(-1)?.tick ?? 0) <= time;
  // A freeze has no mark, so an old reply would hide it and the election after it.
  const isFrozen =
    leader === undefined && view.servers.some(({ role, status }) => role === 'leader' && status === 'paused');
  if (reply !== undefined && !isFrozen && isNews(reply.returned) && (waiting?.call ?? -1) < (reply.returned ?? 0))
    return replied(reply);
  if (!canAgree(view)) return { name: 'no-majority', why: 'partitioned.no-majority' };
  if (leader === undefined || !reachesMajority(leader, view)) return leaderless(facts);
  const about = aboutServer(leader, view);
  const copying = copied(leader, facts);
  if (copying !== undefined) return copying;
  if (old !== undefined) {
    return { ...about, name: 'two-leaders', params: { old: partyName(old.id, view.first) }, why: 'partitioned' };
  }
  if (waiting !== undefined && isNews(waiting.call)) {
    const params = { c: `C${waiting.client}`, value: commandText(waiting.command) };
    return { name: 'waits', params, why: 'called' };
  }
  if (failover !== undefined && isNews(facts.failover?.to)) return failover;
  const isWhole = view.cuts.length === 0 && view.servers.every(({ status }) => status === 'up');
  return { ...about, name: isWhole ? 'leads' : 'reduced', why: 'became-leader' };
}

function aboutServer(server: ServerNode, view: ClusterView): Pick<Situation, 'subject' | 'params'> {
  const params = { term: server.term, ...countOf(server, reachOf(server, view)) };
  return { subject: partyName(server.id, view.first), params };
}

function tookOver(leader: ServerNode | undefined, { view, calls, failover }: Facts): Situation | undefined {
  if (failover === undefined || leader === undefined || !reachesMajority(leader, view)) return undefined;
  const { old, successor, from, to } = failover;
  const subject = partyName(leader.id, view.first);
  if (subject !== `S${successor}` || calls.some(({ call }) => to < call)) return undefined;
  return {
    name: 'failover',
    subject,
    params: { old: `S${old}`, time: timeText(Math.round(to - from)) },
    why: 'became-leader',
  };
}

function replied({ client, command, answer }: Call): Situation {
  const result = shortened(answer ? answerText(answer) : '');
  const params = { c: `C${client}`, value: commandText(command), result, key: shortened(command.key) };
  if (answer === undefined) return { name: 'unanswered', params, why: 'gave-up' };
  if (answer.kind === 'ok') return { name: 'committed', params, why: 'committed' };
  return { name: answer.kind === 'value' ? 'read' : 'reply', params, why: 'returned' };
}

function leaderless({ view, marks }: Facts): Situation {
  const [candidate] = inRole(view, 'candidate').filter((each) => reachesMajority(each, view));
  const leader = leaderOf(view);
  const passed = view.now - (marks.at(-1)?.tick ?? 0);
  if (LONG <= passed) return { name: 'long', params: { time: timeText(passed - (passed % 1000)) }, why: 'start' };
  if (candidate !== undefined) return { ...aboutServer(candidate, view), name: 'candidate', why: 'election-started' };
  if (leader !== undefined) return { ...aboutServer(leader, view), name: 'cut-off', why: 'partitioned' };
  const elected = marks.filter(({ kind }) => kind === 'leader').at(-1)?.server;
  const lost = view.servers.find(({ id, status }) => status !== 'up' && partyName(id, view.first) === `S${elected}`);
  if (lost === undefined) return { name: elected === undefined ? 'no-leader' : 'leaderless', why: 'start' };
  return { ...aboutServer(lost, view), name: lost.status === 'paused' ? 'frozen' : 'lost', why: lost.status };
}

/** The way of the leader's latest write to a majority. */
function copied(leader: ServerNode, { view, values }: Facts): Situation | undefined {
  const write = latestWrite(values, leader.id, leader.commitIndex, leader.lastIndex);
  if (write?.command === undefined || write.term !== leader.term) return undefined;
  const others = view.servers.filter(
    ({ id }) => id !== leader.id && entryAt(values, id, write.index)?.term === write.term,
  );
  const missing = countOf(leader, 0).needed - 1 - others.length;
  const name = missing <= 0 ? 'stored' : others.length === 0 ? 'takes' : 'stores';
  const subject = partyName((others.at(-1) ?? leader).id, view.first);
  return { name, subject, params: { value: commandText(write.command), missing }, why: 'committed' };
}
