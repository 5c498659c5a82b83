/**
 * A row for each server: its name, its log with a column for each index, and its store. It fills the box that it is
 * given, and reads only the indexes that it shows.
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import type { OperationView } from '../engine/engine.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import type { Command } from '../run/command.ts';
import { fateOf } from '../run/entry-fate.ts';
import { isCommand } from '../ui/command-key.ts';
import { watchSize } from '../ui/resize-controller.ts';
import { shared } from '../ui/shared.styles.ts';
import { TextRuler } from '../ui/text-ruler.ts';
import { Translated } from '../ui/translated.ts';
import { differs, signal, type Named, type Selection } from '../ui/view-events.ts';
import { ColumnNeeds, type Content } from './column-needs.ts';
import { entryCard } from './entry-card.ts';
import { wordsOf, type PartialLogs } from './log-cell.ts';
import { countOf, indexesOf, placeOf } from './log-columns.ts';
import { logLegend, logTools } from './log-footer.ts';
import { differenceOf, piecesOf, type Piece } from './log-pieces.ts';
import { LARGE, NEWEST, ticksOf } from './log-plan.ts';
import type { LogLabel, Place, Plan } from './log-plan.ts';
import { LogReader, type Range, type ReadLogs } from './log-reader.ts';
import { idOf, includes, litBy } from './log-row.ts';
import type { LogMark, LogRow, Peer, RowDrawing } from './log-row.ts';
import { logsStyles } from './logs.styles.ts';
import { layoutOf, type RowLayout, type RowPart } from './row-layout.ts';
import { planRows, rangeAround, type RowPlan } from './row-plan.ts';
import { storeStyles } from './row-store.styles.ts';
import { storeHead, type StoreDrawing } from './row-store.ts';
import { serverRowStyles } from './server-row.styles.ts';
import { labelPrefix, serverRow, type RowInside, type RowLabel, type ServerDrawing } from './server-row.ts';
import type { Stores } from './store-columns.ts';
import { choiceStyles } from './store-key.ts';

export type { LogLabel, LogMark, PartialLogs, ReadLogs };

/** Returns a client's call, if it is among its latest. */
export type ReadCall = (client: number, number: number) => OperationView | undefined;

interface Cell {
  readonly server: number;
  readonly index: number;
}

/** The size of text, in pixels, for which the plan's sizes are meant. */
const TEXT = 13;
/** A pointer that moves this many pixels drags the logs. */
const DRAG = 8;
/** The height that the entry's card may need. */
const CARD = 72;
/** The sizes of large text, of a value and of a label, as in the styles. A command has size 1. */
const SIZES = { large: 1.25, value: 1.125, label: 1.1 };
const NO_STORES: Stores = { servers: [] };
const UNMEASURED = { width: 520, height: 220, unit: 1 };

export class KvraftLogs extends Translated {
  static override properties = {
    parts: { attribute: false, hasChanged: differs },
    stores: { attribute: false },
    key: { attribute: false },
    labels: { attribute: false, hasChanged: differs },
    opens: { attribute: false },
    inside: { attribute: false },
    showsFields: { state: true },
    read: { attribute: false },
    view: { attribute: false },
    leader: { attribute: false },
    partial: { attribute: false },
    range: { attribute: false, hasChanged: differs },
    label: { attribute: false },
    marks: { attribute: false, hasChanged: differs },
    lit: { attribute: false },
    subject: { attribute: false, hasChanged: differs },
    hidesPeers: { attribute: false },
    named: { attribute: false, hasChanged: differs },
    spoken: { attribute: false },
    notes: { attribute: false },
    plain: { type: Boolean, reflect: true },
    isRushing: { attribute: false },
    hasTraffic: { attribute: false },
    coming: { attribute: false, hasChanged: differs },
    selection: { attribute: false },
    place: { state: true },
    cursor: { state: true },
    pointed: { state: true },
    box: { state: true },
  };
  static override styles = [shared, logsStyles, choiceStyles, storeStyles, serverRowStyles];

