/** Keeps the current row of the story and of the tests in sight. */
import type { LitElement, ReactiveController } from 'lit';

export class CurrentRows implements ReactiveController {
  readonly #host: LitElement;
  #current: readonly Element[] = [];

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  /** Scrolls a new current row to the middle of its list if it is near an edge, without moving the page. */
  hostUpdated(): void {
    const rows = [...this.#host.renderRoot.querySelectorAll('.story .open, .tests .open')];
    for (const row of rows.filter((each) => !this.#current.includes(each))) {
      const list = row.closest('.scroll');
      if (list === null) continue;
      const [{ top, bottom }, box] = [row.getBoundingClientRect(), list.getBoundingClientRect()];
      if (box.top <= top && bottom + (bottom - top) / 2 <= box.bottom) continue;
      list.scrollTop += Math.min(top - box.top, (top + bottom - box.top - box.bottom) / 2);
    }
    this.#current = rows;
  }
}
