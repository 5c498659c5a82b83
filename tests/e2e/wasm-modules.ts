/** Small modules that look like tests from the tap, most of which misbehave; and their controls in the page. */
import { readFileSync } from 'node:fs';

import { expect, type Locator, type Page } from '@playwright/test';
import binaryen from 'binaryen';

import { examine } from './live.ts';

const BEGIN = '{"e":"run","servers":3,"test":"TestOne"}\n{"t":1,"e":"leader","s":0,"term":1}\n';
const END = '{"t":2,"e":"test","ok":true}\n';
const PANIC = 'panic: "boom"\n\ngoroutine 1:\n\truntime/panic.go:7 +0x1\n\tlab/raft/raft.go:12 +0x2\n';

/** `$say` writes a part of the memory to a stream. */
function moduleOf(body: string, more = '', data = '', section = {}): Buffer {
  const wasi = (name: string, type: string): string => `(import "wasi_snapshot_preview1" "${name}" (func $${name} ${type}))`;
  const module = binaryen.parseText(`(module ${more}
    ${wasi('fd_write', '(param i32 i32 i32 i32) (result i32)')}
    ${wasi('path_create_directory', '(param i32 i32 i32) (result i32)')}
    ${wasi('proc_exit', '(param i32)')}
    ${data}
    (memory (export "memory") 20)
    ${[BEGIN, END, PANIC].map((text, place) => `(data (i32.const ${100 + 100 * place}) ${JSON.stringify(text)})`).join('')}
    (func $say (param i32 i32 i32)
      (i32.store (i32.const 0) (local.get 1))
      (i32.store (i32.const 4) (local.get 2))
      (drop (call $fd_write (local.get 0) (i32.const 0) (i32.const 1) (i32.const 8))))
    (func $start (export "_start") ${body}))`);
  module.addCustomSection('kvraft-tap', Buffer.from(JSON.stringify({ version: 1, tests: ['TestOne', 'TestTwo'], ...section })));
  return Buffer.from(module.emitBinary());
}

const say = (stream: number, at: number, length: number): string => `(call $say (i32.const ${stream}) (i32.const ${at}) (i32.const ${length}))`;
const begin = say(1, 100, BEGIN.length);
const exit = '(call $proc_exit (i32.const 2))';

export const PASSING = moduleOf(begin + say(1, 200, END.length));
export const PANICKING = moduleOf(begin + say(2, 300, PANIC.length) + exit);
export const ENDLESS = moduleOf('(loop $again (br $again))');

/** A module whose hunt has the same trace in each run. */
export const hunting = (trace: string): Buffer =>
  moduleOf(say(1, 1000, trace.length), '', `(data (i32.const 1000) ${JSON.stringify(trace)})`, { hunt: true });

/** Each with what both hosts say of it, and the command's exit code. */
export const BAD: readonly (readonly [module: Buffer, words: RegExp])[] = [
  [moduleOf('(loop $again (br_if $again (i32.ge_s (memory.grow (i32.const 15000)) (i32.const 0)))) (unreachable)'), /more than 1024 MiB of memory/],
  [moduleOf(`(loop $again ${say(1, 1000, 1_000_000)} (br $again))`), /stopped after 128 MiB of output/],
  [moduleOf(`(drop (call $path_create_directory (i32.const 3) (i32.const 102) (i32.const 1))) ${exit}`), /asked for a file/],
  [moduleOf(begin + say(1, -1, -1) + exit), /ended with exit code 2/],
  [moduleOf('(call $start)'), /crashed/],
  [moduleOf('(nop)', '(import "gojs" "debug" (func))'), /cannot be run.*gojs/],
  [PASSING.subarray(0, 8), /no list of tests/],
  [PASSING.subarray(0, -9), /cannot be run/],
];

/** Gives a module to the open room, and returns its controls. */
export async function give(page: Page, buffer: Buffer): Promise<Locator> {
  await page.getByTestId('own-file').setInputFiles({ name: 'raft.test.wasm', mimeType: 'application/wasm', buffer });
  await examine(page);
  return page.locator('kvraft-wasm-controls');
}

/** Waits for the run of a seed, and saves its trace. */
export async function savedTrace(controls: Locator, seed: number): Promise<string> {
  await expect(controls.getByRole('status')).toContainText(`Seed ${seed} of build`, { timeout: 120_000 });
  const [file] = await Promise.all([controls.page().waitForEvent('download'), controls.getByRole('button', { name: 'Save trace' }).click()]);
  return readFileSync(await file.path(), 'utf8');
}
