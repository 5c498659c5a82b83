// @module-tag tools
// `Server.state()`, and the option `chunk_max`.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { Server, initSync, type ServerOptions } from '../../wasm/pkg/tools/kvraft_tools.js';

initSync({ module: readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url)) });

/** Carries out the effects until none is left. Returns the sizes of the chunks of snapshots that were delivered. */
function settle(...servers: readonly Server[]): number[] {
  const chunks: number[] = [];
  for (let isBusy = true; isBusy;) {
    isBusy = false;
    for (const server of servers) {
      for (const effect of server.take_effects()) {
        isBusy = true;
        if ('id' in effect) server.persisted(effect.id);
        if (effect.kind !== 'send') continue;
        const receiver = servers.find((each) => each.id() === effect.envelope.to);
        receiver?.receive(effect.envelope);
        const { message } = effect.envelope;
        if (receiver && 'InstallSnapshot' in message) {
          chunks.push(message.InstallSnapshot.chunk.length);
        }
      }
    }
  }
  return chunks;
}

/** It takes a request without a Clerk, and no snapshot by itself. */
const BY_HAND = { session_rule: {}, max_raft_state: 1 << 20, lag_entries: 0 };

/** S1 leads, and has committed a Put with S2. S3 has received nothing. */
function cluster(options: Partial<ServerOptions> = {}) {
  const start = (id: number) => new Server({ ...BY_HAND, ...options, id, servers: [1, 2, 3] });
  const [leader, follower, absent] = [start(1), start(2), start(3)];
  leader.election_timeout();
  settle(leader, follower);
  leader.propose({ client: 1, number: 1, command: { put: { key: 'x', value: 'v'.repeat(100_000) } } });
  settle(leader, follower);
  return { leader, follower, absent };
}

test('a state has the variables of Figure 2', () => {
  const { leader, follower, absent } = cluster();
  expect(leader.state()).toEqual({
    id: 1,
    role: 'leader',
    leader: 1,
    current_term: 1,
    voted_for: 1,
    commit_index: 3,
    last_applied: 3,
    first_index: 1,
    last_index: 3,
    last_term: 1,
    followers: [
      { id: 2, next_index: 4, match_index: 3 },
      { id: 3, next_index: 1, match_index: 0 },
    ],
  });
  expect(follower.state()).toMatchObject({ role: 'follower', leader: 1, voted_for: 1, followers: [] });
  expect(absent.state()).toMatchObject({ voted_for: undefined, first_index: 1, last_index: 0, last_term: 0 });
});

test('the last entry is known when the log is empty', () => {
  const { leader } = cluster();
  leader.compact();
  expect(leader.log()).toEqual([]);
  expect(leader.state()).toMatchObject({ first_index: 4, last_index: 3, last_term: 1 });
  expect(leader.state().snapshot).toEqual({ index: 3, term: 1 });
});

test('a count of restarts from release 0.1.4 is no vote', () => {
  const durable = { current_term: 3, voted_for: 2_000_000_001, log: [] };
  expect(new Server({ id: 1, servers: [1, 2, 3], durable }).state().voted_for).toBeUndefined();
});

test.each([
  [{}, 16_384],
  [{ chunk_max: 60_000 }, 60_000],
  [{ chunk_max: 60_000, message_bytes: 30_000 }, 30_000],
])('with %o, the largest chunk of a snapshot has %i bytes', (options, bytes) => {
  const { leader, follower, absent } = cluster(options);
  leader.compact();
  leader.tick(50);
  expect(Math.max(...settle(leader, follower, absent))).toBe(bytes);
  expect(absent.keys()).toEqual(['x']);
});

test('a chunk is never empty', () => {
  expect(() => new Server({ id: 1, servers: [1], chunk_max: 0 })).toThrow('chunk_max');
});

test('a service has its store, its sessions, and the calls that wait until the handler’s timeout', () => {
  const { leader } = cluster({ handler_timeout: 40 });
  leader.propose({ client: 2, number: 1, command: { append: { key: 'sky', value: 'rain' } } });
  settle(leader);
  const { store, sessions, waiting, handler_timeout: timeout } = leader.service();
  expect([store.map(({ key }) => key), timeout]).toEqual([['x'], 40]);
  expect(sessions).toMatchObject([{ client: 1, call: 1, result: { outcome: 'ok' } }]);
  expect(waiting).toEqual([{ index: 4, term: 1, client: 2, call: 1 }]);
  leader.tick(40);
  expect(JSON.stringify(leader.take_effects())).toContain('ErrTimeout');
  expect(leader.service().waiting).toEqual([]);
});
