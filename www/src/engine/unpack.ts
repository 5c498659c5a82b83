/** Unpacks a file that is packed with gzip. */
import { mistake } from './errors.ts';

/** The size of the largest trace or log, in MiB. A page has less memory than the command. */
export const MIB_MAX = 256;

/**
 * The content of a gzip file. Any other file comes back as it is, and so does one that unpacks to more than `most` bytes:
 * its reader then says that it is packed. Throws a `LabError` if the file is damaged.
 */
export async function unpacked(file: Blob, most: number = MIB_MAX << 20): Promise<Blob> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x1f || second !== 0x8b) return file;
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const pieces: BlobPart[] = [];
  try {
    for (let size = 0; size <= most;) {
      const { done, value } = await reader.read();
      if (done) return new Blob(pieces);
      pieces.push(value);
      size += value.length;
    }
    await reader.cancel();
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw mistake('gzip-damaged', 'The gzip file is incomplete or damaged. Copy or pack it again.');
  }
  return file;
}
