import { html, type TemplateResult } from 'lit';

/** A text whose parts between backticks are code. */
export function withCode(text: string): readonly (string | TemplateResult)[] {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}
