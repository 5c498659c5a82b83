/** The file in the room: reads it, reads it again when it changes, or passes a program to its source. */
import type { ReactiveControllerHost } from 'lit';
import { toLabError } from '../engine/errors.ts';
import { readEvidence, type Evidence } from '../engine/evidence.ts';
import { MIB_MAX, unpacked } from '../engine/unpack.ts';
import { watchFile } from './file-watch.ts';
import type { SourceControls } from './source.ts';
import { SOURCES } from './sources.ts';
import type { Speech } from './speech.ts';

const PROGRAM = /\.(wasm|m?js)$/i;

export class Intake {
  name = '';
  evidence: Evidence | undefined;
  controls: SourceControls | undefined;
  /** The finished share while a file is read. */
  progress: number | undefined;
  /** Why the file cannot be shown. */
  problem: ((speech: Speech) => string) | undefined;
  isWatched = false;
  /** When the file was last read again. */
  reread: Date | undefined;
  /** The file as it was last read, and whether the reader has said that it is of one cluster. */
  #blob: Blob | undefined;
  #isOneCluster = false;
  readonly #host: ReactiveControllerHost;
  /** They end with the file, and with each reading of it. */
  #file = new AbortController();
  #reading = new AbortController();

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  close(): void {
    this.#file.abort();
    this.#reading.abort();
    this.#file = new AbortController();
    this.name = '';
    this.isWatched = this.#isOneCluster = false;
    this.controls = this.reread = this.#blob = undefined;
    this.#show(undefined);
  }

  async open(coming: File | Promise<File>, handle?: Promise<FileSystemHandle | null>): Promise<void> {
    this.close();
    const { signal } = this.#file;
    this.progress = 0;
    try {
      const file = await coming;
      signal.throwIfAborted();
      this.name = file.name;
      if (PROGRAM.test(file.name) && file.size <= MIB_MAX << 20) return await this.#run(file, signal);
      await this.#read(file);
      const kept = await handle;
      if (kept?.kind !== 'file' || signal.aborted) return;
      this.isWatched = true;
      this.#host.requestUpdate();
      const again = (changed: File): void => {
        this.reread = new Date();
        void this.#read(changed);
      };
      watchFile(kept as FileSystemFileHandle, file, again, signal);
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
  }

  /** Reads the file again as the log of one cluster. */
  async expectOneCluster(): Promise<void> {
    this.#isOneCluster = true;
    if (this.#blob !== undefined) await this.#read(this.#blob);
  }

  async #run(file: File, signal: AbortSignal): Promise<void> {
    const program = { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) };
    for (const load of SOURCES) {
      const source = await load();
      signal.throwIfAborted();
      if (!source.claims(program)) continue;
      this.#show(undefined);
      this.controls = source.open(program, { show: async (trace) => (signal.aborted ? undefined : this.#read(trace)) });
      return;
    }
    this.#show(undefined, ({ say }) => say('problem.program'));
  }

  async #read(blob: Blob): Promise<void> {
    this.#reading.abort();
    if (MIB_MAX << 20 < blob.size) return this.#show(undefined, ({ say }) => say('problem.size', { most: MIB_MAX }));
    this.#reading = new AbortController();
    const { signal } = this.#reading;
    const report = (share: number): void => {
      if (!signal.aborted) this.progress = share;
      this.#host.requestUpdate();
    };
    report(0);
    try {
      this.#blob = blob;
      this.#show(await readEvidence(await unpacked(blob), report, signal, { isOneCluster: this.#isOneCluster }));
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    // The browser's own errors: a folder, a file that changed while it was read, no network.
    const isUnreadable = error instanceof DOMException || error instanceof TypeError;
    this.#show(undefined, (speech) => (isUnreadable ? speech.say('problem.unreadable') : speech.error(toLabError(error))));
  }

  #show(evidence: Evidence | undefined, problem?: (speech: Speech) => string): void {
    const before = this.evidence;
    // The views let go of it in their next update.
    setTimeout(() => before?.file.free());
    this.evidence = evidence;
    this.problem = problem;
    this.progress = undefined;
    this.#host.requestUpdate();
  }
}
