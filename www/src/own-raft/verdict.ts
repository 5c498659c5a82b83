/** The first answer: one sentence, one variable, one place in the code. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DiagnosisView, JudgedRun } from '../engine/evidence.ts';
import type { Recording } from './recording.ts';
import { withCode, type Speech } from './speech.ts';
import { entryOf, standing, supposesOneCluster, totals } from './summary.ts';

/** A headline with more characters is set smaller. */
export const LONG = 60;

export const testName = ({ name, at }: JudgedRun, { say }: Speech): string => name.replace(/^Test(?=\w)/, '') || say('run', { number: at + 1 });

/** The sentence for a finding, or else for a run, or else for all runs. */
export function headline(runs: readonly JudgedRun[], run: JudgedRun | undefined, finding: DiagnosisView | undefined, speech: Speech): unknown {
  const { say } = speech;
  if (finding !== undefined) {
    const text = speech.tell(finding.headline);
    const stressed = finding.property === undefined ? undefined : say('stressed').split('|').find((words) => text.includes(words));
    if (stressed === undefined) return withCode(text);
    const at = text.indexOf(stressed);
    return html`${withCode(text.slice(0, at))}<span class="alarm">${stressed}</span>${withCode(text.slice(at + stressed.length))}`;
  }
  const promises = run?.promises ?? totals(runs);
  const [held, all] = [standing(promises, 'holds').length, promises.length];
  // That nothing was found means little if most promises could not be checked.
  const isFew = 2 * held < all;
  if (run?.passed === false) {
    const test = testName(run, speech);
    return held === 0 ? say('verdict.failed.untold', { test }) : isFew ? say('verdict.failed.few', { test, held, all }) : say('verdict.failed', { test });
  }
  if (run?.lacks_result === true) return say('verdict.no-result', { test: testName(run, speech) });
  if (held === 0) return say('verdict.untold');
  if (isFew) return say('verdict.few', { held, all });
  return run === undefined && 1 < runs.length ? say('verdict.clean.all', { count: runs.length }) : say('verdict.clean');
}

export function verdict(runs: readonly JudgedRun[], recording: Recording | undefined, finding: DiagnosisView | undefined, speech: Speech): TemplateResult {
  const run = recording?.run;
  return html`<div class="verdict">
    <h2 class=${LONG < (finding?.headline.text.length ?? 0) ? 'long' : ''} tabindex="-1" data-testid="own-headline">${headline(runs, run, finding, speech)}</h2>
    ${recording === undefined || finding === undefined ? balance(runs, run, speech) : clue(recording, finding, speech)}
  </div>`;
}

function clue(recording: Recording, finding: DiagnosisView, speech: Speech): TemplateResult {
  const { say } = speech;
  const { run } = recording;
  const remarks = [say('verdict.where', { test: testName(run, speech), when: recording.when(finding.record, speech) })];
  if (finding.waiting !== undefined) remarks.push(say('verdict.stalled'));
  else if (supposesOneCluster(finding)) remarks.push(say('verdict.clusters'));
  else if (finding.property === undefined) remarks.push(say('verdict.note'));
  else if (finding !== run.findings[0]) remarks.push(say('verdict.later'));
  else if (run.passed === true) remarks.push(say('verdict.passes'));
  else if (run.passed === false) remarks.push(say('verdict.began'));
  const { index, term } = entryOf(finding) ?? {};
  if (index !== undefined && term !== undefined) remarks.push(say('verdict.entry', { index, term }));
  return html`<p class="clue" data-testid="own-clue">${advice(finding, speech)}</p>
    <p class="muted">${remarks.join(' ')}</p>`;
}

/** The variable that shows a finding, and where to look. */
export function advice(finding: DiagnosisView, { tell }: Speech): TemplateResult {
  // The places that wait for a lock have a picture instead.
  return html`${finding.clue === undefined || finding.waiting?.length ? nothing : withCode(tell(finding.clue))} ${withCode(tell(finding.look))}
    ${finding.at === undefined ? nothing : html`<code class="place">${finding.at}</code>`}`;
}

function balance(runs: readonly JudgedRun[], run: JudgedRun | undefined, { say }: Speech): TemplateResult {
  const promises = run?.promises ?? totals(runs);
  const [held, untold] = [standing(promises, 'holds').length, standing(promises, 'untold').length];
  const limit = untold === 0 ? say('verdict.only') : say('verdict.no-proof', { count: untold });
  return html`<p class="clue" data-testid="own-clue">
    ${held === 0 ? say('verdict.little') : `${say('verdict.held', { count: held })} ${limit}`}
  </p>
  ${run?.passed === false && run.complaint !== '' ? html`<p class="complaint mono">${run.complaint}</p>` : nothing}`;
}
