/** The live run in the room: which feed there is, whether it is shown, and what waits for a program. */
import type { ReactiveControllerHost } from 'lit';

import { toLabError } from '../../engine/errors.ts';
import { loadLiveTools } from '../../engine/live-tools.ts';
import { timeText } from '../../i18n/translate.ts';
import { showInAddress } from '../../ui/room-address.ts';
import type { Intake, Loaded } from '../intake/intake.ts';
import type { Saying } from '../trace/joining.ts';
import { lossyText } from '../../engine/file-text.ts';
import type { Program } from '../program/program.ts';
import { kindOf } from '../sandbox/sandbox.ts';
import { hashOf, ticketIn, ticketOfTrace, type Ticket } from '../program/ticket.ts';
import type { Feed } from '../feed/feed.ts';
import { ProgramFeed } from '../feed/program-feed.ts';
import { KvraftLive } from './screen.ts';
import { driverOf, FRESH, startIn, type Start } from '../feed/start.ts';
import { sayLive } from '../feed/texts.ts';

/** The most bytes of a file of actions. */
const FILE_MAX = 32 << 20;

export class LiveHost {
  screen: KvraftLive | undefined;
  /** Whether the reader wants the live run, rather than the tests and the hunt. It stays for the next build. */
  isWanted = true;
  /** What a link or a file asks for, until there is a program. */
  wish: { readonly start: Start; readonly saying: Saying } | undefined;

  readonly #host: ReactiveControllerHost;
  readonly #intake: Intake;
  readonly #renew: () => Promise<void> | undefined;
  #program: Loaded | undefined;
  /** Whether the feed has asked for the next program. It then goes on with that program, on the same screen. */
  #isRenewing = false;
  /** How the next program begins: with what the reader did to the one before. */
  #again: Start = FRESH;
  /** The end of the address that was followed last. */
  #hash = '';
  /** The recording whose finding the room has shown, and its trace there. */
  #judged: Feed['recording'];
  #shown: Blob | undefined;
  /** The file in the room, and the run of a module that it names. */
  #named: { readonly blob?: Blob | undefined; ticket?: Ticket | undefined } = {};

