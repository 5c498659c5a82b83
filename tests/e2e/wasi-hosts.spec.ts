/** The page and the command give a module the same answers, and they are those of WASI. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

import { builtCommand } from '../../www/scripts/test/go.mjs';
import { Process, compile } from '../../www/src/engine/wasi.ts';
import { expect, test } from './lab.ts';

const [EVENTS, DONE] = [512, 1000];
const YEAR_2000 = 946_684_800_000_000_000n;

/** A number in LEB128, always in two bytes. */
const leb = (value: number): number[] => [(value & 127) | 128, value >> 7];
const sized = (bytes: number[]): number[] => [...leb(bytes.length), ...bytes];
const vector = (items: number[][]): number[] => [...leb(items.length), ...items.flat()];
const text = (name: string): number[] => sized([...Buffer.from(name)]);
const constant = (value: number): number[] => [0x41, ...leb(value)];

type Call = readonly [name: string, ...given: number[]];

/** A module that makes the calls, and exits with 1000 times the last one's error plus the byte at `at`. */
function moduleOf(data: number[], calls: readonly Call[], at: number): Uint8Array<ArrayBuffer> {
  const types = calls.map(([, ...given]) => [0x60, ...vector(given.map(() => [0x7f])), 1, 0x7f]);
  const names = [...calls.map(([name]) => name), 'proc_exit'];
  const made = calls.flatMap(([, ...given], place) => [...given.flatMap(constant), 0x10, place]);
  const exit = [...constant(1000), 0x6c, ...constant(at), 0x2d, 0, 0, 0x6a, 0x10, calls.length, 0, 0x0b];
  const sections: [number, number[][]][] = [
    [1, [...types, [0x60, 1, 0x7f, 0], [0x60, 0, 0]]],
    [2, names.map((name, place) => [...text('wasi_snapshot_preview1'), ...text(name), 0, place])],
    [3, [[names.length]]],
    [5, [[0, 1]]],
    [
      7,
      [
        [...text('memory'), 2, 0],
        [...text('step'), 0, names.length],
      ],
    ],
    [10, [sized([0, ...made, ...exit])]],
    [11, [[0, 0x41, 0, 0x0b, ...sized(data)]]],
  ];
  const body = sections.flatMap(([id, items]) => [id, ...sized(vector(items))]);
  return Uint8Array.from([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, ...body]);
}

function subscription(mark: number, kind: number, subject: number, time = 0n, flags = 0): number[] {
  const bytes = Buffer.alloc(48);
  [bytes[0], bytes[8], bytes[16], bytes[40]] = [mark, kind, subject, flags];
  bytes.writeBigUInt64LE(time, 24);
  return [...bytes];
}

const after = (mark: number, time: bigint): number[] => subscription(mark, 0, 1, time);
const poll = (count: number): Call[] => [['poll_oneoff', 0, EVENTS, count, DONE]];

const CASES: [name: string, data: number[], calls: Call[], at: number, code: number][] = [
  ['only the earliest timeouts occur', [after(1, 9n), after(2, 5n), after(3, 5n)].flat(), poll(3), DONE, 2],
  ['the event names its timeout', [after(1, 2n ** 64n - 1n), after(2, 5n)].flat(), poll(2), EVENTS, 2],
  ['a time may be absolute', [after(1, 9n), subscription(2, 0, 0, YEAR_2000 + 5n, 1)].flat(), poll(2), EVENTS, 2],
  ['a stream is ready before a timeout', [after(1, 9n), subscription(2, 2, 1)].flat(), poll(2), EVENTS, 2],
  ['an unknown stream has an error', subscription(1, 1, 7), poll(1), EVENTS + 8, 8],
  ['an empty list is invalid', [], poll(0), DONE, 28_000],
  ['the clock has a resolution', [], [['clock_res_get', 1, 0]], 0, 1000 % 256],
  ['a stream is a character device', [], [['fd_filestat_get', 1, 0]], 16, 2],
  ['a stream can be closed', [7], [['fd_close', 0]], 0, 7],
  [
    'a closed stream is gone',
    [],
    [
      ['fd_close', 1],
      ['fd_write', 1, 0, 0, DONE],
    ],
    DONE,
    8000,
  ],
];

let program: string;

test.beforeAll(async () => {
  program = process.env['KVRAFT_LAB'] ?? (await builtCommand());
});

for (const [name, data, calls, at, code] of CASES) {
  test(`in the page and in the command, ${name} @tap`, async () => {
    const module = moduleOf(data, calls, at);
    const setup = { arguments: [], environment: [], seed: 0, outputMax: 100, write: (): void => {} };
    const instance = new Process(await compile(module, 1 << 20), setup);
    expect(instance.call('step')).toEqual({ why: 'exited', detail: String(code) });

    const cwd = test.info().outputPath();
    writeFileSync(test.info().outputPath('a.wasm'), module);
    const { stdout } = spawnSync(program, ['test', 'a.wasm', '--test', 'Hello'], { cwd, encoding: 'utf8' });
    expect(stdout).toContain(`ended with exit code ${code}.`);
  });
}
