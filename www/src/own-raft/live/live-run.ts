/** A reader's program, or real servers, as a run for the player. No DOM. */
import type { MarkView } from '../../engine/engine.ts';
import { toLabError, LabError } from '../../engine/errors.ts';
import { EMPTY_VIEW, type ClusterView } from '../../engine/frame.ts';
import { grouped, type Translate } from '../../i18n/translate.ts';
import { PAGE_WORDS } from '../../player/console-commands.ts';
import { tell, hasCommand } from '../../player/console.ts';
import { changesOf } from '../../run/changes.ts';
import type { ClusterRun, Logs, Waiting, Accepted } from '../../run/cluster-run.ts';
import { lineOf, quotedIfNeeded, answerText, type Call, type Command } from '../../run/command.ts';
import type { Headline } from '../../run/headline.ts';
import type { Playback, Moment } from '../../run/playback.ts';
import type { RunCaptions, Way, Turn } from '../../run/run.ts';
import type { Step } from '../../run/step.ts';
import { Transcript } from '../../run/transcript.ts';
import { NO_VALUES, type Values } from '../../run/values.ts';
import { entryNamer } from '../feed/entry-names.ts';
import type { Feed, Steering } from '../feed/feed.ts';
import { Playhead } from '../feed/playhead.ts';
import { sayLive } from '../feed/texts.ts';
import { speechIn } from '../speech.ts';
import { turnFrom } from '../trace/turns.ts';
import { LiveCaptions } from './captions.ts';
import { headlineOf } from './headline.ts';
import { paceOf } from './pace.ts';
import { Viewer } from './viewer.ts';

/** The verb behind each button. */
const VERBS: Partial<Record<Step, string>> = {
  crash: 'crash',
  write: 'put',
  cut: 'partition',
  lose: 'loss',
  repair: 'heal',
};

export class LiveRun implements ClusterRun {
  readonly feed: Feed;
  readonly playhead: Playhead;
  readonly playback: Playback;
  readonly branching: Steering | undefined;
  readonly transcript = new Transcript();
  readonly isWorking = false;
  speech = speechIn('en');
  /** A run that nobody sees is paused. */
  isVisible = (): boolean => true;
  viewer: Viewer | undefined;
  identity = {};
  acted = 0;
  key: string | undefined;

  readonly #captions: LiveCaptions;
  readonly #changes = changesOf(this);
  #hasStoppedAtViolation = false;
  /** The time of the first request whose reply the console still owes. */
  #owed = Infinity;
  readonly #answered = new WeakSet<Call>();

  constructor(feed: Feed) {
    [this.feed, this.branching, this.playhead] = [feed, feed.steering, new Playhead(feed)];
    this.playback = this.playhead.playback;
    this.#captions = new LiveCaptions(feed, this.playhead, () => this.speech);
  }

