/** Describes the page's run as an embedded figure: the attributes of the element. */
import { settingParameters } from '../engine/settings.ts';
import { FIRST_FORM } from '../run/command.ts';
import { followText } from '../simulation/follow-place.ts';
import { addressOf, LINK_MAX, linkAddress, recordingOf } from '../simulation/run-address.ts';
import type { Place } from '../simulation/run-record.ts';
import { pinned, type Embedding } from './embed-codes.ts';
import type { KvraftView } from '../embed/api.ts';
import { heightOf, OPEN_ROW } from '../embed/reserved-height.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { ScenarioFile } from '../making/scenario-file.ts';
import { storyText } from './story-text.ts';
import { hasScript, textIn } from '../simulation/scenario.ts';
import { choicesFor } from '../simulation/url-options.ts';
import { stageOf } from '../slides/step-picture.ts';
import { FIGURE_PANELS, factsOf, type PagePanel } from '../screen/panels.ts';

/** The published site and its newest release, inserted by the build. Each is empty if it is not known. */
declare const KVRAFT_SITE: string;
declare const KVRAFT_RELEASE: string;

/** The page's run, as its reader sees it. */
export interface SeenRun {
  readonly run: SimulatedRun;
  /** The address of the page for other readers. */
  readonly page: string;
  readonly shows: (panel: PagePanel) => boolean;
}

/** The current run as a figure for other pages. */
export function embeddingOf({ run, page, shows }: SeenRun, place: Place): Embedding {
  const { language, story, view, captions, key } = run;
  const { at, slide = 1 } = place;
  const follow = place.follow && followText(place.follow);
  // Slides have their own panels, and begin at their first caption.
  const first = captions.isPresented ? captions.list[0] : undefined;
  const address = addressOf(run, page, first ? { slide } : place);
  const isShown = (name: KvraftView): boolean => {
    const { page: own } = factsOf(name === 'stores' && 0 < run.clients ? 'log' : name);
    return own !== undefined && shows(own.id as PagePanel);
  };
  const shown: readonly KvraftView[] = follow ? ['server'] : ['ring', ...FIGURE_PANELS.filter(isShown)];
  const views: readonly KvraftView[] = 0 < view.clients.length ? [...shown, 'form'] : shown;
  const title = story === undefined ? '' : textIn(story.title, language);
  const source = runAttributes(run, place);
  const hasLink = source.some(([name, value]) => name === 'scenario' && value.includes('#r='));
  return {
    page,
    folder: pinned(page, KVRAFT_SITE, KVRAFT_RELEASE),
    attributes: [
      ...source,
      ...(first ? [] : [['view', views.join(' ')] as const]),
      ...(follow === undefined ? [] : [['follow', follow] as const]),
      ...(key === undefined ? [] : [['watch', key] as const]),
      ...(at === undefined ? [] : [['at', String(at)] as const]),
      ...(slide === 1 ? [] : [['slide', String(slide)] as const]),
    ],
    body: hasLink && place.within === undefined ? bodyOf(run, place) : undefined,
    hasTitle: title !== '',
    title: title === '' ? run.t('title') : title,
    address: address.length <= LINK_MAX ? address : undefined,
    height: (first ? roomFor(run) : heightOf(views, 'full', 'wide')) + FRAME,
  };
}

/** A scenario that a story cannot tell stays JSON. Undefined for a run that needs its link. */
function bodyOf(run: SimulatedRun, { at, slide, follow }: Place): string | undefined {
  const { origin, touched, engine } = run;
  if (engine === undefined || run.guide !== undefined) return undefined;
  const isOwnFile = origin.kind === 'file' && origin.id === undefined && !touched && hasScript(origin.json);
  // A recording has no captions, so it could not open at a slide.
  if (!isOwnFile && slide !== undefined) return undefined;
  const { page: _, ...file } = JSON.parse(isOwnFile ? origin.json : recordingOf(run, engine).recording) as ScenarioFile;
  // A file does a step's actions together with the event that causes it, and a story has a step for each action. So a
  // story would open at a station before the other actions of that ms. The first station is an action itself.
  const due = (file.steps ?? []).flatMap((step) => (step.at === at ? (step.do ?? []) : []));
  if (!isOwnFile && typeof follow === 'object' && (follow.station === 1 ? 1 : 0) < due.length) return undefined;
  // JavaScript rounds a large seed.
  const exact = Number(file['seed']) > Number.MAX_SAFE_INTEGER ? { ...file, seed: run.start.seed } : file;
  return storyText(exact, run) ?? (isOwnFile ? JSON.stringify(exact, undefined, 2) : undefined);
}

/** A figure without `view` has the height of the usual views, and adds that of an open server. */
function roomFor({ captions }: SimulatedRun): number {
  return heightOf(['ring', 'log'], 'full', 'wide') + (stageOf(captions.list, 'en').panels.includes('server') ? OPEN_ROW : 0);
}

/** The height of its upper and lower border together, in pixels. */
const FRAME = 2;

/** The other attributes have the place and the key. What they cannot say needs a link. */
function runAttributes(run: SimulatedRun, { at, within }: Place): readonly (readonly [string, string])[] {
  const { origin, start, settings, form = FIRST_FORM, key, bookmarks } = run;
  const isUsualForm = form.client === 1 && form.value === FIRST_FORM.value && form.key === (key ?? FIRST_FORM.key);
  const touched = run.touched || !isUsualForm || within !== undefined || 0 < bookmarks.list.length;
  const isScenario = origin.kind === 'file' && (origin.place ?? 'scenario') === 'scenario';
  const { seed, revision } = choicesFor(origin, start);
  const seeded = [
    ...(seed === undefined ? [] : [['seed', seed] as const]),
    ...(revision === undefined ? [] : [['revision', String(revision)] as const]),
  ];
  if (!touched && isScenario && origin.id !== undefined) return [['scenario', origin.id], ...seeded];
  if (!touched && origin.kind === 'options' && run.until === undefined) {
    const servers = start.servers === SERVERS ? [] : [['servers', String(start.servers)] as const];
    const clients = start.clients === CLIENTS ? [] : [['clients', String(start.clients)] as const];
    return [...seeded, ...servers, ...clients, ...settingParameters(settings)];
  }
  return [['scenario', linkAddress(run, within ? { at, within } : {})]];
}

/** The size of a plain run in a figure. */
const SERVERS = 5;
const CLIENTS = 2;
