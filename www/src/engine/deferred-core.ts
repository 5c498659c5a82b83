/**
 * Starts the page on the first core, and later replaces it by the whole one. The first core has only the code for a
 * run that nobody has touched, and traps anywhere else; scripts/build/first-core.mjs makes it. Such a run depends only on its
 * options and its time, so the whole core repeats it exactly. Without `startSmall` the core is whole from the start.
 */
import type * as Bindings from '../../../wasm/pkg/page/kvraft_wasm.js';
import { LabError } from './errors.ts';

type Glue = Pick<typeof Bindings, 'default' | 'initSync'>;
type Session = Bindings.Session;

interface EarlyRun {
  readonly begin: () => Session;
  session: Session;
  tick: number;
}

let addresses: { readonly first: string; readonly whole: string } | undefined;
/** Defined while the first core is in use. */
let early: { readonly glue: Glue; readonly exports: object; readonly whole: string; readonly runs: Set<EarlyRun> } | undefined;
let fetching: Promise<void> | undefined;

/** Call it before the core is loaded. */
export function startSmall(first: string, whole: string): void {
  addresses = { first, whole };
}

export async function startCore(glue: Glue): Promise<void> {
  const exports = await glue.default(addresses && { module_or_path: addresses.first });
  early = addresses && { glue, exports, whole: addresses.whole, runs: new Set() };
}

/** Begins a session that continues on the whole core when that arrives, or when a call needs it. */
export function movable(begin: () => Session): Session {
  const run: EarlyRun = { begin, session: onEitherCore(begin), tick: 0 };
  if (early === undefined) return run.session;
  early.runs.add(run);
  // Once the core is whole, each method is bound only once, because frames call them all the time.
  const bound = new Map<string | symbol, unknown>();
  const memberOf = (name: string | symbol): unknown => {
    const member: unknown = Reflect.get(run.session, name);
    if (typeof member !== 'function') return member;
    if (early === undefined) bound.set(name, member.bind(run.session));
    return (...given: unknown[]) => call(run, String(name), () => member.apply(run.session, given));
  };
  return new Proxy(run.session, { get: (_, name) => bound.get(name) ?? memberOf(name) });
}

function call(run: EarlyRun, name: string, method: () => unknown): unknown {
  if (early === undefined) return method();
  if (name === 'free') {
    early.runs.delete(run);
    return discard(run.session);
  }
  // Do not wait for the trap: if the network is gone, the run can then still go on.
  if (!(`session_${name}` in early.exports)) ensureCoreCompleteSync();
  const result = onEitherCore(method);
  run.tick = run.session.now();
  return result;
}

/** Makes a call, and repeats it on the whole core if the first core lacks its code. */
export function onEitherCore<T>(attempt: () => T): T {
  if (early === undefined) return attempt();
  try {
    return attempt();
  } catch {
    ensureCoreCompleteSync();
    return attempt();
  }
}

/** Resolves when the whole core is in use. Rejects with code `load`; a later attempt may succeed. */
export async function wholeCore(): Promise<void> {
  if (early === undefined) return;
  fetching ??= compile(early.whole)
    .then(moveTo, absent)
    .finally(() => (fetching = undefined));
  await fetching;
}

/** The same at once, because a call cannot wait. Throws with code `load`. */
export function ensureCoreCompleteSync(): void {
  if (early !== undefined) moveTo(compileSync(early.whole));
}

export function isCoreWhole(): boolean {
  return early === undefined;
}

async function compile(address: string): Promise<WebAssembly.Module> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return WebAssembly.compile(await response.arrayBuffer());
}

function compileSync(address: string): WebAssembly.Module {
  try {
    const request = new XMLHttpRequest();
    request.open('GET', address, false);
    request.overrideMimeType('text/plain; charset=x-user-defined'); // one character per byte
    request.send();
    if (request.status !== 200) throw new Error(`status ${request.status}`);
    const text = request.responseText;
    return new WebAssembly.Module(new Uint8Array(text.length).map((_, at) => text.charCodeAt(at)));
  } catch (error) {
    return absent(error);
  }
}

function moveTo(module: WebAssembly.Module): void {
  if (early === undefined) return;
  const { glue, runs } = early;
  early = undefined;
  for (const { session } of runs) discard(session);
  glue.initSync({ module });
  for (const run of runs) {
    run.session = run.begin();
    run.session.advance(run.tick, Infinity);
  }
}

/** Frees a session of the first core, so that the garbage collector does not free its address in the whole core. */
function discard(session: Session): void {
  try {
    session.free();
  } catch {
    // The first core lacks that code. Its memory is dropped as a whole.
  }
}

function absent(error: unknown): never {
  const detail = error instanceof Error ? error.message : String(error);
  throw new LabError({ code: 'load' }, `The rest of the core could not be fetched: ${detail}`);
}
