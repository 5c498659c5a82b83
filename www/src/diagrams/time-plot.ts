/**
 * A picture of events along time on a canvas, with panning, zooming, a cursor for the current time, and export. The
 * base class of the space-time diagram and the history. Only visible things are drawn.
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { isCommand } from '../ui/command-key.ts';
import { download } from '../ui/download.ts';
import type { EngineReader, MarkView } from '../engine/engine.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import { timeText } from '../i18n/translate.ts';
import { Translated } from '../ui/translated.ts';
import { Folding } from './fold-state.ts';
import { Ruler } from './folded-scale.ts';
import type { AxisClock, Plot } from './lanes.ts';
import { foldAt, lengthText, paintFoldFocus } from './paint-folds.ts';
import { readPalette, type Palette } from './canvas-colors.ts';
import { numbersOf, NUMBERS_FROM, paintNumbers, type AxisNumber } from './axis.ts';
import { CanvasPen, type Pen } from './canvas-and-svg-pen.ts';
import { PlotGestures } from './plot-gestures.ts';
import { slideAsPng, slideAsSvg, type Format, type Sign, type Slide } from './slide.ts';
import type { FileHistory } from './run-reader.ts';
import { sayIn, type Say } from './diagram-texts.ts';
import { SPAN_MIN, lengthOf, paged, panned, showing, within, zoomed, type Span } from './viewport.ts';
import { signal, stayAt } from '../ui/view-events.ts';

/** The state of the page for one frame. */
export interface Look {
  readonly engine: EngineReader | undefined;
  /** A history from a file, shown in place of the run's. */
  readonly file?: FileHistory | undefined;
  /** A recorded run, shown in place of the engine's. */
  readonly recorded?: AxisClock | undefined;
  readonly view: ClusterView;
  /** The virtual time, including the fraction of the current tick. */
  readonly now: number;
  /** The tick up to which the branch has been simulated. */
  readonly end: number;
  readonly playing: boolean;
  readonly speed: number;
  readonly marks: readonly MarkView[];
  readonly seed: string;
  /** The scenario's title in the reader's language; empty for a plain run. */
  readonly story: string;
}

export const NOTHING: Look = {
  engine: undefined,
  view: EMPTY_VIEW,
  now: 0,
  end: 0,
  playing: false,
  speed: 0,
  marks: [],
  seed: '',
  story: '',
};

/** The last virtual ms before the end of the simulated part are never folded. */
const BEHIND = 300;
/** Spans that differ by less than this, in virtual ms, are equal: rounding must not move the picture. */
const SAME = 1e-3;

/** From this speed on a page lasts only a frame or two, so a picture stays for `RACING_PICTURE` real ms instead. */
export const RACING_FROM = 20;
const RACING_PICTURE = 200;

/** The icon for folding: two arrows, and a torn edge between them. */
const FOLD_SIGN = 'M1 8h3.5M3 6l2 2l-2 2M15 8h-3.5M13 6l-2 2l2 2M8 1.5l-1.2 2.2l2.4 2.2l-2.4 2.2l2.4 2.2l-2.4 2.2l1.2 2.2';

export abstract class TimePlot extends Translated {
  static override properties = {
    theme: { attribute: false },
    wide: { attribute: false },
    modest: { attribute: false },
    following: { state: true },
    sheet: { state: true },
    says: { state: true },
    vacant: { state: true },
    folded: { state: true },
    pointed: { state: true },
  };

  declare theme: string;
  /** Whether the diagram also takes the place of the cluster. */
  declare wide: boolean;
  /**
   * Whether the diagram is in a scrollable text: then the wheel zooms only with Ctrl or when the diagram has the focus.
   */
  declare modest: boolean;
  declare following: boolean;
  declare sheet: 'legend' | 'export' | 'lanes' | undefined;
  /** The text for screen readers: what has the focus, or what was exported. */
  declare says: string;
  declare vacant: boolean;
  /** Whether quiet stretches are folded. */
  declare folded: boolean;
  /** The break or handle under the pointer or with the focus. */
  declare pointed: { readonly span: Span; readonly folded: boolean; readonly x: number; readonly y: number } | undefined;

