/** The headline at a stop of a followed call. It adds what the picture shows to the core's reason. No DOM. */
import { hasBit, leaderOf, type ClusterView, type ServerNode } from '../../engine/frame.ts';
import type { Headline } from '../../run/headline.ts';
import { countOf, reachesMajority, reachOf } from '../../run/majority.ts';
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
  /** Whether no stop follows. */
  readonly isLast: boolean;
}

/** `reason` is the core's reason for the stop's decision. */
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
  if (stop.code === 'session-opened') {
    return { title: say('stop.session', { c, s: `S${stop.to}` }), more: say('stop.session.why') };
  }
  if (entry === undefined) return reason;
  const { index, counted } = entry;
  const s = `S${stop.party}`;
  // The write may be that of another entry of the same request.
  const isWritten = ['disk', 'confirmed', 'applied'].includes(entry.progress[stop.party - 1] ?? '');
  if (stop.kind === 'written' && isWritten) return { ...reason, title: say('stop.written', { s, index }) };
  if (stop.kind === 'apply' && stop.code !== 'applied') return joined(say('stop.apply', { index }), reason.more);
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
