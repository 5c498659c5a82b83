/** The reader's servers before a check: only the ring of a live run, of a text that the reader has checked before. */
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';

import '../../cluster/ring.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import type { Moment } from '../../simulation/playback.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Picture } from '../feed/picture.ts';
import { Player } from '../feed/playhead.ts';
import { ProgramFeed } from '../feed/program-feed.ts';
import { FRESH } from '../feed/start.ts';
import type { Speech } from '../speech.ts';
import type { Passed } from './passed.ts';
import { programOf } from './starter.ts';
import { sayIn } from './texts.ts';

/** The ms of the run for each real ms. */
const SPEED = 0.1;
/** The ms of the run at which the picture stands, if the reader wants no motion. */
const STILL_AT = 1500;

class KvraftPreview extends LitElement {
  static override properties = { speech: { attribute: false }, checked: { attribute: false } };
  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        flex: 1 0 16rem;
        flex-direction: column;
      }
      kvraft-ring {
        flex: 1 1 0;
        min-height: 0;
      }
      p {
        margin: 0;
        text-align: center;
      }
    `,
  ];

  declare speech: Speech;
  declare checked: Passed;
  #run: { readonly feed: ProgramFeed; readonly player: Player } | undefined;
  #picture: Picture | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  #stop(): void {
    const run = this.#run;
    this.#run = this.#picture = undefined;
    run?.player.playback.stop();
    run?.feed.close();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('checked') && this.isConnected) void this.#start();
    else if (changed.has('speech')) this.#run?.player.playback.invalidate();
  }

  async #start(): Promise<void> {
    this.#stop();
    const { name, text } = this.checked;
    const feed = new ProgramFeed(programOf(name, text), FRESH);
    const player = new Player(feed);
    const run = (this.#run = { feed, player });
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    await feed.ready;
    if (isCalm && this.#run === run && feed.recording !== undefined) await feed.skipTo(STILL_AT);
    if (this.#run !== run || feed.recording === undefined) return;
    this.#picture = new Picture(feed.recording);
    this.requestUpdate();
    await this.updateComplete;
    if (this.#run !== run) return;
    const { playback } = player;
    playback.onframe = (moment) => this.#frame(moment);
    playback.onchange = () => this.requestUpdate();
    feed.onchange = () => (this.#run === run ? playback.invalidate() : undefined);
    player.setSpeed(SPEED);
    player.toEnd();
    if (!isCalm) playback.play();
  }

  #frame({ fraction, realTime }: Moment): void {
    const [player, picture, ring] = [
      this.#run?.player,
      this.#picture,
      this.renderRoot.querySelector<KvraftRing>('kvraft-ring'),
    ];
    if (player === undefined || picture === undefined || ring === null) return;
    if (!this.checkVisibility()) return player.playback.pause();
    player.follow(fraction);
    const time = player.now + (player.now < player.end ? fraction : 0);
    picture.follow(player.record, time, [], this.speech);
    ring.arrive(player.jumps);
    ring.paint(picture.view, time, player.playback.playing ? SPEED : 0, realTime, true);
  }

  protected override render(): TemplateResult | typeof nothing {
    const playback = this.#run?.player.playback;
    if (playback === undefined || this.#picture === undefined) return nothing;
    const say = sayIn(this.speech);
    const toggle = (): void => (playback.playing ? playback.pause() : playback.play());
    return html`<kvraft-ring .acts=${false}></kvraft-ring>
      <p class="muted">${say('preview.about')} <button class="link" @click=${toggle}>${say(playback.playing ? 'preview.pause' : 'preview.play')}</button></p>`;
  }
}

customElements.define('kvraft-preview', KvraftPreview);
