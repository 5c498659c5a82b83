/** The histories that the reader has opened. They are among the kept files, and the tab remembers those that are not. */
import { deleteFile, keepFile, keptFiles, type KeptFile, type Refusal } from '../own-raft/intake/kept.ts';

export interface KeptHistory {
  readonly file: KeptFile;
  /** Whether the browser has the file, or why not; undefined while it is being written. */
  standing: 'kept' | Refusal | undefined;
}

const known = new Map<string, KeptHistory>();

/** The same file always gets the same id, so its earlier entries in the browser's history still find it. */
function idOf(bytes: Uint8Array, name: string): string {
  let [one, other] = [0x811c9dc5, bytes.length];
  for (const part of [new TextEncoder().encode(name), bytes]) {
    for (const byte of part) {
      one = Math.imul(one ^ byte, 0x01000193);
      other = Math.imul(other ^ (other >>> 15) ^ byte, 0x5bd1e995);
    }
  }
  return `${one >>> 0}-${other >>> 0}`;
}

/** Begins to keep a history. `written` resolves when its standing is known. */
export function keepHistory(bytes: Uint8Array, name: string): { kept: KeptHistory; written: Promise<void> } {
  const [id, blob] = [idOf(bytes, name), new Blob([bytes as BlobPart])];
  const file = { id, name, blob, isHistory: true, isOneCluster: false, sources: [], time: Date.now() };
  const kept: KeptHistory = { file, standing: undefined };
  known.set(id, kept);
  return { kept, written: keepFile(file).then((refusal) => void (kept.standing = refusal ?? 'kept')) };
}

/** Undefined if neither the tab nor the browser has it. Newer files, or the reader, may have deleted it meanwhile. */
export async function findHistory(id: string): Promise<KeptHistory | undefined> {
  const file = (await keptFiles()).find((each) => each.id === id && each.isHistory === true);
  const kept = known.get(id) ?? (file && { file, standing: 'kept' as const });
  if (kept === undefined) return undefined;
  if (file !== undefined) kept.standing = 'kept';
  else if (kept.standing === 'kept') kept.standing = 'deleted';
  known.set(id, kept);
  return kept;
}

export async function deleteHistory(kept: KeptHistory): Promise<void> {
  await deleteFile(kept.file.id);
  await findHistory(kept.file.id);
}
