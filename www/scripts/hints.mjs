// Adds preload hints to index.html, so that these files load in parallel with the scripts: the core's glue code, and
// its wasm (with the options that the glue code will use). The panels are closed at first, so they load afterwards.

/** The page whose start this speeds up. The figure in a frame fetches its core only when it is near the window. */
const PAGE = '/index.html';

/** @returns {import('vite').Plugin} */
export function hints() {
  return {
    name: 'hints',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(_, { path, bundle = {} }) {
        if (path !== PAGE) return [];
        const files = Object.values(bundle);
        const glue = files.find(({ type, name }) => type === 'chunk' && name === 'kvraft_wasm');
        const core = files.find(({ fileName }) => /kvraft_wasm_bg[^/]*\.wasm$/.test(fileName));
        // Without the hints the page would still work, but slower, and nobody would notice.
        if (glue === undefined || core === undefined) throw new Error('the core is not in the bundle');
        const link = (attrs) => ({ tag: 'link', attrs: { ...attrs, crossorigin: true }, injectTo: 'head' });
        return [
          link({ rel: 'modulepreload', href: `./${glue.fileName}` }),
          link({ rel: 'preload', href: `./${core.fileName}`, as: 'fetch', type: 'application/wasm' }),
        ];
      },
    },
  };
}
