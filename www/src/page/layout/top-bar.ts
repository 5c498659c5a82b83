/** The top of the screen: three places, the search, and two menus. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../../i18n/translate.ts';
import { switchBar } from '../../ui/panes.ts';
import { FIND, languageButton, preferences, type HeaderActions, type HeaderState } from '../header.ts';
import type { PageLayout, StepsTitle } from './page-layout.ts';
import { titleOfPagePanel, type PagePanel } from '../../screen/panels.ts';

export interface BarState extends HeaderState {
  readonly names: boolean;
  readonly isExpert: boolean;
  readonly place: 'own-raft' | 'build' | undefined;
  /** The way back from the reader's own Raft, while that is shown. Then the choices for the simulation are hidden. */
  readonly leave: (() => void) | undefined;
}

const HOUSE = 'M8 1.5l7 6.5h-2v6H9.5v-4h-3v4H3V8H1z';

const opens = (sheet: string, text: string, look = ''): TemplateResult =>
  html`<button class="plain ${look}" popovertarget=${sheet}>${text}</button>`;

function searchButton(text: string, act: HeaderActions): TemplateResult {
  return html`<button class="seek" data-testid="palette-button" aria-label=${text} aria-haspopup="dialog"
    aria-keyshortcuts="Control+K Meta+K" @click=${() => act.run('palette')}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${FIND}></path></svg><span>${text}</span>
  </button>`;
}

/** The top of a lesson, a slide and a followed call. The product's name leads `home`, to the reader's own run. */
export function stepsBar({ title, place }: StepsTitle, home: () => void, act: HeaderActions, t: Translate): TemplateResult {
  return html`<header class="bar of-steps">
    <button class="plain home" data-testid="home" aria-label=${t('title')} title=${t('calm.leave')} @click=${home}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${HOUSE}></path></svg><span>${t('title')}</span>
    </button>
    ${opens('learn', t('learn.label'))}
    <h1>${title}</h1>
    ${place && html`<span class="roomy muted" data-testid="lesson-place">${place}</span>`}
    ${searchButton(t('calm.find'), act)} ${opens('share', t('share.label'))} ${languageButton(act, t)}
  </header>`;
}

export function topBar(state: BarState, layout: PageLayout, act: HeaderActions, t: Translate): TemplateResult {
  const { choices, shown } = layout;
  const { playback } = layout.screen.run;
  const { leave } = state;
  const runs = (id: 'own-raft' | 'build' | 'figure' | 'help') => (event: Event) => {
    (event.target as Element).closest<HTMLElement>('[popover]')?.hidePopover();
    act.run(id);
  };
  const places = (look: string): TemplateResult =>
    html`<button class="plain ${look}" data-testid="build" aria-current=${state.place === 'build' ? 'page' : nothing} @click=${runs('build')}>${t('header.build')}</button>
      <button class="plain own ${look}" aria-current=${state.place === 'own-raft' ? 'page' : nothing} @click=${runs('own-raft')}>${t('header.own')}</button>`;
  const option = (text: string, isOn: boolean, toggle: () => unknown): TemplateResult =>
    html`<label><input type="checkbox" .checked=${isOn} @change=${toggle} />${text}</label>`;
  // On a phone, the tabs may be below the window.
  const toTab = (panel: PagePanel): TemplateResult =>
    html`<button popovertarget="view-menu" popovertargetaction="hide" @click=${() => shown.open(panel)}>${t(titleOfPagePanel(panel))}</button>`;
  return html`<header class="bar">
    <h1>${leave ? html`<button class="plain" data-testid="own-leave" title=${t('calm.leave')} @click=${leave}>${t('title')}</button>` : t('title')}</h1>
    ${opens('learn', t('learn.label'))} ${places('roomy')}
    ${searchButton(t(leave ? 'calm.find' : 'calm.search'), act)}
    ${leave ? nothing : opens('share', t('share.label'), 'roomy')}
    <button class="plain roomy" @click=${runs('help')}>${t('header.help')}</button>
    <button class="plain" data-testid="view" ?hidden=${leave !== undefined} popovertarget="view-menu">${t('view.label')}</button>
    <div class="choices" id="view-menu" popover role="group" aria-label=${t('view.label')}>
      ${shown.isTabbed ? html`<div class="switches">${shown.switches.map(toTab)}</div><hr />` : html`${switchBar(shown, { all: t('tab.label'), name: (panel) => t(titleOfPagePanel(panel)) })}
        ${option(t('view.panels'), choices.hasAllPanels, choices.toggleAllPanels)}<hr />`}
      ${option(t('view.names'), state.names, () => act.run('names'))}
      ${(['signs', 'controls'] as const).map((each) => option(t(`view.${each}`), choices.has(each), () => choices.set(each)))}
      ${option(t('view.pace'), playback.isPaced, playback.togglePace)}
      ${option(t('view.expert'), state.isExpert, () => act.run('level'))}
    </div>
    <button class="plain" data-testid="more" popovertarget="more-menu">${t('calm.more')}</button>
    <div class="choices" id="more-menu" popover role="group" aria-label=${t('calm.more')}>
      ${places('narrow')}
      ${leave ? nothing : html`<button class="plain" @click=${runs('figure')}>${t('calm.figure')}</button>`}
      ${
        leave
          ? html`<button class="plain" popovertarget="more-menu" @click=${leave}>${t('calm.leave')}</button>`
          : [opens('share', t('share.label'), 'narrow'), opens('election', t('calm.election')), opens('settings', t('settings.label')), opens('statistics', t('events.statistics')), opens('explorer', t('calm.hunt'))]
      }
      ${act.saveOffline && html`<button class="plain" popovertarget="more-menu" @click=${act.saveOffline}>${t('calm.offline')}</button>`}
      <button class="plain narrow" @click=${runs('help')}>${t('header.help')}</button>
      <hr />
      <div class="row">${preferences(state, act, t)}</div>
    </div>
  </header>`;
}
