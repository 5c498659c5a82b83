// The first promise: the programs in the user docs of the last release work with today's code.
// Those in Rust and JavaScript are run, each figure is opened, and each command must still have its options.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { CHROMIUM_ARGS, findHeadless } from '../browser.mjs';
import { commandFile } from '../cargo.mjs';
import { ask, run, www } from '../run.mjs';
import { compare, inProject, printedInNode, programsIn } from './bindings.mjs';
import { examplesIn } from './guide-examples.mjs';
import { RELEASED_TREE } from './released.mjs';
import { inUpgrades } from './upgrades.mjs';

/** @typedef {import('./bindings.mjs').Check} Check */

const read = (/** @type {string} */ path) => readFileSync(join(RELEASED_TREE, path), 'utf8');
const guides = () => readdirSync(join(RELEASED_TREE, 'www/docs/en')).map((name) => `www/docs/en/${name}`);

/** @returns {import('./runners.mjs').Result} */
export async function tryReleasedDocs() {
  const checks = [...(await rust()), ...(await inProject(javaScript)), ...(await figures()), ...commands()];
  const outcome = compare(checks);
  return { ok: outcome.failed === 0, outcome };
}

/**
 * tests/upgrades has the READMEs as documentation tests, and the guide's bank as an example.
 * @returns {Promise<Check[]>}
 */
async function rust() {
  /** @type {Check[]} */
  const checks = [];
  for (const line of ['test --doc', 'run --example bank -- simulate', 'run --example bank -- demo']) {
    const { ok } = await run('cargo', line.split(' '), inUpgrades());
    checks.push([`cargo ${line}`, ok ? 'ok' : 'failed', 'ok']);
  }
  return checks;
}

/**
 * @param {string} project has today's `kvraft-wasm`
 * @returns {Promise<Check[]>}
 */
async function javaScript(project) {
  /** @type {Check[]} */
  const checks = [];
  for (const path of ['README.md', 'wasm/package/README.md']) {
    for (const [at, { program, printed }] of programsIn(read(path)).entries()) {
      checks.push([`${path}, program ${at + 1}`, await printedInNode(project, program), printed]);
    }
  }
  return checks;
}

/** @returns {Promise<Check[]>} */
async function figures() {
  const [{ preview }, { chromium }] = await Promise.all([import('vite'), import('@playwright/test')]);
  const server = await preview({ root: www, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  const browser = await chromium.launch({ executablePath: findHeadless() ?? '', args: CHROMIUM_ARGS });
  const url = `${server.resolvedUrls?.local[0]}notes.html`;
  const script = /^```js\n(.*?)^```$/ms.exec(read('www/docs/en/element.md'))?.[1];
  const pages = ['README.md', 'www/package/README.md', 'www/docs/en/embed.md'].flatMap((path) =>
    examplesIn(read(path)).map((example, at) => ({ name: `${path}, figure ${at + 1}`, example, code: '' })),
  );
  pages.push({ name: 'the script of element.md', example: '<kvraft-lab></kvraft-lab>', code: script ?? 'missing' });
  try {
    /** @type {Check[]} */
    const checks = [];
    for (const { name, example, code } of pages) {
      const tab = await browser.newPage();
      await tab.route(url, (route) => route.fulfill({ contentType: 'text/html', body: asNotes(example) }));
      await tab.goto(url);
      const shown = async () => {
        const figure = tab.locator('kvraft-lab');
        await figure.waitFor();
        await tab.evaluate(`(async () => { await document.querySelector('kvraft-lab').ready; { ${code} } })()`);
        return (await figure.locator('.notice, .failed').allInnerTexts()).join('\n');
      };
      checks.push([name, await shown().catch(String), '']);
      await tab.close();
    }
    return checks;
  } finally {
    await Promise.all([browser.close(), server.close()]);
  }
}

/** @param {string} example a block or a tag */
function asNotes(example) {
  const html = example.replace(
    /^```kvraft\n(.*)^```$/ms,
    (_, /** @type {string} */ text) =>
      `<pre><code class="language-kvraft">${text.replaceAll('<', '&lt;')}</code></pre>`,
  );
  return `<!doctype html><meta charset="utf-8"><script defer src="embed/kvraft-lab.auto.js"></script>${html}`;
}

/** @returns {Check[]} */
function commands() {
  /** @type {Map<string, Set<string>>} */
  const options = new Map();
  const blocks = ['README.md', ...guides()].flatMap((path) => read(path).match(/^```(sh|console)\n.*?^```$/gms) ?? []);
  for (const [, verb = '', rest = ''] of blocks.join('\n').matchAll(/^(?:\$ )?kvraft-lab ([a-z]+)([^|#&\n]*)/gm)) {
    const own = rest.split(' -- ')[0] ?? '';
    options.set(verb, new Set([...(options.get(verb) ?? []), ...(own.match(/(?<= )--[a-z-]+/g) ?? [])]));
  }
  return [...options].map(([verb, wanted]) => {
    const help = ask(commandFile(), ['help', verb]) ?? '';
    const missing = [`kvraft-lab ${verb}`, ...wanted].filter((text) => !help.includes(text));
    return [`what kvraft-lab ${verb} lacks`, missing.join(' '), ''];
  });
}
