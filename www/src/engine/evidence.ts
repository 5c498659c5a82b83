/** Reads and judges a trace or a log with the core's tools, in slices, so that the page stays responsive. */
import type { EvidenceFile, GrowingRun, PhraseView, ReadingView, ReviewView, TestView } from '../../../wasm/pkg/tools/kvraft_tools.js';
import { lossyText } from './file-text.ts';
import { loadTools } from './engine.ts';

export type {
  AccountView,
  AdviceView,
  ChangeView,
  ConfigView,
  CurveView,
  DerivedStoreView,
  DiagnosisView,
  ExcerptView,
  ExplainedStepView,
  ExplanationView,
  GrowingRun,
  GrowthView,
  HappeningView,
  KnownServerView,
  LeadView,
  LineView,
  MomentView,
  OverviewView,
  PhraseView,
  PointView,
  PromiseView,
  RecordedRun,
  ReportView,
  SceneView,
  SectionView,
  SeenCallView,
  ShareView,
  SourceView,
  SuspectPlaceView,
  TravelView,
  Variable,
  WaitView,
  WindowView,
  WriteView,
} from '../../../wasm/pkg/tools/kvraft_tools.js';
import { nextTask } from './next-task.ts';

/** A run with its review. `at` is its position in the file. */
export type JudgedRun = TestView & ReviewView & { readonly at: number };

export interface Evidence extends Omit<ReadingView, 'runs'> {
  readonly runs: readonly JudgedRun[];
  readonly file: Pick<EvidenceFile, 'line' | 'open' | 'report' | 'causes' | 'sources' | 'addSource' | 'free'>;
}

/** The bytes of a source file that are read. Even in UTF-16, they are more text than the core accepts. */
const SOURCE_MAX = 16 << 20;
/** The least number of characters that are read without a pause. */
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
    const text = await lossyText(blob);
    for (let from = 0; from < text.length; ) {
      // A piece ends with a line, because it must not end inside a character.
      const to = text.indexOf('\n', from + PIECE) + 1 || text.length;
      reader.text(text.slice(from, to));
      await pause((0.8 * from) / text.length);
      from = to;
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

/** A run without lines, which keeps at most `limit` of them. Its owner frees it. */
export async function newGrowingRun(limit?: number): Promise<GrowingRun> {
  await loadTools();
  const { GrowingRun } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return new GrowingRun(limit);
}

/** A trace with only the source that its findings show. */
export async function withoutSource(trace: Blob): Promise<Blob> {
  await loadTools();
  const tools = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  return new Blob([tools.withoutSource(await lossyText(trace))]);
}

/** Joins a source file to the runs that name it. Resolves to the reason if none takes it. */
export async function joinSource(evidence: Evidence, source: File): Promise<PhraseView | undefined> {
  return evidence.file.addSource(source.name, await lossyText(source.slice(0, SOURCE_MAX)));
}
