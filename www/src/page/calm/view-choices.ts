/** The parts of the page that the reader has opened. They stay open at the next visit. */
import { recall, remember } from '../../simulation/browser-storage.ts';

export type ViewChoice =
  | 'panels'
  | 'names'
  | 'signs'
  | 'details'
  | 'controls'
  | 'fold'
  | 'events'
  | 'judges'
  | 'console'
  | 'space-time'
  | 'history';

export class ViewChoices {
  readonly #open = new Set(recall('view')?.split(' '));
  readonly #onchange: () => void;

  constructor(onchange: () => void) {
    this.#onchange = onchange;
  }

  has(choice: ViewChoice): boolean {
    return this.#open.has(choice);
  }

  set(choice: ViewChoice, isOpen = !this.has(choice)): void {
    if (isOpen === this.has(choice)) return;
    if (isOpen) this.#open.add(choice);
    else this.#open.delete(choice);
    remember('view', this.toString());
    this.#onchange();
  }

  toString(): string {
    return [...this.#open].join(' ').trim();
  }
}
