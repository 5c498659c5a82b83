/** The strip above the run of a test: what the tester and the checkers say, and the way back to the table. */
import { css, html, nothing, type TemplateResult } from 'lit';

import type { LabCall, LabResult } from '../engine/course.ts';
import { timeText, type Translate } from '../i18n/translate.ts';
import { breachText } from '../narration/violation-text.ts';
import { complaintText } from './complaint.ts';
import { sayIn } from './texts.ts';

export interface StripActions {
  readonly back: () => void;
  readonly go: (tick: number, violation?: LabResult['violation']) => void;
  readonly follow: (call: LabCall) => void;
}

/** `result` is undefined once the reader has changed the run. `bugs` are names. */
export function runStrip(
  result: LabResult | undefined,
  bugs: readonly string[],
  act: StripActions,
  t: Translate,
): TemplateResult {
  const say = sayIn(t);
  const { complaint, violation, violated_call: violatedCall } = result ?? {};
  const line = (name: string, label: string, text: unknown, go: () => void, call?: LabCall): TemplateResult =>
    html`<div class="said" role="group" aria-label=${label}>
      <b>${label}</b>
      <div>${text}</div>
      <span>
        <button class="plain" data-testid="go-${name}" @click=${go}>${say('go')}</button>
        ${call && html`<button class="plain" data-testid="follow-${name}" @click=${() => act.follow(call)}>${say('follow')}</button>`}
      </span>
    </div>`;
  return html`<section class="test-strip" data-testid="test-strip" aria-label=${say('title')}>
    <div class="back">
      <button data-testid="all-tests" @click=${act.back}>← ${say('to-table')}</button>
      ${bugs.length === 0 ? nothing : html`<small>${say('run.bugs', { bugs: bugs.join(t('list.comma')) })}</small>`}
    </div>
    <div class="says">
      ${complaint ? line('complaint', say('run.tester'), complaintText(complaint, t.language), () => act.go(complaint.tick), complaint.call) : html`<p>${say(result ? 'run.passed' : 'run.changed')}</p>`}
      ${violation && line('violation', say('run.checker', { time: timeText(violation.tick) }), breachText(violation, t), () => act.go(violation.tick, violation), violatedCall)}
    </div>
  </section>`;
}

export const runStripStyles = css`
  .test-strip {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-4);
    padding: var(--gap-1) var(--gap-2);
    border: 1px solid var(--faint);
    border-radius: var(--round-3);
    background: var(--tint);
    overflow-wrap: anywhere;
  }
  .test-strip .back {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
    max-width: 22rem;
  }
  .test-strip .says {
    flex: 1 1 30rem;
    min-width: 0;
  }
  .test-strip .said {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-2);
  }
  .test-strip .said > div {
    flex: 1 1 14rem;
    min-width: 0;
  }
  .test-strip .said button {
    min-height: var(--target-row);
    padding-inline: var(--gap-1);
    color: var(--ink);
    text-decoration: underline;
  }
`;
