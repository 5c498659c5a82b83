/** The top of the calm screen: four places, the search, and two menus. */
import { html, type TemplateResult } from 'lit';
import type { Translate } from '../../i18n/translate.ts';
import { FIND, preferences, sizeAndSeed, type HeaderActions, type HeaderState } from '../header.ts';
import type { CalmScreen } from './screen.ts';
import { calmTexts } from './texts.ts';

export interface BarState extends HeaderState {
  readonly names: boolean;
  readonly isExpert: boolean;
}

export function topBar(state: BarState, screen: CalmScreen, act: HeaderActions, t: Translate): TemplateResult {
  const say = calmTexts(t);
  const { choices, director, diagrams } = screen;
  const opens = (sheet: string, text: string, look = ''): TemplateResult =>
    html`<button class="plain ${look}" popovertarget=${sheet}>${text}</button>`;
  const runs = (id: 'own-raft' | 'help') => (event: Event) => {
    (event.target as Element).closest<HTMLElement>('[popover]')?.hidePopover();
    act.run(id);
  };
  const places = (look: string): TemplateResult =>
    html`${opens('stories', t('story.label'), look)} ${opens('museum', t('museum.label'), look)}
      <button class="plain ${look}" @click=${runs('own-raft')}>${t('header.own')}</button>`;
  const option = (text: string, isOn: boolean, toggle: () => unknown): TemplateResult =>
    html`<label><input type="checkbox" .checked=${isOn} @change=${toggle} />${text}</label>`;
  return html`<header class="bar">
    <h1>${t('title')}</h1>
    ${opens('learn', t('learn.label'))} ${places('roomy')}
    <button class="seek" data-testid="palette-button" aria-label=${say('calm.search')} aria-haspopup="dialog"
      aria-keyshortcuts="Control+K Meta+K" @click=${() => act.run('palette')}>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${FIND}></path></svg><span>${say('calm.search')}</span>
    </button>
    ${opens('share', t('share.label'), 'roomy')}
    <button class="plain" data-testid="view" popovertarget="view-menu">${say('view.label')}</button>
    <div class="choices" id="view-menu" popover role="group" aria-label=${say('view.label')}>
      ${option(say('view.names'), state.names, () => act.run('names'))}
      ${(['signs', 'details', 'controls', 'console'] as const).map((each) => option(say(`view.${each}`), choices.has(each), () => choices.set(each)))}
      ${option(say('view.pace'), director.isPaced, director.togglePace)}
      ${option(say('view.expert'), state.isExpert, () => act.run('level'))}
      <hr />
      ${option(say('view.fold'), choices.has('fold'), diagrams.toggleFold)}
      <button class="plain" popovertarget="view-menu" popovertargetaction="hide" @click=${diagrams.showLanes}>${say('view.lanes')}</button>
      <hr />
      <button class="plain" @click=${screen.togglePanels}>${say('view.panels')}</button>
    </div>
    <button class="plain" data-testid="more" popovertarget="more-menu">${say('calm.more')}</button>
    <div class="choices" id="more-menu" popover role="group" aria-label=${say('calm.more')}>
      ${places('narrow')} ${opens('share', t('share.label'), 'narrow')}
      ${opens('settings', t('settings.label'))} ${opens('statistics', t('events.statistics'))} ${opens('explorer', say('calm.hunt'))}
      <button class="plain" @click=${runs('help')}>${t('header.help')}</button>
      <hr />
      <div class="row">${sizeAndSeed(state, act, t)}</div>
      <hr />
      <div class="row">${preferences(state, act, t)}</div>
    </div>
  </header>`;
}

/** The way back from all panels. Their header has room only for an icon. */
export function calmButton(screen: CalmScreen, t: Translate): TemplateResult {
  const label = calmTexts(t)('view.calm');
  return html`<button class="to-calm" data-testid="view" aria-label=${label} title=${label} @click=${screen.togglePanels}>
    <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d="M1.5 6H6V1.5M14.5 6H10V1.5M1.5 10H6v4.5M14.5 10H10v4.5"></path></svg>
    <span>${label}</span>
  </button>`;
}
