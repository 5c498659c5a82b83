/** What holds the panels of the screen: the heading of each, and the switches or tabs that show them. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../../i18n/translate.ts';
import { chooseByArrow, isSwitch, SWITCHES, type Panel, type Switch } from '../../ui/tabs.ts';
import type { ShownPanels } from './shown-panels.ts';
import { calmTexts } from './texts.ts';

export interface PaneParts {
  readonly view: unknown;
  /** What stands beside the heading: a few words about the panel, or its buttons. */
  readonly beside?: unknown;
}

/** A panel with its heading; nothing if it is not shown. */
export function pane(
  panel: Panel,
  { view, beside }: PaneParts,
  shown: ShownPanels,
  t: Translate,
): TemplateResult | typeof nothing {
  if (!shown.has(panel)) return nothing;
  const name = t(`tab.${panel}`);
  const isTab = shown.isTabbed && shown.tab === panel;
  return html`<section class="pane ${isTab ? 'tab' : ''}" id=${panel} aria-label=${name}>
    <div class="head">
      <h2 class=${isTab ? 'hidden-text' : ''}>${name}</h2>
      ${beside} ${isSwitch(panel) && !isTab ? closeButton(panel, shown, t) : nothing}
    </div>
    ${view}
  </section>`;
}

function closeButton(panel: Switch, shown: ShownPanels, t: Translate): TemplateResult {
  const label = calmTexts(t)('calm.close', { panel: t(`tab.${panel}`) });
  const close = (event: Event): void => {
    // The button disappears, and the focus must not.
    const opener = shown.isTabbed ? shown.tab : panel;
    const screen = (event.currentTarget as Element).closest('main');
    screen?.querySelector<HTMLElement>(`[data-panel=${opener}]`)?.focus({ preventScroll: true });
    shown.close(panel);
  };
  return html`<button class="plain close" aria-label=${label} title=${label} @click=${close}>
    <svg class="lines" viewBox="0 0 16 16" aria-hidden="true"><path d="M4 4l8 8M12 4l-8 8"></path></svg>
  </button>`;
}

export function switchBar(shown: ShownPanels, t: Translate): TemplateResult {
  return html`<div class="switches" role="group" aria-label=${t('tab.label')}>
    ${SWITCHES.map(
      (panel) =>
        html`<button data-panel=${panel} aria-pressed=${shown.has(panel)} @click=${() => shown.toggle(panel)}>${t(`tab.${panel}`)}</button>`,
    )}
  </div>`;
}

export function tabBar(panels: readonly Panel[], shown: ShownPanels, t: Translate): TemplateResult {
  const open = (panel: Panel): void => shown.open(panel);
  const onKey = (event: KeyboardEvent): void => chooseByArrow(event, panels, shown.tab, open);
  return html`<div class="tabs" role="tablist" aria-label=${t('tab.label')} @keydown=${onKey}>
    ${panels.map((panel) => {
      const isChosen = panel === shown.tab;
      return html`<button role="tab" data-panel=${panel} aria-controls=${isChosen ? panel : nothing} aria-selected=${isChosen} tabindex=${isChosen ? 0 : -1} @click=${() => open(panel)}>
        ${t(`tab.${panel}`)}
      </button>`;
    })}
  </div>`;
}
