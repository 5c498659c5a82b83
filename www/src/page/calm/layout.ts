/** The screen below its header: the headline, the cluster with its actions, the panels, and the time line. */
import { html, nothing, type TemplateResult } from 'lit';
import { actionBar } from '../../cluster/action-bar.ts';
import { ringKey } from '../../cluster/ring-key.ts';
import type { Translate } from '../../i18n/translate.ts';
import type { Lab } from '../../simulation/lab.ts';
import { pane, switchBar, tabBar, type PaneParts, type PaneTexts } from '../../ui/panes.ts';
import { PANELS, type Panel } from '../../ui/tabs.ts';
import type { PageState } from '../page-state.ts';
import type { CalmScreen } from './screen.ts';
import { repair } from './situation.ts';
import { areWorking, isPossible } from '../../cluster/steps.ts';
import { calmTexts, type Step } from '../../i18n/calm-texts.ts';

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

export function calmLayout(
  page: PageState,
  lab: Lab,
  screen: CalmScreen,
  contents: Contents,
  t: Translate,
): TemplateResult {
  const { choices, director, shown } = screen;
  const texts: PaneTexts<Panel> = {
    all: t('tab.label'),
    name: (panel) => t(`tab.${panel}`),
    close: (panel) => calmTexts(t)('calm.close', { panel }),
  };
  const panes = (...panels: readonly Panel[]): unknown =>
    panels.map((panel) => pane(panel, contents.panels[panel], shown, texts));
  const isScripted = lab.story !== undefined && page.guide === undefined;
  const isWide = page.wide && shown.stage !== 'logs';
  const { hasStore } = shown;
  const tabs = PANELS.filter((panel) => hasStore || panel !== 'stores');
  const look = `${shown.isTabbed ? 'tabbed' : 'switched'} ${hasStore ? '' : 'storeless'} ${isWide ? 'wide' : ''}`;
  return html`<main class=${look} .style=${`--servers: ${lab.start.servers}`}>
    <kvraft-headline role="region" aria-label=${t('narrator.label')} ?scripted=${isScripted} .t=${t} .act=${screen.act}></kvraft-headline>
    <div class="work">
      ${shown.isTabbed ? nothing : contents.past} ${contents.guide}
      <div class="middle">
        <div class="upper">
          ${scene(lab, screen, contents, t)}
          <div class="aside">${shown.isTabbed ? [screen.store.form(t), tabBar(tabs, shown, texts)] : nothing} ${panes('stores', 'logs', 'so-far')}</div>
        </div>
        <div class="dock">${panes('space-time', 'history', 'events')}</div>
      </div>
      <div class="side">${panes('inspect', 'judges', 'console')}</div>
    </div>
    ${contents.caption}
    <section class="time" aria-label=${t('transport.label')}>
      <div class="transport"><kvraft-transport ?brief=${!choices.has('controls')} .pace=${director.isPaced ? calmTexts(t)('calm.auto') : undefined} .t=${t}>${contents.time}</kvraft-transport></div>
      ${shown.isTabbed ? nothing : switchBar<Panel>(shown, texts)}
    </section>
  </main>`;
}

/** The cluster, with what the reader can do to it. */
function scene(lab: Lab, screen: CalmScreen, contents: Contents, t: Translate): TemplateResult {
  const say = calmTexts(t);
  const isOff = (step: Step): boolean => lab.load.kind !== 'ready' || !isPossible(step, lab) || !screen.allows(step);
  // A double click is one action.
  const press = (step: Step) => (event: MouseEvent) => event.detail < 2 && screen.act(step);
  const isWhole = repair(lab.view) === undefined && lab.loss === 0;
  const bar = { pending: screen.director.pending, isLossy: 0 < lab.loss, isOff, act: screen.act };
  const has = (step: Step): boolean => screen.allows(step) && (step !== 'write' || screen.shown.hasStore);
  return html`<section class="scene" id="cluster" aria-label=${t('ring.label')}>
    <h2 class="hidden-text">${t('ring.label')}</h2>
    <div class="picture">
      ${contents.cluster} ${screen.shown.isTabbed ? contents.past : nothing}
      ${screen.store.keyChoice(t)}
      <div class="corner end">
        <button class="plain" data-testid="act-work" aria-pressed=${areWorking(lab.engine?.recording() ?? '')} ?hidden=${isOff('work')} @click=${press('work')}>
          ${say('step.work')}
        </button>
        <button data-testid="act-repair" ?hidden=${isWhole || isOff('repair')} @click=${press('repair')}>${say('step.repair')}</button>
      </div>
    </div>
    ${screen.choices.has('signs') ? ringKey(t) : nothing}
    ${screen.shown.isTabbed ? nothing : screen.store.form(t)}
    ${actionBar({ ...bar, has }, t)}
  </section>`;
}
