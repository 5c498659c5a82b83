/** A simulated run in the frame. */
import { html, nothing, type TemplateResult } from 'lit';
import { actionBar } from '../../cluster/action-bar.ts';
import { ringKey } from '../../cluster/ring-key.ts';
import type { Translate } from '../../i18n/translate.ts';
import type { Step } from '../../run/step.ts';
import type { Lab } from '../../simulation/lab.ts';
import { frame, type Places, type Scene } from '../../ui/frame.ts';
import type { PaneParts } from '../../ui/panes.ts';
import type { Panel } from '../../ui/tabs.ts';
import type { PageState } from '../page-state.ts';
import type { CalmScreen } from './screen.ts';
import { isPossible, repair } from '../../player/steps.ts';

/** The parts that the page gives to the layout. */
export interface Contents {
  readonly panels: Readonly<Record<Panel, PaneParts>>;
  readonly cluster: unknown;
  /** The notice that the reader is viewing the past. */
  readonly past: unknown;
  readonly time: unknown;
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

export function calmLayout(
  page: PageState,
  lab: Lab,
  screen: CalmScreen,
  contents: Contents,
  t: Translate,
): TemplateResult {
  const { choices, director, shown } = screen;
  const isScripted = lab.story !== undefined && page.guide === undefined;
  return frame<Panel>(
    {
      shown,
      places: PLACES,
      name: (panel) => t(`tab.${panel}`),
      parts: (panel) => contents.panels[panel],
      servers: lab.start.servers,
      isWide: page.wide && shown.stage !== 'logs',
      headline: html`<kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${isScripted} .act=${screen.act}></kvraft-headline>`,
      hasSwitchMenu: true,
      before: contents.guide,
      scene: scene(lab, screen, contents, t),
      after: contents.caption,
      transport: html`<div class="transport"><kvraft-transport ?brief=${!choices.has('controls')} .pace=${director.isPaced ? t('calm.auto') : undefined}>${contents.time}</kvraft-transport></div>`,
    },
    t,
  );
}

/** The cluster, with what the reader can do to it. */
function scene(lab: Lab, screen: CalmScreen, contents: Contents, t: Translate): Scene {
  const isOff = (step: Step): boolean =>
    lab.load.kind !== 'ready' || !isPossible(step, lab.view) || !screen.allows(step);
  // A double click is one action.
  const press = (step: Step) => (event: MouseEvent) => event.detail < 2 && screen.act(step);
  const isWhole = repair(lab.view) === undefined && lab.loss === 0;
  const bar = { pending: screen.director.pending, isLossy: 0 < lab.loss, isOff, act: screen.act };
  // The form writes.
  const has = (step: Step): boolean => screen.allows(step) && step !== 'write';
  return {
    picture: html`${contents.cluster} ${screen.store.keyChoice()}
      <div class="corner end">
        <button class="plain" data-testid="act-work" aria-pressed=${lab.isWorking} ?hidden=${isOff('work')} @click=${press('work')}>
          ${t('step.work')}
        </button>
        <button data-testid="act-repair" ?hidden=${isWhole || isOff('repair')} @click=${press('repair')}>${t('step.repair')}</button>
      </div>`,
    past: contents.past,
    legend: screen.choices.has('signs') ? ringKey(t) : nothing,
    form: screen.store.form(),
    actions: actionBar({ ...bar, has }, t),
  };
}