  declare parts: readonly RowPart[];
  declare stores: Stores | undefined;
  /** The chosen key, which always has a column. */
  declare key: string | undefined;
  /** The labels of a step. With any list, even an empty one, the rows keep room for labels. */
  declare labels: readonly RowLabel[] | undefined;
  /** Whether each row has a button that opens it. */
  declare opens: boolean | undefined;
  declare inside: RowInside | undefined;
  declare showsFields: boolean | undefined;
  /** Whether the ring is beside the rows. It then shows the Clerks and the messages. */
  declare hasRing: boolean | undefined;
  declare choose: ((key: string) => void) | undefined;
  declare read: ReadLogs;
  /** The cluster at the last change of a log, a commit index or an applied index. */
  declare view: ClusterView;
  /** The leader's state, with which the followers are compared. */
  declare leader: { readonly id: number; readonly peers: readonly Peer[] } | undefined;
  declare partial: PartialLogs | undefined;
  /** The indexes and the label, if they are not to be chosen from the data. */
  declare range: Range | undefined;
  declare label: LogLabel | undefined;
  declare marks: readonly LogMark[];
  /** The thing whose name the reader points at. */
  declare lit: Named | undefined;
  /** The things that a step is about. */
  declare subject: readonly Named[] | undefined;
  declare hidesPeers: boolean | undefined;
  /** The indexes that the caption names. They stay in view. */
  declare named: readonly number[] | undefined;
  /** The index of the call that the headline speaks of. */
  declare spoken: number | undefined;
  /** A text for the end of a server's row. */
  declare notes: ReadonlyMap<number, string> | undefined;
  /** Whether it is a picture only, which compares nothing by itself, and selects nothing. */
  declare plain: boolean;
  /** Whether entries arrive faster than anybody can read them. */
  declare isRushing: boolean | undefined;
  /** Whether clients send requests by themselves. */
  declare hasTraffic: boolean | undefined;
  /** The reader's request, until it is in a log. */
  declare coming: Command | undefined;
  declare selection: Selection | undefined;
  declare place: Place | undefined;
  /** The cell with the keyboard cursor, and the one that the card describes. */
  declare cursor: Cell | undefined;
  declare pointed: Cell | undefined;
  /** The room for indexes and rows in the plan's pixels, and the size of one such pixel. */
  declare box: { readonly width: number; readonly height: number; readonly unit: number };

  readCall: ReadCall = () => undefined;
  /** Hears a click on an entry that is marked as a choice. */
  pick: (server: number, index: number) => void = () => {};

  readonly #finger = matchMedia('(pointer: coarse)');
  readonly #needs = new ColumnNeeds();
  readonly #ruler = new TextRuler(this, () => this.refit());
  /** What was drawn last. */
  #logs: LogReader;
  #columns: RowPlan;
  #rows: readonly LogRow[] = [];
  #drag: { readonly x: number; readonly from: number; hasMoved: boolean } | undefined;
  /** The row that was last scrolled into view. */
  #revealed: Element | null = null;
  /** The part of a column that the wheel has turned. */
  #turned = 0;

