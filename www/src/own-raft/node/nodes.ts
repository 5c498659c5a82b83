/** Makes the nodes of a cluster from a program: objects of its class, or instances of its module. For a Worker. */
import type { NodeExchange } from '../../engine/node-tools.ts';
import { compile, Process } from '../../engine/wasi.ts';
import type { Program } from '../program.ts';

const MEMORY_MAX = 256 * 2 ** 20;
const OUTPUT_MAX = 8 * 2 ** 20;

/** Takes what the running node writes to its console or its stderr. */
type Print = (text: string) => void;

interface NodeObject {
  step(line: unknown): unknown;
}

/** Rejects if the program cannot be loaded. Undefined if it exports no class. */
export function loadNodes(program: Program, print: Print): Promise<NodeExchange | undefined> {
  return /\.wasm$/i.test(program.name) ? loadModule(program, print) : loadClass(program, print);
}

function shown(value: unknown): string {
  try {
    return typeof value === 'object' && !(value instanceof Error) ? JSON.stringify(value) : String(value);
  } catch {
    return '[object]'; // it contains itself
  }
}

async function loadClass({ name, bytes }: Program, print: Print): Promise<NodeExchange | undefined> {
  for (const level of ['debug', 'log', 'info', 'warn', 'error'] as const) {
    console[level] = (...values: unknown[]) => print(`${values.map(shown).join(' ')}\n`);
  }
  const url = URL.createObjectURL(new Blob([bytes], { type: 'text/javascript' }));
  const { default: Raft } = (await import(/* @vite-ignore */ url)) as { default?: new (init: unknown) => NodeObject };
  if (typeof Raft !== 'function') return undefined;
  const objects: NodeObject[] = [];
  return (server, text) => {
    try {
      const input = JSON.parse(text) as { line: number; init?: unknown };
      if (input.init !== undefined) objects[server] = new Raft(input.init);
      const output = objects[server]?.step(input);
      return typeof output !== 'object' || output instanceof Promise ? undefined : JSON.stringify({ line: input.line, ...output });
    } catch (error) {
      const frames = error instanceof Error ? String(error.stack).split('\n') : [];
      for (const frame of frames.filter((each) => each.includes(url))) print(`${frame.split(url).join(name)}\n`);
      return { reason: shown(error) };
    }
  };
}

async function loadModule({ name, bytes }: Program, print: Print): Promise<NodeExchange> {
  const compiled = await compile(bytes, MEMORY_MAX);
  const hasRuntime = WebAssembly.Module.exports(compiled.module).some((each) => each.name === '_initialize');
  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
  let output = '';
  const write = (piece: Uint8Array): void => void (output += decoder.decode(piece, { stream: true }));
  const processes: Process[] = [];
  return (server, line) => {
    output = '';
    try {
      const initializes = hasRuntime && processes[server] === undefined;
      const node = (processes[server] ??= new Process(compiled, { arguments: [name], environment: [], seed: 0, outputMax: OUTPUT_MAX, write }));
      const stop = (initializes ? node.call('_initialize') : undefined) ?? node.call('step', encoder.encode(`${line}\n`));
      print(node.errors);
      return stop === undefined ? output.trimEnd() || undefined : { reason: `${stop.why} (${stop.detail})` };
    } catch (error) {
      return { reason: shown(error) };
    }
  };
}
