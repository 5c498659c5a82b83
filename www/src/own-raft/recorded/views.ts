/** The drawings of a recorded run at its current moment. Most are those of the laboratory. */
import { html, nothing, type TemplateResult } from 'lit';

import '../../cluster/ring.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import '../../diagrams/history.ts';
import type { KvraftHistory } from '../../diagrams/history.ts';
import { NOTHING } from '../../diagrams/time-plot.ts';
import type { ClusterView } from '../../engine/frame.ts';
import { timeText } from '../../i18n/translate.ts';
import '../../panels/logs.ts';
import type { PaneParts } from '../../ui/panes.ts';
import type { Signals } from '../../ui/view-events.ts';
import { sameOnCorrect } from '../finding/comparison.ts';
import { leadersText } from '../trace/correct-run.ts';
import './diagram.ts';
import type { KvraftRecordedDiagram } from './diagram.ts';
import { factsTable, inspector } from './facts.ts';
import { hasStrip, isOfService } from '../trace/groups.ts';
import './lines.ts';
import { logMarks } from '../finding/log-marks.ts';
import type { Screen } from '../trace/screen.ts';
import { shardStrip } from './shard-strip.ts';
import { stallPicture } from '../finding/stall.ts';

export function ring({ visit, shown, inspect }: Screen): TemplateResult {
  const { recording, explanation } = visit;
  const selected = ({ detail: { selection } }: CustomEvent<Signals['lab-select']>): void => {
    if (selection?.kind === 'server') inspect(selection.id + recording.run.first - 1);
    if (selection?.kind === 'message') visit.go(selection.message.id - 1);
  };
  const selection = shown.has('inspect') ? { kind: 'server', id: recording.idOf(visit.server) } : undefined;
  const culprit = visit.steps[visit.firstStep]?.server ?? explanation?.finding.server;
  const isAccused = explanation?.class === 'broken-promise' && culprit !== undefined && visit.firstStep <= visit.step;
  return html`<kvraft-ring class="yours" .acts=${false} .selection=${selection} .accused=${isAccused ? [`S${culprit}`] : []}
    .inspects=${shown.has('inspect') ? [] : ['server']} @lab-select=${selected}></kvraft-ring>`;
}

export function logs({ visit, speech }: Screen): TemplateResult {
  const { read, view, leader, partial } = visit.recording.logs(visit.record, speech);
  const { marks, notes } = logMarks(visit, speech);
  return html`<kvraft-logs class="yours" .read=${read} .view=${view} .leader=${leader} .partial=${partial} .marks=${marks} .notes=${notes}></kvraft-logs>`;
}

export const servicePicture = (screen: Screen): TemplateResult =>
  hasStrip(screen.visit.recording.run) ? shardStrip(screen) : html`<div class="picture">${ring(screen)}</div>`;

export function clusterPane(screen: Screen): PaneParts {
  const { visit, speech, view } = screen;
  const finding = visit.explanation?.finding;
  const isStalled =
    finding !== undefined &&
    (finding.waiting?.length ?? 0) + finding.cycle.length > 0 &&
    finding.record <= visit.record;
  const when = visit.isAtStep
    ? speech.say('cluster.step', { step: visit.step + 1 })
    : visit.recording.when(visit.record, speech);
  if (isOfService(visit.recording.run)) {
    const picture = isStalled
      ? stallPicture(finding, visit.recording.run, speech, screen.open)
      : servicePicture(screen);
    return { beside: html`<span class="about">${when}</span>`, view: picture };
  }
  return {
    beside: html`<span class="about" data-testid="own-yours">${when} · ${leadersText(view, speech)}</span>`,
    view: html`<div class="picture ${isStalled ? 'stalled' : ''}">
      ${isStalled ? stallPicture(finding, visit.recording.run, speech, screen.open) : ring(screen)}
      <div class="pane logs"><div class="head"><h2>${speech.t('tab.logs')}</h2></div>${logs(screen)}</div>
    </div>`,
  };
}

export function diagramPane(screen: Screen): PaneParts {
  const { visit, speech, theme } = screen;
  const { say } = speech;
  return {
    beside: html`<span class="about">${say('diagram.order')}</span>`,
    view: html`<div class="lanes">
      <kvraft-recorded-diagram .recording=${visit.recording} .order=${visit.order} .speech=${speech} .theme=${theme} .modest=${true}></kvraft-recorded-diagram>
      <div class="beside-lanes">
        ${factsTable(screen)}
        <p class="muted"><span class="unknown"></span> ${say('unknown')}</p>
      </div>
    </div>`,
  };
}

export function linesPane({ visit, speech, open, isMoving }: Screen): TemplateResult {
  return html`<kvraft-recorded-lines .recording=${visit.recording} .speech=${speech} .record=${visit.record} .explanation=${visit.explanation}
    .open=${open} .isMoving=${isMoving}></kvraft-recorded-lines>`;
}

export function inspectorPane(screen: Screen): TemplateResult {
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${screen.speech.say('tab.inspect')}>${inspector(screen)}</div>`;
}

export function besidePane(screen: Screen): TemplateResult | typeof nothing {
  const { visit, speech, correct } = screen;
  const { say } = speech;
  if (correct === undefined) return nothing;
  if (correct === null) return html`<p class="muted">${say('same.none')}</p>`;
  const view = correct.viewAt(visit.time, speech);
  const text =
    correct.until < visit.time ? say('correct.ended', { time: timeText(correct.until) }) : leadersText(view, speech);
  return html`<div class="beside">
    ${sameOnCorrect(correct, screen)}
    <div class="correct-cluster">
      <p data-testid="own-correct"><b>${say('correct')}</b> ${text}</p>
      <kvraft-ring class="correct" .acts=${false}></kvraft-ring>
    </div>
    <kvraft-logs .read=${correct.logsAt(visit.time)} .view=${view}></kvraft-logs>
  </div>`;
}

/** Gives the drawings what they take by a call, not by a property. Call it after each update. */
export function paintViews(root: ParentNode, { visit, view, correct, speech }: Screen): void {
  const { recording } = visit;
  const paint = (element: KvraftRing | null, cluster: ClusterView, time: number): void => {
    element?.arrive();
    element?.paint(cluster, time);
    void element?.updateComplete.then(() => (element.still = true));
  };
  paint(root.querySelector('kvraft-ring.yours'), view, view.now);
  const other = root.querySelector<KvraftRing>('kvraft-ring.correct');
  const correctView = other && correct?.viewAt(visit.time, speech);
  if (correctView) paint(other, correctView, correctView.now + 0.5);
  root
    .querySelector<KvraftRecordedDiagram>('kvraft-recorded-diagram')
    ?.showMoment(view, visit.explanation, visit.steps);
  const history = root.querySelector<KvraftHistory>('kvraft-history');
  if (history === null) return;
  const file = recording.history;
  history.show({ ...NOTHING, file, now: file.end, end: file.end, story: recording.run.name });
}
