/** The page's director over the real core, without a browser. */
import { readFileSync } from 'node:fs';

import { beforeAll, expect, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { ValueReader } from '../src/controller/value-reader.ts';
import { Director } from '../src/controller/director.ts';
import { OVERTURE_SEED } from '../src/controller/overture.ts';
import { wordsOf } from '../src/controller/situation.ts';
import { runLines } from '../src/simulation/command-runner.ts';
import { Lab } from '../src/simulation/lab.ts';

vi.setConfig({ testTimeout: 60_000 });

let frame: ((time: number) => void) | undefined;

beforeAll(() => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
  vi.stubGlobal('requestAnimationFrame', (callback: typeof frame) => ((frame = callback), 1));
  vi.stubGlobal('reportError', (error: unknown) => {
    throw error;
  });
  // The core's budget for a frame never runs out, however busy the machine is.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  vi.spyOn(Date, 'now').mockReturnValue(0);
});

/** The real core under a director, with frames at simulated times. */
export async function directed() {
  const lab = new Lab();
  await lab.open({ servers: 5, clients: 2 }, OVERTURE_SEED);
  const reader = new ValueReader(lab);
  const director = new Director(lab, reader);
  const titles: string[] = [];
  lab.playback.pacer = director.span;
  lab.onframe = (moment) => {
    director.follow();
    reader.read(moment);
    if (lab.engine !== undefined) lab.feed.read(lab.engine, lab.view);
    lab.feed.tell(moment.realTime, moment.playing);
    const { title, more } = wordsOf(director.tell(moment), lab.t);
    expect(title + more).not.toMatch(/[{}]|undefined/);
    if (title !== titles.at(-1)) titles.push(title);
  };
  let time = 0;
  const watch = (seconds: number, gap = 50): void => {
    lab.playback.play();
    for (const end = time + 1000 * seconds; time < end; time += gap) frame?.(time);
  };
  const at = (tick: number, ...lines: string[]): void => {
    lab.moved((engine) => engine.seek(tick));
    runLines(lab, lines);
    frame?.(time);
  };
  return { lab, director, titles, watch, at };
}
