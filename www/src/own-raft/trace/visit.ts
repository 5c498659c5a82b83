/** The reader's way through one run: the subject, the moment, and the place in the source. No DOM. */
import type { AccountView, ExplanationView, ReportView, Variable } from '../../engine/evidence.ts';
import { EventOrder } from './event-order.ts';
import type { Recording } from './recording.ts';
import { supposesOneCluster } from './summary.ts';

/** The subject that is no explanation, but the account of a failed test. */
export const ACCOUNT = -1;

/** What the reader has asked the source to show. */
export type Asked =
  | { readonly kind: 'place'; readonly at: string }
  | {
      readonly kind: 'write';
      readonly server: number;
      readonly variable: Variable;
      /** Whether the run has such a write. Its place may still be unknown. */
      readonly isFound: boolean;
      readonly at: string | undefined;
    };

/** The subject that a run opens with; undefined if nothing in it needs attention. */
export function firstSubject({ explanations, account, opens }: ReportView, passed?: boolean): number | undefined {
  const first = (fits: (one: ExplanationView) => boolean): number | undefined =>
    explanations.some(fits) ? explanations.findIndex(fits) : undefined;
  return (
    opens ??
    first((one) => (one.class === 'broken-promise' || one.class === 'stall') && !one.is_separate) ??
    first(({ finding }) => finding.record === account?.explained_by || supposesOneCluster(finding)) ??
    (account === undefined ? first((one) => one.class !== 'note' || passed !== true) : ACCOUNT)
  );
}

export class Visit {
  readonly recording: Recording;
  /** The position of an explanation in the report, or `ACCOUNT`. */
  subject: number | undefined;
  /** The steps that are shown: at first only those on which the finding is known to depend. */
  steps: ExplanationView['steps'] = [];
  /** The current moment, and the clock, which may be later than that record. */
  record = 0;
  time = 0;
  /** The server in the inspector. */
  server: number;
  /** Forgotten when the moment changes. */
  asked: Asked | undefined;
  /** The step that the reader went to. Several steps may share a record. */
  #chosen: number | undefined;
  #order: EventOrder | undefined;
  readonly #changed: () => void;

  constructor(recording: Recording, changed: () => void) {
    this.recording = recording;
    this.server = recording.run.first;
    this.#changed = changed;
    this.choose(firstSubject(recording.report, recording.run.passed));
  }

  get order(): EventOrder {
    return (this.#order ??= new EventOrder(this.recording));
  }

  get explanation(): ExplanationView | undefined {
    return this.recording.report.explanations[this.subject ?? ACCOUNT];
  }

  get account(): AccountView | undefined {
    return this.subject === ACCOUNT ? this.recording.report.account : undefined;
  }

  showAllSteps(): void {
    const chosen = this.steps[this.#chosen ?? -1];
    this.steps = this.explanation?.steps ?? [];
    this.#chosen = chosen && this.steps.indexOf(chosen);
    this.#changed();
  }

  /** The position of the last step up to the current moment; -1 before the first. */
  get step(): number {
    return this.#chosen ?? this.steps.filter(({ record }) => record <= this.record).length - 1;
  }

  /** Whether the current moment is that of the step, and not one between two steps. */
  get isAtStep(): boolean {
    return this.#chosen !== undefined || this.steps[this.step]?.record === this.record;
  }

  /** The position of the step that a finding opens with: its cause, or else the finding itself. */
  get firstStep(): number {
    const { steps, explanation } = this;
    const cause = steps.findIndex((step) => step.is_cause);
    return cause >= 0
      ? cause
      : Math.max(0, steps.filter(({ record }) => record <= (explanation?.moment ?? 0)).length - 1);
  }

  /** When a live run takes over: after the current ms, or before it if a finding is about to come within it. */
  get takeOverTime(): number {
    const { recording, record } = this;
    const [time, finding] = [recording.timeOf(record), this.explanation?.finding.record ?? record];
    const isTooLate = record < finding && recording.timeOf(finding) <= Math.ceil(time);
    return isTooLate ? Math.max(0, Math.ceil(time) - 1) : time;
  }

  /** A subject that the run does not have is none. */
  choose(subject: number | undefined): void {
    this.subject = subject;
    this.steps = this.explanation?.steps.filter((step) => step.is_needed) ?? [];
    const { explanation, account, recording } = this;
    if (explanation === undefined && account === undefined) this.subject = undefined;
    this.server = this.steps[this.firstStep]?.server ?? explanation?.finding.server ?? recording.run.first;
    if (explanation === undefined) this.go(account?.moment ?? recording.last);
    else this.goToStep(this.firstStep);
  }

  readonly go = (record: number): void => {
    this.record = Math.max(0, Math.min(this.recording.last, record));
    this.time = this.recording.timeOf(this.record);
    this.asked = this.#chosen = undefined;
    this.#changed();
  };

  /** Goes to a record, but stays at the current step if that is its moment. */
  returnTo(record: number): void {
    if (record !== this.record) this.go(record);
  }

  closeSource(): void {
    this.asked = undefined;
    this.#changed();
  }

  seek(time: number): void {
    this.go(this.recording.recordAt(time));
    this.time = time;
  }

  readonly goToStep = (position: number): void => {
    const { recording, steps } = this;
    const [step, next] = [steps[position], steps[position + 1]];
    if (step === undefined) return;
    // A decision of the hunt is shown with what it does at once, but before the next step.
    const isDecision = this.explanation?.caught !== undefined && recording.core.line(step.record)?.kind === 'say';
    const settled = Math.min((next?.record ?? 0) - 1, recording.recordAt(recording.timeOf(step.record)));
    this.go(isDecision ? Math.max(step.record, settled) : step.record);
    this.#chosen = position;
  };

  /** Goes to the next or the previous step of the story; without a story, by one line. */
  move(way: 1 | -1): void {
    if (this.explanation === undefined) this.go(this.record + way);
    else this.goToStep(this.step + (way < 0 && !this.isAtStep ? 0 : way));
  }

  /** A place of the finding is shown at the moment at which it ran, unless another record is given. */
  open(at: string, record = this.explanation?.places.find((place) => place.at === at)?.record): void {
    if (record !== undefined) this.returnTo(record);
    this.asked = { kind: 'place', at };
    this.#changed();
  }

  /** Goes to the last write of a variable up to a record. From that write, it goes to the one before. */
  goToWrite(server: number, variable: Variable, upTo = this.record): void {
    const { asked } = this;
    const isAgain = asked?.kind === 'write' && asked.isFound && asked.server === server && asked.variable === variable;
    const last = isAgain ? upTo - 1 : upTo;
    const write = last < 0 ? undefined : this.recording.core.lastWrite(last, server, variable);
    if (write !== undefined) this.go(write.record);
    this.asked = { kind: 'write', server, variable, isFound: write !== undefined, at: write?.at };
    this.#changed();
  }
}
