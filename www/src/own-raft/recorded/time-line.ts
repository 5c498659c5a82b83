/** The time line of a recorded run, with a numbered mark for each step of the story, and its playback. */
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';

import { timeText } from '../../i18n/translate.ts';
import '../../panels/scrubber.ts';
import type { Screen } from '../trace/screen.ts';

/** Recorded ms per real ms, and the most real ms that one frame counts for. */
const SPEED = 0.25;
const FRAME_MAX = 100;
const ICONS = {
  back: 'M3 3h2v10H3zM13 3v10L6 8z',
  next: 'M11 3h2v10h-2zM3 3v10l7-5z',
  play: 'M4.5 2.5v11l9-5.5z',
  pause: 'M4 3h3v10H4zM9 3h3v10H9z',
};

/** The way in which an arrow key moves through the run; undefined if the key is meant for something else. */
export function wayOf(event: KeyboardEvent): 1 | -1 | undefined {
  const { key, altKey, ctrlKey, metaKey, shiftKey, defaultPrevented } = event;
  const [target] = event.composedPath();
  if (defaultPrevented || altKey || ctrlKey || metaKey || shiftKey || !(target instanceof Element)) return undefined;
  if (
    event.composedPath().some((each) => each instanceof Element && each.matches('dialog, [popover]')) ||
    target.matches('input, select, textarea') ||
    (target.matches('.scroll') && target.clientWidth < target.scrollWidth)
  )
    return undefined;
  return key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : undefined;
}

export class Player {
  #frame: number | undefined;

  get isPlaying(): boolean {
    return this.#frame !== undefined;
  }

  /** `advance` gets the recorded ms of each frame, and says whether to go on. It may pause, as any move does. */
  play(advance: (ms: number) => boolean, before?: number): void {
    this.#frame = requestAnimationFrame((now) => {
      this.#frame = undefined;
      if (advance(SPEED * Math.min(FRAME_MAX, now - (before ?? now)))) this.play(advance, now);
    });
  }

  pause(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#frame = undefined;
  }
}

export function timeLine({ visit, speech, end, isPlaying, togglePlay }: Screen): TemplateResult {
  const { recording, explanation, steps, step } = visit;
  const { say } = speech;
  const text = (time: number): string =>
    recording.run.clock === 'exact' ? timeText(time) : recording.when(recording.recordAt(time), speech);
  const button = (name: keyof typeof ICONS, label: string, act: () => void): TemplateResult =>
    html`<button class=${name === 'back' || name === 'next' ? 'plain' : 'primary play'} data-testid="own-${name}" aria-label=${label} title=${label} @click=${act}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[name]}></path></svg>
    </button>`;
  const by = explanation === undefined ? 'line' : 'step';
  const captions = () =>
    steps.map(({ record }) => ({ tick: Math.floor(recording.timeOf(record)), say: {}, part: undefined }));
  // Crowded numbers move aside, and would take the colour of another step's violation.
  const marks = () => visit.order.marks.filter(({ kind }) => kind !== 'violation' || explanation === undefined);
  const clock = html`<span data-testid="own-time">${text(visit.time)}</span>`;
  return html`<div class="transport">
    ${button('back', say(`go.back.${by}`), () => visit.move(-1))}
    ${button(isPlaying ? 'pause' : 'play', say(isPlaying ? 'go.pause' : 'go.play'), togglePlay)}
    ${button('next', say(`go.next.${by}`), () => visit.move(1))}
    <p class="clock">
      ${step < 0 ? html`<b>${clock}</b>` : html`<b data-testid="own-count">${say('story.count', { step: step + 1, steps: steps.length })}</b> ${clock}`}
    </p>
    <kvraft-scrubber .timeText=${text} .marks=${guard([recording, explanation], marks)} .cause=${explanation?.class === 'broken-promise' ? visit.firstStep : undefined}
      .captions=${guard([steps], captions)} .caption=${step}
      .end=${end} .until=${end} .disabled=${false}></kvraft-scrubber>
  </div>`;
}
