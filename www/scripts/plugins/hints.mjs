// Makes index.html fetch all that the first picture needs at once, beside the scripts: the core, its glue code, and the
// reader's language. Its styles are inlined, because they would block the first paint. Also makes index.html and
// embed.html say when their scripts cannot be loaded.

/** The page whose start this speeds up. The figure in a frame fetches its core only when it is near the window. */
const PAGE = '/index.html';

/** The parameters that choose no run, and the fragments that open something else than the introduction. */
const LOOKS = ['lang', 'theme'];
const FRAGMENTS = '^#([rh]=|(build|own-raft|lab-tests)(&|$))';

/** What a page says without its scripts, by its protocol and its language. */
const NO_SCRIPTS = {
  'web-en': 'KVRaft Lab could not load its scripts: reload the page, or check that the web server has all files and sends .js as text/javascript.',
  'web-zh-CN': 'KVRaft Lab 未能加载脚本：请重新加载页面，或检查 Web 服务器是否有全部文件，并以 text/javascript 类型发送 .js 文件。',
  'file-en': 'KVRaft Lab cannot load its scripts after a double click: open this page through a web server.',
  'file-zh-CN': '双击打开时，KVRaft Lab 无法加载脚本：请通过 Web 服务器打开本页面。',
};

/**
 * Runs in the document's head, after the tag of the page's module. A wrong guess only costs time, because the page
 * fetches whatever it needs. Also decides whether the first picture shows, and keeps the presses of its buttons
 * for src/page/first-picture.ts.
 *
 * Its text is the same in every build and in both pages, because the Content-Security-Policy in embed.md has its hash.
 * The pages must work without it, because a host may have the hash of an earlier release.
 */
function preload() {
  const { english, chinese, parameters, fragments } = document.currentScript.dataset;
  const query = new URLSearchParams(location.search);
  const root = document.documentElement;
  const stored = (name) => {
    try {
      return localStorage.getItem(`kvraft-lab.${name}`);
    } catch {
      return null;
    }
  };
  const wanted = query.get('lang') ?? stored('lang') ?? navigator.languages.find((tag) => /^(en|zh)/i.test(tag));
  const language = /^zh/i.test(wanted) ? 'zh-CN' : 'en';
  const parsed = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
  const explain = async () => {
    await parsed;
    root.removeAttribute('data-introduces');
    document.getElementById(`${location.protocol === 'file:' ? 'file' : 'web'}-${language}`).hidden = false;
  };
  document.querySelector('script[type=module][src^="./assets/"]').onerror = explain;
  if (parameters === undefined) return;
  root.lang = language;
  root.dataset.theme = query.get('theme') ?? stored('theme') ?? 'auto';
  // Without its Chinese texts, the page uses the English ones. Without those, it has no words to say so.
  const hint = language === 'en' ? { href: english, onerror: explain } : { href: chinese };
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '' }, hint));
  const namesRun = parameters.split(' ').some((name) => query.has(name)) || new RegExp(fragments).test(location.hash);
  const isVisit = performance.getEntriesByType('navigation')[0]?.type === 'navigate';
  root.toggleAttribute('data-introduces', isVisit && !namesRun && !stored('view'));
  addEventListener('click', ({ target, detail }) => {
    const button = target.closest?.('#first-picture button');
    if (!button || detail > 1) return;
    const picture = button.closest('#first-picture');
    const fields = Object.fromEntries([...picture.querySelectorAll('input')].map(({ name, value }) => [name, value]));
    (picture.presses ??= []).push({ selector: button.dataset.press, fields });
    button.classList.add('pending');
  });
  // As in the page's form, Enter goes on to Value, and there it puts.
  addEventListener('keydown', ({ target, key, isComposing, repeat }) => {
    if (key !== 'Enter' || isComposing || repeat || !target.matches?.('#first-picture input')) return;
    const [value, put] = ['[name=value]', 'button'].map((part) => target.closest('div').querySelector(part));
    if (target === value) put.click();
    value.focus();
    value.select();
  });
}

/** The inline script with its data, and the hidden sentences that it may show. */
function startTags(data) {
  const sentences = Object.entries(NO_SCRIPTS).map(([id, children]) => {
    const attrs = { id, class: 'no-scripts', lang: id.replace(/^\w+-/, ''), role: 'alert', hidden: true };
    return { tag: 'p', attrs, children, injectTo: 'body-prepend' };
  });
  return [{ tag: 'script', attrs: data, children: `(${preload})()`, injectTo: 'head' }, ...sentences];
}

/**
 * @param {readonly string[]} parameters all that the page knows in its URL
 * @returns {import('vite').Plugin}
 */
export function hints(parameters) {
  return {
    name: 'hints',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { path, bundle = {} }) {
        if (path !== PAGE) return startTags({});
        const address = (pattern) => {
          const found = Object.values(bundle).find(({ fileName }) => pattern.test(fileName));
          // Without the hints the page would still work, but slower, and nobody would notice.
          if (found === undefined) throw new Error(`${pattern} is not in the bundle`);
          return `./${found.fileName}`;
        };
        const data = {
          'data-english': address(/\/english-/),
          'data-chinese': address(/\/zh-cn-first-/),
          'data-parameters': parameters.filter((name) => !LOOKS.includes(name)).join(' '),
          'data-fragments': FRAGMENTS,
        };
        const tags = [
          { tag: 'link', attrs: { rel: 'modulepreload', href: address(/kvraft_wasm-.*\.js$/), crossorigin: true } },
          ...startTags(data),
          { tag: 'link', attrs: { rel: 'preload', as: 'fetch', href: address(/kvraft_wasm_bg.*\.wasm$/), crossorigin: true } },
        ];
        return {
          html: html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)">/, (_, name) => `<style>${bundle[name].source}</style>`),
          tags: tags.map((tag) => ({ injectTo: 'head', ...tag })),
        };
      },
    },
  };
}
