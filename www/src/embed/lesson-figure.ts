/** The element as a lesson. It is fetched only for a page that has one. */
import { loadCore } from '../engine/engine.ts';
import '../i18n/english.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage, translator } from '../i18n/translate.ts';
import { LessonSession } from '../lessons/lesson-session.ts';
import { keepLesson, recalledLesson, type Progress } from '../lessons/saved-progress.ts';
import { fill } from '../ui/fill.ts';
import type { KvraftFinished } from './api.ts';
import type { FigureOptions, Problem } from './attributes.ts';
import type { Failure } from './failure-texts.ts';
import { adoptStyles, speak } from './figure-frame.ts';
import { embedStyles } from './figure.styles.ts';
import type { FigurePlace } from './figure-place.ts';
import { lessonFailure, lessonFrom, lessonsLike, lessonSourceOf } from './lesson-source.ts';
import { lessonViewStyles } from './lesson-view.styles.ts';
import { LessonView } from './lesson-view.ts';
import { nestedStyles } from './nested-figure.ts';
import { keepUsedKeys } from './used-keys.ts';

type Scheme = 'light' | 'dark';

export class LessonFigure {
  readonly kind = 'lesson';
  readonly #place: FigurePlace;
  #aboutStep: readonly Problem[] = [];
  readonly #view = new LessonView();

  constructor(place: FigurePlace) {
    this.#place = place;
    place.mount.append(Object.assign(this.#view, { className: 'mount', page: place.page }));
    adoptStyles(place.host, [embedStyles, lessonViewStyles, nestedStyles]);
    keepUsedKeys(place.root);
  }

  /** Begins the lesson; resolves to the failure, or to undefined. */
  async open(
    options: FigureOptions,
    language: Language,
    scheme: Scheme,
    problems: readonly Problem[],
  ): Promise<Failure | undefined> {
    const { parts, host } = this.#place;
    const { lesson: attribute = '', session: name, seed } = options;
    const source = lessonSourceOf(attribute);
    const load = (wanted: Language): ReturnType<typeof lessonFrom> => lessonFrom(source, wanted, parts);
    // Without a session, the figure leaves the storage of its host alone.
    const key = name === '' ? undefined : JSON.stringify([location.pathname, name, source.id]);
    const keep = (progress: Progress): void => (key === undefined ? undefined : keepLesson(key, progress));
    try {
      const [lesson, core] = await Promise.all([load(language), loadCore(parts.core), loadLanguage(language)]);
      const around = {
        play: (json: string) => core.play(json),
        randomSeed: () => seed ?? core.randomSeed(),
        keep,
        load,
      };
      const session = new LessonSession(source.id, lesson, around, key === undefined ? undefined : recalledLesson(key));
      const step = options.slide ?? source.step;
      if (step !== undefined && session.step === 0) session.go(step - 1);
      const isMissing = step !== undefined && lesson.parts.length < step;
      this.#aboutStep = isMissing ? [{ name: 'step', value: String(step), expected: 'expected.step' }] : [];
      const finish = (): void => {
        const detail: KvraftFinished = { lesson: attribute, title: session.lesson.title };
        host.dispatchEvent(new CustomEvent('kvraft-finished', { detail, bubbles: true, composed: true }));
      };
      fill(this.#view, { session, finish, isFile: source.isFile, t: translator(language), scheme, problems });
    } catch (error) {
      await loadLanguage(language).catch(() => undefined);
      const failure = lessonFailure(error, source);
      return failure.code === 'lesson-missing'
        ? { ...failure, perhaps: await lessonsLike(source, language, parts) }
        : failure;
    }
    return undefined;
  }

  show(_options: FigureOptions, language: Language, scheme: Scheme, problems: readonly Problem[]): void {
    fill(this.#view, { scheme, problems: [...problems, ...this.#aboutStep] });
    speak(this.#view, language);
  }

  /** Shows nothing, because a message takes the figure's place. */
  clear(): void {
    this.#view.session = undefined;
  }

  free(): void {
    this.#view.remove();
  }
}
