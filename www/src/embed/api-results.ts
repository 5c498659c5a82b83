/** Computes the results of a figure's methods from its run. */
import type { TimeCursor, EngineReader, TraceFormat } from '../engine/engine.ts';
import { LabError, mistake } from '../engine/errors.ts';
import { leaderOf } from '../engine/frame.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';
import type { KvraftOutcome, KvraftResult, KvraftState, KvraftVerdict, KvraftViolation } from './api.ts';
import { runLine } from '../player/console.ts';

/** After this many virtual ms without a reply, none is expected. */
const UNANSWERED = 600_000;
/** Real ms of simulation without a pause for the page. */
const PORTION = 8;

export function stateOf({ engine, view, start, story, playback }: SimulatedRun): KvraftState | undefined {
  if (engine === undefined) return undefined;
  return Object.freeze<KvraftState>({
    time: view.now,
    end: engine.end(),
    playing: playback.playing,
    seed: start.seed,
    revision: start.revision,
    scenario: story?.id ?? '',
    leader: leaderOf(view)?.id,
    term: Math.max(0, ...view.servers.map(({ term }) => term)),
    servers: frozen(
      view.servers.map(({ id, role, status, term, lastIndex, commitIndex, lastApplied }) => ({
        id,
        role,
        status,
        term,
        lastIndex,
        commitIndex,
        lastApplied,
      })),
    ),
    clients: frozen(view.clients.map(({ id, waiting }) => ({ id, waiting }))),
    messages: view.messages.length,
    events: view.eventCount,
    violations: view.violations,
    hash: engine.hash(),
  });
}

export function verdictOf(engine: EngineReader, isStory: boolean): KvraftVerdict {
  const judges = engine.judges().map(({ id, checks, violations }) => ({ judge: id, checks, violations }));
  const expectations = isStory ? engine.expectations() : [];
  const verdicts = expectations.map(({ verdict }) => ({ verdict: verdict as 'open' | 'met' | 'failed' }));
  return Object.freeze<KvraftVerdict>({
    ok: judges.every(({ violations }) => violations === 0) && verdicts.every(({ verdict }) => verdict !== 'failed'),
    judges: frozen(judges),
    violations: frozen(engine.violations().map(violationOf)),
    expectations: frozen(verdicts),
  });
}

export function violationOf({ judge, tick, text, code, facts }: ReturnType<TimeCursor['violations']>[number]): KvraftViolation {
  return Object.freeze({ judge, time: tick, text, code, facts: Object.freeze({ ...facts }) });
}

/** Runs a command, as if typed. Throws its error. */
export function outcomeOf(run: SimulatedRun, line: string): KvraftOutcome {
  const said = runLine(run, line);
  if (said instanceof LabError) throw said;
  if (said === undefined || said instanceof Promise) return { kind: 'done', line: line.trim() };
  return said.kind === 'done' ? said : { kind: 'submitted', client: said.client, number: said.number };
}

/**
 * Passes a command to a client and waits for the reply. If time is paused, simulates until the reply. Rejects if the
 * text is not a command, or if no reply can come.
 */
export async function answerTo(run: SimulatedRun, command: string): Promise<KvraftResult> {
  if (!/^\s*(c\d+\s+)?(put|append|get|delete|cas)\b/i.test(command)) {
    throw mistake('not-a-command', '“{found}” is no command such as put x 1.', { found: command });
  }
  const outcome = outcomeOf(run, command);
  if (outcome.kind !== 'submitted') throw mistake('not-a-command', '“{found}” asks nobody.', { found: command });
  const { client, number } = outcome;
  const asked = run.engine;
  const call = run.view.now;
  let attempts = 1;
  for (;;) {
    const { engine } = run;
    if (engine === undefined || engine !== asked || engine.now() < call) throw abandoned();
    const facts = engine.client(client, 0);
    if (facts.number === number && facts.request !== undefined) attempts = Math.max(attempts, facts.attempts);
    const found = engine.operation(client, number);
    if (found !== undefined && found.outcome !== 'pending') {
      const took = (found.returned ?? found.call) - found.call;
      const known = found.outcome === 'done';
      return Object.freeze({ client, number, result: engine.result(client, number) ?? found.result, known, took, attempts });
    }
    // A long run forgets its oldest calls.
    if (found === undefined && number < facts.number) throw abandoned();
    if (UNANSWERED < engine.now() - call) {
      throw mistake('unanswered', 'Nobody has answered in {ms} virtual ms.', { ms: String(UNANSWERED) });
    }
    if (run.playback.playing) await pause(2 * PORTION);
    else {
      run.travel.moved((moving) => passUntilAnswered(moving, client, number));
      await pause(0);
    }
  }
}

function abandoned(): LabError {
  return mistake('abandoned', 'Another run has begun, or time was turned back, before the answer.');
}

/** Simulates for a short time, or until the reply. */
function passUntilAnswered(engine: TimeCursor, client: number, number: number): void {
  const patience = performance.now() + PORTION;
  while (performance.now() < patience && engine.step()) {
    const node = engine.view().clients[client - 1];
    if (node === undefined || number < node.number || (node.number === number && !node.waiting)) return;
  }
}

/** Exports a run for other tools, in portions so that the page stays responsive. */
export async function traceOf(engine: EngineReader, format: TraceFormat): Promise<string> {
  const parts: string[] = [];
  for (const part of engine.trace(format)) {
    parts.push(part);
    await pause(0);
  }
  return parts.join('');
}

function frozen<T extends object>(list: readonly T[]): readonly T[] {
  return Object.freeze(list.map((each) => Object.freeze(each)));
}

function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}
