/** The element as a bug beside the correct run. It is fetched only for a page that has one. */
import { ContextProvider } from '@lit/context';
import { css, html, render } from 'lit';

import { besideView, type KvraftBeside } from '../beside/compare-runs.ts';
import { loadCore } from '../engine/engine.ts';
import { toLabError } from '../engine/errors.ts';
import '../i18n/english.ts';
import type { Language } from '../i18n/language.ts';
import { loadLanguage, translator, type Translate } from '../i18n/translate.ts';
import { fetchExhibits } from '../simulation/bug-catalog.ts';
import { readScenariosFrom } from '../simulation/scenario-files.ts';
import { textsContext } from '../ui/translated.ts';
import type { FigureOptions, Problem } from './attributes.ts';
import { child } from './child.ts';
import type { Failure } from './failure-texts.ts';
import { adoptStyles, problemNotice, speak } from './figure-frame.ts';
import { embedStyles, figureStepperStyles } from './figure.styles.ts';
import type { FigurePlace } from './figure-place.ts';
import { readScenario } from './scenario-source.ts';
import { mostLike } from './similar-names.ts';
import { keepUsedKeys } from './used-keys.ts';

const styles = css`
  .face > kvraft-beside {
    flex: 1;
    min-height: 0;
  }
`;

export class BesideFigure {
  readonly kind = 'beside';
  readonly #place: FigurePlace;
  readonly #face: HTMLElement;
  readonly #texts: ContextProvider<typeof textsContext, HTMLElement>;
  #view: KvraftBeside | undefined;

  constructor(place: FigurePlace) {
    this.#place = place;
    this.#face = child(place.mount, 'div', 'face');
    this.#texts = new ContextProvider(this.#face, { context: textsContext });
    adoptStyles(place.host, [embedStyles, styles]);
    keepUsedKeys(place.root);
    readScenariosFrom((name) => readScenario(place.parts, name));
  }

  set t(t: Translate) {
    this.#texts.setValue(t);
  }

  async open(options: FigureOptions, language: Language): Promise<Failure | undefined> {
    const { beside: bug = '', at, slide, controls, hasAllControls } = options;
    try {
      await Promise.all([loadCore(this.#place.parts.core), loadLanguage(language)]);
      const figure = { slide, controls: hasAllControls || controls === 'none' ? controls : ('steps' as const) };
      this.t = translator(language);
      this.#view = await besideView({ bug, at, figure });
      return undefined;
    } catch (error) {
      const { code, message } = toLabError(error);
      if (code !== 'scenario-missing') return { code, message, name: bug };
      return { code: 'bug-missing', message, name: bug, perhaps: mostLike(bug, [...(await fetchExhibits()).keys()]) };
    }
  }

  show(_options: FigureOptions, language: Language, _scheme: unknown, problems: readonly Problem[]): void {
    speak(this, language);
    render(html`${problemNotice(problems, language)}${this.#view}`, this.#face);
    const [{ styleSheet }, sheets] = [figureStepperStyles, this.#view?.shadowRoot?.adoptedStyleSheets];
    if (styleSheet !== undefined && sheets?.includes(styleSheet) === false) sheets.push(styleSheet);
  }

  clear(): void {
    this.#view = undefined;
    render(undefined, this.#face);
  }

  free(): void {
    this.#face.remove();
  }
}
