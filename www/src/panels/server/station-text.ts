/** The headline at a stop of a followed call. It has the core's reason in plain words, and what the picture shows. No DOM. */
import { hasBit, leaderOf, type ClusterView, type ServerNode } from '../../engine/frame.ts';
import { stations as english } from '../../i18n/en/stations.ts';
import { texts } from '../../i18n/texts.ts';
import type { Params, Translate } from '../../i18n/translate.ts';
import { stations as chinese } from '../../i18n/zh-cn/stations.ts';
import type { Headline } from '../../run/headline.ts';
import { countOf, reachesMajority, reachOf } from '../../run/majority.ts';
import { decisionText, isByBug, paramsOf, type ExplainedStep } from '../../simulation/reason-text.ts';
import type { Outcome } from './outcomes.ts';
import type { Stop } from './route.ts';
import type { Say } from './texts.ts';
import type { Whereabouts } from './whereabouts.ts';

export interface StopFacts {
  readonly view: ClusterView;
  readonly entry: Whereabouts | undefined;
  /** Whether a server has sent the call's result. */
  readonly isAnswered: boolean;
  /** Whether the Clerk has asked the present leader, and has no reply to that attempt. */
  readonly awaitsLeader: boolean;
  /** The index that an earlier attempt of the same request has got, if any. */
  readonly earlier: number | undefined;
  /** Whether no stop follows. */
  readonly isLast: boolean;
}

const plainIn = texts(english, chinese);

/** If a bug has caused the decision, the usual reason would be false, so the sentence about the bug stays. */
export function plainReason(stop: Stop, step: ExplainedStep, t: Translate): Headline {
  const exact = decisionText(stop, step, t);
  const say = plainIn(t) as (key: string, params: Params) => string;
  const plain = (key: string): string | undefined =>
    Object.hasOwn(english, key) ? say(key, paramsOf(stop, t)) : undefined;
  if (isByBug(stop, step)) return exact;
  return { title: plain(stop.code) ?? exact.title, more: plain(`${stop.code}.more`) ?? exact.more };
}

/** The headline at the first step of an outcome. The stop must name the call's client, which a crash does not. */
export function causeText(outcome: Outcome, stop: Stop, { servers }: ClusterView, t: Translate): Headline {
  const down = servers.flatMap(({ id, status }) => (status === 'crashed' ? `S${id}` : [])).join(t('list.comma'));
  const params = { ...paramsOf(stop, t), down };
  const say = plainIn(t) as (key: `cause.${Outcome}${'' | '.more'}` & keyof typeof english, params: Params) => string;
  return { title: say(`cause.${outcome}`, params), more: say(`cause.${outcome}.more`, params) };
}

/** `reason` is the plain reason for the stop's decision. */
export function stopText(stop: Stop, reason: Headline, facts: StopFacts, say: Say): Headline {
  const { entry } = facts;
  const joined = (...sentences: readonly string[]): Headline => ({
    title: reason.title,
    more: sentences.join(' ').trim(),
  });
  const c = `C${stop.client}`;
  if (stop.attempts !== undefined) {
    const more = say(facts.isLast ? 'wait.goes-on' : 'wait.attempts', { c, count: stop.attempts });
    return { title: awaited(facts, c, say), more };
  }
  if (stop.kind === 'start' && facts.earlier !== undefined)
    return joined(say('stop.again', { c, index: facts.earlier }));
  if (entry === undefined) return reason;
  const { index, counted } = entry;
  const s = `S${stop.party}`;
  // The write may be that of another entry of the same request.
  const isWritten = ['disk', 'confirmed', 'applied'].includes(entry.progress[stop.party - 1] ?? '');
  if (stop.kind === 'written' && isWritten) return { ...reason, title: say('stop.written', { s, index }) };
  if (stop.kind === 'crash' && !entry.isCommitted && !entry.isReplaced)
    return joined(afterCrash(facts.view, entry, say), say('stop.crash', { s }));
  if (stop.kind === 'confirmed' && counted?.leader === stop.party && counted.have < counted.needed) {
    return joined(reason.more, say('stop.confirmed', { ...counted, s }));
  }
  if (stop.kind === 'confirmed' && entry.heir === stop.party && !entry.isCommitted)
    return joined(reason.more, say('stop.inherited', { s, index }));
  if (stop.kind !== 'followers') return reason;
  // A learner applies entries, too. A server outside the membership gets none.
  const { voters = 0, learners = 0 } = bestInformed(facts.view) ?? {};
  const members = entry.progress.filter((_, i) => hasBit(voters | learners, i + 1));
  const applied = members.filter((progress) => progress === 'applied').length;
  return {
    title: say('stop.followers', { index, applied, all: members.length }),
    more: say('stop.followers.why'),
  };
}

/** The server whose membership counts. A server that has missed its own removal still has an older one. */
function bestInformed(view: ClusterView): ServerNode | undefined {
  const running = view.servers.filter(({ status }) => status !== 'crashed');
  return leaderOf(view) ?? running.sort((a, b) => b.commitIndex - a.commitIndex || b.lastIndex - a.lastIndex)[0];
}

/** What a request waits for. */
function awaited({ view, entry, isAnswered, awaitsLeader }: StopFacts, c: string, say: Say): string {
  if (isAnswered || entry?.isCommitted) return say(isAnswered ? 'wait.reply' : 'wait.committed', { c });
  const { counted, index = 0 } = entry ?? {};
  const leader = leaderOf(view);
  // More copies would not help a leader that has a successor.
  if (counted !== undefined && counted.leader === leader?.id && counted.have < counted.needed) {
    return say('wait.copies', { ...counted, index, s: `S${counted.leader}` });
  }
  if (leader !== undefined && reachesMajority(leader, view)) {
    return say(awaitsLeader ? 'wait.leader' : 'wait.search', { c, s: `S${leader.id}` });
  }
  const informed = bestInformed(view);
  const running = view.servers.filter(({ status }) => status === 'up');
  const counts = running.map((each) => countOf(informed ?? each, reachOf(each, view)));
  const best = counts.sort((a, b) => b.have - b.needed - (a.have - a.needed))[0];
  if (best === undefined) return say('wait.nobody', { c });
  return best.have < best.needed ? say('wait.majority', { ...best }) : say('wait.election', { c });
}

function afterCrash(view: ClusterView, { index, progress }: Whereabouts, say: Say): string {
  const holders = view.servers.filter(({ id }) => progress[id - 1] !== 'none');
  if (holders.length === 0) return say('crash.gone', { index });
  const running = holders.filter(({ status }) => status !== 'crashed');
  if (running.length === 0) return say('crash.down', { index });
  const { voters = 0 } = bestInformed(view) ?? {};
  return say(running.some(({ id }) => hasBit(voters, id)) ? 'crash.open' : 'crash.no-vote', { index });
}
