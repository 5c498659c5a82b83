/** What a text was taken for and how much of it was understood, before its run is shown. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Evidence } from '../../engine/evidence.ts';
import type { Speech } from '../speech.ts';
import { firstFinding, hasFailed, mostUrgent, standing, supposesOneCluster, totals } from '../trace/summary.ts';
import { headline, testName } from '../finding/verdict.ts';

/** The number of lines that are quoted from a text without a run. */
const QUOTED = 6;
/** The number of failed tests that are named. */
const NAMED = 6;

export const hasRun = ({ runs }: Evidence): boolean => runs.some(({ servers, calls, passed, findings }) => 0 < servers + calls + findings.length || passed !== undefined);

const percent = (part: number, whole: number): number => Math.floor((100 * part) / Math.max(1, whole));

/** `dslogs · 7 servers · 96 % of the lines · terms in 64 %` */
export function readingText({ style, lines, understood, with_term, runs }: Evidence, { say }: Speech): string {
  const servers = say('servers', { count: runs.reduce((most, run) => Math.max(most, run.servers), 0) });
  const share = say('read.lines', { percent: percent(understood, lines) });
  const parts =
    style === 'trace'
      ? [runs.length === 1 ? servers : say('runs', { count: runs.length }), say('lines', { count: lines }), ...(understood < lines ? [share] : [])]
      : [style === 'any' ? say('read.any') : style, servers, share, say('read.terms', { percent: percent(with_term, lines) })];
  return parts.join(' · ');
}

/** `S1 = 8e9e05c52164694d, S2 = …`; empty if the log calls its servers by their numbers. */
export function idsText({ ids }: Evidence, { t }: Speech): string {
  return ids.flatMap((id, at) => (id === '' ? [] : [`S${at + 1} = ${id}`])).join(t('list.comma'));
}

/** The headline above the card: how many tests have failed. */
export function readingTitle({ runs }: Evidence, { say }: Speech): string {
  const failed = runs.filter(hasFailed).length;
  return failed === 0 ? say('read.title') : say('read.title.failed', { failed, count: runs.length });
}

export interface CardActions {
  readonly show: () => void;
  readonly close: () => void;
  /** Reads the text again as the log of one cluster. */
  readonly asOneCluster: () => void;
}

export function readingCard(evidence: Evidence, { show, close, asOneCluster }: CardActions, speech: Speech): TemplateResult {
  const { say } = speech;
  const isInDoubt = evidence.runs.some(({ findings }) => findings.some(supposesOneCluster));
  const from = evidence.first_unread ?? 1;
  const canShow = hasRun(evidence);
  return html`<div class="panel card" data-testid="own-reading">
    ${
      canShow
        ? understood(evidence, speech)
        : html`<h3 class="found" tabindex="-1">${say('read.nothing')}</h3>
            <p>${say('read.nothing.note')}</p>
            ${quoted(evidence, Array.from({ length: QUOTED }, (_, i) => from + i))}`
    }
    <p class="buttons">
      ${canShow ? html`<button class="primary" data-testid="own-show" @click=${show}>${say('read.show')}</button>` : nothing}
      ${isInDoubt ? html`<button data-testid="own-one-cluster" @click=${asOneCluster}>${say('read.one-cluster')}</button>` : nothing}
      <button @click=${close}>${say('another')}</button>
    </p>
    <p class="muted">${say('read.more')}</p>
  </div>`;
}

function understood(evidence: Evidence, speech: Speech): TemplateResult {
  const { say, t } = speech;
  const { lines, guessed, first_unread, runs } = evidence;
  const run = mostUrgent(runs);
  const finding = run && firstFinding(run);
  const promises = totals(runs);
  const failed = [...new Set(runs.filter(hasFailed).map((each) => testName(each, speech)))];
  const names = [...failed.slice(0, NAMED), ...(NAMED < failed.length ? ['…'] : [])];
  const judged = promises.filter((promise) => promise.standing !== 'untold').map(({ property }) => speech.judge(property));
  return html`<p><span class="muted">${say('read.as')}</span><br /><b class="as">${readingText(evidence, speech)}</b></p>
    <svg class="share" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
      <rect width=${percent(evidence.understood + guessed, lines)} height="1"></rect>
      <rect width=${percent(evidence.understood, lines)} height="1"></rect>
    </svg>
    <p class="key muted" aria-hidden="true"><i></i>${say('read.facts')} <i></i>${say('read.guesses')}</p>
    <h3 class="found" tabindex="-1">${headline(runs, run, finding, speech)}</h3>
    ${quoted(evidence, finding?.lines ?? [])}
    ${finding === undefined && run?.complaint ? html`<p class="complaint mono">${run.complaint}</p>` : nothing}
    <dl>
      ${failed.length < 2 ? nothing : html`<dt>${say('read.failed')}</dt><dd class="tests">${names.join(t('list.comma'))}</dd>`}
      ${idsText(evidence, speech) === '' ? nothing : html`<dt>${say('read.ids')}</dt><dd class="mono" data-testid="own-ids">${idsText(evidence, speech)}</dd>`}
      <dt>${say('read.judged')}</dt>
      <dd>${judged.join(t('list.comma')) || say('read.judged.none')}</dd>
      <dt>${say('read.guessed')}</dt>
      <dd>${say('read.guessed.note')}</dd>
      <dt>${say('standing.untold')}</dt>
      <dd>${say('read.untold', { count: standing(promises, 'untold').length })}</dd>
      ${first_unread === undefined ? nothing : html`<dt>${say('read.unread')}</dt><dd>${quoted(evidence, [first_unread])}</dd>`}
    </dl>`;
}

function quoted({ file }: Evidence, numbers: readonly number[]): TemplateResult | typeof nothing {
  const lines = [...new Set(numbers)].filter((number) => file.line(number) !== '');
  if (lines.length === 0) return nothing;
  return html`<div class="quoted mono">${lines.map((number) => html`<p><span class="muted">${number}</span> ${file.line(number)}</p>`)}</div>`;
}
