/** The tests of a file, and the signs of promises. */
import { html, nothing, type TemplateResult } from 'lit';
import type { JudgedRun, PromiseView } from '../../engine/evidence.ts';
import { withPlaces, type OpenPlace } from '../trace/place-link.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { groups, hasFailed, isBroken, mostUrgent, standing } from '../trace/summary.ts';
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

const complaintOf = ({ complaint, coded_complaint: coded }: JudgedRun, { tell }: Speech): string => (coded === undefined ? complaint : tell(coded));

export function testList(runs: readonly JudgedRun[], current: JudgedRun | undefined, open: (run?: JudgedRun) => void, speech: Speech, openPlace: OpenPlace): TemplateResult {
  const { say } = speech;
  const failed = runs.filter(hasFailed).length;
  const sum = 0 < failed ? say('tests.failed', { failed, count: runs.length }) : runs.every((run) => run.passed && !isBroken(run)) ? say('tests.passed') : '';
  const option = (run: JudgedRun, i: number): TemplateResult => html`<option value=${run.at} .selected=${run === current}>
    ${run.seed === undefined ? say('run', { number: i + 1 }) : say('seed', { seed: run.seed })} ${run.groups?.own === undefined ? '' : `G${run.groups.own}`} ${isBroken(run) ? SIGNS.broken : ''} ${result([run], speech)}
  </option>`;
  const chosen = (event: Event): void => open(runs[Number((event.target as HTMLSelectElement).value)]);
  return html`<section data-testid="own-tests">
    <h3>${say('tests')} <span class="muted">${sum}</span></h3>
    <ul class="tests more">
      ${groups(runs, ({ name }) => name).map((same) => {
        const isOpen = current !== undefined && same.includes(current);
        const missed = isOpen && current.passed === true ? standing(current.promises, 'broken').length : 0;
        const complaint = isOpen ? complaintOf(current, speech) : '';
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

export const whyUntold = ({ why }: PromiseView, { say, tell }: Speech): unknown => why && withCode(say('untold.because', { why: tell(why) }));