  constructor() {
    super();
    this.parts = ['log'];
    this.read = () => undefined;
    this.view = EMPTY_VIEW;
    this.marks = [];
    this.plain = false;
    this.box = UNMEASURED;
    this.#logs = new LogReader(this.read, this.view);
    this.#columns = this.#planColumns();
    const measure = ({ width, height }: DOMRectReadOnly): void => {
      const unit = parseFloat(getComputedStyle(this).fontSize) / TEXT;
      if (width === 0) return;
      if (width / unit !== this.box.width) {
        this.#ruler.useFontOf(this.renderRoot.querySelector('footer') ?? this);
        this.refit();
      }
      this.box = { width: width / unit, height: height / unit, unit };
    };
    watchSize(this, measure, () => this.#grid);
  }

  get hasLog(): boolean {
    return this.parts.some((part) => part !== 'stores');
  }

  get hasStore(): boolean {
    return this.parts.some((part) => part !== 'log');
  }

  /** Whether nextIndex and matchIndex are drawn: these change without a change of any log. */
  get showsPeers(): boolean {
    if (this.hidesPeers === true || this.inside?.followed !== undefined) return false;
    const isAsked = this.plain || this.pointed !== undefined || this.selection?.kind === 'server';
    return isAsked || (this.#plan.label === 'term' && !this.#plan.isBars);
  }

  /** Lets the columns shrink to their content. By themselves they only grow. */
  refit(): void {
    this.#needs.forget();
    this.requestUpdate();
  }

  /** Shows an index as a cell, and puts the keyboard cursor there. */
  goTo(index: number): void {
    if (!this.hasUpdated || this.#plan.isBars || !includes(this.#plan, index)) {
      this.place = { index, at: 0.5 };
    }
    this.cursor = { index, server: this.cursor?.server ?? this.leader?.id ?? 1 };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { selection, inside } = this;
    this.#adopt(inside?.styles ?? []);
    this.toggleAttribute('data-open', inside?.open !== undefined);
    if (changed.has('selection') && selection?.kind === 'entry') this.goTo(selection.index);

    const logs = new LogReader(this.read, this.view, this.partial !== undefined);
    // The reader's choice ends with its run, and the wish for the newest entries when nothing else matters.
    const isOver = logs.last <= 1 || (this.place === NEWEST && logs.parting() === undefined);
    if (isOver) this.place = undefined;
    this.#logs = logs;
    this.#columns = this.#planColumns();
    const { from, to } = this.#plan;
    if (this.place !== 'whole' && from <= logs.first && logs.last <= to) this.place = undefined;
    if (this.view.servers.length === 0) this.cursor = undefined;
    if (this.cursor !== undefined) {
      const index = Math.max(from, Math.min(to, logs.last, this.cursor.index));
      this.cursor = { index, server: Math.min(this.cursor.server, this.view.servers.length) };
    }
    this.#rows = this.#rowsOf(logs, this.#plan);
    this.style.setProperty('--rows', String(this.#rows.length || 5));
  }

  get #plan(): Plan {
    return this.#columns.plan;
  }

  #planColumns(): RowPlan {
    const { marks, notes, hasLog, coming, hasTraffic, stores = NO_STORES } = this;
    const [logs, layout, followed] = [this.#logs, this.#layOut(), this.inside?.followed];
    const measure = this.#measureIn(layout);
    const needs = this.#needs.of({ logs, stores, chosen: this.key, coming, followed, hasTraffic, measure });
    const longest = Math.max(0, ...[...(notes?.values() ?? [])].map((note) => this.#widthOf(note, 1)));
    const spoken = coming === undefined && (this.spoken ?? 0) <= logs.last ? this.spoken : undefined;
    return planRows(logs, layout, {
      hasLog,
      needs: needs.entries,
      keys: this.hasStore ? needs.store : undefined,
      range: followed ? rangeAround(followed, layout.logs.width) : this.range,
      label: followed ? 'command' : this.label,
      place: this.place,
      named: followed?.indexes ?? [this.named ?? [], ...(this.subject ?? []).map(({ indexes = [] }) => indexes)].flat(),
      spoken: followed ? this.inside?.entry : spoken,
      size: {
        servers: this.view.servers.length,
        clients: this.view.clients.length,
        isFollowed: followed !== undefined,
        isPlain: this.plain,
      },
      isRushing: this.isRushing,
      marked: marks.find(({ index }) => index !== undefined)?.index,
      notes: notes || this.plain || followed || !hasLog ? longest : undefined,
    });
  }

  #measureIn({ isLarge }: RowLayout): Content['measure'] {
    const [size, unit] = isLarge ? [SIZES.large, LARGE * this.box.unit] : [1, this.box.unit];
    return {
      command: (text) => this.#ruler.widthOf(text, size) / unit,
      value: (text) => this.#ruler.widthOf(text, size * SIZES.value) / unit,
    };
  }

  /** The width of a note or a label, with the space before it. */
  #widthOf(text: string, size: number): number {
    return 12 + this.#ruler.widthOf(text, size) / this.box.unit;
  }

  #layOut(): RowLayout {
    const { box, hasLog, hasStore, inside, labels } = this;
    return layoutOf({
      ...box,
      servers: this.view.servers.length,
      hasLog,
      hasStore,
      opens: this.opens === true,
      isOpen: inside?.open !== undefined,
      isTouched: this.#finger.matches,
      hasRange: (inside?.followed ?? this.range) !== undefined,
      clerks: inside?.clerks,
      labels: inside?.followed ? 'short' : labels && hasLog ? 'long' : 'none',
      hasRetry: 1 < (inside?.followed?.indexes.length ?? 0),
      texts: (labels ?? []).map(({ on, point, more }) =>
        this.#widthOf(labelPrefix(on.indexes ?? [], 0, this.t) + point + more, SIZES.label),
      ),
    });
  }

  #adopt(styles: RowInside['styles']): void {
    const sheets = this.shadowRoot?.adoptedStyleSheets;
    for (const { styleSheet } of styles)
      if (styleSheet && sheets?.includes(styleSheet) === false) sheets.push(styleSheet);
  }

  #storeDrawing(role: StoreDrawing['role']): StoreDrawing | undefined {
    const { store, layout } = this.#columns;
    if (store === undefined) return undefined;
    const choose = (key: string): void => {
      this.key = key;
      this.choose?.(key);
    };
    const { stores = NO_STORES, t } = this;
    const chosen = this.inside?.followed?.command?.key || this.key;
    return { ...stores, ...store, chosen, choose, measure: this.#measureIn(layout).value, role, t };
  }

  #rowsOf(logs: LogReader, plan: Plan): LogRow[] {
    const { leader, plain, cursor, lit, t } = this;
    const { servers } = logs.newest;
    const led = plain ? undefined : servers.find(({ server }) => server === leader?.id);
    const differences = servers.map((log) => led && differenceOf(logs, log, led));
    const breaks = differences.map((difference) => difference?.from ?? 0);
    const pieces = piecesOf(logs, plan, plan.isBars, breaks);
    // Logs that were seen at different times prove no violation.
    const broken = plan.isBars || logs.isPartial ? [] : indexesOf(plan);
    return this.view.servers.flatMap((node, i) => {
      const [log, server] = [servers[i], node.id];
      if (log === undefined) return [];
      const difference = differences[i];
      const marks = this.marks.filter((mark) => mark.server === server && !(lit && mark.kind === 'lit'));
      for (const named of lit ? [lit] : (this.subject ?? [])) marks.push(...litBy(named, server, pieces[i] ?? []));
      if (difference?.from !== undefined) {
        marks.unshift({ kind: 'conflict', server, index: difference.from, to: node.lastIndex });
      }
      for (const index of broken) {
        // A slide marks only the entries that it names: the mark's fill would hide a removed entry in other logs.
        if (plain && !marks.some((mark) => mark.kind === 'lit' && mark.index === index)) continue;
        const row = logs.row(index);
        const isBroken = row.broken && row.committed.includes(row.entries[server - 1]?.term ?? 0);
        if (isBroken) marks.push({ kind: 'broken', server, index });
      }
      let note = log === led ? t('logs.server.leader') : '';
      if (difference !== undefined) note = t(`logs.note.${difference.kind}`);
      if (plan.isBars) note = String(node.lastIndex + this.#offset);
      else if (plain || this.inside?.followed || (plan.label !== 'term' && difference?.from === undefined)) note = '';
      return {
        log,
        node,
        marks,
        pieces: pieces[i] ?? [],
        note: this.notes === undefined ? note : (this.notes.get(server) ?? ''),
        peer: leader?.peers.find((peer) => peer.server === server),
        showsPeer: this.showsPeers,
        cursor: cursor?.server === server ? cursor.index : undefined,
      };
    });
  }

  override render(): TemplateResult {
    const { t, view, partial, selection, plain, box, cursor } = this;
    const [logs, plan, offset] = [this.#logs, this.#plan, this.#offset];
    const { hasLog, inside, labels = [], showsFields = false } = this;
    const { layout } = this.#columns;
    const measure = this.#measureIn(layout).command;
    const isGrid = !plain && hasLog;
    const role = isGrid ? 'gridcell' : 'cell';
    const store = this.#storeDrawing(role);
    const toggleFields = (): unknown => (this.showsFields = !showsFields);
    const ofLog: RowDrawing = { plan, view, partial, selection, offset, measure, t, isPlain: plain, hasLog };
    const drawing: ServerDrawing = {
      ...ofLog,
      layout,
      store,
      labels,
      inside,
      role,
      opens: this.opens === true,
      showsFields,
      toggleFields,
    };
    const sizes = [
      `--unit:${(layout.isLarge ? LARGE : 1) * box.unit}px`,
      ...(['names', 'column', 'notes', 'row'] as const).map((name) => `--${name}:${plan[name] * box.unit}px`),
      ...(['gutter', 'store', 'opener', 'above', 'below'] as const).map(
        (name) => `--${name}:${layout[name] * box.unit}px`,
      ),
    ];
    const looks = Object.entries({
      bars: plan.isBars,
      tight: plan.column < 40,
      framed: layout.isFramed,
      compact: layout.isCompact,
      narrow: layout.isNarrow,
      titled: layout.hasTitles,
      storeonly: !hasLog,
      'has-open': inside?.open,
      followed: inside?.followed,
      'tags-below': layout.labels === 0,
    }).flatMap(([look, has]) => (has ? look : []));
    const ticks = ticksOf({ ...plan, from: plan.from + offset, to: plan.to + offset });
    const splits = (index: number): boolean => !plan.isBars && !plain && logs.row(index).splits;
    const isSettled = box !== UNMEASURED && 0 < view.servers.length;
    const ways = { place: this.place, go: this.#go, jump: this.#jump };
    return html`<div
        class="grid scroll ${plan.size} ${looks.join(' ')} ${isSettled ? '' : 'unsettled'}"
        role=${isGrid ? 'grid' : 'table'}
        tabindex=${plain && !store ? nothing : 0}
        aria-label=${t(!hasLog ? 'tab.stores' : store ? 'tab.servers' : 'logs.label')}
        aria-colcount=${store || layout.hasOpener ? -1 : Math.max(logs.last, plan.to) + 1}
        aria-activedescendant=${cursor === undefined ? nothing : idOf(cursor.server, cursor.index)}
        .style=${sizes.join(';')}
        @keydown=${this.#keydown}
        @focus=${this.#focused}
        @blur=${this.#unpoint}
        @click=${this.#clicked}
        @wheel=${this.#wheel}
        @pointerdown=${this.#pressed}
        @pointermove=${this.#moved}
        @pointerleave=${(event: PointerEvent) => event.pointerType !== 'touch' && this.#unpoint()}
      >
        ${inside?.head(drawing)}
        <div class="heading-row" role=${store ? 'row' : nothing}>
          ${layout.hasTitles ? html`<p class="titles" aria-hidden="true"><span>${t('rows.log')}</span><span>${t('rows.store')}</span></p>` : nothing}
          <div class="indexes" aria-hidden="true">
            ${plain && !store ? html`<span class="word">${t('logs.index')}</span>` : nothing}
            ${(hasLog ? ticks : []).map(
              (tick) =>
                html`<span class=${splits(tick - offset) ? 'splits' : ''} .style=${placeOf({ from: tick - offset, to: tick - offset }, plan)}>${tick}</span>`,
            )}
          </div>
          ${store && storeHead(store)}
        </div>
        ${this.#rows.map((row) => serverRow(row, drawing))}
      </div>
      <footer part="legend" ?hidden=${!hasLog}>
        ${
          logs.last === 0 && !plain
            ? html`<p class="empty muted">${partial?.empty ?? t('logs.empty')}</p>`
            : logLegend(this.#rows, drawing)
        }
        ${this.range === undefined && !inside?.followed ? logTools(logs, drawing, ways) : nothing}
      </footer>
      ${this.#card(drawing)}`;
  }

  /** Describes the pointed piece, at the edge of the box where it does not cover its row. */
  #card(drawing: RowDrawing): TemplateResult | typeof nothing {
    const { pointed, t } = this;
    const [piece, log] = [this.#pieceAt(pointed), this.#rows[(pointed?.server ?? 0) - 1]?.log];
    if (piece === undefined || log === undefined || piece.kind === 'none') return nothing;
    const [logs, index] = [this.#logs, piece.from];
    const hasFate = piece.entry !== undefined && !logs.isPartial;
    const fate = hasFate ? fateOf(logs.around(index), logs.row(index), piece.term) : undefined;
    const { client = 0, number = 0 } = piece.entry ?? {};
    const call = client === 0 ? undefined : this.readCall(client, number);
    const { offsetTop = 0, offsetHeight = 0 } = this.#unitOf(log.server) ?? {};
    const bottom = (offsetTop + offsetHeight - this.#grid.scrollTop) / this.box.unit;
    const isAbove = this.box.height - CARD / 2 < bottom && CARD < bottom;
    return html`<div class="over ${isAbove ? 'above' : ''}" @click=${this.#unpoint}>
      ${
        fate === undefined
          ? html`<p data-testid="entry-card">${wordsOf(piece, log, drawing)}</p>`
          : entryCard({ index, term: piece.term }, fate, call, t)
      }
    </div>`;
  }

  get #grid(): HTMLElement {
    return this.renderRoot.querySelector('.grid') as HTMLElement;
  }

  #unitOf(server: number): HTMLElement | null {
    return this.renderRoot.querySelector(`[data-row="${server}"]`);
  }

  /** Scrolls to the row that matters now. The page around the rows must not scroll. */
  protected override updated(changed: PropertyValues<this>): void {
    if (!changed.has('inside') && !changed.has('showsFields')) return;
    const find = (selector: string): Element | null => this.renderRoot.querySelector(selector);
    const box = find('.fields') ?? find('.is-current') ?? find('.is-opened');
    if (box === this.#revealed) return;
    this.#revealed = box;
    if (box === null) return;
    const own = this.#grid.getBoundingClientRect();
    const its = box.getBoundingClientRect();
    const top = own.top + (this.renderRoot.querySelector('.heading-row')?.clientHeight ?? 0);
    this.#grid.scrollTop += Math.min(its.top - top, Math.max(0, its.bottom - own.bottom));
  }

  get #offset(): number {
    return (this.partial?.firstIndex ?? 1) - 1;
  }

  #pieceAt(cell: Cell | undefined): Piece | undefined {
    return cell && this.#rows[cell.server - 1]?.pieces.find((each) => includes(each, cell.index));
  }

  #cellOf(event: MouseEvent): Cell | undefined {
    const slot = (event.target as Element).closest<HTMLElement>('.slot');
    if (slot === null) return undefined;
    const server = Number(slot.parentElement?.dataset['log']);
    const inside = (event.clientX - slot.getBoundingClientRect().left) / this.#column;
    const index = Number(slot.dataset['index']) + (this.#plan.isBars ? Math.floor(inside) : 0);
    return { server, index };
  }

  get #column(): number {
    return this.#plan.column * this.box.unit;
  }

  readonly #unpoint = (): void => {
    this.pointed = undefined;
  };

