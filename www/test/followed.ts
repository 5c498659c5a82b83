/** Followed calls on the real core: a fixed small cluster, and random ones. */
import type { LitElement } from 'lit';

import { leaderOf } from '../src/engine/frame.ts';
import { Following } from '../src/panels/server/following.ts';
import type { StationKind } from '../src/panels/server/route.ts';
import { readServer } from '../src/panels/server/server-state.ts';
import { awaitLeader } from '../src/panels/server/what-if.ts';
import type { ClusterScreen } from '../src/screen/cluster-screen.ts';
import { OpenServer } from '../src/screen/open-server.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed } from './directed.ts';

export const GALLERY = new URL('../../core/cli/gallery/scenarios/', import.meta.url);

/** The settings of a scenario file that differ most in timing and in Raft's options. */
export const SETUPS = {
  usual: {},
  production: { preset: 'production' },
  lab: {
    config: { election_timeout: [250, 400], heartbeat_interval: 100 },
    service: { max_raft_state: 1000 },
    network: { delay: [0, 26], loss: 10 },
    disks: { sync: [0, 1] },
  },
  'slow disks': { disks: { sync: [10, 30] } },
  'instant disks': { disks: { sync: 0 } },
  'slow network': {
    config: { election_timeout: [1500, 3000], heartbeat_interval: 200 },
    clerk: { retry_after: 2000, pause: 500 },
    network: { delay: [40, 80] },
  },
  snapshots: { service: { max_raft_state: 1 } },
  sessions: { service: { sessions_max: 4 } },
  batches: { config: { coalesce: true, commit_notice: true } },
} as const;

/** S1 leads, and C1 has just sent this line. */
export async function followed(line: string, setup = {}) {
  const { run, at, player } = await directed();
  run.open.file(
    JSON.stringify({
      format: 1,
      seed: 1,
      servers: 3,
      clients: 2,
      network: { delay: 10 },
      disks: { sync: 2 },
      ...setup,
    }),
  );
  at(0, 'timeout 1');
  at(500, line);
  const following = new Following(run, run.engine!, run.ownCall!);
  following.go(0);
  return {
    run,
    player,
    following,
    kinds: () => kindsOf(following),
    server: () => following.stateOf(readServer(run.engine!, following.server!)),
    to: (kind: StationKind) => following.go(following.stops.map((stop) => stop.kind).lastIndexOf(kind)),
    act: (action: string) => {
      run.act(action, false);
      following.update(true);
    },
  };
}

export async function opened(setup: object): Promise<SimulatedRun> {
  const { run } = await directed();
  run.open.file(JSON.stringify({ format: 1, clients: 2, ...setup }));
  return run;
}

/** Follows a new request of C1 to the leader, from its first stop. */
export function follow(run: SimulatedRun, request: string): Following {
  awaitLeader(run, 1);
  run.act(`c1 ${request} @${leaderOf(run.view)?.id ?? 1}`, false);
  const following = new Following(run, run.engine!, run.ownCall!);
  following.go(0);
  return following;
}

/** The page's own controller, without a screen. */
export function controllerOf(run: SimulatedRun): OpenServer {
  const screen = { run, ownActions: {}, refill: () => {} };
  return new OpenServer(
    { requestUpdate: () => {}, updateComplete: new Promise(() => {}) } as LitElement,
    screen as unknown as ClusterScreen<SimulatedRun>,
  );
}

export const kindsOf = ({ stops }: Following): string => stops.map(({ kind }) => kind).join(' ');

export const said = (following: Following): string =>
  Object.values(following.headline({ title: '', more: '' })).join(' ');

/** Goes to each stop in turn. */
export function* walk(following: Following, from = 0) {
  const { length } = following.stops;
  for (let at = from; at < length; at++) {
    following.go(at);
    yield following.stops[at]!;
  }
}

/** What a sentence shows if one of its values is missing. */
export const UNFILLED = /[{}]|undefined|NaN|\b[SC]0\b/;
