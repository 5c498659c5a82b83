/** Keeps the current row of the story and of the tests in sight, and the current configuration of the shards. */
import type { LitElement, ReactiveController } from 'lit';

export class CurrentRows implements ReactiveController {
  readonly #host: LitElement;
  #current: readonly Element[] = [];
  #column: Element | null = null;
  /** A panel that opens makes the lists smaller. */
  readonly #sizes = new ResizeObserver(() => this.#current.forEach(showRow));

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostUpdated(): void {
    const rows = [...this.#host.renderRoot.querySelectorAll('.story .open, .tests .open')];
    for (const row of rows.filter((each) => !this.#current.includes(each))) {
      showRow(row);
      this.#sizes.observe(row.closest('.scroll') ?? row);
    }
    this.#current = rows;
    const column = this.#host.renderRoot.querySelector('.shards [aria-current]');
    // In a slot, the strip has no size until the element around it has rendered.
    if (column !== null && column !== this.#column) requestAnimationFrame(() => showColumn(column));
    this.#column = column;
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
    this.#current = [];
  }
}

/** Scrolls a row to the middle of its list if it is near an edge, without moving the page. */
function showRow(row: Element): void {
  const list = row.closest('.scroll');
  if (list === null) return;
  const [{ top, bottom }, box] = [row.getBoundingClientRect(), list.getBoundingClientRect()];
  if (box.top <= top && bottom + (bottom - top) / 2 <= box.bottom) return;
  list.scrollTop += Math.min(top - box.top, (top + bottom - box.top - box.bottom) / 2);
}

/** The first column of the table stays where it is, and covers those that scroll. */
function showColumn(column: Element): void {
  const [list, first] = [column.closest('.scroll'), column.parentElement?.firstElementChild];
  if (!list || !first) return;
  const { left, right } = column.getBoundingClientRect();
  const [from, to] = [first.getBoundingClientRect().right, list.getBoundingClientRect().left + list.clientWidth];
  if (left < from || to < right) list.scrollLeft += (left + right - from - to) / 2;
}
