// Makes index.html fetch all that the first picture needs at once, beside the scripts: the core, its glue code, and the
// reader's language. Its styles are inlined, because they would block the first paint.

/** The page whose start this speeds up. The figure in a frame fetches its core only when it is near the window. */
const PAGE = '/index.html';

/**
 * Runs in the document's head. A wrong guess only costs time, because the page fetches whatever it needs. Also decides
 * on the picture of src/page/first-picture.css.
 *
 * Its text is the same in every build, because the Content-Security-Policy in embed.md has its hash.
 */
function preload() {
  const { english, chinese } = document.currentScript.dataset;
  const hint = (facts) => document.head.appendChild(Object.assign(document.createElement('link'), { crossOrigin: '', ...facts }));
  const query = new URLSearchParams(location.search);
  const isBare = location.search + location.hash === '' && performance.getEntriesByType('navigation')[0]?.type === 'navigate';
  let language = query.get('lang');
  let view = null;
  const root = document.documentElement;
  try {
    language ??= localStorage.getItem('kvraft-lab.lang');
    view = localStorage.getItem('kvraft-lab.view');
    root.dataset.theme = query.get('theme') ?? localStorage.getItem('kvraft-lab.theme') ?? 'auto';
  } catch {}
  language ??= navigator.languages.find((tag) => /^(en|zh)/i.test(tag));
  root.lang = /^zh/i.test(language) ? 'zh-CN' : 'en';
  hint({ rel: 'modulepreload', href: root.lang === 'en' ? english : chinese });
  root.toggleAttribute('data-introduces', isBare && !view);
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
        const texts = { 'data-english': address(/\/english-/), 'data-chinese': address(/\/zh-cn-first-/) };
        const tags = [
          { tag: 'link', attrs: { rel: 'modulepreload', href: address(/kvraft_wasm-.*\.js$/), crossorigin: true } },
          { tag: 'script', attrs: texts, children: `(${preload})()` },
          { tag: 'link', attrs: { rel: 'preload', as: 'fetch', href: address(/kvraft_wasm_bg.*\.wasm$/), crossorigin: true } },
        ];
        return {
          html: html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)">/, (_, name) => `<style>${bundle[name].source}</style>`),
          tags: tags.map((tag) => ({ ...tag, injectTo: 'head' })),
        };
      },
    },
  };
}
