/** A run from a file, for the player. Its captions are the steps of a finding. No DOM. */
import type { MarkView } from '../../engine/engine.ts';
import { timeText } from '../../i18n/translate.ts';
import { Playback } from '../../run/playback.ts';
import type { Run, RunCaptions, Way, Turn } from '../../run/run.ts';
import { speechIn } from '../speech.ts';
import type { Recording } from '../trace/recording.ts';
import { turnFrom } from '../trace/turns.ts';
import { Visit } from '../trace/visit.ts';

/** Recorded ms per real ms. */
const SPEED = 0.25;

export class RecordedRun implements Run {
  readonly playback = new Playback();
  readonly isReady = true;
  speech = speechIn('en');
  /** Undefined while no run is open. */
  visit: Visit | undefined;
  /** The end of a run that is shown beside this one. */
  otherEnd = 0;

  #isAdvancing = false;
  #marksOfStory: readonly MarkView[] | undefined;

  constructor() {
    this.playback.speed = SPEED;
    this.playback.attach({
      advance: (ticks) => {
        this.#advance(ticks);
        if (this.end <= this.now) this.playback.pause();
        return ticks;
      },
      retreat: (ticks) => 0 < this.#advance(-ticks),
    });
  }

  open(recording: Recording | undefined): void {
    // Any move of the reader pauses.
    const moved = (): void => {
      if (!this.#isAdvancing) this.playback.pause();
      this.playback.onchange();
    };
    moved();
    [this.visit, this.#marksOfStory] = [recording && new Visit(recording, moved), undefined];
  }

  get now(): number {
    return Math.floor(this.visit?.time ?? 0);
  }
  get end(): number {
    return Math.max(1, Math.ceil(this.visit?.recording.timeOf(this.visit.recording.last) ?? 0), this.otherEnd);
  }
  get until(): number {
    return this.end;
  }
  get isOver(): boolean {
    return this.visit?.record === this.visit?.recording.last;
  }

  /** Crowded numbers move aside, and would take the colour of another step's violation. */
  get marks(): readonly MarkView[] {
    const all = this.visit?.order.marks ?? [];
    return this.visit?.explanation ? (this.#marksOfStory ??= all.filter(({ kind }) => kind !== 'violation')) : all;
  }

  get captions(): RunCaptions | undefined {
    const { visit } = this;
    const list = visit?.steps.map(({ record }) => ({ tick: Math.floor(visit.recording.timeOf(record)) })) ?? [];
    return visit && { list, index: visit.step, go: visit.goToStep, step: (way) => visit.move(way) };
  }

  readonly timeText = (time: number): string => {
    const recording = this.visit?.recording;
    return recording && recording.run.clock !== 'exact'
      ? recording.when(recording.recordAt(time), this.speech)
      : timeText(time);
  };

  readonly seek = (time: number): void => this.visit?.seek(Math.max(0, Math.min(this.end, time)));

  step(way: Way): boolean {
    const before = this.visit?.record ?? 0;
    this.toEvent(before + way);
    return this.visit?.record !== before;
  }

  turn(turn: Turn | 'mark', way: Way): boolean {
    const { visit } = this;
    const record = visit && turnFrom(visit.record, turn, way, visit.recording, visit.order.marks);
    if (record !== undefined) this.toEvent(record);
    return record !== undefined;
  }

  toEvent(record: number): void {
    this.visit?.go(record);
  }

  #advance(ticks: number): number {
    this.#isAdvancing = true;
    this.seek(this.now + ticks);
    this.#isAdvancing = false;
    return this.now;
  }
}
