/** What the element shows in place of a single run. Each kind is fetched only for a page that has one. */
import type { Language } from '../i18n/language.ts';
import type { FigureKind, FigureOptions, Problem } from './attributes.ts';
import type { Failure } from './failure-texts.ts';
import type { FigurePlace } from './figure-place.ts';

type Kind = Exclude<FigureKind, 'run'>;
type Shown = [options: FigureOptions, language: Language, scheme: 'light' | 'dark', problems: readonly Problem[]];

export interface OtherContent {
  readonly kind: Kind;
  /** Resolves to the failure, or to undefined. */
  open(...shown: Shown): Promise<Failure | undefined>;
  show(...shown: Shown): void;
  /** Shows nothing, because a message takes the figure's place. */
  clear(): void;
  free(): void;
  /** The picture as a file. */
  svg?(): string;
}

type ContentClass = new (place: FigurePlace) => OtherContent;

const MODULES: Readonly<Record<Kind, () => Promise<ContentClass>>> = {
  plain: async () => (await import('./plain-figure.ts')).PlainFigure,
  lesson: async () => (await import('./lesson-figure.ts')).LessonFigure,
  tests: async () => (await import('./tests-figure.ts')).TestsFigure,
  beside: async () => (await import('./beside-figure.ts')).BesideFigure,
};

/** Kept, because even a repeated import takes a task, for which printing does not wait. */
export const fetchedContent: Partial<Record<Kind, ContentClass>> = {};

export async function fetchContent(kind: Kind): Promise<void> {
  fetchedContent[kind] ??= await MODULES[kind]();
}
