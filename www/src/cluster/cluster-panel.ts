/** The cluster's panel: the ring, or the reason why the core could not be loaded. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import type { LoadState } from '../simulation/simulated-run.ts';
import type { Allows } from './menu-items.ts';
import type { PaintTarget } from './painter.ts';
import type { Selection } from '../ui/view-events.ts';

export interface ClusterState {
  readonly load: LoadState;
  readonly selection: Selection | undefined;
  /** Whether messages have names beside them. */
  readonly names: boolean;
  readonly allows: Allows | undefined;
  readonly offersInspector: boolean;
}

export interface ClusterActions {
  readonly retry: () => void;
  readonly paintInWorker: (canvas: HTMLCanvasElement) => Promise<PaintTarget | undefined>;
}

export function clusterPanel(
  state: ClusterState,
  act: ClusterActions,
  t: Translate,
): TemplateResult {
  const { load } = state;
  switch (load.kind) {
    case 'failed':
      return html`<div class="failed" role="alert" data-testid="load-failed">
        <strong>${t(load.stage === 'load' ? 'load.failed' : 'load.stopped')}</strong>
        ${load.stage === 'load' ? html`<p>${t('load.advice')}</p>` : nothing}
        <code>${t('load.detail', { detail: load.detail })}</code>
        <button class="primary" @click=${act.retry}>${t('load.retry')}</button>
      </div>`;
    case 'loading':
    case 'ready':
      // The ring exists before the core is loaded, so it knows its size when there is something to draw.
      return html`
        ${load.kind === 'ready' ? nothing : html`<p class="waiting muted" role="status">${t('load.waiting')}</p>`}
        <kvraft-ring
          .selection=${state.selection}
          .allows=${state.allows}
          .inspects=${state.offersInspector ? ['server', 'client', 'message'] : []}
          .names=${state.names}
          .hides=${['values']}
          .paintInWorker=${act.paintInWorker}
        ></kvraft-ring>
      `;
    default:
      return load satisfies never;
  }
}
