/** Where a simulated run comes from, and how it begins. Pure. */
import type { Settings, StartOptions } from '../engine/settings.ts';

/** The page's collections of files. */
export type Collection = 'scenario' | 'lesson' | 'challenge';

export interface FileOrigin {
  readonly kind: 'file';
  readonly json: string;
  /** The name of the page's scenario, lesson or challenge. */
  readonly id?: string | undefined;
  /** The collection that the name belongs to. */
  readonly place?: Collection;
  /** The link that contained the file. */
  readonly link?: string | undefined;
  /** Whether the run uses another seed than the file. */
  readonly reseeded?: boolean;
  /** Whether the run uses another revision than the file. */
  readonly revised?: boolean;
  /** Whether the reader is editing the file. */
  readonly isDraft?: boolean;
  /** The id under which the browser keeps that draft, and the version that this run has last stored or opened there. */
  readonly kept?: { readonly id: string; readonly json: string | undefined } | undefined;
}

/** The source of a run: options, or a file, which may have a name or come from a link. */
export type Origin = { readonly kind: 'options' } | FileOrigin;

/** All that is needed to begin a run again. */
export interface Beginning {
  readonly origin: Origin;
  readonly start: StartOptions;
  /** The settings of the run besides its size and seed. */
  readonly settings: Settings;
}

export interface GuideName {
  readonly place: 'lesson' | 'challenge';
  readonly id: string;
}

/** Whether the name of a file is not enough to repeat its run. */
export function isVaried({ reseeded, revised }: FileOrigin): boolean {
  return reseeded === true || revised === true;
}

/** The lesson or challenge that a run belongs to, if any. */
export function guideOf(origin: Origin): GuideName | undefined {
  if (origin.kind !== 'file' || origin.id === undefined) return undefined;
  const { place = 'scenario', id } = origin;
  return place === 'scenario' ? undefined : { place, id };
}

/** The id of the scenario of the gallery or the museum that a run plays, if any. */
export function scenarioIdOf(origin: Origin): string | undefined {
  return origin.kind === 'file' && guideOf(origin) === undefined ? origin.id : undefined;
}

/** Whether two runs belong to one entry of the browser's history. All runs without a file do. */
export function isSameSource(one: Origin, other: Origin): boolean {
  if (one.kind === 'options' || other.kind === 'options') return one.kind === other.kind;
  return one.place === other.place && (one.id ?? one.json) === (other.id ?? other.json);
}
