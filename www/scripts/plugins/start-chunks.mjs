// Decides which modules share a file, by the entries that import them.

/** Modules with everything that they import: the page, the figure in a frame, and the script that waits for the figure. */
const PAGE = '/src/page/app.ts';
const FIGURE = '/src/embed/figure.ts';
const FRAME = '/embed.html';

/**
 * Names the file of a module that both the page and the figure need at their start. The bundler places all others.
 * @param {string} id
 * @param {{ getModuleInfo(id: string): { importers: readonly string[] } | null }} graph
 */
export function startChunkOf(id, graph) {
  const users = new Set([id]);
  for (const user of users) for (const importer of graph.getModuleInfo(user)?.importers ?? []) users.add(importer);
  const isUsedBy = (name) => [...users].some((user) => user.endsWith(name));
  if (!isUsedBy(PAGE)) return null;
  if (isUsedBy(FRAME)) return 'base';
  return isUsedBy(FIGURE) ? 'cluster' : null;
}
