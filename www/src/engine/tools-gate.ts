/** How the page takes part in loading the tools. A worker does not: the page gives it the module. */

export interface ToolsDownload {
  readonly bytes: Promise<ArrayBuffer>;
  /** How much has arrived, from 0 to 1. */
  readonly share: () => number;
}

interface ToolsGate {
  /**
   * `npm start` serves the page before the tools are built. Code that fetches a part of them waits here first, behind
   * `if (import.meta.hot)`, which the published page leaves out.
   */
  wait: () => Promise<void>;
  /** Is called when the reader begins to wait for the download. */
  watch?: (download: ToolsDownload) => void;
}

export const toolsGate: ToolsGate = { wait: () => Promise.resolve() };
