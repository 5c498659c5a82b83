/** Makes the nodes of a cluster from a program: objects of its class, or instances of its module. */
import type { NodeExchange } from '../../../engine/node-tools.ts';
import { compile, Process } from '../../../engine/wasi.ts';
import { LIMITS, MIB } from '../limits.ts';
import type { Setup } from '../orders.ts';
import type { Fault } from '../reports.ts';
import type { Recorder } from './lines/recorder.ts';
import { Refusal } from './refusal.ts';
import { loadScript, type NodeObject } from './script.ts';

/** Takes what the running node writes to its console or its stderr, and what it throws. */
export interface Listener {
  readonly print: (text: string) => void;
  readonly threw: (fault: Fault) => void;
  /** Hears of each step of a script, with the reader's store if the adapter names one. */
  readonly stepped?: (server: number, input: { line: number; now: number }, store: unknown) => void;
}

export function loadNodes(setup: Setup, listener: Listener, recorder?: Recorder): Promise<NodeExchange> {
  return /\.wasm$/i.test(setup.name) ? loadModule(setup, listener) : loadClass(setup, listener, recorder);
}

async function loadClass(
  { name, text }: Setup,
  { print, threw, stepped }: Listener,
  recorder?: Recorder,
): Promise<NodeExchange> {
  const script = await loadScript(name, recorder?.code ?? text, print);
  const lives: NodeObject[] = [];
  const subjectsOf = (node: NodeObject | undefined): unknown[] =>
    Array.isArray(node?.watched) ? node.watched : [node];
  return (server, text) => {
    let output: unknown;
    try {
      const input = JSON.parse(text) as { line: number; now: number; init?: unknown };
      recorder?.begin(input, () => subjectsOf(lives[server]));
      if (input.init !== undefined) lives[server] = new script.Raft(input.init);
      output = lives[server]?.step(input);
      stepped?.(server, input, subjectsOf(lives[server])[1]);
      if (typeof output !== 'object' || output instanceof Promise) return undefined;
      return JSON.stringify({ line: input.line, ...recorder?.places(), ...output });
    } catch (error) {
      const { frames, ...fault } = script.describe(error);
      print(frames);
      threw(fault);
      return { reason: fault.text };
    } finally {
      recorder?.end(output);
    }
  };
}

async function loadModule({ name, bytes }: Setup, { print }: Listener): Promise<NodeExchange> {
  const compiled = await compile(bytes, LIMITS.nodeMemory * MIB).catch((error: unknown) => {
    throw new Refusal({ why: 'load', detail: String(error) });
  });
  const hasRuntime = WebAssembly.Module.exports(compiled.module).some((each) => each.name === '_initialize');
  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
  let output = '';
  const write = (piece: Uint8Array): void => void (output += decoder.decode(piece, { stream: true }));
  const setup = { arguments: [name], environment: [], seed: 0, outputMax: LIMITS.nodeOutput * MIB, write };
  const processes: (Process | undefined)[] = [];
  return (server, line) => {
    output = '';
    try {
      const initializes = hasRuntime && processes[server] === undefined;
      const node = (processes[server] ??= new Process(compiled, setup));
      const stop =
        (initializes ? node.call('_initialize') : undefined) ?? node.call('step', encoder.encode(`${line}\n`));
      print(node.errors);
      if (stop === undefined) return output.trimEnd() || undefined;
      // A node that has ended is of no use to the next run.
      processes[server] = undefined;
      return { reason: `${stop.why} (${stop.detail})` };
    } catch (error) {
      return { reason: String(error) };
    }
  };
}
