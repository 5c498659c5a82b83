/** Reads a run from its source: a scenario that comes with the element, a file, a link, or the content of the page. */
import { mistake, toLabError, type LabError } from '../engine/errors.ts';
import { errorText, type Language } from '../i18n/translate.ts';
import { atItsLine, inLine } from '../simulation/json-line.ts';
import { fetchScenario, get, readFileAt, type ReadScenario, type FileText } from '../simulation/scenario-files.ts';
import type { Failure } from './failure-texts.ts';
import type { BlockLines, Source } from './attributes.ts';

export interface ScenarioParts {
  /** The folder of the element's scenarios, with the query for each file, or a function that returns them by file name. */
  readonly scenarios: URL | ReadScenario;
  /** All scenarios, for bundled pages, where the folder is missing. */
  readonly bundled?: () => Promise<Readonly<Record<string, string>>>;
}

/**
 * Reads one of the element's scenarios; undefined if there is none of this name. Rejects if that cannot be determined.
 */
export async function readScenario({ scenarios, bundled }: ScenarioParts, name: string): Promise<string | undefined> {
  if (!(scenarios instanceof URL)) return scenarios(name);
  const fetched = get(new URL(name + scenarios.search, scenarios));
  if (bundled === undefined) return fetched;
  const text = await fetched.catch(() => undefined);
  if (text !== undefined) return text;
  const all = await bundled().catch(() => undefined);
  return all === undefined ? fetched : all[name];
}

/** Reads a source. Throws a `LabError`. */
export async function readSource(source: Source): Promise<{ link?: string; file?: string | FileText; id?: string }> {
  switch (source.kind) {
    case 'own':
    case 'test':
    case 'story':
    case 'challenge':
      return {};
    case 'inline':
      return { file: source.json };
    case 'link':
      return { link: source.link };
    case 'name':
      return { file: await fetchScenario(source.name), id: source.name };
    case 'url':
      return { file: await readFileAt(addressOf(source.url)) };
    default:
      return source satisfies never;
  }
}

function addressOf(text: string): URL {
  try {
    return new URL(text, document.baseURI);
  } catch {
    throw mistake('scenario-unreachable', '“{found}” is no address.', { found: text });
  }
}

/** Whether a file could not be fetched because it is on disk. */
export function needsServer(code: string, address: string): boolean {
  if (code !== 'scenario-unreachable' || !URL.canParse(address, document.baseURI)) return false;
  return location.protocol === 'file:' && new URL(address, document.baseURI).protocol === 'file:';
}

/** The error at its line of a block. Its place is a setting, such as `network.loss`, or a place in the block's JSON. */
export function inBlock(error: LabError, { lines, text }: BlockLines): LabError {
  const line = lines.get(error.path?.replace(/\[.*/, '') ?? '');
  // The line replaces a place in a list, such as `bugs[0]`.
  return line === undefined ? atItsLine(error, text) : inLine(error, line, error.message.replace(/^\S+\]: /, ''));
}

/** The reason for a failure, with similar names that exist. */
export async function failureOf(error: unknown, source: Source): Promise<Failure> {
  const lab = toLabError(error);
  const { code, message, path } = lab;
  const detail = (language: Language): string => errorText(lab, language);
  if (source.kind === 'challenge') return challengeFailure({ code, message, path, name: source.text, detail });
  const name =
    source.kind === 'name' ? source.name : source.kind === 'url' ? source.url : source.kind === 'link' ? '#r=…' : '';
  if (source.kind === 'url' && needsServer(code, name)) return { code: 'needs-server', message, name };
  if (code !== 'scenario-missing' || source.kind !== 'name') return { code, message, path, name, detail };
  const { namesLike } = await import('./similar-names.ts');
  return { code, message, path, name, detail, perhaps: await namesLike(name) };
}

function challengeFailure(failure: Failure): Failure {
  const { code, name } = failure;
  if (needsServer(code, name)) return { ...failure, code: 'needs-server' };
  if (code === 'challenge-missing' || code === 'scenario-unreachable') return { ...failure, code: 'challenge-missing' };
  return code === 'load' ? failure : { ...failure, code: 'challenge' };
}
