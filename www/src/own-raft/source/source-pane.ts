/** The reader's source at the current moment: the file, what its marked line has to do with the finding, and the rule. */
import { html, nothing, type TemplateResult } from 'lit';

import type { ChangeView, SourceView, Variable } from '../../engine/evidence.ts';
import { rule, suspects } from '../finding/advice.ts';
import { serverName } from '../trace/groups.ts';
import { changeText } from '../trace/line-text.ts';
import { placeLink, withPlaces } from '../trace/place-link.ts';
import type { Screen } from '../trace/screen.ts';
import './source-listing.ts';
import type { Marks } from './source-listing.ts';
import { recentPlace, sightOf, splitPlace, type Sight } from './source-sight.ts';
import { functionAt, hasLine } from '../trace/source-text.ts';
import { withCode } from '../../ui/with-code.ts';

/** `button` goes into its upper corner. */
export function sourcePane(screen: Screen, button?: TemplateResult): TemplateResult {
  const { visit, speech } = screen;
  const { recording, explanation } = visit;
  const sight = sightOf(visit, screen.isMoving);
  // At a moment without a line, the file stays where the finding is.
  const at = sight.at ?? explanation?.places[0]?.at ?? explanation?.finding.at ?? recentPlace(recording, sight.record);
  const { file, line } = splitPlace(at ?? '');
  const source = at === undefined ? recording.sources.find(({ has }) => has !== 'none') : recording.sourceOf(file);
  const isShown = source !== undefined && (at === undefined || hasLine(source, line));
  const pick = (variable: Variable): void => screen.goToWrite(sight.server ?? visit.server, variable, sight.record);
  const around = source && functionAt(source, line);
  const isInSight = ({ at: written = '' }: ChangeView): boolean => {
    const place = splitPlace(written);
    const isNear = (around?.first ?? line) <= place.line && place.line <= (around?.last ?? line);
    return isShown && place.file === source.file && isNear;
  };
  const elsewhere = sight.changes.filter((change) => !isInSight(change));
  const notes = html`${explained(sight, screen)} ${changeList(elsewhere, pick, screen)} ${placeList(sight, screen)}
    ${explanation && [rule(explanation, recording, speech), suspects(explanation, recording.hasSource, speech)]}`;
  if (!isShown) {
    return html`<div class="panel source-box bare scroll" tabindex="0" role="group" aria-label=${speech.say('tab.source')} data-testid="own-code">
      <div class="invitation" data-testid="own-drop">${invitation(at, source, screen)} ${button}</div>
      <div class="notes" data-testid="own-why">${notes}</div>
    </div>`;
  }
  const message = sight.section?.message;
  return html`<div class="panel source-box with-source" data-testid="own-code">
    <div class="file-head">
      <p>${fileChoice(source, screen)} <span class="muted">${litText(sight, source, screen)}</span></p>
      ${button}
      <p class="muted margin-head">${speech.say('source.margin')}</p>
    </div>
    ${message === undefined ? nothing : html`<p class="handled mono muted" data-testid="own-handled">${recording.words(message, speech)?.whole}</p>`}
    <kvraft-source .speech=${speech} .source=${source} .marks=${marksOf(sight, source, screen)} .variables=${recording.variables}
      .line=${at === undefined ? (source.parts[0]?.from ?? 1) : line} .request=${visit.asked ?? visit.step} .pick=${pick}></kvraft-source>
    <div class="notes scroll more" tabindex="0" role="group" aria-label=${speech.say('source.notes')} data-testid="own-why">${notes}</div>
  </div>`;
}

/** Says how the line gets here. */
function invitation(at: string | undefined, source: SourceView | undefined, screen: Screen): TemplateResult {
  const { say } = screen.speech;
  if (at === undefined) return html`<p class="muted">${say('source.no-places')}</p>`;
  const { file, line } = splitPlace(at);
  // A file that the run does not name cannot join it.
  const why = source === undefined ? 'foreign' : source.has === 'whole' ? 'beyond' : source.has;
  const canJoin = why === 'none' || why === 'excerpts';
  const browse = (): void => {
    // The place is then shown again when the file has joined the run.
    screen.open(at, screen.visit.record);
    screen.browse();
  };
  return html`<p>${withCode(say(`source.lacks.${why}`, { file, line }))}</p>
    ${canJoin ? html`<button @click=${browse}>${say('source.choose')}</button>` : nothing}`;
}

function fileChoice(shown: SourceView, { visit, speech, open }: Screen): TemplateResult {
  const files = visit.recording.sources.filter(({ has }) => has !== 'none');
  if (files.length < 2) return html`<b>${shown.file}</b>`;
  const chosen = ({ target }: Event): void => {
    const source = files[(target as HTMLSelectElement).selectedIndex];
    if (source !== undefined) open(`${source.file}:${source.parts[0]?.from ?? 1}`);
  };
  return html`<select aria-label=${speech.say('source.files')} @change=${chosen}>
    ${files.map((each) => html`<option .selected=${each === shown}>${each.file}</option>`)}
  </select>`;
}

