/** The clients' history: a bar for each call, and the moments that explain all replies, or why there are none. */
import { LIVENESS } from '../narration/violation-text.ts';
import { signsOf } from '../run/command.ts';
import { html, nothing, type TemplateResult } from 'lit';
import type { EngineReader, OperationView } from '../engine/engine.ts';
import { timeText } from '../i18n/translate.ts';
import { OUTCOME, RULING, CallStore, contradictionOf, type Contradiction } from './client-calls.ts';
import { gutterFor, heightFor, laneAt, rowsOf, xOf, type Plot } from './lanes.ts';
import { historySigns } from './legend.ts';
import { barHeight, paintFocus, paintHistory, type HistoryPicture } from './paint-calls.ts';
import type { Pen } from './canvas-and-svg-pen.ts';
import { historyOf, type OwnedHistory } from './run-reader.ts';
import { within, type Span } from './viewport.ts';
import { plotStyles } from './diagrams.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { signal } from '../ui/view-events.ts';
import type { Heading, Sign, Slide } from './slide.ts';
import { RACING_FROM, TimePlot, type Look } from './time-plot.ts';

/** While time runs, keys are judged at this interval in real ms, and only if they have grown by this share. */
const JUDGED_EVERY = 300;
const GROWN_BY = 24;
/** Real ms between two pictures while time runs. */
const PAINTED_EVERY = 100;
/** Milliseconds per frame for judging; at least one key is always judged. */
const JUDGING = 2;
/** The reach of the pointer around a call, in pixels. */
const NEAR = 6;
/** Later than the end of any finished call. */
const FAR = 1e12;
/** The most calls that are described in words. */
const WORDS_MAX = 220;
/** The ticks of a file that are shown at first, and those around its ends. One call after another takes 20. */
const FILE_SPAN = 320;
const FILE_ROOM = 5;
/** The least height of the lanes in an exported picture of a file. */
const FILE_HEIGHT = 360;

const TICK = 'M2.5 8.5l3.5 3.5L13.5 4';
const DIAMOND = 'M8 1.5L14.5 8L8 14.5L1.5 8Z';

type Verdict =
  | { readonly kind: 'none' | 'open' }
  | { readonly kind: 'linearizable'; readonly count: number }
  | { readonly kind: 'unknown'; readonly key: string }
  | { readonly kind: 'illegal'; readonly key: string; readonly found: Contradiction };

export class KvraftHistory extends TimePlot {
  static override properties = {
    ...TimePlot.properties,
    heading: { attribute: false },
    shown: { state: true },
    keys: { state: true },
    verdict: { state: true },
    told: { state: true },
    isUnsafe: { state: true },
  };
  static override styles = [shared, plotStyles];

  /** The words of a screen that gives the verdict itself. An exported picture has them too. */
  declare heading: Heading | undefined;
  /** The key that is shown; undefined shows all. */
  declare shown: number | undefined;
  declare keys: readonly string[];
  declare verdict: Verdict;
  declare told: number | undefined;
  /** Whether the run has violated a property of safety. */
  declare isUnsafe: boolean;

