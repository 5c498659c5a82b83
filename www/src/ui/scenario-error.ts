/** Shows why a scenario could not be opened: the place in the file, what was expected, and a hint. */
import { html, nothing, type TemplateResult } from 'lit';
import type { LabError } from '../engine/errors.ts';
import { placeText } from '../i18n/place-text.ts';
import { errorText, type Language, type Translate } from '../i18n/translate.ts';

export interface Trouble {
  /** The name of the file, or a description of its source. */
  readonly name: string;
  readonly error: LabError;
}

export function troubleText({ name, error }: Trouble, language: Language, t: Translate): TemplateResult {
  const place = error.path && placeText(error.path, language);
  return html`<p data-testid="trouble" data-code=${error.code}>
    ${t('file.refused', { name })}
    ${place === undefined ? nothing : html`<code data-testid="trouble-place">${place}</code> `}
    ${errorText(error, language)}
  </p>`;
}
