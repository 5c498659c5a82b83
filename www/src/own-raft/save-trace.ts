/** Saves the trace of a run that the page has made. It may be shared, so it has only the source that its findings show. */
import { withoutSource } from '../engine/evidence.ts';
import { download } from '../ui/download.ts';

export async function saveTrace(trace: Blob): Promise<void> {
  download(await withoutSource(trace), 'raft.jsonl');
}
