/** Makes a record of the run that a URL or an element asks for. No DOM. */
import { loadAnswers } from '../engine/answers.ts';
import { prepareFor } from '../engine/playable.ts';
import { mistake, once } from '../engine/errors.ts';
import { bugsOf, settingsOf, trimmed, type Settings } from '../engine/settings.ts';
import { FIRST_FORM } from '../run/command.ts';
import { reconfigured, reseeded } from './changed-origin.ts';
import type { FileOrigin, Origin } from './origin.ts';
import type { Context, Received } from './received-run.ts';
import { readFragment } from './run-link.ts';
import { playedRecording } from './scenario.ts';
import type { SimulatedRun } from './simulated-run.ts';
import { placeIn, type PageOptions } from './url-options.ts';
import type { FileText } from './scenario-files.ts';

export interface Wanted extends Context, Partial<Pick<PageOptions, 'seed' | 'revision' | 'settings' | 'test'>> {
  /** The text after `#r=`. */
  readonly link?: string | undefined;
  /** A scenario file, and its name in the page's collection. */
  readonly file?: string | FileText | undefined;
  readonly id?: string | undefined;
  /** The text of a story, which has its own settings. */
  readonly story?: string | undefined;
  /** The size of a run without a link or a file. */
  readonly servers: number;
  readonly clients: number;
  /** The fragment of a URL that names its run. */
  readonly fragment?: string | undefined;
  /** The key that the servers show; it overrides that of a link or a file. */
  readonly key?: string | undefined;
}

/** What a URL with these options asks for. A link has its own setup. */
export function wantedIn(options: PageOptions, source: Pick<Wanted, 'link' | 'file' | 'id' | 'fragment'>): Wanted {
  // Beside a bug, `at` is the moment of those two runs.
  const hasMoment = options.beside === undefined && !/&(amp;)?at=/.test(source.link ?? '');
  return { ...options, ...source, place: placeIn({ ...options, at: hasMoment ? options.at : undefined }) };
}

/** Links and the reader's files need code that the first load does without. */
export const fetchReader = once(() => import('./received-run.ts'));
const fetchTestRun = once(() => import('./test-run.ts'));

/** The seed of the lab's tests, unless a URL or a tag names another. */
export const TEST_SEED = '1';

/** Throws a `LabError`. */
export async function wantedRun(run: SimulatedRun, wanted: Wanted): Promise<Received> {
  const { record, note } = await readSource(run, wanted);
  const { key = record.key } = wanted;
  const form = key === undefined || key === record.key ? record.form : { ...FIRST_FORM, ...record.form, key };
  return { record: { ...record, key, form }, note };
}

async function readSource(run: SimulatedRun, wanted: Wanted): Promise<Received> {
  const { open } = run;
  const { link, story, id, servers, clients, seed, revision, settings = {}, place } = wanted;
  if (story !== undefined && open.core.hasLogs(story)) await loadAnswers();
  const file = story === undefined ? wanted.file : open.core.storyFile(story);
  const given = link === undefined ? file : `#r=${link}`;
  const named = (origin: Origin): Received => {
    const { within, bookmarks, form, key, hash } = readFragment(wanted.fragment ?? '');
    return { record: { origin, place: { within, ...place }, bookmarks, form, key, hash } };
  };
  if (given === undefined && wanted.test !== undefined) {
    const { testRecord } = await fetchTestRun();
    const own = await testRecord({ test: wanted.test, seed: seed ?? TEST_SEED, bugs: bugsOf(settings) });
    const { record } = named(own.origin);
    return { record: { ...record, ...own, place: { ...record.place, at: place?.at ?? own.place?.at } } };
  }
  if (given === undefined)
    return named({ kind: 'options', servers, clients, ...open.seeded(seed, revision), settings: trimmed(settings) });
  // A link may be followed by the full stop of a sentence, even in a URL.
  const { kind, text } =
    link === undefined && typeof given === 'string'
      ? { kind: 'scenario', text: given }
      : open.core.recognize(typeof given === 'string' ? given : given.text);
  if (kind === 'link') return (await fetchReader()).linkedRun(open.core, text, wanted);
  if (kind === 'story') return readSource(run, { ...wanted, file: undefined, story: text });
  if (kind !== 'scenario')
    throw mistake('file-history', 'This is no scenario. Drop it on the page of KVRaft Lab to see it.');

  await prepareFor(text);
  const origin: FileOrigin = { kind: 'file', json: text, id, place: 'scenario' };
  const isVaried = seed !== undefined || revision !== undefined || 0 < Object.keys(settings).length;
  if (isVaried) return named(varied(run, origin, wanted, settings));
  return id === undefined ? (await fetchReader()).savedRun(open.core, text, wanted) : named(origin);
}

function varied({ open, t }: SimulatedRun, origin: FileOrigin, { seed, revision }: Wanted, settings: Settings): Origin {
  if (seed !== undefined) open.seeded(seed, revision);
  const seeded = reseeded(open.core, origin, seed, revision);
  if (Object.keys(settings).length === 0) return seeded;
  const all = { ...settingsOf(seeded.json), ...settings };
  return reconfigured(seeded, all, t('scenario.changed'), playedRecording(open.core, seeded.json));
}
