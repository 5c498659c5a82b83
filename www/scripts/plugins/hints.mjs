// Makes index.html fetch all that the first picture needs at once, beside the scripts: the core's glue code, the core
// that suits the visit, and the reader's language. Its styles are inlined, because they would block the first paint.

/** The page whose start this speeds up. The figure in a frame fetches its core only when it is near the window. */
const PAGE = '/index.html';

/**
 * Runs in the document's head. A wrong guess only costs time: src/page/core-files.ts uses the core that is fetched
 * here, and the page fetches whatever else it needs. Also decides on the picture of src/page/first-picture.css.
 */
function preload({ first, whole, english, chinese }) {
  const hint = (facts) => document.head.appendChild(Object.assign(document.createElement('link'), { crossOrigin: '', ...facts }));
  const query = new URLSearchParams(location.search);
  const isPlain =
    location.hash === '' &&
    [...query.keys()].every((name) => /^(seed|servers|clients|speed|lang|theme)$/.test(name)) &&
    performance.getEntriesByType('navigation')[0]?.type === 'navigate';
  let language = query.get('lang');
  let view = null;
  const root = document.documentElement;
  try {
    language ??= localStorage.getItem('kvraft-lab.lang');
    view = localStorage.getItem('kvraft-lab.view');
    root.dataset.theme = query.get('theme') ?? localStorage.getItem('kvraft-lab.theme') ?? 'auto';
  } catch {}
  const isSmall = isPlain && !/space-time|history/.test(view);
  const core = hint({ rel: 'preload', as: 'fetch', href: isSmall ? first : whole });
  if (isSmall) core.dataset.wholeCore = whole;
  language ??= navigator.languages.find((tag) => /^(en|zh)/i.test(tag));
  root.lang = /^zh/i.test(language) ? 'zh-CN' : 'en';
  hint({ rel: 'modulepreload', href: root.lang === 'en' ? english : chinese });
  root.toggleAttribute('data-introduces', isPlain && !view && location.search === '');
}

/** @returns {import('vite').Plugin} */
export function hints() {
  return {
    name: 'hints',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { path, bundle = {} }) {
        if (path !== PAGE) return [];
        const address = (pattern) => {
          const found = Object.values(bundle).find(({ fileName }) => pattern.test(fileName));
          // Without the hints the page would still work, but slower, and nobody would notice.
          if (found === undefined) throw new Error(`${pattern} is not in the bundle`);
          return `./${found.fileName}`;
        };
        const texts = { english: address(/\/english-/), chinese: address(/\/zh-cn-first-/) };
        const files = { first: address(/kvraft_first.*\.wasm$/), whole: address(/kvraft_wasm_bg.*\.wasm$/), ...texts };
        const tags = [
          { tag: 'link', attrs: { rel: 'modulepreload', href: address(/kvraft_wasm-.*\.js$/), crossorigin: true } },
          { tag: 'script', children: `(${preload})(${JSON.stringify(files)})` },
        ];
        return {
          html: html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)">/, (_, name) => `<style>${bundle[name].source}</style>`),
          tags: tags.map((tag) => ({ ...tag, injectTo: 'head' })),
        };
      },
    },
  };
}
