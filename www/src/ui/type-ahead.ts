/** Collects what is typed for a field whose code is still loading, so that all of it arrives in order. */
import { isCommand } from './command-key.ts';

/** The collected text, whether it was submitted with Enter, and whether it was cancelled with Escape. */
export interface Typed {
  readonly text: string;
  readonly entered: boolean;
  readonly left: boolean;
}

/** Returns the collected input, once; afterwards the new field receives the keys. */
export type Ahead = () => Typed;

/** Opens elements with a text field whose code is loaded on first use. */
export class LateFields {
  readonly #root: () => ShadowRoot | null;
  #ahead: TypeAhead | undefined;

  constructor(root: () => ShadowRoot | null) {
    this.#root = root;
  }

  /**
   * `open` loads the element `name`, and reads the collected input when its field exists. It gets undefined if the
   * element was already loaded.
   */
  async open(name: string, label: string, open: (ahead: Ahead | undefined) => Promise<void>): Promise<void> {
    // It is already loading.
    if (this.#ahead !== undefined) return;
    const root = this.#root();
    if (root === null || customElements.get(name) !== undefined) return open(undefined);
    const ahead = new TypeAhead(root, label);
    this.#ahead = ahead;
    const end: Ahead = () => {
      this.#ahead = undefined;
      return ahead.end();
    };
    await open(end).catch((error: unknown) => {
      end();
      throw error;
    });
  }
}

/** An invisible field that has the focus until the requested one exists. */
class TypeAhead {
  readonly #field: HTMLInputElement;
  readonly #before: Element | undefined;
  #entered = false;
  #left = false;

  constructor(root: ShadowRoot, label: string) {
    this.#before = deepest(root.activeElement);
    this.#field = root.ownerDocument.createElement('input');
    this.#field.className = 'hidden-text';
    this.#field.dataset['testid'] = 'type-ahead';
    this.#field.setAttribute('aria-label', label);
    this.#field.addEventListener('keydown', (event) => this.#keydown(event));
    root.append(this.#field);
    this.#field.focus({ preventScroll: true });
  }

  #keydown(event: KeyboardEvent): void {
    if (!isCommand(event, { allowsCtrl: true }) || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    this.#entered ||= event.key === 'Enter';
    this.#left ||= event.key === 'Escape';
    // Ignore everything typed after that.
    this.#field.readOnly = true;
  }

  /** Ends when the new field exists or cannot be loaded, and returns the focus to its previous place. */
  end(): Typed {
    const typed = { text: this.#field.value, entered: this.#entered, left: this.#left };
    const hasFocus = this.#field.matches(':focus');
    this.#field.remove();
    if (hasFocus && isFocusable(this.#before)) this.#before.focus({ preventScroll: true });
    return typed;
  }
}

/** The focused element, also inside shadow roots. */
function deepest(element: Element | null): Element | undefined {
  let found = element;
  while (found?.shadowRoot?.activeElement != null) found = found.shadowRoot.activeElement;
  return found ?? undefined;
}

function isFocusable(element: Element | undefined): element is HTMLElement | SVGElement {
  return element instanceof HTMLElement || element instanceof SVGElement;
}
