/** The Lit controller of the page, a figure and a live run. It passes each frame to the views that its host has rendered. */
import type { LitElement } from 'lit';
import { namesIn } from '../panels/names.ts';
import { ClusterPlayer } from '../player/cluster-player.ts';
import { runLines, runTyped } from '../player/console.ts';
import { changesBetween, stampOf, type Changes, type Stamp } from '../run/changes.ts';
import type { ClusterRun } from '../run/cluster-run.ts';
import type { Headline } from '../run/headline.ts';
import type { Moment } from '../run/playback.ts';
import { isCrowded, NO_VALUES, type Values } from '../run/values.ts';
import type { Selection } from '../ui/view-events.ts';
import { Controls, reducedMotion } from './controls.ts';
import { FrameBudget, type FrameWork } from './frame-budget.ts';
import { sharedPanels, together } from './shared-panels.ts';
import type { Views } from './views.ts';
import { fill } from '../ui/fill.ts';
import { indexOfCall } from '../run/values.ts';
import type { KvraftLogs } from '../panels/logs.ts';

/** While time runs, screen readers get at most one sentence in this many real ms. */
const ANNOUNCE = 2000;

export class ClusterScreen<R extends ClusterRun = ClusterRun> extends Controls<ClusterPlayer<R>> {
  readonly run: R;
  /** The updates that take turns a few times a second, and those of every frame. A host may add its own. */
  readonly lists: (() => void)[];
  readonly eachFrame: ((changes: Changes) => void)[];
  /** Changes a headline, so that it offers only steps that make sense on this screen. */
  adapt = (said: Headline): Headline => said;
  /** What an open row or a followed call changes in the rows. */
  amendRows: (rows: KvraftLogs) => Partial<KvraftLogs> = () => ({});
  /** Called after each headline. */
  ontold: (changes: Changes) => void = () => {};
  /** Called when the console has an answer that nothing else shows. */
  onanswer: () => void = () => {};
  /** Whether screen readers should hear of the run now. */
  speaks = (): boolean => true;
  said: Headline = { title: '', more: '' };
  moment: Moment = { fraction: 0, realTime: 0, playing: false };

  declare protected readonly host: LitElement & { selection: Selection | undefined };
  readonly #budget = new FrameBudget();
  /** Whether a view has just appeared. It must not say "nothing yet" until its turn comes. */
  #hasEmptyView = false;
  readonly #panels: ReturnType<typeof sharedPanels>;
  readonly #names: (keyof Views)[] = [];
  /** The run at this frame, and at the last update of each view. */
  #stamp: Stamp | undefined;
  #shown = new WeakMap<Element, Stamp>();
  #announcedAt = -Infinity;
  #answer: unknown;
  /** Whether a long jump has just ended, what it has changed, and the updates of all views. */
  #isHeavy = false;
  #jump: Changes | undefined;
  #parts: readonly (() => void)[] | undefined;

