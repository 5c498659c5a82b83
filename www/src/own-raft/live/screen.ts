/** A feed on the one screen. The ring follows each frame; texts and panels follow a few times a second. */
import { LitElement, type TemplateResult } from 'lit';

import { FLOWS_FROM } from '../../cluster/message-flows.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import { onPageKey } from '../../controller/keyboard.ts';
import { EMPTY_VIEW, type ClusterView } from '../../engine/frame.ts';
import type { KvraftConsole } from '../../panels/console.ts';
import type { Headline } from '../../panels/headline.ts';
import { lineOf } from '../../run/command.ts';
import type { Moment } from '../../simulation/playback.ts';
import type { ActionRuns } from '../../ui/actions.ts';
import { ShownPanels } from '../../ui/shown-panels.ts';
import { onSignal, type Selection, type Signals } from '../../ui/view-events.ts';
import type { Speech } from '../speech.ts';
import { Actor, type Stage } from './actor.ts';
import { Director } from './director.ts';
import { entryNamer } from '../feed/entry-names.ts';
import type { Feed } from '../feed/feed.ts';
import { headlineOf } from './headline.ts';
import { liveLayout, paintPanels, type Exits, type LiveScreen } from './layout.ts';
import { PANELS, type Panel } from './panels.ts';
import { Player } from '../feed/playhead.ts';
import { liveStyles } from './screen.styles.ts';
import { Viewer } from './viewer.ts';

/** The real ms between updates of texts and panels while time runs, and the same at high speed. */
const REFRESH = 125;
const REFRESH_FAST = 480;
/** The same for the source at high speed: each update shows another function, which takes time to read. */
const REFRESH_SOURCE = 1900;
/** Screen readers get at most one sentence in this many real ms. */
const ANNOUNCE = 2000;

export class KvraftLive extends LitElement implements LiveScreen, Stage {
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
  readonly player: Player;
  readonly actor = new Actor(this);
  readonly shown = new ShownPanels<Panel>(this, PANELS);
  viewer: Viewer | undefined;
  said: Headline = { title: '', more: '' };
  announced = '';
  isDragged = false;

  readonly #director: Director;
  readonly #calm = matchMedia('(prefers-reduced-motion: reduce)');
  /** The real times of the last updates of the texts and of the source, and of the last sentence for screen readers. */
  #refreshed = 0;
  #stepped = 0;
  #announcedAt = -ANNOUNCE;
  /** The updates that wait. While time runs, the ring, the panels and the source each get a frame of their own. */
  #turns: (() => void)[] = [];
  /** What the logs and stores were last read for. */
  #read = '';
  /** The number of things that time waits for, such as the menu of a message, and whether it ran before them. */
  #waits = { count: 0, wasPlaying: false };

  /** `onStatus` is called when the feed has ended, and when it runs again. */
  constructor(feed: Feed, onStatus: () => void) {
    super();
    this.feed = feed;
    this.player = new Player(feed);
    this.#director = new Director(feed, this.player);
    const { playback } = this.player;
    playback.onframe = (moment) => this.#frame(moment);
    playback.onchange = () => this.changed();
    let { hasEnded } = feed;
    feed.onchange = () => {
      if (hasEnded !== feed.hasEnded) onStatus();
      hasEnded = feed.hasEnded;
      playback.invalidate();
    };
    this.#listen();
  }

  get view(): ClusterView {
    return this.viewer?.picture.view ?? EMPTY_VIEW;
  }

  changed(isAsked = false): void {
    if (isAsked) this.shown.open('console');
    this.#refreshed = Number.NEGATIVE_INFINITY;
    this.player.playback.invalidate();
  }

