// Decides which modules share a file, by the entries that import them, and how the files of the start are compiled.

/** Modules with everything that they import: the page, the figure in a frame, and the script that waits for the figure. */
const PAGE = '/src/page/app.ts';
const FIGURE = '/src/embed/figure.ts';
const TESTS = '/src/embed/tests-figure.ts';
const FRAME = '/embed.html';
/** The panels beside the ring, which the page fetches after its first picture. */
const ROWS = '/src/page/open-panels.ts';

/**
 * Names the file of a module that both the page and the figure need at their start. The bundler places all others.
 * @param {string} id
 * @param {{ getModuleInfo(id: string): { importers: readonly string[] } | null }} graph
 */
export function startChunkOf(id, graph) {
  const users = new Set([id]);
  for (const user of users) for (const importer of graph.getModuleInfo(user)?.importers ?? []) users.add(importer);
  const isUsedBy = (name) => [...users].some((user) => user.endsWith(name));
  if (!isUsedBy(PAGE)) return isUsedBy(ROWS) ? 'open-panels' : null;
  if (isUsedBy(FRAME)) return 'base';
  // What the page shares with the element's table would otherwise be small files of their own.
  return isUsedBy(FIGURE) || isUsedBy(TESTS) ? 'cluster' : null;
}

/** The scripts whose functions mostly run at the start. */
const START = /^assets\/(index|base|cluster|open-panels|kvraft_wasm)-[\w-]{8}\.js$/;

/**
 * Lets Chromium compile those scripts on another thread while they load. Otherwise the page's thread compiles each
 * function at its first call. Other browsers ignore the comment.
 * @returns {import('vite').Plugin}
 */
export function compileEarly() {
  return {
    name: 'compile-early',
    generateBundle: {
      // The comment counts only before all code, and Vite puts a list of imports there.
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type === 'chunk' && START.test(file.fileName)) file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
        }
      },
    },
  };
}
