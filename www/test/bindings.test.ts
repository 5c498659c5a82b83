// `Server`, `Clerk` and `Durable` in Node, with the programs that wasm/tests/web runs in a browser.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const url = (path: string) => new URL(`../../wasm/${path}`, import.meta.url);
const bindings = await import(url('pkg/server/kvraft_server.js').href);
bindings.initSync({ module: readFileSync(url('pkg/server/kvraft_server_bg.wasm')) });

test('servers and Clerks work by hand, and refuse wrong arguments', async () => {
  const { failuresByHand } = await import(url('tests/web/by-hand.js').href);
  expect(failuresByHand(bindings, readFileSync(url('tests/web/durable-0.1.4.json'), 'utf8'))).toEqual([]);
});
