/** Creates URLs that open a run again. */
import type { Language } from '../i18n/language.ts';
import { hashAt, UNASKED_EVENTS_MAX, type RunHash } from './kept-run.ts';
import { isVaried, scenarioIdOf } from './origin.ts';
import { writeFragment, writeLink } from './run-link.ts';
import { withoutTexts } from './scenario.ts';
import type { SimulatedRun } from './simulated-run.ts';
import { choicesFor, writeOptions } from './url-options.ts';

/**
 * The URL of a run, at the present moment if `atMoment`. An untouched run is described by its name and options, and
 * others contain the run itself.
 */
export function addressOf(run: SimulatedRun, page: string, language: Language, atMoment = true): string {
  const { origin, touched } = run;
  const lang = `?lang=${language}`;
  const hasName = !touched && (origin.kind === 'options' || origin.id !== undefined);
  return page + (hasName ? namedAddress(run, lang, atMoment) : lang + scenarioAddress(run, atMoment));
}

/** How the page shows a run. `follow` is the station of a followed call, as in a URL. */
export interface SharedView {
  readonly follow?: string | undefined;
  readonly isSlide: boolean;
  /** The number of the step, if the run is that of a lesson. */
  readonly step?: number | undefined;
}

/** The query and the fragment that Share gives. */
export function linkToShare(run: SimulatedRun, { follow, isSlide, step }: SharedView, atMoment: boolean): string {
  if (step !== undefined) return writeOptions('', { ...choicesFor(run.origin, run.start), step });
  if (follow !== undefined && atMoment) return `?follow=${follow}${scenarioAddress(run, true)}`;
  // A link to a moment would open the whole page, so a slide is named by its step. It then waits for the reader.
  const { index } = run.captions;
  return sharedAddress(run, atMoment, isSlide && (atMoment || index === 0) ? Math.max(1, index + 1) : undefined);
}

/** The same for a run in which no call is followed. `caption` is the number of the slide at which the run opens. */
export function sharedAddress(run: SimulatedRun, atMoment: boolean, caption?: number): string {
  const { origin, touched } = run;
  const isAtTick = atMoment && caption === undefined;
  // `kvraft-lab` also reads such a URL from a text, but without its seed.
  const hasName = !touched && origin.kind === 'file' && scenarioIdOf(origin) !== undefined && !isVaried(origin);
  if (hasName) return namedAddress(run, '', isAtTick, caption);
  // A link from the gallery has no captions.
  if (scenarioIdOf(origin) !== undefined || caption === undefined) return scenarioAddress(run, atMoment);
  return `?caption=${caption}${scenarioAddress(run, false)}`;
}

/** The fragment that contains the run; an embedded figure accepts it as its scenario. */
export function scenarioAddress(run: SimulatedRun, atMoment = true): string {
  const at = atMoment ? run.view.now : undefined;
  return `#r=${writeLink(linkOf(run), { at, bookmarks: run.bookmarks.list, hash: furthestHash(run) })}`;
}

function namedAddress(run: SimulatedRun, search: string, atMoment: boolean, caption?: number): string {
  const query = writeOptions(search, { ...choicesFor(run.origin, run.start, run.settings), caption });
  const moment = atMoment ? `&at=${run.view.now}` : '';
  return query + moment + writeFragment({ bookmarks: run.bookmarks.list, hash: furthestHash(run) });
}

/** The texts of the page's own scenarios are most of their length, and they tell another run after an action. */
function linkOf({ engine, origin, touched, captions, open }: SimulatedRun): string {
  if (engine === undefined) return '';
  if (origin.kind === 'options' || origin.id === undefined)
    return (touched ? undefined : engine.scriptLink()) ?? engine.link();
  return open.core.linkOf(withoutTexts((touched ? undefined : captions.recording) ?? engine.export()));
}

/**
 * The hash at the latest place that is known of the run; none before its first event. If that place is too far to be
 * compared, the hash is that of the present moment.
 */
function furthestHash({ engine, branches, branch, touched, captions, guide }: SimulatedRun): RunHash | undefined {
  const { end = 0, events = 0, hash = '' } = branches[branch] ?? {};
  if (!touched && events < (captions.end?.events ?? 0)) return captions.end;
  // A lesson has a random seed.
  if (events === 0 || guide?.place === 'lesson') return undefined;
  return engine !== undefined && UNASKED_EVENTS_MAX < events ? hashAt(engine) : { tick: end, events, hash };
}
