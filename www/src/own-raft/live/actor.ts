/** Executes what the reader types, clicks or sends in a live run, and writes it into the console. No DOM. */
import { linesOf, type Acted } from '../../player/steps.ts';
import { LabError, toLabError } from '../../engine/errors.ts';
import { leaderOf, type ClusterView } from '../../engine/frame.ts';
import { grouped, timeText } from '../../i18n/translate.ts';
import type { StoreRequest } from '../../panels/store-form.ts';
import { lineOf, answerText, quoted, quotedIfNeeded, type Call } from '../../run/command.ts';
import type { Step } from '../../run/step.ts';
import { parsePageCommand, type PageCommand } from '../../simulation/console-commands.ts';
import { quotedOffer, Transcript } from '../../simulation/console-transcript.ts';
import { canAgree } from '../../run/majority.ts';
import { speedText } from '../../simulation/playback.ts';
import type { Speech } from '../speech.ts';
import type { Feed } from '../feed/feed.ts';
import type { Player } from '../feed/playhead.ts';
import { sayLive } from '../feed/texts.ts';

/** What the actor needs of the screen. */
export interface Stage {
  readonly feed: Feed;
  readonly player: Player;
  readonly speech: Speech;
  readonly view: ClusterView;
  /** `isAsked`: the console has an answer that nothing else shows. */
  changed(isAsked?: boolean): void;
}

/** The page's commands that need virtual time. */
const STEERED: readonly PageCommand['kind'][] = ['undo', 'reset', 'seed'];
/** Those that need a simulation. */
const SIMULATED: readonly PageCommand['kind'][] = ['until', 'bookmark'];

export class Actor {
  readonly transcript = new Transcript();
  /** The actions that wait for a leader, oldest first. */
  pending: readonly Step[] = [];
  /** The key that the servers show. */
  key: string | undefined;

  readonly #stage: Stage;
  /** Why the form's last request was refused. It ends with the next action, or with its circumstances. */
  #refusal: { readonly text: string; readonly circumstances: string } | undefined;
  /** The time of the first request whose reply the console still owes. */
  #owed = Number.POSITIVE_INFINITY;
  readonly #answered = new WeakSet<Call>();

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** The note above the form. */
  get note(): string | undefined {
    const { feed, player, speech } = this.#stage;
    const queued = player.isBack || feed.hasEnded ? undefined : feed.queued.at(-1);
    return this.#refusal?.text ?? (queued && speech.t('form.queued', { c: `C${queued.client}` }));
  }

