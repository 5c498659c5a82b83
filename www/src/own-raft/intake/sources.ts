/** The sources of runs, each fetched when a program is dropped. The first that claims a program gets it. */
import type { RunSource } from '../controls/source.ts';

export const SOURCES: readonly (() => Promise<RunSource>)[] = [
  async () => (await import('../node/controls.ts')).ownNodes,
  async () => (await import('../wasm/controls.ts')).wasmTests,
];
