/**
 * Chooses the headline and the next step. It reads the state of the cluster before the latest event, so it cannot
 * reassure while a promise is broken or a request hangs. Pure.
 */
import type { ServerView, ViolationView } from '../engine/engine.ts';
import { traitsOf } from '../engine/event-codes.ts';
import { leaderOf, type ClientNode, type ClusterView, type ServerNode } from '../engine/frame.ts';
import type { TextKey } from '../i18n/en.ts';
import type { KeyPart } from '../i18n/message.ts';
import type { Params, Translate } from '../i18n/translate.ts';
import { narrate } from '../narration/event-text.ts';
import { breachText, promiseName } from '../narration/violation-text.ts';
import { repair } from '../player/steps.ts';
import { commandText, isWrite, answerText, quotedIfNeeded, shortened, type CallId } from '../run/command.ts';
import type { Step } from '../run/step.ts';
import type { Happening } from './event-feed.ts';
import { canAgree, countOf, inRole, isCut, leaderBehind, reachOf, reachesMajority } from '../run/majority.ts';
import { isCommitted, valueIn, type Values } from '../run/values.ts';
import type { Wipes } from './wipes.ts';

export type SituationName = KeyPart<TextKey, 'now.', '.more'>;

export interface Situation {
  readonly name: SituationName;
  readonly params?: Params;
  /** A second line in place of its own. */
  readonly more?: string | undefined;
  /** The name of the rule behind it; see narration/raft-rules.ts. */
  readonly why: string | undefined;
  readonly next?: Step | undefined;
  readonly aside?: Step;
  /** The client whose request cannot be committed. */
  readonly stuck?: number;
  /** The call that it speaks of. */
  readonly call?: CallId | undefined;
}

export interface Facts {
  readonly view: ClusterView;
  readonly values: Values;
  /** The notable events, newest first. */
  readonly events: readonly Happening[];
  readonly violation: ViolationView | undefined;
  /** The percentage of lost messages. */
  readonly loss: number;
  readonly wipes: Wipes | undefined;
  /** The tick of the reader's latest action. */
  readonly actedAt: number | undefined;
}

/** The virtual ms for which a reply is news. */
const FRESH = 200;

export function situationOf(facts: Facts, t: Translate): Situation {
  const waiting = facts.view.clients.filter((each) => each.waiting).sort((a, b) => a.since - b.since);
  const [client] = waiting;
  const alarm = forgotten(facts, t) ?? wiped(facts) ?? broken(facts, t);
  const pressing = alarm ?? withLeaders(waiting.map((each) => stuck(each, facts)).find((each) => each !== undefined), facts, t);
  const own = answered(ownReply(facts), facts, t);
  if (pressing === undefined) {
    return own ?? leaderless(facts, t) ?? withLeaders(client && { ...request(client, facts), call: callOf(client) }, facts, t) ?? answered(newsOf(facts), facts, t) ?? divided(facts) ?? latest(facts, t);
  }
  // The reader's answer is told while another client is stuck, or after a wipe, but it does not hide that.
  if (own === undefined || (alarm !== undefined && alarm.name !== 'broken.disk')) return pressing;
  return { ...own, more: wordsOf(pressing, t).title, next: pressing.next };
}

export function wordsOf({ name, params, more }: Situation, t: Translate): { readonly title: string; readonly more: string } {
  return { title: t(`now.${name}`, params), more: more ?? t(`now.${name}.more`, params) };
}

const VIOLATIONS: Readonly<Record<string, SituationName>> = {
  'election-safety': 'broken.leaders',
  'one-vote': 'broken.vote',
  'fresh-reads': 'broken.stale',
};

/** The dare is won: the key was committed, and a Get has found it gone, or no server has it. */
function forgotten({ wipes }: Facts, t: Translate): Situation | undefined {
  const list = wipes?.wiped.map((id) => `S${id}`).join(t('list.comma')) ?? '';
  const told = { why: 'writes-lost', next: 'disks' } as const;
  if (wipes?.reader !== undefined) return { ...told, name: 'forgot.get', params: { c: `C${wipes.reader}`, list, key: wipes.key } };
  return wipes?.holders === 0 ? { ...told, name: 'forgot', params: { list, key: wipes.key } } : undefined;
}

/** The state of the dare after a wipe, until the next action. */
function wiped({ wipes, view }: Facts): Situation | undefined {
  const { server, holders, key = '' } = wipes ?? {};
  if (server === undefined || holders === undefined) return undefined;
  return { name: 'wiped', params: { s: `S${server}`, key, have: holders, all: view.servers.length }, why: 'writes-lost' };
}

function broken({ violation, values, wipes }: Facts, t: Translate): Situation | undefined {
  if (violation === undefined) return undefined;
  const params = { promise: promiseName(violation.judge, t), text: breachText(violation, t) };
  // What a judge reports then, such as a second leader of a forgotten term, is not in the picture.
  if (wipes !== undefined) return { name: 'broken.disk', params, why: 'writes-lost', next: 'disks' };
  // The same checker also reports a request that was answered but never executed.
  const twice =
    violation.code === 'executed-again' ? (doubled(values, t) ?? { name: 'broken.twice' as const }) : undefined;
  return { name: VIOLATIONS[violation.judge] ?? 'broken', params, why: 'violation', next: 'moment', ...twice };
}

