/**
 * The logs side by side: a row for each index, a column for each server, so that gaps and conflicts are easy to see.
 * Only the visible rows are read and rendered, so a log of a million entries costs as much as one of fifty.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { LogsView, OperationView, ServerView } from '../engine/engine.ts';
import {
  changesMembers,
  entryAt,
  fateOf,
  entryLookOf,
  rowOf,
  type EntryRef,
  type EntryView,
  type LogView,
  type Row,
} from '../simulation/entry-fate.ts';
import { EMPTY_VIEW, type ClusterView } from '../engine/frame.ts';
import { translator, type Translate } from '../i18n/translate.ts';
import { extentOf, renamed, rowAt, topOf, type Named, type Scroll } from '../ui/virtual-rows.ts';
import { HEAD, ROW, logsStyles } from './logs.styles.ts';
import { shared } from '../ui/shared.styles.ts';
import { entryCard } from './entry-card.ts';
import { isAlike, logCell, type CellFacts, type LogCell, type PartialWords } from './log-cell.ts';
import { signal, type Selection } from '../ui/view-events.ts';

/** Rows rendered beyond the edges, so that scrolling shows no gaps. */
const SPARE = 12;
/** Fewer while the newest entries are followed; after scrolling away the others appear one frame later. */
const SPARE_FOLLOWING = 4;
/** The number of columns that fit side by side. */
const FITTING = 9;
const NO_LOGS: LogsView = { from: 1, to: 0, servers: [] };

/** Reads the logs from index `from` to `to`; undefined before a run has begun. */
export type ReadLogs = (from: number, to: number) => LogsView | undefined;
/** Returns a client's call, if it is among its latest. */
export type ReadCall = (client: number, number: number) => OperationView | undefined;

/** The differences of a recorded run, whose logs are known only in part. */
export interface PartialLogs extends PartialWords {
  /** The index in the first row: 0 or 1. Rows are read from 1 on in either case. */
  readonly firstIndex: number;
  /** The words for a table without rows. */
  readonly empty: string;
}

type Peer = Pick<ServerView['peers'][number], 'server' | 'next_index' | 'match_index'>;

/** A cell of the table: an index and a server; 0 is the column of the command. */
interface Cell {
  readonly index: number;
  readonly server: number;
}

export class KvraftLogs extends LitElement {
  static override properties = {
    t: { attribute: false },
    read: { attribute: false },
    view: { attribute: false },
    leader: { attribute: false },
    partial: { attribute: false },
    timeJumpCount: { attribute: false },
    selection: { attribute: false },
    following: { state: true },
    cursor: { state: true },
    pointed: { state: true },
  };
  static override styles = [shared, logsStyles];

  declare t: Translate;
  declare read: ReadLogs;
  /** The cluster at the last change of a log, a commit index or an applied index. */
  declare view: ClusterView;
  /** The leader's state, for its marks about the followers. */
  declare leader: { readonly id: number; readonly peers: readonly Peer[] } | undefined;
  declare partial: PartialLogs | undefined;
  /** Changes with every jump in time and every new run; after these, no change is highlighted. */
  declare timeJumpCount: number;
  declare selection: Selection | undefined;
  /** Whether the newest entries stay visible. */
  declare following: boolean;
  /** The cell with the keyboard cursor. */
  declare cursor: Cell | undefined;
  /** The cell under the pointer. */
  declare pointed: Cell | undefined;

  readCall: ReadCall = () => undefined;

