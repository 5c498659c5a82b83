/** The controls for `raft.test.wasm`: a test, a seed, and the ways to pass a run on. */
import { Task, TaskStatus } from '@lit/task';
import { css, html, nothing, type TemplateResult } from 'lit';
import { copyText } from '../../ui/copy.ts';
import { saveTrace } from '../save-trace.ts';
import { shared } from '../../ui/shared.styles.ts';
import { Translated } from '../../ui/translated.ts';
import { HUNT } from '../program/hunt-name.ts';
import '../hunt/panel.ts';
import type { Example } from '../sandbox/hunt-search.ts';
import { explain, type Reason } from '../sandbox/trouble.ts';
import { sourceStyles } from '../controls/source.styles.ts';
import { showInAddress } from '../../ui/room-address.ts';
import type { Program } from '../program/program.ts';
import type { RunOfProgram, RunSource, SourceHost } from '../controls/source.ts';
import { runInSandbox, type Ended } from './runner.ts';
import { openSuite, type Suite } from './suite.ts';
import { sayIn } from './texts.ts';
import { ticketIn, ticketText, type Ticket } from '../program/ticket.ts';

class WasmControls extends Translated {
  static override styles = [
    shared,
    sourceStyles,
    css`
      select {
        min-width: 0;
      }
      input {
        width: 6rem;
      }
      .run {
        min-width: 4rem;
      }
      [role='alert'] {
        flex-basis: 100%;
        font-weight: 600;
        overflow-wrap: anywhere;
      }
    `,
  ];

