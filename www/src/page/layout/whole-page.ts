/** A simulated run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { ringKey } from '../../cluster/ring-key.ts';
import { cornerButtons, pastNotice, storeForm, branchButton, actionBar, serverRows } from '../../screen/templates.ts';
import { frame, type Places } from '../../ui/frame.ts';
import type { PaneParts } from '../../ui/panes.ts';
import { pagePanelsAt, titleOfPagePanel, type PagePanel } from '../../screen/panels.ts';
import type { PageState } from '../page-state.ts';
import type { PageLayout } from './page-layout.ts';

/** The parts that the page gives to the layout. */
export interface Contents {
  readonly panels: Readonly<Record<PagePanel, PaneParts>>;
  readonly cluster: unknown;
  /** The caption of a printed figure. */
  readonly caption: unknown;
  /** The panel of a challenge. */
  readonly guide: unknown;
}

const PLACES: Places<PagePanel> = {
  aside: pagePanelsAt('aside'),
  dock: pagePanelsAt('dock'),
  side: pagePanelsAt('side'),
};

export function wholePage(
  page: PageState,
  { screen, choices, shown, act }: PageLayout,
  contents: Contents,
): TemplateResult {
  const { run, player } = screen;
  const { t } = run;
  const isScripted = run.story !== undefined && page.guide === undefined;
  return frame<PagePanel>(
    {
      shown,
      places: PLACES,
      name: (panel) => t(titleOfPagePanel(panel)),
      parts: (panel) => contents.panels[panel],
      servers: run.view.servers.length || run.start.servers,
      isWide: page.wide && shown.stage !== 'logs',
      headline: html`<kvraft-headline yields role="region" aria-label=${t('narrator.label')} ?scripted=${isScripted} .act=${act}></kvraft-headline>`,
      hasSwitchMenu: true,
      isStoreless: run.clients === 0,
      before: contents.guide,
      scene: {
        picture: [contents.cluster, shown.isTabbed ? nothing : cornerButtons(player, true)],
        past: pastNotice(player),
        legend: choices.has('signs') ? ringKey(t) : nothing,
        form: storeForm(player, run),
        // The form writes.
        actions: actionBar(player, (step) => step !== 'write', shown.isTabbed),
      },
      after: contents.caption,
      transport: html`<div class="transport">${screen.transport(choices.has('controls') ? undefined : ['play'], branchButton(run))}</div>`,
    },
    t,
  );
}

/** The same rows alone, with the stations of the followed call in place of the time line. */
export function followedCall({ screen, follower, act }: PageLayout): TemplateResult {
  const { run, player } = screen;
  return html`<div class="frame following" data-testid="following">
    <kvraft-headline bare role="region" aria-label=${run.t('narrator.label')}></kvraft-headline>
    ${follower.rows?.labWords(true)} ${serverRows(player, { parts: ['server'], opens: true, plain: true })}
    ${follower.rows?.stepper(true, { experiment: follower.experiment, learn: () => act('course') })}
  </div>`;
}