  /** The previous view; differences from it are highlighted. */
  #before: ClusterView = EMPTY_VIEW;
  /** The first index that some log still contains; all earlier entries share one row. */
  #above = 0;
  #last = 0;
  #logs: LogsView = NO_LOGS;
  #rows: Named = new Map();
  /** The last cell that was rendered in each server's column. */
  readonly #cellsAbove = new Map<number, LogCell>();
  /** The height of the scrollable area. It is stored, because reading it during a frame would force another layout. */
  #height = 600;
  /** Whether the newest entries were followed at the last update. The first time, the observer scrolls to them. */
  #followed = true;
  /** Runs after layout, when reading sizes and scrolling are cheap; at other times they would force another layout. */
  readonly #observer = new ResizeObserver(() => {
    const box = this.#box;
    if (box === null) return;
    if (this.following) box.scrollTop = box.scrollHeight;
    if (box.clientHeight === this.#height) return;
    this.#height = box.clientHeight;
    this.requestUpdate();
  });

  constructor() {
    super();
    this.t = translator('en');
    this.read = () => undefined;
    this.view = EMPTY_VIEW;
    this.timeJumpCount = 0;
    this.following = true;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (this.hasUpdated) this.#observe();
  }

  protected override firstUpdated(): void {
    this.#observe();
  }

  /** Observes the scrollable area and its content. */
  #observe(): void {
    for (const each of this.renderRoot.querySelectorAll('.scroll, table')) this.#observer.observe(each);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#observer.disconnect();
  }

  /** Shows an entry in the middle of the view, and puts the keyboard cursor there. */
  goTo(index: number): void {
    const at = Math.max(1, Math.min(index, this.#last));
    this.cursor = { index: at, server: this.cursor?.server ?? 0 };
    const box = this.#box;
    if (box === null) return;
    const scroll = this.#scroll();
    this.following = false;
    box.scrollTop = topOf(at - this.#above - 1 - scroll.height / ROW / 2, scroll);
  }

  override render(): TemplateResult {
    const { t } = this;
    const last = this.view.servers.reduce((most, server) => Math.max(most, server.lastIndex), 0);
    const ends = this.read(Math.max(1, last), Math.max(1, last))?.servers ?? [];
    // Entries that no log contains any longer share one row, which has the index of the last one.
    const gone = ends.length === 0 ? 0 : Math.min(...ends.map((log) => log.first_index)) - 1;
    this.#last = last;
    this.style.setProperty('--digits', String(String(last).length));
    this.#shift(Math.max(0, gone - 1));
    const extent = extentOf(this.#scroll(), this.following ? SPARE_FOLLOWING : SPARE);
    const [from, to] = [extent.start + this.#above + 1, extent.end + this.#above];
    this.#logs = this.read(from, Math.max(from, Math.min(to, last))) ?? NO_LOGS;
    const { servers } = this.#logs;
    const rows = Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
    this.#rows = renamed(this.#rows, rows);
    this.#cellsAbove.clear();
    const peers = new Map(this.leader?.peers.map((peer) => [peer.server, peer]));
    return html`
      ${this.#tools()}
      <div class="scroll" @scroll=${this.#scrolled}>
        <table
          class=${servers.length <= 6 ? '' : servers.length <= FITTING ? 'dense' : 'dense wide'}
          role="grid"
          tabindex="0"
          aria-label=${t('logs.label')}
          aria-readonly="true"
          aria-rowcount=${last + 1}
          aria-activedescendant=${
            this.cursor === undefined || this.cursor.index < from || to < this.cursor.index
              ? nothing
              : nameOf(this.cursor)
          }
          @keydown=${this.#keydown}
          @focusin=${this.#focused}
          @click=${this.#clicked}
          @pointerover=${this.#over}
          @pointerleave=${() => (this.pointed = undefined)}
        >
          <thead>
            <tr aria-rowindex="1">
              <th class="index" scope="col">${t('logs.index')}</th>
              ${servers.map(
                (log) =>
                  html`<th scope="col" class=${log.server === this.leader?.id ? 'leads' : ''}>
                    S${this.#number(log.server)}
                  </th>`,
              )}
              <th class="command" scope="col">${t('logs.command')}</th>
            </tr>
          </thead>
          <tbody>
            ${spacer(extent.above, servers.length)}
            ${repeat(
              rows,
              // Each entry keeps its row element, so little has to be drawn again. A row that leaves at one end is
              // reused at the other: refilling it costs a third of creating a new one.
              (index) => this.#rows.get(index),
              (index) =>
                0 < gone && index === gone
                  ? this.#goneRow(gone, servers.length)
                  : this.#row(index, Math.max(from, gone + 1), to, peers),
            )}
            ${spacer(extent.below, servers.length)}
          </tbody>
        </table>
        ${last === 0 ? html`<p class="empty muted">${this.partial?.empty ?? t('logs.empty')}</p>` : nothing}
      </div>
      <footer data-testid="log-footer">${this.#card() ?? this.#legend()}</footer>
    `;
  }

  /** Controls to go to an index, or to follow the newest entries. */
  #tools(): TemplateResult {
    const { t } = this;
    return html`<div class="tools">
      <form novalidate @submit=${this.#jump}>
        <input
          name="index"
          placeholder=${t('logs.jump')}
          inputmode="numeric"
          autocomplete="off"
          data-testid="log-jump"
          aria-label=${t('logs.jump.label')}
          title=${t('logs.jump.range', { first: Math.min(1, this.#last), last: this.#last })}
          @input=${(event: Event) => (event.target as HTMLInputElement).setCustomValidity('')}
        />
      </form>
      <button
        class="plain follow"
        data-testid="log-follow"
        aria-pressed=${this.following}
        aria-label=${t('logs.follow.label')}
        title=${t('logs.follow.label')}
        @click=${() => (this.following = !this.following)}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${TAIL}></path></svg>
        <span>${t('logs.follow')}</span>
      </button>
    </div>`;
  }

  #row(
    index: number,
    from: number,
    to: number,
    peers: ReadonlyMap<number, Peer>,
  ): TemplateResult {
    const { t } = this;
    const { servers } = this.#logs;
    const row = rowOf(this.#logs, index);
    // Logs that were seen at different times prove no violation.
    const differs = row.broken && this.partial === undefined ? 'broken' : row.splits ? 'splits' : '';
    return html`<tr
      data-index=${index}
      aria-rowindex=${index + 1}
      class="${differs} ${this.#shown?.index === index ? 'shown' : ''}"
    >
      ${
        index <= this.#last
          ? html`<th scope="row">
              ${
                differs === ''
                  ? nothing
                  : html`<span class="differs" title=${t(`logs.row.${differs}`)}>≠</span
                      ><span class="hidden-text">${t(`logs.row.${differs}`)}</span>`
              }${index + this.#offset}
            </th>`
          : html`<td></td>`
      }
      ${servers.map((log, i) =>
        index < log.first_index
          ? this.#stub(log, index, from, to)
          : this.#cell(log, row, row.entries[i], peers.get(log.server)),
      )}
      ${this.#command(row)}
    </tr>`;
  }

  /** The row that represents all entries that no log contains any longer. */
  #goneRow(gone: number, servers: number): TemplateResult {
    const text = this.t('logs.snapshot.row', { first: 1 + this.#offset, last: gone + this.#offset });
    return html`<tr class="gone" data-index=${gone} aria-rowindex=${gone + 1}>
      <td colspan=${servers + 2} id=${nameOf({ index: gone, server: 0 })}>
        <span class="stub" data-testid="compacted"><b>${text}</b></span>
      </td>
    </tr>`;
  }

  /** One cell for the visible part of the entries that this log no longer contains. */
  #stub(log: LogView, index: number, from: number, to: number): TemplateResult | typeof nothing {
    if (index !== from) return nothing;
    const last = log.first_index - 1;
    return html`<td
      class="gone"
      rowspan=${Math.min(last, to) - from + 1}
      aria-label=${this.t('logs.cell.snapshot', { server: this.#number(log.server), last: last + this.#offset })}
    >
      <span class="stub" data-testid="compacted"><b>…${last + this.#offset}</b></span>
    </td>`;
  }

  #cell(log: LogView, row: Row, entry: EntryView | undefined, peer: Peer | undefined): TemplateResult {
    const { index } = row;
    const { server } = log;
    const facts: CellFacts = {
      server: this.#number(server),
      term: entry?.term ?? 0,
      look: entry && entryLookOf(row, log, entry),
      isDurable: index <= log.durable_index,
      changesMembers: entry !== undefined && changesMembers(entry),
      isFresh: this.#isFresh(log, index),
      isSelected: entry !== undefined && this.#isSelected(index, entry.term),
      isInLog: index <= Math.min(this.#last, log.last_index),
      isMatch: peer?.match_index === index,
      isNext: peer?.next_index === index,
      hasCursor: this.cursor?.index === index && this.cursor.server === server,
    };
    // Most cells are like the one above them.
    const above = this.#cellsAbove.get(server);
    const cell = above !== undefined && isAlike(above.facts, facts) ? above : logCell(facts, this.partial, this.t);
    this.#cellsAbove.set(server, cell);
    return html`<td class=${cell.marks} id=${nameOf({ index, server })} data-log=${server} aria-label=${cell.label}>${cell.content}</td>`;
  }

  /** The number in a server's name. */
  #number(server: number): number {
    return server + (this.view.first ?? 1) - 1;
  }

  /** The difference between the index that a row shows and its number. */
  get #offset(): number {
    return (this.partial?.firstIndex ?? 1) - 1;
  }

  #isSelected(index: number, term: number): boolean {
    const { selection } = this;
    if (selection?.kind !== 'entry' || selection.index !== index) return false;
    return selection.term === undefined || selection.term === term;
  }

  #isFresh(log: LogView, index: number): boolean {
    const before = this.#before.servers[log.server - 1];
    if (before === undefined) return false;
    return (
      before.lastIndex < index || (before.commitIndex < index && index <= log.commit_index)
    );
  }

  /** The command at an index: of the committed entry, or else of the one with the highest term. */
  #command({ index, best, settled }: Row): TemplateResult {
    const at = { index, server: 0 };
    const cursor = this.cursor?.index === index && this.cursor.server === 0 ? 'cursor' : '';
    const pending = settled === undefined ? 'pending' : '';
    return html`<td class="command ${pending} ${cursor}" id=${nameOf(at)}>${best?.text ?? nothing}</td>`;
  }

  /** The cell described below the table: the one under the pointer, or else the keyboard cursor. */
  get #shown(): Cell | undefined {
    return this.pointed ?? this.cursor;
  }

  #card(): TemplateResult | undefined {
    const shown = this.#shown;
    const ref = shown === undefined ? undefined : this.#entryAt(shown);
    if (ref === undefined || this.partial !== undefined) return undefined;
    const fate = fateOf(this.#logs, rowOf(this.#logs, ref.index), ref.term);
    if (fate === undefined) return undefined;
    const { client, number } = fate.entry;
    const call = client === 0 ? undefined : this.readCall(client, number);
    return entryCard(ref, fate, call, this.t);
  }

  /** The entry of a cell: that of its log, or the row's best one if the log has none. */
  #entryAt({ index, server }: Cell): EntryRef | undefined {
    const log = this.#logs.servers.find((each) => each.server === server);
    const own = log === undefined ? undefined : entryAt(log, index, this.#logs.from);
    const entry = own ?? rowOf(this.#logs, index).best;
    return entry === undefined ? undefined : { index, term: entry.term };
  }

  #legend(): TemplateResult {
    const { t } = this;
    const { servers } = this.#logs;
    const seen = new Set<string>();
    for (const log of servers) {
      if (1 < log.first_index) seen.add('snapshot');
      if (log.last_applied < log.commit_index) seen.add('known');
      if (log.entries.some(changesMembers)) seen.add('members');
    }
    const sign = (look: string, key: Parameters<Translate>[0]): TemplateResult =>
      html`<span><i class=${look}></i>${t(key)}</span>`;
    return html`<div class="legend" aria-hidden="true">
      ${sign('applied', 'logs.applied')}
      ${seen.has('known') ? sign('known', 'logs.known') : nothing}
      ${sign('unaware', 'logs.unaware')} ${sign('', 'logs.uncommitted')}
      ${
        this.partial === undefined
          ? sign('dashed', 'logs.volatile')
          : html`<span><i class="dashed"></i>${this.partial.copy}</span><span>? ${this.partial.unknown}</span>`
      }
      ${sign('dot', 'logs.match')}
      <span>▸ ${t('logs.next')}</span>
      ${seen.has('snapshot') ? sign('hatched', 'logs.snapshot') : nothing}
      ${seen.has('members') ? sign('round', 'logs.members') : nothing}
    </div>`;
  }

  /** Scrolls to an entry that was selected elsewhere. */
  #showSelected(): void {
    const { selection } = this;
    if (selection?.kind !== 'entry' || this.cursor?.index === selection.index) return;
    const from = this.#logs.from;
    if (from + SPARE < selection.index && selection.index < from + this.#logs.to - SPARE) return;
    this.goTo(selection.index);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const before = changed.get('view');
    if (changed.has('timeJumpCount')) this.pointed = undefined;
    if (before === undefined) return;
    this.#before = changed.has('timeJumpCount') ? EMPTY_VIEW : before;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('selection')) this.#showSelected();
    // With many servers the table scrolls sideways, so that its columns stay legible.
    const table = this.renderRoot.querySelector<HTMLElement>('table');
    const columns = this.view.servers.length;
    const least = columns <= FITTING ? '' : `${180 + columns * 32}px`;
    if (table !== null && table.style.minWidth !== least) table.style.minWidth = least;
    const box = this.#box;
    // Afterwards the observer keeps the newest entries visible.
    if (box !== null && this.following && !this.#followed) box.scrollTop = box.scrollHeight;
    this.#followed = this.following;
  }

  get #box(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>('.scroll');
  }

  /** One row beyond the end, where the nextIndex of a complete follower points. */
  #scroll(): Scroll {
    const box = this.#box;
    const rows = this.#last + 1 - this.#above;
    const height = Math.max(ROW, this.#height - HEAD);
    const top = this.following ? Number.POSITIVE_INFINITY : (box?.scrollTop ?? 0);
    return { rows, row: ROW, height, top };
  }

  /** When rows disappear at the top, keep the visible entries in place. */
  #shift(above: number): void {
    if (above === this.#above) return;
    const before = this.#scroll();
    const seen = rowAt(before) + this.#above;
    this.#above = above;
    const box = this.#box;
    if (box !== null && !this.following) box.scrollTop = topOf(seen - above, this.#scroll());
  }

  #scrolled(event: Event): void {
    const box = event.target as HTMLElement;
    const atEnd = box.scrollHeight - box.clientHeight - box.scrollTop < ROW;
    if (atEnd && this.following) return;
    this.following = atEnd;
    this.requestUpdate();
  }

  #jump(event: Event): void {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const input = form.elements.namedItem('index') as HTMLInputElement;
    const typed = input.value.trim();
    if (typed === '') return;
    if (!/^\d+$/.test(typed) || this.#last === 0) {
      // The browser shows the message beside the field, with our text.
      input.setCustomValidity(input.title);
      input.reportValidity();
      return;
    }
    this.goTo(Number(typed) - this.#offset);
    input.value = String((this.cursor?.index ?? 1) + this.#offset);
    this.renderRoot.querySelector<HTMLElement>('table')?.focus();
  }

  #cellOf(event: Event): Cell | undefined {
    const target = event.target as Element;
    const index = Number(target.closest<HTMLElement>('tr')?.dataset['index'] ?? 'NaN');
    if (!(index <= this.#last)) return undefined;
    return { index, server: Number(target.closest<HTMLElement>('td')?.dataset['log'] ?? 0) };
  }

  #over(event: PointerEvent): void {
    // A finger cannot hover.
    if (event.pointerType !== 'touch') this.pointed = this.#cellOf(event);
  }

  #clicked(event: Event): void {
    const cell = this.#cellOf(event);
    if (cell === undefined) return;
    this.cursor = cell;
    this.#select(cell);
  }

  #select(cell: Cell): void {
    const entry = this.#entryAt(cell);
    if (entry !== undefined) signal(this, 'lab-select', { selection: { kind: 'entry', ...entry } });
  }

  /** The keyboard cursor starts at the newest visible entry. */
  #focused(): void {
    if (this.cursor !== undefined || this.#last === 0) return;
    const scroll = this.#scroll();
    const bottom = this.following ? this.#last : this.#above + rowAt(scroll) + scroll.height / ROW;
    this.cursor = { index: Math.max(1, Math.min(this.#last, Math.floor(bottom))), server: 0 };
  }

  #keydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || this.cursor === undefined) return;
    const { index, server } = this.cursor;
    const page = Math.max(1, Math.floor(this.#scroll().height / ROW) - 1);
    const columns = this.view.servers.length + 1;
    // The column of the command is the last one.
    const column = server === 0 ? columns : server;
    switch (event.key) {
      case 'ArrowUp':
        this.#move(index - 1, server);
        break;
      case 'ArrowDown':
        this.#move(index + 1, server);
        break;
      case 'PageUp':
        this.#move(index - page, server);
        break;
      case 'PageDown':
        this.#move(index + page, server);
        break;
      case 'Home':
        this.#move(this.#above + 1, server);
        break;
      case 'End':
        this.following = true;
        this.cursor = { index: this.#last, server };
        break;
      case 'ArrowLeft':
        this.#move(index, Math.max(1, column - 1) % columns);
        break;
      case 'ArrowRight':
        this.#move(index, Math.min(columns, column + 1) % columns);
        break;
      case 'Enter':
      case ' ':
        this.#select(this.cursor);
        event.stopPropagation();
        break;
      case 'Escape':
        // Only removes the cursor; the page still handles Escape, too.
        this.cursor = undefined;
        return;
      default:
        return;
    }
    event.preventDefault();
  }

  /** Moves the keyboard cursor, and scrolls it into view. */
  #move(to: number, server: number): void {
    const index = Math.max(this.#above + 1, Math.min(this.#last, to));
    this.cursor = { index, server };
    const box = this.#box;
    if (box === null) return;
    const scroll = { ...this.#scroll(), top: box.scrollTop };
    const row = index - this.#above - 1;
    const first = rowAt(scroll);
    const fits = scroll.height / ROW;
    if (first <= row && row + 1 <= first + fits) return;
    this.following = false;
    box.scrollTop = topOf(row < first ? row : row + 1 - fits, scroll);
  }
}

const TAIL = 'M7 1h2v8.2l2.6-2.6L13 8l-5 5-5-5 1.4-1.4L7 9.2zM3 14h10v1.6H3z';

/** The id of a cell, for aria-activedescendant. */
function nameOf({ index, server }: Cell): string {
  return `e${index}-${server}`;
}

/** An empty row in place of the rows that are not rendered. */
function spacer(height: number, servers: number): TemplateResult | typeof nothing {
  // A table row has a minimum height, so leave out a spacer that comes only from rounding.
  if (height < 1) return nothing;
  return html`<tr aria-hidden="true">
    <td height=${Math.round(height)} colspan=${servers + 2}></td>
  </tr>`;
}

customElements.define('kvraft-logs', KvraftLogs);
