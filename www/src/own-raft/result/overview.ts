/** A file in which nothing is broken: what that is worth. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DiagnosisView, JudgedRun } from '../../engine/evidence.ts';
import { grouped } from '../../i18n/translate.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { groups, standing, totals } from '../trace/summary.ts';
import { sign, whyUntold } from '../finding/test-list.ts';
import { testName } from '../finding/verdict.ts';

export function overview(runs: readonly JudgedRun[], open: (run: JudgedRun, note: DiagnosisView) => void, speech: Speech): TemplateResult {
  const { say, judge, tell, t } = speech;
  const promises = totals(runs);
  const notes = groups(runs.flatMap((run) => run.findings.map((note) => ({ run, note }))), ({ note }) => note.headline.code);
  const panel = (title: string, look: string, rows: readonly TemplateResult[]): TemplateResult | typeof nothing =>
    rows.length === 0 ? nothing : html`<section class="panel"><h3>${title}</h3><ul class=${look}>${rows}</ul></section>`;
  const untold = groups(standing(promises, 'untold'), ({ why }) => why?.code).map(
    (same) => html`<li>
      <span class="unknown"></span><b>${same.map(({ property }) => judge(property)).join(t('list.comma'))}</b>
      <span class="name">${whyUntold(same[0], speech)}</span>
    </li>`,
  );
  const held = standing(promises, 'holds').map(
    ({ property, count }) => html`<li>${sign('holds', speech)}<span class="name">${judge(property)}</span><span class="muted">${say('checks', { count: grouped(count) })}</span></li>`,
  );
  const noted = notes.map(
    ([{ run, note }]) => html`<li>
      <span class="name">${withCode(tell(note.headline))}</span>
      <button class="link" @click=${() => open(run, note)}>${testName(run, speech)}</button>
    </li>`,
  );
  return html`<div class="overview" data-testid="own-overview">
    ${panel(say('notes'), '', noted)} ${panel(say('overview.untold'), '', untold)} ${panel(say('overview.holds'), 'pairs', held)}
    <p class="muted">${say('promises.fewer', { count: promises.length })}</p>
  </div>`;
}
