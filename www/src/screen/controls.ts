/** Connects the keys, the transport bar and the time line of any screen with its player. */
import { html, type ReactiveController, type LitElement, type TemplateResult } from 'lit';
import { timeText } from '../i18n/translate.ts';
import '../panels/scrubber.ts';
import type { KvraftScrubber } from '../panels/scrubber.ts';
import '../panels/transport.ts';
import type { TransportButton, TransportLabels } from '../panels/transport.ts';
import { actionsOn, type ActionRuns } from '../player/actions.ts';
import type { Player } from '../player/player.ts';
import type { Signals } from '../ui/view-events.ts';
import type { Views } from './views.ts';
import { fill } from '../ui/fill.ts';

export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

export class Controls<P extends Player = Player> implements ReactiveController {
  readonly player: P;
  /** The actions that the screen adds, or does in its own way. */
  ownActions: ActionRuns = {};

  protected readonly host: LitElement;
  #connected = new AbortController();

  constructor(host: LitElement, player: P) {
    [this.host, this.player] = [host, player];
    player.run.playback.onchange = () => host.requestUpdate();
    host.addController(this);
  }

  /** The actions that work at this moment. */
  get actions(): ActionRuns {
    const ofRun = actionsOn(this.player.run, reducedMotion.matches);
    const all = { ...ofRun, ...this.find('kvraft-stepper')?.actions, ...this.ownActions };
    if (this.host.renderRoot.querySelector(':popover-open') === null) return all;
    // In a dialog, the keys of captions scroll as usual.
    const { 'previous-caption': _back, 'next-caption': _next, ...others } = all;
    return others;
  }

  hostConnected(): void {
    const { player } = this;
    const { run } = player;
    this.#connected = new AbortController();
    this.on('lab-action', ({ id }) => this.actions[id]?.(1));
    this.on('lab-pause', () => run.playback.pause());
    this.on('lab-speed', ({ speed }) => (run.playback.speed = speed));
    this.on('lab-seek', ({ tick }) => run.seek(tick));
    this.on('lab-event', ({ event }) => run.toEvent?.(event));
    this.on('lab-caption', ({ index }) => run.captions?.go(index));
    this.on('lab-hold', ({ holds }) => player.drag(holds));
    this.on('lab-wait', ({ waits }) => player.hold(waits));
  }

  hostDisconnected(): void {
    this.#connected.abort();
  }

  /** Handles a signal of the screen's views. The screen around this one has another run, and must not get it. */
  protected on<K extends keyof Signals>(name: K, handle: (detail: Signals[K]) => unknown): void {
    const listener = (event: Event): void => {
      event.stopPropagation();
      handle((event as CustomEvent<Signals[K]>).detail);
    };
    this.host.renderRoot.addEventListener(name, listener, { signal: this.#connected.signal });
  }

  /** Every frame asks for several views. They come and go only when the host renders. */
  #found: { [N in keyof Views]?: Views[N] | null } = {};

  hostUpdated(): void {
    this.#found = {};
  }

  /** Finds a view whose code has arrived. */
  find<N extends keyof Views>(name: N): Views[N] | null {
    if (!(name in this.#found)) this.#found[name] = this.host.renderRoot.querySelector<Views[N]>(name);
    const found = this.#found[name];
    return found?.isConnected && found.matches(':defined') ? found : null;
  }

  /** The one transport bar: with some of its buttons in one row, or else with all. */
  transport(buttons: readonly TransportButton[] | undefined, more?: unknown, labels?: TransportLabels): TemplateResult {
    const { playback, isReady, timeText: text = timeText } = this.player.run;
    const { playing, backwards, speed, isPaced, late } = playback;
    return html`<kvraft-transport ?brief=${buttons !== undefined} .state=${{ buttons, labels, playing, backwards, speed, isPaced, late, isReady }} .timeText=${text}>
      <kvraft-scrubber .disabled=${!isReady} .timeText=${text}></kvraft-scrubber>${more}
    </kvraft-transport>`;
  }

  /** `beckons`: an action waits for time to run. */
  showTime(beckons = false): void {
    const { now, end, playback } = this.player.run;
    this.find('kvraft-transport')?.paint(now, beckons);
    this.find('kvraft-scrubber')?.paint(now, end, playback.playing);
  }

  showMarks(more?: Partial<KvraftScrubber>): void {
    const { marks, until, captions } = this.player.run;
    fill(this.find('kvraft-scrubber'), {
      marks,
      until,
      captions: captions?.list ?? [],
      caption: captions?.index ?? -1,
      ...more,
    });
  }
}