  get #circumstances(): string {
    const { player, view, speech } = this.#stage;
    return [player.jumps, leaderOf(view)?.id, speech.language, this.key].join();
  }

  /** The run up to the picture's moment, from which the lines of the large buttons are made. */
  get acted(): Acted {
    const { feed, view, player } = this.#stage;
    const isDone = (time: number): boolean => !player.isBack || Math.floor(time) <= player.now;
    const loss = feed.steering?.actions.filter((each) => isDone(each.at) && each.loss !== undefined).at(-1)?.loss ?? 0;
    return {
      view,
      loss,
      isWorking: false,
      commands: feed.calls.flatMap(({ call, command }) => (isDone(call) ? command : [])),
    };
  }

  /** A command of the console's help, if it works here. A program's five servers count from 0. */
  readonly listed = (line: string): string | undefined => {
    if (!this.#works(line)) return undefined;
    return / [|>] /.test(line) ? line.replace(/\d/g, (server) => String(Number(server) - 1)) : line;
  };

  #works(line: string): boolean {
    const [word] = line.split(' ');
    if (/\b(via|after|tail|at)\b/.test(line) || SIMULATED.some((kind) => kind === word)) return false;
    const { feed } = this.#stage;
    if (STEERED.some((kind) => kind === word)) return feed.steering !== undefined;
    return feed.allows(line) || /^(play|stop|step|back|rewind|goto|now|speed|clear)\b/.test(line);
  }

  /** Executes one of the large buttons, at once or when there is a leader, and lets time run. */
  readonly step = (step: Step): void => {
    const lines = linesOf(step, this.acted, this.key);
    if (lines !== undefined) return void this.run(lines, true);
    if (!this.pending.includes(step)) this.pending = [...this.pending, step];
    this.#stage.player.playback.play();
    this.#stage.changed();
  };

  readonly send = ({ client, verb, key, value }: StoreRequest): void => {
    const stage = this.#stage;
    const show = (text: string | undefined): void => {
      this.#refusal = text === undefined ? undefined : { text, circumstances: this.#circumstances };
      stage.changed();
    };
    if (key === '') return show(stage.speech.t('form.no-key'));
    this.key = key;
    const line = [`c${client}`, verb, ...(verb === 'get' ? [key] : [key, value]).map(quoted)].join(' ');
    void this.#act([line], true).then((error) => show(error?.message.replaceAll('`', '')));
  };

  async type(text: string): Promise<void> {
    for (const line of text.split('\n').map((each) => each.trim())) {
      if (line === '' || line.startsWith('#')) continue;
      try {
        const command = parsePageCommand(line);
        if (command === undefined) await this.run([line]);
        else {
          this.transcript.add({ kind: 'input', line });
          await this.command(command);
        }
      } catch (error) {
        this.transcript.add({ kind: 'input', line });
        this.#refuse(line, toLabError(error));
      }
      this.#stage.changed();
    }
  }

  /** Executes the lines of one action. */
  async run(lines: readonly string[], plays = false): Promise<void> {
    const error = await this.#act(lines, plays);
    this.#stage.changed(error !== undefined);
  }

  /** Executes the actions that are due, and tells the replies that have come. `calls` are those of the picture. */
  follow(calls: readonly Call[]): void {
    const { speech, view, feed } = this.#stage;
    if (this.#refusal?.circumstances !== this.#circumstances) this.#refusal = undefined;
    for (const call of calls) {
      if (call.call < this.#owed || call.returned === undefined || this.#answered.has(call)) continue;
      this.#answered.add(call);
      const facts = { c: `C${call.client}`, command: lineOf(call.command), ms: grouped(call.returned - call.call) };
      const result = quotedIfNeeded(call.answer ? answerText(call.answer) : '');
      this.#say(
        sayLive(speech)(call.answer === undefined ? 'live.console.unknown' : 'live.console.reply', {
          ...facts,
          result,
        }),
      );
    }
    const [first, ...others] = this.pending;
    if (first === undefined || feed.steering?.progress !== undefined) return;
    const lines = linesOf(first, this.acted, this.key);
    // An action must not strike much later, after a repair.
    if (lines === undefined && canAgree(view)) return;
    this.pending = others;
    if (lines === undefined) this.#say(sayLive(speech)('live.console.no-majority'));
    else void this.run(lines, true);
  }

  /** Another run has begun. It has other keys, and its earlier requests are not the console's. */
  forget(): void {
    [this.#owed, this.pending, this.key] = [Number.POSITIVE_INFINITY, [], undefined];
  }

  async #act(lines: readonly string[], plays: boolean): Promise<LabError | undefined> {
    const { feed, player, speech } = this.#stage;
    for (const line of lines) this.transcript.add({ kind: 'input', line });
    const [past, branch] = [feed.steering && player.past, feed.steering?.branch];
    const begun = past ?? feed.end;
    this.#refusal = undefined;
    try {
      const done = await feed.act(lines, past);
      if (feed.steering?.branch !== branch) this.#say(speech.t('console.branch', { time: timeText(begun) }));
      for (const line of done) this.transcript.add({ kind: 'done', line });
      this.#owed = Math.min(this.#owed, Math.floor(begun));
      player.toEnd();
      if (plays || feed.steering === undefined) player.playback.play();
      return undefined;
    } catch (error) {
      return this.#refuse(lines.at(-1) ?? '', toLabError(error));
    }
  }

  #refuse(line: string, error: LabError): LabError {
    const told = new LabError({ code: error.code, facts: error.facts }, this.#stage.speech.error(error), error.column);
    this.transcript.add({ kind: 'error', line, error: told, offer: quotedOffer(line, error.code) });
    return told;
  }

  #say(text: string): void {
    this.transcript.add({ kind: 'info', text });
  }

  /** Executes one of the page's own commands. */
  async command(command: PageCommand): Promise<void> {
    const { feed, player, speech } = this.#stage;
    const [{ t }, { playback }, { steering }] = [speech, player, feed];
    const sayTime = (): void => this.#say(t('console.at', { time: timeText(player.now) }));
    const lacks = (): void => this.#say(sayLive(speech)(`live.console.lacks.${feed.kind}`, { word: command.kind }));
    switch (command.kind) {
      case 'help':
        return this.transcript.add(command);
      case 'clear':
        return this.transcript.clear();
      case 'play':
      case 'rewind':
        playback.play(command.kind === 'rewind');
        return this.#say(t(command.kind === 'play' ? 'console.playing' : 'console.rewinding'));
      case 'stop':
        playback.pause();
        return this.#say(t('console.stopped'));
      case 'speed':
        player.setSpeed(command.speed);
        return this.#say(t('console.speed', { speed: speedText(command.speed) }));
      case 'step':
        playback.step();
        await steering?.settled();
        player.follow();
        return sayTime();
      case 'back':
        player.stepBack();
        return sayTime();
      case 'now':
        player.toEnd();
        return sayTime();
      case 'goto':
        playback.pause();
        await steering?.skipTo(command.tick);
        player.seek(command.tick);
        return sayTime();
      case 'undo': {
        if (steering === undefined) return lacks();
        playback.pause();
        const undone = await steering.undo(player.isBack ? player.now : feed.end);
        return this.#say(
          undone ? t('console.undone', { ...undone, time: timeText(undone.time) }) : t('console.no-undo'),
        );
      }
      case 'reset':
      case 'seed':
        if (steering === undefined) return lacks();
        await steering.restart(command.kind === 'seed' ? command.seed : undefined);
        return this.#say(t('console.reset', { seed: steering.seed }));
      case 'until':
      case 'bookmark':
        return lacks();
      default:
        return command satisfies never;
    }
  }
}
