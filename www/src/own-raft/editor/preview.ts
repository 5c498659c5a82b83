/** The reader's servers before a check: only the ring of a live run, of a text that the reader has checked before. */
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';

import '../../cluster/ring.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import type { Moment } from '../../run/playback.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Picture } from '../feed/picture.ts';
import { Playhead } from '../feed/playhead.ts';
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
  #run: { readonly feed: ProgramFeed; readonly playhead: Playhead } | undefined;
  #picture: Picture | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  #stop(): void {
    const run = this.#run;
    this.#run = this.#picture = undefined;
    run?.playhead.playback.stop();
    run?.feed.close();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('checked') && this.isConnected) void this.#start();
    else if (changed.has('speech')) this.#run?.playhead.playback.invalidate();
  }

  async #start(): Promise<void> {
    this.#stop();
    const { name, text } = this.checked;
    const feed = new ProgramFeed(programOf(name, text), FRESH);
    const playhead = new Playhead(feed);
    const run = (this.#run = { feed, playhead });
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    await feed.ready;
    if (isCalm && this.#run === run && feed.recording !== undefined) await feed.skipTo(STILL_AT);
    if (this.#run !== run || feed.recording === undefined) return;
    this.#picture = new Picture(feed.recording);
    this.requestUpdate();
    await this.updateComplete;
    if (this.#run !== run) return;
    const { playback } = playhead;
    playback.onframe = (moment) => this.#frame(moment);
    playback.onchange = () => this.requestUpdate();
    feed.onchange = () => (this.#run === run ? playback.invalidate() : undefined);
    playback.speed = SPEED;
    playhead.toEnd();
    if (!isCalm) playback.play();
  }

  #frame({ fraction, realTime, hasJumped }: Moment): void {
    const [playhead, picture, ring] = [
      this.#run?.playhead,
      this.#picture,
      this.renderRoot.querySelector<KvraftRing>('kvraft-ring'),
    ];
    if (playhead === undefined || picture === undefined || ring === null) return;
    if (!this.checkVisibility()) return playhead.playback.pause();
    playhead.follow(fraction);
    const time = playhead.now + (playhead.now < playhead.end ? fraction : 0);
    picture.follow(playhead.record, time, [], this.speech);
    if (hasJumped) ring.arrive();
    ring.paint(picture.view, time, playhead.playback.playing ? SPEED : 0, realTime, true);
  }

  protected override render(): TemplateResult | typeof nothing {
    const playback = this.#run?.playhead.playback;
    if (playback === undefined || this.#picture === undefined) return nothing;
    const say = sayIn(this.speech);
    const toggle = (): void => playback.toggle();
    return html`<kvraft-ring .acts=${false}></kvraft-ring>
      <p class="muted">${say('preview.about')} <button class="link" @click=${toggle}>${say(playback.playing ? 'preview.pause' : 'preview.play')}</button></p>`;
  }
}

customElements.define('kvraft-preview', KvraftPreview);
