/** The runs of this tab: one for each `screen` of its history. They outlast a reload and an update, and end with the tab. */
import { hasKeptWork, parseKeptRun, type KeptRun } from '../simulation/kept-run.ts';
import { fieldsIn, fieldsOf, inBrowser, inTab } from '../storage/browser.ts';
import { forgetKind, Keeper, OpenPiece } from '../storage/keeper.ts';

const keeper = new Keeper('tab-run', parseKeptRun, inTab);
/** Above this number, runs without actions are deleted. Browsers keep about as many entries of history. */
const SCREENS_MAX = 50;
/** The start of the keys that lead from a visited URL to its screens. */
const VISIT = 'tab-visit';
/** Up to release 0.1.5, all tabs shared one key for the last run, and each tab had one for its other runs. */
const OLD_LAST = 'run';
const OLD_OTHERS = 'left';
/** Up to release 0.1.7, bookmarks were kept apart from their runs. */
const OLD_BOOKMARKS = 'bookmarks-of';

/** What this page has kept or read. After `forgetRuns`, Back still finds these. */
const known = new Map<number, KeptRun>();
let isForgotten = false;

/** The screen whose run was kept last. */
export const lastScreen = (): number | undefined => Number(keeper.openId) || undefined;

export function runOf(screen: number | undefined): KeptRun | undefined {
  if (screen === undefined) return undefined;
  const run = known.get(screen) ?? keeper.get(String(screen));
  if (run !== undefined) known.set(screen, run);
  return run;
}

/** Returns the stored run, which says whether the browser has refused it; nothing after `forgetRuns`. */
export function keepRun(screen: number, run: KeptRun): OpenPiece<KeptRun> | undefined {
  known.set(screen, run);
  if (isForgotten) return undefined;
  if (!keeper.ids().includes(String(screen))) makeRoom();
  const piece = new OpenPiece(keeper, String(screen));
  piece.write(run);
  return piece;
}

function makeRoom(): void {
  if (keeper.ids().length < SCREENS_MAX) return;
  for (const kept of keeper.all().slice(SCREENS_MAX - 1)) if (!hasKeptWork(kept)) keeper.delete(kept.id);
}

export function deleteRun(screen: number): void {
  known.delete(screen);
  keeper.delete(String(screen));
}

/** A later visit of this URL offers the run of `screen`, and no longer that of `replaced`. */
export function noteVisit(url: string, screen: number, replaced: number | undefined): void {
  writeVisit(url, [...screensOfVisit(url).filter((each) => each !== replaced && each !== screen), screen]);
}

function writeVisit(url: string, screens: readonly number[]): void {
  if (!isForgotten) inTab.write(`${VISIT}.${url}`, JSON.stringify(screens));
}

const notedAt = (url: string): readonly number[] => Object.values(fieldsIn(inTab.read(`${VISIT}.${url}`))).map(Number);

/** Without those that the reader has started again since. */
export function screensOfVisit(url: string): readonly number[] {
  return notedAt(url).filter((screen) => [runOf(screen)].some((kept) => kept && hasKeptWork(kept)));
}

/** No later visit offers the run of this screen. */
export function forgetVisits(screen: number): void {
  for (const url of inTab.keysAfter(`${VISIT}.`))
    writeVisit(
      url,
      notedAt(url).filter((each) => each !== screen),
    );
}

/** The run of a screen when the page is loaded at this query and fragment; `damaged` if what is stored is no run. */
export function runAtStart(screen: number, address: string): KeptRun | 'damaged' | undefined {
  takeOverOthers();
  if (keeper.ids().includes(String(screen))) return runOf(screen) ?? 'damaged';
  const text = inBrowser.read(OLD_LAST);
  if (text === undefined) return undefined;
  const fields = fieldsIn(text);
  const old = parseKeptRun(fields);
  if (old === undefined) return 'damaged';
  // It may be the run of another tab.
  if (fields['address'] !== address) return undefined;
  if (keeper.put(String(screen), old)) inBrowser.remove(OLD_LAST);
  return old;
}

function takeOverOthers(): void {
  const pairs = Object.values(fieldsIn(inTab.read(OLD_OTHERS)));
  const areKept = pairs.map((pair) => {
    const { 0: screen, 1: fields } = fieldsOf(pair);
    const run = parseKeptRun(fieldsOf(fields));
    return run === undefined || keeper.put(String(screen), run);
  });
  if (!areKept.includes(false)) inTab.remove(OLD_OTHERS);
}

/** Deletes all runs, and stores no other until a reload. */
export function forgetRuns(): void {
  isForgotten = true;
  forgetKind(keeper.kind);
  forgetKind(VISIT);
  forgetKind(OLD_BOOKMARKS);
  inBrowser.remove(OLD_LAST);
  for (const key of [OLD_OTHERS, 'bookmarks']) inTab.remove(key);
}
