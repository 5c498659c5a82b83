/** The controls for a reader's own node: tests, seeds, and the company of our servers. */
import { Task, TaskStatus } from '@lit/task';
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';

import { loadNodeTools } from '../../engine/node-tools.ts';
import { compileTools } from '../../engine/tools-module.ts';
import { nodes as en } from '../../i18n/en/nodes.ts';
import { texts } from '../../i18n/texts.ts';
import type { Say } from '../../i18n/translate.ts';
import { nodes as zhCN } from '../../i18n/zh-cn/nodes.ts';
import { testListStyles } from '../../lab-tests/test-list.styles.ts';
import { saveTrace } from '../save-trace.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Translated } from '../../ui/translated.ts';
import { HUNT } from '../program/hunt-name.ts';
import '../hunt/panel.ts';
import type { Example } from '../sandbox/hunt-search.ts';
import { authors } from '../sandbox/author.ts';
import { kindOf } from '../sandbox/sandbox.ts';
import { explain, trouble } from '../sandbox/trouble.ts';
import { sourceStyles } from '../controls/source.styles.ts';
import type { Program } from '../program/program.ts';
import type { RunOfProgram, RunSource, SourceHost } from '../controls/source.ts';
import { speechIn } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { styles } from './controls.styles.ts';
import { search, type Outcome, type Position, type Search, type TestResult } from './search.ts';
import { nodeTable, type NodeTable } from './table.ts';

const sayIn = texts(en, zhCN);

const GROUPS = ['Raft', 'KV', '3A', '3B', '3C', '3D', '4B', '4C'];

/** The choices of the last search. They stay when the reader drops the next version of the file. */
let chosen = { test: '', seed: 0, seeds: 1, amongOurs: false };

/** What the task does: a search, or one run of its table. */
type Order = { readonly failed: RunOfProgram | undefined } | { readonly watched: TestResult };

class NodeControls extends Translated {
  static override styles = [shared, sourceStyles, testListStyles, styles];

