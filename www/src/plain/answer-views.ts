/** The answers about given logs, as a dialog and a figure show them. Their host has the shared styles and the tokens. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';

import type { ArisingView, FatesView, GivenLogsView, HistoryAnswerView } from '../engine/answers.ts';
import type { Language } from '../i18n/language.ts';
import { arisingText, fatesText, historyText, sayIn, type AnswerText, type FateRow } from './answer-texts.ts';
import { historySvg } from './history-svg.ts';
import type { Look, Picture } from './svg-text.ts';

/** Plays a scenario file. */
export type Watch = (scenario: string) => void;

/** The answer to "Can these logs arise?" */
export function arisingAnswer(answer: ArisingView, language: Language, watch: Watch): TemplateResult {
  const label = sayIn({ language })('arise.watch');
  return html`<div class="answer" data-testid="arising" data-verdict=${answer.verdict}>
    ${verdictLine(arisingText(answer, language))} ${watchButton(label, answer.scenario, watch)}
  </div>`;
}

/** The fate of each entry. `answer` is undefined for logs that violate Log Matching. */
export function fatesAnswer(answer: FatesView | undefined, language: Language, watch: Watch): TemplateResult {
  const { rows, meanings, note, premises } = fatesText(answer, language);
  return html`<div class="answer" data-testid="fates">
    ${note === undefined ? nothing : html`<p>${note}</p>`}
    ${rows.length === 0 ? nothing : fateTable(rows, language, watch)}
    <div class="muted">
      ${meanings.map(({ fate, meaning }) => html`<p><b>${fate}</b> · ${meaning}</p>`)}
    </div>
    ${premisesLine(premises)}
  </div>`;
}

/** The answer to "Is this history linearizable?", with the order or the contradiction on the bars. */
export function historyAnswer(answer: HistoryAnswerView, look: Look): TemplateResult {
  return html`<div class="answer" data-testid="linearizable" data-verdict=${answer.verdict}>
    ${verdictLine(historyText(answer, look.language))}
    ${answer.verdict === 'unknown' ? nothing : pictureView(historySvg(answer, 'answer', look), look.language)}
  </div>`;
}

/** Says which server of the simulator has each name of the question. */
export function renamed(logs: GivenLogsView | undefined, language: Language): TemplateResult | typeof nothing {
  const names = logs?.servers.flatMap(({ name }, row) => (name === undefined ? [] : `${name} → S${row + 1}`)) ?? [];
  if (names.length === 0) return nothing;
  return html`<small data-testid="renamed">${sayIn({ language })('logs.renamed', { names: names.join(', ') })}</small>`;
}

export function verdictLine({ verdict, details, premises }: AnswerText): TemplateResult {
  return html`<p><b>${verdict}</b> ${details.join(' ')}</p>${premisesLine(premises)}`;
}

function premisesLine(premises: readonly string[]): TemplateResult | typeof nothing {
  return premises.length === 0 ? nothing : html`<p data-testid="premises">${premises.join(' ')}</p>`;
}

/** A picture in a box that may scroll. The box has the picture's own width as `--width`. */
export function pictureView({ svg, width }: Picture, language: Language): TemplateResult {
  // A strict policy forbids the attribute `style`.
  const setWidth = (box?: Element): void =>
    (box as HTMLElement | undefined)?.style.setProperty('--width', `${width}px`);
  // The picture has escaped its texts. A page that requires Trusted Types allows Lit to parse them, but no DOMParser.
  return html`<div class="picture" tabindex="0" role="group" aria-label=${sayIn({ language })('picture')} ${ref(setWidth)}>${unsafeHTML(svg)}</div>`;
}

function fateTable(rows: readonly FateRow[], language: Language, watch: Watch): TemplateResult {
  const say = sayIn({ language });
  const columns = ['entries', 'term', 'servers', 'fate'] as const;
  const row = ({ of, entries, servers, fate }: FateRow): TemplateResult => html`<tr data-fate=${of.fate}>
    <th scope="row">${entries}</th>
    <td>${of.term}</td>
    <td>${servers}</td>
    <td>
      <div class="fate">
        <b>${fate}</b>
        ${watchButton(say('fates.kept'), of.kept, watch)} ${watchButton(say('fates.removed'), of.removed, watch)}
      </div>
    </td>
  </tr>`;
  return html`<table>
    <thead>
      <tr>${columns.map((column) => html`<th scope="col">${say(`fates.${column}`)}</th>`)}</tr>
    </thead>
    <tbody>${rows.map(row)}</tbody>
  </table>`;
}

function watchButton(label: string, scenario: string | undefined, watch: Watch): TemplateResult | typeof nothing {
  return scenario === undefined
    ? nothing
    : html`<button type="button" @click=${() => watch(scenario)}>${label}</button>`;
}

export const answerStyles = css`
  .answer {
    display: grid;
    justify-items: start;
    gap: var(--gap-2);
  }
  .answer table {
    width: auto;
    font-variant-numeric: tabular-nums;
  }
  .answer :is(th, td) {
    padding: var(--gap-1) var(--gap-3) var(--gap-1) 0;
    vertical-align: baseline;
  }
  .answer th {
    white-space: nowrap;
  }
  .answer tbody :is(th, td) {
    border-top: 1px solid var(--line);
    color: inherit;
    font-size: inherit;
  }
  .answer .fate {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--gap-1) var(--gap-2);
  }
  .answer .fate button {
    min-height: var(--target-row);
    padding: 0 var(--gap-2);
  }
  @media print {
    .answer button {
      display: none;
    }
  }
`;
