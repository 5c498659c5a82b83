import { html, type TemplateResult } from 'lit';

/** The cross that closes a panel or a sheet. */
export function closeButton(label: string, close: (event: Event) => void): TemplateResult {
  return html`<button class="plain close" aria-label=${label} title=${label} @click=${close}>
    <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d="M4 4l8 8M12 4l-8 8"></path></svg>
  </button>`;
}