  readonly #program: Program;
  readonly #host: SourceHost;
  /** Undefined if the file is no module of tests. */
  readonly #suite: Suite | undefined;
  /** It ends when there is a ticket, unless the controls have left the page. */
  readonly #opening: Promise<void>;
  #ticket: Ticket | undefined;
  readonly #task = new Task<[Ticket, Blob | undefined], Ended>(this, {
    autoRun: false,
    task: async ([ticket, known], { signal }) => {
      const ended = known ? { trace: known, trouble: undefined } : await runInSandbox(this.#program, ticket, signal);
      // A run that the reader has stopped is shown as far as it came.
      if (ticket === this.#ticket && this.isConnected && ended.trace.size > 0) {
        this.#hasShown = true;
        await this.#host.show(ended.trace, known ? 'hunt' : 'tests', ticket);
      }
      return ended;
    },
  });
  #hasShown = false;
  #trouble: Reason | undefined;
  /** The module that the link names, if this is another one. */
  #wanted: string | undefined;
  #isCopied: boolean | undefined;

  constructor(program: Program, host: SourceHost) {
    super();
    this.#program = program;
    this.#host = host;
    const suite = openSuite(program.bytes);
    if ('why' in suite) this.#trouble = suite;
    else this.#suite = suite;
    this.#opening = this.#open();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#task.abort();
  }

  program(): Program | 'none' | undefined {
    return this.#suite && (this.#suite.tests.includes(HUNT) ? this.#program : 'none');
  }

  test(failed?: RunOfProgram): void {
    const suite = this.#suite;
    if (suite === undefined) return;
    if (this.#ticket === undefined) void this.#opening.then(() => this.#ticket && this.test(failed));
    else if (failed !== undefined && suite.tests.includes(failed.test)) this.#run({ ...failed, module: suite.hash }, this.#wanted);
    else if (!this.#isRunning) this.#run(this.#ticket, this.#wanted);
  }

  showHunted({ seed, only, played }: Example): void {
    if (this.#suite === undefined) return;
    this.#run({ test: HUNT, seed, module: this.#suite.hash, ...(only && { only: only.map(String) }) }, undefined, new Blob([played.trace]));
  }

  /** Only the run that the page's address names begins by itself. */
  async #open(): Promise<void> {
    const suite = this.#suite;
    await this.updateComplete;
    if (!this.isConnected || suite === undefined || this.#ticket !== undefined) return;
    const first = { test: suite.tests[0], seed: 0, module: suite.hash };
    const linked = ticketIn(location.hash);
    if (typeof linked !== 'object') {
      this.#ticket = first;
      return this.requestUpdate();
    }
    const ticket = suite.tests.includes(linked.test) ? { ...linked, module: suite.hash } : first;
    this.#run(ticket, linked.module === suite.hash ? undefined : linked.module);
  }

  /** `known` is the trace, if the run has been made already. */
  #run(ticket: Ticket, wanted?: string, known?: Blob): void {
    [this.#ticket, this.#wanted, this.#isCopied] = [ticket, wanted, undefined];
    void this.#task.run([ticket, known]);
  }

  get #isRunning(): boolean {
    return this.#task.status === TaskStatus.PENDING;
  }

  get #trace(): Blob | undefined {
    return this.#isRunning || this.#task.value?.trace.size === 0 ? undefined : this.#task.value?.trace;
  }

  async #copy(ticket: Ticket): Promise<void> {
    const link = `${location.origin}${location.pathname}#own-raft&wasm=${ticketText(ticket)}`;
    this.#isCopied = await copyText(link);
    if (!this.#isCopied) showInAddress(link);
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    const ticket = this.#ticket;
    const warning = this.#warning();
    return html`${ticket === undefined ? nothing : this.#form(ticket)}
      <p role="status" class="muted">${ticket === undefined ? nothing : this.#status(ticket)}</p>
      ${warning === undefined ? nothing : html`<p role="alert">${warning}</p>`}`;
  }

  #form(ticket: Ticket): TemplateResult {
    const say = sayIn(this);
    const { test, seed, module } = ticket;
    const trace = this.#trace;
    // The faults of a shrunk run belong to its test and seed alone.
    const choose = (change: Partial<Ticket>): void => this.#run({ test, seed, module, ...change });
    const chooseTest = (event: Event): void => choose({ test: (event.target as HTMLSelectElement).value });
    const submit = (event: Event): void => {
      event.preventDefault();
      const typed = this.renderRoot.querySelector('input')?.valueAsNumber ?? seed;
      if (typed !== seed) choose({ seed: typed });
      else if (!this.#isRunning) this.#run(ticket);
      else this.#task.abort();
    };
    const step = (label: string, sign: string, to: number): TemplateResult =>
      html`<button type="button" aria-label=${label} title=${label} ?disabled=${to < 0 || !Number.isSafeInteger(to)} @click=${() => choose({ seed: to })}>${sign}</button>`;
    return html`<form @submit=${submit}>
      <label>
        ${say('wasm.test')}
        <select @change=${chooseTest}>
          ${this.#suite?.tests.map((name) => html`<option .selected=${name === test}>${name}</option>`)}
        </select>
      </label>
      <div class="together">
        <label>
          ${say('wasm.seed')}
          <input type="number" required min="0" max=${Number.MAX_SAFE_INTEGER} .value=${String(seed)} />
        </label>
        ${step(say('wasm.previous'), '−', seed - 1)} ${step(say('wasm.next'), '+', seed + 1)}
        <button class="run">${say(this.#isRunning ? 'wasm.stop' : 'wasm.run')}</button>
      </div>
      <div class="together">
        <button type="button" @click=${() => this.#copy(ticket)}>${say('wasm.copy')}</button>
        <button type="button" ?disabled=${trace === undefined} @click=${() => trace && void saveTrace(trace)}>
          ${say('wasm.save')}
        </button>
      </div>
    </form>`;
  }

  #status({ seed: number, module, only }: Ticket): string {
    const [say, seed] = [sayIn(this), String(number)];
    if (this.#isCopied !== undefined) return this.#isCopied ? say('wasm.copied', { name: this.#program.name }) : say('wasm.uncopied');
    if (this.#isRunning) return say('wasm.running', { seed });
    if (this.#trace === undefined) return this.#hasShown ? say('wasm.earlier') : '';
    return say(only === undefined ? 'wasm.done' : 'wasm.shrunk', { seed, module });
  }

  #warning(): string | undefined {
    const [say, trouble, wanted] = [sayIn(this), this.#isRunning ? undefined : (this.#task.value?.trouble ?? this.#trouble), this.#wanted];
    if (trouble !== undefined) return explain(trouble, this.#program.name, this.language);
    return wanted === undefined ? undefined : say('wasm.link.other', { wanted });
  }
}

customElements.define('kvraft-wasm-controls', WasmControls);

export const wasmTests: RunSource = {
  claims: ({ name }) => /\.wasm$/i.test(name),
  open: (program, host) => new WasmControls(program, host),
};
