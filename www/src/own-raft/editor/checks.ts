/** Beside the code: the checks of a stage, and then its rules, its failure or its success. */
import { html, nothing, type TemplateResult } from 'lit';

import { hasSolutions } from '../../ui/room-address.ts';
import { ENDLESS } from '../sandbox/limits.ts';
import { explain } from '../sandbox/trouble.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import type { Checking } from './checking.ts';
import type { Failure } from './failure.ts';
import { earns } from './given.ts';
import { passed, type Passed } from './passed.ts';
import './preview.ts';
import { numberOf, stageOf, STAGES, type Check, type Stage } from './stages.ts';
import { sayIn } from './texts.ts';

export interface Shown {
  readonly stage: Stage;
  /** The last run of this stage's checks, and its failure. */
  readonly checking: Checking | undefined;
  readonly failure: Failure | undefined;
  /** Whether the editor has another text than the one of those checks. */
  readonly isStale: boolean;
  /** A method that the failed check needs, and that was empty. */
  readonly unwritten: string | undefined;
  /** Whether the text has the class `Raft`. */
  readonly hasRaft: boolean;
  /** The last text that the reader has checked. */
  readonly checked: Passed | undefined;
  readonly speech: Speech;
}

export interface CheckActions {
  readonly open: (stage: Stage) => void;
  readonly checkStage: (stage: Stage) => void;
  readonly goToStep: (position: number) => void;
  readonly goToMethod: (name: string) => void;
  readonly save: () => void;
  readonly play: () => void;
  readonly playOn: () => void;
  readonly begin: (hasRaft: boolean) => void;
  readonly restore: () => void;
  readonly showOurs: () => void;
}

/** Punctuation of an input method or a word processor. */
const WIDE_SIGN = /[‘’“”\u3001-\u303f\uff01-\uff65]/;

const MARKS = { open: '○', running: '…', passed: '✓', given: '✓', failed: '✕', unknown: '?' } as const;

function markOf(check: Check, checking: Checking | undefined): keyof typeof MARKS {
  const { outcome } = checking ?? {};
  if (checking?.check !== check || outcome?.kind === 'stopped') return checking?.done.get(check) ?? 'open';
  if (outcome === undefined) return 'running';
  return outcome.kind === 'ended' && outcome.ending === 'failed' ? 'failed' : 'unknown';
}

function checkList({ stage, checking, speech: { language } }: Shown): TemplateResult {
  const say = sayIn({ language });
  const row = (mark: keyof typeof MARKS, text: string, share?: number): TemplateResult =>
    html`<li class=${mark}>
      <span role="img" aria-label=${say(`check.is.${mark}`)}>${MARKS[mark]}</span>${text}
      ${mark === 'running' && share ? html`<progress aria-label=${text} value=${share}></progress>` : nothing}
    </li>`;
  const earlier = STAGES.slice(0, STAGES.indexOf(stage)).flatMap(({ checks }) => checks);
  const open =
    earlier.find((check) => check === checking?.check) ?? earlier.find((check) => checking?.done.has(check) !== true);
  const mark = open === undefined ? 'passed' : markOf(open, checking);
  const text =
    open === undefined || mark === 'open' || mark === 'running'
      ? say('check.earlier', { count: numberOf(stage) - 1 })
      : say('check.of', { number: numberOf(stageOf(open)), name: open.name[language] });
  return html`<ul class="checks" aria-label=${say('check.list')} data-testid="check-list">
    ${earlier.length === 0 ? nothing : row(mark, text, checking?.share)}
    ${stage.checks.map((check) => row(markOf(check, checking), check.name[language], checking?.share))}
  </ul>`;
}

export function ruleList(stage: Stage, { language }: Speech): TemplateResult {
  return html`<ul class="rules">${stage.rules.map((rule) => html`<li>${withCode(rule[language])}</li>`)}</ul>`;
}

