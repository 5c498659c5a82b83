/** Decides which panels a live run shows: by switches on a wide screen, and by tabs on a narrow or low one. */
import type { LitElement } from 'lit';

import type { Shown } from '../../ui/panes.ts';
import { Sized } from '../../ui/resize-controller.ts';

const FIXED = ['logs', 'step', 'so-far'] as const;
const SWITCHES = ['inspect', 'space-time', 'events', 'console', 'judges', 'stores'] as const;
export const PANELS = [...FIXED, ...SWITCHES] as const;
export type Panel = (typeof PANELS)[number];

/** The least width in px that has room for panels beside the cluster. An editor may take a part of the window. */
const WIDE = 780;

export class ShownPanels implements Shown<Panel> {
  readonly switches: readonly Panel[] = SWITCHES;
  tab: Panel = 'logs';
  isTabbed: boolean;

  readonly #host: LitElement;
  readonly #small = matchMedia('(max-width: 999px), (max-height: 500px)');
  readonly #on = new Set<Panel>(FIXED);

  constructor(host: LitElement) {
    this.#host = host;
    this.isTabbed = this.#small.matches;
    new Sized(host, ({ width }) => {
      const isTabbed = this.#small.matches || width < WIDE;
      if (width === 0 || isTabbed === this.isTabbed) return;
      this.isTabbed = isTabbed;
      host.requestUpdate();
    });
  }

  has(panel: Panel): boolean {
    return this.isTabbed ? panel === this.tab : this.#on.has(panel);
  }

  open(panel: Panel): void {
    const host = this.#host;
    if (this.isTabbed) this.tab = panel;
    else this.#on.add(panel);
    host.requestUpdate();
    void host.updateComplete.then(() =>
      host.renderRoot.querySelector(`#${panel}`)?.scrollIntoView({ block: 'nearest' }),
    );
  }

  close(panel: Panel): void {
    this.#on.delete(panel);
    this.#host.requestUpdate();
  }

  toggle(panel: Panel): void {
    if (this.has(panel) && !this.isTabbed) this.close(panel);
    else this.open(panel);
  }
}