  /** A button that has done its work may go away; the focus then stays in the logs. */
  readonly #go = (place: Place | undefined): void => {
    this.place = place;
    void this.updateComplete.then(() => this.shadowRoot?.activeElement ?? this.#grid.focus());
  };

  readonly #jump = (index: number): void => {
    this.goTo(index);
    this.#grid.focus();
    this.pointed = this.cursor;
  };

  /** Moves the columns, so that they begin at an index. */
  #slide(from: number): void {
    if (this.range !== undefined || this.inside?.followed || this.#plan.isBars || from === this.#plan.from) return;
    this.place = this.#logs.last < from + countOf(this.#plan) ? NEWEST : { index: from, at: 0 };
    this.pointed = undefined;
  }

  readonly #wheel = (event: WheelEvent): void => {
    const [along, across] = [event.deltaX, event.deltaY];
    if (!event.shiftKey && Math.abs(along) <= Math.abs(across)) return;
    event.preventDefault();
    this.#turned += (along || across) / this.#column;
    this.#slide(this.#plan.from + Math.trunc(this.#turned));
    this.#turned %= 1;
  };

  readonly #pressed = (event: PointerEvent): void => {
    this.#drag = { x: event.clientX, from: this.#plan.from, hasMoved: false };
  };

  readonly #moved = (event: PointerEvent): void => {
    const drag = event.buttons === 1 ? this.#drag : undefined;
    if (this.plain) return;
    if (drag !== undefined) {
      drag.hasMoved ||= DRAG < Math.abs(event.clientX - drag.x);
      this.#slide(drag.from - Math.round((event.clientX - drag.x) / this.#column));
      return;
    }
    this.#drag = undefined;
    const cell = this.#cellOf(event);
    const isSame = this.#pieceAt(cell) === this.#pieceAt(this.pointed);
    if (!isSame) this.pointed = cell;
  };

  readonly #clicked = (event: MouseEvent): void => {
    const [cell, hasMoved] = [this.#cellOf(event), this.#drag?.hasMoved];
    this.#drag = undefined;
    if (cell === undefined || hasMoved === true) return;
    if ((event.target as Element).closest('[data-pick]')) this.pick(cell.server, cell.index);
    else if (!this.plain) this.#choose(cell);
  };

  /** Opens a bar into its cells, or selects an entry: that of the cell, or else the best one at its index. */
  #choose(cell: Cell): void {
    const { index } = cell;
    this.cursor = cell;
    this.pointed = cell;
    if (this.#plan.isBars) return this.goTo(index);
    const term = (this.#pieceAt(cell)?.entry ?? this.#logs.row(index).best)?.term;
    if (term === undefined) return;
    signal(this, 'lab-select', { selection: { kind: 'entry', index, term } });
  }

  /** The keyboard cursor starts at the leader's newest entry in view. */
  readonly #focused = (): void => {
    if (this.plain || !this.hasLog || !this.#grid.matches(':focus-visible')) return;
    const server = this.leader?.id ?? 1;
    this.cursor ??= { server, index: Math.min(this.#plan.to, this.#logs.last) };
    this.pointed = this.cursor;
  };

  readonly #keydown = (event: KeyboardEvent): void => {
    if (event.target !== this.#grid || this.plain || !this.hasLog || !isCommand(event)) return;
    // The page handles Escape, too.
    if (event.key === 'Escape') return this.#unpoint();
    const [plan, { first, last }] = [this.#plan, this.#logs];
    const cursor = this.cursor ?? { server: 1, index: plan.from };
    const { server, index } = cursor;
    const piece = this.#pieceAt(cursor) ?? { from: index, to: index };
    const moves: Readonly<Record<string, readonly [number, number]>> = {
      ArrowUp: [Math.max(1, server - 1), index],
      ArrowDown: [Math.min(this.#rows.length, server + 1), index],
      ArrowLeft: [server, piece.from - 1],
      ArrowRight: [server, piece.to + 1],
      PageUp: [server, index - countOf(plan)],
      PageDown: [server, index + countOf(plan)],
      Home: [server, first],
      End: [server, last],
    };
    const move = moves[event.key];
    if (move === undefined && event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    if (move === undefined) return this.#choose(cursor);
    const to = Math.max(Math.min(first, plan.from), Math.min(last, move[1]));
    if (to < plan.from) this.place = { index: to, at: 0 };
    if (plan.to < to) this.place = to === last ? NEWEST : { index: to, at: 1 };
    this.cursor = { server: move[0], index: to };
    this.pointed = this.cursor;
    this.#unitOf(move[0])?.scrollIntoView({ block: 'nearest' });
  };
}

customElements.define('kvraft-logs', KvraftLogs);
