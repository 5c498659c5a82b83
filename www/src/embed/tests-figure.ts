/** The element as the table of the lab's tests. It is fetched only for a page that has one. */
import { toLabError } from '../engine/errors.ts';
import { fetchCourse } from '../engine/playable.ts';
import '../i18n/english.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage, translator } from '../i18n/translate.ts';
import { readChoice } from '../lab-tests/choice.ts';
import { readScenariosFrom } from '../simulation/scenario-files.ts';
import { fill } from '../ui/fill.ts';
import type { FigureOptions, Problem } from './attributes.ts';
import type { Failure } from './failure-texts.ts';
import { adoptStyles, speak } from './figure-frame.ts';
import { embedStyles } from './figure.styles.ts';
import type { FigurePlace } from './figure-place.ts';
import { readScenario } from './scenario-source.ts';
import { TestsView, testsViewStyles } from './tests-view.ts';
import { keepUsedKeys } from './used-keys.ts';

type Scheme = 'light' | 'dark';

export class TestsFigure {
  readonly kind = 'tests';
  readonly #view = new TestsView();

  constructor({ mount, host, root, page, parts }: FigurePlace) {
    mount.append(Object.assign(this.#view, { className: 'mount', page }));
    adoptStyles(host, [embedStyles, ...testsViewStyles]);
    keepUsedKeys(root);
    readScenariosFrom((name) => readScenario(parts, name));
  }

  /** Begins the tests; resolves to the failure, or to undefined. */
  async open(
    options: FigureOptions,
    language: Language,
    scheme: Scheme,
    problems: readonly Problem[],
  ): Promise<Failure | undefined> {
    try {
      const [course] = await Promise.all([fetchCourse(), loadLanguage(language)]);
      const fields = { ...options.tests, seed: options.seed, row: undefined };
      const read = readChoice((name) => fields[name]);
      fill(this.#view, { course, read, t: translator(language), scheme, problems, shown: undefined });
      return undefined;
    } catch (error) {
      const { code, message } = toLabError(error);
      return { code, message, name: '' };
    }
  }

  show(_options: FigureOptions, language: Language, scheme: Scheme, problems: readonly Problem[]): void {
    fill(this.#view, { scheme, problems });
    speak(this.#view, language);
  }

  /** Shows nothing, because a message takes the figure's place. */
  clear(): void {
    this.#view.read = undefined;
  }

  free(): void {
    this.#view.remove();
  }
}
