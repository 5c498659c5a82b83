/** A finding in a run of the hunt: what has happened, which faults it needs, and the steps that lead to it. */
import { html, nothing, type TemplateResult } from 'lit';

import type { DiagnosisView, JudgedRun, StoryView } from '../../engine/evidence.ts';
import type { Recording } from '../recording.ts';
import { withCode, type Speech } from '../speech.ts';
import { advice, LONG } from '../verdict.ts';
import { kindOf, sentenceOf, told } from './words.ts';

/** The judges' finding that explains a story: its own, or else the first violation before it. */
export function causeOf({ findings }: JudgedRun, { judged, record, time }: StoryView, recording: Recording) {
  if (judged !== undefined) return findings[judged];
  // The hunt and a judge may see the same event, a line or two apart.
  const isBefore = (finding: DiagnosisView): boolean =>
    finding.record <= record || recording.timeOf(finding.record) <= time;
  const earlier = findings.filter(isBefore);
  return earlier.find(({ property }) => property !== undefined) ?? earlier.at(-1);
}

/** Whether a finding of the key/value lab blames the service or the Raft beneath it. */
function layerOf({ record }: StoryView, recording: Recording): 'service' | 'raft' | undefined {
  const line = recording.core.line(record)?.text ?? '';
  return (['service', 'raft'] as const).find((layer) => line.includes(`"layer":"${layer}"`));
}

export function storyVerdict(
  story: StoryView,
  cause: DiagnosisView | undefined,
  recording: Recording,
  speech: Speech,
): TemplateResult {
  const layer = layerOf(story, recording);
  const { say } = speech;
  const { found } = story;
  const [kind, sentence] = [kindOf(found, speech), sentenceOf(found, speech)];
  const isOther = cause !== undefined && !found.is_judged && cause.headline.text !== found.headline.text;
  const before = isOther ? say(cause.property === undefined ? 'story.note' : 'story.cause') : '';
  return html`<div class="verdict">
    <p class="kind" data-testid="own-kind">
      <b class="alarm">${say(found.is_damage ? 'story.damage' : 'story.rule')}</b>
      ${sentence === undefined ? html`<span lang="en">${withCode(found.headline.text)}</span>` : kind}
      ${found.at === undefined || found.at === cause?.at ? nothing : html`<code class="place">${found.at}</code>`}
    </p>
    <h2 class=${LONG < (sentence ?? kind).length ? 'long' : ''} tabindex="-1" data-testid="own-headline">${withCode(sentence ?? kind)}</h2>
    <p class="clue" data-testid="own-class">
      <b>${found.rarity === 0 ? html`<span aria-hidden="true">✓</span> ` : nothing}${told(found.class, speech)}</b>
      ${layer && say(`story.layer.${layer}`)}
    </p>
    ${
      cause &&
      html`<p class="clue" data-testid="own-clue">
        ${isOther ? html`<span class="muted">${before}</span> ${withCode(speech.tell(cause.headline))}` : nothing} ${advice(cause, speech)}
      </p>`
    }
  </div>`;
}

/** A line of the story. The violation that has caused the finding is one, too, but has no number. */
export interface Step {
  readonly record: number;
  readonly number: number | undefined;
  readonly text: (speech: Speech) => string;
}

export function stepsOf({ steps, record, found }: StoryView, cause: DiagnosisView | undefined): readonly Step[] {
  const all: Step[] = steps.map((step, at) => ({ ...step, number: at + 1, text: (speech) => told(step.text, speech) }));
  if (cause?.property !== undefined && cause.record < record && cause.headline.text !== found.headline.text) {
    all.push({ record: cause.record, number: undefined, text: (speech) => speech.tell(cause.headline) });
    all.sort((one, other) => one.record - other.record);
  }
  const text = (speech: Speech): string => sentenceOf(found, speech) ?? kindOf(found, speech);
  return [...all, { record, number: steps.length + 1, text }];
}

/** The record that shows a step: after what a decision does at once, and before the next step. */
function momentOf({ record, number }: Step, next: Step | undefined, recording: Recording): number {
  if (next === undefined || number === undefined) return record;
  return Math.max(record, Math.min(next.record - 1, recording.recordAt(recording.timeOf(record))));
}

/** `current` is the position of the step that the views show; -1 before the first. */
export function stepList(
  steps: readonly Step[],
  { recording, current, go }: { recording: Recording; current: number; go: (record: number) => void },
  speech: Speech,
): TemplateResult {
  const { say } = speech;
  const { seed } = recording.run;
  const seconds = (record: number): string => (Math.floor(recording.timeOf(record)) / 1000).toFixed(3);
  return html`<section data-testid="own-story">
    <h3>${say('story')} <span class="muted">${seed === undefined ? nothing : say('seed', { seed })}</span></h3>
    <ol class="steps">
      ${steps.map(
        (step, at) => html`<li class=${at === current ? 'open' : ''}>
          <button aria-current=${at === current ? 'step' : 'false'} @click=${() => go(momentOf(step, steps[at + 1], recording))}>
            ${step.number === undefined ? html`<i class="broken" role="img" aria-label=${say('story.rule')}>✗</i>` : html`<i>${step.number}</i>`}
            <span class="name">${withCode(step.text(speech).replaceAll(/(?<=\d) (?=m?s\b)/g, '\u00a0'))}</span>
            <span class="muted when">${seconds(step.record)} s</span>
          </button>
        </li>`,
      )}
    </ol>
  </section>`;
}

/** The findings of all runs of a file, if there are several. */
export function findingList(
  runs: readonly JudgedRun[],
  current: StoryView,
  open: (run: JudgedRun, story: StoryView) => void,
  speech: Speech,
): TemplateResult | typeof nothing {
  const { say } = speech;
  const all = runs.flatMap((run) => run.stories.map((story) => ({ run, story })));
  if (all.length < 2) return nothing;
  return html`<section data-testid="own-findings">
    <h3>${say(runs.length === 1 ? 'story.all' : 'story.file')}</h3>
    <ul>
      ${all.map(
        ({ run, story }) => html`<li class=${story === current ? 'open' : ''}>
          <button aria-current=${story === current} @click=${() => open(run, story)}>
            <span class="name">${kindOf(story.found, speech)} <small class="muted">${story.found.at}</small></span>
            <span class="muted">${say(story.found.is_damage ? 'story.damage' : 'story.rule')}</span>
          </button>
        </li>`,
      )}
    </ul>
  </section>`;
}
