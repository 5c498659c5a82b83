/** The panels beside the cluster in a lesson: logs, members, calls, sessions, and what a judge reports. */
import { html, nothing, type TemplateResult } from 'lit';
import type { ServerView } from '../engine/engine.ts';
import { leaderOf, serversOf } from '../engine/frame.ts';
import { breachText } from '../narration/violation-text.ts';
import { isCommittedIn } from '../simulation/entry-fate.ts';
import { hueOf } from '../ui/tokens.ts';
import { own } from './learn-texts.ts';
import { brief, entryAt, isDim, type Scene } from './scene.ts';

/** Logs have at least this many columns. */
const COLUMNS = 4;
/** With more columns than this, entries show only their terms. */
const COMMAND_COLUMNS = 7;
const CALLS = 3;
const BESIDE = ['logs', 'calls', 'sessions', 'members'] as const;

export function sidePanels(scene: Scene): TemplateResult | typeof nothing {
  const { session, shot, t } = scene;
  const { panels } = session;
  const { violation } = shot;
  if (!BESIDE.some((panel) => panels.has(panel)) && violation === undefined) return nothing;
  const leader = shot.servers[(leaderOf(shot.view)?.id ?? 0) - 1];
  return html`<div class="side">
    ${panels.has('logs') ? logs(scene, leader) : nothing}
    ${panels.has('members') ? members(scene) : nothing}
    ${panels.has('calls') ? calls(scene) : nothing}
    ${panels.has('sessions') && leader !== undefined ? sessions(leader) : nothing}
    ${
      violation === undefined
        ? nothing
        : html`<p class="violation" data-testid="lesson-violation"><strong>${own.say('violation')}</strong> ${breachText(violation, t)}</p>`
    }
  </div>`;
}

function logs(scene: Scene, leader: ServerView | undefined): TemplateResult {
  const { session, shot, t } = scene;
  const { from, to } = shot.logs;
  const { panels } = session;
  const indexes = Array.from({ length: Math.max(COLUMNS, to + 1 - from) }, (_, at) => from + at);
  // Logs that a lesson starts with are there for their terms.
  const isPrepared = 'logs' in (JSON.parse(session.lesson.setup) as object);
  const hasCommands = 0 < shot.clients.length && !isPrepared && indexes.length <= COMMAND_COLUMNS;
  const row = (server: ServerView): TemplateResult => {
    const { id, first_index: first } = server;
    const next = panels.has('next') ? leader?.peers.find((peer) => peer.server === id)?.next_index : undefined;
    return html`<tr class=${isDim(scene, `S${id}`) ? 'quiet' : ''}>
      <th scope="row">S${id}${server.role === 'leader' ? '★' : ''}</th>
      ${first <= from ? nothing : html`<td colspan=${first - from}><span class="entry snapshot">${own.say('logs.snapshot', { index: first - 1 })}</span></td>`}
      ${indexes.filter((index) => first <= index).map((index) => html`<td class=${index === next ? 'next' : ''}>${cell(scene, server, index, hasCommands)}</td>`)}
      ${panels.has('next') ? html`<td class="number">${next}</td>` : nothing}
    </tr>`;
  };
  return html`<div class="logs" data-testid="lesson-logs">
    <table>
      <caption>${t('logs.label')}</caption>
      <tr>
        <th scope="col">${own.say('logs.index')}</th>
        ${indexes.map((index) => html`<th scope="col">${index}</th>`)}
        ${panels.has('next') ? html`<th scope="col" class="number">next<wbr />Index</th>` : nothing}
      </tr>
      ${shot.servers.map(row)}
    </table>
    <p class="key">
      <span><i class="entry"></i>${own.say('logs.open')}</span>
      <span><i class="entry committed"></i>${own.say('logs.committed')}</span>
      ${!hasCommands || panels.has('terms') ? html`<span>${own.say('logs.terms')}</span>` : nothing}
    </p>
  </div>`;
}

function cell({ session, shot, phase }: Scene, server: ServerView, index: number, hasCommands: boolean): TemplateResult | typeof nothing {
  const entry = entryAt(shot, server.id, index);
  if (entry === undefined) return nothing;
  const { block, picked, panels } = session;
  const [s, { term }] = [`S${server.id}`, entry];
  // A crashed server knows nothing, but its entries stay committed.
  const isCommitted = server.status === 'crashed' ? isCommittedIn(shot.logs, { index, term }) : index <= server.commit_index;
  const command = hasCommands ? brief(entry.text) : '';
  const label = `${own.say('logs.entry', { s, index, term })} ${command}, ${own.say(isCommitted ? 'logs.committed' : 'logs.open')}`;
  const text = hasCommands ? html`${panels.has('terms') ? html`<small>${term}</small>` : nothing}${command}` : term;
  const look = `entry ${isCommitted ? 'committed' : ''} ${block?.look.includes(`${s}:${index}`) === true ? 'lit' : ''}`;
  if (phase !== 'open' || block?.pick !== server.id || isCommitted) {
    return html`<span class=${look} data-hue=${hueOf(term)} role="img" aria-label=${label}>${text}</span>`;
  }
  return html`<button class=${look} data-hue=${hueOf(term)} data-pick=${index} aria-label=${label} aria-pressed=${picked.includes(index)} @click=${() => session.toggle(index)}>
    ${text}
  </button>`;
}

/** The voters of the leader; without one, those of the running server with the longest log. */
function members({ shot: { view } }: Scene): TemplateResult | typeof nothing {
  const server = leaderOf(view) ?? view.servers.filter(({ status }) => status === 'up').sort((a, b) => b.lastIndex - a.lastIndex)[0];
  if (server === undefined) return nothing;
  const sets = [...server.majorities].sort((a, b) => a - b);
  return html`<div class="members">
    <h3>${own.say('members', { s: `S${server.id}` })}</h3>
    ${sets.map((set) => html`<p class="entry">${serversOf(set).map((id) => `S${id}`).join(' · ')}</p>`)}
  </div>`;
}

function calls({ shot }: Scene): TemplateResult {
  const latest = shot.clients.flatMap(({ history }) => history).sort((a, b) => a.call - b.call).slice(-CALLS);
  const rows = latest.map(({ client, command, outcome, result }) => [client, command, outcome === 'pending' ? '…' : result] as const);
  return list(own.say('calls'), rows);
}

function sessions({ id, sessions: table }: ServerView): TemplateResult {
  const rows = table.map(({ client, number, result }) => [client, own.say('sessions.row', { number }), result] as const);
  return list(own.say('sessions', { s: `S${id}` }), rows);
}

function list(title: string, rows: readonly (readonly [number, string, string])[]): TemplateResult {
  return html`<div class="list" ?hidden=${rows.length === 0}>
    <h3>${title}</h3>
    ${rows.map(([client, request, reply]) => html`<p><b>C${client}</b> ${request} → <b>${reply}</b></p>`)}
  </div>`;
}
