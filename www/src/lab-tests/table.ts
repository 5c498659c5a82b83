/** `<kvraft-lab-tests>`: the lab's tests on our servers. It runs them whenever it is shown with another choice. */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';

import type { Course, LabResult, TestChoice } from '../engine/course.ts';
import { testSentence, testTitle } from '../narration/test-text.ts';
import { fetchExhibits, type Exhibit } from '../simulation/bug-catalog.ts';
import type { BugId } from '../simulation/bug-groups.ts';
import { shared } from '../ui/shared.styles.ts';
import { Translated } from '../ui/translated.ts';
import { readChoice, type ReadChoice, type TestsChoice } from './choice.ts';
import { complaintStyles } from './complaint.ts';
import { rowDetails } from './row-details.ts';
import { choiceFields, headlineOf } from './table-head.ts';
import { TableRun } from './table-run.ts';
import { tableStyles } from './table.styles.ts';
import { testList, type ListedTest } from './test-list.ts';
import { testListStyles } from './test-list.styles.ts';
import { sayIn } from './texts.ts';

/** What the page or the element does for the table. */
export interface TableHost {
  readonly course: Course;
  /** The reader has changed the choice. */
  readonly choose: (read: ReadChoice) => void;
  readonly watch: (test: TestChoice, result: LabResult) => unknown;
  readonly watchBug: (bug: BugId) => unknown;
  /** A link to the lesson about a bug. */
  readonly lesson?: (bug: BugId) => unknown;
}

export class KvraftLabTests extends Translated {
  static override styles = [shared, tableStyles, testListStyles, complaintStyles];
  static override properties = {
    host: { attribute: false },
    read: { attribute: false },
    exhibits: { state: true },
  };

  declare host: TableHost;
  declare read: ReadChoice;
  declare exhibits: ReadonlyMap<string, Exhibit> | undefined;

  #run: TableRun | undefined;
  /** What the button offered when the pointer last went down on it. */
  #pressed: string | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    void fetchExhibits().then((exhibits) => (this.exhibits = exhibits));
    void this.#run?.start();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#run?.stop();
  }

  /** Focuses the row that the reader has chosen, or else the headline. */
  async takeFocus(): Promise<void> {
    await this.updateComplete;
    const target = this.read.choice.row === undefined ? 'h2' : 'button.test[aria-expanded=true]';
    this.renderRoot.querySelector<HTMLElement>(target)?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('read') || this.#run?.isFor(this.read.choice)) return;
    this.#run?.stop();
    this.#run = new TableRun(this.host.course, this.read.choice, () => this.requestUpdate());
    void this.#run.start();
  }

  readonly #change = (name: keyof TestsChoice, text: string): void => {
    const { tests, bugs, seed, row } = this.read.choice;
    // With another bug, the table selects its first failure.
    const fields = { tests, bugs: bugs.join(), seed, row: name === 'seed' ? row : undefined, [name]: text };
    const read = readChoice((field) => fields[field]);
    this.host.choose(read.unknown.length === 0 ? read : { ...read, choice: this.read.choice });
  };

  readonly #nextSeed = (): void => this.#change('seed', String(BigInt.asUintN(64, BigInt(this.read.choice.seed) + 1n)));

  protected override render(): TemplateResult | typeof nothing {
    const run = this.#run;
    if (run === undefined) return nothing;
    const { language, host } = this;
    const [say, { choice }] = [sayIn(this), this.read];
    const unknown = [...this.read.unknown];
    if (choice.row !== undefined && !run.rows.some(({ id }) => id === choice.row))
      unknown.push({ name: 'row', value: choice.row });
    const { title, about, hasMissed } = headlineOf(run, choice, host.course, language);
    const [bug] = choice.bugs;
    const [action, act] = run.isRunning
      ? (['stop', () => run.stop()] as const)
      : run.isDone
        ? (['seed.other', this.#nextSeed] as const)
        : (['go-on', () => void run.start()] as const);
    // Leaving the seed's field starts the tests, so the button may become Stop during a press.
    const click = ({ detail }: MouseEvent): void => {
      if (detail === 0 || this.#pressed === action) act();
    };
    return html`<div class="head">
        <div class="words">
          <h2 tabindex="-1" aria-live="polite" data-testid="tests-headline">${title}</h2>
          <p class="muted"><span data-testid="tests-about">${about}</span>
            ${hasMissed && bug ? html`<button class="plain" data-testid="bug-scenario" @click=${() => host.watchBug(bug)}>${say('scenario')} →</button>` : nothing}</p>
        </div>
        <div class="fields">
          ${choiceFields(choice, this.exhibits ?? new Map(), this.#change, language)}
          <button class="act" data-testid="tests-action" @pointerdown=${() => (this.#pressed = action)} @click=${click}>${say(action)}</button>
        </div>
      </div>
      ${unknown.map(({ name, value }) => html`<p class="unknown" role="alert">${say(`unknown.${name}`, { value: value.slice(0, 60) })}</p>`)}
      ${testList({ rows: this.#rows(run), chosen: choice.row, choose: (id) => this.#change('row', id), details: this.#details, language })}`;
  }

  #rows({ rows, results, running }: TableRun): readonly ListedTest[] {
    return rows.map((row) => {
      const result = results.get(row.id);
      return {
        ...row,
        title: testTitle(row, this.language),
        sentence: testSentence(row.id, this.language),
        calls: result?.calls,
        state: result?.verdict ?? (running.has(row.test) ? 'running' : 'waiting'),
      };
    });
  }

  readonly #details = ({ id }: ListedTest): unknown => {
    const result = this.#run?.results.get(id);
    if (result === undefined) return nothing;
    const { seed, bugs } = this.read.choice;
    const watch = (): void => {
      this.#change('row', id);
      this.host.watch({ test: id, seed, bugs }, result);
    };
    return html`${rowDetails(result, bugs, this.t)}
      <div class="ways">
        <button class="primary" data-testid="watch-test" @click=${watch}>${sayIn(this)(`watch.${result.verdict}`)} →</button>
        ${bugs[0] && this.host.lesson?.(bugs[0])}
      </div>`;
  };
}

customElements.define('kvraft-lab-tests', KvraftLabTests);
