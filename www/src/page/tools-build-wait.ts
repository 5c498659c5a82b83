/**
 * Makes the page wait for the build of the tools, and shows a bar while it waits. Only the page of `npm start` has this
 * script: see scripts/plugins/tools-build.mjs.
 */
import { toolsGate } from '../engine/tools-gate.ts';
import { toolsNotice } from './tools-notice.ts';

const EVENT = 'kvraft:tools';

/** The latest state that the server has sent. */
let latest: 'building' | 'failed' | 'ready' | undefined;
const waiting: (() => void)[] = [];

function update(): void {
  if (latest === undefined || waiting.length === 0) return;
  if (latest !== 'ready') return toolsNotice.show(latest);
  toolsNotice.remove();
  for (const resume of waiting.splice(0)) resume();
}

toolsGate.wait = () =>
  new Promise((resolve) => {
    waiting.push(resolve);
    update();
  });

import.meta.hot?.on(EVENT, (state: typeof latest) => {
  latest = state;
  update();
});
import.meta.hot?.send(EVENT);
