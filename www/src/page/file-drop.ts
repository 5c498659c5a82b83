/** Opens files that are dropped on the page. */
import type { ReactiveController } from 'lit';
import type { PageState } from './page-state.ts';

export class FileDrop implements ReactiveController {
  /** Whether a file is being dragged over the page. */
  hovers = false;
  readonly #page: PageState;
  readonly #open: (files: readonly File[], items: readonly DataTransferItem[]) => void;
  #connected = new AbortController();

  constructor(page: PageState, open: (files: readonly File[], items: readonly DataTransferItem[]) => void) {
    this.#page = page;
    this.#open = open;
    page.addController(this);
  }

  hostConnected(): void {
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    const page = this.#page.ownerDocument;
    for (const type of ['dragover', 'dragleave'] as const) {
      page.addEventListener(type, (event) => this.#onDrag(event), { signal });
    }
    page.addEventListener('drop', (event) => this.#onDrop(event), { signal });
  }

  hostDisconnected(): void {
    this.#connected.abort();
  }

  #onDrag(event: DragEvent): void {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    // Moving to another element of the page does not count as leaving it.
    this.#show(event.type === 'dragover' || event.relatedTarget !== null);
  }

  #onDrop(event: DragEvent): void {
    this.#show(false);
    const { files = [], items = [] } = event.dataTransfer ?? {};
    if (files.length === 0) return;
    event.preventDefault();
    this.#open([...files], [...items].filter(({ kind }) => kind === 'file'));
  }

  #show(hovers: boolean): void {
    if (hovers === this.hovers) return;
    this.hovers = hovers;
    this.#page.requestUpdate();
  }
}
