/** Starts the page as `opening.ts` has decided. */
import { loadCore } from '../engine/engine.ts';
import { LabError, toLabError } from '../engine/errors.ts';
import { nextTask } from '../engine/next-task.ts';
import { loadFirstTexts, loadLanguage } from '../i18n/translate.ts';
import { INTRODUCTION_START } from '../simulation/introduction-script.ts';
import type { KeptRun } from '../simulation/kept-run.ts';
import { fetchScenario, readFileAt, type FileText } from '../simulation/scenario-files.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import { parseName } from '../simulation/url-options.ts';
import { fetchReader, wantedIn, type Wanted } from '../simulation/wanted-run.ts';
import { firstInput } from './first-input.ts';
import type { PageLayout } from './layout/page-layout.ts';
import type { LessonHost } from './lesson-host.ts';
import { nextFrameDrawn } from './next-frame.ts';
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
  const { options, source, kept, isBare } = opening;
  const { page, run, layout, lessons } = parts;
  // The core, the scenario and the texts load side by side. `run.open.first` reports a failure of the core.
  // The introduction also waits for its rows, which arrive while the run starts.
  loadCore()
    .then<unknown>(() => source.kind === 'introduction' && import('./open-panels.ts'))
    .catch(() => undefined);
  if (source.kind === 'link' && kept.kind !== 'restore') fetchReader().catch(() => undefined);
  const file = source.kind === 'scenario' ? scenarioFile(source.id).catch(toLabError) : undefined;
  await (isBare ? loadFirstTexts : loadLanguage)(page.language);
  // The page renders in several tasks, and the start of the run is another one.
  await page.updateComplete;
  await nextTask();
  const { servers, clients } = options;
  const { seed, revision } = source.kind === 'introduction' ? INTRODUCTION_START : options;
  let panels: Promise<void> | undefined;
  const load = (): Promise<void> =>
    (panels ??= loadPanels(page, run, isBare ? firstInput(page.ownerDocument) : undefined));
  run.open.onstation = (wish) => load().then(() => layout.follower.resume(wish));
  let plays = opening.plays;
  await run.open.first({ servers, clients, revision }, seed, async () => {
    // The way to a late moment takes a while.
    if (!isBare) void load();
    const result = await openFirst(opening, await file, parts);
    plays = result === undefined ? plays : result.plays;
    return result !== undefined;
  });
  // The run waits for the rest of the start. Otherwise it could reach its end meanwhile, and then be started again.
  run.playback.pause();
  await Promise.all([layout.isSlide && layout.fetchSlide(), lessons.follow()]);
  if (run.isReady && source.kind === 'introduction') {
    run.narrator.introduce();
    // The first picture covers the page until it has its rows.
    await load();
  }
  if (run.isReady && plays && !page.own) run.playback.play();
  await load();
}

/** One of our scenarios as text, or a teacher's file as it was saved. */
function scenarioFile(id: string): Promise<string | FileText> {
  return parseName(id) === undefined ? readFileAt(new URL(id, document.baseURI)) : fetchScenario(id);
}

/** Opens the kept run, or else that of the URL. Undefined if a plain run should begin. */
async function openFirst(
  opening: Opening,
  file: string | FileText | LabError | undefined,
  parts: PageParts,
): Promise<{ plays: boolean } | undefined> {
  const { source, options, kept, fragment } = opening;
  const { page, run, opener, lessons } = parts;
  const link = source.kind === 'link' ? source.link : undefined;
  const wanted = (): Wanted => {
    if (file instanceof LabError) throw file;
    return wantedIn(options, { link, file, id: typeof file === 'string' ? options.scenario : undefined, fragment });
  };
  if (kept.kind === 'damaged') page.note = 'note.not-restored';
  if (kept.kind === 'damaged' || kept.kind === 'offer') opener.history.setAside();
  if (kept.kind === 'restore') {
    const open = async (it: KeptRun): Promise<boolean> =>
      opener.openKept(
        { ...it, playing: false },
        {},
        it.origin === undefined ? await opener.recordOf(wanted()) : undefined,
      );
    // The reader may have opened another run meanwhile.
    if ((await opener.history.restore(kept.run, open)) || run.engine !== undefined) return { plays: kept.plays };
  }
  if (source.kind === 'introduction') return undefined;
  const { step, caption } = options;
  if (source.kind === 'lesson' || source.kind === 'challenge') {
    if ((await lessons.open(source.kind, source.id, true)) !== undefined) return undefined;
    if (step !== undefined && page.guide?.kind === 'lesson' && !page.guide.visit(step - 1))
      complain(page, 'step', step);
    if (source.kind === 'challenge' && options.at !== undefined) await run.reach(options.at);
    return { plays: opening.plays && options.at === undefined };
  }
  let isPaused = false;
  const name = link === undefined ? (options.scenario ?? location.search) : LINK;
  const error = await opener.try(name, async () => {
    isPaused = (await opener.openWanted(wanted())) === 'paused';
    return 'paused';
  });
  if (error !== undefined) return undefined;
  if (caption !== undefined && run.captions.list.length < caption) complain(page, 'caption', caption);
  return { plays: opening.plays && !isPaused && !run.captions.isChosen };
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