  readonly store = new CallStore();
  #source: OwnedHistory | undefined;
  /** See `OwnedHistory.window`. */
  #window = 0;
  #judged = 0;
  #texts: { readonly key: string; readonly from: number; readonly all: readonly OperationView[] } = {
    key: '',
    from: 0,
    all: [],
  };
  #focused: number | undefined;
  #behind = false;
  /** The faults of the cluster when the history was last painted. */
  #marks: Look['marks'] = [];
  #painted = 0;
  /** The number of violations that `isUnsafe` is about. */
  #violations = 0;

  constructor() {
    super();
    this.shown = undefined;
    this.keys = [];
    this.verdict = { kind: 'none' };
  }

  protected begin(engine: EngineReader | undefined): void {
    this.#source?.free();
    this.#source = this.look.file?.open() ?? (engine && historyOf(engine));
    this.#window = 0;
    this.store.clear();
    this.shown = undefined;
    this.keys = [];
    this.verdict = { kind: 'none' };
    this.told = undefined;
    this.#focused = undefined;
    this.#violations = 0;
    this.isUnsafe = false;
  }

  protected read(look: Look): boolean {
    const source = this.#source;
    if (source === undefined) return false;
    this.#noteViolations(look);
    const held = this.store.count;
    const changed = this.store.follow(source);
    // In another branch the calls are different.
    if (this.store.count < held) this.unsettled = true;
    const moved = source.window() !== this.#window;
    if (moved) this.#takeWindow(source);
    const judged = this.#judge(source, look.playing);
    // At high speed, the count in the verdict changes only as often as keys are judged.
    const isNews = changed && (!look.playing || look.speed < RACING_FROM);
    if (isNews || judged || moved) this.#settle(source);
    this.vacant = this.store.count === 0;
    const marked = look.marks !== this.#marks;
    this.#marks = look.marks;
    this.#behind ||= changed || judged || marked;
    // Nobody could read bars that change faster.
    const now = performance.now();
    if (!this.#behind || (look.playing && now - this.#painted < PAINTED_EVERY)) return false;
    this.#painted = now;
    this.#behind = false;
    return true;
  }

  #noteViolations({ engine, file, view }: Look): void {
    if (file !== undefined || view.violations === this.#violations) return;
    this.#violations = view.violations;
    this.isUnsafe = engine?.violations().some(({ judge }) => !LIVENESS.includes(judge)) ?? false;
  }

  /** Keeps the chosen key, and judges at once so that the verdict does not flicker. */
  #takeWindow(source: OwnedHistory): void {
    this.#window = source.window();
    const name = this.keys[this.shown ?? -1];
    const key = name === undefined ? -1 : source.keys().indexOf(name);
    this.shown = key < 0 ? undefined : key;
    this.told = undefined;
    this.#focused = undefined;
    this.unsettled = true;
    source.judge(JUDGING, 0);
    this.#judged = 0;
  }

  #judge(source: OwnedHistory, playing: boolean): boolean {
    const now = performance.now();
    if (playing && now - this.#judged < JUDGED_EVERY) return false;
    this.#judged = now;
    const judged = source.judge(JUDGING, playing ? GROWN_BY : 0);
    // There may be more keys than fit into a frame.
    if (0 < judged && !playing) this.refresh();
    return 0 < judged;
  }

  #settle(source: OwnedHistory): void {
    const rulings = source.rulings();
    this.keys = source.keys();
    if (this.shown !== undefined && this.keys.length <= this.shown) this.shown = undefined;
    const broken = rulings.indexOf(RULING.illegal);
    const unknown = rulings.indexOf(RULING.unknown);
    if (0 <= broken) {
      const found = contradictionOf(broken, source.culprits(broken));
      if (found !== undefined) {
        if (this.verdict.kind !== 'illegal') this.#accuse(found);
        this.verdict = { kind: 'illegal', key: this.keys[broken] ?? '', found };
        return;
      }
    }
    if (this.store.count === 0) this.verdict = { kind: 'none' };
    else if (0 <= unknown) this.verdict = { kind: 'unknown', key: this.keys[unknown] ?? '' };
    else if (rulings.includes(RULING.open)) this.verdict = { kind: 'open' };
    else this.verdict = { kind: 'linearizable', count: this.store.count };
  }

  /** Selects the key of a contradiction, and shows its calls. */
  #accuse({ key, culprits }: Contradiction): void {
    this.shown = key;
    const [first] = culprits;
    if (first === undefined) return;
    const { call, returned } = this.store;
    const from = culprits.reduce((least, at) => Math.min(least, call[at] ?? 0), call[first] ?? 0);
    const to = culprits.reduce((most, at) => Math.max(most, call[at] ?? 0, returned[at] ?? 0), from);
    const room = Math.max(40, (to - from) * 0.25);
    if (to <= this.look.end) this.move({ from: from - room, to: to + room });
  }

  /** Brings a call into sight, at a size at which its neighbours can be read, and describes it. */
  async showCall(at: number): Promise<void> {
    const { store, span } = this;
    const from = store.call[at] ?? 0;
    if (FILE_SPAN < span.to - span.from) this.move(within({ from: from - FILE_SPAN / 2, to: from + FILE_SPAN / 2 }, this.bounds()));
    this.#focus(at);
    await this.updateComplete;
    this.renderRoot.querySelector('.tip')?.scrollIntoView({ block: 'nearest' });
  }

  protected bounds(): Span {
    if (this.look.file !== undefined) return { from: -FILE_ROOM, to: this.look.end };
    const end = Math.max(this.look.end, this.look.now);
    const from = this.#window === 0 || this.store.count === 0 ? 0 : Math.min(this.look.now, this.store.call[0] ?? 0);
    return { from, to: Math.max(from + 400, end + this.room(from, end)) };
  }

  /** The latest calls. */
  protected override firstSpan(now: number): Span {
    if (this.look.file !== undefined) return { from: now - FILE_SPAN, to: now };
    const plain = super.firstSpan(now);
    const first = this.store.call[Math.max(0, this.store.count - 12)];
    if (this.store.count === 0 || first === undefined) return plain;
    const from = Math.min(plain.from, first - 0.1 * (now - first));
    return { from, to: now + 0.12 * (now - from) };
  }

  protected quiet(until: number): readonly Span[] {
    return this.store.quiet(until, this.look.marks.map(({ tick }) => tick));
  }

  protected quietText(): string {
    return this.say('hi.fold.quiet');
  }

  protected left(): number {
    return this.#gutter(this.width);
  }
  protected right(): number {
    return this.width - 10;
  }

  #gutter(width: number): number {
    return gutterFor(this.look.file?.names ?? [], width);
  }

  protected plot(): Plot {
    return this.#plotIn(this.width, this.height, 0);
  }

  #plotIn(width: number, height: number, roof: number): Plot {
    const clients = (this.look.file?.names ?? this.look.view.clients).length;
    return rowsOf(clients, width, height, this.span, roof, this.folding.folds, this.#gutter(width));
  }

  #picture(plot = this.plot()): HistoryPicture | undefined {
    const { palette, store, verdict } = this;
    const source = this.#source;
    if (palette === undefined || source === undefined) return undefined;
    const [from, to] = store.inSight(plot.span.from, plot.span.to);
    return {
      store,
      plot,
      palette,
      key: this.shown,
      contradiction: verdict.kind === 'illegal' ? verdict.found : undefined,
      from,
      to,
      points: source.points(from, to),
      marks: this.look.marks,
      serverNames: this.serverNames,
      text: this.#texter(source, from, to),
      opened: this.folding.opened,
      timeless: this.look.file !== undefined,
      names: this.look.file?.names,
    };
  }

  /** The labels of the visible calls, read once for a span of time. */
  #texter(source: OwnedHistory, from: number, to: number): (at: number) => string {
    const label = (operation: OperationView | undefined): string => {
      if (operation === undefined) return '';
      const command = operation.request ? signsOf(operation.request) : operation.command;
      return operation.result === '' ? command : `${command} → ${operation.result}`;
    };
    if (WORDS_MAX < to - from) return (at) => (this.#isCulprit(at) ? label(source.operations(at, at + 1)[0]) : '');
    const key = `${from} ${to} ${this.store.version}`;
    if (key !== this.#texts.key) this.#texts = { key, from, all: source.operations(from, to) };
    return (at) => label(this.#texts.all[at - this.#texts.from] ?? source.operations(at, at + 1)[0]);
  }

  protected paintBase(pen: Pen): void {
    const picture = this.#picture();
    if (picture !== undefined) paintHistory(pen, picture);
  }

  protected paintNext(): void {}

  protected paintOver(pen: Pen): void {
    const at = this.told ?? this.#focused;
    const picture = at === undefined || this.store.count <= at ? undefined : this.#picture();
    if (picture !== undefined && at !== undefined) paintFocus(pen, picture, at);
  }

  #pick(x: number, y: number): number | undefined {
    const plot = this.plot();
    const lane = laneAt(plot, y);
    if (lane === undefined || barHeight(plot) / 2 + 6 < Math.abs(y - lane.y)) return undefined;
    const { store } = this;
    const row = store.row(-lane.party);
    let best: number | undefined;
    let least = Number.POSITIVE_INFINITY;
    const last = store.placeAt(-lane.party, this.tickOf(x + NEAR));
    for (let place = Math.max(0, last - 40); place <= last && place < row.length; place++) {
      const at = row[place] ?? 0;
      if (this.shown !== undefined && store.key[at] !== this.shown && !this.#isCulprit(at)) continue;
      const away = Math.max(xOf(plot, store.call[at] ?? 0) - x, x - xOf(plot, Math.min(FAR, store.endOf(at))), 0);
      // Of two overlapping calls, the later one is on top.
      if (away <= NEAR && away <= least) [best, least] = [at, away];
    }
    return best;
  }

  #isCulprit(at: number): boolean {
    return this.verdict.kind === 'illegal' && this.verdict.found.marked.has(at);
  }

  protected hover(x: number, y: number): void {
    const at = this.#pick(x, y);
    if (at === this.told) return;
    this.told = at;
    this.refresh();
  }

  protected leave(): void {
    if (this.told === undefined) return;
    this.told = undefined;
    this.refresh();
  }

  protected press(x: number, y: number): void {
    const at = this.#pick(x, y);
    if (at === undefined) {
      if (this.left() <= x) this.goTick(Math.min(this.look.end, this.tickOf(x)));
      return;
    }
    const { store } = this;
    const [call, end] = [store.call[at] ?? 0, store.returned[at] ?? -1];
    const tick = this.tickOf(x);
    // Go to the end of the call that is nearer to the pointer.
    this.#go(at, 0 <= end && Math.abs(end - tick) < Math.abs(tick - call));
  }

  #go(at: number, toEnd: boolean): void {
    const { store } = this;
    this.#focused = at;
    if (this.look.file !== undefined) {
      this.#focus(at);
      return;
    }
    const returned = store.returned[at] ?? -1;
    signal(this, 'lab-select', { selection: { kind: 'client', id: store.client[at] ?? 1 } });
    this.goTick(toEnd && 0 <= returned ? returned : (store.call[at] ?? 0));
  }

  protected key(event: KeyboardEvent): boolean {
    const { store } = this;
    const at = this.#focused !== undefined && this.#focused < store.count ? this.#focused : undefined;
    switch (event.key) {
      case 'ArrowLeft':
      case 'ArrowRight': {
        const client = at === undefined ? 1 : (store.client[at] ?? 1);
        const row = store.row(client);
        const step = event.key === 'ArrowRight' ? 1 : -1;
        const { focusedFold } = this;
        const place = at === undefined ? store.placeAt(client, this.look.now) : row.indexOf(at) + step;
        this.#focusOr(row[place], at, focusedFold, step);
        return true;
      }
      case 'ArrowUp':
      case 'ArrowDown': {
        const client = (at === undefined ? 0 : (store.client[at] ?? 1)) + (event.key === 'ArrowDown' ? 1 : -1);
        const tick = at === undefined ? this.look.now : (store.call[at] ?? 0);
        this.#focus(store.row(client)[store.placeAt(client, tick)]);
        return true;
      }
      case 'Home':
      case 'End': {
        const row = store.row(at === undefined ? 1 : (store.client[at] ?? 1));
        this.#focus(event.key === 'Home' ? row[0] : row.at(-1));
        return true;
      }
      case 'Enter':
        if (at !== undefined) this.#go(at, event.shiftKey);
        return at !== undefined;
      case 'Escape':
        if (at === undefined) return false;
        this.#focused = undefined;
        this.told = undefined;
        this.refresh();
        return true;
      default:
        return false;
    }
  }

  protected focusTick(): number {
    const { store, look } = this;
    return this.#focused !== undefined && this.#focused < store.count ? (store.call[this.#focused] ?? 0) : look.now;
  }

  /** Moves the focus to the client's next call, or to a break before it. */
  #focusOr(next: number | undefined, at: number | undefined, fold: Span | undefined, step: 1 | -1): void {
    const { store } = this;
    const tick = fold === undefined ? (at === undefined ? this.look.now : (store.call[at] ?? 0)) : 0 < step ? fold.to : fold.from;
    const way = at === undefined && fold === undefined ? -1 : step;
    const call = next === undefined ? undefined : store.call[next];
    const passed = this.foldBefore(tick, call, way);
    if (passed !== undefined) this.focusFold(passed);
    else this.#focus(next);
  }

  #focus(at: number | undefined): void {
    if (at === undefined) return;
    this.unfocus();
    this.#focused = at;
    this.told = at;
    this.reveal(this.store.call[at] ?? 0);
    this.says = this.#lines(at).join(' ');
    this.refresh();
  }

  /** The description of a call: the call itself, its times, and the verdict. */
  #lines(at: number): readonly string[] {
    const { store, say } = this;
    const operation = this.#source?.operations(at, at + 1)[0];
    if (operation === undefined) return [];
    const facts = {
      client: this.look.file?.names[operation.client - 1] ?? `C${operation.client}`,
      number: operation.number,
      command: operation.command,
      result: operation.result,
    };
    const outcome = store.outcome[at];
    const open = outcome === OUTCOME.open;
    const call = timeText(store.call[at] ?? 0);
    const returned = store.returned[at] ?? -1;
    const timeless = this.look.file !== undefined;
    const lines = timeless
      ? [say('hi.line', facts)]
      : [
          say(open ? 'hi.call.open' : outcome === OUTCOME.unknown ? 'hi.call.unknown' : 'hi.call', facts),
          returned < 0 ? say('hi.times.open', { call }) : say('hi.times', { call, returned: timeText(returned) }),
        ];
    const { verdict } = this;
    if (verdict.kind === 'illegal' && this.#isCulprit(at)) {
      const culprit = verdict.found.culprits.indexOf(at);
      const answers = this.#source?.couldHaveSeen(verdict.found.key, culprit) ?? [];
      lines.push(say('hi.culprit'));
      if (verdict.found.stuck === at) lines.push(say('hi.stuck'));
      if (0 < answers.length) lines.push(say('hi.could', { answers: answers.join(' / ') }));
      return lines;
    }
    const point = this.#source?.points(at, at + 1)[0] ?? -1;
    if (0 <= point) lines.push(...(timeless ? [] : [say('hi.point', { time: timeText(point) })]));
    else if (verdict.kind === 'linearizable' && !open) lines.push(say('hi.point.none'));
    return lines;
  }

  protected tip(): TemplateResult | typeof nothing {
    const { told } = this;
    if (told === undefined || this.store.count <= told) return nothing;
    const [first = '', ...others] = this.#lines(told);
    return html`<div class="tip" aria-hidden="true" data-testid="plot-tip">
      ${first}${others.map((line) => html`<small>${line}</small>`)}
    </div>`;
  }

  protected override updated(changed: Map<PropertyKey, unknown>): void {
    super.updated(changed);
    if (changed.has('shown')) this.restyle();
    const tip = this.renderRoot.querySelector<HTMLElement>('.tip');
    const { told, store } = this;
    if (tip === null || told === undefined) return;
    const plot = this.plot();
    const y = plot.lanes.find((lane) => -lane.party === store.client[told])?.y ?? 0;
    const end = Math.min(this.span.to, store.endOf(told));
    const x = (Math.max(plot.left, this.xAt(store.call[told] ?? 0)) + this.xAt(end)) / 2;
    this.placeTip(tip, x, y, barHeight(plot) / 2 + 10);
  }

  protected extraTools(): TemplateResult {
    const { say, keys, shown } = this;
    const choices = [...keys.entries()];
    // Each window has the keys in another order.
    if (this.#window !== 0) choices.sort(([, a], [, b]) => (a < b ? -1 : 1));
    return html`
      ${
        keys.length < 2
          ? nothing
          : html`<select aria-label=${say('hi.key.label')} @change=${this.#choose} data-testid="history-key">
              <option value="-1" .selected=${shown === undefined}>${say('hi.key.all')}</option>
              ${choices.map(([key, name]) => html`<option value=${key} .selected=${shown === key}>${name}</option>`)}
            </select>`
      }
      ${this.heading === undefined ? this.#verdictView() : nothing}
    `;
  }

  #verdictView(): TemplateResult {
    const { verdict } = this;
    return html`
      <div class="verdict ${verdict.kind === 'illegal' ? 'broken' : ''}" role="status" data-testid="verdict">
        ${
          verdict.kind === 'linearizable' || verdict.kind === 'illegal'
            ? html`<svg viewBox="0 0 16 16" class="lines" aria-hidden="true"><path d=${verdict.kind === 'illegal' ? DIAMOND : TICK}></path></svg>`
            : nothing
        }
        <span title=${this.#verdictText()}>${this.#verdictText()}</span>
      </div>
    `;
  }

  #verdictText(): string {
    const { say, verdict } = this;
    switch (verdict.kind) {
      case 'none':
        return say('hi.none');
      case 'open':
        return say('hi.open');
      case 'linearizable':
        if (this.isUnsafe) return say('hi.linearizable.unseen');
        return say(this.#window === 0 ? 'hi.linearizable' : 'hi.linearizable.recent', { count: verdict.count });
      case 'unknown':
        return say('hi.unknown', { key: verdict.key });
      case 'illegal': {
        const { minimal, culprits } = verdict.found;
        if (!minimal) return say('hi.illegal.search', { key: verdict.key });
        return say('hi.illegal', { key: verdict.key, count: culprits.length });
      }
      default:
        return verdict satisfies never;
    }
  }

  readonly #choose = (event: Event): void => {
    const key = Number((event.target as HTMLSelectElement).value);
    this.shown = key < 0 ? undefined : key;
  };

  protected label(): string {
    return this.say('hi.label');
  }
  protected hint(): string {
    return this.say(this.look.file === undefined ? 'hi.hint' : 'hi.hint.file');
  }
  protected emptyText(): string {
    return this.say(this.look.file === undefined ? 'hi.empty' : 'hi.none');
  }
  protected signs(): readonly Sign[] {
    return historySigns(this.say, this.folded, this.look.file !== undefined);
  }
  protected fileName(): string {
    return 'kvraft-history';
  }
  protected about(): string {
    const { file } = this.look;
    if (this.heading !== undefined) return `${this.heading.subtitle} · ${this.heading.title}`;
    if (file !== undefined) return this.say('hi.about.file', { count: file.count, name: file.name });
    return this.say('hi.about', {
      count: this.store.count,
      seed: this.look.seed,
      from: timeText(this.span.from),
      to: timeText(this.span.to),
    });
  }

  /** The ticks of a file are no times. */
  protected override slideHead(): Omit<Slide, 'signs' | 'paint' | 'format'> {
    const { file } = this.look;
    if (file === undefined) return super.slideHead();
    const { title, subtitle, notes = [] } = this.heading ?? { title: file.name, subtitle: this.label() };
    const key = this.keys.length < 2 ? undefined : this.keys[this.shown ?? -1];
    const parts = [subtitle, ...(key === undefined ? [] : [this.say('hi.key.only', { key })]), this.say('st.title')];
    return { title, subtitle: parts.join(' · '), notes, needs: Math.max(FILE_HEIGHT, heightFor(file.names.length)) };
  }

  protected paintFile(pen: Pen, box: { top: number; width: number; height: number }): void {
    const plot = this.#plotIn(box.width - 30, box.height, box.top);
    const picture = this.#picture(plot);
    if (picture !== undefined) paintHistory(pen, picture);
    if (picture === undefined || this.palette === undefined || this.heading !== undefined) return;
    const { colors } = this.palette;
    const color = this.verdict.kind === 'illegal' ? colors.broken : colors.ink;
    pen.text(this.#verdictText(), plot.right - 6, box.top + 14, { color, size: 14, weight: 600, anchor: 'end' });
  }
}

customElements.define('kvraft-history', KvraftHistory);
