/** A lesson in progress: its step, the reader's answers and actions, and the film to show. No DOM. */
import { loadCore } from '../engine/engine.ts';
import { toLabError, type LabError } from '../engine/errors.ts';
import { prepareFor } from '../engine/playable.ts';
import type { Language } from '../i18n/language.ts';
import { inLine } from '../simulation/json-line.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { differs } from '../ui/view-events.ts';
import { LessonError } from './block-lines.ts';
import { experimentAt } from './experiment.ts';
import type { Film } from './film.ts';
import { ownPlaceText, sayIn } from './learn-texts.ts';
import type { Block, Detail, Panel } from './lesson-block.ts';
import { firstMistake, type LessonMistake } from './lesson-check.ts';
import { firstOfRun, readLesson, type Lesson } from './lesson-file.ts';
import { courseOf, fetchLesson, fetchLessons, lessonFile, type LessonEntry } from './lesson-list.ts';
import { pictureAt } from './lesson-panels.ts';
import { record, scenarioOf, type Script, type Take } from './lesson-run.ts';
import { isOwn } from './own-files.ts';
import { keepLesson, recalledLesson, type Progress } from './saved-progress.ts';

/** In place of an answer: the reader gave none of the lesson's. */
export const NO_ANSWER = -1;

export interface Surroundings {
  readonly play: Script['play'];
  readonly randomSeed: () => string;
  readonly keep: (progress: Progress) => void;
  /** Reads the lesson in a language, unless it is one of the page's. */
  readonly load?: (language: Language) => Promise<Lesson>;
}

export class LessonSession {
  readonly kind = 'lesson';
  readonly id: string;
  lesson: Lesson;
  /** All lessons of the page; empty if their list cannot be fetched. */
  list: readonly LessonEntry[] = [];
  /** The position of the current part. */
  step = 0;
  take: Take;
  /** The same step without the lesson's rule, or without its `bug`, while that is shown. */
  broken: Take | undefined;
  /** The entries that the reader has picked in this step, in ascending order. */
  picked: readonly number[] = [];
  /** In an `order`: the number of marks in place, and the last one that came too early. */
  placed = 0;
  misplaced: number | undefined;
  /** The reader's commands in a `try` that is still open. */
  acts: readonly string[] = [];
  /** The latest step in which the lesson's solution replaced other commands of the reader. */
  undoneIn: number | undefined;
  /** Why the reader's last command was refused. */
  refusal: LabError | undefined;
  /** Where a teacher's own lesson disagrees with its run. */
  readonly mistake: LessonMistake | undefined;
  /** Called when any of this changes. */
  onchange: () => void = () => {};

  readonly #around: Surroundings;
  #seed: string;
  #chosen: Record<number, number> = {};
  readonly #seen = new Set([0]);
  #finished: boolean;
  /** The answers of a pass that ended at the last step, until the reader does anything in the new pass. */
  #ended: Progress['chosen'] | undefined;
  #language: Language | undefined;
  /** The reader's own step, while another one is visited. */
  #own: number | undefined;

