/**
 * The files in the room: reads one, reads it again when it changes, joins source to it, or passes a program to its
 * source of runs. The open run stays until another one has been read.
 */
import { lossyText, withLineFeeds } from '../../engine/file-text.ts';
import type { ReactiveControllerHost } from 'lit';

import { isLog, isProgram, isScript, sorted } from '../program/dropped.ts';
import { watchFile } from './file-watch.ts';
import { copyOf, excerpted, join, lacks, listed, withNewer, type Saying } from '../trace/joining.ts';
import { Keeper } from './keeper.ts';
import type { KeptFile, Spot } from './kept.ts';
import {
  Unfit,
  checkSize,
  isTrace,
  newFile,
  read,
  readOrPass,
  sayingOf,
  type Opened,
  type Pass,
  type Unread,
} from './opened.ts';
import type { Program } from '../program/program.ts';
import { authors } from '../sandbox/author.ts';
import { hasRun } from './reading-card.ts';
import type { How, RunOfProgram, SourceControls, SourceHost } from '../controls/source.ts';
import { SOURCES } from './sources.ts';
import { together } from './together.ts';

/** Chromium's way to read a file again, for each of some files. */
export type Handles = readonly (Promise<FileSystemHandle | null> | undefined)[];

/** A program in the room. */
export interface Loaded extends Pick<KeptFile, 'id' | 'name'>, SourceHost {
  readonly program: Program;
  readonly controls: SourceControls;
  /** What repeats the run that it has shown last. */
  run?: RunOfProgram | undefined;
  /** What the room shows of it outside the live run: its tests, its hunt, or the finding of a live run. */
  how?: How;
  /** What repeats its live run, as of the last time that the room showed its finding. */
  again?: KeptFile['again'];
}

export class Intake {
  readonly keeper: Keeper;
  opened: Opened | undefined;
  /** A text whose run the reader has not asked for yet. It hides the open run. */
  offered: Opened | undefined;
  /** A program hides the open run until it has one of its own, which then has its id. */
  program: Loaded | undefined;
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
  readonly #start: SourceHost['start'];
  /** The last program that has shown a run. */
  #maker: Loaded | undefined;

  constructor(host: ReactiveControllerHost, pass: Pass, start: SourceHost['start']) {
    this.#host = host;
    this.#pass = pass;
    this.#start = start;
    this.keeper = new Keeper(host);
  }

  /** The open file, unless something hides it. */
  get shown(): Opened | undefined {
    const { opened, offered, program } = this;
    return offered === undefined && (program === undefined || program.id === opened?.id) ? opened : undefined;
  }

