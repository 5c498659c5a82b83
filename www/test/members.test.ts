/** A server's menu changes the members, and offers only what can work. */
import { expect, test } from 'vitest';

import { menuItems } from '../src/cluster/menu-items.ts';
import { roleOf } from '../src/cluster/server-node.ts';
import { LabError } from '../src/engine/errors.ts';
import { leaderOf, PLAIN_SERVER, serversOf } from '../src/engine/frame.ts';
import { translator } from '../src/i18n/translate.ts';
import { runLine } from '../src/player/console.ts';
import type { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { directed, openWanted, reloaded } from './directed.ts';

/** Five servers, of which S1 leads. */
async function running(...lines: readonly string[]): Promise<SimulatedRun> {
  const { run } = await directed();
  await openWanted(run, { file: JSON.stringify({ format: 1, steps: [{ at: 0, do: 'timeout 1' }] }) });
  await runLine(run, 'goto 500');
  await act(run, ...lines);
  return run;
}

async function act(run: SimulatedRun, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    expect(await runLine(run, line), line).not.toBeInstanceOf(LabError);
    await runLine(run, `goto ${run.now + 500}`);
  }
}

const offered = ({ view }: SimulatedRun, id: number): readonly string[] =>
  menuItems(view, id, 'main')
    .flatMap((item) => (item.kind === 'action' ? item.lines.join('; ') : []))
    .filter((line) => /add|remove|transfer|timeout|restart/.test(line));
const voters = ({ view }: SimulatedRun): readonly number[] => serversOf(leaderOf(view)?.voters ?? 0);

test('a cluster of five gets a sixth server and loses another, also after a reload', async () => {
  const run = await running('put x 1');
  const { identity } = run;
  expect(offered(run, 2)).toEqual(['timeout 2', 'transfer 2', 'remove 2', 'add 6']);
  await act(run, 'add 6', 'remove 2');
  expect([voters(run), run.identity, run.start.servers]).toEqual([[1, 3, 4, 5, 6], identity, 5]);
  expect(offered(run, 2)).toEqual(['add 2', 'add 7']);
  expect(run.marks.map(({ kind, server }) => `${kind} ${server}`)).toEqual(['leader 1', 'added 6', 'removed 2']);
  const again = (await reloaded(run, await directed())).run;
  expect(voters(again)).toEqual([1, 3, 4, 5, 6]);
  await runLine(run, 'goto 600');
  expect(run.view.servers).toHaveLength(5);
});

test.each([
  ['without a majority', ['crash 3', 'crash 4', 'crash 5'], 2, ['timeout 2', 'transfer 2']],
  ['if the rest would have no majority', ['crash 4', 'crash 5'], 2, ['timeout 2', 'transfer 2', 'add 6']],
  ['for a server that is down', ['crash 4', 'crash 5'], 4, ['restart 4', 'remove 4', 'add 6']],
  ['for a removed server that is down', ['remove 4', 'crash 4'], 4, ['restart 4', 'add 6']],
  ['for a learner', ['members 1 2 3 learners 4'], 4, ['add 4', 'remove 4', 'add 6']],
  ['for the last voter', ['members 1'], 1, ['add 6']],
  ['for a server with a full disk', ['crash 2', 'full 2 on'], 2, ['full 2 off; restart 2', 'remove 2', 'add 6']],
  ['with nine servers', ['add 6', 'add 7', 'add 8', 'add 9'], 1, ['remove 1']],
])('the menu %s', async (_, lines, id, expected) => {
  expect(offered(await running(...lines), id)).toEqual(expected);
});

test('servers with names of their own get no new one', async () => {
  const labels = menuItems((await running()).view, 2, 'main', true).map(({ label }) => label);
  expect(labels.at(-1)).toBe('menu.remove');
});

test('no change is offered while another is under way', async () => {
  const run = await running();
  await runLine(run, 'remove 5');
  expect(offered(run, 1)).toEqual([]);
});

test('a removed server that asks for pre-votes is labelled as no member', () => {
  const server = { ...PLAIN_SERVER, role: 'candidate', asksFirst: true } as const;
  expect(roleOf(server, 'outside', translator('en'))).toBe('not a member');
});

test('the console refuses to make a server without a vote the leader', async () => {
  const run = await running('remove 5');
  expect(await runLine(run, 'transfer S5')).toMatchObject({ code: 'not-voter' });
  expect(await runLine(run, 'transfer 9')).toMatchObject({ code: 'no-such-server' });
});

test('the console counts the attempts of a call that returns during a jump', async () => {
  const run = await running('put x 1 @3', 'put x 2');
  run.transcript.readReplies(run.view, -1, run.engine!);
  const requests = run.transcript.entries.filter((entry) => entry.kind === 'request');
  expect(requests.map(({ reply }) => reply?.attempts)).toEqual([2, 1]);
});
