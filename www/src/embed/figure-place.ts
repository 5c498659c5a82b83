/** What the element gives each kind of figure. */
import type { Language } from '../i18n/language.ts';
import type { Failure } from './failure-texts.ts';
import type { ScenarioParts } from './scenario-source.ts';

/** The parts of a figure besides its scripts. */
export interface FigureParts extends ScenarioParts {
  /** The page for the link "open in KVRaft Lab", if known. */
  readonly page: string | undefined;
  /** Provides the core, unless it is fetched from beside the script. */
  readonly core?: () => Promise<WebAssembly.Module>;
  /** Provides the lessons of a language by name, unless they are fetched from beside the page. */
  readonly lessons?: (language: Language) => Promise<Readonly<Record<string, string>>>;
  /** The same for the challenges. */
  readonly challenges?: () => Promise<Readonly<Record<string, string>>>;
}

export interface FigurePlace {
  readonly host: HTMLElement;
  readonly root: HTMLElement;
  readonly mount: HTMLElement;
  /** The slot of the caption, which follows `root`. */
  readonly caption: HTMLElement;
  readonly parts: FigureParts;
  readonly page: () => string;
  /** Called when the run has stopped for good. */
  readonly fail: (failure: Failure) => void;
}
