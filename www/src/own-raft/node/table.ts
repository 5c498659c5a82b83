/** The results of a reader's node in the table of the lab's tests. */
import { html, nothing, type TemplateResult } from 'lit';

import type { LabRow } from '../../engine/course.ts';
import { nodes as english } from '../../i18n/en/nodes.ts';
import type { Language } from '../../i18n/language.ts';
import { texts } from '../../i18n/texts.ts';
import { nodes as chinese } from '../../i18n/zh-cn/nodes.ts';
import { testList, type ListedTest } from '../../lab-tests/test-list.ts';
import { sayIn as testsIn } from '../../lab-tests/texts.ts';
import { testSentence, testTitle } from '../../narration/test-text.ts';
import { withCode } from '../../ui/with-code.ts';
import { speechIn } from '../speech.ts';
import type { TestResult } from './search.ts';

const sayIn = texts(english, chinese);

export interface NodeTable {
  /** The names of the tests of the search. */
  readonly tests: readonly string[];
  readonly rows: readonly LabRow[];
  readonly results: Map<string, TestResult>;
  /** The test that the reader has selected. */
  chosen?: string;
  /** Whether the table makes room for the views. */
  isFolded?: boolean;
}

export interface TableActions {
  readonly choose: (test: string) => void;
  readonly watch: (result: TestResult) => void;
}

/** A node's test has one result, so the three rows of `OnePartition4B` are one here. Hello is not the lab's. */
function listed(
  test: string,
  { rows, results }: NodeTable,
  running: string | undefined,
  language: Language,
): ListedTest {
  const own = rows.filter((row) => row.test === test);
  return {
    id: test,
    test,
    title: own.map((row) => testTitle(row, language)).join(' · ') || test,
    sentence: own.map(({ id }) => testSentence(id, language)).join(' ') || sayIn({ language })('node.hello'),
    servers: own[0]?.servers,
    state: results.get(test)?.verdict ?? (test === running ? 'running' : 'waiting'),
  };
}

/** `running` is the test that is under way. Until the search has ended, no row can be watched. */
export function nodeTable(
  table: NodeTable,
  running: string | undefined,
  act: TableActions,
  language: Language,
): TemplateResult {
  const say = testsIn({ language });
  const details = ({ id }: ListedTest): unknown => {
    const result = table.results.get(id);
    if (result === undefined) return nothing;
    const { failure, verdict, seed } = result;
    const complaint = failure && speechIn(language).tell({ ...failure, text: failure.message });
    return html`${complaint && html`<p class="part">${say('tester')}</p><p data-testid="complaint">${withCode(complaint)}</p>`}
      <div class="ways">
        <button class="primary" data-testid="watch-test" ?disabled=${running !== undefined} @click=${() => act.watch(result)}>${say(`watch.${verdict}`)} →</button>
        <span class="muted">${say('seed')} ${seed}</span>
      </div>`;
  };
  const rows = table.tests.map((test) => listed(test, table, running, language));
  return testList({ rows, chosen: table.chosen, choose: act.choose, details, language });
}
