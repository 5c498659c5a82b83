/** What the tester says about a failed test. */
import { css, html, type TemplateResult } from 'lit';

import type { LabComplaint } from '../engine/course.ts';
import type { Language } from '../i18n/language.ts';
import { COURSE_FAILURES } from '../i18n/course-failures.ts';
import { teller } from '../i18n/teller.ts';
import { withCode } from '../ui/with-code.ts';
import { sayIn } from './texts.ts';

const inChinese = teller({ sentences: COURSE_FAILURES, words: {}, comma: '、', or: '或', inLine: '' });

/** Two values that differ stand one above the other, with the difference marked. */
export function complaintText(complaint: LabComplaint, language: Language): TemplateResult {
  const { mismatch, call, text } = complaint;
  if (mismatch === undefined || call === undefined)
    return html`<p data-testid="complaint">${withCode((language === 'en' ? undefined : inChinese(complaint)) ?? text)}</p>`;
  const say = sayIn({ language });
  const { before, found, expected, after } = mismatch;
  const value = (part: string): TemplateResult =>
    before + part + after === ''
      ? html`<dd class="muted">${say('nothing')}</dd>`
      : html`<dd class="mono">${before}${part && html`<mark>${part}</mark>`}${after}</dd>`;
  return html`<dl class="mismatch" data-testid="complaint">
    <dt>${say('read', { client: call.client })}</dt>${value(found)}
    <dt>${say('expected')}</dt>${value(expected)}
  </dl>`;
}

export const complaintStyles = css`
  .mismatch {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: baseline;
    gap: 0 var(--gap-3);
  }
  .mismatch dt {
    color: var(--muted);
    white-space: nowrap;
  }
  .mismatch dd {
    min-width: 0;
    font-size: 0.9em;
    word-break: break-all;
  }
  .mismatch mark {
    display: inline-block;
    background: color-mix(in srgb, var(--broken) 14%, transparent);
    color: inherit;
    font-weight: 700;
    box-shadow: inset 0 -2px var(--broken);
  }
`;
