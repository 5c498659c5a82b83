/** Makes one text of the traces or logs that single servers have written. */
import { lossyText } from './file-text.ts';
import { loadTools } from './engine.ts';
import { toLabError, type LabError } from './errors.ts';
import { MIB_MAX, unpacked } from './unpack.ts';

/** A file that cannot be read. */
export interface BadPart {
  readonly name: string;
  readonly error: LabError;
}

/** The text of the whole cluster; undefined unless each file has one server, or if they are too large together. */
export async function joinParts(files: readonly File[]): Promise<Blob | BadPart | undefined> {
  await loadTools();
  const { EvidenceParts } = await import('../../../wasm/pkg/tools/kvraft_tools.js');
  const parts = new EvidenceParts();
  let [size, bad]: [number, BadPart | undefined] = [0, undefined];
  try {
    for (const file of files) {
      try {
        const content = await unpacked(file);
        size += content.size;
        // While they are joined, they are in memory several times.
        if ((MIB_MAX << 20) / 4 < size) return undefined;
        parts.add(file.name, await lossyText(content));
      } catch (error) {
        bad ??= { name: file.name, error: toLabError(error) };
      }
    }
    return parts.areApart() ? (bad ?? new Blob([parts.join()])) : undefined;
  } finally {
    parts.free();
  }
}
