/** A reader's program without a browser. The test file has to mock sandbox/cluster.ts. */
import { readFileSync } from 'node:fs';

import { vi } from 'vitest';

import { loadLiveTools, type LiveNodes } from '../src/engine/live-tools.ts';
import { ProgramFeed } from '../src/own-raft/feed/program-feed.ts';
import { FRESH } from '../src/own-raft/feed/start.ts';
import { openCluster } from '../src/own-raft/sandbox/cluster.ts';

const TOOLS = new WebAssembly.Module(
  readFileSync(new URL('../../wasm/pkg/tools/kvraft_tools_bg.wasm', import.meta.url)),
);
const { default: Raft } = (await import(new URL('../../tests/programs/raft.mjs', import.meta.url).href)) as {
  default: new (init: object) => { step(input: object): object };
};

/** The feed of a whole Raft, without a sandbox. `instead` may give another output for an input. */
export async function feedOf(
  start = FRESH,
  instead?: (input: { timer?: unknown }, server: number) => object | undefined,
) {
  const tools = await loadLiveTools(TOOLS);
  const servers: InstanceType<typeof Raft>[] = [];
  const exchange = (server: number, line: string): string => {
    const input = JSON.parse(line) as { line: number; init?: object; timer?: unknown };
    if (input.init !== undefined) servers[server] = new Raft(input.init);
    return JSON.stringify({ line: input.line, ...(instead?.(input, server) ?? servers[server]?.step(input)) });
  };
  let nodes: LiveNodes | undefined;
  const order = (text: string): Promise<string> => {
    if (nodes === undefined || text.includes('"do":"begin"')) nodes = new tools.LiveNodes();
    return Promise.resolve(nodes.order(text, exchange));
  };
  vi.mocked(openCluster).mockResolvedValue({ order, trouble: undefined, close: () => undefined });
  const feed = new ProgramFeed({ name: 'raft.mjs', bytes: new Uint8Array(), text: '' }, start);
  await feed.ready;
  return feed;
}
