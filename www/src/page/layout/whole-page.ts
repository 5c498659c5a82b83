/** A simulated run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { ringKey } from '../../cluster/ring-key.ts';
import { keyChoice, cornerButtons, pastNotice, storeForm, branchButton, actionBar } from '../../screen/templates.ts';
import { frame, type Places } from '../../ui/frame.ts';
import type { PaneParts } from '../../ui/panes.ts';
import type { Panel } from '../../ui/tabs.ts';
import type { PageState } from '../page-state.ts';
import type { PageLayout } from './page-layout.ts';

/** The parts that the page gives to the layout. */
export interface Contents {
  readonly panels: Readonly<Record<Panel, PaneParts>>;
  readonly cluster: unknown;
  /** The caption of a printed figure. */
  readonly caption: unknown;
  /** The panel of a challenge. */
  readonly guide: unknown;
}

const PLACES: Places<Panel> = {
  pair: ['stores', 'logs'],
  aside: ['so-far'],
  dock: ['space-time', 'history', 'events'],
  side: ['inspect', 'judges', 'console'],
};

export function wholePage(
  page: PageState,
  { screen, choices, shown, act }: PageLayout,
  contents: Contents,
): TemplateResult {
  const { run, player } = screen;
  const { t } = run;
  const isScripted = run.story !== undefined && page.guide === undefined;
  return frame<Panel>(
    {
      shown,
      places: PLACES,
      name: (panel) => t(`tab.${panel}`),
      parts: (panel) => contents.panels[panel],
      servers: run.start.servers,
      isWide: page.wide && shown.stage !== 'logs',
      headline: html`<kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${isScripted} .act=${act}></kvraft-headline>`,
      hasSwitchMenu: true,
      before: contents.guide,
      scene: {
        picture: [contents.cluster, keyChoice(player), cornerButtons(player, true)],
        past: pastNotice(player),
        legend: choices.has('signs') ? ringKey(t) : nothing,
        form: storeForm(player, () => run.callToFollow()),
        // The form writes.
        actions: actionBar(player, (step) => step !== 'write'),
      },
      after: contents.caption,
      transport: html`<div class="transport">${screen.transport(choices.has('controls') ? undefined : ['play'], branchButton(run))}</div>`,
    },
    t,
  );
}
