/** Reads a run that a release up to 0.1.7 has kept in the browser into a record. Fetched for such a run. No DOM. */
import { prepareFor } from '../engine/playable.ts';
import type { BranchView, Core, Engine } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import { inTasks, type Portions } from '../engine/portions.ts';
import type { Settings, StartOptions } from '../engine/settings.ts';
import { fieldsIn, fieldsOf, inTab, type Fields } from '../storage/browser.ts';
import { Keeper } from '../storage/keeper.ts';
import type { Bookmark } from './bookmarks.ts';
import type { EarlierRun } from './kept-run.ts';
import { startIn } from './opened-run.ts';
import { guideOf, type Origin } from './origin.ts';
import { linkedRun, savedRun } from './received-run.ts';
import { reaches, replay } from './replay.ts';
import { momentOf, type RunRecord } from './run-record.ts';
import { withSeed } from './scenario.ts';

/** A line of the reader, with the branch, the tick and the numbers of events and actions at which it was run. */
interface PlacedLine {
  readonly line: string;
  readonly branch: number;
  readonly tick: number;
  readonly events: number;
  readonly actions: number;
  /** How far the branch had been simulated, if the line began another branch. */
  readonly seen?: BranchView;
}

/**
 * Such a run has its lines in the order in which they were typed, so it is simulated once. If that gives another run,
 * only the branch of its link comes back. `wanted` is the run of the URL or the element, for a run without an origin.
 * Throws a `LabError`.
 */
export async function earlierRecord(core: Core, kept: EarlierRun, wanted?: RunRecord): Promise<RunRecord> {
  const { moment, key, isPresented, follow } = kept;
  const base = kept.origin === undefined ? wanted : { origin: originOf(kept.origin, kept) };
  if (base?.origin.kind === 'file') await prepareFor(base.origin.json);
  const common = { key, form: key === undefined ? undefined : { client: 1, key, value: 'hello' } };
  const bookmarks = base && bookmarksOf(core, base.origin);
  for (const beginning of base === undefined ? [] : await beginningsOf(core, base, moment.link)) {
    const record = await inTasks(repeat(core, beginning, moment), (portion) => portion());
    if (record !== undefined)
      return { ...record, ...common, bookmarks, place: { ...record.place, isPresented, follow } };
  }
  const { place, id } = (base && guideOf(base.origin)) ?? {};
  const { record } = await linkedRun(core, moment.link, { place: { at: moment.tick, follow }, challenge: place && id });
  const { link: _link, record: _record, ...hash } = moment;
  return { ...record, ...common, bookmarks, hash };
}

function originOf(origin: Origin, { start, settings }: EarlierRun): Origin {
  if (origin.kind === 'options')
    return { kind: origin.kind, ...(start as unknown as StartOptions), settings: settings as Settings };
  const { link: _, ...others } = origin as Origin & { link?: string };
  return others;
}

/**
 * The ways in which the run may have begun, the best first. A recording was played as a scenario. Its actions became
 * lines of the reader only in the page, and only at an action before its end.
 */
async function beginningsOf(core: Core, base: RunRecord, link: string): Promise<readonly RunRecord[]> {
  const { origin } = base;
  const revision = unlessInvalid(() => ({ ofLink: core.revisionOf(link) }));
  const planned = base.branches?.map(({ steps }) => ({ steps }));
  if (origin.kind === 'options' && planned === undefined)
    return [{ origin: revision ? { ...origin, revision: revision.ofLink } : origin }];
  if (origin.kind === 'options' || planned?.length) {
    const engine = await inTasks(replay(core, base), (portion) => portion());
    const json = engine?.export() ?? '';
    engine?.free();
    return [{ origin, branches: planned }, { origin }, { origin: { kind: 'file', json } }];
  }
  const isOwn = origin.id === undefined && !origin.isDraft;
  const saved = isOwn ? (await savedRun(core, origin.json, {})).record : undefined;
  if (saved?.branches?.length) return beginningsOf(core, saved, link);
  // Today's file of that name may have another revision.
  const { seed, revision: today } = startIn(core, origin);
  if ((revision?.ofLink ?? today) === today) return [{ origin }];
  return [{ origin: { ...origin, json: withSeed(origin.json, seed, revision?.ofLink), revised: true } }];
}

