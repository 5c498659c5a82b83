/** All that was found in a run, the gravest first, and the answer of each judge. */
import { html, nothing, type TemplateResult } from 'lit';

import type { Evidence, JudgedRun, PromiseView } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import type { Recording } from '../trace/recording.ts';
import type { Found, Screen } from '../trace/screen.ts';
import { withCode } from '../../ui/with-code.ts';
import { groups, standing } from '../trace/summary.ts';
import { sign, whyUntold } from './test-list.ts';
import { headlineOf } from './verdict.ts';
import { ACCOUNT } from '../trace/visit.ts';

const CLASSES = ['broken-promise', 'stall', 'wrong-step', 'note'] as const;

/** The most runs of a hunt whose findings are listed beside those of the open run. */
const RUNS_MAX = 50;

/** The findings of a run. The trace of a hunt has a run for each of its findings, so those are all listed. */
export function findingsOf({ runs, file }: Evidence, { run: open, report }: Recording): readonly Found[] {
  const hunted = runs.filter(({ stories }) => stories.length > 0).slice(0, RUNS_MAX);
  const listed = hunted.includes(open) ? hunted : [open];
  const causes = file.causes(Uint32Array.from(listed, ({ at }) => at)).values();
  return listed.flatMap((run) =>
    (run === open ? report : file.report(run.at)).explanations.map((explanation, subject) => ({
      run,
      subject,
      explanation,
      cause: causes.next().value,
    })),
  );
}

/** The findings by their causes. The first of each is the gravest. */
export const reportsOf = (found: readonly Found[]) => groups(found, ({ cause }) => cause);

export function findingList({ visit, speech, found, choose }: Screen): TemplateResult {
  const { say, tell } = speech;
  const { run, report, hasAccount } = visit.recording;
  const row = (of: JudgedRun, subject: number, text: string, details: readonly unknown[] = []): TemplateResult => {
    const isOpen = of === run && subject === visit.subject;
    return html`<li class=${isOpen ? 'open' : ''}>
      <button aria-current=${isOpen} @click=${() => choose(of, subject)}>
        <span class="name">${withCode(text)} <small class="muted">${details.filter(Boolean).join(' · ')}</small></span>
      </button>
    </li>`;
  };
  const finding = ({ run: of, subject, explanation }: Found): TemplateResult => {
    const { places, count, is_separate } = explanation;
    const details = [
      places[0]?.at,
      count > 1 && say('times', { count: grouped(count) }),
      is_separate && say('findings.separate'),
    ];
    return row(of, subject, headlineOf(explanation, speech), details);
  };
  const symptom = ({ run: of, subject, explanation }: Found): TemplateResult => {
    const [title, { property }] = [explanation.caught?.title, explanation.finding];
    return html`<button title=${headlineOf(explanation, speech)} aria-current=${of === run && subject === visit.subject} @click=${() => choose(of, subject)}>
      ${title === undefined && property !== undefined ? speech.judge(property) : tell(title ?? explanation.label)}
    </button>`;
  };
  const ofCause = ([first, ...others]: readonly [Found, ...Found[]]): TemplateResult =>
    html`${finding(first)}${others.length === 0 ? nothing : html`<li class="symptoms muted">${say('findings.also')} ${others.map(symptom)}</li>`}`;
  const reports = reportsOf(found);
  const section = (name: (typeof CLASSES)[number] | 'account', rows: readonly TemplateResult[]): unknown =>
    rows.length === 0
      ? nothing
      : html`<section class=${name}><h3>${say(`findings.${name}`)}</h3><ul>${rows}</ul></section>`;
  return html`<div class="list scroll" data-testid="own-findings">
    ${hasAccount && report.account ? section('account', [row(run, ACCOUNT, tell(report.account.headline))]) : nothing}
    ${CLASSES.map((name) => section(name, reports.filter(([{ explanation }]) => explanation.class === name).map(ofCause)))}
  </div>`;
}

export function judgeList({ visit, speech, choose }: Pick<Screen, 'visit' | 'speech' | 'choose'>): TemplateResult {
  const { say, judge, t } = speech;
  const { run, report } = visit.recording;
  const line = (promise: PromiseView): TemplateResult =>
    html`${sign(promise.standing, speech)} <span class="name">${judge(promise.property)}</span>
      <span class="muted">${promise.standing === 'holds' ? say('checks', { count: grouped(promise.count) }) : `${grouped(promise.count)} ×`}</span>`;
  const broken = standing(run.promises, 'broken').map((promise) => {
    const subject = report.explanations.findIndex(({ finding }) => finding.property === promise.property);
    return subject < 0
      ? html`<li class="line strong" data-standing="broken">${line(promise)}</li>`
      : html`<li data-standing="broken"><button class="strong" @click=${() => choose(run, subject)}>${line(promise)}</button></li>`;
  });
  const untold = groups(standing(run.promises, 'untold'), ({ why }) => why?.code).map(
    (same) => html`<li class="line muted" data-standing="untold">
      ${sign('untold', speech)}
      <div class="name">${same.map(({ property }) => judge(property)).join(t('list.comma'))}<small>${whyUntold(same[0], speech)}</small></div>
    </li>`,
  );
  return html`<div class="list scroll" tabindex="0" role="group" aria-label=${say('promises')} data-testid="own-promises">
    <ul>
      ${broken} ${standing(run.promises, 'holds').map((promise) => html`<li class="line" data-standing="holds">${line(promise)}</li>`)} ${untold}
    </ul>
    <p class="line muted"><small>${say('promises.fewer', { count: run.promises.length })}</small></p>
  </div>`;
}
