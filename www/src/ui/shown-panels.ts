/** Decides which panels a screen shows: by switches if it is wide, and by tabs if it is narrow or low. */
import type { LitElement, ReactiveController } from 'lit';

import { watchSize } from './resize-controller.ts';

/** The least widths in px for panels beside the subject, and for four columns. An editor may take a part of the window. */
const WIDE = 900;
const ROOMY = 1200;

/** The switches that are on. */
export interface SwitchStates<Panel> {
  get(panel: Panel): boolean | undefined;
  set(panel: Panel, isOn: boolean): unknown;
}

export class ShownPanels<Panel extends string> implements ReactiveController {
  /** The panels that a wide screen always shows, and those that it shows on request. */
  fixed: readonly Panel[];
  switches: readonly Panel[];
  /** One of the fixed panels that is shown with tabs too, above them. */
  readonly pinned: Panel | undefined;
  isTabbed = false;
  isRoomy = true;
  /** Called when the reader closes a panel that was called. */
  ondismiss: (panel: Panel) => void = () => {};
  /** Called when the reader asks for a panel. */
  onreveal: () => void = () => {};

  readonly #host: LitElement;
  readonly #states: SwitchStates<Panel>;
  /** The panels that the run has opened, because they have something to say. With tabs they follow the chosen one. */
  readonly #called = new Set<Panel>();
  /** The panels that a wide screen shows with the current subject, until the reader closes them. */
  #usual = new Set<Panel>();
  #tab: Panel | undefined;
  #width = innerWidth;

  constructor(
    host: LitElement,
    { fixed, switches, pinned }: Pick<ShownPanels<Panel>, 'fixed' | 'switches'> & { readonly pinned?: Panel },
    states: SwitchStates<Panel> = new Map<Panel, boolean>(),
  ) {
    this.#host = host;
    this.fixed = fixed;
    this.switches = switches;
    this.pinned = pinned;
    this.#states = states;
    this.#measure();
    host.addController(this);
    watchSize(host, ({ width }) => {
      this.#width = width || this.#width;
      this.#measure();
    });
  }

  hostConnected(): void {
    addEventListener('resize', this.#measure);
  }

  hostDisconnected(): void {
    removeEventListener('resize', this.#measure);
  }

  readonly #measure = (): void => {
    // Paper is narrow, but it must show the panels that the window shows.
    if (this.#host.hasUpdated && matchMedia('print').matches) return;
    const before = this.toString();
    this.isTabbed = matchMedia('(max-width: 999px), (max-height: 500px)').matches || this.#width < WIDE;
    this.isRoomy = ROOMY <= this.#width;
    if (this.toString() !== before) this.#host.requestUpdate();
  };

  get all(): readonly Panel[] {
    return [...this.fixed, ...this.switches];
  }

  get tabs(): readonly Panel[] {
    return this.all.filter((each) => each !== this.pinned);
  }

  /** The chosen tab. Unlike a switch, it is never remembered. */
  get tab(): Panel | undefined {
    return this.tabs.find((each) => each === this.#tab) ?? this.tabs[0];
  }

  has(panel: Panel): boolean {
    if (this.#called.has(panel) || panel === this.pinned) return true;
    if (this.isTabbed) return panel === this.tab;
    if (!this.switches.includes(panel)) return this.fixed.includes(panel);
    return this.#usual.has(panel) || this.#states.get(panel) === true;
  }

  /** Begins another subject, with the panels that belong to it. */
  begin(usual: readonly Panel[]): void {
    this.#usual = new Set(usual);
    this.#tab = undefined;
  }

  open(panel: Panel): void {
    if (this.isTabbed && panel !== this.pinned) {
      // A tab that is chosen takes the place of everything that was open.
      for (const each of this.#called) if (each !== panel) this.#dismiss(each);
      this.#tab = panel;
    } else if (this.switches.includes(panel)) this.#states.set(panel, true);
    void this.reveal(panel);
  }

  close(panel: Panel): void {
    this.#dismiss(panel);
    this.#usual.delete(panel);
    if (!this.isTabbed) this.#states.set(panel, false);
    else if (this.tab === panel) this.#tab = undefined;
    this.#host.requestUpdate();
  }

  toggle(panel: Panel): void {
    if (this.has(panel)) this.close(panel);
    else this.open(panel);
  }

  /** Shows a panel for the run's sake, until the reader closes it or it is called off. */
  call(panel: Panel, isCalled = true): void {
    if (isCalled === this.#called.has(panel)) return;
    if (isCalled) this.#called.add(panel);
    else this.#called.delete(panel);
    this.#host.requestUpdate();
  }

  /** Scrolls to a panel after the next update. If the pressed button has gone, the panel gets the focus. */
  async reveal(panel: Panel): Promise<void> {
    const host = this.#host;
    this.onreveal();
    const hadFocus = host.matches(':focus-within');
    host.requestUpdate();
    await host.updateComplete;
    const find = (what: string) => host.renderRoot.querySelector<HTMLElement>(what);
    find(`button[role=tab][data-panel=${panel}]`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    find(`#${panel}`)?.scrollIntoView({ block: 'nearest' });
    if (hadFocus && !host.matches(':focus-within')) find(`#${panel} .scroll[tabindex]`)?.focus({ preventScroll: true });
  }

  /** Changes whenever a panel appears, goes or moves. */
  toString(): string {
    return [this.isTabbed, this.isRoomy, ...this.all.filter((each) => this.has(each))].join();
  }

  #dismiss(panel: Panel): void {
    if (this.#called.delete(panel)) this.ondismiss(panel);
  }
}
