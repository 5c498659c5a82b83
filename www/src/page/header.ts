/** The top of the page: language, theme, and notices. */
import { html, nothing, type TemplateResult } from 'lit';
import type { TextKey, Translate } from '../i18n/translate.ts';
import { OWN, type OptionProblem, type Theme } from '../simulation/url-options.ts';
import type { Language } from '../i18n/language.ts';
import { troubleText, type Trouble } from '../ui/scenario-error.ts';
import type { ActionId } from '../player/actions.ts';

export interface HeaderState {
  readonly language: Language;
  readonly theme: Theme;
}

export interface HeaderActions {
  readonly language: () => void;
  readonly theme: () => void;
  /** Undefined where the page cannot be saved. */
  readonly saveOffline: (() => void) | undefined;
  /** Runs an action that also has a key or an entry in the palette. */
  readonly run: (id: ActionId) => void;
}

export function languageButton(act: HeaderActions, t: Translate): TemplateResult {
  return html`<button class="plain" data-testid="language" aria-label=${t('header.language.label')}
    lang=${t.language === 'en' ? 'zh-CN' : 'en'} @click=${act.language}>${t('header.language')}</button>`;
}

/** The buttons for language and theme. */
export function preferences(state: HeaderState, act: HeaderActions, t: Translate): TemplateResult {
  const theme = t(`header.theme.${state.theme}`);
  return html`
    ${languageButton(act, t)}
    <button
      class="plain"
      data-testid="theme"
      aria-label=${theme}
      title=${theme}
      @click=${act.theme}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[state.theme]}></path></svg>
    </button>
  `;
}

/** Invalid parameters of the address, with what was expected. */
export function noticeBar(
  problems: readonly OptionProblem[],
  trouble: Trouble | undefined,
  close: () => void,
  language: Language,
  t: Translate,
): TemplateResult | typeof nothing {
  if (problems.length === 0 && trouble === undefined) return nothing;
  const shown = (text: string): string => (60 < text.length ? `${text.slice(0, 60)}…` : text);
  return html`<div class="notice" role="alert" data-testid="notice">
    <div>
      ${problems.map(({ name, value, expected }) => {
        const known = expected !== 'expected.known' && expected !== 'expected.own';
        const key = known ? 'notice.parameter' : 'notice.parameter.unknown';
        const facts = { name: shown(name), value: shown(value), expected: t(expected, { names: OWN.join(t('list.comma')) }) };
        return html`<p>${t(key, facts)}</p>`;
      })}
      ${trouble === undefined ? nothing : troubleText(trouble, language, t)}
    </div>
    <button class="plain" @click=${close}>${t('notice.close')}</button>
  </div>`;
}

/** A short note. */
export function noteBar(
  note: TextKey | undefined,
  close: () => void,
  t: Translate,
): TemplateResult | typeof nothing {
  if (note === undefined) return nothing;
  return html`<div class="notice" role="status" data-testid="note">
    <p>${t(note)}</p>
    <button class="plain" @click=${close}>${t('notice.close')}</button>
  </div>`;
}

/** A warning that the cluster has bugs, so that nobody takes it for a correct one. */
export function brokenBar(
  names: readonly string[],
  mend: () => void,
  trigger: (() => void) | undefined,
  t: Translate,
): TemplateResult | typeof nothing {
  if (names.length === 0) return nothing;
  return html`<section class="broken" aria-label=${t('museum.label')} data-testid="broken">
    <p role="status">
      <strong>${t('broken.label', { bugs: names.join(t('list.comma')) })}</strong>
      <span class="note">${t('broken.note')}</span>
    </p>
    ${trigger && html`<button class="plain trigger" data-testid="trigger" title=${t('broken.trigger.note')} @click=${trigger}>${t('broken.trigger')}</button>`}
    <button class="plain" aria-label=${t('broken.mend.label')} data-testid="mend" @click=${mend}>
      ${t('broken.mend')}
    </button>
  </section>`;
}

export const FIND =
  'M6.8 1.8a5 5 0 1 0 2.9 9.1l3.4 3.4 1.2-1.2-3.4-3.4A5 5 0 0 0 6.8 1.8zm0 1.7a3.3 3.3 0 1 1 0 6.6a3.3 3.3 0 0 1 0-6.6z';
const ICONS: Readonly<Record<Theme, string>> = {
  auto: 'M8 1.5a6.5 6.5 0 1 0 0 13zM8 1.5v1.6a4.9 4.9 0 0 1 0 9.8v1.6a6.5 6.5 0 0 0 0-13z',
  light:
    'M8 4.6a3.4 3.4 0 1 0 0 6.8a3.4 3.4 0 0 0 0-6.8zM7.3 .8h1.4v2H7.3zM7.3 13.2h1.4v2H7.3zM.8 7.3h2v1.4h-2zM13.2 7.3h2v1.4h-2zM2.4 3.4l1-1l1.4 1.4l-1 1zM11.2 12.2l1-1l1.4 1.4l-1 1zM3.4 13.6l-1-1l1.4-1.4l1 1zM12.2 4.8l-1-1l1.4-1.4l1 1z',
  dark: 'M13.8 10.2A6.2 6.2 0 0 1 5.8 2.2A6.3 6.3 0 1 0 13.8 10.2z',
};