  get t(): Translate {
    return this.speech.t;
  }
  get isReady(): boolean {
    return this.viewer !== undefined;
  }
  get isBusy(): boolean {
    return this.branching?.progress !== undefined;
  }
  get now(): number {
    return this.playhead.now;
  }
  get end(): number {
    return this.inPast || !this.playback.playing ? this.playhead.end : this.now;
  }
  get inPast(): boolean {
    return this.playhead.isBack;
  }
  get jumps(): number {
    return this.playhead.jumps;
  }
  get view(): ClusterView {
    return this.viewer?.picture.view ?? EMPTY_VIEW;
  }
  get values(): Values {
    return this.viewer?.picture.values ?? NO_VALUES;
  }
  get marks(): readonly MarkView[] {
    return this.viewer?.marks ?? [];
  }
  get captions(): RunCaptions | undefined {
    return this.branching?.scenario && this.#captions;
  }
  get clients(): number {
    return this.feed.clients;
  }
  get loss(): number {
    return this.#setSoFar('loss') ?? 0;
  }
  get repairs(): readonly string[] {
    const isFaulty = 0 < this.loss || this.#setSoFar('tunes') || this.view.messages.some(({ held }) => held);
    return isFaulty && this.allows('calm') ? ['calm'] : [];
  }
  /** The value of the latest action that has one, up to the moment that is shown. */
  #setSoFar<Key extends 'loss' | 'tunes'>(key: Key): Steering['actions'][number][Key] | undefined {
    return this.branching?.actions
      .filter((action) => action[key] !== undefined && (!this.inPast || Math.floor(action.at) <= this.now))
      .at(-1)?.[key];
  }
  get commands(): readonly Command[] {
    return (this.inPast ? this.calls() : this.feed.calls).map(({ command }) => command);
  }

  frame(moment: Moment, draw: (moment: Moment) => void): void {
    const { feed, playhead, playback } = this;
    if (!this.isVisible()) return playback.pause();
    this.#followRecording();
    playhead.follow(moment.fraction);
    const [{ viewer }, fraction] = [this, playhead.now < playhead.end ? moment.fraction : 0];
    viewer?.follow(feed, playhead, playhead.now + fraction, this.speech);
    this.#tellReplies();
    draw({ ...moment, fraction });
    if (viewer === undefined) return;
    const isFirst = !viewer.marks.some(({ kind, tick }) => kind === 'leader' && tick <= this.now);
    playhead.pace = paceOf(this.view, isFirst, this.captions !== undefined);
    const broken = viewer.broken?.record ?? Infinity;
    if (this.#hasStoppedAtViolation || playhead.record < broken) return this.#captions.follow(moment.realTime);
    // The reader may have skipped ahead, and real servers do not wait.
    this.#hasStoppedAtViolation = true;
    playhead.goTo(broken);
  }

  /** Takes up another run or branch of the feed. */
  #followRecording(): void {
    const [{ playhead, playback, viewer: before }, { recording, steering }] = [this, this.feed];
    const isSame = recording === before?.recording;
    if (isSame && recording?.edition === before?.edition) return;
    this.viewer = recording && new Viewer(recording, (record) => playhead.goTo(record));
    playback.changed();
    if (isSame && playhead.isBack) playhead.seek(playhead.now);
    else playhead.toEnd();
    if (isSame || this.viewer === undefined) return;
    this.#hasStoppedAtViolation = this.viewer.broken !== undefined;
    this.#captions.begin();
    if (steering !== undefined && steering.branches.length > 1) return;
    // Another run has other keys, and its earlier requests are not the console's.
    [this.identity, this.#owed, this.key] = [{}, Infinity, undefined];
    const scenario = steering?.scenario;
    const isOver = scenario !== undefined && (scenario.outcome !== undefined || this.#hasStoppedAtViolation);
    if (steering?.remark === undefined && !isOver) playback.play();
    else playback.pause();
  }

  #tellReplies(): void {
    for (const each of this.calls()) {
      const { client, command, call, returned, answer } = each;
      if (call < this.#owed || returned === undefined || this.#answered.has(each)) continue;
      this.#answered.add(each);
      const facts = { c: `C${client}`, command: lineOf(command), ms: grouped(returned - call) };
      tell(
        this,
        sayLive(this.t)(answer ? 'live.console.reply' : 'live.console.unknown', {
          ...facts,
          result: answer ? quotedIfNeeded(answerText(answer)) : '',
        }),
      );
    }
  }

  readValues(): void {
    const { events, calls } = this.#changes();
    if (!events && !calls && this.key === this.values.key) return;
    this.viewer?.judge();
    this.viewer?.picture.read(this.key, this.speech, entryNamer(this.calls().map(({ command }) => lineOf(command))));
  }

  calls(): readonly Call[] {
    return this.viewer?.calls ?? [];
  }

  latestCalls(): readonly (Call | undefined)[] {
    return this.viewer?.picture.latest ?? [];
  }

  isQueued(client: number): boolean {
    return !this.feed.hasEnded && this.feed.queued.some((each) => each.client === client);
  }

  logs(): Logs | undefined {
    const logs = this.viewer?.picture.logs;
    return logs && { ...logs, hasTraffic: this.feed.kind === 'servers' };
  }

  headline(_: Moment, { remark }: Waiting): Headline {
    this.viewer?.judge();
    this.viewer?.look(this.playhead.record);
    return headlineOf(this.feed, this.viewer, remark, this.speech);
  }

  /** Until a program has started, its verbs are unknown. */
  readonly allows = (line: string): boolean =>
    (!this.isReady && this.branching !== undefined) || this.feed.allows(line);

  offers(step: Step): boolean {
    return this.allows(VERBS[step] ?? '');
  }

  readonly complete = (line: string): readonly string[] => this.branching?.complete(line) ?? [];

  /** A line of the console's help, if it works here. A program's five servers count from 0. */
  readonly listed = (line: string): string | undefined => {
    const word = PAGE_WORDS.find((each) => each === line.split(' ')[0]);
    if (word ? !hasCommand(this, word) : /\b(via|after|tail|at)\b/.test(line) || !this.allows(line)) return undefined;
    return / [|>] /.test(line) ? line.replace(/\d/g, (server) => String(Number(server) - 1)) : line;
  };

  whyNot(word: string): string {
    return sayLive(this.t)(`live.console.lacks.${this.feed.kind}`, { word });
  }

  linesIn(text: string): readonly string[] {
    return text.split('\n').flatMap((line) => (/^\s*(#|$)/.test(line) ? [] : line.trim()));
  }

  async act(typed: string, joins: boolean): Promise<Accepted> {
    const past = this.branching && this.playhead.past;
    const begun = Math.floor(past ?? this.feed.end);
    const { queued } = this.feed;
    const line = await this.feed.act(typed, past, joins).catch((caught: unknown) => {
      const error = toLabError(caught);
      throw new LabError({ code: error.code, facts: error.facts }, this.speech.error(error), error.column);
    });
    this.#followRecording();
    this.#owed = Math.min(this.#owed, begun);
    const waiting = this.feed.queued.find((each) => !queued.includes(each));
    if (waiting !== undefined) tell(this, this.t('form.queued', { c: `C${waiting.client}` }));
    this.acted++;
    this.toEnd();
    return { kind: 'done', line };
  }

  seek(time: number): void {
    this.playhead.seek(time);
  }

  async reach(time: number): Promise<void> {
    this.#followRecording();
    this.playback.pause();
    await this.branching?.skipTo(time);
    this.seek(time);
  }

  async step(way: Way): Promise<boolean> {
    if (way < 0) this.playhead.stepBack();
    else this.playback.step();
    await this.branching?.settled();
    this.playhead.follow();
    return true;
  }

  turn(turn: Turn | 'mark', way: Way): boolean {
    const record = this.viewer && turnFrom(this.playhead.record, turn, way, this.viewer.recording, this.marks);
    if (record !== undefined) this.toEvent(record);
    return record !== undefined;
  }

  toEvent(record: number): void {
    this.playhead.goTo(record);
  }

  /** Real servers do not wait, so the picture follows them from there. */
  toEnd(): void {
    this.playhead.toEnd();
    if (this.branching === undefined) this.playback.play();
  }
}
