/**
 * The files in the room: reads one, reads it again when it changes, joins source to it, or passes a program to its
 * source of runs. The open run stays until another one has been read.
 */
import type { ReactiveControllerHost } from 'lit';

import { toLabError, type LabError } from '../engine/errors.ts';
import { readEvidence, type Evidence } from '../engine/evidence.ts';
import { MIB_MAX, unpacked } from '../engine/unpack.ts';
import { isProgram, sorted } from './dropped.ts';
import { watchFile } from './file-watch.ts';
import { copyOf, excerpted, join, lacks, listed, withNewer, type Saying } from './joining.ts';
import { Keeper } from './keeper.ts';
import { KEPT_MIB_MAX, type KeptFile, type Spot } from './kept.ts';
import { hasRun } from './reading-card.ts';
import type { SourceControls } from './source.ts';
import { SOURCES } from './sources.ts';

/** Chromium's way to read a file again, for each of some files. */
export type Handles = readonly (Promise<FileSystemHandle | null> | undefined)[];

/** Offers a file to the laboratory, which opens it, or says why it cannot; `evidence` if it is for the room. */
export type Pass = (content: Blob, name: string) => Promise<'opened' | 'evidence' | LabError>;

interface Unread extends KeptFile {
  /** When it was last read again. */
  readonly reread?: Date;
}

/** A file that was read. */
export interface Opened extends Unread {
  readonly evidence: Evidence;
  /** The source files of which it has only excerpts. */
  readonly excerpts: readonly string[];
}

const newFile = (name: string, blob: Blob): KeptFile => {
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-');
  return { id, name, blob, isOneCluster: false, sources: [], time: Date.now() };
};

/** A reason of the page's own why a file is not opened. */
class Unfit extends Error {
  readonly saying: Saying;

  constructor(saying: Saying) {
    super();
    this.saying = saying;
  }
}

export class Intake {
  readonly keeper: Keeper;
  opened: Opened | undefined;
  /** A text whose run the reader has not asked for yet. It hides the open run. */
  offered: Opened | undefined;
  /** A program hides the open run until it has one of its own, which then has its id. */
  program: (Pick<KeptFile, 'id' | 'name'> & { readonly controls: SourceControls }) | undefined;
  /** The file that is being read, and the finished share. */
  reading: { readonly name: string; readonly share: number } | undefined;
  /** Why the last file cannot be shown. */
  problem: { readonly name: string; readonly saying: Saying } | undefined;
  /** What became of the other files of the last drop. */
  remarks: readonly Saying[] = [];
  /** Source that came before its run. */
  waiting: readonly File[] = [];
  /** The files that are watched, by their ids. */
  readonly #watches = new Map<string, AbortController>();
  /** They stop the reading of a new file, and that of a new form of the open one. */
  #opening = new AbortController();
  #renewing = new AbortController();
  readonly #host: ReactiveControllerHost;
  readonly #pass: Pass;

  constructor(host: ReactiveControllerHost, pass: Pass) {
    this.#host = host;
    this.#pass = pass;
    this.keeper = new Keeper(host);
  }

  /** The open file, unless something hides it. */
  get shown(): Opened | undefined {
    const { opened, offered, program } = this;
    return offered === undefined && (program === undefined || program.id === opened?.id) ? opened : undefined;
  }

  get isWatched(): boolean {
    return this.opened !== undefined && this.#watches.has(this.opened.id);
  }

  /** Drops everything, and leaves what the browser keeps. */
  release(): void {
    this.#begin();
    this.program = undefined;
    this.#hold(undefined, undefined);
  }

  /** Shows the door. */
  close(): void {
    this.release();
    this.keeper.close();
  }

  /** Shows the open run again, in place of what hides it. */
  back(): void {
    this.#begin();
    this.program = undefined;
    this.#hold(this.opened, undefined);
  }

  /** Shows the run of the offered text. */
  async confirm(): Promise<void> {
    if (this.offered !== undefined) this.#show(this.offered);
    await this.#joinWaiting();
  }

  dismiss(): void {
    [this.problem, this.remarks, this.waiting] = [undefined, [], []];
    this.#host.requestUpdate();
  }