function rules(shown: Shown, act: CheckActions, isBrief: boolean): TemplateResult {
  const { stage, speech, hasRaft } = shown;
  const say = sayIn(speech);
  const link = (text: string, click: () => void): TemplateResult =>
    html`<button class="link" @click=${click}>${text}</button>`;
  return html`<section class="about scroll ${isBrief ? 'brief' : ''}" tabindex="0" aria-label=${say('stage.rules')}>
    <h3>${say('stage.rules')}</h3>
    ${ruleList(stage, speech)}
    ${stage.id === 'store' && hasRaft && passed('restart') === undefined ? html`<p>${say('stage.skip')} ${link(say('stage.skip.do'), () => act.begin(false))}</p>` : nothing}
    ${passed(stage.id) === undefined ? nothing : html`<p>${link(say('stage.restore'), act.restore)}</p>`}
  </section>`;
}

/** The sentence of a result, and what follows it. */
function verdictOf(shown: Shown, act: CheckActions): readonly [unknown, unknown] | undefined {
  const { stage, checking, failure, unwritten, speech } = shown;
  const say = sayIn(speech);
  const outcome = checking?.outcome;
  if (checking === undefined || outcome === undefined || outcome.kind === 'stopped') return undefined;
  if (outcome.kind === 'trouble') {
    if (outcome.why === 'load') {
      const sign = WIDE_SIGN.exec(outcome.detail ?? '')?.[0];
      return [say('check.unread'), sign === undefined ? say('check.unread.next') : say('check.unread.wide', { sign })];
    }
    return [explain(outcome, checking.program.name, speech.language), ''];
  }
  if (outcome.kind === 'given')
    return [
      say('check.given'),
      html`<button class="link" @click=${() => act.begin(true)}>${say('check.given.do')}</button>`,
    ];
  if (outcome.kind !== 'ended') {
    if (!earns(checking.text, stage))
      return [html`✓ ${say('check.ours', { number: numberOf(stage) })}`, say('check.ours.next')];
    const isLast = stage === STAGES.at(-1);
    return [
      html`✓ ${say(isLast ? 'check.finished' : 'check.passed', { number: numberOf(stage) })}`,
      say(isLast ? 'check.finished.next' : 'check.passed.next'),
    ];
  }
  const { fault, headline, cause, expected } = outcome;
  const said = headline === undefined ? '' : speech.tell(headline);
  const probable =
    cause === undefined || speech.tell(cause) === said ? '' : say('check.cause', { cause: speech.tell(cause) });
  if (fault?.text.includes(ENDLESS) === true) return [say('check.endless'), say('check.endless.next')];
  if (fault !== undefined) {
    const advice = fault.text.includes('ReferenceError') ? say('check.threw.name') : probable;
    return [fault.text, html`${say('check.threw')} ${withCode(advice)}`];
  }
  if (unwritten !== undefined) {
    const go = html`<button class="link" @click=${() => act.goToMethod(unwritten)}>${say('check.unwritten.do')}</button>`;
    return [withCode(say('check.unwritten', { method: unwritten })), html`${withCode(said)} ${go}`];
  }
  const hasLines = (failure?.step?.lines.length ?? 0) > 0;
  const line = failure?.suspect;
  const parts = [
    expected && said,
    probable,
    hasLines && (line === undefined ? say('check.lines') : say('check.suspect', { line: String(line) })),
  ];
  return [withCode(expected === undefined ? said : speech.tell(expected)), withCode(parts.filter(Boolean).join(' '))];
}

