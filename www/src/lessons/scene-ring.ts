/** The cluster in a lesson: what the step marks, hides and offers in the page's ring. */
import { html, type TemplateResult } from 'lit';
import type { Mark } from '../cluster/party-marks.ts';
import '../cluster/ring.ts';
import { bitsOf, leaderOf, type ClusterView, type Party } from '../engine/frame.ts';
import { partyName } from '../narration/message-text.ts';
import { namedIn } from '../narration/violation-text.ts';
import { callsIn } from '../run/command.ts';
import { countOf, type Tally } from '../run/majority.ts';
import { entryAt } from '../run/values.ts';
import type { Selection } from '../ui/view-events.ts';
import { sayIn } from './learn-texts.ts';
import { asksForParty, coveredIn, explained, isMeant, type Scene } from './scene.ts';
import { rowPartsIn } from './scene-panels.ts';

export function ring(scene: Scene): TemplateResult {
  const { session, shot } = scene;
  const { panels } = session;
  const { servers, clients } = shot.view;
  const parties = [...servers.map(({ id }) => id), ...clients.map(({ id }) => -id)];
  const tally = tallyOf(scene);
  const shown = {
    terms: panels.has('terms') || panels.has('timers'),
    timers: panels.has('timers'),
    values: panels.has('stores') && rowPartsIn(scene).length === 0,
    dial: tally !== undefined,
    // The first lessons do not know the paper's words yet.
    names: panels.has('terms') && !session.hidden.has('names'),
  };
  const onSelect = (event: CustomEvent<{ readonly selection: Selection | undefined }>): void => {
    // The selection is not one of the page's run.
    event.stopPropagation();
    const { selection } = event.detail;
    if (selection?.kind === 'server') offerOf(scene, selection.id)?.take();
    if (selection?.kind === 'client') offerOf(scene, -selection.id)?.take();
  };
  return html`<kvraft-ring
    .acts=${false}
    .values=${shot.values}
    .calls=${shot.clients.map(({ history }) => callsIn(history).at(-1))}
    .accused=${namedIn(shot.violation)}
    .marks=${new Map(parties.map((party) => [party, markOf(scene, party)]))}
    .hides=${Object.entries(shown).flatMap(([detail, isShown]) => (isShown ? [] : [detail]))}
    .lit=${scene.lit}
    .subject=${explained(scene).subject}
    .tally=${tally}
    @lab-select=${onSelect}
  ></kvraft-ring>`;
}

/**
 * The view to paint. All timers are on one scale, so that the shortest arc is the first to run out. Entries without a
 * value name their indexes, because their number would read as a term.
 */
export function viewOf({ session, shot: { view }, t }: Scene): ClusterView {
  const { config } = JSON.parse(session.lesson.setup) as {
    readonly config?: { readonly election_timeout?: number | number[] };
  };
  const longest = Math.max(...[config?.election_timeout ?? 300].flat());
  const servers = view.servers.map((each) => ({ ...each, timerFrom: each.timerDue - longest }));
  const messages = view.messages.map((each) => {
    const { kind, a: count, b: previous } = each;
    if (kind !== 'append-entries' || count === 0) return each;
    const index = count === 1 ? previous + 1 : `${previous + 1}–${previous + count}`;
    return { ...each, value: sayIn(t)('carries', { index }) };
  });
  return { ...view, servers, messages };
}

/** What a click on a party does, and the tag that says so. An answer needs no tag. */
function offerOf({ session, phase, shot, t }: Scene, party: Party): { tag: string; take: () => void } | undefined {
  const { block } = session;
  if (phase !== 'open' || block === undefined) return undefined;
  if (block.kind === 'try' && 0 < party) {
    const verb = shot.servers[party - 1]?.status === 'crashed' ? 'restart' : 'crash';
    return { tag: sayIn(t)(`task.${verb}`), take: () => session.act(`${verb} ${party}`) };
  }
  const answer = asksForParty(session) ? block.answers.findIndex(({ text }) => text === partyName(party)) : -1;
  return answer < 0 ? undefined : { tag: '', take: () => session.choose(answer) };
}

function markOf(scene: Scene, party: Party): Mark {
  const { session, shot } = scene;
  const server = shot.view.servers[party - 1];
  const hasTimer = session.panels.has('timers') && server?.status === 'up' && server.role !== 'leader';
  return {
    offer: offerOf(scene, party)?.tag,
    look: isMeant(scene, partyName(party)) ? 'lit' : undefined,
    isCovered: coveredIn(scene).includes(party),
    note: hasTimer ? `${((server.timerDue - shot.view.now) / 1000).toFixed(1)} s` : undefined,
  };
}

/** The copies of an entry that the leader knows of. How many it needs is for the reader to say. */
function tallyOf({ session, shot }: Scene): Tally | undefined {
  const index = session.block?.dial;
  const node = leaderOf(shot.view);
  const leader = shot.servers[(node?.id ?? 0) - 1];
  if (index === undefined || node === undefined || leader === undefined) return undefined;
  const copies = [{ server: leader.id, match_index: leader.disk.last_index }, ...leader.peers];
  const counted = bitsOf(copies.filter((each) => index <= each.match_index).map(({ server }) => server));
  const kind = index <= leader.commit_index ? 'committed' : 'copies';
  const term = entryAt(shot.values, leader.id, index)?.term ?? node.term;
  return { ...countOf(node, counted), needed: 0, kind, term, counted, coming: 0 };
}
