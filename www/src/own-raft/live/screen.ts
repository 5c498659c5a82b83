/** The element that shows a live run. */
import { LitElement, type PropertyValues, type TemplateResult } from 'lit';
import { ClusterScreen } from '../../screen/cluster-screen.ts';
import { onPageKey } from '../../screen/keyboard.ts';
import { ShownPanels } from '../../ui/shown-panels.ts';
import type { Selection } from '../../ui/view-events.ts';
import type { Feed } from '../feed/feed.ts';
import type { KvraftRecordedDiagram } from '../recorded/diagram.ts';
import type { Speech } from '../speech.ts';
import { liveLayout, type LiveScreen, type Exits } from './layout.ts';
import { LiveRun } from './live-run.ts';
import { PANELS, type Panel } from './panels.ts';
import { liveStyles } from './screen.styles.ts';

/** The real ms between updates of the source at high speed: each shows another function, which takes time to read. */
const REFRESH_SOURCE = 1900;

export class KvraftLive extends LitElement implements LiveScreen {
  static override properties = {
    speech: { attribute: false },
    theme: { attribute: false },
    exits: { attribute: false },
    selection: { state: true },
  };
  static override styles = liveStyles;

  declare speech: Speech;
  declare theme: string;
  declare exits: Exits;
  declare selection: Selection | undefined;
  readonly feed: Feed;
  readonly run: LiveRun;
  readonly controls: ClusterScreen<LiveRun>;
  readonly shown: ShownPanels<Panel> = new ShownPanels<Panel>(this, { ...PANELS, pinned: 'logs' });

  #steppedAt = 0;

  /** `onStatus` is called when the feed has ended, and when it runs again. */
  constructor(feed: Feed, onStatus: () => void) {
    super();
    const run = new LiveRun(feed);
    const controls = new ClusterScreen(this, run);
    [this.feed, this.run, this.controls] = [feed, run, controls];
    run.isVisible = () => this.checkVisibility();
    controls.ownActions = { ...controls.ownActions, console: () => this.#openConsole() };
    controls.onanswer = () => this.shown.call('console');
    controls.ontold = (changes) => {
      if (changes.run) this.selection = undefined;
      this.requestUpdate();
    };
    controls.lists.push(() => this.#showStep(controls.moment.realTime));
    let { hasEnded } = feed;
    feed.onchange = () => {
      if (hasEnded !== feed.hasEnded) onStatus();
      hasEnded = feed.hasEnded;
      run.playback.invalidate();
    };
    this.addEventListener('lab-widen', (event) => event.stopPropagation());
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('keydown', this.#keydown);
    this.run.playback.changed();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('keydown', this.#keydown);
    this.run.playback.stop();
  }

  override focus(): void {
    void this.updateComplete.then(async () => {
      const headline = this.renderRoot.querySelector<LitElement>('kvraft-headline');
      await headline?.updateComplete;
      headline?.renderRoot.querySelector<HTMLElement>('.words')?.focus({ preventScroll: true, focusVisible: false });
    });
  }

  readonly #keydown = (event: KeyboardEvent): void => {
    if (this.checkVisibility() && this.renderRoot.querySelector(':popover-open') === null)
      onPageKey(event, this, this.controls.actions);
  };

  async #openConsole(): Promise<void> {
    this.shown.open('console');
    await this.updateComplete;
    const panel = this.controls.find('kvraft-console');
    await panel?.updateComplete;
    panel?.focus();
  }

  #showStep(realTime: number): void {
    if (this.run.playback.isFast && realTime - this.#steppedAt < REFRESH_SOURCE) return;
    this.#steppedAt = realTime;
    this.run.viewer?.findStep();
    this.requestUpdate();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const [{ selection, shown }, { viewer, playback }] = [this, this.run];
    this.run.speech = this.speech;
    if (changed.has('exits')) playback.invalidate();
    if (!changed.has('selection') || selection?.kind !== 'server' || viewer === undefined) return;
    viewer.visit.server = selection.id + viewer.recording.run.first - 1;
    if (!shown.has('inspect')) shown.open('inspect');
  }

  override render(): TemplateResult {
    return liveLayout(this);
  }

  protected override updated(): void {
    const [{ viewer, view }, diagram] = [
      this.run,
      this.renderRoot.querySelector<KvraftRecordedDiagram>('kvraft-recorded-diagram'),
    ];
    if (viewer === undefined || diagram === null) return;
    viewer.visit.order.grow();
    diagram.showMoment({ ...view, now: viewer.visit.record, clients: [] }, undefined);
  }
}

customElements.define('kvraft-live', KvraftLive);
