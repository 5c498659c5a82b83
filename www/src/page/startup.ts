/** Starts the page as `opening.ts` has decided. */
import { loadCore } from '../engine/engine.ts';
import { LabError, toLabError } from '../engine/errors.ts';
import { nextTask } from '../engine/next-task.ts';
import { loadFirstTexts, loadLanguage } from '../i18n/translate.ts';
import { INTRODUCTION_START } from '../simulation/introduction.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import { openAt } from '../simulation/shared-run.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { firstInput } from './first-input.ts';
import { firstPictureStart } from './first-picture.ts';
import type { PageLayout } from './layout/page-layout.ts';
import type { LessonHost } from './lesson-host.ts';
import { LINK, type Opener } from './opener.ts';
import type { Opening } from './opening.ts';
import type { PageState } from './page-state.ts';

export interface PageParts {
  readonly page: PageState;
  readonly run: SimulatedRun;
  readonly opener: Opener;
  readonly lessons: LessonHost;
  readonly layout: PageLayout;
}

/** Resolves when the first run has begun, or loading has failed. */
export async function startPage(opening: Opening, parts: PageParts): Promise<void> {
  const { options, source, isBare } = opening;
  const { page, run, layout, opener } = parts;
  opener.onfollow = (wish) => layout.follower.resume(wish);
  // The core, the scenario and the texts load side by side. `run.open.first` reports a failure of the core.
  loadCore().catch(() => undefined);
  const file = source.kind === 'scenario' ? fetchScenario(source.id).catch(toLabError) : undefined;
  await (isBare ? loadFirstTexts : loadLanguage)(page.language);
  // The page renders in several tasks, and the start of the run is another one.
  await page.updateComplete;
  await nextTask();
  const { servers, clients } = options;
  const { seed, revision } = source.kind === 'introduction' ? INTRODUCTION_START : options;
  await run.open.first({ servers, clients, revision }, seed, async () => openSource(opening, await file, parts));
  // The run waits for the rest of the start. Otherwise it could reach its end meanwhile, and then be started again.
  run.playback.pause();
  if (layout.isSlide) await layout.fetchSlide();
  if (options.view === 'page') layout.takeOver();
  const panels = loadPanels(page, run, isBare ? firstInput(page.ownerDocument) : undefined);
  if (run.isReady) {
    const plays = await goToMoment(opening, parts);
    if (plays) run.playback.play();
    else run.playback.pause();
    if (source.kind === 'introduction') run.narrator.introduce(!plays, firstPictureStart(page.ownerDocument));
  }
  await panels;
  if (run.isReady && options.follow !== undefined) await layout.follower.resume(options.follow);
}

/** Returns whether a run has begun. If not, a plain one begins. */
async function openSource(opening: Opening, file: string | LabError | undefined, parts: PageParts): Promise<boolean> {
  const { source, options } = opening;
  const { page, run, opener, lessons } = parts;
  if (source.kind === 'introduction' || source.kind === 'plain') return false;
  if (source.kind === 'lesson' || source.kind === 'challenge') {
    const error = await lessons.open(source.kind, source.id, true);
    const { step } = options;
    if (step !== undefined && page.guide?.kind === 'lesson' && !page.guide.go(step - 1)) complain(page, 'step', step);
    return error === undefined;
  }
  const link = source.kind === 'link' ? source.link : undefined;
  const error = await opener.try(link === undefined ? (options.scenario ?? location.search) : LINK, () => {
    if (file instanceof LabError) throw file;
    if (!run.open.wanted({ ...options, link, file, id: options.scenario })) page.note = 'note.link-damaged';
  });
  return error === undefined;
}

/** Goes to the kept moment, or else to the one that the URL names. Returns whether time should run from there. */
async function goToMoment(opening: Opening, { page, run, opener }: PageParts): Promise<boolean> {
  const { kept, at, options } = opening;
  if (kept.kind === 'damaged') page.note = 'note.not-restored';
  if (kept.kind === 'damaged' || kept.kind === 'offer') opener.history.setAside();
  const isBack = kept.kind === 'restore' && (await opener.history.restore(kept.run));
  // A source that could not be opened has left another run.
  if (!isBack && page.trouble === undefined) {
    run.bookmarks.adopt(opening.bookmarks);
    void opener.compare(opening.hash);
  }
  if (!isBack && at !== undefined) await openAt(run, at);
  const { caption } = options;
  // A reload keeps its moment, which may be later than the caption.
  const isLater = isBack && run.captions.list[(caption ?? 0) - 1]?.tick !== run.view.now;
  if (caption !== undefined && !isLater && !run.captions.go(caption - 1)) complain(page, 'caption', caption);
  return !page.own && (isBack ? kept.plays : opening.plays && !run.captions.isChosen);
}

function complain(page: PageState, name: 'step' | 'caption', value: number): void {
  page.problems = [...page.problems, { name, value: String(value), expected: `expected.${name}` }];
}

/** Loads the panels after the cluster has been drawn, because it matters most; closed ones `later`, if that is given. */
async function loadPanels(page: PageState, run: SimulatedRun, later: Promise<void> | undefined): Promise<void> {
  await nextFrameDrawn();
  // The closed panels need the rest of the texts. The page has a note for a part that is missing.
  void later
    ?.then(() => loadLanguage(page.language))
    .then(() => import('./panels.ts'))
    .then(
      () => page.requestUpdate(),
      () => undefined,
    );
  try {
    await Promise.all([import('./open-panels.ts'), later === undefined && import('./panels.ts')]);
  } catch (error) {
    run.open.fail('load', error);
    return;
  }
  page.panelsLoaded = true;
  await page.updateComplete;
  run.playback.invalidate();
}

/** The longest wait for a frame, in real ms. */
const UNSEEN = 200;

/** Resolves after the next frame, or soon if none is drawn, as in a hidden tab. */
function nextFrameDrawn(): Promise<void> {
  return new Promise((resolve) => {
    const unseen = setTimeout(resolve, UNSEEN);
    requestAnimationFrame(() => {
      clearTimeout(unseen);
      setTimeout(resolve);
    });
  });
}