  /** The program in the room, or else the earlier one whose run the reader has gone back to. */
  get maker(): Loaded | undefined {
    return this.program ?? (this.#maker?.id === this.shown?.id ? this.#maker : undefined);
  }

  get isWatched(): boolean {
    return this.opened !== undefined && this.#watches.has(this.opened.id);
  }

  /** Drops everything, and leaves what the browser keeps. */
  release(): void {
    this.#begin();
    this.#renewing.abort();
    this.program = this.#maker = undefined;
    this.#hold(undefined, undefined);
  }

  /** Shows the door. */
  close(): void {
    this.release();
    this.keeper.close();
  }

  /** Shows the open run again, in place of what hides it. */
  async back(): Promise<void> {
    this.#begin();
    this.program = undefined;
    this.#hold(this.opened, undefined);
    await this.#joinWaiting();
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
    const early = this.reading === undefined || coming instanceof Promise ? undefined : sorted(coming, () => false);
    if (early !== undefined && early.main === undefined) {
      // Source that is dropped while a file is being read is meant for that file.
      const copies = await Promise.all(early.sources.map(copyOf)).catch(() => []);
      this.waiting = withNewer(this.waiting, copies);
      return this.reading === undefined ? this.#joinWaiting() : undefined;
    }
    const signal = this.#begin();
    let name = '';
    this.reading = { name, share: 0 };
    try {
      const files = await coming;
      const dropped = sorted(files, (file) => this.#wants(file));
      const { main, sources } = dropped;
      name = (main ?? sources[0])?.name ?? '';
      const whole = await together(dropped);
      const copies = await Promise.all(sources.map(copyOf));
      signal.throwIfAborted();
      try {
        if (whole !== undefined)
          this.#take(await read(newFile(whole.name, whole), this.#reporter(whole.name, signal), signal));
        else if (main !== undefined && isProgram(name)) await this.#run(await programOf(main), signal);
        else if (main !== undefined)
          await this.#openFile(main, handles[files.indexOf(main)], dropped.others.length === 0, signal);
      } catch (error) {
        // A CMakeLists.txt was no log, and the source beside it is for the open run. That of a bad trace is not.
        if (signal.aborted || !isLog(name)) throw error;
        this.problem = { name, saying: sayingOf(error) };
      }
      this.waiting = withNewer(this.waiting, copies);
      await this.#joinWaiting();
      const names = whole === undefined ? dropped.others.map((file) => file.name) : [];
      if (0 < names.length)
        this.remarks = [...this.remarks, (speech) => speech.say('drop.others', { names: listed(names, speech) })];
    } catch (error) {
      if (!signal.aborted) this.problem = { name, saying: sayingOf(error) };
    }
    this.#end(signal);
  }

  /** Takes the editor's text as the program. */
  async load(program: Program): Promise<void> {
    const signal = this.#begin();
    try {
      await this.#run(program, signal);
    } catch (error) {
      if (!signal.aborted) this.problem = { name: program.name, saying: sayingOf(error) };
    }
    this.#end(signal);
  }

  /** Opens a file that the browser has kept. Unless it is a history, it is read as a trace or a log, whatever its name. */
  async restore(file: KeptFile, spot?: Spot): Promise<void> {
    const signal = this.#begin();
    try {
      if (file.isHistory === true) {
        const passed = await this.#pass(file.blob, file.name);
        if (typeof passed !== 'string') throw passed;
        return this.#end(signal);
      }
      const found = await read({ ...file, time: Date.now() }, this.#reporter(file.name, signal), signal);
      this.program = undefined;
      this.#hold(found, undefined);
      this.keeper.resume(found, spot);
      if (isProgram(file.name)) this.remarks = [({ say }) => say('kept.program', { name: file.name })];
      await this.#joinWaiting();
    } catch (error) {
      if (!signal.aborted) this.problem = { name: file.name, saying: sayingOf(error) };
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

  async #openFile(file: File, handle: Handles[number], isAlone: boolean, signal: AbortSignal): Promise<void> {
    const pass: Pass = (content, name) => this.#pass(content, name, isAlone);
    const found = await readOrPass(file, pass, this.#reporter(file.name, signal), signal);
    if (found === undefined) return;
    this.#take(found);
    void handle?.then((given) => this.#watch(found, file, given));
  }

  /** Shows a trace, or offers a log. */
  #take(found: Opened): void {
    if (!hasRun(found.evidence) && this.opened !== undefined) {
      found.evidence.file.free();
      throw new Unfit(({ say }) => say('read.nothing'));
    }
    this.program = undefined;
    if (isTrace(found)) this.#show(found);
    else this.#hold(this.opened, found);
    if (found.evidence.is_of_one_server) this.remarks = [({ say }) => say('drop.one-server')];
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

  async #run(program: Program, signal: AbortSignal): Promise<void> {
    const own = newFile(program.name, new Blob());
    // The traces of the editor have their source already.
    const itself = isScript(own.name) && !authors.has(program) ? [new File([program.bytes], own.name)] : [];
    const show = async (blob: Blob, how: How, run?: RunOfProgram): Promise<void> => {
      const sources = withNewer(this.opened?.id === own.id ? this.opened.sources : [], itself);
      if (this.program?.id !== own.id) return;
      this.#maker = Object.assign(this.program, { how, run });
      const again = how === 'live' ? this.#maker.again : undefined;
      await this.#renew({ ...own, blob, sources, again, draft: authors.get(program)?.id, time: Date.now() });
    };
    for (const load of SOURCES) {
      const source = await load();
      signal.throwIfAborted();
      if (!source.claims(program)) continue;
      const host = { show, start: this.#start };
      this.program = { id: own.id, name: own.name, program, ...host, controls: source.open(program, host) };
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
      const found = await read(file, this.#reporter(file.name, signal), signal);
      const isOwn = this.program?.id === file.id;
      const isRun = hasRun(found.evidence);
      [this.problem, this.remarks] = [undefined, []];
      if (isOwn && isRun) this.#show(found);
      else if (isOwn || this.offered?.id === file.id) this.#hold(this.opened, found);
      else if (this.opened?.id === file.id && isRun) this.#show(found, undefined, this.offered);
      else found.evidence.file.free();
      await this.#joinWaiting();
    } catch (error) {
      if (!signal.aborted) this.problem = { name: file.name, saying: sayingOf(error) };
    }
    this.#end(signal);
  }

  #reporter(name: string, signal: AbortSignal): (share: number) => void {
    return (share) => {
      if (!signal.aborted) this.reading = { name, share };
      this.#host.requestUpdate();
    };
  }

  #show(file: Opened, spot?: Spot, offered?: Opened): void {
    this.#hold(file, offered);
    // The browser keeps only a few runs, and those of our solution must not push out the reader's own.
    const isOurs = this.#maker?.id === file.id && authors.get(this.#maker.program)?.isSolution === true;
    if (isOurs) this.keeper.close();
    else this.keeper.keep(file, spot);
  }

  async #joinWaiting(): Promise<void> {
    const { shown, waiting } = this;
    if (shown === undefined || waiting.length === 0) return;
    this.waiting = [];
    const { evidence } = shown;
    // Another file may take its place meanwhile, and then this one is freed.
    const { joined, remarks } = await join(evidence, waiting).catch(() => ({ joined: [], remarks: [] }));
    if (shown !== this.shown) return;
    this.remarks = [...this.remarks, ...remarks];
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
    for (const { id, evidence } of [this.opened, this.offered].filter((old) => old !== undefined)) {
      const { file } = evidence;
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
}

export async function programOf(file: File): Promise<Program> {
  checkSize(file);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const text = isScript(file.name) ? withLineFeeds(await lossyText(new Blob([bytes]))) : '';
  return { name: file.name, bytes, text };
}
