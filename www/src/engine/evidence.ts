/** Reads and judges a trace or a log with the core's tools, in slices, so that the page stays responsive. */
import type { EvidenceFile, ReadingView, ReviewView, TestView } from '../../../wasm/pkg/tools/kvraft_tools.js';
import { loadTools } from './engine.ts';

export type {
  DiagnosisView,
  KnownServerView,
  LineView,
  MomentView,
  PhraseView,
  PromiseView,
  RecordedRun,
  StoryView,
} from '../../../wasm/pkg/tools/kvraft_tools.js';

/** A run with its review. `at` is its position in the file. */
export type JudgedRun = TestView & ReviewView & { readonly at: number };

export interface Evidence extends Omit<ReadingView, 'runs'> {
  readonly runs: readonly JudgedRun[];
  readonly file: Pick<EvidenceFile, 'line' | 'open' | 'free'>;
}

/** The bytes that are fetched at a time, and those that are read without a pause. */
const BLOCK = 8 << 20;
const PIECE = 128 << 10;
/** Real ms of work between two pauses. */
const SLICE = 40;

/** `report` gets the finished share of the work, 0 to 1. Rejects with the reader's error, or when it is aborted. */
export async function readEvidence(
  blob: Blob,
  report?: (share: number) => void,
  signal?: AbortSignal,
  options: { readonly isOneCluster?: boolean } = {},
): Promise<Evidence> {
  await loadTools();
  const { EvidenceReader } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  let due = performance.now() + SLICE;
  const pause = async (share: number): Promise<void> => {
    if (due < performance.now()) {
      report?.(share);
      await nextTask();
      due = performance.now() + SLICE;
    }
    signal?.throwIfAborted();
  };
  const reader = new EvidenceReader();
  if (options.isOneCluster === true) reader.expectOneCluster();
  let file: EvidenceFile | undefined;
  try {
    for (let from = 0; from < blob.size; from += BLOCK) {
      const block = new Uint8Array(await blob.slice(from, from + BLOCK).arrayBuffer());
      for (let at = 0; at < block.length; at += PIECE) {
        reader.bytes(block.subarray(at, at + PIECE));
        await pause((0.8 * (from + at)) / blob.size);
      }
    }
    file = reader.end();
    const reading = file.reading();
    const runs: JudgedRun[] = [];
    for (const [at, run] of reading.runs.entries()) {
      await pause(0.8 + (0.2 * at) / reading.runs.length);
      runs.push({ ...run, ...file.review(at), at });
    }
    await pause(1);
    return { ...reading, runs, file };
  } catch (error) {
    file?.free();
    throw error;
  } finally {
    reader.free();
  }
}

/** Not a timer, because a tab behind the reader's terminal gets only one timer a second. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
