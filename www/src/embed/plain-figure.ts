/** The element as a plain figure. It needs the module of answers, and the simulator only for a link or a run to watch. */
import type { TemplateResult } from 'lit';

import { loadAnswers } from '../engine/answers.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage } from '../i18n/translate.ts';
import { KvraftPlain } from '../plain/plain-view.ts';
import { historySubject, logsSubject, type Subject } from '../plain/subject.ts';
import { readScenariosFrom } from '../simulation/scenario-files.ts';
import { fill } from '../ui/fill.ts';
import { problemText, type FigureOptions, type Problem, type Source } from './attributes.ts';
import { say, type Failure } from './failure-texts.ts';
import type { FigurePlace } from './figure-place.ts';
import { nestedFigure } from './nested-figure.ts';
import { failureOf, readScenario, readSource } from './scenario-source.ts';
import { typedLogs } from './typed-logs.ts';
import { keepUsedKeys } from './used-keys.ts';

type Scheme = 'light' | 'dark';

export class PlainFigure {
  readonly kind = 'plain';
  readonly #place: FigurePlace;
  readonly #view = new KvraftPlain();
  readonly #listening = new AbortController();
  /** The attributes that do not fit the typed logs. */
  #aboutLogs: readonly Problem[] = [];

  constructor(place: FigurePlace) {
    this.#place = place;
    place.mount.append(Object.assign(this.#view, { caption: () => captionOf(place.host) }));
    keepUsedKeys(place.root);
    readScenariosFrom((name) => readScenario(place.parts, name));
    addEventListener('beforeprint', () => this.#view.renderNow(), { signal: this.#listening.signal });
  }

  /** Draws the figure; resolves to the failure, or to undefined. */
  async open(
    options: FigureOptions,
    language: Language,
    scheme: Scheme,
    problems: readonly Problem[],
  ): Promise<Failure | undefined> {
    let subject: Subject | undefined;
    try {
      subject = await this.#read(options);
    } catch (error) {
      await loadLanguage(language);
      const failure = await failureOf(error, options.source);
      return { ...failure, isTyped: options.isTyped };
    }
    if (subject === undefined) return { code: 'no-logs', message: 'A plain figure needs logs or a history', name: '' };
    if (this.#listening.signal.aborted) return undefined;
    this.#view.subject = subject;
    this.show(options, language, scheme, problems);
    // The caption belongs to the picture, and must not follow an answer to the next sheet.
    this.#view.append(this.#place.caption);
    this.#view.renderNow();
    return undefined;
  }

  async #read(options: FigureOptions): Promise<Subject | undefined> {
    const { source, history, isTyped } = options;
    this.#aboutLogs = [];
    if (history !== undefined) return historySubject(await loadAnswers(), history);
    const [answers, file] = await Promise.all([loadAnswers(), this.#fileOf(source)]);
    if (file === undefined) return undefined;
    const typed = isTyped ? typedLogs(file, options, answers) : { file, problems: [] };
    this.#aboutLogs = typed.problems;
    const subject = logsSubject(answers, typed.file);
    return /"logs"\s*:/.test(file) ? subject : undefined;
  }

  async #fileOf(source: Source): Promise<string | undefined> {
    const { link, file } = await readSource(source);
    if (link === undefined) return typeof file === 'object' ? file.text : file;
    const { linkedScenario } = await import('./linked-scenario.ts');
    return linkedScenario(link, this.#place.parts);
  }

  show(options: FigureOptions, language: Language, scheme: Scheme, problems: readonly Problem[]): void {
    const { plain, ask, mayLackIndentation } = options;
    const player = (scenario: string): TemplateResult =>
      nestedFigure({ scenario, controls: 'playback', autoplay: true, language, scheme, page: this.#place.page() });
    const notices = [...problems, ...this.#aboutLogs].map((problem) => problemText(problem, language));
    if (mayLackIndentation) notices.push(say(language, 'indentation'));
    fill(this.#view, { questions: ask, look: { language, ground: plain ?? 'white' }, notices, player });
  }

  /** The picture as a file. */
  svg(): string {
    const { subject, look } = this.#view;
    return subject?.picture(look).svg ?? '';
  }

  /** Shows nothing, because a message takes the figure's place. */
  clear(): void {
    this.#view.subject = undefined;
    this.#place.root.after(this.#place.caption);
  }

  free(): void {
    this.clear();
    this.#listening.abort();
    this.#view.remove();
  }
}

/** The text of the element's own caption, or of that of a `<figure>` around it. */
function captionOf(host: HTMLElement): string {
  const caption = host.querySelector(':scope > [slot=caption]') ?? host.closest('figure')?.querySelector('figcaption');
  return caption?.textContent?.trim() ?? '';
}