/** Undefined if the lines give another run after this beginning. */
function* repeat(core: Core, beginning: RunRecord, moment: EarlierRun['moment']): Portions<RunRecord> {
  let engine: Engine | undefined;
  try {
    engine = yield* replay(core, beginning);
    if (engine === undefined) return undefined;
    const { record } = moment;
    if (record !== undefined) yield* runLines(engine, record);
    const hashes = engine.branches().map(({ hash }) => hash);
    if (record !== undefined && hashes.join() !== record.branches.map(({ hash }) => hash).join()) return undefined;
    // The way to the moment completes its tick, within which the branch may end.
    const seen = record && engine.records();
    if (!(yield* reaches(engine, moment))) return undefined;
    return {
      origin: beginning.origin,
      branches: seen ?? engine.records(),
      branch: engine.branch(),
      place: momentOf(engine),
    };
  } catch (error) {
    if (error instanceof LabError) return undefined;
    throw error;
  } finally {
    engine?.free();
  }
}

function* runLines(
  engine: Engine,
  { lines, branches, current }: NonNullable<EarlierRun['moment']['record']>,
): Portions {
  const toEnd = ({ end: tick, events, actions }: BranchView): Portions => engine.toPlace({ tick, events, actions });
  for (const [i, { line, branch, seen, ...spot }] of (lines as unknown as readonly PlacedLine[]).entries()) {
    engine.switchTo(branch);
    if (seen !== undefined) yield* toEnd(seen);
    yield* engine.toPlace(spot);
    engine.run(line);
    // Many short ways between lines add up.
    if (i % 256 === 255) yield;
  }
  const repeated = engine.branches();
  for (const branch of branches) {
    const { id, name = '', end, events } = branch;
    engine.nameBranch(id, name);
    if (repeated[id]?.end === end && repeated[id].events === events) continue;
    engine.switchTo(id);
    yield* toEnd(branch);
  }
  engine.switchTo(current);
}

function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof LabError) return undefined;
    throw error;
  }
}

/** The fields of a scenario file that a release may change, because the run stays the same. */
const WORDS = ['title', 'caption', 'say', 'show', 'revision'];

/** Bookmarks had keys of their own, with the beginning of their run. Release 0.1.5 had one such key. */
function bookmarksOf(core: Core, origin: Origin): readonly Bookmark[] {
  const start = { ...unlessInvalid(() => startIn(core, origin)), revision: undefined };
  const wanted = unworded(JSON.stringify([start, origin.kind === 'file' ? origin.json : (origin.settings ?? {})]));
  const all = [
    ...new Keeper('bookmarks-of', (fields: Fields) => fields, inTab).all(),
    fieldsIn(inTab.read('bookmarks')),
  ];
  const { list } = all.find(({ run }) => typeof run === 'string' && unworded(run) === wanted) ?? {};
  return Array.isArray(list) ? list.filter(isBookmark) : [];
}

function unworded(run: string): string {
  const isOfRun = (key: string, value: unknown): unknown => (WORDS.includes(key) ? undefined : value);
  try {
    const [start, file] = JSON.parse(run) as readonly unknown[];
    return typeof file === 'string' ? JSON.stringify([start, JSON.parse(file, isOfRun)]) : run;
  } catch {
    return run;
  }
}

function isBookmark(value: unknown): value is Bookmark {
  const { tick, name } = fieldsOf(value);
  return Number.isSafeInteger(tick) && 0 <= Number(tick) && typeof name === 'string';
}