function litText({ section, server, record, at }: Sight, { file }: SourceView, { visit, speech }: Screen): string {
  const { recording, steps, step } = visit;
  const { say } = speech;
  if (server === undefined || section?.ran.some((ran) => ran.file === file) !== true) {
    return at === undefined ? say('source.lit.none') : '';
  }
  const name = serverName(recording.run, server);
  const isOfStep = visit.isAtStep && recording.timeOf(steps[step]?.record ?? 0) === recording.timeOf(record);
  return isOfStep
    ? say('source.lit.step', { server: name, step: step + 1 })
    : say('source.lit.time', { server: name, when: recording.when(record, speech) });
}

export function marksOf(
  { at, place, section, changes }: Sight,
  { file }: SourceView,
  { visit, speech }: Pick<Screen, 'visit' | 'speech'>,
): Marks {
  const margin = new Map<number, string[]>();
  for (const change of changes) {
    const written = splitPlace(change.at ?? '');
    if (written.file !== file || (change.before === change.after && change.at !== at)) continue;
    const name = changes.filter((other) => other.at === change.at).length > 1 ? `${change.name} ` : '';
    margin.set(written.line, [...(margin.get(written.line) ?? []), name + changeText(change, speech)]);
  }
  const line = at === undefined ? undefined : splitPlace(at).line;
  const isWrite = changes.some((change) => change.at === at) || visit.asked?.kind === 'write';
  const sign = place?.is_missing === true ? 'missing' : isWrite ? 'wrote' : 'here';
  if (line !== undefined && sign === 'missing')
    margin.set(line, [...(margin.get(line) ?? []), speech.say('source.missing')]);
  const ran = new Set(section?.ran.find((each) => each.file === file)?.lines);
  const { explanation } = visit;
  const isBroken =
    place !== undefined && explanation?.class === 'broken-promise' && explanation.line_unknown === undefined;
  return { line, sign, isBroken, ran, margin };
}

/** What the marked line has to do with the finding, or with the variable that the reader has asked for. */
function explained({ place, record }: Sight, { visit, speech, open }: Screen): TemplateResult {
  const { say, tell } = speech;
  const { asked, recording } = visit;
  let text: unknown =
    place &&
    html`<b>${say('source.line', { line: splitPlace(place.at).line })}</b> ${withPlaces(tell(place.why), open)}`;
  if (asked?.kind === 'write') {
    const { server, variable, isFound, at } = asked;
    const facts = { server: `S${server}`, name: recording.nameOf(variable), when: recording.when(record, speech) };
    const line = splitPlace(at ?? '').line;
    text = withCode(
      say(`source.write.${isFound ? (at === undefined ? 'unplaced' : 'found') : 'none'}`, { ...facts, line }),
    );
  }
  const unknown = place && asked?.kind !== 'write' ? visit.explanation?.line_unknown : undefined;
  return html`<p class="explained" aria-live="polite">
    ${text} ${unknown === undefined ? nothing : html`<span data-testid="own-line-unknown">${tell(unknown)}</span>`}
  </p>`;
}

/** The changes that are not in the margin of the function in view. */
function changeList(changes: readonly ChangeView[], pick: (variable: Variable) => void, screen: Screen): unknown {
  const { speech, visit, open } = screen;
  const real = changes.filter(({ before, after, variable }) => before !== after && variable !== 'reply');
  if (real.length === 0) return nothing;
  return html`<div class="run-in" data-testid="own-changes">
    <h3>${speech.say('source.changes')}</h3>
    <ul>
      ${real.map(
        (change) => html`<li>
          <button class="place" title=${speech.say('source.to-write', { name: change.name })} @click=${() => pick(change.variable)}>${change.name}</button>
          <span class="mono">${changeText(change, speech)}</span>
          ${change.at === undefined ? nothing : placeLink(change.at, (at) => open(at, visit.record))}
        </li>`,
      )}
    </ul>
  </div>`;
}

/** The places of the finding, the most likely first. */
function placeList(sight: Sight, { visit, speech, open }: Screen): unknown {
  const places = visit.explanation?.places ?? [];
  if (places.every((place) => place === sight.place)) return nothing;
  return html`<div class="run-in" data-testid="own-places">
    <h3>${speech.say('source.places')}</h3>
    <ol>
      ${places.map(
        (place, i) => html`<li aria-current=${place === sight.place}>
          <span aria-hidden="true">${i + 1}.</span> ${placeLink(place.at, (at) => open(at, place.record))}
        </li>`,
      )}
    </ol>
  </div>`;
}
