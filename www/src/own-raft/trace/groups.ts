/** The runs of a service with groups, and of the Rafts of those. */
import type { ConfigView, JudgedRun } from '../../engine/evidence.ts';

/** Configurations in a row that give a shard to one group. */
export interface Stay {
  readonly group: number;
  readonly first: number;
  readonly count: number;
}

export function staysOf(configs: readonly ConfigView[], shard: number): readonly Stay[] {
  const owners = configs.map((config) => config.owners[shard] ?? 0);
  const firsts = [...owners.keys()].filter((at) => owners[at] !== owners[at - 1]);
  return firsts.map((first, at) => ({
    group: owners[first] ?? 0,
    first,
    count: (firsts[at + 1] ?? owners.length) - first,
  }));
}

/** The runs of a service and of its groups, given any of them. Those of the groups follow the service's. */
export function family(
  runs: readonly JudgedRun[],
  { at }: JudgedRun,
): { readonly service: JudgedRun | undefined; readonly groups: readonly JudgedRun[] } {
  const isGroup = (run: JudgedRun): boolean => run.groups?.own !== undefined;
  const service = runs.filter((run) => run.at <= at && !isGroup(run)).at(-1);
  const later = runs.slice((service?.at ?? -1) + 1);
  const end = later.findIndex((run) => !isGroup(run));
  return { service, groups: end < 0 ? later : later.slice(0, end) };
}

/** Such a run has no states and no logs. A single server is a service, too. */
export const isOfService = ({ groups }: JudgedRun): boolean => groups !== undefined && groups.own === undefined;

/** A server as the story calls it, such as `G2.S0`. */
export function serverName({ groups }: JudgedRun, server: number): string {
  const all = groups?.of_servers ?? [];
  const group = all[server];
  if (group === undefined || new Set(all).size < 2) return `S${server}`;
  return `G${group}.S${all.slice(0, server).filter((each) => each === group).length}`;
}

export const hasStrip = ({ groups }: JudgedRun): boolean => 0 < (groups?.configs.length ?? 0);