  constructor(host: ClusterScreen['host'], run: R) {
    super(host, new ClusterPlayer(run));
    this.run = run;
    this.player.onframe = (moment) => this.#draw(moment);
    const { timeLine, logs, form, soFar, transcript } = (this.#panels = sharedPanels(this));
    this.lists = [together(this.#tell, timeLine), logs, form, soFar];
    this.eachFrame = [transcript];
    this.ownActions = {
      'next-message': (way) => this.find('kvraft-ring')?.nextMessage(way),
      deselect: () => this.#select(undefined),
    };
  }

  /** The update of a view, if it is rendered. `show` hears what has changed since it last did not return `later`. */
  part<N extends keyof Views>(name: N, show: (view: Views[N], changes: Changes) => 'later' | void): () => void {
    this.#names.push(name);
    return () => {
      const [view, stamp] = [this.find(name), this.#stamp];
      if (view && stamp && show(view, changesBetween(this.#shown.get(view), stamp)) !== 'later')
        this.#shown.set(view, stamp);
    };
  }

  /** Fills all views again, after a choice that the run knows nothing of. */
  refill(): void {
    this.#shown = new WeakMap();
    this.run.playback.changed();
  }

  override hostConnected(): void {
    super.hostConnected();
    const { run } = this;
    this.on('lab-run', ({ lines }) => runLines(run, lines));
    this.on('lab-type', ({ text }) => runTyped(run, text));
    this.on('lab-select', ({ selection }) => this.#select(selection));
    this.on('lab-point', ({ named }) => {
      fill(this.find('kvraft-ring'), { lit: named });
      fill(this.find('kvraft-logs'), { lit: named });
    });
    this.on('lab-message', ({ event, message: id }) => {
      run.toEvent?.(event);
      const message = run.view.messages.find((each) => each.id === id);
      if (message !== undefined) this.#select({ kind: 'message', message });
    });
  }

  hostUpdate(): void {
    const answer = this.run.transcript.entries.at(-1);
    if (answer !== this.#answer && (answer?.kind === 'error' || answer?.kind === 'help')) this.onanswer();
    this.#answer = answer;
  }

  override hostUpdated(): void {
    super.hostUpdated();
    const { playback, t, isReady } = this.run;
    fill(this.find('kvraft-ring'), { still: !playback.playing, calm: reducedMotion.matches });
    this.#panels.transcript();
    const views = this.#names.flatMap((name) => (isReady || name === 'kvraft-headline' ? (this.find(name) ?? []) : []));
    if (views.some((view) => this.#shown.get(view)?.t !== t)) playback.invalidate();
    this.#hasEmptyView ||= views.some((view) => !this.#shown.has(view));
  }

  #select(selection: Selection | undefined): void {
    this.host.selection = selection;
    this.run.playback.invalidate();
  }

  #draw(moment: Moment): void {
    const { run, lists } = this;
    if (run.isJumping) {
      this.#isHeavy = true;
      return this.showTime();
    }
    const [{ playback }, before] = [run, this.#stamp];
    [this.moment, this.#stamp] = [moment, stampOf(run)];
    if (!run.isReady) return together(this.#tell, this.#panels.transcript)();
    const changes = changesBetween(before, this.#stamp);
    if (changes.jump) this.find('kvraft-ring')?.arrive();
    if (this.#drawInParts(moment, changes)) return;
    // An entry appears in the logs in the same frame as in the ring, while the eye can follow it.
    if (changes.values && !playback.isFast) this.#panels.logs();
    if (changes.values && (playback.isPaced || before?.values.key !== run.key)) this.#panels.form();
    // So does the headline of a commit or a won election, even if a busy machine updates other texts seldom.
    const hasNews = playback.isPaced && hasLeaderNews(before?.values ?? NO_VALUES, run.values);
    const isUrgent = changes.action || hasNews || (this.#hasEmptyView && !playback.isFast);
    this.#hasEmptyView = false;
    const work: FrameWork = {
      ring: (withTexts) => this.#paintRing(withTexts),
      clock: () => this.showTime(!moment.playing && run.now === run.actedAt),
      lists,
    };
    if (isUrgent || !(moment.playing || this.player.isDragged)) this.#budget.all(work, moment.realTime);
    // While the reader drags, frames come only with the pointer's movements.
    else if (!this.#budget.share(work, moment.realTime, playback)) playback.invalidate();
    for (const show of this.eachFrame) show(changes);
  }

  /**
   * After a jump in a long run or a crowd, each view has much to do, so each gets a frame of its own. Returns whether this
   * frame was one of those. The usual frame after them finds little to do.
   */
  #drawInParts({ playing, hasJumped }: Moment, changes: Changes): boolean {
    const { view, playback } = this.run;
    const isHeavy = this.#isHeavy || isCrowded(view.clients.length);
    this.#isHeavy = false;
    // A printed picture has no `hasJumped`, and no later frame.
    if (playing || hasJumped === undefined || changes.action) return false;
    if (isHeavy && changes.jump) {
      this.#jump = changes;
      this.#parts ??= [
        () => this.#paintRing(true),
        ...this.lists,
        ...this.eachFrame.map((show) => () => show(this.#jump ?? changes)),
      ];
      this.#budget.postpone(this.#parts);
    }
    if (!this.#budget.catchUp()) return false;
    this.showTime();
    playback.invalidate();
    return true;
  }

  #paintRing(withTexts: boolean): void {
    const [{ view, playback }, { fraction, playing, realTime }, ring] = [
      this.run,
      this.moment,
      this.find('kvraft-ring'),
    ];
    if (withTexts) this.#panels.ringTexts();
    ring?.paint(view, view.now + fraction, playing ? playback.speed : 0, realTime, withTexts);
  }

  readonly #tell = this.part('kvraft-headline', (headline, changes) => {
    const { run } = this;
    const told = run.headline(this.moment, this.player);
    const { title, more, isAlarm, isTold } = (this.said = { stuck: told.stuck, ...this.adapt(told) });
    const pictured = {
      servers: run.view.servers,
      serverNames: run.t.serverNames,
      newest: run.values.window,
      read: (from: number, to: number) => run.logs()?.read?.(from, to),
    };
    // The title of a violation keeps its one colour. Names count servers from 1.
    const names =
      (isTold || isAlarm) && (run.view.first ?? 1) === 1
        ? { title: isAlarm ? [] : namesIn(title, pictured), more: namesIn(more, pictured) }
        : undefined;
    headline.said = { ...this.said, names: isTold ? names : undefined };
    fill(this.find('kvraft-logs'), {
      named: names && [...names.title, ...names.more].flatMap(({ named }) => named.indexes ?? []),
      spoken: told.call && !isTold && !run.isWorking ? indexOfCall(told.call, run.values) : undefined,
    });
    fill(this.find('kvraft-ring'), { hints: told.invites === true, accused: told.accused ?? [] });
    if (run.isReady) this.#announce(`${title} ${more}`);
    if (changes.outline) this.host.requestUpdate();
    this.ontold(changes);
  });

  #announce(text: string): void {
    const [{ playback, captions }, { realTime, playing }] = [this.run, this.moment];
    // While time is paused, no later frame would bring a sentence that is dropped.
    const isHasty = playing && (realTime - this.#announcedAt < ANNOUNCE || 1 < playback.speed);
    const place = this.host.renderRoot.querySelector('[data-testid=announcer]');
    if (place === null || place.textContent === text || (isHasty && captions?.isChosen !== true) || !this.speaks())
      return;
    [place.textContent, this.#announcedAt] = [text, realTime];
  }
}

function hasLeaderNews({ servers: before }: Values, { servers }: Values): boolean {
  return servers.some(
    ({ role, commit_index: commit }, i) =>
      role === 'leader' && (role !== before[i]?.role || commit !== before[i].commit_index),
  );
}
