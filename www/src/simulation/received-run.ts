/** Reads links and files into a record, whichever release has written them. Their actions become the reader's own. No DOM. */
import { prepareFor } from '../engine/playable.ts';
import type { BranchRecord, OwnStep } from '../engine/branch-record.ts';
import type { Core } from '../engine/engine.ts';
import { LabError } from '../engine/errors.ts';
import { settingsOf } from '../engine/settings.ts';
import { fieldsOf } from '../storage/browser.ts';
import { reseeded } from './changed-origin.ts';
import { areBranches } from './kept-run.ts';
import { engineFor, startIn } from './opened-run.ts';
import type { FileOrigin, Origin } from './origin.ts';
import { checksumOf } from './run-file.ts';
import { readLink, type Link } from './run-link.ts';
import { AHEAD_MAX, type Place, type RunRecord } from './run-record.ts';
import { fetchScenario } from './scenario-files.ts';
import { isBare, isRecording, setupOf, USUAL_END } from './scenario.ts';
import { placeIn, readOptions } from './url-options.ts';

export interface Received {
  readonly record: RunRecord;
  /** What the reader should know of it. */
  readonly note?: 'note.link-damaged' | 'note.file-edited' | undefined;
}

/** What the URL or the element says beside the link or the file. */
export interface Context {
  /** It overrides the place in a link or a file. */
  readonly place?: Place | undefined;
  readonly challenge?: string | undefined;
  /** Whether a file of actions without a place opens at its end. */
  readonly opensAtEnd?: boolean;
  /** Fetches a challenge's file. Without it, a run of a challenge opens as a recording. */
  readonly fetchChallenge?: (id: string) => Promise<string>;
}

/** A scenario file as the core writes it. */
interface File {
  readonly steps?: readonly { at?: number; after?: number; do?: string | readonly string[]; say?: unknown }[];
  readonly until?: number;
}

/** A file of actions without an end lasts this many virtual ms after its last one, so that its effect shows. */
const AFTER_LAST = 1000;

/** `text` is what follows `#r=`. Throws a `LabError`. */
export async function linkedRun(core: Core, text: string, context: Context): Promise<Received> {
  const link = readLink(text);
  const { challenge: id } = context;
  // A solution from release 0.1.7 does not name its challenge, but the URL may.
  const isSolution = link.of === undefined && id !== undefined;
  const additions = isSolution ? { ...link, of: { place: 'challenge' as const, id } } : link;
  const record = await recordOf(core, core.scriptOf(link.run), additions, { ...context, opensAtEnd: isSolution });
  return { record, note: link.damaged ? 'note.link-damaged' : undefined };
}

/** What the page has saved in a file holds only while the rest of the file is unchanged. Throws a `LabError`. */
export async function savedRun(core: Core, json: string, context: Context): Promise<Received> {
  const script = core.normalised(json);
  const { page, ...rest } = fieldsOf(JSON.parse(json.trim()));
  const { opens, checksum, branches, branch } = fieldsOf(page);
  // Without actions, an end belongs to the scenario.
  if (page === undefined && 'until' in rest && !('steps' in rest))
    return { record: { origin: { kind: 'file', json }, place: context.place } };
  if (typeof opens !== 'string' || checksum !== checksumOf(rest)) {
    const record = await recordOf(core, script, readLink(''), context, page === undefined ? json : script);
    return { record, note: branches === undefined ? undefined : 'note.file-edited' };
  }
  const [query = '', additions = ''] = opens.split('#');
  const link = readLink(additions === '' ? '' : `&${additions}`);
  const place = overridden(placeIn(readOptions(query).options), context.place);
  const record = await recordOf(core, script, link, { ...context, place, opensAtEnd: false });
  if (branches === undefined) return { record, note: link.damaged ? 'note.file-edited' : undefined };
  // Without its scenario, the other branches would lack that scenario's actions.
  const hasAll =
    link.own === undefined || (record.origin.kind === 'file' && !isBare(core.normalised(record.origin.json)));
  if (!hasAll || !areBranches(branches) || branches[Number(branch)] === undefined)
    return { record, note: 'note.file-edited' };
  return { record: { ...record, branches, branch: Number(branch) } };
}

/** A moment or a slide in `place` counts for the whole place. */
function overridden(own: Place, place: Place = {}): Place {
  const given = Object.fromEntries(Object.entries(place).filter(([, value]) => value !== undefined));
  const hasOther = place.slide !== undefined || (place.at ?? own.at) !== own.at;
  return { ...(hasOther ? {} : own), ...given };
}

