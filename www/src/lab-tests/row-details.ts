/** What the table says about a row of our servers, below its sentence. */
import { html, nothing, type TemplateResult } from 'lit';

import type { LabResult } from '../engine/course.ts';
import { museum as english } from '../i18n/en/museum.ts';
import { texts } from '../i18n/texts.ts';
import type { Translate } from '../i18n/translate.ts';
import { museum as chinese } from '../i18n/zh-cn/museum.ts';
import { breachText, promiseName } from '../narration/violation-text.ts';
import type { BugId } from '../simulation/bug-groups.ts';
import { complaintText } from './complaint.ts';
import { sayIn } from './texts.ts';

const museumIn = texts(english, chinese);

export function rowDetails(result: LabResult, bugs: readonly BugId[], t: Translate): TemplateResult {
  const [say, museum] = [sayIn(t), museumIn(t)];
  const { complaint, violation, verdict } = result;
  const why = (bug: BugId): TemplateResult => html`<p>${museum(`bug.${bug}`)}</p>`;
  return html`
    ${complaint && html`<p class="part">${say(result.calls === undefined ? 'tester.earlier' : 'tester')}</p>${complaintText(complaint, t.language)}`}
    ${violation && html`<p class="part">${say(complaint ? 'checker' : 'checker.unseen')}</p><p data-testid="violation"><i>${promiseName(violation.judge, t)}</i> · ${breachText(violation, t)}</p>`}
    ${bugs.length === 0 ? nothing : html`<p class="part">${say(verdict === 'passed' ? 'the-bug' : 'why')}</p>${bugs.map(why)}`}
  `;
}
