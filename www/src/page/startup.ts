/** Starts the page: with the run in its address, with the stored one, or with a new one. */
import { loadCore } from '../engine/engine.ts';
import { LabError, toLabError } from '../engine/errors.ts';
import { nextTask } from '../engine/next-task.ts';
import { loadFirstTexts, loadLanguage } from '../i18n/translate.ts';
import { isReload, recalledRun } from '../simulation/browser-storage.ts';
import type { Lab } from '../simulation/lab.ts';
import { readLink } from '../simulation/run-link.ts';
import { fetchScenario } from '../simulation/scenario-files.ts';
import { openAt } from '../simulation/shared-run.ts';
import { linkIn, type PageOptions } from '../simulation/url-options.ts';
import { INTRODUCTION_SEED } from '../simulation/introduction.ts';
import type { PageLayout } from './layout/page-layout.ts';
import { firstInput } from './first-input.ts';
import { firstPictureStart } from './first-picture.ts';
import type { LessonHost } from './lesson-host.ts';
import { LINK, type Opener } from './opener.ts';
import type { PageState } from './page-state.ts';

/** Resolves when the first run has begun, or loading has failed. */
export async function startPage(
  options: PageOptions,
  page: PageState,
  lab: Lab,
  opener: Opener,
  lessons: LessonHost,
  layout: PageLayout,
): Promise<void> {
  // The core compiles while the texts load. `lab.open` reports a failure.
  loadCore().catch(() => undefined);
  const { servers, clients, seed, scenario, settings, lesson, challenge, caption, step } = options;
  const isSet = 0 < Object.keys(settings).length;
  const link = linkIn(location.hash);
  const at = (link === undefined ? undefined : readLink(link).at) ?? (options.beside === undefined ? options.at : undefined);
  // The scenario and the core load in parallel.
  const fetched =
    scenario === undefined || link !== undefined
      ? undefined
      : fetchScenario(scenario).catch((error: unknown) => toLabError(error));
  const begin = async (): Promise<boolean> => {
    const file = await fetched;
    const kind = lesson === undefined ? 'challenge' : 'lesson';
    const guide = lesson ?? challenge;
    if (link === undefined && guide !== undefined) {
      const error = await lessons.open(kind, guide, true);
      if (step !== undefined && page.guide?.kind === 'lesson' && !page.guide.go(step - 1)) {
        page.problems = [...page.problems, { name: 'step', value: String(step), expected: 'expected.step' }];
      }
      return error === undefined;
    }
    if (link === undefined && file === undefined && !isSet) return false;
    const name = link !== undefined ? LINK : (scenario ?? location.search);
    const error = await opener.try(name, () => {
      if (file instanceof LabError) throw file;
      const choice = { link, file, id: scenario, settings, seed, servers, clients };
      if (!lab.present(choice)) page.note = 'note.link-damaged';
    });
    return error === undefined;
  };
  const guided = lesson !== undefined || challenge !== undefined;
  const kept = isReload() && lesson === undefined ? recalledRun(location.search + location.hash) : undefined;
  const plain = !guided && kept === undefined && link === undefined && fetched === undefined && !isSet;
  const namesNoRun = [...new URLSearchParams(location.search).keys()].every((name) => name === 'lang' || name === 'theme');
  const introduces = plain && layout.isShown && namesNoRun && location.hash === '';
  const isBare = plain && layout.isBare && location.hash === '' && page.problems.length === 0;
  await (isBare ? loadFirstTexts : loadLanguage)(page.language);
  // The page renders in several tasks, and the start of the run is another one.
  await page.updateComplete;
  await nextTask();
  await lab.open({ servers, clients }, introduces ? INTRODUCTION_SEED : seed, plain ? undefined : begin);
  // The run waits for the rest of the start. Otherwise it could reach its end meanwhile, and then be started again.
  lab.playback.pause();
  if (layout.isSlide) await layout.fetchSlide();
  if (options.view === 'page') layout.takeOver();
  const panels = loadPanels(page, lab, isBare ? firstInput(page.ownerDocument) : undefined);
  const ready = lab.load.kind === 'ready';
  const back = ready && typeof kept === 'object' && lab.resume(kept);
  if (kept !== undefined && !back) page.note = 'note.not-restored';
  if (!back && at !== undefined) await openAt(lab, at);
  // A reload keeps its moment, which may be later than the caption.
  const isLater = back && lab.captions.list[(caption ?? 0) - 1]?.tick !== lab.view.now;
  if (ready && caption !== undefined && !isLater && !lab.captions.go(caption - 1)) {
    page.problems = [...page.problems, { name: 'caption', value: String(caption), expected: 'expected.caption' }];
  }
  // Stay paused for readers who prefer reduced motion, for links to a moment, and for runs that were paused.
  const still =
    matchMedia('(prefers-reduced-motion: reduce)').matches ||
    (back ? !kept.playing : at !== undefined || lab.captions.isChosen) ||
    page.own ||
    page.guide?.kind === 'lesson';
  if (still) lab.playback.pause();
  else if (ready) lab.playback.play();
  if (introduces && ready) layout.screen.run.narrator.introduce(still, firstPictureStart(page.ownerDocument));
  await panels;
}

/** Loads the panels after the cluster has been drawn, because it matters most; closed ones `later`, if that is given. */
async function loadPanels(page: PageState, lab: Lab, later: Promise<void> | undefined): Promise<void> {
  await nextFrameDrawn();
  // The closed panels need the rest of the texts. The page has a note for a part that is missing.
  void later
    ?.then(() => loadLanguage(page.language))
    .then(() => import('./panels.ts'))
    .then(() => page.requestUpdate(), () => undefined);
  try {
    await Promise.all([import('./open-panels.ts'), later === undefined && import('./panels.ts')]);
  } catch (error) {
    lab.fail('load', error);
    return;
  }
  page.panelsLoaded = true;
  await page.updateComplete;
  lab.playback.invalidate();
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
