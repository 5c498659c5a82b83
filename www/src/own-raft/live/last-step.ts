/** The last step of a live run: the server that has changed its state, the reader's lines that ran, and what they wrote. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Variable } from '../../engine/evidence.ts';
import { changeText } from '../trace/line-text.ts';
import type { Recording } from '../trace/recording.ts';
import '../source/source-listing.ts';
import { marksOf } from '../source/source-pane.ts';
import { sightOf, splitPlace } from '../source/source-sight.ts';
import { hasLine } from '../trace/source-text.ts';
import type { Speech } from '../speech.ts';
import type { Visit } from '../trace/visit.ts';
import { sayLive } from '../feed/texts.ts';

/** The most records that one search for a step looks at. */
const SEARCHED = 3000;

/** The first step from one record to another, in either direction. */
export function stepBetween(recording: Recording, from: number, to: number): number | undefined {
  const way = from <= to ? 1 : -1;
  for (let at = from; at !== to + way && Math.abs(at - from) < SEARCHED; at += way) {
    if (recording.core.line(at)?.kind !== 'state') continue;
    if (recording.changes(at).some(({ before, after }) => before !== after)) return at;
  }
  return undefined;
}

/** `visit` is at the step. */
export function lastStep(
  visit: Visit,
  speech: Speech,
  pick: (server: number, variable: Variable) => void,
): TemplateResult {
  const { recording } = visit;
  const say = sayLive(speech);
  const sight = sightOf(visit);
  const { server = recording.run.first, section, changes } = sight;
  const { file, line } = splitPlace(sight.at ?? '');
  const source = recording.sourceOf(file);
  const isShown = source !== undefined && hasLine(source, line);
  const message = section?.message === undefined ? undefined : recording.core.line(section.message);
  const facts = { s: `S${server}`, from: message?.server === undefined ? '' : `S${message.server}` };
  const what =
    message === undefined
      ? say(section?.function === undefined ? 'live.step.changes' : 'live.step.runs', {
          ...facts,
          name: section?.function ?? '',
        })
      : say(section?.is_response === true ? 'live.step.response' : 'live.step.handles', {
          ...facts,
          rpc: message.fields[0] ?? '',
        });
  const real = changes.filter(({ before, after, variable }) => before !== after && variable !== 'reply');
  return html`<div class="panel source-box ${isShown ? 'with-source' : ''}" data-testid="live-step">
    <div class="file-head">
      <p>${isShown ? html`<b>${source.file}</b>` : nothing} <span class="muted">${what} · ${recording.when(visit.record, speech)}</span></p>
      <p class="muted margin-head">${speech.say('source.margin')}</p>
    </div>
    ${
      isShown
        ? html`<kvraft-source .speech=${speech} .source=${source} .marks=${marksOf(sight, source, { visit, speech })} .variables=${recording.variables}
            .line=${line} .request=${visit.record} .pick=${(variable: Variable) => pick(server, variable)}></kvraft-source>`
        : html`<dl class="changes scroll mono" tabindex="0" aria-label=${speech.say('source.changes')}>
            ${real.map((change) => html`<div><dt>${change.name}</dt><dd>${changeText(change, speech)}</dd></div>`)}
          </dl>`
    }
  </div>`;
}
