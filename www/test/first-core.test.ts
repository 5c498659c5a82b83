// Compares a page that starts on the first core with one that has the whole core, also without a network.
import { readFileSync } from 'node:fs';

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';

import * as whole from '../../wasm/pkg/page/kvraft_wasm.js';
import { buildFirstCore, firstFile } from '../scripts/build/first-core.mjs';
import { ROUTINE, refresh } from '../scripts/build/first-visits.mjs';
import { wasmFile } from '../scripts/build/wasm.mjs';
import { kindsBelow } from '../src/narration/event-text.ts';

const options = { servers: 5, clients: 2, seed: '42', request_timeout: 8000 };
whole.initSync({ module: readFileSync(wasmFile) });

/** How often the whole core was fetched synchronously, within a call; and whether the network works. */
let atOnce = 0;
let isThere = true;

class Request {
  status = 0;
  responseText = '';
  #file: string | undefined;
  open(_: string, url: string): void {
    this.#file = url;
  }
  overrideMimeType(): void {}
  send(): void {
    atOnce++;
    if (!isThere) throw new Error('no network');
    this.responseText = readFileSync(this.#file ?? '').toString('latin1');
    this.status = 200;
  }
}

beforeAll(buildFirstCore, 600_000);
beforeEach(() => {
  [atOnce, isThere] = [0, true];
  vi.resetModules(); // a glue holds one core
  vi.stubGlobal('XMLHttpRequest', Request);
  vi.stubGlobal('fetch', async (url: string) =>
    isThere ? new Response(readFileSync(url), { headers: { 'content-type': 'application/wasm' } }) : Promise.reject(new Error('no network')),
  );
});
afterEach(() => vi.unstubAllGlobals());

async function started() {
  const glue = (await import(`${firstFile}.js`)) as typeof whole;
  const core = await import('../src/engine/deferred-core.ts');
  core.startSmall(firstFile, wasmFile);
  await core.startCore(glue);
  return { core, begin: (others = {}) => core.movable(() => new glue.Session({ ...options, ...others })) };
}

/** Acts, travels in time, and returns all that can be seen of it. */
function everything(session: whole.Session): unknown[] {
  const seen = ['put x 1', 'crash 2', 'c2 work 5 20', 'loss 10'].map((line) => [session.run(line), refresh(session, 300)]);
  session.seek(100);
  return [seen, session.events_between(0, 500), session.chronicle().turn(session), session.export()];
}

test('the visits of the build skip the events that the page skips', () => {
  expect(ROUTINE).toBe(kindsBelow(2).join(' '));
});

test('visits with seeds that the build has not seen stay on the first core, and see the same', async () => {
  const { begin } = await started();
  for (let visit = 1; visit <= 20; visit++) {
    const others = { seed: `${visit * 1_000_003}`, servers: 3 + 2 * (visit % 2) };
    const look = (session: whole.Session) => [[0, 160, 20, 20, 100, 2000].map((ticks) => refresh(session, ticks)), session.link()];
    expect(look(begin(others))).toEqual(look(new whole.Session({ ...options, ...others })));
  }
  expect(atOnce).toBe(0);
}, 60_000);

test.each([0, 190, 5000])('a run continues on the whole core from tick %i', async (tick) => {
  const { core, begin } = await started();
  begin().free();
  const [moved, wanted] = [begin(), new whole.Session(options)];
  expect(refresh(moved, tick)).toEqual(refresh(wanted, tick));
  await Promise.all([core.wholeCore(), core.wholeCore()]);
  expect(everything(moved)).toEqual(everything(wanted));
  expect(atOnce).toBe(0);
}, 60_000);

test('a call that traps half way is repeated on the whole core', async () => {
  const { begin } = await started();
  const [moved, wanted] = [begin(), new whole.Session(options)];
  for (const session of [moved, wanted]) refresh(session, 500);
  expect(() => moved.inspect(77)).toThrow(expect.objectContaining({ code: 'no-such-server' }));
  expect(everything(moved)).toEqual(everything(wanted));
  expect(atOnce).toBe(1);
}, 60_000);

test('wrong options get the error of the whole core', async () => {
  const { begin } = await started();
  expect(() => begin({ servers: 99 })).toThrow(expect.objectContaining({ code: 'bad-servers' }));
}, 60_000);

test('a failed fetch is reported, the run goes on, and the next call tries again', async () => {
  const { core, begin } = await started();
  const session = begin();
  isThere = false;
  const failure = { code: 'load', message: 'The rest of the core could not be fetched: no network' };
  expect(() => session.run('crash 1')).toThrow(failure.message);
  await expect(core.wholeCore()).rejects.toMatchObject(failure);
  session.advance_within(500, Infinity);
  isThere = true;
  await core.wholeCore();
  session.run('crash 1');
  expect(session.recording()).toBe('500 crash 1\n');
  expect(atOnce).toBe(1);
}, 60_000);
