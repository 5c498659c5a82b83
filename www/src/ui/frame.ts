/** The screen of any run, simulated, recorded or live: the headline, the subject, the panels, and the time line. */
import { html, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';

import type { Translate } from '../i18n/translate.ts';
import { pane, switchBar, tabBar, type PaneParts, type PaneTexts } from './panes.ts';
import type { ShownPanels } from './shown-panels.ts';

/** A cluster that the reader can act on. With tabs, it stays above them, and so do the rows and the form. */
export interface Scene {
  readonly picture: unknown;
  /** The notice that the reader is viewing the past. */
  readonly past: unknown;
  readonly legend?: unknown;
  readonly form: unknown;
  readonly actions: unknown;
}

/** The places of the panels on a wide screen. */
export interface Places<Panel> {
  /** The subject of a run without a scene, in a row. */
  readonly upper?: readonly Panel[];
  /** Beside the scene. */
  readonly aside?: readonly Panel[];
  /** In a row below the subject; in a low window, beside the scene. */
  readonly dock: readonly Panel[];
  /** In a column at the edge. */
  readonly side: readonly Panel[];
}

export interface Frame<Panel extends string> {
  readonly shown: ShownPanels<Panel>;
  readonly places: Places<Panel>;
  readonly name: (panel: Panel) => string;
  /** Called only for panels that are shown. */
  readonly parts: (panel: Panel) => PaneParts;
  readonly servers: number;
  readonly headline: unknown;
  /** What stands before the subject, and below the panels. */
  readonly before?: unknown;
  readonly after?: unknown;
  readonly scene?: Scene;
  readonly transport: unknown;
  /** Whether the docked panels take the place of the subject. */
  readonly isWide?: boolean;
  /** Whether a menu has the switches of the panels, so that the time line has none. */
  readonly hasSwitchMenu?: boolean;
  /** Whether the run has no clients, so that the logs are its subject. */
  readonly isStoreless?: boolean;
  readonly isBusy?: boolean;
}

export function frame<Panel extends string>(given: Frame<Panel>, t: Translate): TemplateResult {
  const { shown, places, name, parts, scene, isWide = false } = given;
  const { isTabbed } = shown;
  const texts: PaneTexts<Panel> = {
    all: t('tab.label'),
    name,
    close: (panel) => t('calm.close', { panel }),
  };
  const panes = (panels: readonly Panel[] = []): unknown =>
    panels.map((panel) => (shown.has(panel) ? pane(panel, parts(panel), shown, texts) : nothing));
  const some = (panels: readonly Panel[]): boolean => panels.some((panel) => shown.has(panel));
  const tabs = isTabbed ? tabBar(shown, texts) : nothing;
  const look = {
    tabbed: isTabbed,
    switched: !isTabbed,
    'with-scene': scene !== undefined,
    'with-side': some(places.side),
    'with-step': some(shown.all.filter((panel) => panel === 'step')),
    storeless: given.isStoreless ?? false,
    wide: isWide,
    docked: some(places.dock),
  };
  return html`<div class="frame ${classMap(look)}" .style=${`--servers: ${given.servers}; --switches: ${Math.ceil(shown.switches.length / 2)}`}>
    ${given.headline} ${scene ? nothing : tabs}
    <div class="work" aria-busy=${given.isBusy ?? nothing}>
      ${isTabbed ? nothing : scene?.past} ${given.before}
      <div class="middle">
        ${
          scene === undefined
            ? html`<div class="upper">${panes(places.upper)}</div>`
            : html`${sceneOf(scene, isTabbed, t)} ${isTabbed ? nothing : scene.form}
              <div class="aside">
                ${panes(places.aside?.filter((panel) => panel === shown.pinned))}
                ${isTabbed ? html`${scene.form} <div class="scene faults">${scene.actions}</div> ${tabs}` : nothing}
                ${panes(places.aside?.filter((panel) => panel !== shown.pinned))}
              </div>`
        }
        <div class="dock" ?hidden=${!look.docked}>${panes(places.dock)}</div>
      </div>
      <div class="side" ?hidden=${!some(places.side)}>${panes(places.side)}</div>
    </div>
    ${given.after}
    <section class="time" aria-label=${t('transport.label')}>
      ${isTabbed ? scene?.past : nothing} ${given.transport} ${isTabbed || given.hasSwitchMenu === true ? nothing : switchBar(shown, texts)}
    </section>
  </div>`;
}

function sceneOf({ picture, legend, actions }: Scene, isTabbed: boolean, t: Translate): TemplateResult {
  return html`<section class="scene" id="cluster" aria-label=${t('ring.label')}>
    <h2 class="hidden-text">${t('ring.label')}</h2>
    <div class="picture">${picture}</div>
    ${legend} ${isTabbed ? nothing : actions}
  </section>`;
}
