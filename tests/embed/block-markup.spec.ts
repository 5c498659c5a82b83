/** Blocks in the shapes that tools give them. The real tools are in `tools`. */
import { READY } from './notes-folder.ts';
import { expect, test } from './notes.ts';

const LINES = ['plain', 'S1: 1 2', 'S2: 1'];
const TEXT = LINES.join('\n');
const each = (shape: (line: string, number: number) => string): string =>
  LINES.map((line, at) => shape(line, at + 1)).join('');
const NUMBERS = `<pre>${each((_, number) => `${number}\n`)}</pre>`;

const SHAPES: Readonly<Record<string, string>> = {
  docsify: `<pre data-lang="kvraft"><code class="lang-kvraft">${TEXT}</code></pre>`,
  Quarto: `<div class="code-copy-outer-scaffold"><div class="sourceCode"><pre class="sourceCode kvraft"><code>${TEXT}</code></pre></div><button>Copy</button></div>`,
  VitePress: `<div class="language-kvraft"><button>Copy</button><span class="lang">kvraft</span><pre class="shiki"><code>${TEXT}</code></pre></div>`,
  'Hexo, with line numbers': `<figure class="highlight kvraft"><table><tr><td class="gutter">${NUMBERS}<td class="code"><pre>${each((line) => `<span class="line">${line}</span><br>`)}</pre></table></figure>`,
  'Hugo, with line numbers': `<div class="highlight"><pre><code data-lang="kvraft">${each((line, number) => `<span class="line"><span class="ln">${number}</span><span class="cl">${line}\n</span></span>`)}</code></pre></div>`,
  'Jekyll, with line numbers': `<div class="language-kvraft"><pre class="highlight"><code><table><tr><td>${NUMBERS}<td><pre>${TEXT}</pre></table></code></pre></div>`,
  'Astro with Expressive Code': `<pre data-language="kvraft"><code>${each((line) => `<div class="ec-line"><div class="code">${line}</div></div>`)}</code></pre>`,
  'cmark-gfm': `<pre lang="kvraft"><code>${TEXT}</code></pre>`,
  'a name in capitals': `<pre><code class="language-KVRaft">${TEXT}</code></pre>`,
};

for (const [tool, html] of Object.entries(SHAPES)) {
  test(`a figure takes the place of a block and its box: ${tool}`, async ({ notes, page }) => {
    await notes.open('bad/index.html');
    await page.locator('#here').evaluate((here, block) => void (here.innerHTML = block), html);
    await expect(page.getByRole('img', { name: 'The logs of 2 servers' })).toBeVisible();
    await expect(page.locator('#here > :visible')).toHaveJSProperty('localName', 'kvraft-lab');
    expect(await notes.errors()).toEqual([]);
  });
}

test('a box that has more than the block stays, and a box that comes later gets no second figure', async ({
  notes,
  page,
}) => {
  await notes.open('bad/index.html');
  const html = `<div class="highlight"><p>Mine</p><pre class="kvraft">${TEXT}</pre></div>`;
  await page.locator('#here').evaluate((here, block) => void (here.innerHTML = block), html);
  await expect(page.locator(READY)).toBeVisible();
  // As Prism does for its toolbar.
  await page.locator('pre.kvraft').evaluate((pre) => {
    const box = Object.assign(document.createElement('div'), { className: 'code-toolbar' });
    pre.before(box);
    box.append(pre);
  });
  await expect(page.locator(READY)).toHaveCount(1);
  await expect(page.getByText('Mine')).toBeVisible();
});

test('on a slide, a block in a box that can scroll sideways ends above the edge', async ({ notes, page }) => {
  await notes.open('bad/index.html');
  await page.locator('#here').evaluate((here) => {
    here.style.cssText = 'height: 600px; padding-top: 200px; box-sizing: border-box; overflow: hidden';
    here.innerHTML = '<div style="overflow-x: auto"><pre class="kvraft">follow: write</pre></div>';
  });
  await expect(page.locator(READY)).toBeVisible();
  const bottom = (selector: string) => page.locator(selector).evaluate((it) => it.getBoundingClientRect().bottom);
  expect(await bottom(READY)).toBeLessThanOrEqual(await bottom('#here'));
});

test('a block whose language a tool has dropped stays text, and the console says why', async ({ notes, page }) => {
  await notes.open('bad/index.html');
  const warning = page.waitForEvent('console', (message) => message.text().includes('has dropped its language'));
  const html = '<pre data-language="plaintext"><code>follow: write</code></pre>';
  await page.locator('#here').evaluate((here, block) => void (here.innerHTML = block), html);
  await warning;
  await expect(page.locator('#here > :visible')).toHaveText('follow: write');
});