  /** `renew` puts the editor's text into the room. It returns undefined if the program there is of that text. */
  constructor(host: ReactiveControllerHost, intake: Intake, renew: () => Promise<void> | undefined) {
    [this.#host, this.#intake, this.#renew] = [host, intake, renew];
  }

  get feed(): Feed | undefined {
    return this.screen?.feed;
  }

  get isShown(): boolean {
    return this.isWanted && this.screen !== undefined;
  }

  /** Follows the program in the room. Call it before each update. */
  follow(): void {
    const { program, shown } = this.#intake;
    if (shown?.blob !== this.#named.blob) void this.#readName(shown?.blob);
    if (program !== this.#program) {
      this.#program = program;
      if (this.#isRenewing && program !== undefined) return;
      if (program !== undefined || this.feed instanceof ProgramFeed) this.#take(undefined);
      if (this.wish !== undefined) this.isWanted = true;
    }
    if (this.isWanted && program !== undefined && this.screen === undefined)
      this.#start(program, this.wish?.start ?? this.#again);
  }

  async #readName(blob: Blob | undefined): Promise<void> {
    const named: { blob: Blob | undefined; ticket?: Ticket | undefined } = { blob };
    this.#named = named;
    named.ticket = await (blob && ticketOfTrace(blob).catch(() => undefined));
    if (named.ticket !== undefined) this.#host.requestUpdate();
  }

  /** A link never runs code: it waits for a program, unless the reader has given one. */
  async followAddress(): Promise<void> {
    const { hash } = location;
    if (hash === this.#hash) return;
    this.#hash = hash;
    if (ticketIn(hash) !== undefined) this.isWanted = false;
    if (/&watch\b/.test(hash)) return this.watch((await import('../watch/open.ts')).openWatch(hash));
    const start = startIn(hash);
    if (start !== undefined) await this.#ask(start);
  }

  /** Shows real servers in place of everything else. */
  watch(feed: Feed): void {
    this.#intake.close();
    this.follow();
    this.#take(feed);
    this.#hash = location.hash;
    this.show();
  }

  /** Takes the first file of actions among some files; returns the others. */
  async sift(files: readonly File[]): Promise<readonly File[]> {
    for (const file of files.filter(({ name, size }) => /\.json$/i.test(name) && size <= FILE_MAX)) {
      const text = await lossyText(file).catch(() => '');
      const { live_module_of } = await loadLiveTools();
      if (live_module_of(text) === undefined && !/\.live\b/i.test(file.name)) continue;
      const others = files.filter((other) => other !== file);
      await this.#ask({ kind: 'saved', text }, file.name, others.length > 0);
      return others;
    }
    return files;
  }

  /** Checks a start, and begins it if there is a program, and no other one is about to come. */
  async #ask(start: Start, name = '', waits = false): Promise<void> {
    try {
      const { Live, live_module_of, live_scenarios } = await loadLiveTools();
      const module = (start.kind === 'saved' ? live_module_of(start.text) : undefined) ?? hashOf(new Uint8Array());
      const live = driverOf(start, Live, module);
      const count = live.view().actions.length;
      live.free();
      const title = live_scenarios().find(({ id }) => start.kind === 'scenario' && id === start.id)?.title;
      const saying: Saying = (speech) => {
        const say = sayLive(speech);
        if (start.kind === 'found')
          return say('live.wish.found', { time: timeText(start.time), module: start.module ?? '' });
        return title === undefined
          ? say('live.wish.saved', { count, module })
          : say('live.wish.scenario', { title: speech.tell(title) });
      };
      this.wish = { start, saying };
      if (this.#program !== undefined && !waits) this.begin(start);
    } catch (error) {
      this.#intake.problem = { name, saying: (speech) => speech.error(toLabError(error)) };
    }
    this.#host.requestUpdate();
  }

  /** Begins another run of the program, and shows it. */
  begin(start: Start): void {
    const { feed } = this;
    this.wish = undefined;
    if (feed instanceof ProgramFeed) void feed.begin(start);
    else if (this.#program !== undefined) this.#start(this.#program, start);
    this.show();
  }

  readonly show = (): void => {
    this.isWanted = true;
    this.#host.requestUpdate();
    void this.#host.updateComplete.then(() => {
      this.screen?.run.playback.changed();
      return this.screen?.focus();
    });
  };

  hide(): void {
    this.isWanted = false;
    this.screen?.run.playback.pause();
    this.#host.requestUpdate();
  }

  /** Another file is in the room. Real servers stay watched behind it. */
  leave(): void {
    if (this.screen !== undefined && !(this.feed instanceof ProgramFeed)) this.hide();
  }

  /** Ends the run, and forgets its actions. */
  stop(): void {
    this.#take(undefined);
    this.#program = this.#intake.program;
    [this.#again, this.wish, this.isWanted] = [FRESH, undefined, true];
    this.#host.requestUpdate();
  }

  /** Shows the run so far as a recorded one, which explains its finding. */
  async showFinding(): Promise<void> {
    const [{ feed }, program] = [this, this.#program];
    if (feed === undefined) return;
    const trace = feed.trace();
    this.screen?.run.playback.pause();
    if (program !== undefined && feed instanceof ProgramFeed)
      program.again = { kind: kindOf(feed.program), start: feed.again };
    await (program === undefined ? this.#intake.open([new File([trace], 'raft.jsonl')]) : program.show(trace, 'live'));
    this.#judged = feed.recording;
    this.#shown = this.#intake.shown?.blob;
    this.hide();
  }

  /** Puts a link to the current run into the address, without following it. */
  showInAddress(link: string): void {
    showInAddress(link);
    this.#hash = location.hash;
  }

  /** Goes on from a time of the run that the room shows; undefined if nothing tells how to repeat that run. */
  get playOn(): ((time: number) => void | Promise<void>) | undefined {
    const [{ shown }, run, { screen }] = [this.#intake, this.#program?.run, this];
    if (shown === undefined) return undefined;
    if (run !== undefined && shown.id === this.#program?.id) {
      const module = hashOf(this.#program.program.bytes);
      return (time) => this.begin({ kind: 'found', run, time: Math.ceil(time), module });
    }
    const { ticket } = this.#named;
    if (ticket !== undefined && this.#program === undefined && shown.evidence.runs.length === 1) {
      return (time) => {
        this.#intake.close();
        return this.#ask({ kind: 'found', run: ticket, time: Math.ceil(time), module: ticket.module });
      };
    }
    if (shown.blob !== this.#shown || screen?.feed.steering === undefined || screen.feed.recording !== this.#judged)
      return undefined;
    return (time) => {
      screen.run.seek(time);
      if (this.#program === undefined) this.show();
      else this.#program.start('live');
    };
  }

  #start({ program }: Loaded, start: Start): void {
    const feed = new ProgramFeed(program, start);
    feed.newer = () => this.#newerFor(feed);
    this.wish = undefined;
    this.#take(feed);
    void feed.ready.then(() => this.#host.requestUpdate());
  }

  async #newerFor(feed: ProgramFeed): Promise<Program | undefined> {
    const renewing = feed === this.feed ? this.#renew() : undefined;
    if (renewing === undefined) return undefined;
    this.#isRenewing = true;
    await renewing;
    this.follow();
    this.#isRenewing = false;
    return this.#program?.program;
  }

  #take(feed: Feed | undefined): void {
    const before = this.feed;
    if (before instanceof ProgramFeed) this.#again = before.again;
    before?.close();
    this.screen = feed && new KvraftLive(feed, () => this.#host.requestUpdate());
  }
}
