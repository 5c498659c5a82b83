/** The fields that open the reader's own scenario: a file, or pasted text. */
import { html, type TemplateResult } from 'lit';
import type { contents } from '../i18n/en/contents.ts';
import type { Say } from '../i18n/translate.ts';
import { fileButton } from './file-button.ts';

/** Resolves to whether the scenario has opened. */
type Open = (brought: string | Blob, name: string) => Promise<boolean>;

export function ownScenario(root: ParentNode, open: Open, say: Say<typeof contents>): TemplateResult {
  const pasted = async (): Promise<void> => {
    const field = root.querySelector('textarea');
    if (!field?.value.trim()) field?.focus();
    else if (await open(field.value, say('own.pasted'))) field.value = '';
  };
  return html`<details data-topic="own">
    <summary>${say('own')}</summary>
    <div class="row">
      ${fileButton('open-file', say('own.file'), open)}
      <span class="muted">${say('own.drop')}</span>
    </div>
    <p><label for="paste">${say('own.paste')}</label></p>
    <textarea id="paste" rows="3" spellcheck="false" data-testid="paste"></textarea>
    <button data-testid="open-pasted" @click=${pasted}>${say('own.open')}</button>
  </details>`;
}
