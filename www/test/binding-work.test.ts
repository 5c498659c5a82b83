// @module-tag bindings
// How much work crosses between JavaScript and the module `kvraft-wasm/server`, in the programs of the package's README.
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { afterEach, expect, test, vi } from 'vitest';

const url = (path: string) => new URL(`../../wasm/${path}`, import.meta.url);
const bindings = await import(url('pkg/server/kvraft_server.js').href);

/** The calls from WebAssembly to JavaScript so far. */
let crossings = 0;

function counted(imported: WebAssembly.ImportValue): WebAssembly.ImportValue {
  if (typeof imported !== 'function') return imported;
  return (...values: unknown[]) => {
    crossings++;
    return imported(...values);
  };
}

const { Instance } = WebAssembly;
vi.spyOn(WebAssembly, 'Instance').mockImplementationOnce(function (module, imports = {}) {
  for (const group of Object.values(imports)) {
    for (const [name, imported] of Object.entries(group)) group[name] = counted(imported);
  }
  return new Instance(module, imports);
});
const { memory } = bindings.initSync({ module: readFileSync(url('pkg/server/kvraft_server_bg.wasm')) });

afterEach(() => vi.restoreAllMocks());

interface Guide {
  call(command: object): unknown;
  restart(): void;
}

/** Runs the first program of the README. `restart` runs the second. */
function guide(): Guide {
  const blocks = readFileSync(url('package/README.md'), 'utf8').matchAll(/^```js\n(.*?)^```/gms);
  const [driver = '', restart = ''] = Array.from(blocks, ([, code]) => code);
  const body = `${driver.replace(/^import .*\s+await init\(\);/, '')} return { call, restart() { ${restart} } };`;
  return runInThisContext(`({ Clerk, Durable, Server }, console) => { ${body} }`)(bindings, { log() {} });
}

const put = (value: string) => ({ put: { key: 'x', value } });

test('a Put on three servers needs less than 800 calls to JavaScript', () => {
  const driver = guide();
  const before = crossings;
  for (let count = 0; count < 100; count++) driver.call(put(`${count}`));
  expect((crossings - before) / 100).toBeGreaterThan(0);
  expect((crossings - before) / 100).toBeLessThan(800);
});

test('the name of a field or a variant is not converted again', () => {
  const driver = guide();
  const decode = vi.spyOn(TextDecoder.prototype, 'decode');
  const encode = vi.spyOn(TextEncoder.prototype, 'encodeInto');
  for (let count = 0; count < 10; count++) driver.call(put(`${count}`));
  const texts = decode.mock.results.map(({ value }) => value);
  expect(texts.filter((text) => !/^S\d /.test(text))).toEqual([]);
  expect(encode).not.toHaveBeenCalled();
});

/** A copy of plain data that adds the path of each field or item to `reads` when it is read. */
function watched(value: unknown, reads: string[], path = ''): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const copy = Array.isArray(value) ? [] : {};
  for (const [key, part] of Object.entries(value)) {
    const get = () => {
      reads.push(`${path}.${key}`);
      return watched(part, reads, `${path}.${key}`);
    };
    Object.defineProperty(copy, key, { get, enumerable: true });
  }
  return copy;
}

const id = { index: 1, term: 1 };
const entries = [{ term: 1, request: { client: 1, number: 1, command: put('1') } }];
const receive = (envelope: unknown) => new bindings.Server({ id: 1, servers: [1, 2] }).receive(envelope);
const apply = (write: unknown) => new bindings.Durable().apply(write);

test.each([
  [receive, { from: 2, to: 1, term: 1, message: { AppendEntries: { prev: id, entries, leader_commit: 0, round: 1 } } }],
  [apply, { kind: 'persist-log', id: 1, first: 1, entries }],
  [apply, { kind: 'persist-snapshot', id: 1, snapshot: { last: id, members: { voters: [1] }, data: [1, 2, 3] } }],
])('each field of an argument is read once: %#', (input, argument) => {
  const [reads, all]: [string[], string[]] = [[], []];
  input(watched(argument, reads));
  JSON.stringify(watched(argument, all));
  expect(reads.sort()).toEqual(all.sort());
});

test('restarts as in the README need no more memory, also in a synchronous loop', () => {
  const driver = guide();
  driver.call(put('v'.repeat(20_000)));
  const before = memory.buffer.byteLength;
  for (let count = 0; count < 50; count++) driver.restart();
  expect(memory.buffer.byteLength - before).toBeLessThan(2 ** 20);
});
