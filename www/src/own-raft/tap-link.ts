/** The link that downloads the tap. */
import { html, type TemplateResult } from 'lit';
import { download } from '../ui/download.ts';

const NAME = 'kvraft-tap.go';

export function tapLink(text: string): TemplateResult {
  return html`<a href=${new URL(NAME, location.href).href} download @click=${save}>${text}</a>`;
}

/** Chrome's own download would pass by the service worker, and so fail offline. */
async function save(event: Event): Promise<void> {
  event.preventDefault();
  const response = await fetch(NAME).catch(() => undefined);
  const content = response?.ok ? await response.blob().catch(() => undefined) : undefined;
  if (content !== undefined) download(new Blob([content], { type: 'application/octet-stream' }), NAME);
  // The browser tries again, and reports the failure.
  else Object.assign(document.createElement('a'), { href: NAME, download: NAME }).click();
}
