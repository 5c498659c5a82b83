/** The search of a sheet that lists topics. */
import { css, html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import type { Language } from '../i18n/language.ts';
import { fetchLibrary } from './library-files.ts';
import { keyOf, Library, type Answer, type Moment, type Topic } from './library-search.ts';

export class SheetSearch {
  readonly #host: ReactiveControllerHost;
  #library = new Library();
  #moments: readonly Moment[] = [];
  #isLoading = true;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  /** Unless the library is ready, only titles match. */
  get state(): 'ready' | 'loading' | 'unreachable' {
    if (0 < this.#library.topics.length) return 'ready';
    return this.#isLoading ? 'loading' : 'unreachable';
  }

  async load(): Promise<void> {
    this.#isLoading = true;
    this.#host.requestUpdate();
    this.#library = await fetchLibrary();
    this.#isLoading = false;
    this.#host.requestUpdate();
  }

  /** The rows of the lab's tests that a query names. */
  tests(typed: string): readonly Topic[] {
    return this.#library.testsIn(typed);
  }

  /** The step of an item that the last search has found, counted from 1, and its sentence. */
  stepOf({ kind, id }: Pick<Topic, 'kind' | 'id'>): { readonly step: number; readonly text: Topic['about'] } | undefined {
    const { topic, step } = this.#moments.find(({ topic }) => topic.kind === kind && topic.id === id) ?? {};
    return step === undefined ? step : { step, text: topic?.steps[step - 1] ?? {} };
  }

  /** The matching items, the best first; undefined if nothing is asked. */
  find<T extends Pick<Topic, 'kind' | 'id' | 'title'>>(
    typed: string,
    items: readonly T[],
  ): { readonly items: readonly T[]; readonly answer: Answer | undefined } | undefined {
    this.#moments = [];
    if (keyOf(typed) === '') return undefined;
    const titles = items.map((item) => ({ ...item, about: {}, words: '', steps: [] }));
    const library = this.state === 'ready' ? this.#library : new Library({ topics: titles });
    const results = library.find(typed);
    this.#moments = results.flatMap((result) => library.momentsOf(result));
    const topics = new Set(this.#moments.map(({ topic }) => topic));
    return {
      items: [...topics].flatMap((topic) => items.filter(({ kind, id }) => kind === topic.kind && id === topic.id)),
      answer: results.slice(0, 1).find((result) => 'see' in result),
    };
  }
}

export function answerCard(answer: Answer | undefined, language: Language): TemplateResult | typeof nothing {
  if (answer === undefined) return nothing;
  return html`<p class="answer" data-testid="answer"><b>${answer.title[language]}</b> ${answer.about[language]}</p>`;
}

export const answerStyles = css`
  .answer {
    margin-top: var(--gap-3);
    padding: var(--gap-3);
    border-radius: var(--round-2);
    background: var(--sunken);
  }
  .answer b {
    display: block;
  }
`;
