/** Gives orders to the live cluster of a module of the small lab, without a page. */
import { readFileSync } from 'node:fs';

import { buildModule } from '../../www/scripts/test/go.mjs';
import { LiveModule } from '../../www/src/engine/live-module.ts';
import { compile, type Compiled } from '../../www/src/engine/wasi.ts';

export type Members = Record<string, unknown>;

export interface Line extends Members {
  readonly e: string;
  readonly t: number;
  readonly s?: number;
  readonly m?: number;
  readonly due?: number;
}

/** The name of no bug, as long as any list of bugs. Its bytes in a module are replaced, so that one build serves for all. */
const NO_BUG = 'this-is-the-place-for-the-names-of-some-bugs';
const built = new Map<string, Promise<string>>();
const compiled = new Map<string, Promise<Compiled>>();

async function compileLab(lab: string, bug: string): Promise<Compiled> {
  if (!built.has(lab)) built.set(lab, buildModule(NO_BUG, lab));
  const bytes = readFileSync((await built.get(lab)) ?? '');
  for (let at = bytes.indexOf(NO_BUG); at >= 0; at = bytes.indexOf(NO_BUG, at + 1))
    bytes.write(bug.padEnd(NO_BUG.length, ','), at);
  return compile(new Uint8Array(bytes), 2 ** 30);
}

export function moduleOf(lab: string, bug = ''): Promise<Compiled> {
  const known = compiled.get(`${lab} ${bug}`) ?? compileLab(lab, bug);
  compiled.set(`${lab} ${bug}`, known);
  return known;
}

export const linesOf = (text: string): Line[] =>
  text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as Line]));

export class Cluster {
  readonly module: LiveModule;
  readonly lines: Line[] = [];
  /** The orders that were done, each with its time. */
  readonly actions: [at: number, order: Members][] = [];
  trace = '';
  /** The last line of the last answer. */
  last: Members = {};
  now = 0;

  constructor(module: Compiled, begin: Members, outputMax = 2 ** 26) {
    this.module = new LiveModule(module, outputMax);
    this.order({ do: 'begin', seed: 7, ...begin });
  }

  /** Returns the lines of trace that the order has caused. */
  order(order: Members | string): Line[] {
    const answer = this.module.order(typeof order === 'string' ? order : JSON.stringify(order));
    const end = answer.lastIndexOf('{"now":');
    const lines = linesOf(answer.slice(0, end));
    this.last = JSON.parse(answer.slice(end)) as Members;
    if (typeof order !== 'string' && order['do'] !== 'run' && order['do'] !== 'begin' && !('refused' in this.last))
      this.actions.push([this.now, order]);
    this.now = Number(this.last['now']);
    this.trace += answer.slice(0, end);
    for (const line of lines) this.lines.push(line);
    return lines;
  }

  refusalOf(order: Members | string): unknown {
    this.order(order);
    return this.last['refused'];
  }

  run(ms: number): Line[] {
    return this.order({ do: 'run', until: this.now + 1000 * ms });
  }

  /** Steps until a line fits, for at most ten virtual seconds. */
  until(fits: (line: Line) => boolean): Line {
    for (const until = this.now + 10_000_000; this.now < until && !('ended' in this.last);) {
      const found = this.order({ do: 'run', until, step: true }).find(fits);
      if (found !== undefined) return found;
    }
    throw new Error(`No line fits ${String(fits)}; the last is ${JSON.stringify(this.lines.at(-1))}`);
  }

  /** The sender of the next heartbeat. */
  leader(): number {
    return this.until((line) => line.e === 'send' && line['rpc'] === 'Raft.AppendEntries').s ?? -1;
  }

  link(verb: 'cut' | 'mend', server: number, others: readonly number[]): void {
    for (const other of others) {
      this.order({ do: verb, from: server, to: other });
      this.order({ do: verb, from: other, to: server });
    }
  }

  repair(servers: readonly number[]): void {
    for (const s of servers) {
      this.order({ do: 'resume', s });
      this.order({ do: 'restart', s });
      this.link('mend', s, servers);
    }
  }

  /** The servers that have applied a command. */
  appliers(text: string): number[] {
    const servers = Array.from({ length: Number(this.lines[0]?.['servers']) }, (_, s) => s);
    return servers.filter((s) =>
      this.lines.some((line) => line.e === 'apply' && line.s === s && line['text'] === text),
    );
  }

  latest(kind: string): Line | undefined {
    return this.lines.reduce<Line | undefined>((found, line) => (line.e === kind ? line : found), undefined);
  }

  findings(): unknown[] {
    return this.lines.flatMap((line) => ('finding' in line ? [line['finding']] : []));
  }
}
