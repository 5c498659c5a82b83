/** The first answer: one sentence, its cause, and one place in the code. */
import { html, nothing, type TemplateResult } from 'lit';

import type { AccountView, DiagnosisView, ExplanationView, JudgedRun } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { accountHeadline, accountSummary } from '../failed-test/account.ts';
import { HUNT } from '../program/hunt-name.ts';
import { placeLink, placesIn, withPlaces, type OpenPlace } from '../trace/place-link.ts';
import type { Recording } from '../trace/recording.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { entryOf, standing, supposesOneCluster, totals } from '../trace/summary.ts';

/** A headline with more letters is set smaller. A Chinese character counts as two. */
const LONG = 64;

export const testName = ({ name, at }: JudgedRun, { say }: Speech): string =>
  name.replace(/^Test(?=\w)/, '') || say('run', { number: at + 1 });

/** Whether the trace says it only in English, and the reader is better served by the name of its kind. */
function isForeign({ headline, caught }: ExplanationView, { language }: Speech): boolean {
  return headline.code === 'step-text' && caught?.title !== undefined && language !== 'en';
}

export function headlineOf(explanation: ExplanationView, speech: Speech): string {
  return speech.tell((isForeign(explanation, speech) ? explanation.caught?.title : undefined) ?? explanation.headline);
}

/** The sentence of a broken promise, with the words that name the damage in its colour. */
function stressed(text: string, { say }: Speech, shown: (part: string) => unknown): unknown {
  const words = say('stressed')
    .split('|')
    .find((each) => text.includes(each));
  if (words === undefined) return shown(text);
  const at = text.indexOf(words);
  return html`${shown(text.slice(0, at))}<span class="alarm">${words}</span>${shown(text.slice(at + words.length))}`;
}

/** The sentence for a finding, or else for a run, or else for all runs. */
export function headline(
  runs: readonly JudgedRun[],
  run: JudgedRun | undefined,
  finding: DiagnosisView | undefined,
  speech: Speech,
): unknown {
  if (finding === undefined) return balanceHeadline(runs, run, speech);
  const text = speech.tell(finding.headline);
  return finding.property === undefined ? withCode(text) : stressed(text, speech, withCode);
}

function balanceHeadline(runs: readonly JudgedRun[], run: JudgedRun | undefined, speech: Speech): string {
  const { say } = speech;
  const promises = run?.promises ?? totals(runs);
  const [held, all] = [standing(promises, 'holds').length, promises.length];
  // That nothing was found means little if most promises could not be checked.
  const isFew = 2 * held < all;
  if (run?.passed === false) {
    const test = testName(run, speech);
    if (held === 0) return say('verdict.failed.untold', { test });
    return isFew ? say('verdict.failed.few', { test, held, all }) : say('verdict.failed', { test });
  }
  if (run?.lacks_result === true) return say('verdict.no-result', { test: testName(run, speech) });
  if (held === 0) return say('verdict.untold');
  if (isFew) return say('verdict.few', { held, all });
  return run === undefined && runs.length > 1 ? say('verdict.clean.all', { count: runs.length }) : say('verdict.clean');
}

/** The frame of every verdict. `text` is the headline without its markup. */
function verdictOf(parts: { text: string; title: unknown; second: unknown; above?: unknown }): TemplateResult {
  const isLong = parts.text.replaceAll(/[^ -~]/g, '..').length > LONG;
  return html`<div class="verdict">
    ${parts.above}
    <h2 class=${isLong ? 'long' : ''} tabindex="-1" data-testid="own-headline">${parts.title}</h2>
    <p class="second" data-testid="own-clue">${parts.second}</p>
  </div>`;
}

/** For a run without a subject, or for all runs: how many promises hold, and what that is worth. */
export function balance(
  runs: readonly JudgedRun[],
  run: JudgedRun | undefined,
  speech: Speech,
  above?: unknown,
): TemplateResult {
  const { say } = speech;
  const promises = run?.promises ?? totals(runs);
  const [held, untold] = [standing(promises, 'holds').length, standing(promises, 'untold').length];
  const limit = untold === 0 ? say('verdict.only') : say('verdict.no-proof', { count: untold });
  const text = balanceHeadline(runs, run, speech);
  return verdictOf({
    text,
    title: text,
    above,
    second: held === 0 ? say('verdict.little') : `${say('verdict.held', { count: held })} ${limit}`,
  });
}