  readonly choose = (key: string): void => {
    this.actor.key = key;
    this.changed();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    this.ownerDocument.addEventListener('keydown', this.#keydown);
    this.changed();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.ownerDocument.removeEventListener('keydown', this.#keydown);
    this.player.playback.stop();
  }

  override focus(): void {
    void this.updateComplete.then(async () => {
      const headline = this.renderRoot.querySelector<LitElement>('kvraft-headline');
      await headline?.updateComplete;
      headline?.renderRoot.querySelector<HTMLElement>('.words')?.focus({ preventScroll: true, focusVisible: false });
    });
  }

  /** The laboratory behind the room must not get the signals of these views. */
  #listen(): void {
    const { player, actor } = this;
    const { playback } = player;
    const on = <K extends keyof Signals>(name: K, handle: (detail: Signals[K]) => unknown): void => {
      this.addEventListener(name, (event) => event.stopPropagation());
      onSignal(this, name, handle);
    };
    on('lab-run', ({ lines }) => actor.run(lines));
    on('lab-type', ({ text }) => actor.type(text));
    on('lab-select', ({ selection }) => this.#select(selection));
    on('lab-play', ({ playing }) => (playing ? playback.play() : playback.pause()));
    on('lab-step', () => playback.step());
    on('lab-step-back', () => player.stepBack());
    on('lab-seek', ({ tick }) => player.seek(tick));
    on('lab-event', ({ event }) => player.goTo(event));
    on('lab-speed', ({ speed }) => player.setSpeed(speed));
    on('lab-wait', ({ waits }) => this.#wait(waits));
    on('lab-hold', ({ holds }) => this.#wait((this.isDragged = holds)));
    on('lab-caption', ({ index }) => this.#director.toCaption(index));
    on('lab-next-caption', ({ way }) => this.#director.toNextCaption(way));
    for (const name of ['lab-widen', 'lab-message'] as const) on(name, () => undefined);
  }

  #wait(waits: boolean): void {
    const { playback } = this.player;
    const count = this.#waits.count + (waits ? 1 : -1);
    this.#waits = { count, wasPlaying: waits && count === 1 ? playback.playing : this.#waits.wasPlaying };
    if (waits) playback.pause();
    else if (count === 0 && this.#waits.wasPlaying) playback.play();
    this.changed();
  }

  #select(selection: Selection | undefined): void {
    this.selection = selection;
    if (selection?.kind !== 'server' || this.viewer === undefined) return;
    this.viewer.visit.server = selection.id + this.viewer.recording.run.first - 1;
    if (!this.shown.has('inspect')) this.shown.open('inspect');
  }

  readonly #keydown = (event: KeyboardEvent): void => {
    if (!this.checkVisibility() || this.renderRoot.querySelector(':popover-open') !== null) return;
    const { player, actor, feed } = this;
    const { playback } = player;
    const runs: ActionRuns = {
      play: () => (playback.playing ? playback.pause() : playback.play()),
      step: () => playback.step(),
      back: () => player.stepBack(),
      rewind: () => (playback.backwards ? playback.pause() : playback.play(true)),
      undo: () => void actor.command({ kind: 'undo' }).then(() => this.changed()),
      'next-message': (way) => this.renderRoot.querySelector<KvraftRing>('kvraft-ring')?.nextMessage(way),
      deselect: () => this.#select(undefined),
      console: () => {
        this.shown.open('console');
        void this.updateComplete.then(async () => {
          const panel = this.renderRoot.querySelector<KvraftConsole>('kvraft-console');
          await panel?.updateComplete;
          panel?.focus();
        });
      },
      ...(feed.steering?.scenario && {
        'next-caption': () => this.#director.toNextCaption(1),
        'previous-caption': () => this.#director.toNextCaption(-1),
      }),
    };
    onPageKey(event, this, runs);
  };

  #frame({ fraction, realTime }: Moment): void {
    const { feed, player, speech } = this;
    const { playback } = player;
    if (!this.isConnected) return;
    if (!this.checkVisibility()) return playback.pause();
    const isNew = this.#followRecording();
    player.follow(fraction);
    const { viewer } = this;
    const speed = playback.playing ? playback.speed : 0;
    const isFast = FLOWS_FROM <= speed;
    const isDue = isNew || !playback.playing || (isFast ? REFRESH_FAST : REFRESH) <= realTime - this.#refreshed;
    if (viewer !== undefined) {
      const time = player.now + (player.now < player.end ? fraction : 0);
      viewer.follow(feed, player, time, speech);
      if (isDue || !isFast) this.#readValues(viewer);
      this.#paint(viewer, time, speed, realTime, isDue || !isFast);
      this.#director.follow(viewer, realTime);
    }
    if (isNew || !playback.playing) {
      this.#refresh(realTime);
      this.#showStep(realTime);
    } else if (0 < this.#turns.length) this.#turns.shift()?.();
    else if (isDue) {
      this.#refreshed = realTime;
      this.#turns = [() => this.#refresh(realTime)];
      if (!isFast || REFRESH_SOURCE <= realTime - this.#stepped) this.#turns.push(() => this.#showStep(realTime));
    }
  }

  #showStep(realTime: number): void {
    this.#stepped = realTime;
    this.viewer?.findStep();
    this.requestUpdate();
  }

  /** Takes up another run or branch of the feed; returns whether there is one. */
  #followRecording(): boolean {
    const { feed, player, viewer: before } = this;
    const { recording, steering } = feed;
    const isSame = recording === before?.recording;
    if (isSame && recording?.growing?.growth().edition === before?.edition) return false;
    this.viewer = recording && new Viewer(recording, (record) => player.goTo(record));
    this.#read = '';
    if (this.viewer === undefined) return true;
    if (isSame) {
      if (player.isBack) player.seek(player.now);
      else player.toEnd();
      return true;
    }
    this.#director.begin(this.viewer);
    player.toEnd();
    if (steering !== undefined && steering.branches.length > 1) return true;
    this.actor.forget();
    this.selection = undefined;
    if (steering?.remark === undefined) player.playback.play();
    else player.playback.pause();
    return true;
  }

  #readValues(viewer: Viewer): void {
    const { picture, calls } = viewer;
    const read = `${picture.view.eventCount} ${this.actor.key} ${this.speech.language} ${calls.length}`;
    if (read === this.#read) return;
    this.#read = read;
    viewer.judge();
    picture.read(this.actor.key, this.speech, entryNamer(calls.map(({ command }) => lineOf(command))));
  }

  #paint({ picture }: Viewer, time: number, speed: number, realTime: number, isDue: boolean): void {
    const ring = this.renderRoot.querySelector<KvraftRing>('kvraft-ring');
    if (ring === null) return;
    ring.arrive(this.player.jumps);
    ring.values = picture.values;
    ring.paint(picture.view, time, speed, realTime, isDue);
  }

  #refresh(realTime: number): void {
    const { viewer, actor } = this;
    viewer?.judge();
    viewer?.look(this.player.record);
    actor.follow(viewer?.calls ?? []);
    this.said = headlineOf(this.feed, viewer, actor.pending, this.speech);
    if (ANNOUNCE <= realTime - this.#announcedAt || !this.player.playback.playing) {
      if (this.announced !== this.said.title) [this.announced, this.#announcedAt] = [this.said.title, realTime];
    }
    this.requestUpdate();
  }

  protected override willUpdate(changed: Map<string, unknown>): void {
    if (changed.has('speech') || changed.has('exits')) this.changed();
  }

  override render(): TemplateResult {
    return liveLayout(this);
  }

  protected override updated(): void {
    paintPanels(this.renderRoot, this, this.#calm.matches);
  }
}

customElements.define('kvraft-live', KvraftLive);
