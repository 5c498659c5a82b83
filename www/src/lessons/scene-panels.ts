/** The panels beside the cluster in a lesson: the servers' rows, members and calls. */
import { html, nothing, type TemplateResult } from 'lit';
import type { ServerView } from '../engine/engine.ts';
import { leaderOf, serversOf } from '../engine/frame.ts';
import '../panels/logs.ts';
import type { KvraftLogs, LogMark } from '../panels/logs.ts';
import type { RowPart } from '../panels/row-layout.ts';
import { drawnInside } from '../panels/server/drawn-inside.ts';
import { shortSignsOf } from '../run/command.ts';
import { ROW_PANELS } from '../screen/panels.ts';
import { placedLabels, type PlacedLabels } from '../slides/placed-labels.ts';
import { filled } from '../ui/fill.ts';
import { sayIn } from './learn-texts.ts';
import { asksForParty, coveredIn, explained, labelsOf, type Scene } from './scene.ts';

/** The least and the greatest number of indexes in the logs. */
const COLUMNS = { least: 4, commands: 2, most: 12 };
/** With more columns than this, entries show only their terms. */
const COMMAND_COLUMNS = 7;
const CALLS = 3;

/** What the rows show at this step; nothing if it has no rows. */
export function rowPartsIn({ session: { panels }, shot }: Scene): readonly RowPart[] {
  const parts = ROW_PANELS.filter((part) => panels.has(part));
  // A single store has nothing to be compared with, and the ring shows it.
  return parts.join() === 'stores' && shot.servers.length === 1 ? [] : parts;
}

/** On a small phone, an open row and entries to pick take the room of the ring. Without rows, a picture that hides its ring would be empty. */
export function hasRing(scene: Scene): boolean {
  const { session, isSmall } = scene;
  const isClicked = session.block?.kind === 'try' || asksForParty(session);
  const lacksRoom = isSmall && (session.panels.has('server') || session.block?.pick !== undefined) && !isClicked;
  return !(lacksRoom || session.hidden.has('ring')) || rowPartsIn(scene).length === 0;
}

export function labelsIn(scene: Scene, hasRows = 0 < rowPartsIn(scene).length): PlacedLabels {
  const steps = scene.session.lesson.parts.map(({ block }) => labelsOf(block));
  return placedLabels(
    explained(scene).labels,
    steps,
    hasRows ? { hasRing: hasRing(scene), parts: ['server'] } : undefined,
  );
}

export function sidePanels(scene: Scene): TemplateResult {
  const { session, shot } = scene;
  const { panels } = session;
  const leader = shot.servers[(leaderOf(shot.view)?.id ?? 0) - 1];
  return html`${rowPartsIn(scene).length === 0 ? nothing : rows(scene, leader)}
  <div class="side">
    ${panels.has('members') ? members(scene) : nothing}
    ${panels.has('calls') ? calls(scene) : nothing}
  </div>`;
}

function rows(scene: Scene, leader: ServerView | undefined): TemplateResult {
  const { session, shot } = scene;
  const { panels, hidden } = session;
  const isBesideRing = hasRing(scene);
  const hasMatch = panels.has('match');
  const peers = (hasMatch || panels.has('next') ? leader?.peers : undefined) ?? [];
  const ends = [...shot.servers.map((each) => each.last_index), ...peers.map((peer) => peer.next_index)];
  // Logs that a lesson starts with are there for their terms.
  const isPrepared = 'logs' in (JSON.parse(session.lesson.setup) as object);
  const hasCommands = 0 < shot.clients.length && !isPrepared && Math.max(...ends) <= COMMAND_COLUMNS;
  // On a phone, commands need the width of the empty columns.
  const to = Math.max(hasCommands ? COLUMNS.commands : COLUMNS.least, ...ends);
  const notes = peers.map(
    (peer) => [peer.server, hasMatch ? `matchIndex ${peer.match_index}` : `nextIndex ${peer.next_index}`] as const,
  );
  const covered = coveredIn(scene);
  const { inside } = shot;
  const isOpen = inside !== undefined && panels.has('server');
  const facts: Partial<KvraftLogs> = {
    parts: rowPartsIn(scene),
    view: shot.view,
    read: () => shot.values.window,
    stores: { servers: shot.servers, covered },
    inside:
      inside !== undefined && (isOpen || !isBesideRing)
        ? drawnInside({
            ...inside,
            server: isOpen ? inside.server : undefined,
            clerks: isBesideRing ? undefined : inside.clerks,
            isAboutSessions: panels.has('sessions'),
            isCovered: covered.includes(inside.server?.id ?? 0),
            hidden,
          })
        : undefined,
    range: { from: Math.max(1, to + 1 - COLUMNS.most), to },
    label: !hasCommands ? 'term' : panels.has('terms') ? 'command' : 'command-only',
    leader: leader && { id: leader.id, peers: peers.map((peer) => (hasMatch ? peer : { ...peer, match_index: 0 })) },
    notes: new Map(notes),
    marks: marksOf(scene),
    labels: labelsIn(scene).inRows,
    subject: explained(scene).subject,
    lit: scene.lit,
    pick: (_, index) => session.toggle(index),
  };
  const looks = [isOpen ? 'opened' : '', isBesideRing ? '' : 'alone', hidden.has('legend') ? 'no-legend' : ''];
  return html`<div class="logs ${looks.join(' ')}" .style=${`--clerks:${inside?.clerks?.length ?? 0};--labels:${facts.labels?.length ?? 0}`} data-testid="lesson-logs"><kvraft-logs plain ${filled(facts)}></kvraft-logs></div>`;
}

/** The rows and entries that the step is about, and the entries to pick from. */
function marksOf({ session: { block, picked }, shot, phase }: Scene): readonly LogMark[] {
  // Once the step is explained, they are its subject.
  const marks = (phase === 'told' ? [] : (block?.look ?? [])).flatMap((name): LogMark[] => {
    const [server = 0, index] = name.slice(1).split(':').map(Number);
    return name.startsWith('S') ? [{ kind: 'lit', server, index }] : [];
  });
  const picker = phase === 'open' ? shot.servers[(block?.pick ?? 0) - 1] : undefined;
  if (picker === undefined) return marks;
  for (let index = picker.commit_index + 1; index <= picker.last_index; index++) {
    marks.push({ kind: picked.includes(index) ? 'picked' : 'choice', server: picker.id, index });
  }
  return marks;
}

/** The voters of the leader; without one, those of the running server with the longest log. */
function members({ shot: { view }, t }: Scene): TemplateResult | typeof nothing {
  const server =
    leaderOf(view) ?? view.servers.filter(({ status }) => status === 'up').sort((a, b) => b.lastIndex - a.lastIndex)[0];
  if (server === undefined) return nothing;
  const sets = [...server.majorities].sort((a, b) => a - b);
  return html`<div class="members">
    <h3>${sayIn(t)('members', { s: `S${server.id}` })}</h3>
    ${sets.map(
      (set) =>
        html`<p>${serversOf(set)
          .map((id) => `S${id}`)
          .join(' · ')}</p>`,
    )}
  </div>`;
}

function calls({ shot, t }: Scene): TemplateResult {
  const latest = shot.clients
    .flatMap(({ history }) => history)
    .sort((a, b) => a.call - b.call)
    .slice(-CALLS);
  return html`<div class="list" ?hidden=${latest.length === 0}>
    <h3>${sayIn(t)('calls')}</h3>
    ${latest.map(({ client, request, outcome, result }) => html`<p><b>C${client}</b> ${request && shortSignsOf(request)} → <b>${outcome === 'pending' ? '…' : result}</b></p>`)}
  </div>`;
}
