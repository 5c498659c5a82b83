/** A recorded run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

import type { ExplanationView } from '../../engine/evidence.ts';
import { frame } from '../../ui/frame.ts';
import type { PaneParts } from '../../ui/panes.ts';
import '../failed-test/account.ts';
import { findingList, judgeList, reportsOf } from '../finding/finding-list.ts';
import { isOfService } from '../trace/groups.ts';
import { placesOf, type Panel } from '../trace/panels.ts';
import '../failed-test/run-overview.ts';
import type { Screen } from '../trace/screen.ts';
import { sourcePane } from '../source/source-pane.ts';
import { currentStep, storyList } from '../finding/story.ts';
import { besidePane, clusterPane, diagramPane, inspectorPane, linesPane, logs, ring, servicePicture } from './views.ts';

/** The parts that the result gives to the screen. */
export interface Contents {
  readonly verdict: unknown;
  /** The list of tests, and the number of runs in it that fail or break a promise. */
  readonly tests: () => unknown;
  readonly failed: number;
  /** What the finding means for the test; the next command, and the ways to send the run. */
  readonly remarks: unknown;
  readonly actions: unknown;
}

export function screenLayout(screen: Screen, contents: Contents): TemplateResult {
  const { visit, shown, speech, found } = screen;
  const { say, t } = speech;
  const { explanation, account, recording } = visit;
  const counted: Partial<Record<Panel, string | false>> = {
    findings: say('tab.findings', { count: reportsOf(found).length + Number(recording.hasAccount) }),
    tests: contents.failed > 1 && say('tab.tests.failed', { count: contents.failed }),
  };
  const parts = (panel: Panel): PaneParts => {
    const { view, beside } = partsOf(panel, screen, contents);
    // The list of tests leads to other runs, and must keep the focus. The other views belong to one run.
    return { view: keyed(panel === 'tests' || recording, view), beside };
  };
  if (recording.run.records + recording.run.calls === 0 && account === undefined) {
    return html`${contents.verdict}
      <p>${say('run.empty')}</p>
      <div class="panel list">${contents.tests()}</div>
      <div class="foot">${contents.actions}</div>`;
  }
  return frame<Panel>(
    {
      shown,
      places: placesOf(shown),
      name: (panel) => counted[panel] || say(`tab.${panel}`),
      parts,
      servers: recording.run.servers,
      headline: contents.verdict,
      before: explanation && currentStep(explanation, screen),
      after: account === undefined ? html`<div class="foot">${contents.remarks} ${contents.actions}</div>` : nothing,
      transport: screen.transport,
    },
    t,
  );
}

/** The source takes the place of the cluster and the logs while the reader has asked for it. */
function accountPane(screen: Screen, actions: unknown): TemplateResult {
  const { visit, speech, seek, open, choose } = screen;
  const { recording, account, asked } = visit;
  const { explanations } = recording.report;
  const close = (event: Event): void => {
    visit.closeSource();
    ((event.target as Element).getRootNode() as ShadowRoot).querySelector('h2')?.focus({ preventScroll: true });
  };
  const picture = (): TemplateResult =>
    isOfService(recording.run)
      ? html`<div slot="source">${servicePicture(screen)}</div>`
      : html`<div slot="cluster">${ring(screen)}</div><div slot="logs">${logs(screen)}</div>`;
  const closer = html`<button class="plain" data-testid="own-close-source" @click=${close}>${speech.say('source.close')}</button>`;
  return html`<kvraft-account .recording=${recording} .account=${account} .speech=${speech} .time=${visit.time} .seek=${seek} .open=${open}
    .separate=${explanations} .choose=${(one: ExplanationView) => choose(recording.run, explanations.indexOf(one))}>
    ${asked === undefined ? picture() : html`<div slot="source">${sourcePane(screen, closer)}</div>`}
    <div slot="actions">${actions}</div>
  </kvraft-account>`;
}

function partsOf(panel: Panel, screen: Screen, contents: Contents): PaneParts {
  const { visit, speech, theme } = screen;
  const { explanation, recording } = visit;
  switch (panel) {
    case 'account':
      return { view: accountPane(screen, contents.actions) };
    case 'story':
      return { view: explanation && storyList(explanation, screen) };
    case 'cluster':
      return clusterPane(screen);
    case 'source':
      return { view: sourcePane(screen) };
    case 'findings':
      return { view: findingList(screen) };
    case 'tests':
      return { view: html`<div class="list scroll">${contents.tests()}</div>` };
    case 'judges':
      return { view: judgeList(screen) };
    case 'inspect':
      return { view: inspectorPane(screen) };
    case 'whole':
      return {
        view: html`<kvraft-run-overview .recording=${recording} .speech=${speech} .time=${visit.time} .seek=${screen.seek}></kvraft-run-overview>`,
      };
    case 'space-time':
      return diagramPane(screen);
    case 'history':
      return {
        view: html`<kvraft-history .theme=${theme} .modest=${true}></kvraft-history>`,
      };
    case 'lines':
      return { view: linesPane(screen) };
    case 'beside':
      return { view: besidePane(screen) };
    default:
      return panel satisfies never;
  }
}
