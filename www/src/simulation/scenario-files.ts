/** Fetches the scenarios that come with the page: a list, and one file for each. */
import { prepareFor } from '../engine/playable.ts';
import { LabError, mistake } from '../engine/errors.ts';
import { parseName } from './url-options.ts';
import { validText } from '../engine/file-text.ts';

export interface GalleryEntry {
  readonly id: string;
  readonly group: string;
  readonly title: Readonly<Record<string, string>>;
}

/** A summary of a scenario's run; see scripts/plugins/strips.mjs. */
export interface Strip {
  /** The first caption, which begins with the scenario's question. */
  readonly opening: Readonly<Record<string, string>>;
  /** For each server, segments [columns, term, state]: 0 down, 1 follower, 2 candidate, 3 leader, 4 paused. */
  readonly lanes: readonly (readonly (readonly [number, number, number])[])[];
  /** The time of the first violation, as a fraction of the run. */
  readonly broken: number | null;
}

/** Reads a file from the scenarios' folder; undefined if it does not exist. Rejects if that cannot be determined. */
export type ReadScenario = (name: string) => Promise<string | undefined>;

const FOLDER = 'scenarios/';

let readFile: ReadScenario = (name) => get(new URL(FOLDER + name, document.baseURI));

/** Sets another source than the folder beside the page. */
export function readScenariosFrom(read: ReadScenario): void {
  readFile = read;
}

/** A scenario's file. Throws a `LabError` if it does not exist or cannot be fetched. */
export async function fetchScenario(id: string): Promise<string> {
  const answer = parseName(id) === undefined ? undefined : await readFile(`${id}.json`);
  if (answer === undefined) {
    throw mistake('scenario-missing', 'There is no scenario “{id}” here.', { id });
  }
  await prepareFor(answer);
  return answer;
}

/** The list of scenarios; empty if it does not exist. */
export function fetchGallery(): Promise<readonly GalleryEntry[]> {
  return fetchScenarioList('index.json', isEntry);
}

/** The summaries of all scenarios, by id; empty if they cannot be fetched. */
export async function fetchStrips(): Promise<ReadonlyMap<string, Strip>> {
  try {
    const found: unknown = JSON.parse((await readFile('strips.json')) ?? '{}');
    return new Map(Object.entries(found as Readonly<Record<string, Strip>>));
  } catch {
    return new Map();
  }
}

/** A list in the scenarios' folder, without invalid entries; empty if it does not exist. */
export async function fetchScenarioList<T>(
  name: string,
  isOne: (value: unknown) => value is T,
): Promise<readonly T[]> {
  try {
    const list: unknown = JSON.parse((await readFile(name)) ?? '[]');
    return Array.isArray(list) ? list.filter(isOne) : [];
  } catch {
    return [];
  }
}

/** The text of a teacher's file, whose kind is not known yet. */
export interface FileText {
  readonly text: string;
}

/** Fetches a file from any address. Throws a `LabError` if it does not exist, cannot be fetched or is no text. */
export async function readFileAt(url: URL): Promise<FileText> {
  const answer = await reach(url);
  if (answer === undefined) throw mistake('scenario-unreachable', 'There is no file at {url}.', { url: url.href });
  return { text: await validText(await answer.blob()) };
}

/** Fetches a text; undefined if it does not exist. */
export async function get(url: URL): Promise<string | undefined> {
  return (await reach(url))?.text();
}

async function reach(url: URL): Promise<Response | undefined> {
  let answer: Response;
  try {
    answer = await fetch(url);
  } catch (error) {
    if (url.origin !== location.origin && url.protocol.startsWith('http')) {
      const sentence = '{address} could not be fetched. Another site must send it with {header}.';
      throw mistake('scenario-unreachable', sentence, { address: url.href, header: 'Access-Control-Allow-Origin' });
    }
    const reason = error instanceof Error ? error.message : String(error);
    throw new LabError({ code: 'scenario-unreachable' }, `The scenario could not be fetched: ${reason}.`);
  }
  // Servers of single-page apps return the page itself for unknown files.
  const isPage = answer.headers.get('content-type')?.startsWith('text/html') === true;
  return answer.ok && !isPage ? answer : undefined;
}

function isEntry(value: unknown): value is GalleryEntry {
  if (typeof value !== 'object' || value === null) return false;
  const { id, group, title } = value as Readonly<Record<string, unknown>>;
  return (
    typeof id === 'string' &&
    typeof group === 'string' &&
    typeof title === 'object' &&
    title !== null
  );
}