  async open(coming: readonly File[] | Promise<readonly File[]>, handles: Handles = []): Promise<void> {
    const signal = this.#begin();
    let name = '';
    this.reading = { name, share: 0 };
    try {
      const files = await coming;
      const { main, sources, others } = sorted(files, (file) => this.#wants(file));
      name = (main ?? sources[0])?.name ?? '';
      const copies = await Promise.all(sources.map(copyOf));
      signal.throwIfAborted();
      if (main !== undefined && isProgram(name)) await this.#run(main, signal);
      else if (main !== undefined) await this.#openFile(main, handles[files.indexOf(main)], signal);
      this.waiting = withNewer(this.waiting, copies);
      await this.#joinWaiting();
      const names = others.map((file) => file.name);
      if (0 < names.length)
        this.remarks = [...this.remarks, (speech) => speech.say('drop.others', { names: listed(names, speech) })];
    } catch (error) {
      if (!signal.aborted) this.#fail(name, error);
    }
    this.#end(signal);
  }

  /** Opens a file that the browser has kept. It is read as a trace or a log, whatever its name. */
  async restore(file: KeptFile, spot?: Spot): Promise<void> {
    const signal = this.#begin();
    try {
      const read = await this.#read(file, signal);
      this.program = undefined;
      this.#show(read, spot);
      await this.#joinWaiting();
    } catch (error) {
      if (!signal.aborted) this.#fail(file.name, error);
    }
    this.#end(signal);
  }

  /** Reads the offered text again as the log of one cluster. */
  async expectOneCluster(): Promise<void> {
    if (this.offered !== undefined) await this.#renew({ ...this.offered, isOneCluster: true });
  }

  /** Whether the run on the screen lacks this source. A program that is dropped again is meant to run. */
  #wants(name: string): boolean {
    const { shown, program, keeper } = this;
    if (shown === undefined || shown.name === name || (program !== undefined && isProgram(name))) return false;
    return lacks(shown.evidence, keeper.spot?.run ?? 0, name);
  }

  async #openFile(file: File, handle: Handles[number], signal: AbortSignal): Promise<void> {
    const read = await this.#read(newFile(file.name, file), signal).catch((error: unknown) => ({ error }));
    const found = 'error' in read ? undefined : read;
    try {
      signal.throwIfAborted();
      const isTrace = found?.evidence.style === 'trace' && hasRun(found.evidence);
      const passed =
        isTrace || MIB_MAX << 20 < file.size ? 'evidence' : await this.#pass(await unpacked(file), file.name);
      signal.throwIfAborted();
      if (passed === 'opened') return;
      // Any text that begins with a brace may be meant as a scenario.
      if (
        passed !== 'evidence' &&
        (found === undefined || !hasRun(found.evidence) || /\.(jsonl?|edn)$/i.test(file.name))
      )
        throw passed;
      if ('error' in read) throw read.error;
      if (!hasRun(read.evidence) && this.opened !== undefined) throw new Unfit(({ say }) => say('read.nothing'));
      this.program = undefined;
      if (isTrace) this.#show(read);
      else this.#hold(this.opened, read);
    } finally {
      if (found !== this.opened && found !== this.offered) found?.evidence.file.free();
    }
    void handle?.then((given) => this.#watch(read, file, given));
  }

