/** How a simulated run begins, and what it belongs to. Pure. */
import { testIn, type TestFile } from '../engine/test-file.ts';
import type { StartOptions } from '../engine/settings.ts';

/** The page's collections of files. */
export type Collection = 'scenario' | 'lesson' | 'challenge';

/** A step of a lesson; they count from 1. */
export interface LessonStep {
  readonly id: string;
  readonly step: number;
}

export interface FileOrigin {
  readonly kind: 'file';
  readonly json: string;
  /** The name of the page's scenario, lesson or challenge, or of a row of the lab's tests. */
  readonly id?: string | undefined;
  /** The collection that the name belongs to. */
  readonly place?: Collection | 'test';
  /** The lesson's step at which Experiment has begun this run. */
  readonly lesson?: LessonStep | undefined;
  /** Whether the run uses another seed than the file. */
  readonly reseeded?: boolean;
  /** Whether the run uses another revision than the file. */
  readonly revised?: boolean;
  /** Whether the reader is editing the file. */
  readonly isDraft?: boolean;
  /** The id under which the browser keeps that draft, and the version that this run has last stored or opened there. */
  readonly kept?: { readonly id: string; readonly json: string | undefined } | undefined;
}

/** A setup that a URL can name, or a scenario file. */
export type Origin = ({ readonly kind: 'options' } & StartOptions) | FileOrigin;

export interface GuideName {
  readonly place: 'lesson' | 'challenge';
  readonly id: string;
}

/** Whether the name of a file is not enough to repeat its run. */
export function isVaried({ reseeded, revised }: FileOrigin): boolean {
  return reseeded === true || revised === true;
}

/** The lesson or challenge that is played, if any. */
export function guideOf(origin: Origin): GuideName | undefined {
  if (origin.kind !== 'file' || origin.id === undefined) return undefined;
  const { place = 'scenario', id } = origin;
  return place === 'scenario' || place === 'test' ? undefined : { place, id };
}

/** The id of the scenario of the gallery or the museum that a run plays, if any. */
export function scenarioIdOf(origin: Origin): string | undefined {
  return origin.kind === 'file' && (origin.place ?? 'scenario') === 'scenario' ? origin.id : undefined;
}

/** The lab's test that a run plays, if any. */
export function testOf(origin: Origin): TestFile | undefined {
  return origin.kind === 'file' ? testIn(origin.json) : undefined;
}
