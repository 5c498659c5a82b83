/** What holds the panels of a screen: the heading of each, and the switches or tabs that show them. */
import { html, nothing, type TemplateResult } from 'lit';

import { closeButton } from './close-button.ts';
import type { ShownPanels } from './shown-panels.ts';
import { chooseByArrow } from './tabs.ts';

export interface PaneTexts<Panel> {
  /** The name of all panels together. */
  readonly all: string;
  name(panel: Panel): string;
  close(name: string): string;
}

export interface PaneParts {
  readonly view: unknown;
  /** What stands beside the heading: a few words about the panel, or its buttons. */
  readonly beside?: unknown;
}

/** A panel with its heading. */
export function pane<Panel extends string>(
  panel: Panel,
  { view, beside }: PaneParts,
  shown: ShownPanels<Panel>,
  texts: PaneTexts<Panel>,
): TemplateResult {
  const name = texts.name(panel);
  const isTab = shown.isTabbed && (shown.tab === panel || shown.pinned === panel);
  return html`<section class="pane ${isTab ? 'tab' : ''}" id=${panel} aria-label=${name}>
    <div class="head">
      <h2 class=${isTab ? 'hidden-text' : ''}>${name}</h2>
      ${beside} ${shown.switches.includes(panel) && !isTab ? closer(panel, shown, texts.close(name)) : nothing}
    </div>
    ${view}
  </section>`;
}

function closer<Panel extends string>(panel: Panel, shown: ShownPanels<Panel>, label: string): TemplateResult {
  const close = (event: Event): void => {
    // The button disappears, and the focus must not.
    const opener = shown.isTabbed ? shown.tab : panel;
    const screen = (event.currentTarget as Element).getRootNode() as ShadowRoot;
    const button = screen.querySelector<HTMLElement>(`button[data-panel=${opener}]`);
    const menu = button?.closest('[popover]');
    (menu ? screen.querySelector<HTMLElement>(`[popovertarget=${menu.id}]`) : button)?.focus({ preventScroll: true });
    shown.close(panel);
  };
  return closeButton(label, close);
}

export function switchBar<Panel extends string>(
  shown: ShownPanels<Panel>,
  texts: Omit<PaneTexts<Panel>, 'close'>,
): TemplateResult {
  return html`<div class="switches" role="group" aria-label=${texts.all}>
    ${shown.switches.map(
      (panel) =>
        html`<button data-panel=${panel} aria-pressed=${shown.has(panel)} @click=${() => shown.toggle(panel)}>${texts.name(panel)}</button>`,
    )}
  </div>`;
}

export function tabBar<Panel extends string>(shown: ShownPanels<Panel>, texts: PaneTexts<Panel>): TemplateResult {
  const { tabs: panels } = shown;
  const open = (panel: Panel): void => shown.open(panel);
  const onKey = (event: KeyboardEvent): void => chooseByArrow(event, panels, shown.tab, open);
  return html`<div class="tabs" role="tablist" aria-label=${texts.all} @keydown=${onKey}>
    ${panels.map((panel) => {
      const isChosen = panel === shown.tab;
      // A Chinese character is as wide as two letters.
      const letters = texts.name(panel).replace(/[^ -~]/g, '..').length;
      return html`<button role="tab" .style=${`--letters: ${letters}`} data-panel=${panel} aria-controls=${isChosen ? panel : nothing} aria-selected=${isChosen} tabindex=${isChosen ? 0 : -1} @click=${() => open(panel)}>
        ${texts.name(panel)}
      </button>`;
    })}
  </div>`;
}
