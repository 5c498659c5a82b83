/** Every field of a server as text: for "All fields" in an open row, and for the inspector. */
import { html, nothing, type TemplateResult } from 'lit';

import { named } from '../../i18n/server-names.ts';
import type { SnapshotView } from '../../engine/engine.ts';
import { grouped, timeText, type Translate } from '../../i18n/translate.ts';
import { valueText } from '../../run/values.ts';
import type { Selection } from '../../ui/view-events.ts';
import type { ServerState } from './server-state.ts';
import { sayIn, type Say } from './texts.ts';

export interface FieldOptions {
  readonly t: Translate;
  /** Whether a lesson hides the store. */
  readonly isCovered?: boolean | undefined;
  /** Scenarios and lessons start elections by hand. Their timers of minutes would contradict what they teach. */
  readonly hidesLongTimer?: boolean;
  /** A name, which the inspector makes a link. */
  readonly link?: (selection: Selection, text: string) => unknown;
  /** The class of a value that has just changed. */
  readonly fresh?: (name: string, value: unknown) => string;
}

type Drawing = Required<Pick<FieldOptions, 'link' | 'fresh'>> & FieldOptions & { readonly say: Say };

/** In virtual ms. */
const LONG_TIMER = 5000;

export function rangeText(first: number, last: number, say: Say): string {
  return last < first ? say('empty') : first === last ? say('entry', { first }) : say('range', { first, last });
}

export function serverFields(server: ServerState, options: FieldOptions): TemplateResult {
  const drawing: Drawing = { link: (_, text) => text, fresh: () => '', ...options, say: sayIn(options.t) };
  const { say } = drawing;
  const isDown = server.status === 'crashed';
  const layer = (name: string, note: string, content: unknown): TemplateResult =>
    html`<div role="group" aria-label=${name}><p class="layer-title"><b>${name}</b> <small>${note}</small></p>${content}</div>`;
  const memory = say(isDown ? 'lost' : 'memory');
  return html`<div class="fields" data-testid="server-fields">
    ${layer('KVServer', memory, isDown ? nothing : [waiting(server, drawing), tables(server, 'fields', drawing)])}
    ${layer('Raft', memory, isDown ? nothing : raft(server, drawing))}
    ${layer('Persister', say('survives'), persister(server, drawing))}
  </div>`;
}

function fact(
  { fresh }: Drawing,
  name: string,
  value: string | number,
  shown: unknown = value,
  key = name,
): TemplateResult {
  return html`<p class="fact ${fresh(key, value)}"><span>${name}</span> <b>${shown}</b></p>`;
}

function list(id: string, name: string, note: unknown, rows: readonly unknown[], say: Say): TemplateResult {
  return html`<div class="list" data-testid=${id}>
    <p><span>${name}</span> <small>${note}</small></p>
    ${rows.length === 0 ? html`<p class="muted">${say('empty')}</p>` : rows.map((row) => html`<p class="item">${row}</p>`)}
  </div>`;
}

const serverName = (id: number | undefined, { say, t }: Drawing): string => (id ? named(`S${id}`, t) : say('none'));

function waiting({ waiting: calls, reads = [] }: ServerState, { say, link, t }: Drawing): TemplateResult {
  const rows = [...calls, ...reads].map(
    ({
      index,
      term,
      client,
      number,
    }) => html`<b>${term === 0 ? say('read') : link({ kind: 'entry', index, term }, String(index))}</b> →
      ${link({ kind: 'client', id: client }, say('call', { client, number }))} <small>${term === 0 ? nothing : t('ring.term', { term })}</small>`,
  );
  return list('fields-waiting', say('waiting'), 'waitApplyCh', rows, say);
}

function tables({ sessions, store, store_keys: count }: SnapshotView, id: string, drawing: Drawing): unknown {
  const { say, link, fresh, isCovered } = drawing;
  const ofSessions = sessions.map(
    ({ client, number, result }) => html`<b>${link({ kind: 'client', id: client }, `C${client}`)}</b> →
      <span class=${fresh(`${id} C${client}`, number)}>${say('session', { number, result: valueText(result) })}</span>`,
  );
  const pairs = store.map(
    ({ key, value }) =>
      html`<b>${key}</b> = <span class=${fresh(`${id} key ${key}`, value)}>${valueText(value)}</span>`,
  );
  const note = store.length < count ? say('store.part', { shown: store.length, all: grouped(count) }) : 'kvDB';
  return [
    list(`${id}-sessions`, say('sessions'), say('sessions.lab'), ofSessions, say),
    list(`${id}-store`, say('store'), note, isCovered ? ['?'] : pairs, say),
  ];
}