/** `script` is the file as the core writes it, and `json` as it was given. */
async function recordOf(core: Core, script: string, link: Link, context: Context, json = script): Promise<RunRecord> {
  const { at, within, bookmarks, form, key, hash } = link;
  const file = JSON.parse(script) as File;
  const actions = actionsIn(file);
  const isOfActions =
    isRecording(script) && (0 < actions.length || !('logs' in file) || (link.of ?? link.own) !== undefined);
  const end = file.until ?? (isOfActions ? (actions.at(-1)?.at ?? 0) + AFTER_LAST : USUAL_END);
  const opensAtEnd = context.opensAtEnd && 0 < actions.length && !file.steps?.some(({ say }) => say !== undefined);
  const place = overridden({ at: at ?? (opensAtEnd ? end : undefined), within }, context.place);
  const common = { place, bookmarks, form, key, hash };
  const belongs = await originIn(core, script, link, context);
  if (!isOfActions) {
    const isSame = belongs !== undefined && core.normalised(belongs.json) === script;
    return { ...common, origin: isSame ? belongs : { kind: 'file', json } };
  }

  const scripted = belongs && scriptedIn(link, belongs, actions.length);
  const steps = actions.filter(({ position }) => !scripted?.has(position));
  // The time line shows the whole run, unless that takes long.
  const isSeen = place.at !== undefined && end - place.at <= AHEAD_MAX;
  const counts = hash?.tick === end ? { events: hash.events, actions: actions.length } : {};
  const branch: BranchRecord = { steps, until: end, seen: isSeen ? { tick: end, ...counts } : undefined };
  const origin = scripted ? belongs : bareOrigin(core, setupOf(script), link);
  // An untouched scenario has its own end.
  const isPlayed = scripted !== undefined && steps.length === 0;
  return { ...common, origin, branches: isPlayed || (steps.length === 0 && file.until === undefined) ? [] : [branch] };
}

function actionsIn({ steps = [] }: File): readonly OwnStep[] {
  const lines = steps.flatMap(({ at = 0, after, do: text = [] }) => [text].flat().map((line) => ({ at, after, line })));
  return lines.map((line, position) => ({ ...line, position }));
}

/** The positions of the scenario's actions; undefined if they are not known. Those of a challenge come first. */
function scriptedIn({ own }: Link, origin: FileOrigin, count: number): ReadonlySet<number> | undefined {
  const first = origin.place === 'challenge' ? actionsIn(JSON.parse(origin.json) as File).length : undefined;
  const ofChallenge = first === undefined || count < first ? undefined : [first, count - first];
  const turns = own?.reduce((sum, turn) => sum + turn, 0) === count ? own : ofChallenge;
  if (turns === undefined) return undefined;
  const isOwn = turns.flatMap((turn, i) => Array<boolean>(turn).fill(i % 2 === 1));
  return new Set([...isOwn.keys()].filter((position) => !isOwn[position]));
}

/** The scenario or challenge that a run belongs to; undefined if that is not here, or begins differently. */
async function originIn(
  core: Core,
  script: string,
  { of, script: own }: Link,
  context: Context,
): Promise<FileOrigin | undefined> {
  const setup = setupOf(script);
  const fits = (origin: FileOrigin): boolean => setupOf(core.normalised(origin.json)) === setup;
  try {
    if (own !== undefined) return [{ kind: 'file', json: core.scriptOf(own) } as const].find(fits);
    if (of?.place === 'challenge' && context.fetchChallenge) {
      const text = await context.fetchChallenge(of.id);
      await prepareFor(text);
      const challenge = core.challenge(text);
      const json = challenge.view().scenario;
      challenge.free();
      return [{ kind: 'file', json, id: of.id, place: of.place } as const].find(fits);
    }
    if (of?.place !== 'scenario') return undefined;
    const origin: FileOrigin = { kind: 'file', json: await fetchScenario(of.id), id: of.id, place: of.place };
    await prepareFor(origin.json);
    if (fits(origin)) return origin;
    const { seed, revision } = startIn(core, { kind: 'file', json: setup });
    return [reseeded(core, origin, seed, revision)].find(fits);
  } catch (error) {
    if (error instanceof LabError) return undefined;
    throw error;
  }
}

/** The origin of a run without a scenario: its options, if they give the same setup. */
export function bareOrigin(core: Core, setup: string, { of }: Pick<Link, 'of'> = {}): Origin {
  if (of?.place === 'challenge') return { kind: 'file', json: setup, id: of.id, place: of.place };
  if (of?.place === 'lesson') return { kind: 'file', json: setup, lesson: { id: of.id, step: of.step ?? 1 } };
  const start = startIn(core, { kind: 'file', json: setup });
  const { members, ...others } = settingsOf(setup);
  const settings = members === undefined || members === start.servers ? others : { members, ...others };
  const origin = { kind: 'options', ...start, settings } as const;
  // Without `members`, all servers are members.
  const whole = (json: string): string => JSON.stringify({ members: start.servers, ...JSON.parse(json) });
  try {
    const engine = engineFor(core, origin);
    const isSame = whole(setupOf(engine.export())) === whole(setup);
    engine.free();
    if (isSame) return origin;
  } catch (error) {
    // A file may have more servers than a URL.
    if (!(error instanceof LabError)) throw error;
  }
  return { kind: 'file', json: setup };
}
