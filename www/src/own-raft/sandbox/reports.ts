/** What comes out of the sandbox. The reader's code could forge any of it, so the page checks each shape. */
import * as v from 'valibot';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const size = v.pipe(count, v.maxValue(2 ** 31));
/** Any text but a trace. The longest is a line of a node. */
const text = v.pipe(v.string(), v.maxLength(2 ** 23));
const list = <T extends v.GenericSchema>(item: T) => v.pipe(v.array(item), v.maxLength(1000));
/** JSON has no undefined members. */
const maybe = <T extends v.GenericSchema>(member: T) => v.optional(v.undefinedable(member), () => undefined);
const phrase = v.object({ code: text, text, facts: v.record(text, v.union([text, list(text)])) });

/** An exception, with its line in the reader's script if that is known. */
const fault = v.object({ text, line: v.optional(count) });
export type Fault = v.InferOutput<typeof fault>;

/** What the reader's code has said in a run or an order. */
const said = { printed: text, fault: v.optional(fault) };
export interface Said {
  readonly printed: string;
  readonly fault?: Fault | undefined;
}

const WHYS = [
  ...(['invalid', 'exited', 'trapped', 'memory', 'output', 'files', 'given-up', 'not-live'] as const),
  ...(['load', 'class', 'printed', 'worker'] as const),
];
const stop = v.object({ why: v.picklist(WHYS), detail: text, line: v.optional(count) });
export type Stop = v.InferOutput<typeof stop>;

const position = v.object({
  /** The number of the line that the program is about to get in this run. */
  line: count,
  /** Whether each line is reported from here on, so that silence is due to this one. */
  isExact: v.boolean(),
});
export type Position = v.InferOutput<typeof position>;

export const report = v.variant('kind', [
  /** The sandbox has started. */
  v.object({ kind: v.literal('ready') }),
  /** The reader's code has its turn: at a position, or outside a run. */
  v.object({ kind: v.literal('running'), at: v.optional(position) }),
  /** Our code has its turn, so silence is no fault of the reader's. */
  v.object({ kind: v.literal('working') }),
  /** A print, sent at once because its step may never end. `cleared` takes back those so far. */
  v.object({ kind: v.literal('printed'), text }),
  v.object({ kind: v.literal('cleared') }),
  /** A part of a trace. */
  v.object({ kind: v.literal('piece'), text: v.string() }),
  v.object({ kind: v.literal('trouble'), ...stop.entries }),
  v.looseObject({ kind: v.literal('ended') }),
]);
export type Report = v.InferOutput<typeof report>;

const ended = { kind: v.literal('ended') };
const failure = v.object({
  code: text,
  message: text,
  facts: v.record(text, text),
  server: v.optional(count),
  input: v.optional(text),
  output: v.optional(text),
});
const nodeRun = { ...ended, ...said, trace: v.string(), failure: v.optional(failure) };

/** A test of a node. `notes` are the codes of the judges' notes if the run is clean. */
export const tested = v.object({ ...nodeRun, notes: v.optional(list(text)) });
export type Tested = v.InferOutput<typeof tested>;

/** A test of a module, whose trace has come in pieces. */
export const moduleTested = v.object({ ...ended, stop: v.optional(stop) });
export type ModuleTested = v.InferOutput<typeof moduleTested>;

const found = v.object({
  kind: text,
  at: maybe(text),
  code: maybe(text),
  text,
  is_damage: v.boolean(),
  severity: v.pipe(count, v.maxValue(255)),
  class: size,
  decisions: v.array(count),
  topics: list(v.array(count)),
  faults: text,
  bytes: size,
});

/** A run of the hunt. */
export const played = v.object({
  ...nodeRun,
  /** The worst first. Without a finding or a deviation, the trace is left out. */
  findings: list(found),
  /** The situations that the run has reached, and those that it could have. */
  reached: list(phrase),
  missed: list(phrase),
  /** What the hunt leaves out for this program. */
  remarks: list(phrase),
  /** The parts that a module has shown in this run, and those that a node has shown before its first. */
  written: v.optional(list(text)),
  unwritten: v.optional(list(text)),
  scope: v.optional(v.object({ faults: text, unwritten: list(text) })),
  wrong_steps: v.optional(list(text)),
  /** The lines of the editor's script that no run in this sandbox has reached, in order. */
  unreached: v.optional(v.pipe(v.array(size), v.maxLength(2 ** 20))),
  /** Why the run of a module has no result. */
  stop: v.optional(stop),
});
export type Played = v.InferOutput<typeof played>;

/** A part of a check of a stage. Without steps, the trace is left out. */
export const checked = v.object({
  ...ended,
  ...said,
  ending: v.picklist(['passed', 'failed', 'not-reached', 'given']),
  parts: v.pipe(count, v.maxValue(1000)),
  trace: v.string(),
  seed: count,
  only: v.optional(v.array(count)),
  headline: v.optional(phrase),
  cause: v.optional(phrase),
  /** What a check without a result was waiting for. */
  expected: v.optional(phrase),
  /** The breaches of rules that can do no harm. */
  notes: list(phrase),
  /** Each has the lines that ran in it, with their values. */
  steps: list(
    v.object({ record: size, server: v.optional(size), text: phrase, lines: v.array(v.tuple([size, text])) }),
  ),
  first: size,
  place: v.optional(text),
});
export type Checked = v.InferOutput<typeof checked>;

/** The messages for each write, and the ms to a new leader. Each is missing while the code cannot do that yet. */
export const measured = v.object({
  ...ended,
  messages: v.optional(v.pipe(v.number(), v.finite())),
  failover: v.optional(count),
});
export type Measured = v.InferOutput<typeof measured>;

/** The `data` of a reader's own store from a time on, in ms. It has no values if it cannot be read. */
const storeChange = v.object({ server: count, at: v.number(), values: v.optional(list(v.tuple([text, text]))) });
export type StoreChange = v.InferOutput<typeof storeChange>;

/** The answer of a live cluster. `stop` tells why it has ended, if the trace does not. */
export const answered = v.object({
  ...ended,
  ...said,
  text: v.string(),
  stop: v.optional(stop),
  stores: v.optional(v.array(storeChange)),
});
export type Answered = v.InferOutput<typeof answered>;