function figures({ checking, speech: { language } }: Shown): TemplateResult | typeof nothing {
  const [say, { own, ours } = { own: undefined, ours: undefined }] = [sayIn({ language }), checking?.figures];
  const kinds = (['messages', 'failover'] as const).filter((kind) => own?.[kind] !== undefined);
  if (kinds.length === 0) return nothing;
  const row = (kind: (typeof kinds)[number]): TemplateResult => {
    const format = { maximumFractionDigits: kind === 'messages' ? 1 : 0 };
    const cells = [own, ours].map((each) => html`<td>${each?.[kind]?.toLocaleString(language, format) ?? '–'}</td>`);
    return html`<tr><th scope="row">${say(`figures.${kind}`)}</th>${cells}</tr>`;
  };
  return html`<table class="figures" data-testid="check-figures">
    <tr><td></td><th scope="col">${say('figures.own')}</th><th scope="col">${say('figures.ours')}</th></tr>
    ${kinds.map(row)}
  </table>`;
}

function notes({ checking, speech }: Shown): TemplateResult[] {
  const say = sayIn(speech);
  return [...(checking?.notes.values() ?? [])].map(
    (note) => html`<p data-testid="check-note">${withCode(say('check.note', { note: speech.tell(note) }))}</p>`,
  );
}

/** After an edit, a success no longer holds. A failure stays, because the reader works from it. */
export function checksPane(all: Shown, act: CheckActions): TemplateResult {
  const ending = all.checking?.outcome?.kind;
  const isStale = all.isStale && ending !== 'stopped';
  const isVoid = all.isStale && (ending === 'passed' || ending === 'given' || ending === 'stopped');
  const shown = isVoid ? { ...all, checking: undefined, checked: undefined } : all;
  const { stage, checking, failure, unwritten, speech } = shown;
  const say = sayIn(speech);
  const [verdict, next] = [verdictOf(shown, act), STAGES[numberOf(stage)]];
  const hasPassed = checking?.outcome?.kind === 'passed';
  const earlier = failure === undefined || stageOf(failure.check) === stage ? undefined : stageOf(failure.check);
  const ways = html`<p class="buttons">
    ${next && html`<button class="primary" data-testid="check-next" @click=${() => act.open(next)}>${say('check.next', { name: next.name[speech.language] })}</button>`}
    <button @click=${act.play}>${say('editor.live')}</button>
    <button data-testid="check-save" @click=${act.save}>${say('check.save')}</button>
    ${hasSolutions() ? html`<button data-testid="check-compare" @click=${act.showOurs}>${say('ours.compare')}</button>` : nothing}
  </p>`;
  const story = (): TemplateResult | undefined =>
    failure &&
    html`${failure.render(speech, act.goToStep)}
      <p class="buttons end">
        <button data-testid="check-play-on" @click=${act.playOn}>${say('check.play-on')}</button>
      </p>`;
  const hasStory = failure !== undefined && unwritten === undefined && failure.checked.steps.length > 0;
  const back =
    earlier &&
    html`<button class="link" @click=${() => act.checkStage(earlier)}>${say('check.open', { number: numberOf(earlier) })}</button>`;
  const stale = html`<p class="stale" data-testid="check-stale">
    <b>${say(isVoid ? 'check.stale.passed' : 'check.stale')}</b>
    <button class="link" @click=${() => act.checkStage(stage)}>${say('check.stale.do')}</button>
  </p>`;
  return html`<section class="result" aria-label=${say('check.title')}>
    <div aria-live="polite" class=${isStale ? '' : 'hidden-text'}>${isStale ? stale : nothing}</div>
    ${checkList(shown)}
    <div class="verdict ${hasPassed ? 'success' : ''}" aria-live="polite" data-testid="check-verdict">
      ${verdict && html`<h3>${verdict[0]}</h3><p class="muted">${verdict[1]} ${back}</p>`}
    </div>
    ${hasPassed ? html`${ways} ${figures(shown)} ${notes(shown)}` : nothing}
    ${hasStory ? story() : nothing} ${rules(shown, act, hasStory)}
    ${checking === undefined && shown.checked ? html`<kvraft-preview .checked=${shown.checked} .speech=${speech}></kvraft-preview>` : nothing}
  </section>`;
}
