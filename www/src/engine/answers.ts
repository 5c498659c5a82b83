/** The module that reads typed logs and histories, and answers questions about them. It is fetched on demand. */
import type {
  ArisingView,
  FatesView,
  GivenLogsView,
  HistoryAnswerView,
} from '../../../wasm/pkg/answers/kvraft_answers.js';
import { guard, once } from './errors.ts';

export type {
  ArisingView,
  EntriesFateView,
  FatesView,
  GivenLogsView,
  HistoryAnswerView,
  PremisesView,
} from '../../../wasm/pkg/answers/kvraft_answers.js';

/** `logs` is typed logs, or a scenario file. Each method throws a `LabError` that names the line. */
export interface Answers {
  read(logs: string): GivenLogsView;
  canArise(logs: string): ArisingView;
  /** Undefined if the logs violate Log Matching. */
  fates(logs: string): FatesView | undefined;
  /** The same for `Engine.moment`. */
  fatesOf(moment: Float64Array): FatesView | undefined;
  isTypedHistory(text: string): boolean;
  /** The text without the colour codes of a console. */
  withoutColours(text: string): string;
  /** Reads a history that is typed as bars. */
  judgeHistory(text: string): HistoryAnswerView;
  /** A scenario file that the core can play. */
  complete(file: string): string;
}

let compile: (() => Promise<WebAssembly.Module>) | undefined;
let loaded: Answers | undefined;

/** Sets another source than the file beside the script. */
export function compileAnswersWith(source: typeof compile): void {
  compile = source;
}

/** Rejects with the code `load`. */
export const loadAnswers = /* @__PURE__ */ once(async (): Promise<Answers> => {
  const wasm = await import('../../../wasm/pkg/answers/kvraft_answers.js');
  await (compile === undefined ? wasm.default() : wasm.default({ module_or_path: await compile() }));
  return (loaded = {
    read: (logs) => guard(() => wasm.read_logs(logs)),
    canArise: (logs) => guard(() => wasm.can_arise(logs)),
    fates: (logs) => guard(() => wasm.fates(logs)),
    fatesOf: (moment) => guard(() => wasm.fates_of_moment(moment)),
    isTypedHistory: (text) => wasm.is_typed_history(text),
    withoutColours: (text) => wasm.without_colours(text),
    judgeHistory: (text) => guard(() => wasm.judge_history(text)),
    complete: (file) => guard(() => wasm.with_complete_logs(file)),
  });
});

export const loadedAnswers = (): Answers | undefined => loaded;