  protected look: Look = NOTHING;
  protected span: Span = { from: 0, to: 0 };
  protected readonly folding = new Folding();
  /** Whether the quiet stretches have changed other than by growing at the end. */
  protected unsettled = false;
  /** The break that has the focus. */
  protected focusedFold: Span | undefined;
  protected palette: Palette | undefined;
  protected width = 0;
  protected height = 0;
  protected ratio = 1;
  /** CSS pixels per pixel of the picture: 1, unless the text is larger than usual. */
  protected scale = 1;
  /** Whether the base layer must be painted again. */
  protected stale = true;

  #ruler: { readonly span: Span; readonly width: number; readonly ruler: Ruler } | undefined;
  /** The numbers of the axis, and those of them that are left out for the cursor. */
  #numbers: readonly AxisNumber[] = [];
  #leftOut = '';
  #handle: number | undefined;
  /** The real time of the last picture. */
  #drawn = Number.NEGATIVE_INFINITY;
  /** The source of the picture: a run, or a file. */
  #shown: EngineReader | FileHistory | AxisClock | undefined;
  readonly #gestures = new PlotGestures({
    scale: () => this.scale,
    width: () => Math.max(1, this.right() - this.left()),
    isInText: () => this.modest,
    pan: (part) => this.pan(part),
    zoom: (factor, x) => this.zoom(factor, x),
    leave: () => this.leave(),
    hover: (x, y) => {
      if (!this.#point(x, y)) this.hover(x, y);
    },
    click: (x, y) => this.#click(x, y),
  });
  readonly #observer = new ResizeObserver(() => this.#measure());
  readonly #scheme = matchMedia('(prefers-color-scheme: dark)');
  readonly #repaint = (): void => this.restyle();

  constructor() {
    super();
    this.theme = 'auto';
    this.wide = false;
    this.modest = false;
    this.following = true;
    this.sheet = undefined;
    this.says = '';
    this.vacant = true;
    this.folded = false;
    this.pointed = undefined;
  }

  protected get say(): Say {
    return sayIn(this);
  }

  // The parts that differ between the diagrams.

  /** Starts with another run, and forgets the previous one. */
  protected abstract begin(engine: EngineReader | undefined): void;
  /** Reads new data. Returns whether the base layer must be painted again. */
  protected abstract read(look: Look): boolean;
  /** The time that can be shown. */
  protected abstract bounds(): Span;
  /** The stretches that can be folded up to a tick until which all is known; in order, without overlaps. */
  protected abstract quiet(until: number): readonly Span[];
  protected abstract plot(): Plot;
  /** A description of the folded stretches. */
  protected abstract quietText(): string;
  protected abstract paintBase(pen: Pen, on: CanvasRenderingContext2D): void;
  /** Adds new events to the base layer. */
  protected abstract paintNext(pen: Pen): void;
  /** Paints what changes with each frame: the thing under the pointer, and messages in flight. */
  protected abstract paintOver(pen: Pen): void;
  protected abstract left(): number;
  protected abstract right(): number;
  protected abstract hover(x: number, y: number): void;
  protected abstract leave(): void;
  protected abstract press(x: number, y: number): void;
  protected abstract key(event: KeyboardEvent): boolean;
  /** The time of the focused thing, or else the current time. */
  protected abstract focusTick(): number;
  protected abstract tip(): TemplateResult | typeof nothing;
  protected abstract extraTools(): TemplateResult | typeof nothing;
  protected abstract label(): string;
  protected abstract hint(): string;
  protected abstract emptyText(): string;
  protected abstract signs(): readonly Sign[];
  /** The signs in the legend of an exported picture. */
  protected slideSigns(): readonly Sign[] {
    return this.signs();
  }
  /** Paints the visible part into a box of an exported picture. */
  protected abstract paintFile(pen: Pen, box: { top: number; width: number; height: number }): void;
  protected abstract fileName(): string;
  protected abstract about(): string;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#scheme.addEventListener('change', this.#repaint);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#scheme.removeEventListener('change', this.#repaint);
    this.#observer.disconnect();
    if (this.#handle !== undefined) cancelAnimationFrame(this.#handle);
    this.#handle = undefined;
    this.begin(undefined);
    this.#shown = undefined;
  }

  /** Updates the diagram; call it once per frame while it is shown. */
  show(look: Look, hasJumped = false): void {
    this.look = look;
    const shown = look.file ?? look.recorded ?? look.engine;
    const isNew = shown !== this.#shown;
    if (isNew) {
      this.#shown = shown;
      this.begin(look.engine);
      this.span = { from: 0, to: 0 };
      this.folding.forget();
      this.unfocus();
      this.stale = true;
    }
    if (isNew || hasJumped) {
      this.following = true;
      this.unsettled = true;
      this.#drawn = Number.NEGATIVE_INFINITY;
    }
    this.#draw(look.playing && RACING_FROM <= look.speed ? RACING_PICTURE : 0);
  }

  /** Requests a frame, because none comes while time is paused. */
  protected refresh(): void {
    this.#handle ??= requestAnimationFrame(() => {
      this.#handle = undefined;
      this.#draw();
    });
  }

  protected restyle(): void {
    this.stale = true;
    this.refresh();
  }

  #measure(): void {
    const stage = this.renderRoot.querySelector('.stage');
    if (stage === null) return;
    const { clientWidth, clientHeight } = stage;
    const letters = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    const scale = Math.max(1, letters || 1);
    const [width, height] = [clientWidth / scale, clientHeight / scale];
    const ratio = Math.min(2, window.devicePixelRatio || 1);
    this.ratio = ratio * scale;
    if (width === this.width && height === this.height) return;
    [this.scale, this.width, this.height] = [scale, width, height];
    for (const canvas of this.renderRoot.querySelectorAll<HTMLCanvasElement>('.stage > canvas')) {
      canvas.width = Math.max(1, Math.round(clientWidth * ratio));
      canvas.height = Math.max(1, Math.round(clientHeight * ratio));
    }
    this.restyle();
  }

  /** Reads new data, and paints unless the last picture is younger than `rest` real ms. */
  #draw(rest = 0): void {
    if (this.#shown === undefined || this.width === 0 || this.height === 0) return;
    if (this.read(this.look)) this.stale = true;
    const now = performance.now();
    if (now - this.#drawn < rest) return;
    this.#drawn = now;
    const before = this.span;
    this.#aim();
    if (before.from !== this.span.from || before.to !== this.span.to) this.stale = true;
    const palette = this.stale ? readPalette(this.renderRoot, this.palette) : this.palette;
    if (palette !== this.palette) this.stale = true;
    this.palette = palette;
    this.#paint();
    this.#over();
    this.#place();
  }

  /** Chooses the visible span. */
  #aim(): void {
    const { now, playing, speed } = this.look;
    if (lengthOf(this.span) === 0) {
      this.folding.settle(this.#quiet());
      const first = this.firstSpan(now);
      const length = lengthOf(first);
      this.span = this.#around(now, (now - first.from) / length, length, this.bounds());
    }
    if (this.unsettled) this.#refold(now);
    this.span = this.#along(within);
    // A file has no present moment.
    if (!this.following || this.look.file !== undefined) return;
    const follows = (span: Span, bounds: Span, ruler: Ruler): Span =>
      playing
        ? paged(span, ruler.place(now), 1000 <= lengthOf(span) || speed < 1 ? speed : 0, bounds)
        : showing(span, ruler.place(now), bounds);
    const next = this.#along(follows);
    if (next === this.span) return;
    // The page turns: now the part behind can be folded without moving anything else.
    if (this.#refold(now)) this.span = this.#along(follows);
    else this.span = next;
  }

  // Positions along the axis, where a folded stretch is as long as its break.

  /** Converts time to pixels from the left end of the axis. */
  protected get ruler(): Ruler {
    const width = this.right() - this.left();
    const { span, folding } = this;
    if (this.#ruler?.span !== span || this.#ruler.width !== width || this.#ruler.ruler.folds !== folding.folds) {
      this.#ruler = { span, width, ruler: Ruler.over(folding.folds, span, width) };
    }
    return this.#ruler.ruler;
  }

  /** The length of the visible part, with breaks as long as they are drawn. */
  protected reach(): number {
    return lengthOf(this.ruler.along(this.span));
  }

  /** The free room after the last moment, in virtual ms: a small share of the visible part, or of everything. */
  protected room(from: number, end: number): number {
    return Math.max(60, Math.min(this.reach(), lengthOf(this.ruler.along({ from, to: end }))) * 0.04);
  }

  /** Chooses another span by its places on the ruler; returns the same span if the difference is negligible. */
  #along(choose: (span: Span, bounds: Span, ruler: Ruler) => Span): Span {
    const { ruler, span } = this;
    const next = ruler.back(choose(ruler.along(span), ruler.along(this.bounds()), ruler));
    const isSame = Math.abs(next.from - span.from) < SAME && Math.abs(next.to - span.to) < SAME;
    return isSame ? span : next;
  }

  /** A span of this length in places, with a tick at a fraction of its width. */
  #around(tick: number, part: number, length: number, bounds: Span): Span {
    const ruler = new Ruler(this.folding.folds, (this.right() - this.left()) / length);
    const from = ruler.place(tick) - part * length;
    return ruler.back(within({ from, to: from + length }, ruler.along(bounds)));
  }

  /** All quiet stretches that may be folded now. */
  #quiet(): readonly Span[] {
    return this.folding.on ? this.quiet(Math.max(this.look.end, this.look.now) - BEHIND) : [];
  }

  /** Updates the folds, and keeps the tick `anchor` at its position. Returns whether anything moved. */
  #refold(anchor: number): boolean {
    const { ruler, span } = this;
    if (lengthOf(span) === 0) return this.folding.settle(this.#quiet());
    const bounds = this.bounds();
    const length = this.reach();
    const held = span.from <= anchor && anchor <= span.to ? anchor : ruler.at((this.right() - this.left()) / 2);
    const part = (ruler.place(held) - ruler.place(span.from)) / length;
    const opened = this.folding.opened.length;
    this.unsettled = false;
    const moved = this.folding.settle(this.#quiet());
    if (moved) {
      const focused = this.focusedFold?.from;
      this.unfocus();
      this.focusedFold = this.folding.folds.spans.find((fold) => fold.from === focused);
      this.span = this.#around(held, part, length, bounds);
    }
    if (moved || opened !== this.folding.opened.length) this.stale = true;
    return moved;
  }

  /** Switches folding on or off. */
  fold(on: boolean): void {
    if (this.look.file !== undefined) return;
    this.folded = on;
    this.folding.turn(on);
    this.unfocus();
    this.#refold(this.look.now);
    const { spans, folded } = this.folding.folds;
    const facts = { count: spans.length, time: timeText(Math.round(folded)) };
    this.says = on ? this.say(spans.length === 0 ? 'st.fold.none' : 'st.fold.on', facts) : this.say('st.fold.off');
    this.restyle();
  }

  /** Unfolds a stretch, or folds it again. */
  protected turnFold(span: Span, isFolded: boolean): void {
    const { folding } = this;
    if (isFolded) folding.open(span);
    else folding.close(span);
    this.unfocus();
    // The beginning of the stretch stays in place, or the nearest visible tick.
    const inSight = Math.max(span.from, Math.min(span.to, this.tickOf(this.left() + 40)));
    this.#refold(isFolded ? span.from : inSight);
    this.says = this.say(isFolded ? 'st.fold.opened' : 'st.fold.closed', { time: lengthText(span, this.look.recorded) });
    const { now } = this.look;
    this.following &&= this.span.from <= now && now <= this.span.to;
    this.restyle();
  }

  /** The next break in a direction, if it comes before another tick. */
  protected foldBefore(from: number, to: number | undefined, step: 1 | -1): Span | undefined {
    const fold = this.folding.folds.next(from, step);
    if (fold === undefined || to === undefined) return fold;
    return (0 < step ? fold.to <= to : to <= fold.from) ? fold : undefined;
  }

  /** Moves the focus to a break. */
  protected focusFold(span: Span): void {
    this.leave();
    this.focusedFold = span;
    this.reveal(span.from);
    const plot = this.plot();
    this.pointed = { span, folded: true, x: this.xAt(span.from) + plot.ruler.breadth / 2, y: plot.top };
    this.says = `${this.#foldText(span, true)}. ${this.say('st.fold.enter')}`;
    this.refresh();
  }

  protected unfocus(): void {
    this.focusedFold = undefined;
    this.pointed = undefined;
  }

  #foldText(span: Span, isFolded: boolean): string {
    const facts = { time: lengthText(span, this.look.recorded), from: this.timeText(Math.round(span.from)), to: this.timeText(Math.round(span.to)) };
    return this.say(isFolded ? 'st.fold.break' : 'st.fold.open', { ...facts, what: this.quietText() });
  }

  /** Updates the break or handle under the pointer. Returns whether there is one. */
  #point(x: number, y: number): boolean {
    const found = this.folding.on ? foldAt(this.plot(), this.folding.opened, x, y) : undefined;
    this.renderRoot.querySelector('.stage')?.classList.toggle('turns', found !== undefined);
    if (found === undefined) {
      if (this.pointed === undefined) return false;
      this.pointed = undefined;
      this.refresh();
      return false;
    }
    if (this.pointed?.span.from === found.span.from && this.pointed.folded === found.folded) return true;
    this.leave();
    this.focusedFold = undefined;
    this.pointed = { ...found, x: found.folded ? this.xAt(found.span.from) + this.ruler.breadth / 2 : x, y: this.plot().top };
    this.refresh();
    return true;
  }

  /** The initial span: about one pixel per virtual ms, so that the lines of messages slant. */
  protected firstSpan(now: number): Span {
    const length = Math.max(200, this.right() - this.left());
    return { from: now - 0.75 * length, to: now + 0.25 * length };
  }

  #paint(): void {
    const canvas = this.renderRoot.querySelector<HTMLCanvasElement>('canvas.base');
    const on = canvas?.getContext('2d');
    if (on == null) return;
    on.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    if (!this.stale) {
      this.paintNext(new CanvasPen(on));
      return;
    }
    on.clearRect(0, 0, this.width, this.height);
    this.paintBase(new CanvasPen(on), on);
    this.stale = false;
    [this.#numbers, this.#leftOut] = [numbersOf(this.plot()), ''];
  }

  /** Leaves out the numbers of the axis that lie partly below the cursor's time. */
  #makeRoom(middle: number, reach: number): void {
    const isCovered = (number: AxisNumber): boolean => Math.abs(number.x - middle) < number.reach + reach;
    const leftOut = this.#numbers.filter(isCovered).map(({ text }) => text).join();
    if (leftOut === this.#leftOut) return;
    const on = this.renderRoot.querySelector<HTMLCanvasElement>('canvas.base')?.getContext('2d');
    if (on == null || this.palette === undefined) return;
    this.#leftOut = leftOut;
    const plot = this.plot();
    on.clearRect(0, plot.bottom + NUMBERS_FROM, this.width, this.height);
    paintNumbers(new CanvasPen(on), plot, this.palette.colors, this.#numbers.filter((number) => !isCovered(number)));
  }

  #over(): void {
    const canvas = this.renderRoot.querySelector<HTMLCanvasElement>('canvas.over');
    const on = canvas?.getContext('2d');
    if (on == null) return;
    on.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    on.clearRect(0, 0, this.width, this.height);
    const pen = new CanvasPen(on);
    this.paintOver(pen);
    const ringed = this.pointed?.folded === true ? this.pointed.span : this.focusedFold;
    if (ringed === undefined || this.palette === undefined) return;
    const plot = this.plot();
    pen.clip(plot.left - 6, 0, plot.right - plot.left + 12, plot.bottom);
    paintFoldFocus(pen, plot, this.palette, ringed);
    pen.unclip();
  }

  /** Places the cursor, and the veil over later events. */
  #place(): void {
    const cursor = this.renderRoot.querySelector<HTMLElement>('.cursor');
    const future = this.renderRoot.querySelector<HTMLElement>('.future');
    if (cursor === null || future === null) return;
    const { now, end } = this.look;
    const x = this.xAt(now);
    const inside = this.left() - 1 <= x && x <= this.right() + 1;
    cursor.hidden = !inside || this.look.file !== undefined;
    cursor.style.transform = `translateX(${(x * this.scale).toFixed(1)}px)`;
    const text = this.timeText(now);
    const label = cursor.firstElementChild as HTMLElement;
    if (label.textContent !== text) label.textContent = text;
    const reach = 4 * text.length;
    const shift = Math.max(reach - x, Math.min(0, this.width - reach - x));
    label.style.setProperty('--shift', `${(shift * this.scale).toFixed(0)}px`);
    this.#makeRoom(cursor.hidden ? Infinity : x + shift, reach + 8);
    const veiled = Math.floor(now) < end && x < this.right();
    future.hidden = !veiled;
    if (veiled) future.style.transform = `translateX(${(this.scale * Math.max(this.left(), x)).toFixed(1)}px)`;
  }

  /** Places a note `gap` pixels above a point of the picture, or below it if there is no room. */
  protected placeTip(tip: HTMLElement, x: number, y: number, gap: number, below = gap): void {
    const { scale } = this;
    const [wide, high] = [tip.offsetWidth, tip.offsetHeight];
    const left = Math.max(4, Math.min(this.width * scale - wide - 4, x * scale - wide / 2));
    const above = (y - gap) * scale - high;
    const top = above < 2 ? (y + below) * scale : above;
    tip.style.transform = `translate(${left.toFixed(0)}px, ${top.toFixed(0)}px)`;
  }

  protected timeText(tick: number): string {
    return this.look.recorded?.timeAt(tick) ?? timeText(tick);
  }

  protected xAt(tick: number): number {
    return this.left() + this.ruler.x(tick);
  }

  protected tickOf(x: number): number {
    return this.ruler.at(x - this.left());
  }

  // Navigation.

  protected move(span: Span): void {
    this.pointed = undefined;
    this.span = span;
    const { now } = this.look;
    this.following = span.from <= now && now <= span.to;
    this.stale = true;
    this.refresh();
  }

  zoom(factor: number, x = (this.left() + this.right()) / 2): void {
    const width = this.right() - this.left();
    const [held, part, reach, bounds] = [this.tickOf(x), (x - this.left()) / width, this.reach(), this.bounds()];
    const length = Math.max(SPAN_MIN, reach * factor);
    this.folding.settle(this.#quiet());
    // Breaks keep their width in pixels, so their places change with the zoom.
    const ruler = new Ruler(this.folding.folds, width / length);
    const anchor = ruler.place(held);
    const from = anchor - part * reach;
    this.move(ruler.back(zoomed({ from, to: from + reach }, factor, anchor, ruler.along(bounds))));
  }

  pan(part: number): void {
    // Keep the folds of the visible part.
    this.folding.settle(this.#quiet(), this.span.to);
    this.move(this.#along((span, bounds) => panned(span, part * lengthOf(span), bounds)));
  }

  all(): void {
    this.folding.settle(this.#quiet());
    // Twice, because the free room at the end depends on the visible span.
    this.span = this.bounds();
    this.move(this.bounds());
  }

  follow(): void {
    this.following = true;
    this.stale = true;
    this.refresh();
  }

  /** Moves the picture so that a tick is visible, without changing the current time. */
  protected reveal(tick: number): void {
    const span = this.#along((places, bounds, ruler) => showing(places, ruler.place(tick), bounds));
    if (span !== this.span) this.move(span);
  }

  protected goEvent(event: number): void {
    signal(this, 'lab-event', { event });
  }

  protected goTick(tick: number): void {
    // A file has no run whose time could change.
    if (this.look.file !== undefined) return;
    stayAt(this, Math.max(0, Math.round(tick)));
  }

  override render(): TemplateResult {
    const { say } = this;
    const isFile = this.look.file !== undefined;
    return html`
      <div class="tools" role="toolbar" aria-label=${this.label()}>
        ${this.extraTools()}
        <button class="plain fold" ?hidden=${isFile} aria-pressed=${this.folded} aria-label=${say('st.fold')} title=${say('st.fold.label', { what: this.quietText() })} @click=${() => this.fold(!this.folded)} data-testid="fold">
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${FOLD_SIGN}></path></svg>
        </button>
        <span class="gap"></span>
        <span class="pair"><button class="plain" @click=${() => this.zoom(1.6)} aria-label=${say('st.out')} title=${say('st.out')} data-testid="zoom-out">−</button>
        <button class="plain" @click=${() => this.zoom(1 / 1.6)} aria-label=${say('st.in')} title=${say('st.in')} data-testid="zoom-in">+</button></span>
        <button class="plain all" @click=${() => this.all()} title=${say('st.all.label')} data-testid="zoom-all">${say('st.all')}</button>
        <button class="plain" ?hidden=${isFile} aria-pressed=${this.following} @click=${() => (this.following ? (this.following = false) : this.follow())} title=${say('st.follow.label')} data-testid="follow">${say('st.follow')}</button>
        <button class="plain" aria-expanded=${this.sheet === 'legend'} @click=${() => this.toggle('legend')} title=${say('st.legend.label')} data-testid="legend-button">${say('st.legend')}</button>
        <button class="plain" aria-expanded=${this.sheet === 'export'} @click=${() => this.toggle('export')} title=${say('st.export.label')} data-testid="export-button">${say('st.export')}</button>
 ${this.modest ? nothing : html`<button class="plain widen" aria-pressed=${this.wide} aria-label=${say('st.wide')} title=${say(this.wide ? 'st.narrow' : 'st.wide')} @click=${() => signal(this, 'lab-widen', null)} data-testid="widen">
          <svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${this.wide ? 'M1 8h5M4 5l3 3l-3 3M15 8h-5M12 5l-3 3l3 3' : 'M6 8H1M4 5L1 8l3 3M10 8h5M12 5l3 3l-3 3'}></path></svg>
        </button>`}
      </div>
      <div class="field"><div
        class="stage"
        role="application"
        tabindex="0"
        aria-label=${this.label()}
        aria-describedby="hint"
        data-testid="plot"
        @wheel=${this.#gestures.wheel}
        @pointerdown=${this.#gestures.down}
        @pointermove=${this.#gestures.moved}
        @pointerup=${this.#gestures.up}
        @pointercancel=${this.#gestures.up}
        @pointerleave=${this.#left}
        @keydown=${this.#keydown}
        @blur=${this.#left}
      >
        <canvas class="base" aria-hidden="true"></canvas>
        <div class="future" hidden></div>
        <canvas class="over" aria-hidden="true"></canvas>
        <div class="cursor" aria-hidden="true" hidden><span></span></div>
        ${this.vacant ? html`<p class="empty">${this.emptyText()}</p>` : nothing}
        ${this.pointed === undefined ? this.tip() : this.#foldTip(this.pointed)}
      </div>
      ${this.sheet === 'legend' ? this.#legend() : nothing}
      ${this.sheet === 'export' ? this.#exportMenu() : nothing}
      ${this.sheet === 'lanes' ? this.lanesSheet() : nothing}
      </div>
      <p class="hidden-text" id="hint">${this.hint()}</p>
      <p class="hidden-text" role="status" data-testid="plot-says">${this.says}</p>
      <span class="probe"></span>
    `;
  }

  #foldTip({ span, folded }: { readonly span: Span; readonly folded: boolean }): TemplateResult {
    return html`<div class="tip" aria-hidden="true" data-testid="plot-tip">
      ${this.#foldText(span, folded)}<small>${this.say(folded ? 'st.fold.enter' : 'st.fold.again')}</small>
    </div>`;
  }

  #legend(): TemplateResult {
    return html`<div class="sheet legend" role="group" tabindex="0" aria-label=${this.say('st.legend.label')} data-testid="legend">
      <ul>
        ${this.signs().map(({ means }) => html`<li><canvas width="84" height="40"></canvas>${means}</li>`)}
      </ul>
    </div>`;
  }

  #exportMenu(): TemplateResult {
    const { say } = this;
    return html`<div class="sheet" role="group" aria-label=${say('st.export.label')}>
      <button @click=${() => this.#export('svg')} data-testid="export-svg">${say('st.export.svg')}</button>
      <button @click=${() => void this.#export('png')} data-testid="export-png">${say('st.export.png')}</button>
    </div>`;
  }

  /** The list of lanes to show, for diagrams with a choice. */
  protected lanesSheet(): TemplateResult | typeof nothing {
    return nothing;
  }

  protected toggle(sheet: 'legend' | 'export' | 'lanes'): void {
    this.sheet = this.sheet === sheet ? undefined : sheet;
  }

  protected override firstUpdated(): void {
    const stage = this.renderRoot.querySelector('.stage');
    // It reports after layout, and the picture follows in the next frame, so the panel does not wait for it.
    if (stage !== null) this.#observer.observe(stage);
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('theme') || changed.has('t')) this.restyle();
    if (changed.get('wide') !== undefined) this.#measure();
    const tip = this.pointed === undefined ? null : this.renderRoot.querySelector<HTMLElement>('.tip');
    if (tip !== null && this.pointed !== undefined) this.placeTip(tip, this.pointed.x, this.pointed.y, 8, 8);
    const { palette } = this;
    if (this.sheet !== 'legend' || palette === undefined) return;
    const signs = this.signs();
    for (const [i, canvas] of this.renderRoot.querySelectorAll<HTMLCanvasElement>('.legend canvas').entries()) {
      const on = canvas.getContext('2d');
      if (on === null) continue;
      on.setTransform(2, 0, 0, 2, 0, 0);
      on.clearRect(0, 0, 42, 20);
      signs[i]?.draw(new CanvasPen(on), 21, 10, palette);
    }
  }

  // Export.

  /** The words of an exported picture, and the height that it needs. */
  protected slideHead(): Omit<Slide, 'signs' | 'paint' | 'format'> {
    const { say, look, span } = this;
    const times = { from: this.timeText(span.from), to: this.timeText(span.to), now: this.timeText(look.now) };
    return {
      title: look.story === '' ? `${this.label()} · ${this.t('header.seed')} ${look.seed}` : look.story,
      subtitle: `${say('st.title.part', times)} · ${say('st.title')}`,
    };
  }

  #slide(format: Format = 'slide'): Slide {
    return { ...this.slideHead(), format, signs: this.slideSigns(), paint: (pen, box) => this.paintFile(pen, box) };
  }

  /** The picture as an SVG file, in the colours that are in force. For paper, they differ from those of the canvas. */
  svg(format?: Format): string {
    const ofCanvas = this.palette;
    this.palette = readPalette(this.renderRoot, ofCanvas);
    try {
      return slideAsSvg(this.#slide(format), this.palette, this.label(), this.about());
    } finally {
      this.palette = ofCanvas;
    }
  }

  async #export(kind: 'svg' | 'png'): Promise<void> {
    this.sheet = undefined;
    const file = `${this.fileName()}.${kind}`;
    const blob = kind === 'svg' ? new Blob([this.svg()], { type: 'image/svg+xml' }) : await slideAsPng(this.#slide(), this.palette ?? readPalette(this.renderRoot, undefined));
    if (blob === null) return;
    download(blob, file);
    this.says = this.say('st.exported', { file });
  }

  // Clicks and keys.

  #click(x: number, y: number): void {
    this.sheet = undefined;
    const found = this.folding.on ? foldAt(this.plot(), this.folding.opened, x, y) : undefined;
    if (found === undefined) this.press(x, y);
    else this.turnFold(found.span, found.folded);
  }

  #left(): void {
    this.leave();
    if (this.pointed === undefined) return;
    this.unfocus();
    this.refresh();
  }

  #keydown(event: KeyboardEvent): void {
    if (!isCommand(event)) return;
    if (!this.#ownKey(event.key) && !this.key(event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  #ownKey(key: string): boolean {
    switch (key) {
      case '+':
      case '=':
        this.zoom(1 / 1.6);
        return true;
      case '-':
        this.zoom(1.6);
        return true;
      case 'PageDown':
        this.pan(0.8);
        return true;
      case 'PageUp':
        this.pan(-0.8);
        return true;
      case 'f':
        this.follow();
        return true;
      case 'q':
        this.fold(!this.folded);
        return true;
      case 'Q': {
        const span = this.folding.opened.find((each) => each.from <= this.focusTick() && this.focusTick() <= each.to);
        if (span !== undefined) this.turnFold(span, false);
        return true;
      }
      case 'Enter':
        if (this.focusedFold === undefined) return false;
        this.turnFold(this.focusedFold, true);
        return true;
      case 'Escape':
        if (this.sheet === undefined && this.focusedFold !== undefined) {
          this.unfocus();
          this.refresh();
          return true;
        }
        if (this.sheet === undefined) return false;
        this.sheet = undefined;
        return true;
      default:
        return false;
    }
  }
}
