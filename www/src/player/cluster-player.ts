/** The player of a run on which the reader can act. It sends the form's requests, and keeps steps until there is a leader. */
import { LabError } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import { errorText } from '../i18n/translate.ts';
import { changesOf } from '../run/changes.ts';
import type { ClusterRun, Waiting } from '../run/cluster-run.ts';
import type { Command } from '../run/command.ts';
import { canAgree } from '../run/majority.ts';
import type { Moment } from '../run/playback.ts';
import { after, type Soon } from '../run/run.ts';
import type { Step } from '../run/step.ts';
import { runLine, runLines } from './console.ts';
import { Player } from './player.ts';
import { linesOf, requestLine } from './steps.ts';

/** Real ms between readings of the logs and stores at high speed. */
const REREAD = 480;

export class ClusterPlayer<R extends ClusterRun = ClusterRun> extends Player<R> implements Waiting {
  pending: readonly Step[] = [];

  readonly #changes = changesOf(this.run);
  #readAt = -Infinity;
  /** Whether the lines of a step are under way. */
  #isActing = false;
  /** Whether the latest step was dropped, because no leader can be elected. */
  #isRefused = false;
  #note: (() => string | false) | undefined;

  get remark(): string | undefined {
    const [{ t, view }, step] = [this.run, this.pending.at(-1)];
    if (step === undefined) return this.#isRefused && !canAgree(view) ? t('calm.refused') : undefined;
    return t(`calm.waits.${step.startsWith('write') ? 'write' : step.startsWith('cut') ? 'cut' : 'crash'}`);
  }

  /** The note on the form's latest request. It ends with its reason, with the next action, or with a jump. */
  get note(): string | undefined {
    const text = this.#note?.() || undefined;
    if (text === undefined) this.#note = undefined;
    return text;
  }

  /** Executes a step, at once or when there is a leader, and lets time run. */
  readonly act = (step: Step): void => {
    const { run } = this;
    const lines = linesOf(step, run, run.key);
    this.#follow();
    if (lines !== undefined) return this.#execute(lines, true);
    if (!this.pending.includes(step)) this.pending = [...this.pending, step];
    run.playback.play();
    run.playback.changed();
  };

  /** Sends a request, first to `server` if that is given, and lets time run. */
  readonly send = (client: number, command: Command, server?: number): Soon<void> =>
    after(this.#attempt(client, command, server), (note) => {
      this.#follow();
      this.#note = note;
      this.run.playback.changed();
    });

  /** Chooses the key that the servers show. */
  readonly choose = (key: string | undefined): void => {
    [this.run.key, this.#note] = [key, undefined];
    this.run.readValues();
    this.run.playback.changed();
  };

  #attempt(client: number, command: Command, server?: number): Soon<() => string | false> {
    const { run } = this;
    const [line, leader] = [requestLine(run.view, client, command, server), leaderOf(run.view)?.id];
    if (command.key === '') return () => run.t('form.no-key');
    if (!run.isReady) return () => !run.isReady && run.t('console.not-ready');
    if (!run.allows(line)) return () => run.t('form.forbidden');
    return after(runLine(run, line), (result) => {
      if (result instanceof LabError)
        return () => leaderOf(run.view)?.id === leader && errorText(result, run.t.language).replaceAll('`', '');
      run.key = command.key;
      run.playback.play();
      return () => {
        const [{ view, t }, c] = [run, `C${client}`];
        if (run.isQueued(client)) return t('form.queued', { c });
        return view.clients[client - 1]?.waiting === true && leaderOf(view) === undefined && t('form.no-leader', { c });
      };
    });
  }

  protected override frame(moment: Moment): void {
    const { run } = this;
    run.frame(moment, (shown) => {
      this.#follow();
      this.#executeDue();
      if (!run.playback.isFast || REREAD <= moment.realTime - this.#readAt) {
        this.#readAt = moment.realTime;
        run.readValues();
      }
      super.frame(shown);
    });
  }

  #follow(): void {
    const { jump, action } = this.#changes();
    if (!jump && !action) return;
    [this.#note, this.#isRefused, this.#readAt] = [undefined, false, -Infinity];
    // A step must not strike at a moment that the reader has gone to since.
    if (action || this.#isActing || this.pending.length === 0) return;
    this.pending = [];
    this.run.playback.changed();
  }

  #executeDue(): void {
    const [{ run }, [first, ...others]] = [this, this.pending];
    if (first === undefined || this.#isActing || run.isBusy) return;
    const lines = linesOf(first, run, run.key);
    // Nor must it strike much later, after a repair.
    if (lines === undefined && canAgree(run.view)) return;
    [this.pending, this.#isRefused] = [others, lines === undefined];
    this.#execute(lines ?? [], false);
  }

  #execute(lines: readonly string[], plays: boolean): void {
    const { playback } = this.run;
    this.#isActing = true;
    void after(runLines(this.run, lines), () => {
      this.#isActing = false;
      if (plays) playback.play();
      playback.changed();
    });
  }
}