function raft(server: ServerState, drawing: Drawing): unknown {
  const { say, link, fresh, t } = drawing;
  const { leader, timer, votes, snapshot, peers } = server;
  const indexLink = (index: number): unknown => (index === 0 ? 0 : link({ kind: 'entry', index }, String(index)));
  const isHidden = drawing.hidesLongTimer === true && LONG_TIMER < (timer ?? 0);
  const peerRows = peers.map(
    ({
      server: id,
      next_index: next,
      match_index: match,
      state,
    }) => html`<span class=${fresh(`S${id}`, `${next} ${match}`)}>
      <b>${link({ kind: 'server', id }, serverName(id, drawing))}</b> ${next} · ${indexLink(match)} · ${say(`mode.${state as 'probe' | 'replicate' | 'snapshot'}`)}</span>`,
  );
  return [
    fact(drawing, 'currentTerm', server.current_term),
    fact(drawing, 'votedFor', serverName(server.voted_for, drawing)),
    server.role === 'candidate'
      ? fact(drawing, say('votes'), votes.map((id) => serverName(id, drawing)).join(' '))
      : fact(
          drawing,
          t('role.leader'),
          leader ?? 0,
          leader ? link({ kind: 'server', id: leader }, serverName(leader, drawing)) : say('none'),
        ),
    // The timer always changes, so it is never marked.
    isHidden ? nothing : fact(drawing, say('timer'), '', timer === undefined ? say('none') : `${timer} ms`),
    snapshot ? fact(drawing, say('snapshot'), rangeText(1, snapshot[0], say)) : nothing,
    fact(drawing, 'log', rangeText(server.first_index, server.last_index, say)),
    fact(drawing, 'commitIndex', server.commit_index, indexLink(server.commit_index)),
    fact(drawing, 'lastApplied', server.last_applied, indexLink(server.last_applied)),
    peers.length === 0
      ? nothing
      : list('fields-peers', say('peers'), `nextIndex · matchIndex · ${say('mode')}`, peerRows, say),
  ];
}

function persister({ disk, saved, snapshot }: ServerState, drawing: Drawing): unknown {
  const { say, t } = drawing;
  const [last = 0, , bytes = 0] = disk.snapshot ?? [];
  const onDisk = (name: string, value: string | number): TemplateResult =>
    fact(drawing, name, value, value, `disk ${name}`);
  const size = (upTo: number, length: number): string =>
    say('snapshot.size', { range: rangeText(1, upTo, say), bytes: grouped(length) });
  const writes = disk.queue.map(([kind, first, end, due]) => {
    const what = [
      end === 0 ? t('ring.term', { term: first }) : say('queue.vote', { term: first, server: end }),
      rangeText(first, end, say),
      `${say('snapshot')}: ${size(first, end)}`,
    ][kind];
    return html`<b>${what}</b> <small>${due === 0 ? say('queue.waits') : say('queue.due', { time: timeText(due) })}</small>`;
  });
  const unlisted = disk.pending_writes - writes.length;
  return [
    onDisk('currentTerm', disk.current_term),
    onDisk('votedFor', serverName(disk.voted_for, drawing)),
    onDisk('log', rangeText(last + 1, disk.last_index, say)),
    onDisk(say('snapshot'), 0 < last ? size(last, bytes) : say(snapshot ? 'snapshot.unwritten' : 'none')),
    saved ? tables(saved, 'saved', drawing) : nothing,
    disk.claimed === 0 ? nothing : html`<p>${say('queue.claimed', { count: disk.claimed })}</p>`,
    disk.pending_writes === 0
      ? nothing
      : list(
          'fields-queue',
          say('queue'),
          say('queue.note'),
          0 < unlisted ? [...writes, say('queue.more', { count: unlisted })] : writes,
          say,
        ),
  ];
}
