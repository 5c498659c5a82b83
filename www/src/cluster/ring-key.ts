/** The legend of the ring in one line, if there is room for it. The help sheet has the full legend. */
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Translate } from '../i18n/translate.ts';
import { sampleMessage } from './sample.ts';

const SIGNS = [
  ['heartbeat', { kind: 'heartbeat' }],
  ['vote', { kind: 'vote-request', pre: false }],
  ['entries', { kind: 'entries', count: 1 }],
  ['client', { kind: 'client-reply', yes: true }],
  ['reply', { kind: 'ack', yes: true }],
] as const;

export function ringKey(t: Translate): TemplateResult {
  // Hidden from screen readers, which get messages as text.
  return html`<span class="key" aria-hidden="true" data-testid="ring-key">
    ${SIGNS.map(([name, glyph]) => {
      const drawing = guard([], () => sampleMessage(glyph));
      return html`<span>
        <kvraft-sample box="-16 -12 32 24" .drawing=${drawing}></kvraft-sample
        >${t(`ring.key.${name}`)}
      </span>`;
    })}
  </span>`;
}
