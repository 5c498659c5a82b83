/** The Raft of a server: the state of Figure 2, its latest entries, and what a leader knows of its followers. */
import { html, nothing, type TemplateResult } from 'lit';
import { briefOf } from '../log-command.ts';
import { hueOf } from '../../ui/tokens.ts';
import { arrow, card, fact, rangeText, serverName, type Drawing } from './drawing.ts';
import type { ServerState } from './server-state.ts';

export function raftLayer(drawing: Drawing): TemplateResult {
  const { server, path, say } = drawing;
  const isDown = server.status === 'crashed';
  const { copies, voters = 0 } = path?.passed.get('commit')?.facts ?? {};
  const isForwarded = path?.passed.get('start')?.code === 'read-forwarded';
  const range = isDown ? say('empty') : rangeText(server.first_index, server.last_index, say);
  const compacted = server.snapshot && !isDown ? ` · ${say('snapshot')} 1–${server.snapshot[0]}` : '';
  return html`<div class="layer raft" role="group" aria-label="Raft">
    <div class="facts"><p class="label"><b>Raft</b> <small>${say(isDown ? 'lost' : 'memory')}</small></p>${isDown ? nothing : facts(drawing)}</div>
    ${card(drawing, 'log', range + compacted, isDown ? nothing : log(drawing))}
    ${card(drawing, 'peers', nothing, server.peers.length === 0 ? html`<p class="muted">${say('none')}</p>` : peers(drawing), server.peers.length)}
    ${arrow(drawing, 'commit', isForwarded ? 'ReadIndex' : 'AppendEntries', copies && say('arrow.commit', { copies, voters }))}
    ${arrow(drawing, 'persist', 'persist()')}
    ${drawing.view && html`<p class="arrow save ${server.snapshot?.[0] === server.last_applied && !isDown ? 'passed' : ''}" aria-hidden="true"><i></i><span><b>${say('arrow.snapshot')}</b></span></p>`}
  </div>`;
}

function facts(drawing: Drawing): unknown {
  const { server, say, link, t } = drawing;
  const { leader, timer, votes } = server;
  return [
    fact(drawing, 'currentTerm', server.current_term),
    fact(drawing, 'votedFor', serverName(server.voted_for, say)),
    server.role === 'candidate'
      ? fact(drawing, say('votes'), votes.map((id) => `S${id}`).join(' '))
      : fact(
          drawing,
          t('role.leader'),
          leader ?? 0,
          leader ? link({ kind: 'server', id: leader }, `S${leader}`) : say('none'),
        ),
    // The timer always changes, so it is never marked.
    fact(drawing, say('timer'), '', timer === undefined ? say('none') : `${timer} ms`),
  ];
}

const indexLink = ({ link }: Drawing, index: number): unknown =>
  index === 0 ? 0 : link({ kind: 'entry', index }, String(index));

function log(drawing: Drawing): TemplateResult {
  const { entries, commit_index: commit, last_applied: applied } = drawing.server;
  return html`<ol>${entries.map((each) => cell(each, drawing))}</ol>
    <div class="indexes">${fact(drawing, 'commitIndex', commit, indexLink(drawing, commit))} ${fact(drawing, 'lastApplied', applied, indexLink(drawing, applied))}</div>`;
}

function cell(entry: ServerState['entries'][number], { path, say, t }: Drawing): TemplateResult {
  const [{ index, term, client, number, is_skipped: isSkipped }, { verb, text, isIdle }] = [entry, briefOf(entry)];
  const isPending = !entry.isCommitted;
  const look = `${isPending ? 'pending' : isIdle || isSkipped ? 'idle' : ''} ${isSkipped ? 'skipped' : ''} ${index === path?.index ? 'own' : ''}`;
  return html`<li class=${look} data-hue=${hueOf(term)}>
    <small><b>${index}</b> ${isSkipped ? say('skipped') : t('ring.term', { term })}</small>
    <p title=${entry.text}><b>${text || verb}</b> ${client === 0 ? nothing : html`<small>C${client} #${number}</small>`}
      <span class="hidden-text">${isPending ? t('logs.open') : nothing}</span></p>
  </li>`;
}

function peers(drawing: Drawing): TemplateResult {
  const { server, say, link, fresh } = drawing;
  return html`<table>
    <tr><td></td><th>nextIndex</th><th>matchIndex</th><th>${say('mode')}</th></tr>
    ${server.peers.map(
      ({
        server: id,
        next_index: next,
        match_index: match,
        state,
      }) => html`<tr class=${fresh(`S${id}`, `${next} ${match}`)}>
      <th scope="row">${link({ kind: 'server', id }, `S${id}`)}</th><td>${next}</td><td>${indexLink(drawing, match)}</td>
      <td>${say(`mode.${state as 'probe' | 'replicate' | 'snapshot'}`)}</td>
    </tr>`,
    )}
  </table>`;
}
