/**
 * `npm start` serves the page before the tools are built. Code that fetches a part of them waits here first, behind
 * `if (import.meta.hot)`, which the published page leaves out. A worker does not wait: the page gives it the module.
 */
export const toolsGate = { wait: (): Promise<void> => Promise.resolve() };
