/** Decides which panels a recorded run shows: by switches in a wide window, and by tabs in a narrow or low one. */
import type { LitElement, ReactiveController } from 'lit';

import type { JudgedRun } from '../engine/evidence.ts';
import type { Shown } from '../ui/panes.ts';
import { HUNT } from './hunt/name.ts';
import type { Visit } from './visit.ts';

/** The lists are in a column at the side if there is room; the other panels take a row below. */
export const LISTS = ['findings', 'tests', 'judges', 'inspect'] as const;
export const DOCKED = ['whole', 'space-time', 'history', 'lines', 'beside'] as const;
type Switch = (typeof LISTS)[number] | (typeof DOCKED)[number];
export type Panel = 'account' | 'story' | 'source' | 'cluster' | Switch;

/** The lists in which the current row is kept in sight. */
const CURRENT = '.story .open, .tests .open';

export class ShownPanels implements Shown<Panel>, ReactiveController {
  /** The panels that the run has besides those of its subject. */
  switches: readonly Panel[] = [];

  readonly #host: LitElement;
  readonly #tabbed = matchMedia('(max-width: 999px), (max-height: 500px)');
  readonly #roomy = matchMedia('(min-width: 1300px)');
  #connected = new AbortController();
  /** The panels of the subject, which a wide window always shows. */
  #fixed: readonly Panel[] = [];
  readonly #on = new Set<Panel>();
  /** The panels that the subject has opened. They close with it. */
  readonly #called = new Set<Panel>();
  #tab: Panel | undefined;
  #current: readonly Element[] = [];

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    for (const query of [this.#tabbed, this.#roomy])
      query.addEventListener('change', () => this.#host.requestUpdate(), { signal });
  }

  hostDisconnected(): void {
    this.#connected.abort();
  }

  /** Scrolls a new current row to the middle of its list if it is near an edge, without moving the page. */
  hostUpdated(): void {
    const rows = [...this.#host.renderRoot.querySelectorAll(CURRENT)];
    for (const row of rows.filter((each) => !this.#current.includes(each))) {
      const list = row.closest('.scroll');
      if (list === null) continue;
      const [{ top, bottom }, box] = [row.getBoundingClientRect(), list.getBoundingClientRect()];
      if (box.top <= top && bottom + (bottom - top) / 2 <= box.bottom) continue;
      list.scrollTop += Math.min(top - box.top, (top + bottom - box.top - box.bottom) / 2);
    }
    this.#current = rows;
  }

  get isTabbed(): boolean {
    return this.#tabbed.matches;
  }

  /** Whether a column at the side leaves the subject enough room. */
  get hasSide(): boolean {
    if (this.isTabbed || this.#fixed.includes('account')) return false;
    return this.#roomy.matches || !this.#fixed.includes('story');
  }

  get tabs(): readonly Panel[] {
    return [...this.#fixed, ...this.switches];
  }

  get tab(): Panel {
    return this.tabs.find((each) => each === this.#tab) ?? this.tabs[0] ?? 'cluster';
  }

  has(panel: Panel): boolean {
    if (this.isTabbed) return panel === this.tab;
    return (
      this.#fixed.includes(panel) || (this.switches.includes(panel) && (this.#on.has(panel) || this.#called.has(panel)))
    );
  }

  /** Begins another subject, with the panels that it needs. */
  begin({ subject, explanation, recording }: Visit): void {
    this.#called.clear();
    this.#tab = undefined;
    if (subject === undefined)
      for (const panel of ['findings', 'judges', 'space-time'] as const) this.#called.add(panel);
    if (explanation?.finding.property === 'linearizability' && recording.run.calls > 0) this.#called.add('history');
  }

  /** Learns which panels there are. Call it before each update. */
  follow({ explanation, account, asked, recording }: Visit, runs: readonly JudgedRun[], findings: number): void {
    const { run } = recording;
    if (account !== undefined) this.#fixed = ['account'];
    else if (explanation !== undefined) this.#fixed = ['story', 'source', 'cluster'];
    else this.#fixed = recording.hasSource || asked !== undefined ? ['cluster', 'source'] : ['cluster'];
    const lacks: Partial<Record<Panel, boolean>> = {
      findings: findings === 0 && !recording.hasAccount,
      tests: runs.length === 1 && run.name === HUNT,
      whole: account !== undefined,
      history: run.calls === 0,
    };
    this.switches = [...LISTS, ...DOCKED].filter((panel) => lacks[panel] !== true);
  }

  open(panel: Panel): void {
    if (this.isTabbed) this.#tab = panel;
    else this.#on.add(panel);
    void this.#reveal(panel);
  }

  /** The source is a panel of its own, or a part of an account. */
  showSource(): void {
    this.#tab = 'source';
    void this.#reveal('source');
  }

  close(panel: Panel): void {
    this.#on.delete(panel);
    this.#called.delete(panel);
    this.#host.requestUpdate();
  }

  toggle(panel: Panel): void {
    if (this.has(panel)) this.close(panel);
    else this.open(panel);
  }

  /** In a small window, a panel may open below its lower edge. If the pressed button has gone, the panel gets the focus. */
  async #reveal(panel: Panel): Promise<void> {
    const host = this.#host;
    const hadFocus = host.matches(':focus-within');
    host.requestUpdate();
    await host.updateComplete;
    const find = (what: string) => host.renderRoot.querySelector<HTMLElement>(what);
    find(`button[role=tab][data-panel=${panel}]`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    find(`#${panel}`)?.scrollIntoView({ block: 'nearest' });
    if (hadFocus && !host.matches(':focus-within')) find(`#${panel} .scroll[tabindex]`)?.focus({ preventScroll: true });
  }
}
