/** The automatic speed of the simulator: slow while something travels, and fast while everybody waits for a timer. */
import type { ClusterView } from '../engine/frame.ts';
import { glyphOf } from '../narration/message-text.ts';
import { isWaiting, reachesMajority } from '../run/majority.ts';
import { carriedBy, type Values } from '../run/values.ts';
import type { Simulation } from './simulation.ts';
import { textIn } from './scenario.ts';

/** Real ms for reading a sentence: the least, and for each character of its English text. */
const GLANCE = 2000;
const LETTER = 45;
/** The factor of the speed in silence. */
const HURRY = 6;
/** The most real ms that Next takes to play to its caption. */
const TO_NEXT = 1200;
/** Factors of the speed: while a value travels, while other news does, and while all wait. Challenges have longer timers. */
const PACE = { value: 0.3, news: 0.6, waiting: 2, challenge: 4 };
/** Virtual ms within which an election timer counts as running out by itself. */
const SOON = 5000;

function factorOf(view: ClusterView, values: Values): number {
  const news = view.messages.filter(
    (each) => !each.lost && !each.held && !['heartbeat', 'echo'].includes(glyphOf(each, view).kind),
  );
  const isRetry = (from: number): boolean => 1 < (view.clients[-from - 1]?.attempts ?? 0);
  if (news.some((each) => !isRetry(each.from) && carriedBy(each, view, values) !== undefined)) return PACE.value;
  if (0 < news.length) return PACE.news;
  return isWaiting(view) ? PACE.waiting : 1;
}

function isElectionComing(view: ClusterView): boolean {
  const able = view.servers.filter((each) => reachesMajority(each, view));
  return able.every(({ role }) => role !== 'leader') && able.some(({ timerDue }) => timerDue < view.now + SOON);
}

export class SimulatorPace {
  /** False in a figure, which plays until the moment that its author has chosen. */
  stopsAtParts = true;

  readonly #run: Simulation;
  #sentence = '';
  #unread = 0;
  /** The tick at which the current frame has to stop. */
  #stop: number | undefined;
  /** The least speed on the way to the goal of Next. */
  #haste = { goal: -1, speed: 0 };

  constructor(run: Simulation) {
    this.#run = run;
  }

  /** The virtual ms that pass in `elapsed` real ms; undefined at a constant speed. */
  span(elapsed: number, fraction: number, values: Values): number | undefined {
    const { captions, view, playback, guide, story, touched } = this.#run;
    if (!playback.isPaced && captions.goal === undefined) return undefined;
    const [usual, factor] = [elapsed * playback.speed, factorOf(view, values)];
    // The time limit of a challenge must not pass while the reader thinks.
    if (guide?.place === 'challenge')
      return usual * (touched && factor === PACE.waiting && isElectionComing(view) ? PACE.challenge : 1);
    const isScenario = 0 < (story?.title.size ?? 0) + captions.list.length;
    return isScenario ? this.#inScenario(elapsed, fraction, 1 <= factor && !touched) : usual * factor;
  }

  /** A scenario rests at each caption until that is read, hurries through silence, and stops after each part. */
  #inScenario(elapsed: number, fraction: number, isSilent: boolean): number {
    const { captions, view, playback, jumps } = this.#run;
    const { list, index, goal } = captions;
    const until = (tick = Infinity): number => tick + 0.5 - view.now - fraction;
    const usual = elapsed * playback.speed * (isSilent ? HURRY : 1);
    if (goal !== undefined) {
      if (goal !== this.#haste.goal) this.#haste = { goal, speed: (goal - view.now) / TO_NEXT };
      return Math.min(Math.max(usual, elapsed * this.#haste.speed), until(goal));
    }
    const text = textIn(list[index]?.say ?? new Map(), 'en');
    const sentence = `${jumps} ${text}`;
    this.#unread = sentence === this.#sentence ? this.#unread - elapsed : GLANCE + LETTER * text.length;
    this.#sentence = sentence;
    // A reader who went to this caption and then starts the run has read it.
    if (0 < this.#unread && view.now === list[index]?.tick && !captions.isChosen) return 0;
    if (captions.turn()) return 0;
    // A part ends with the caption before the next part; the last one ends with the scenario.
    const ends = list.filter(
      (_, i) => list[i + 1]?.part !== undefined && list.slice(0, i + 1).some(({ part }) => part !== undefined),
    );
    this.#stop = this.stopsAtParts ? ends.find(({ tick }) => view.now < tick)?.tick : undefined;
    return Math.min(usual, until(list.find(({ tick }) => view.now < tick)?.tick));
  }

  /** Pauses at the goal of Next, and at the end of a part; call it before each frame is drawn. */
  follow(): void {
    const { captions, view, playback } = this.#run;
    if (!playback.playing) captions.forgetGoal();
    if ((captions.goal ?? Infinity) <= view.now || this.#stop === view.now) captions.go(captions.index);
    this.#stop = undefined;
  }
}
