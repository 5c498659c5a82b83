/** The space-time diagram with a recorded run. It opens with the steps of the story marked, and all between them folded. */
import { css } from 'lit';
import type { Pen } from '../../diagrams/canvas-and-svg-pen.ts';
import { Store, type Stretch } from '../../diagrams/event-store.ts';
import { BREAK } from '../../diagrams/folded-scale.ts';
import { heights, xOf, type AxisClock } from '../../diagrams/lanes.ts';
import { endOf } from '../../diagrams/level-of-detail.ts';
import type { Picture } from '../../diagrams/picture.ts';
import { KvraftSpacetime } from '../../diagrams/spacetime.ts';
import { BIG_CIRCLE, CIRCLE } from '../../diagrams/symbols.ts';
import type { Sign } from '../../diagrams/slide.ts';
import { NOTHING } from '../../diagrams/time-plot.ts';
import { lengthOf, type Span } from '../../diagrams/viewport.ts';
import type { ExplanationView } from '../../engine/evidence.ts';
import type { ClusterView } from '../../engine/frame.ts';
import { signal } from '../../ui/view-events.ts';
import type { EventOrder } from '../trace/event-order.ts';
import type { Recording } from '../trace/recording.ts';
import { plain, type Speech } from '../speech.ts';
import { headlineOf } from '../finding/verdict.ts';

/** A store whose lanes come from what the servers have shown, not from their messages. */
class RecordedStore extends Store {
  order: EventOrder | undefined;

  override stretches(lane: number): readonly Stretch[] {
    return this.order?.lanes.get(lane) ?? [];
  }

  override isGuess(at: number): boolean {
    return this.order?.guesses.has(at) === true;
  }
}

/** Its signal `lab-event` has the position of a record. */
export class KvraftRecordedDiagram extends KvraftSpacetime {
  static override styles = [
    ...KvraftSpacetime.styles,
    css`
      .future {
        opacity: 0.6;
      }
      .over {
        z-index: 1;
      }
      .cursor span {
        box-shadow: 0 0 0.25rem 0.25rem var(--surface);
      }
    `,
  ];

