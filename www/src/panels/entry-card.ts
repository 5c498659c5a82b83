/** A summary of an entry: its content, its origin, and its fate. */
import { html, nothing, type TemplateResult } from 'lit';
import type { OperationView } from '../engine/engine.ts';
import { changesMembers, isNoOp, type EntryRef, type EntryView, type Fate } from '../run/entry-fate.ts';
import { timeText, type TextKey, type Translate } from '../i18n/translate.ts';
import { hueOf } from '../ui/tokens.ts';

export function entryCard(
  { index, term }: EntryRef,
  fate: Fate,
  call: OperationView | undefined,
  t: Translate,
): TemplateResult {
  const { entry } = fate;
  return html`<div class="card" data-testid="entry-card" data-hue=${hueOf(term)}>
    <p>
      <b>${index}</b> <span class="term">${t('ring.term', { term })}</span>
      <span class="mono">${entry.text}</span>
      <span class="muted origin">${originOf(entry, t)}</span>
    </p>
    <p class=${fate.state === 'broken' ? 'alarm' : 'muted'}>
      ${fateText(fate, t)} ${call === undefined ? nothing : callText(call, fate.state === 'doomed', t)}
    </p>
  </div>`;
}

/** The origin of an entry: a client's request, or the leader itself. */
export function originOf(entry: EntryView, t: Translate): string {
  const { client, number } = entry;
  if (0 < client) return t('entry.asked', { client, number });
  if (isNoOp(entry)) return t('entry.noop');
  return t(changesMembers(entry) ? 'entry.members' : 'entry.given');
}

/** `informed`: the servers that have ever learned of the commit, if the entry's life has been read. */
export function fateText(fate: Fate, t: Translate, informed?: readonly number[]): string {
  const rivals = fate.rivals.map(({ term, servers }) =>
    t('entry.rival', { term, servers: names(servers) }),
  );
  const gone = fate.gone.length === 0 ? [] : [t('entry.gone', { servers: names(fate.gone) })];
  const skipped = fate.skipped.length === 0 ? [] : [t('entry.skipped', { servers: names(fate.skipped) })];
  const [rival] = fate.rivals;
  switch (fate.state) {
    case 'broken':
      return [t('entry.broken'), ...rivals].join(' ');
    case 'doomed':
      return t('entry.doomed', { term: rival?.term ?? 0 });
    case 'committed':
      return [committedText(fate, informed, t), ...skipped, ...rivals, ...gone].join(' ');
    case 'pending':
      return [pendingText(fate, t), ...rivals, ...gone].join(' ');
    default:
      return fate.state satisfies never;
  }
}

function committedText({ copies, known }: Fate, informed: readonly number[] | undefined, t: Translate): string {
  const unaware = copies.filter((id) => !known.includes(id));
  if (unaware.length === 0) return t('entry.committed.all');
  if (informed === undefined) return t('entry.committed.unaware', { servers: names(unaware) });
  const about = (key: TextKey, servers: readonly number[]) => (servers.length === 0 ? [] : [t(key, { servers: names(servers) })]);
  return [
    t('entry.committed'),
    ...about('entry.forgotten', unaware.filter((id) => informed.includes(id))),
    ...about('entry.untold', unaware.filter((id) => !informed.includes(id))),
  ].join(' ');
}

function pendingText({ copies, durable }: Fate, t: Translate): string {
  const facts = { copies: names(copies), durable: names(durable) };
  if (durable.length === 0) return t('entry.pending.nodisk', facts);
  return t(durable.length < copies.length ? 'entry.pending.disk' : 'entry.pending', facts);
}

/**
 * The client's view of the request. `again`: the entry will be overwritten, and the client has sent the request again.
 */
function callText(call: OperationView, again: boolean, t: Translate): string {
  if (call.returned == null) return t('entry.waiting');
  if (call.outcome === 'unknown') return t('entry.given-up');
  const facts = { result: call.result, time: timeText(call.returned - call.call) };
  return t(again ? 'entry.answered-again' : 'entry.answered', facts);
}

function names(servers: readonly number[]): string {
  return servers.map((id) => `S${id}`).join(' ');
}
