/** A check that has failed: its steps, and the cluster at one of them. */
import { html, nothing, type TemplateResult } from 'lit';

import '../../cluster/ring.ts';
import type { KvraftRing } from '../../cluster/ring.ts';
import { readEvidence, type Evidence } from '../../engine/evidence.ts';
import '../../panels/logs.ts';
import { HUNT } from '../program/hunt-name.ts';
import { entryNamer } from '../feed/entry-names.ts';
import { removedBetween } from '../finding/log-marks.ts';
import { Recording } from '../trace/recording.ts';
import type { Checked } from '../sandbox/reports.ts';
import type { TakeOver } from '../controls/source.ts';
import { type Speech } from '../speech.ts';
import { withCode } from '../../ui/with-code.ts';
import { ruleOf, type Rule } from './hints.ts';
import { stageOf, type Check } from './stages.ts';
import { sayIn } from './texts.ts';

/** The adapter writes a request as `{put x a 0 7 1}`. */
const nameOf = (text: string): string => entryNamer([text.slice(1).replace(/ +\d+ \d+ \d+\}$/, '')])(text);

export class Failure {
  readonly check: Check;
  readonly checked: Checked;
  /** The position of the step that is shown. */
  position: number;
  /** Undefined until the trace is read, and if it cannot be. */
  #recording: Recording | undefined;
  #evidence: Evidence | undefined;
  #isFreed = false;

  constructor(check: Check, checked: Checked) {
    this.check = check;
    this.checked = checked;
    this.position = checked.first;
  }

  /** The rule that the code has broken. An exception has none. */
  get rule(): Rule | undefined {
    const { headline, fault } = this.checked;
    return headline === undefined || fault !== undefined ? undefined : ruleOf(headline.code);
  }

  get step(): Checked['steps'][number] | undefined {
    return this.checked.steps[this.position];
  }

  /** The line to suspect, if it is one of this step. */
  get suspect(): number | undefined {
    const line = Number(this.checked.place?.split(':').at(-1));
    return this.position === this.checked.first && this.step?.lines.some(([own]) => own === line) ? line : undefined;
  }

  /** What repeats its run, up to just before the step that is shown. */
  get takeOver(): TakeOver {
    const { seed, only } = this.checked;
    const test = stageOf(this.check).part === 'hunt' ? HUNT : this.check.id;
    const time = Math.max(0, (this.#recording?.timeOf(this.step?.record ?? 0) ?? 0) - 1);
    return { run: { test, seed, ...(only && { only: only.map(String) }) }, time };
  }

  async read(): Promise<void> {
    const evidence = (this.#evidence = await readEvidence(new Blob([this.checked.trace])).catch(() => undefined));
    const run = evidence?.runs[0];
    if (this.#isFreed) this.free();
    else this.#recording = evidence && run && new Recording(evidence, run);
  }

  free(): void {
    const [recording, evidence] = [this.#recording, this.#evidence];
    [this.#recording, this.#evidence, this.#isFreed] = [undefined, undefined, true];
    // After the next update, in which the views let go of it.
    setTimeout(() => {
      recording?.core.free();
      evidence?.file.free();
    });
  }

  render(speech: Speech, go: (position: number) => void): TemplateResult {
    const { steps, first, headline } = this.checked;
    const say = sayIn(speech);
    const told = (text: Checked['steps'][number]['text']): string =>
      headline !== undefined && speech.tell(text) === speech.tell(headline) ? say('check.here') : speech.tell(text);
    const row = ({ text }: Checked['steps'][number], at: number): TemplateResult =>
      html`<li class=${at === first ? 'wrong' : ''}>
        <button aria-current=${at === this.position ? 'step' : 'false'} @click=${() => go(at)}>
          <i>${at + 1}</i><span>${withCode(told(text))}</span>
        </button>
      </li>`;
    return html`<div class="failure">
      <ol class="steps scroll" aria-label=${say('check.steps')} data-testid="check-steps">${steps.map(row)}</ol>
      ${this.#picture(speech)}
    </div>`;
  }

  #picture(speech: Speech): TemplateResult | typeof nothing {
    const [recording, step] = [this.#recording, this.step];
    if (recording === undefined || step === undefined) return nothing;
    const { read, view, leader, partial } = recording.logs(step.record, speech, undefined, nameOf);
    const culprit = this.position === this.checked.first ? step.server : undefined;
    const before = recording.recordAt(recording.timeOf(step.record) - 1);
    const marks = culprit === undefined ? [] : removedBetween(recording, before, step.record, culprit, nameOf);
    const notes = marks[0] && new Map([[marks[0].server, speech.say('logs.removed')]]);
    const hasEntries = recording.core.moment(recording.last).servers.some(({ reach = 0 }) => reach > 0);
    return html`<kvraft-ring .acts=${false} .accused=${culprit === undefined ? [] : [`S${culprit}`]}></kvraft-ring>
      ${hasEntries || marks.length > 0 ? html`<kvraft-logs style="--servers: ${recording.run.servers}" .read=${read} .view=${view} .leader=${leader} .partial=${partial} .marks=${marks} .notes=${notes}></kvraft-logs>` : nothing}`;
  }

  /** Call it after each update. */
  paint(root: ParentNode, speech: Speech): void {
    const [ring, step] = [root.querySelector<KvraftRing>('kvraft-ring'), this.step];
    const view = step && this.#recording?.view(step.record, speech);
    if (ring === null || view === undefined) return;
    ring.arrive();
    ring.paint(view, view.now);
    void ring.updateComplete.then(() => (ring.still = true));
  }
}