/** What a write that is twice among the latest applied entries has done to a store. */
function doubled({ servers, logs }: Values, t: Translate): Pick<Situation, 'name' | 'params'> | undefined {
  for (const { id, store, last_applied: applied } of servers) {
    const writes = logs[id - 1]?.filter(({ key, index }) => key !== undefined && index <= applied) ?? [];
    const again = writes.filter((a) => writes.some((b) => b.index < a.index && b.client === a.client && b.number === a.number));
    const [write] = again;
    const pair = store.find(({ key }) => key === write?.key);
    if (again.length !== 1 || write?.command === undefined || pair === undefined) continue;
    const params = { c: `C${write.client}`, command: commandText(write.command), s: `S${id}`, key: pair.key, value: pair.value };
    // The correct value is known only while the second append is the last write of its key.
    const { verb, value: added = '' } = write.command;
    const isLast = write === writes.filter(({ key }) => key === pair.key).at(-1);
    if (isLast && verb === 'append' && added !== '' && !pair.is_cut && pair.value.endsWith(added)) {
      return { name: 'broken.append', params: { ...params, correct: pair.value.slice(0, -added.length) } };
    }
    return { name: 'broken.twice', params: { text: t('calm.twice', params) } };
  }
  return undefined;
}

/** Whether the result of a client's request is on its way to it. Then the state of the cluster no longer matters. */
function isAnswered({ id, number }: ClientNode, { messages }: ClusterView): boolean {
  return messages.some(({ kind, to, a, b, lost }) => kind === 'client-reply' && to === -id && a === number && b === 1 && !lost);
}

const callOf = ({ id, number }: ClientNode): CallId => ({ client: id, number });

function stuck(client: ClientNode, { view }: Facts): Situation | undefined {
  if (isAnswered(client, view)) return undefined;
  const told = { stuck: client.id, call: callOf(client), params: { c: `C${client.id}` }, why: 'partitioned.no-majority', next: repair(view) };
  // Without a majority anywhere, the reason is the same whichever server the client tries.
  const leader = leaderBehind(client.target, view) ?? (canAgree(view) ? undefined : leaderOf(view));
  if (leader === undefined) return canAgree(view) ? undefined : { ...told, name: 'stuck.leaderless' };
  if (reachesMajority(leader, view)) return undefined;
  const hasWayOut = view.servers.some((each) => reachesMajority(each, view) && !isCut(view, -client.id, each.id));
  return { ...told, name: hasWayOut ? 'minority' : 'stuck', params: { ...told.params, ...reachFacts(leader, view) } };
}

function leaderless({ view, events }: Facts, t: Translate): Situation | undefined {
  if (!canAgree(view)) return { name: 'no-majority', why: 'partitioned.no-majority', next: repair(view) };
  const leader = leaderOf(view);
  if (leader !== undefined && reachesMajority(leader, view)) return undefined;
  const candidates = view.servers.filter((each) => each.role === 'candidate' && reachesMajority(each, view));
  if (0 < candidates.length) {
    const s = candidates.map(({ id }) => `S${id}`).join(t('list.comma'));
    return { name: candidates.length === 1 ? 'candidate' : 'candidates', params: { s }, why: 'election-started' };
  }
  if (leader !== undefined) return { name: 'cut-off', params: reachFacts(leader, view), why: 'partitioned', next: 'ask-old' };
  // A leader may crash before any other server has heard of it.
  const elected = events.find(({ event }) => event.kind === 'became-leader')?.event.server;
  const wasLeader = (id: number): boolean => (elected === undefined ? view.servers.some((each) => each.leader === id) : id === elected);
  const lost = view.servers.find(({ id, status }) => status !== 'up' && wasLeader(id));
  if (lost !== undefined) return { name: 'lost', params: { s: `S${lost.id}` }, why: lost.status, next: 'write-now' };
  return { name: 'no-leader', why: 'start' };
}

function request(client: ClientNode, { view, values, loss }: Facts): Situation {
  const { id, target, number, attempts } = client;
  const command = values.requests[id - 1];
  const params = { c: `C${id}`, s: `S${target}`, value: command ? commandText(command) : '', attempts };
  const asked = view.servers[target - 1];
  const writes = command !== undefined && isWrite(command);
  const isDone = writes && values.logs.flat().some((each) => each.client === id && each.number === number && isCommitted(values, each));
  if (isAnswered(client, view)) return { name: isDone ? 'committed' : 'asks', params, why: isDone ? 'committed' : 'called' };
  if (asked?.status !== 'up' || isCut(view, -id, target)) return { name: 'silent', params, why: 'called' };
  if (view.servers.length < attempts || (0 < loss && 2 < attempts)) return { name: 'retries', params, why: 'called' };
  if (!writes) return { name: 'asks', params, why: 'called' };
  if (asked.role !== 'leader') return { name: 'seeks', params, why: 'called' };
  return { name: isDone ? 'committed' : 'writes', params, why: 'committed' };
}