  /** Starts a lesson, or continues it. A completed one starts again, and so does one whose steps have changed. Throws a `LabError`. */
  constructor(id: string, lesson: Lesson, around: Surroundings, kept?: Progress) {
    this.id = id;
    this.lesson = lesson;
    this.#around = around;
    this.#seed = kept?.seed ?? around.randomSeed();
    this.#finished = kept?.finished === true;
    if (kept !== undefined && (kept.edition ?? 1) === lesson.edition) this.#continue(kept);
    try {
      this.take = this.#record();
    } catch (error) {
      throw inLine(toLabError(error), lesson.line);
    }
    this.mistake = isOwn(id) ? firstMistake(this.#script({})) : undefined;
  }

  /** After a jump to the end, the lesson continues at the first skipped step. */
  #continue({ done, chosen, seen }: Progress): void {
    const { parts } = this.lesson;
    for (const step of parts.keys()) if (seen?.includes(step) ?? step <= done) this.#seen.add(step);
    const isAtEnd = parts.length - 1 <= done;
    const step = isAtEnd ? this.skipped : done;
    if (isAtEnd) this.#ended = chosen;
    if (step !== undefined) [this.step, this.#chosen] = [step, { ...chosen }];
  }

  /** The first step that keeps the lesson from being done. */
  get skipped(): number | undefined {
    return this.#finished || this.isVisiting ? undefined : [...this.lesson.parts.keys()].find((step) => !this.#seen.has(step));
  }

  get block(): Block | undefined {
    return this.lesson.parts[this.step]?.block;
  }

  /** The reader's answer in this step; undefined while the step waits for it. */
  get chosen(): number | undefined {
    return this.#chosen[this.step];
  }

  get film(): Film {
    return this.chosen === undefined ? this.take.intro : (this.broken ?? this.take).event;
  }

  /** The panels that have arrived so far. */
  get panels(): ReadonlySet<Panel> {
    return pictureAt(this.lesson, this.step, this.chosen !== undefined).panels;
  }

  get hidden(): ReadonlySet<Detail> {
    return pictureAt(this.lesson, this.step, this.chosen !== undefined).hidden;
  }

  /** Such as "lesson 5 of 8", or where a teacher's lesson comes from; otherwise undefined. */
  placeText(language: Language): string | undefined {
    const course = courseOf(this.list);
    const number = course.findIndex(({ id }) => id === this.id) + 1;
    return number === 0 ? ownPlaceText(this.id, { language }) : sayIn({ language })('place', { number, all: course.length });
  }

  /** Whether the run is not the one that the step's text explains. */
  get strayed(): boolean {
    const { reached, error, untrue } = this.take;
    return !reached || error !== undefined || 0 < untrue.length;
  }

  /** Answers the step, which lets its event happen. Without an answer, the lesson shows what happens. */
  choose(answer = NO_ANSWER): void {
    if (this.block === undefined || this.chosen !== undefined) return;
    if (0 < this.acts.length) {
      // The following texts explain the lesson's own run, so that one continues.
      const theirs = this.take.moments[1];
      [this.acts, this.take] = [[], this.#record()];
      this.undoneIn = differs(theirs.actions, this.take.moments[1].actions) ? this.step : undefined;
    }
    this.#chosen[this.step] = answer;
    this.#changed();
  }

  /** Does a command of the reader in a `try`. It stays in the run until the goal is reached. */
  act(line: string): void {
    if (this.block?.kind !== 'try' || this.chosen !== undefined) return;
    const acts = [...this.acts, line];
    const take = this.#record({ acts });
    this.refusal = take.error;
    if (take.error === undefined) [this.acts, this.take] = [acts, take];
    if (take.error === undefined && take.reached) this.choose();
    else this.onchange();
  }

  /** The moment that is shown, as the text after `#r=` of a link. */
  experiment(): string {
    const script = this.#script({ without: this.#without(this.broken !== undefined) });
    return experimentAt(script, (this.broken ?? this.take).moments[this.chosen === undefined ? 0 : 1], { id: this.id, step: this.step + 1 });
  }

  /** Picks an entry, or no longer. */
  toggle(index: number): void {
    const others = this.picked.filter((each) => each !== index);
    this.picked = this.picked.includes(index) ? others : [...others, index].sort((a, b) => a - b);
    this.onchange();
  }

  /** Answers with the picked entries. */
  confirm(): void {
    this.choose(this.block?.answers.findIndex(({ entries }) => entries?.join() === this.picked.join()));
  }

  /** Puts a mark into the next place, if it belongs there. */
  place(mark: number): void {
    this.misplaced = mark === this.placed ? undefined : mark;
    if (mark === this.placed) this.placed += 1;
    if (this.placed === this.take.after.marks.length) this.choose();
    else this.onchange();
  }

  /** Shows the step without the lesson's rule, or with it again. */
  switchRule(): void {
    this.broken = this.broken === undefined ? this.#record({ without: this.#without(true) }) : undefined;
    this.onchange();
  }

  next(): void {
    if (this.chosen === undefined) return;
    this.#own = undefined;
    this.#seen.add(this.step);
    this.#enter(this.step + 1);
  }

  back(): void {
    if (0 < this.step) this.#enter(this.step - 1);
  }

  /** Goes to any step. Returns false if there is no such step. */
  go(step: number): boolean {
    if (this.lesson.parts[step] === undefined) return false;
    if (step !== this.step) this.#enter(step);
    return true;
  }

  get isVisiting(): boolean {
    return this.#own !== undefined;
  }

  /** The same for a search result or a URL. A reader who has stopped at the last step returns to it with all answers. */
  visit(step: number): boolean {
    if (this.#ended === undefined || step !== this.lesson.parts.length - 1) return this.preview(step);
    [this.#chosen, this.#own] = [{ ...this.#ended }, undefined];
    return this.go(step);
  }

  /** Shows any step. The stored progress stays until the reader goes on with Next. */
  preview(step: number): boolean {
    if (step !== this.step && this.lesson.parts[step] !== undefined) this.#own ??= this.step;
    return this.go(step);
  }

  undoActs(): void {
    this.#enter(this.step);
  }

  /** Starts again; a lesson without a seed gets another run. */
  again(): void {
    this.#seed = this.#around.randomSeed();
    [this.#chosen, this.undoneIn, this.#own] = [{}, undefined, undefined];
    this.#enter(0);
  }

  /** Switches to another language. */
  async speak(language: Language): Promise<void> {
    this.#language = language;
    const lesson = await (this.#around.load?.(language) ?? loadLesson(this.id, language));
    if (this.#language === language) this.lesson = lesson;
    this.onchange();
  }

  #enter(step: number): void {
    this.step = step;
    this.take = this.#record();
    this.broken = this.misplaced = this.refusal = undefined;
    [this.acts, this.picked, this.placed] = [[], [], 0];
    if (step === this.#own) this.#own = undefined;
    this.#changed();
  }

  #record(change: Partial<Script> = {}): Take {
    return record(this.#script(change), this.step);
  }

  #script(change: Partial<Script>): Script {
    return { play: this.#around.play, lesson: this.lesson, seed: this.#seed, without: this.#without(false), ...change };
  }

  /** The rule that is off. A run with a `bug` has that bug until the reader switches it. */
  #without(isSwitched: boolean): string | undefined {
    return isSwitched ? this.block?.without : this.lesson.parts[firstOfRun(this.lesson, this.step)]?.block?.bug;
  }

  #changed(): void {
    if (!this.isVisiting) {
      const [{ edition }, seen] = [this.lesson, [...this.#seen.add(this.step)]];
      this.#finished = this.skipped === undefined;
      this.#ended = undefined;
      this.#around.keep({ seed: this.#seed, done: this.step, chosen: this.#chosen, seen, finished: this.#finished, edition });
    }
    this.onchange();
  }
}

export async function loadLesson(id: string, language: Language): Promise<Lesson> {
  const lesson = readLesson(await fetchLesson(id, language), lessonFile(id, language));
  await prepareFor(lesson.setup);
  return lesson;
}

function throwPlaced(error: unknown): never {
  throw error instanceof LessonError ? error.placed : error;
}

/** Fetches a lesson, and starts it or continues it: as it was `left`, or as stored. The page's own run only gives it its address. */
export async function openLesson(run: SimulatedRun, id: string, language: Language, left?: LessonSession): Promise<LessonSession> {
  const [lesson, { play, randomSeed }, list] = await Promise.all([loadLesson(id, language).catch(throwPlaced), loadCore(), fetchLessons()]);
  const keep = (progress: Progress): void => keepLesson(id, progress);
  const session = left ?? new LessonSession(id, lesson, { play, randomSeed, keep }, recalledLesson(id));
  [session.lesson, session.list] = [lesson, list];
  run.open.file(scenarioOf({ lesson, seed: randomSeed() }), id, 'lesson');
  run.playback.pause();
  return session;
}