export function accountVerdict(account: AccountView, open: OpenPlace, speech: Speech): TemplateResult {
  const text = accountHeadline(account, speech);
  return verdictOf({ text, title: withPlaces(text, open), second: withPlaces(accountSummary(account, speech), open) });
}

export function findingVerdict(
  explanation: ExplanationView,
  recording: Recording,
  open: OpenPlace,
  speech: Speech,
): TemplateResult {
  const { say, tell } = speech;
  const { finding, caught, cause, count, label, look, places } = explanation;
  const { run } = recording;
  const [text, isBroken, [place]] = [headlineOf(explanation, speech), explanation.class === 'broken-promise', places];
  const shown = (part: string): unknown => withPlaces(part, open);
  const kind = caught?.title === undefined ? finding.property && speech.judge(finding.property) : tell(caught.title);
  const facts = [
    isForeign(explanation, speech) ? html`<span lang="en">${shown(explanation.headline.text)}</span>` : kind,
    caught === undefined
      ? say('verdict.where', { test: testName(run, speech), when: recording.when(finding.record, speech) })
      : say(run.name === HUNT ? 'verdict.hunt' : 'verdict.live'),
    run.seed === undefined ? undefined : say('seed', { seed: run.seed }),
    count > 1 ? say('times', { count: grouped(count) }) : undefined,
  ];
  const why = cause === undefined || cause.text === explanation.headline.text ? '' : tell(cause);
  const at = place?.at ?? finding.at;
  const effect = isBroken ? stressed(text, speech, shown) : shown(text);
  // In a hunt, the damage is far from its cause.
  const isCauseFirst = caught !== undefined && explanation.has_earlier_cause;
  const looks = place === undefined && look !== undefined && caught?.layer?.code !== 'layer-raft';
  return verdictOf({
    text: isCauseFirst ? why : text,
    title: isCauseFirst ? shown(why) : effect,
    above: html`<p class="kind muted" data-testid="own-kind">
      <b class=${isBroken ? 'alarm' : ''}>${tell(label)}</b>${facts.map((fact) => fact && html` · ${fact}`)}
    </p>`,
    second: html`${isCauseFirst ? html`${say('verdict.then')} ${effect}` : shown(why)} ${looks ? shown(tell(look)) : nothing}
      ${at === undefined || placesIn(text + why).includes(at) ? nothing : placeLink(at, open)} ${place?.function === undefined ? nothing : say('verdict.function', { name: place.function })}`,
  });
}

/** What a finding means for its test, or how rare its run is. */
export function remarks(explanation: ExplanationView, recording: Recording, speech: Speech): TemplateResult {
  const { say, tell } = speech;
  const { caught, finding } = explanation;
  const { index, term } = entryOf(finding) ?? {};
  return html`<p class="remarks" data-testid="own-class">
    <b>${caught?.rarity === 0 ? html`<span aria-hidden="true">✓</span> ` : nothing}${caught === undefined ? meaning(explanation, recording, speech) : tell(caught.class)}</b>
    <span class="muted">
      ${caught?.layer && tell(caught.layer)} ${index === undefined || term === undefined ? nothing : say('verdict.entry', { index, term })}
    </span>
  </p>`;
}

function meaning(explanation: ExplanationView, { run, report }: Recording, { say, tell }: Speech): string {
  const { finding, separate } = explanation;
  if (separate !== undefined) return tell(separate);
  if (supposesOneCluster(finding)) return say('verdict.clusters');
  if (explanation.class !== 'broken-promise') return say(`verdict.${explanation.class}`);
  const graver = report.explanations.slice(0, report.explanations.indexOf(explanation));
  if (graver.some(({ moment }) => moment < explanation.moment)) return say('verdict.later');
  return run.passed === undefined ? '' : say(run.passed ? 'verdict.passes' : 'verdict.began');
}