function divided({ view }: Facts): Situation | undefined {
  const [leader, old] = inRole(view, 'leader');
  if (leader === undefined || old === undefined) return undefined;
  const params = { s: `S${leader.id}`, old: `S${old.id}` };
  return { name: 'two-leaders', params, why: 'partitioned', next: old.commitIndex < old.lastIndex ? repair(view) : 'ask-old' };
}

/** A waiting client has the headline, so its second line reports a second leader. */
function withLeaders(told: Situation | undefined, { view }: Facts, t: Translate): Situation | undefined {
  const [leader, old] = inRole(view, 'leader');
  if (told === undefined || leader === undefined || old === undefined) return told;
  return { ...told, more: t('calm.both-lead', { s: `S${leader.id}`, old: `S${old.id}`, text: wordsOf(told, t).more }) };
}

function newsOf({ events }: Facts): Happening | undefined {
  return events.find(({ event, weight }) => weight === 4 || event.kind === 'returned' || traitsOf(event.kind).byHand);
}

/** A fresh reply about the reader's key, unless the reader has acted since. */
function ownReply({ events, view, values, actedAt = Infinity }: Facts): Happening | undefined {
  const since = Math.max(actedAt, view.now - FRESH);
  return events.find(({ event, context }) => event.kind === 'returned' && since < event.tick && context.call?.request?.key === values.key);
}

/** The reply that a client has got, and a server that still has another value. */
function answered(news: Happening | undefined, { view, values }: Facts, t: Translate): Situation | undefined {
  const { request: command, answer } = news?.context.call ?? {};
  if (news?.event.kind !== 'returned' || command === undefined || answer === undefined) return undefined;
  const [{ verb, key }, result] = [command, answerText(answer)];
  const params = { c: `C${news.event.client}`, key: shortened(key), value: commandText(command), result: shortened(result, 40) };
  const mend = repair(view);
  const read = { params, call: news.context.call, why: 'returned', next: mend ?? 'diagram' };
  if (verb === 'get' && answer.kind === 'no-key') return { ...read, name: 'read.none' };
  const isWritten = answer.kind === 'ok';
  if (verb !== 'get' && !isWritten) return { ...read, name: 'reply', params: { ...params, result: quotedIfNeeded(params.result) } };
  const told: Situation = isWritten ? { ...read, name: 'committed', why: 'committed', next: mend ?? 'read' } : { ...read, name: 'read' };
  const leader = values.servers[(leaderOf(view)?.id ?? 0) - 1];
  const value = leader && valueIn(leader, key);
  if (leader === undefined || typeof value !== 'string' || (!isWritten && value !== result)) return told;
  // Other followers apply a write a moment later, when the next heartbeat tells them to.
  const isAway = ({ id, status }: ServerView): boolean => status === 'paused' || (status === 'up' && isCut(view, leader.id, id));
  const behind = values.servers.find((each) => isAway(each) && each.last_applied < leader.last_applied && valueIn(each, key) !== value && valueIn(each, key) !== null);
  if (behind === undefined) return told;
  const old = valueIn(behind, key);
  const p = `S${behind.id}`;
  const lag = typeof old === 'string' ? t('calm.lag.old', { p, old: shortened(old) }) : t('calm.lag.none', { p });
  const cause = t(behind.status === 'paused' ? 'calm.lag.frozen' : 'calm.lag.cut', { p });
  return { ...told, name: isWritten ? 'committed.lag' : 'read.lag', params: { ...params, lag, cause } };
}

/** The latest news of a cluster that has a leader with a majority, and no open request. */
function latest(all: Facts, t: Translate): Situation {
  const { view, loss } = all;
  const leader = leaderOf(view);
  const facts = leader === undefined ? {} : reachFacts(leader, view);
  const news = newsOf(all);
  const mend = repair(view);
  if (news === undefined) {
    const text = t('calm.reach', { have: 0, all: 0, ...facts });
    return { name: 'leads', params: { ...facts, text }, why: 'quiet', next: mend ?? 'write-now' };
  }
  const { event, context } = news;
  const { text, why } = narrate(event, context, t);
  const params = { ...facts, text, loss, c: `C${event.client}`, p: `S${event.server}` };
  const say = (name: SituationName, next: Step): Situation => ({ name, params, why, next });
  if (event.kind === 'became-leader') return say('elected', 'write-now');
  if (event.kind === 'gave-up') return say('gave-up', 'read');
  if (event.kind === 'crashed') return say('down', 'write-now');
  if (event.kind === 'restarted') return say('back', mend ?? 'cut-now');
  if (event.kind === 'healed') return say('healed', mend ?? 'course');
  if (event.kind === 'tuned' && 0 < loss) return say('lossy', 'write-now');
  return say(mend === undefined ? 'leads' : 'reduced', 'write-now');
}

function reachFacts(server: ServerNode, view: ClusterView): Params {
  return { s: `S${server.id}`, ...countOf(server, reachOf(server, view)) };
}
