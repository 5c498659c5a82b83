/**
 * Colours the names in an element's `.words`, and signals the one that the reader points at. For screen readers they
 * stay plain text. For the keyboard `.words` is one stop, in which ↑ and ↓ go from name to name.
 */
import { css, html, nothing, type LitElement, type ReactiveController } from 'lit';
import { isCommand } from '../ui/command-key.ts';
import { signal, type Named } from '../ui/view-events.ts';
import type { Name } from './names.ts';

export const nameStyles = css`
  [data-name] {
    color: var(--hue, var(--ink));
    text-decoration: underline;
    text-decoration-style: dotted;
    text-decoration-thickness: 1px;
    text-underline-offset: 0.15em;
    white-space: nowrap;
    cursor: default;
  }
  [data-pointed] {
    text-decoration: underline;
    text-decoration-style: solid;
    text-decoration-thickness: 2px;
  }
`;

export class NamePointer implements ReactiveController {
  readonly #host: LitElement;
  /** The names of the latest rendering, by their texts. */
  readonly #names = new Map<string, Named>();
  #pointed: string | undefined;
  /** The latest signal as JSON. */
  #signalled: string | undefined;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  /** Renders a text with its names. `rest` renders the pieces between them. */
  mark(text: string, names: readonly Name[] = [], rest: (piece: string) => unknown = String): unknown {
    let end = 0;
    const parts = names.map(({ text: name, at, hue, named }) => {
      const before = rest(text.slice(end, at));
      end = at + name.length;
      this.#names.set(name, named);
      return html`${before}<span data-name=${name} data-hue=${hue < 0 ? nothing : hue} ?data-pointed=${name === this.#pointed}>${name}</span>`;
    });
    return end === 0 ? rest(text) : [parts, rest(text.slice(end))];
  }

  hostUpdate(): void {
    this.#names.clear();
  }

  hostUpdated(): void {
    if (!this.#host.hasUpdated) this.#listen(this.#host.renderRoot.querySelector('.words') as HTMLElement);
    const named = this.#names.get(this.#pointed ?? '');
    if (named === undefined) this.#pointed = undefined;
    const json = named && JSON.stringify(named);
    if (json !== this.#signalled) signal(this.#host, 'lab-point', { named });
    this.#signalled = json;
  }

  #listen(words: HTMLElement): void {
    const all = (): (string | undefined)[] => [...new Set([...words.querySelectorAll('[data-name]')].map(nameOf))];
    words.addEventListener('pointermove', ({ target }) => this.#point(nameOf(target)));
    words.addEventListener('pointerleave', () => this.#point(undefined));
    // A finger has left before its click, so a tapped name stays until the focus goes.
    words.addEventListener('click', ({ target }) => this.#point(nameOf(target)));
    words.addEventListener('focusout', () => this.#point(undefined));
    words.addEventListener('focus', () => words.matches(':focus-visible') && this.#point(all()[0]));
    words.addEventListener('keydown', (event) => {
      const way = { ArrowUp: -1, ArrowDown: 1 }[event.key];
      const name = way && all()[all().indexOf(this.#pointed) + way];
      // Beyond the last name, the keys scroll as usual.
      if (!name || !isCommand(event)) return;
      event.preventDefault();
      this.#point(name);
    });
  }

  #point(name: string | undefined): void {
    if (name !== this.#pointed) this.#host.requestUpdate();
    this.#pointed = name;
  }
}

function nameOf(target: EventTarget | null): string | undefined {
  return (target as HTMLElement).dataset['name'];
}