  declare recording: Recording;
  declare order: EventOrder;
  declare speech: Speech;
  override readonly store = new RecordedStore();
  #explanation: ExplanationView | undefined;
  #steps: ExplanationView['steps'] = [];
  /** The parts around the steps, until the reader switches folding. */
  #scenes: readonly Span[] = [];
  /** The number of the order's pieces that are in the store. */
  #pieces = 0;
  readonly #clock: AxisClock = {
    timeAt: (tick) => this.recording.when(tick === this.look.now ? this.look.view.now : this.order.recordAt(tick), this.speech),
    lengthOf: ({ from, to }) => this.recording.between(this.order.recordAt(from), this.order.recordAt(to), this.speech),
  };

  /** Shows the moment of a view. The picture is framed again when the story changes. */
  showMoment(view: ClusterView, explanation: ExplanationView | undefined, steps: ExplanationView['steps'] = []): void {
    const { order, recording, speech } = this;
    if (explanation !== this.#explanation || steps.length !== this.#steps.length) {
      [this.#explanation, this.#steps] = [explanation, steps];
      this.#scenes = order.scenes(steps);
      this.folded = 1 < this.#scenes.length;
      this.folding.turn(this.folded);
      this.span = { from: 0, to: 0 };
    }
    if (this.store.order === order) this.#append();
    const now = order.tickOf(view.now);
    const fold = this.folding.folds.at(now);
    if (fold !== undefined && 0 < lengthOf(this.span) && now !== this.look.now) this.folding.open(fold);
    this.show({
      ...NOTHING,
      recorded: this.#clock,
      view: { ...view, messages: [] },
      now,
      end: order.end,
      story: explanation === undefined ? recording.run.name || speech.t('header.own') : plain(headlineOf(explanation, speech)),
    }, view.now !== this.look.view.now);
  }

  protected override begin(): void {
    super.begin(undefined);
    if (!this.isConnected) return;
    this.store.order = this.order;
    this.#pieces = 0;
    this.#append();
  }

  #append(): void {
    for (const piece of this.order.pieces.slice(this.#pieces)) this.store.append(piece);
    this.#pieces = this.order.pieces.length;
    this.vacant = this.store.count === 0;
  }

  override fold(on: boolean): void {
    this.#scenes = [];
    super.fold(on);
    // The usual sentence adds up ticks as if they were milliseconds.
    if (on) this.says = this.say('st.fold');
  }

  protected override quiet(until: number): readonly Span[] {
    const scenes = this.#scenes;
    return scenes.length < 2 ? super.quiet(until) : scenes.slice(1).map(({ from }, i) => ({ from: scenes[i]?.to ?? 0, to: from }));
  }

  protected override quietText(): string {
    return this.#scenes.length < 2 ? super.quietText() : this.speech.say('diagram.between');
  }

  protected override firstSpan(now: number): Span {
    const scenes = this.#scenes;
    if (!scenes.some(({ from, to }) => from <= now && now <= to)) return super.firstSpan(now);
    const lengthUntil = (end: number): number =>
      scenes.reduce((sum, { from, to }) => (from <= end ? sum + BREAK + Math.min(to, end) - from : sum), -BREAK);
    const whole = lengthUntil(Number.POSITIVE_INFINITY);
    const spare = Math.max(0, 0.8 * (this.right() - this.left()) - whole) / 2;
    const from = now - lengthUntil(now);
    return { from: from - spare, to: from + whole + spare };
  }

  /** Marks each step with its number, and draws its message in bold. */
  protected override annotate(pen: Pen, { plot, palette: { colors } }: Picture): void {
    const { recording, store, speech } = this;
    if (this.#explanation === undefined) return;
    const { finding } = this.#explanation;
    const high = heights(plot);
    const color = this.#explanation.class === 'broken-promise' ? colors.broken : colors.ink;
    const band = finding.server === undefined ? undefined : high(recording.idOf(finding.server));
    const tall = Math.min(36, plot.pitch);
    if (band !== undefined) pen.rect(plot.left - 6, band - tall / 2, plot.right - plot.left + 12, tall, colors.ink, 0.05);
    const spots: { x: number; y: number; number: number; words: string }[] = [];
    // From the last step on: of two marks at one place, the earlier one moves to the left.
    for (const [i, { record, server }] of [...this.#steps.entries()].reverse()) {
      const shows = finding.proof.find(([at]) => at === record)?.[1];
      const line = recording.core.line(record);
      const sent = store.sending(line?.message ?? 0);
      const y = high(0 <= sent ? (store.lane[sent] ?? 0) : recording.idOf(server ?? line?.server ?? -2));
      let x = xOf(plot, 0 <= sent ? (store.tick[sent] ?? 0) : this.order.tickOf(record));
      if (y === undefined || x < plot.left - 6 || plot.right < x) continue;
      const ended = store.ending(line?.message ?? 0);
      const end = ended < 0 ? undefined : endOf(store, plot, high, sent, ended);
      if (end !== undefined) {
        pen.line(x, y, end.x, end.y, { color, width: 2.5 });
        pen.shape(CIRCLE, end.x, end.y, color);
      }
      while (spots.some((spot) => spot.y === y && Math.abs(spot.x - x) < 17)) x -= 2;
      spots.push({ x, y, number: i + 1, words: shows === undefined ? '' : plain(speech.tell(shows)) });
    }
    const taken: { from: number; to: number; y: number }[] = [];
    for (const { x, y, number, words } of spots) {
      pen.shape(BIG_CIRCLE, x, y, color, { color, width: 3 });
      pen.text(String(number), x, y + 4, { color: colors.surface, size: 11, weight: 700, anchor: 'middle' });
      const width = [...words].reduce((sum, letter) => sum + (letter < '\u2e80' ? 7 : 12), 0);
      const from = Math.max(plot.left, Math.min(plot.right - width, x - width / 2));
      if (taken.some((other) => other.y === y && from <= other.to && other.from <= from + width)) continue;
      taken.push({ from, to: from + width, y });
      pen.text(words, from + width / 2, y - 13, { color, size: 11.5, weight: 650, anchor: 'middle', halo: colors.surface });
    }
  }

  protected override textOf(at: number): string {
    const text = this.recording.words(this.order.records[at] ?? 0, this.speech)?.whole ?? '';
    return this.store.isGuess(at) ? `${text} (${this.speech.say('guess')})` : text;
  }

  protected override goEvent(event: number): void {
    signal(this, 'lab-event', { event: this.order.records[event] ?? 0 });
  }

  protected override goTick(tick: number): void {
    signal(this, 'lab-event', { event: this.order.recordAt(tick) });
  }

  protected override signs(): readonly Sign[] {
    const { say } = this.speech;
    return [
      { means: say('role.unknown'), draw: (pen, x, y, { colors }) => pen.line(x - 16, y, x + 16, y, { color: colors.muted, width: 1, dash: [4, 4] }) },
      { means: say('diagram.isolated'), draw: (pen, x, y, { colors }) => pen.rect(x - 16, y - 1.5, 32, 3, colors.muted, 0.38) },
      { means: say('guess'), draw: (pen, x, y, { colors }) => pen.line(x - 12, y - 8, x + 12, y + 8, { color: colors.muted, width: 1, dash: [6, 4] }) },
      ...super.signs(),
    ];
  }

  protected override emptyText(): string {
    return this.speech.say('diagram.empty');
  }

  protected override about(): string {
    return this.speech.say('diagram.order');
  }
}

customElements.define('kvraft-recorded-diagram', KvraftRecordedDiagram);
