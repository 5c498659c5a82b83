/** Writes a run as a URL. `wanted-run.ts` reads it. */
import type { EngineReader } from '../engine/engine.ts';
import { followText } from './follow-place.ts';
import { isVaried, scenarioIdOf, testOf } from './origin.ts';
import { writeFragment, writeLink, type Additions } from './run-link.ts';
import type { Place } from './run-record.ts';
import { hasScript, isBare, isRecording, withoutTexts } from './scenario.ts';
import type { SimulatedRun } from './simulated-run.ts';
import { choicesFor, TICK_MAX, writeOptions } from './url-options.ts';

/** The most characters of a URL that Share gives. Every supported browser opens that many. */
export const LINK_MAX = 64_000;

/** The reader's place as a URL can name it, or else the start. A slide is named by its number, and waits for the reader. */
export function placeToShare({ place, touched }: SimulatedRun, atMoment = true): Place {
  const { at = 0, within, slide = 1, isPresented, follow } = place;
  if (isPresented) return atMoment || slide === 1 ? { slide } : {};
  return atMoment && at <= TICK_MAX && (0 < at || touched || follow !== undefined) ? { at, within, follow } : {};
}

/** The query and the fragment that Share gives. `kvraft-lab` also reads the name of a scenario from it, but no seed. */
export function sharedAddress(run: SimulatedRun, place: Place): string {
  const { origin, touched } = run;
  const hasName = !touched && origin.kind === 'file' && scenarioIdOf(origin) !== undefined && !isVaried(origin);
  return hasName ? namedAddress(run, place) : linkAddress(run, place);
}

/** The shortest URL of a run: its name and options if it is untouched, and otherwise the run itself. */
export function addressOf(run: SimulatedRun, page: string, place: Place): string {
  const { origin, touched, until, language } = run;
  const hasName = !touched && (origin.kind === 'options' ? until === undefined : origin.id !== undefined);
  const address = hasName ? namedAddress(run, place) : linkAddress(run, place);
  return `${page}?lang=${language}${address.replace(/^\?/, '&')}`;
}

/** The query of a place, and the fragment that contains the run. An embedded figure accepts it as its scenario. */
export function linkAddress(run: SimulatedRun, place: Place): string {
  // A test has too many actions for a link.
  if (!run.touched && testOf(run.origin) !== undefined) return namedAddress(run, place);
  const { link, additions } = linkOf(run);
  return `${queryOf(place)}#r=${writeLink(link, { ...additionsOf(run, place), ...additions })}`;
}

export function queryOf({ slide, follow }: Place): string {
  if (follow !== undefined) return `?follow=${followText(follow)}`;
  return slide === undefined ? '' : `?caption=${slide}`;
}

export function additionsOf(run: SimulatedRun, { at, within }: Place): Additions {
  const { form, key, bookmarks } = run;
  return { at, within, form, key, bookmarks: bookmarks.list, hash: run.hashToShare() };
}

function namedAddress(run: SimulatedRun, place: Place): string {
  const { at, slide: caption, follow } = place;
  const choices = {
    ...choicesFor(run.origin, run.start, run.settings),
    caption,
    at,
    follow: follow && followText(follow),
  };
  return writeOptions('', choices) + writeFragment(additionsOf(run, place));
}

function linkOf(run: SimulatedRun): { readonly link: string; readonly additions: Additions } {
  const { engine, origin, touched, open } = run;
  if (engine === undefined) return { link: '', additions: {} };
  if (origin.kind === 'options') return { link: engine.link(), additions: {} };
  const script = engine.script() ?? '';
  if (origin.id === undefined && !touched && !isRecording(script))
    return { link: engine.scriptLink() ?? '', additions: {} };
  const { recording, additions } = recordingOf(run, engine);
  return { link: open.core.linkOf(recording), additions };
}

/**
 * The current branch as a file of actions, which `kvraft-lab` can play, and what it belongs to. The texts of a scenario
 * are left out, because they tell another run after an action.
 */
export function recordingOf(run: SimulatedRun, engine: EngineReader): { recording: string; additions: Additions } {
  const { origin, touched, captions, story, lesson } = run;
  const script = origin.kind === 'file' ? (engine.script() ?? '') : '{}';
  const { id, place = 'scenario' } = origin.kind === 'file' ? origin : {};
  const isNamed = id !== undefined && place !== 'test';
  const of = lesson ? { place: 'lesson' as const, ...lesson } : isNamed ? { place, id } : undefined;
  if (story === undefined || isBare(script)) return { recording: withoutTexts(engine.export()), additions: { of } };

  // The scenario's actions are known only as far as the run has been simulated.
  const ahead = engine.copy();
  const end = ahead.plannedEnd();
  if (end !== undefined && hasScript(script)) ahead.seek(Math.min(end, story.until ?? end));
  const whole = (touched ? undefined : captions.recording) ?? ahead.export();
  const positions = new Set(ahead.ownSteps().map(({ position }) => position));
  ahead.free();
  const recording = withoutTexts(whole);
  const { steps } = JSON.parse(recording) as { steps: readonly { do: string | string[] }[] };
  const own = [0];
  for (const position of steps.flatMap((step) => step.do).keys()) {
    if (positions.has(position) !== (own.length % 2 === 0)) own.push(0);
    own.push((own.pop() ?? 0) + 1);
  }
  return { recording, additions: { of, script: id === undefined ? engine.scriptLink() : undefined, own } };
}
