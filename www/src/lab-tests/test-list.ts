/** The table of tests, with the details of the selected row: for our servers, and for a reader's own. */
import { html, nothing, type TemplateResult } from 'lit';

import type { LabResult } from '../engine/course.ts';
import type { Language } from '../i18n/language.ts';
import { partsByYear } from '../narration/test-text.ts';
import { isCommand } from '../ui/command-key.ts';
import { sayIn } from './texts.ts';

export type RowState = LabResult['verdict'] | 'running' | 'waiting';

export interface ListedTest {
  readonly id: string;
  /** Its name in Go, without `Test`. */
  readonly test: string;
  readonly title: string;
  readonly sentence: string;
  readonly servers: number | undefined;
  readonly calls?: number | undefined;
  readonly state: RowState;
}

export interface TestList {
  readonly rows: readonly ListedTest[];
  /** The reader's choice. Without one, the first row that shows a fault is selected. */
  readonly chosen: string | undefined;
  readonly choose: (id: string) => void;
  /** What follows the sentence of the selected row. */
  readonly details: (row: ListedTest) => unknown;
  readonly language: Language;
}

const SIGNS: Readonly<Record<RowState, string>> = {
  passed: '✓',
  failed: '✕',
  violated: '!',
  running: '…',
  waiting: '',
};

export function selectedIn({ rows, chosen }: Pick<TestList, 'rows' | 'chosen'>): ListedTest | undefined {
  const first = (state: RowState): ListedTest | undefined => rows.find((row) => row.state === state);
  return rows.find(({ id }) => id === chosen) ?? first('failed') ?? first('violated') ?? rows[0];
}

export function testList(list: TestList): TemplateResult {
  const { rows, language, choose } = list;
  const [say, selected] = [sayIn(list), selectedIn(list)];
  const hasCalls = rows.some(({ calls }) => Boolean(calls));
  const item = (row: ListedTest): TemplateResult => {
    const { id, title, servers, calls, state } = row;
    const isSelected = row === selected;
    return html`<li data-test=${id} data-state=${state}>
      <button class="plain test" aria-expanded=${isSelected} tabindex=${isSelected ? 0 : -1} @click=${() => choose(id)} @keydown=${move}>
        <span class="sign" aria-hidden="true">${SIGNS[state]}</span>
        <span class="name">${title}</span>
        <span class="count" aria-hidden="true">${servers}</span>
        <span class="count" aria-hidden="true">${calls ? calls.toLocaleString(language) : nothing}</span>
        <span class=${state === 'waiting' ? 'hidden-text' : 'state'}>${say(state)}</span>
      </button>
      ${isSelected ? details(row, list) : nothing}
    </li>`;
  };
  return html`<div class="tests" data-testid="tests">
    <div class="rows">
      <div class="test columns" aria-hidden="true">
        <span></span><span>${say('column.test')}</span><span class="count">${say('column.servers')}</span>
        <span class="count">${hasCalls ? say('column.calls') : nothing}</span>
      </div>
      <ol>${rows.map(item)}</ol>
    </div>
  </div>`;
}

function details(row: ListedTest, list: TestList): TemplateResult {
  const [now, middle = '', early = ''] = partsByYear(row.test) ?? [];
  const years = now && sayIn(list)(now === middle ? 'years.two' : 'years.three', { now, middle, early });
  return html`<section class="details" data-testid="test-details" aria-label=${row.title}>
    <p class="title">${row.title}</p>
    <p class="go-name"><span class="mono">Test${row.test}</span> ${years && html`<span>· ${years}</span>`}</p>
    <p>${row.sentence}</p>
    ${list.details(row)}
  </section>`;
}

/** The arrow keys select a row, and Tab goes on to its details. */
function move(event: KeyboardEvent): void {
  const button = event.currentTarget as HTMLElement;
  const all = [...(button.closest('ol')?.querySelectorAll<HTMLElement>('button.test') ?? [])];
  const at = all.indexOf(button);
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: all.length - 1 }[event.key];
  if (to === undefined || !isCommand(event)) return;
  event.preventDefault();
  event.stopPropagation();
  all[to]?.focus();
  all[to]?.click();
}
