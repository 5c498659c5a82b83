/** The disk of a server: what survives a crash, and the writes that are not finished. */
import { html, nothing, type TemplateResult } from 'lit';
import { grouped, timeText } from '../../i18n/translate.ts';
import { card, fact, rangeText, serverName, type Drawing } from './drawing.ts';
import { sessionRows, storeRows } from './service-layer.ts';

export function persisterLayer(ofMemory: Drawing): TemplateResult {
  // The memory has values of the same names.
  const drawing: Drawing = { ...ofMemory, fresh: (name, value) => ofMemory.fresh(`disk ${name}`, value) };
  const {
    server: { disk, saved, snapshot },
    say,
    isCovered,
  } = drawing;
  const [last = 0, , bytes = 0] = disk.snapshot ?? [];
  const state = [
    fact(drawing, 'currentTerm', disk.current_term),
    fact(drawing, 'votedFor', serverName(disk.voted_for, say)),
    fact(drawing, 'log', rangeText(last + 1, disk.last_index, say)),
  ];
  const copies =
    saved &&
    html`<div class="copies">
    <div><small>${say('sessions')}</small>${sessionRows(drawing, saved)}</div>
    <div><small>${say('store')}</small>${isCovered ? '?' : storeRows(drawing, saved)}</div>
  </div>`;
  return html`<div class="layer persister" role="group" aria-label="Persister">
    <p class="label"><b>Persister</b> <small>${say('survives')}</small></p>
    ${card(drawing, 'queue', say('queue.note'), queue(drawing))}
    ${card(drawing, 'state', nothing, state)}
    ${
      last === 0
        ? card(
            drawing,
            'snapshot',
            nothing,
            html`<p class="muted">${say(snapshot ? 'snapshot.unwritten' : 'snapshot.none')}</p>`,
          )
        : card(
            drawing,
            'snapshot',
            say('snapshot.size', { range: rangeText(1, last, say), bytes: grouped(bytes) }),
            copies,
          )
    }
  </div>`;
}

function queue({ server, say, t }: Drawing): TemplateResult {
  const { queue: writes, pending_writes: pending, claimed } = server.disk;
  const rows = writes.map(([kind, first, last, due]) => {
    const what = [
      last === 0 ? t('ring.term', { term: first }) : say('queue.vote', { term: first, server: last }),
      rangeText(first, last, say),
      `${say('snapshot')}: ${say('snapshot.size', { range: rangeText(1, first, say), bytes: grouped(last) })}`,
    ][kind];
    return html`<p><b>${what}</b> <small>${due === 0 ? say('queue.waits') : say('queue.due', { time: timeText(due) })}</small></p>`;
  });
  return html`${claimed === 0 ? nothing : html`<p>${say('queue.claimed', { count: claimed })}</p>`}
    ${pending === 0 ? html`<p class="muted">${say('none')}</p>` : rows}
    ${writes.length < pending ? html`<p class="muted">${say('queue.more', { count: pending - writes.length })}</p>` : nothing}`;
}
