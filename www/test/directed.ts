/** The player over the real core, without a browser. */
import { readFileSync } from 'node:fs';

import { beforeAll, expect, vi } from 'vitest';

import { initSync } from '../../wasm/pkg/page/kvraft_wasm.js';
import { compileAnswersWith, loadAnswers } from '../src/engine/answers.ts';
import type { Engine } from '../src/engine/engine.ts';
import { ClusterPlayer } from '../src/player/cluster-player.ts';
import { INTRODUCTION_START } from '../src/simulation/introduction-script.ts';
import { parseKeptRun } from '../src/simulation/kept-run.ts';
import type { RunRecord } from '../src/simulation/run-record.ts';
import { SimulatedRun } from '../src/simulation/simulated-run.ts';
import { readScenariosFrom } from '../src/simulation/scenario-files.ts';
import { wantedRun, type Wanted } from '../src/simulation/wanted-run.ts';
import { wordsOf } from '../src/simulation/situation.ts';
import { runLines } from '../src/player/console.ts';

export const galleryFile = (name: string) =>
  readFileSync(new URL(`../../core/cli/gallery/${name}`, import.meta.url), 'utf8');

let frame: ((time: number) => void) | undefined;

beforeAll(async () => {
  initSync({ module: readFileSync(new URL('../../wasm/pkg/page/kvraft_wasm_bg.wasm', import.meta.url)) });
  const answers = new URL('../../wasm/pkg/answers/kvraft_answers_bg.wasm', import.meta.url);
  compileAnswersWith(() => WebAssembly.compile(readFileSync(answers)));
  await loadAnswers();
  readScenariosFrom(async (name) => galleryFile(`scenarios/${name}`));
  vi.stubGlobal('requestAnimationFrame', (callback: typeof frame) => ((frame = callback), 1));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  vi.stubGlobal('reportError', (error: unknown) => {
    throw error;
  });
  // The core's budget for a frame never runs out, however busy the machine is.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  vi.spyOn(Date, 'now').mockReturnValue(0);
});

/** The player on the real core, with frames at simulated times. */
export async function directed() {
  const run = new SimulatedRun();
  const { narrator } = run;
  const player = new ClusterPlayer(run);
  await run.open.first(INTRODUCTION_START, INTRODUCTION_START.seed);
  const titles: string[] = [];
  player.onframe = (moment) => {
    run.headline(moment, player);
    const { title, more } = wordsOf(narrator.situation!, run.t);
    expect(title + more).not.toMatch(/[{}]|undefined/);
    if (title !== titles.at(-1)) titles.push(title);
  };
  let time = 0;
  const watch = (seconds: number, gap = 50): void => {
    run.playback.play();
    for (const end = time + 1000 * seconds; time < end; time += gap) frame?.(time);
  };
  const draw = (): void => frame?.(time);
  const at = (tick: number, ...lines: string[]): void => {
    run.travel.moved((engine) => engine.seek(tick));
    void runLines(run, lines);
    draw();
  };
  return { run, player, narrator, titles, watch, at, draw };
}

/** Opens a link, a file or a name as the page does. */
export async function openWanted(run: SimulatedRun, wanted: Partial<Wanted>) {
  const fetchChallenge = async (id: string) => galleryFile(`challenges/${id}.json`);
  const received = await wantedRun(run, { servers: 5, clients: 2, fetchChallenge, ...wanted });
  await run.open.record(received.record);
  return received;
}

/** Opens the run as the browser would keep it in another run, as a reload does. */
export async function reloaded<T extends { run: SimulatedRun }>(run: SimulatedRun, other: T) {
  const kept = parseKeptRun(JSON.parse(JSON.stringify({ ...run.record(), playing: false })));
  await other.run.open.record(kept as RunRecord);
  return other;
}

/** The engine with the methods that change it, for a test that sets up a state without the run's help. */
export const engineOf = (run: SimulatedRun) => run.engine as Engine;
