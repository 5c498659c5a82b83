/** What a figure with a run and a lesson have in common: their styles, and the link to the page. */
import { html, type CSSResult, type LitElement, type TemplateResult } from 'lit';

import type { Language } from '../i18n/language.ts';
import { loadLanguage, translator, type Translate } from '../i18n/translate.ts';
import { shared } from '../ui/shared.styles.ts';
import { tokens } from '../ui/tokens.ts';
import { problemText, type Problem } from './attributes.ts';
import { say } from './failure-texts.ts';

/** Adds styles to the element's shadow root, before those that reserve its place. */
export function adoptStyles({ shadowRoot: shadow }: HTMLElement, styles: readonly CSSResult[]): void {
  if (shadow === null) return;
  const sheets = [shared, tokens, ...styles].flatMap(({ styleSheet }) => styleSheet ?? []);
  shadow.adoptedStyleSheets = [...sheets, ...shadow.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet))];
}

/** The language that each view was asked for last. */
const asked = new WeakMap<object, Language>();

/** Gives a view the texts of a language. If they cannot be fetched, it keeps those that it has. */
export function speak(view: { t: Translate }, language: Language): void {
  asked.set(view, language);
  const change = (): unknown => asked.get(view) === language && (view.t = translator(language));
  loadLanguage(language).then(change, () => undefined);
}

export const hasPage = (page: string): boolean => !['', 'none'].includes(page);

/** Its `address` is made when it is needed. */
export function pageLink(page: string, address: () => string, language: Language): TemplateResult {
  const aim = (event: Event): unknown => ((event.currentTarget as HTMLAnchorElement).href = address());
  return html`<a part="link" class="open" target="_blank" rel="noopener" href=${page} @pointerdown=${aim} @focus=${aim} @click=${aim} data-testid="open"
    ><span>${say(language, 'open')}</span><svg viewBox="0 0 16 16" aria-hidden="true"><path d="M6 3.5h6.5V10M12.5 3.5L4 12"></path></svg></a>`;
}

/** The figure shows the views that it knows. */
const HAVE_NO_DEFAULT: readonly string[] = ['expected.view', 'expected.effect'];

export function problemNotice(problems: readonly Problem[], language: Language): TemplateResult | undefined {
  if (problems.length === 0) return undefined;
  return html`<div class="notice" role="alert" data-testid="notice" part="message">
    ${problems.map((problem) => html`<p>${problemText(problem, language)}</p> `)}
    ${problems.some(({ name, expected }) => name !== undefined && !HAVE_NO_DEFAULT.includes(expected)) ? html`<p>${say(language, 'attribute.default')}</p>` : undefined}
  </div>`;
}

/** The strip above an experiment, with the button that leads back to its steps. */
export function wayBack(about: string, label: string, back: () => void): TemplateResult {
  return html`<div class="way-back" data-testid="way-back">
    <p role="status">${about}</p>
    <button data-testid="back-to-steps" @click=${back}>${label}</button>
  </div>`;
}

/** Moves the focus to that button once the view has drawn it. The notes around it do not scroll. */
export async function focusWayBack(view: LitElement): Promise<void> {
  await view.updateComplete;
  view.querySelector<HTMLElement>('.way-back button')?.focus({ preventScroll: true });
}
