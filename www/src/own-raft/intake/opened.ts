/** Reads one file for the room, or says why it is not for the room. */
import { toLabError, type LabError } from '../../engine/errors.ts';
import { readEvidence, type Evidence } from '../../engine/evidence.ts';
import { MIB_MAX, unpacked } from '../../engine/unpack.ts';
import { excerpted, join, type Saying } from '../trace/joining.ts';
import { KEPT_MIB_MAX, type KeptFile } from './kept.ts';
import { hasRun } from './reading-card.ts';

/** Offers a file to the laboratory, which opens it, or says why it cannot; `evidence` if it is for the room. */
export type Pass = (
  content: Blob,
  name: string,
  isAlone?: boolean,
) => Promise<'opened' | 'evidence' | 'part' | LabError>;

export interface Unread extends KeptFile {
  /** When it was last read again. */
  readonly reread?: Date;
}

export interface Opened extends Unread {
  readonly evidence: Evidence;
  /** The source files of which it has only excerpts. */
  readonly excerpts: readonly string[];
}

export function newFile(name: string, blob: Blob): Unread {
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-');
  return { id, name, blob, isOneCluster: false, sources: [], time: Date.now() };
}

/** A reason of the page's own why a file is not opened. */
export class Unfit extends Error {
  readonly saying: Saying;

  constructor(saying: Saying) {
    super();
    this.saying = saying;
  }
}

export function sayingOf(error: unknown): Saying {
  if (error instanceof Unfit) return error.saying;
  // The browser's own errors: a folder, a file that changed while it was read, no network.
  const isUnreadable = error instanceof DOMException || error instanceof TypeError;
  return (speech) => (isUnreadable ? speech.say('problem.unreadable') : speech.error(toLabError(error)));
}

export function checkSize({ size }: Blob): void {
  if (MIB_MAX << 20 < size) throw new Unfit(({ say }) => say('problem.size', { most: MIB_MAX }));
}

export const isTrace = ({ evidence }: Opened): boolean => evidence.style === 'trace' && hasRun(evidence);

/** Reads a trace or a log, and joins its source. `report` gets the finished share. */
export async function read(file: Unread, report: (share: number) => void, signal: AbortSignal): Promise<Opened> {
  checkSize(file.blob);
  report(0);
  // The next test may write the file on disk again before it is kept.
  const blob = file.blob.size <= KEPT_MIB_MAX << 20 ? new Blob([await file.blob.arrayBuffer()]) : file.blob;
  const evidence = await readEvidence(await unpacked(blob), report, signal, { isOneCluster: file.isOneCluster });
  const { joined } = await join(evidence, file.sources);
  if (signal.aborted) evidence.file.free();
  signal.throwIfAborted();
  return { ...file, blob, evidence, sources: joined, excerpts: excerpted(evidence) };
}

/** Reads a new file. Undefined if it was for the laboratory, which has opened it. */
export async function readOrPass(
  file: File,
  pass: Pass,
  report: (share: number) => void,
  signal: AbortSignal,
): Promise<Opened | undefined> {
  checkSize(file);
  const reading = read(newFile(file.name, file), report, signal);
  const found = await reading.catch(() => undefined);
  if (found !== undefined && isTrace(found)) return found;
  signal.throwIfAborted();
  const passed = await pass(await unpacked(file), file.name);
  // The laboratory takes any text that begins with a brace for a scenario, and some logs do.
  const isLog = found !== undefined && hasRun(found.evidence) && !/\.(jsonl?|edn)$/i.test(file.name);
  if (!signal.aborted && (passed === 'evidence' || (typeof passed !== 'string' && isLog))) return reading;
  found?.evidence.file.free();
  signal.throwIfAborted();
  if (passed === 'part') throw new Unfit(({ say }) => say('drop.histories'));
  if (typeof passed === 'string') return undefined;
  throw passed;
}
