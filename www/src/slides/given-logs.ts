/** The look of logs that a scenario begins with: terms in the cells, and marks where Raft cannot produce them. */
import { loadedAnswers } from '../engine/answers.ts';
import { mayLackTerms } from '../engine/playable.ts';
import type { ViolationView } from '../engine/engine.ts';
import { sayIn } from '../narration/figure-texts.ts';
import { promiseName } from '../narration/violation-text.ts';
import type { KvraftLogs, LogMark } from '../panels/logs.ts';
import type { SimulatedRun } from '../simulation/simulated-run.ts';

/** The violations of the state at the start. */
export function givenViolations({ story, engine }: SimulatedRun): readonly ViolationView[] {
  return story?.logs && engine ? engine.violations().filter(({ tick }) => tick === 0) : [];
}

let latest: { readonly file: string; readonly servers: readonly number[] } | undefined;

/** The servers of given logs for which no term is given. Their default terms become facts when time moves. */
export function withoutTerms({ origin, story, view }: SimulatedRun): readonly number[] {
  if (origin.kind !== 'file' || story?.logs === undefined || 0 < view.now) return [];
  // The captions of our own scenarios may speak of the default terms.
  if (origin.id !== undefined) return [];
  if (latest?.file !== origin.json) {
    latest = { file: origin.json, servers: termless(origin.json, view.servers.length) };
  }
  return latest.servers;
}

function termless(file: string, count: number): number[] {
  if (mayLackTerms(file)) {
    return (
      loadedAnswers()
        ?.read(file)
        .servers.flatMap(({ term }, i) => (term === undefined ? i + 1 : [])) ?? []
    );
  }
  // An object without a leader needs no module.
  const { logs = {} }: { logs?: Record<string, { term?: number }> } = JSON.parse(file.trim());
  const given = Object.keys(logs).filter((name) => logs[name]?.term !== undefined);
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  return ids.filter((id) => !given.some((name) => name.replace(/^s/i, '') === `${id}`));
}

/** The marks last until time moves. */
export function givenLogs(run: SimulatedRun, hidesViolations = false): Pick<KvraftLogs, 'marks' | 'notes' | 'label'> {
  const [{ story, view, t }, marks, notes] = [run, [] as LogMark[], new Map<number, string>()];
  const marked = hidesViolations || 0 < view.now ? [] : givenViolations(run);
  for (const { judge, code, index, term, servers = [] } of marked) {
    // These two rules are about an entry and the one before it.
    const before = code === 'terms-decrease' || judge === 'log-matching' ? 1 : 0;
    // The checker names one log, but the fault may be in any log with that entry.
    const logs = judge === 'log-matching' && index ? run.engine?.logs(index, index).servers : undefined;
    const holders = logs?.filter(({ entries }) => entries[0]?.term === term).map(({ server }) => server);
    for (const server of holders ?? servers) {
      if (index !== undefined) marks.push({ kind: 'broken', server, index: index - before, to: index });
      if (code === 'terms-decrease') notes.set(server, sayIn(t)(code));
      else if (!notes.has(server)) notes.set(server, promiseName(judge, t));
    }
  }
  const hasOnlyTerms =
    story?.logs &&
    view.clients.every(({ number }) => number === 0) &&
    Object.values(story.logs).every(({ entries }) => entries.every((entry) => typeof entry === 'number'));
  return { marks, notes: notes.size === 0 ? undefined : notes, label: hasOnlyTerms ? 'term' : undefined };
}
