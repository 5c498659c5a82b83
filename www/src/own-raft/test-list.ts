/** The tests of a file, and the promises and notes of the open run. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DiagnosisView, JudgedRun, PromiseView } from '../engine/evidence.ts';
import { withPlaces, type OpenPlace } from './place-link.ts';
import { withCode, type Speech } from './speech.ts';
import { groups, hasFailed, isBroken, isStall, mostUrgent, standing } from './summary.ts';
import { tapSentence } from './tap-sentence.ts';
import { testName } from './verdict.ts';

const SIGNS = { broken: '✗', holds: '✓', untold: '?' } as const;

export const sign = (answer: PromiseView['standing'], { say }: Speech): TemplateResult =>
  html`<span class="sign ${answer === 'broken' ? 'alarm' : ''}" role="img" aria-label=${say(`standing.${answer}`)}>${SIGNS[answer]}</span>`;

/** The result as `go test` writes it, but a run that breaks a promise is not "ok". Runs that do not say how they ended are not counted. */
function result(runs: readonly JudgedRun[], { say }: Speech): string {
  const outcomes = [
    [runs.filter(hasFailed), 'FAIL'],
    [runs.filter(isBroken), say('tests.broken')],
    [runs.filter(({ passed }) => passed), 'ok'],
  ] as const;
  const [some, word] = outcomes.find(([each]) => each.length > 0) ?? [[], ''];
  return some.length === 0 || runs.length === 1 ? word : `${some.length} ${word}`;
}

export function testList(runs: readonly JudgedRun[], current: JudgedRun | undefined, open: (run?: JudgedRun) => void, speech: Speech, openPlace: OpenPlace = () => undefined): TemplateResult {
  const { say } = speech;
  const failed = runs.filter(hasFailed).length;
  const sum = 0 < failed ? say('tests.failed', { failed, count: runs.length }) : runs.every((run) => run.passed && !isBroken(run)) ? say('tests.passed') : '';
  const option = (run: JudgedRun, i: number): TemplateResult => html`<option value=${run.at} .selected=${run === current}>
    ${run.seed === undefined ? say('run', { number: i + 1 }) : say('seed', { seed: run.seed })} ${isBroken(run) ? SIGNS.broken : ''} ${result([run], speech)}
  </option>`;
  const chosen = (event: Event): void => open(runs[Number((event.target as HTMLSelectElement).value)]);
  return html`<section data-testid="own-tests">
    <h3>${say('tests')} <span class="muted">${sum}</span></h3>
    <ul class="tests more">
      ${groups(runs, ({ name }) => name).map((same) => {
        const isOpen = current !== undefined && same.includes(current);
        const missed = isOpen && current.passed === true ? standing(current.promises, 'broken').length : 0;
        const complaint = isOpen ? (tapSentence(current.complaint, speech.language) ?? current.complaint) : '';
        return html`<li class=${isOpen ? 'open' : ''}>
          <button aria-current=${isOpen} @click=${() => open(mostUrgent(same) ?? same[0])}>
            <span class="name">${testName(same[0], speech)}</span>
            ${same.some(isBroken) ? sign('broken', speech) : nothing}
            <span class=${same.some(hasFailed) ? 'strong' : 'muted'}>${result(same, speech)}</span>
          </button>
          ${isOpen && 1 < same.length ? html`<select aria-label=${say('tests.run')} @change=${chosen}>${same.map(option)}</select>` : nothing}
          ${missed === 0 ? nothing : html`<p class="complaint muted">${say('tests.missed', { count: missed })}</p>`}
          ${complaint === '' ? nothing : html`<p class="complaint muted" title=${complaint}>${withPlaces(complaint, openPlace)}</p>`}
        </li>`;
      })}
    </ul>
    ${current === undefined || mostUrgent(runs) !== undefined ? nothing : html`<button class="link" @click=${() => open()}>${say('tests.all')}</button>`}
  </section>`;
}

export function promiseList(run: JudgedRun, current: DiagnosisView | undefined, open: (finding: DiagnosisView) => void, speech: Speech): TemplateResult {
  const { say, judge, tell, t } = speech;
  const notes = run.findings.filter(({ property }) => property === undefined);
  const violations = groups(run.findings.filter((finding) => !notes.includes(finding)), ({ property }) => property);
  // Beside a finding, the promises that hold share one line.
  const held = groups(standing(run.promises, 'holds'), ({ property }) => (run.findings.length === 0 ? property : ''));
  const untold = standing(run.promises, 'untold');
  const names = (same: readonly PromiseView[]): TemplateResult | string => {
    const all = same.map(({ property }) => judge(property)).join(t('list.comma'));
    return same.length === 1 ? all : html`<details><summary>${say(same[0]?.standing === 'holds' ? 'promises.held' : 'promises.some', { count: same.length })}</summary>${all}</details>`;
  };
  const sentence = (finding: DiagnosisView): TemplateResult =>
    html`<button class="sentence" aria-current=${finding === current} @click=${() => open(finding)}><span>${withCode(tell(finding.headline))}</span></button>`;
  const section = (name: 'stalls' | 'notes', findings: readonly DiagnosisView[]): TemplateResult | typeof nothing =>
    findings.length === 0
      ? nothing
      : html`<section data-testid="own-${name}">
          <h3>${say(name)}</h3>
          <ul>${findings.map((each) => html`<li class=${each === current ? 'open' : ''}>${sentence(each)}</li>`)}</ul>
        </section>`;
  return html`${section('stalls', notes.filter(isStall))}
    <section data-testid="own-promises">
      <h3>${say('promises')}</h3>
      <ul>
        ${violations.map((same) => {
          const { property = '' } = same[0];
          const isOpen = current?.property === property;
          return html`<li class=${isOpen ? 'open' : ''} data-standing="broken">
            <button class="strong" aria-current=${isOpen} @click=${() => open(same[0])}>
              ${sign('broken', speech)} <span class="name">${judge(property)}</span>
              ${run.promises.find((promise) => promise.property === property)?.count}
            </button>
            ${isOpen && 1 < same.length ? same.map(sentence) : nothing}
          </li>`;
        })}
        ${held.map((same) => html`<li class="line" data-standing="holds">${sign('holds', speech)}<div class="name">${names(same)}</div></li>`)}
        ${groups(untold, ({ why }) => why?.code).map(
          (same) => html`<li class="line muted" data-standing="untold">
            ${sign('untold', speech)}
            <div class="name">${names(same)}<small>${whyUntold(same[0], speech)}</small></div>
          </li>`,
        )}
      </ul>
      <p class="complaint muted fewer">${say('promises.fewer', { count: run.promises.length })}</p>
    </section>
    ${section('notes', notes.filter((note) => !isStall(note)))}`;
}

export const whyUntold = ({ why }: PromiseView, { say, tell }: Speech): unknown => why && withCode(say('untold.because', { why: tell(why) }));
