/** The parts of the page that the reader has opened. They stay open at the next visit. */
import { recall, remember } from '../../storage/keeper.ts';
import { SWITCHES, type Switch } from '../../screen/panels.ts';

export type ViewChoice = Switch | 'names' | 'signs' | 'controls' | 'fold';

/** The choices that the stored word `panels` switches on. */
const ALL_PANELS: readonly ViewChoice[] = [...SWITCHES, 'controls'];

/** Whether the reader has opened anything besides what a first visit shows. */
export const hasChosenViews = (): boolean => (recall('view') ?? '').trim() !== '';

export class ViewChoices {
  readonly #open = new Set(recall('view')?.split(' ').flatMap((word) => (word === 'panels' ? ALL_PANELS : word)));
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

  get hasAllPanels(): boolean {
    return SWITCHES.every((each) => this.has(each));
  }

  readonly toggleAllPanels = (): void => {
    const isOpen = !this.hasAllPanels;
    for (const each of ALL_PANELS) this.set(each, isOpen);
  };

  toString(): string {
    return [...this.#open].join(' ').trim();
  }
}
