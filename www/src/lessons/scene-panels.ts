/** The panels beside the cluster in a lesson: logs, stores, members, calls, an open server, and what a judge reports. */
import { html, nothing, type TemplateResult } from 'lit';
import type { ServerView } from '../engine/engine.ts';
import { leaderOf, serversOf } from '../engine/frame.ts';
import { breachText } from '../narration/violation-text.ts';
import '../panels/logs.ts';
import type { LogMark } from '../panels/logs.ts';
import '../panels/server/server.ts';
import '../panels/stores.ts';
import { sayIn } from './learn-texts.ts';
import { coveredIn, explained, type Scene } from './scene.ts';

/** The least and the greatest number of indexes in the logs. */
const COLUMNS = { least: 4, most: 12 };
/** With more columns than this, entries show only their terms. */
const COMMAND_COLUMNS = 7;
const CALLS = 3;

export function sidePanels(scene: Scene): TemplateResult {
  const { session, shot, t } = scene;
  const { panels } = session;
  const { violation } = shot;
  // A single store has nothing to be compared with. Beside an open server, only the ring has room for the values.
  const hasStores = panels.has('stores') && !panels.has('server') && 1 < shot.servers.length;
  const leader = shot.servers[(leaderOf(shot.view)?.id ?? 0) - 1];
  return html`${panels.has('log') ? logs(scene, leader) : nothing}
  ${panels.has('server') ? openServer(scene) : nothing}
  <div class="side">
    ${hasStores ? stores(scene) : nothing}
    ${panels.has('members') ? members(scene) : nothing}
    ${panels.has('calls') ? calls(scene) : nothing}
    ${
      violation === undefined
        ? nothing
        : html`<p class="violation" data-testid="lesson-violation"><strong>${sayIn(t)('violation')}</strong> ${breachText(violation, t)}</p>`
    }
  </div>`;
}

function stores(scene: Scene): TemplateResult {
  const { shot, t } = scene;
  return html`<div class="stores">
    <h3>${t('tab.stores')}</h3>
    <kvraft-stores .view=${shot.view} .servers=${shot.servers} .lit=${scene.lit} .covered=${coveredIn(scene)}></kvraft-stores>
  </div>`;
}

function logs(scene: Scene, leader: ServerView | undefined): TemplateResult {
  const { session, shot, t } = scene;
  const { panels } = session;
  const hasMatch = panels.has('match');
  const peers = (hasMatch || panels.has('next') ? leader?.peers : undefined) ?? [];
  const ends = [...shot.servers.map((each) => each.last_index), ...peers.map((peer) => peer.next_index)];
  const to = Math.max(COLUMNS.least, ...ends);
  // Logs that a lesson starts with are there for their terms.
  const isPrepared = 'logs' in (JSON.parse(session.lesson.setup) as object);
  const hasCommands = 0 < shot.clients.length && !isPrepared && to <= COMMAND_COLUMNS;
  const notes = peers.map(
    (peer) => [peer.server, hasMatch ? `matchIndex ${peer.match_index}` : `nextIndex ${peer.next_index}`] as const,
  );
  return html`<div class="logs" data-testid="lesson-logs">
    <h3>${t('logs.label')}</h3>
    <kvraft-logs
      plain
      .view=${shot.view}
      .read=${() => shot.values.window}
      .range=${{ from: Math.max(1, to + 1 - COLUMNS.most), to }}
      .label=${!hasCommands ? 'term' : panels.has('terms') ? 'command' : 'command-only'}
      .leader=${leader && { id: leader.id, peers: peers.map((peer) => (hasMatch ? peer : { ...peer, match_index: 0 })) }}
      .notes=${new Map(notes)}
      .marks=${marksOf(scene)}
      .subject=${explained(scene).subject}
      .lit=${scene.lit}
      .pick=${(_: number, index: number) => session.toggle(index)}
    ></kvraft-logs>
  </div>`;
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
    ${latest.map(({ client, command, outcome, result }) => html`<p><b>C${client}</b> ${command} → <b>${outcome === 'pending' ? '…' : result}</b></p>`)}
  </div>`;
}

function openServer(scene: Scene): TemplateResult {
  const { inside } = scene.shot;
  return html`<kvraft-server bare .inside=${inside && { ...inside, isCovered: coveredIn(scene).includes(inside.server.id) }}></kvraft-server>`;
}
