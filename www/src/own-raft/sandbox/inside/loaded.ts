/** The program and our tools, each loaded when a job first needs it, and kept for the next. */
import { compile, type Compiled } from '../../../engine/wasi.ts';
import { LIMITS, MIB } from '../limits.ts';
import type { Setup } from '../orders.ts';
import { report } from './channel.ts';
import { Refusal } from './refusal.ts';
import { watchNodes, type WatchedNodes } from './watched-nodes.ts';

export class Loaded {
  readonly setup: Setup;
  #tools: Promise<WebAssembly.Module> | undefined;
  #module: Promise<Compiled> | undefined;
  #nodes: Promise<WatchedNodes> | undefined;

  constructor(setup: Setup) {
    this.setup = setup;
  }

  tools(): Promise<WebAssembly.Module> {
    if (this.#tools === undefined) report({ kind: 'working' });
    return (this.#tools ??= WebAssembly.compile(this.setup.tools));
  }

  module(): Promise<Compiled> {
    return (this.#module ??= compile(this.setup.bytes, LIMITS.memory * MIB).catch((error: unknown) => {
      throw new Refusal({ why: 'invalid', detail: String(error) });
    }));
  }

  nodes(): Promise<WatchedNodes> {
    return (this.#nodes ??= watchNodes(this.setup));
  }
}