  #watch(opened: Opened, first: File, handle: FileSystemHandle | null): void {
    const current = (): Opened | undefined => [this.opened, this.offered].find((each) => each?.id === opened.id);
    if (handle?.kind !== 'file' || current() === undefined) return;
    const watch = new AbortController();
    this.#watches.set(opened.id, watch);
    this.#host.requestUpdate();
    // The source that has joined the earlier run is of the earlier code.
    const again = (blob: File): void =>
      void this.#renew({ ...(current() ?? opened), blob, sources: [], time: Date.now(), reread: new Date() });
    watchFile(handle as FileSystemFileHandle, first, again, watch.signal);
  }

  async #run(file: File, signal: AbortSignal): Promise<void> {
    checkSize(file);
    const program = { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) };
    const own = newFile(file.name, file);
    const show = async (blob: Blob): Promise<void> => {
      const sources = this.opened?.id === own.id ? this.opened.sources : [];
      if (this.program?.id === own.id) await this.#renew({ ...own, blob, sources, time: Date.now() });
    };
    for (const load of SOURCES) {
      const source = await load();
      signal.throwIfAborted();
      if (!source.claims(program)) continue;
      this.program = { id: own.id, name: own.name, controls: source.open(program, { show }) };
      return this.#hold(this.opened, undefined);
    }
    throw new Unfit(({ say }) => say('problem.program'));
  }

  /** Reads a new form of a file in the room, or a new run of its program. */
  async #renew(file: Unread): Promise<void> {
    this.#renewing.abort();
    this.#renewing = new AbortController();
    const { signal } = this.#renewing;
    try {
      const read = await this.#read(file, signal);
      const isOwn = this.program?.id === file.id;
      this.problem = undefined;
      if (isOwn ? !hasRun(read.evidence) : this.offered?.id === file.id) this.#hold(this.opened, read);
      else if (isOwn || (this.opened?.id === file.id && hasRun(read.evidence)))
        this.#show(read, undefined, isOwn ? undefined : this.offered);
      else read.evidence.file.free();
      await this.#joinWaiting();
    } catch (error) {
      if (!signal.aborted) this.#fail(file.name, error);
    }
    this.#end(signal);
  }

  async #read(file: Unread, signal: AbortSignal): Promise<Opened> {
    const { name, isOneCluster } = file;
    checkSize(file.blob);
    const report = (share: number): void => {
      if (!signal.aborted) this.reading = { name, share };
      this.#host.requestUpdate();
    };
    report(0);
    // The next test may write the file on disk again before it is kept.
    const blob = file.blob.size <= KEPT_MIB_MAX << 20 ? new Blob([await file.blob.arrayBuffer()]) : file.blob;
    const evidence = await readEvidence(await unpacked(blob), report, signal, { isOneCluster });
    const { joined } = await join(evidence, file.sources);
    if (signal.aborted) evidence.file.free();
    signal.throwIfAborted();
    return { ...file, blob, evidence, sources: joined, excerpts: excerpted(evidence) };
  }

  #show(file: Opened, spot?: Spot, offered?: Opened): void {
    this.#hold(file, offered);
    this.keeper.keep(file, spot);
  }

  async #joinWaiting(): Promise<void> {
    const { shown, waiting } = this;
    if (shown === undefined || waiting.length === 0) return;
    this.waiting = [];
    const { evidence } = shown;
    // Another file may take its place meanwhile, and then this one is freed.
    const { joined, remarks } = await join(evidence, waiting).catch(() => ({ joined: [], remarks: [] }));
    if (shown !== this.shown) return;
    this.remarks = remarks;
    this.#host.requestUpdate();
    if (joined.length === 0) return;
    // With a new object, the result is made again.
    const more = {
      evidence: { ...evidence },
      sources: withNewer(shown.sources, joined),
      excerpts: excerpted(evidence),
    };
    this.#show({ ...shown, ...more }, this.keeper.spot);
  }

  /** Takes two files in place of those before, which it frees and no longer watches. */
  #hold(opened: Opened | undefined, offered: Opened | undefined): void {
    const held = [opened, offered];
    for (const {
      id,
      evidence: { file },
    } of [this.opened, this.offered].filter((old) => old !== undefined)) {
      // The views let go of it in their next update.
      if (!held.some((each) => each?.evidence.file === file)) setTimeout(() => file.free());
      if (held.some((each) => each?.id === id)) continue;
      this.#watches.get(id)?.abort();
      this.#watches.delete(id);
    }
    [this.opened, this.offered] = held;
    this.#host.requestUpdate();
  }

  /** The reader has asked for something else. */
  #begin(): AbortSignal {
    this.#opening.abort();
    this.#opening = new AbortController();
    [this.reading, this.problem, this.remarks] = [undefined, undefined, []];
    this.#host.requestUpdate();
    return this.#opening.signal;
  }

  #end(signal: AbortSignal): void {
    if (!signal.aborted) this.reading = undefined;
    this.#host.requestUpdate();
  }

  #fail(name: string, error: unknown): void {
    // The browser's own errors: a folder, a file that changed while it was read, no network.
    const isUnreadable = error instanceof DOMException || error instanceof TypeError;
    const saying: Saying = (speech) =>
      isUnreadable ? speech.say('problem.unreadable') : speech.error(toLabError(error));
    this.problem = { name, saying: error instanceof Unfit ? error.saying : saying };
  }
}

function checkSize({ size }: Blob): void {
  if (MIB_MAX << 20 < size) throw new Unfit(({ say }) => say('problem.size', { most: MIB_MAX }));
}
