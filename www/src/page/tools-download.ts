/** Shows the progress of the tools' download, once the reader has waited for it for a second. */
import { compileToolsWith } from '../engine/engine.ts';
import { toolsGate, type ToolsDownload } from '../engine/tools-gate.ts';
import { compileTools } from '../engine/tools-module.ts';

/** In real ms: the wait that needs no notice, and the time between two updates of the notice. */
const UNNOTICED = 1000;
const UPDATE = 200;

let watched: ToolsDownload | undefined;

export function showToolsDownload(): void {
  compileToolsWith(compileTools);
  toolsGate.watch = (download) => {
    // Without the notice, the download still goes on.
    if (download !== watched) showProgress(download).catch(() => undefined);
    watched = download;
  };
}

async function showProgress({ bytes, share }: ToolsDownload): Promise<void> {
  const ended = Promise.allSettled([bytes]).then(() => true);
  const endsWithin = (ms: number): Promise<boolean> =>
    Promise.race([ended, new Promise<boolean>((resolve) => setTimeout(resolve, ms, false))]);
  if (await endsWithin(UNNOTICED)) return;
  const { toolsNotice } = await import('./tools-notice.ts');
  toolsNotice.show('loading');
  do toolsNotice.share = share();
  while (!(await endsWithin(UPDATE)));
  toolsNotice.remove();
}