  readonly #program: Program;
  readonly #host: SourceHost;
  /** The course's tests; empty until the tools are loaded. */
  #tests: readonly string[] = [];
  #at: Position | undefined;
  /** The last search of several tests. */
  #table: (NodeTable & Pick<Search, 'amongOurs'>) | undefined;
  /** A search, or else an outcome that is known already. */
  readonly #task = new Task<[Outcome | Order], Outcome>(this, {
    autoRun: false,
    task: ([given], { signal }) => ('kind' in given ? given : this.#search(signal, given)),
  });

  constructor(program: Program, host: SourceHost) {
    super();
    this.#program = program;
    this.#host = host;
    void this.#listTests();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#task.abort();
  }

  program(): Program {
    return this.#program;
  }

  test(failed?: RunOfProgram): void {
    void this.#task.run([{ failed }]);
  }

  showHunted({ seed, only, played }: Example): void {
    const outcome: Outcome = { kind: 'ended', at: { passed: 0, test: HUNT, seed }, run: played, isClean: false, kinds: 0 };
    this.#tellAuthor(outcome);
    this.#table = undefined;
    void this.#task.run([outcome]);
    void this.#host.show(new Blob([played.trace]), 'hunt', { test: HUNT, seed, ...(only && { only: only.map(String) }) });
  }

  /** The code of the stages begins with the lab's tests, and a whole node with the test of the protocol. */
  get #test(): string {
    return chosen.test || (authors.get(this.#program)?.isWholeNode === false ? 'Raft' : 'Hello');
  }

  get #isRunning(): boolean {
    return this.#task.status === TaskStatus.PENDING;
  }

  get #outcome(): Outcome | undefined {
    return this.#isRunning ? undefined : this.#task.value;
  }

  get #say(): Say<typeof en> {
    return sayIn(this);
  }

  async #listTests(): Promise<void> {
    const tests = await testsNamed('all');
    if (tests === undefined) void this.#task.run([trouble('worker')]);
    else this.#tests = tests.slice(1);
    this.requestUpdate();
  }

  #submit(event: SubmitEvent): void {
    event.preventDefault();
    if (this.#isRunning) return this.#task.abort();
    this.#choose(event);
    this.#host.start('tests');
  }

  #choose(event: Event): void {
    if (!(event.currentTarget as HTMLFormElement).checkValidity()) return;
    const form = new FormData(event.currentTarget as HTMLFormElement);
    chosen = { test: String(form.get('test')), seed: Number(form.get('seed')), seeds: Number(form.get('seeds')), amongOurs: form.has('among') };
  }

  /** Undefined if the tools cannot be fetched. A search begins a new table. */
  async #wanted(order: Order): Promise<Search | undefined> {
    const program = this.#program;
    if ('watched' in order) {
      const { test, seed } = order.watched;
      return { program, tests: [test], seed, seeds: 1, amongOurs: this.#table?.amongOurs ?? false };
    }
    if (order.failed !== undefined) await include(order.failed, this.#test);
    const tools = await fetchTools();
    if (tools === undefined) return undefined;
    const [tests, { amongOurs }] = [tools.tests(this.#test), chosen];
    this.#table = 1 < tests.length ? { tests, rows: tools.rows(), results: new Map(), amongOurs } : undefined;
    return { ...chosen, program, tests };
  }

  async #search(signal: AbortSignal, order: Order): Promise<Outcome> {
    this.#at = undefined;
    const wanted = await this.#wanted(order);
    if (wanted === undefined) return trouble('worker');
    const results = 'watched' in order ? undefined : this.#table?.results;
    const begins = (at: Position): void => {
      this.#at = at;
      this.requestUpdate();
    };
    const outcome = await search(wanted, signal, { begins, ends: (result) => results?.set(result.test, result) });
    if (signal.aborted) return outcome;
    this.#tellAuthor(outcome);
    if (outcome.kind === 'ended') {
      const isRepeatable = !wanted.amongOurs && outcome.kinds === 0;
      await this.#host.show(new Blob([outcome.run.trace]), 'tests', isRepeatable ? { test: outcome.at.test, seed: outcome.at.seed } : undefined);
    }
    return outcome;
  }

  #tellAuthor(outcome: Outcome): void {
    const author = authors.get(this.#program);
    author?.begin();
    if (outcome.kind === 'ended') author?.hear(outcome.run);
    else if (outcome.kind === 'trouble') author?.fail(outcome);
  }

  protected override render(): TemplateResult {
    const at = this.#isRunning ? this.#at : undefined;
    // The progress changes too often to be read aloud, so it is outside the status.
    return html`${this.#form()}
      <p role="status" class="muted">${this.#status()}</p>
      ${at === undefined ? nothing : html`<p class="muted">${this.#say('node.progress', factsOf(at))}</p>`}
      ${this.#rows(at)} ${this.#warning()} ${this.#details()}
      ${this.#task.status === TaskStatus.INITIAL ? html`<p class="welcome">${this.#say('node.welcome')}</p>` : nothing}`;
  }

  #rows(at: Position | undefined): TemplateResult | typeof nothing {
    const table = this.#table;
    if (table === undefined) return nothing;
    const choose = (test: string): void => {
      table.chosen = test;
      this.requestUpdate();
    };
    const watch = (watched: TestResult): void => {
      [table.chosen, table.isFolded] = [watched.test, true];
      this.renderRoot.querySelector<HTMLElement>('.table summary')?.focus();
      void this.#task.run([{ watched }]);
    };
    const toggle = (event: ToggleEvent): unknown => (table.isFolded = event.newState === 'closed');
    const passed = [...table.results.values()].filter(({ verdict }) => verdict === 'passed').length;
    return html`<details class="table" ?open=${live(!table.isFolded)} @toggle=${toggle}>
      <summary>${this.#say('node.table', { passed, all: table.tests.length })}</summary>
      ${nodeTable(table, at?.test, { choose, watch }, this.language)}
    </details>`;
  }

  #form(): TemplateResult {
    const [say, isRunning] = [this.#say, this.#isRunning];
    const trace = this.#outcome?.kind === 'ended' ? this.#outcome.run.trace : undefined;
    const option = (name: string, label = name): TemplateResult => html`<option value=${name} ?selected=${name === this.#test}>${label}</option>`;
    return html`<form ?novalidate=${isRunning} @submit=${this.#submit} @change=${this.#choose}>
      <label>
        ${say('node.test')}
        <select name="test">
          ${option('Hello')} ${GROUPS.map((group) => option(group, say('node.group', { group })))} ${this.#tests.map((name) => option(name))}
        </select>
      </label>
      <div class="together">
        <label>${say('node.seed')} <input name="seed" type="number" required min="0" max=${2 ** 52} value=${chosen.seed} /></label>
        <label>${say('node.seeds')} <input name="seeds" type="number" required min="1" max="1000000" value=${chosen.seeds} /></label>
      </div>
      <label><input name="among" type="checkbox" ?checked=${chosen.amongOurs} /> ${say('node.among')}</label>
      <div class="together">
        <button class="run">${say(isRunning ? 'node.stop' : 'node.run')}</button>
        <button type="button" ?disabled=${trace === undefined} @click=${() => void saveTrace(new Blob([trace ?? '']))}>${say('node.save')}</button>
      </div>
    </form>`;
  }

  #status(): string {
    const [say, outcome] = [this.#say, this.#outcome];
    if (this.#isRunning) return say('node.running');
    if (outcome === undefined) return say('node.ready', { name: this.#program.name });
    if (outcome.kind === 'trouble') return '';
    if (outcome.kind === 'stopped') return say('node.stopped', { passed: this.#at?.passed ?? 0 });
    if (outcome.at.test === HUNT) return say('node.hunted', factsOf(outcome.at));
    if (this.#table !== undefined && outcome.kinds === 0) return say('node.shown', factsOf(outcome.at));
    if (outcome.kinds > 0) return say('node.noted', { passed: outcome.at.passed + 1 });
    if (outcome.isClean) return say('node.passed', { passed: outcome.at.passed + 1 });
    return say(outcome.run.failure === undefined ? 'node.broken' : 'node.failed', factsOf(outcome.at));
  }

  #warning(): TemplateResult | typeof nothing {
    const outcome = this.#outcome;
    if (outcome?.kind === 'trouble') return html`<p role="alert">${explain(outcome, this.#program.name, this.language)}</p>`;
    if (outcome?.kind !== 'ended' || outcome.run.failure === undefined || outcome.at.test === HUNT || this.#table) return nothing;
    const { code, message: text, facts } = outcome.run.failure;
    return html`<p role="alert">${withCode(speechIn(this.language).tell({ code, text, facts }))}</p>`;
  }

  #details(): TemplateResult | typeof nothing {
    if (this.#outcome?.kind !== 'ended') return nothing;
    const { input, output } = this.#outcome.run.failure ?? {};
    const text = [input && `> ${input}`, output && `< ${output}`, this.#outcome.run.printed].filter(Boolean).join('\n');
    if (text === '') return nothing;
    return html`<details ?open=${input !== undefined && this.#outcome.at.test !== HUNT}>
      <summary>${this.#say('node.details')}</summary>
      <pre tabindex="0">${text}</pre>
    </details>`;
  }
}

/** Chooses a run, unless the chosen search has it. */
async function include({ test, seed }: RunOfProgram, group: string): Promise<void> {
  const hasSeed = chosen.seed <= seed && seed < chosen.seed + chosen.seeds;
  if (hasSeed && (await testsNamed(group))?.includes(test) === true) return;
  if ((await testsNamed('all'))?.includes(test) === true) chosen = { ...chosen, test, seed, seeds: 1 };
}

/** Undefined if the tools cannot be fetched. */
const fetchTools = () => compileTools().then(loadNodeTools).catch(() => undefined);

const testsNamed = async (name: string): Promise<readonly string[] | undefined> => (await fetchTools())?.tests(name);

const factsOf = ({ test, seed, passed }: Position) => ({ test, seed: String(seed), passed });

customElements.define('kvraft-node-controls', NodeControls);

export const ownNodes: RunSource = {
  claims: (program) => kindOf(program) === 'node',
  open: (program, host) => new NodeControls(program, host),
};
