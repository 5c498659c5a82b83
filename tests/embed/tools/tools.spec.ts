/** The element in notes that the real tools have made (www/scripts/test/samples.mjs builds them). */
import { spawn, type ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { freePorts } from '../../../www/scripts/test/ports.mjs';
import type { KvraftLabElement } from '../../../www/src/embed/api.ts';
import { frames } from '../../e2e/frames.ts';
import { printed } from '../../e2e/pdf.ts';
import { screenshot } from '../../e2e/screenshot.ts';
import { expectExamples } from '../guide-examples.ts';
import { FIGURE, expect, test, type Notes, type Page } from '../notes.ts';

const built = (path: string): string => fileURLToPath(new URL(`build/${path}`, import.meta.url));

/** The figure runs its scenario to the end, its judges content; then a picture is taken. */
async function runs(notes: Notes, page: Page, name: string): Promise<void> {
  await page.locator(FIGURE).scrollIntoViewIfNeeded();
  await notes.ready();
  await expect(page.locator(FIGURE).locator('[data-server]')).toHaveCount(5);
  const { verdict, state } = await notes.ask(async (figure) => {
    await figure.seek(20_000);
    return { verdict: await figure.check(), state: figure.state };
  });
  expect(state).toMatchObject({ time: 20_000, scenario: 'leader-crash', violations: 0 });
  expect(verdict.ok).toBe(true);
  expect(verdict.expectations.every((each) => each.verdict === 'met')).toBe(true);
  expect(state?.servers.some((server) => server.commitIndex > 1)).toBe(true);
  expect(await notes.errors()).toEqual([]);
  await screenshot(page, `notes-${name}`);
}

/** The story of the teachers' guide, from where the recipe lays it; and what stands below is still there. */
async function tellsOwnStory(notes: Notes, page: Page): Promise<void> {
  const own = page.locator('#own');
  await own.scrollIntoViewIfNeeded();
  await notes.ready('#own');
  const { state, verdict } = await notes.ask(async (figure) => {
    await figure.seek(6000);
    return { state: figure.state, verdict: await figure.check() };
  }, '#own');
  expect(state).toMatchObject({ scenario: 'my-story', violations: 0 });
  expect(verdict.expectations).toEqual([{ verdict: 'met' }]);
  // A caption has a line of its own, whatever element it is.
  for (const caption of await page.locator('kvraft-lab > [slot=caption]').all()) {
    await expect(caption).toBeVisible();
    await expect(caption).toHaveCSS('display', 'block');
  }
  await expect(page.getByText('What stands below the figures is there, too.')).toBeVisible();
}

/** Whatever is fetched comes from the notes' own host. */
function onlyOurs(notes: Notes, page: Page): void {
  const { origin } = new URL(page.url());
  expect(notes.fetched.filter((url) => /^https?:/.test(url) && !url.startsWith(origin))).toEqual([]);
}

/** Tools whose own pages want scripts of other hosts do without: nothing leaves this machine. */
test.beforeEach(async ({ context }) => {
  await context.route(({ protocol, hostname }) => protocol.startsWith('http') && hostname !== '127.0.0.1', (route) => route.abort());
});

/** Our own guides with their figures, and the way to them. */
for (const language of ['en', 'zh-CN'] as const) {
  test(`the guides, ${language}`, async ({ lab, notes, page }) => {
    await lab.open(`?seed=42&lang=${language}`);
    for (const name of ['embed', 'teachers', 'hunt', 'engineers']) {
      await lab.open(`?seed=42&lang=${language}`);
      await page.keyboard.press('?');
      await page.getByTestId(`guide-${name}`).click();
      await expect(page).toHaveURL(new RegExp(`/docs/${language}/${name}\\.html$`));
      await expect(page.locator('html')).toHaveAttribute('lang', language);
      for (const figure of await page.locator('kvraft-lab').all()) {
        await figure.scrollIntoViewIfNeeded();
        await expect(figure.locator('[data-server], [data-row]')).not.toHaveCount(0);
      }
      expect(await notes.errors()).toEqual([]);
      onlyOurs(notes, page);
      await screenshot(page, `guide-${name}-${language}`);
    }
    // What a guide says of stories is what the page plays.
    await page.goto(`./docs/${language}/hunt.html`);
    const stories = await page.locator('a[href*="scenario="]').evaluateAll((all) => all.map((each) => (each as HTMLAnchorElement).href));
    expect(stories.length).toBeGreaterThan(10);
    for (const story of stories) {
      expect(new URL(story).searchParams.get('lang') ?? 'en').toBe(language);
      const id = new URL(story).searchParams.get('scenario') ?? '';
      const { status } = await page.evaluate((url) => fetch(url).then(({ status }) => ({ status })), new URL(`../../scenarios/${id}.json`, page.url()).href);
      expect(`${id} ${status}`).toBe(`${id} 200`);
    }
  });
}

/** What each tool has made of its sample. */
const MADE = {
  'Sphinx with MyST': 'sphinx/index.html',
  'Jupyter Book': 'jupyter-book/crash.html',
  MkDocs: 'mkdocs/crash/',
  Pandoc: 'pandoc/crash.html',
  mdBook: 'mdbook/week-3/crash.html',
  Vite: 'vite/index.html',
};
for (const [tool, path] of Object.entries(MADE)) {
  test(tool, async ({ notes, page, uncaught }) => {
    // Jupyter Book 1 writes one of its scripts into each page twice.
    uncaught.allow(/^Identifier 'THEBE_JS_URL' has already been declared$/);
    await page.goto(`../samples/${path}`);
    await runs(notes, page, path.split('/')[0] ?? '');
    await tellsOwnStory(notes, page);
    await screenshot(page, `notes-${path.split('/')[0]}-whole`, { fullPage: true });
  });
}

for (const language of ['en', 'zh-CN']) {
  const pages = {
    'Sphinx with MyST': `sphinx/examples-${language}.html`,
    MkDocs: `mkdocs/examples-${language}/`,
    'MkDocs with Material': `mkdocs-material/examples-${language}/`,
    Pandoc: `pandoc/examples-${language}.html`,
    mdBook: `mdbook/examples-${language}.html`,
  };
  for (const [tool, path] of Object.entries(pages)) {
    test(`${tool} shows the examples of the guide, ${language}`, async ({ page }) => {
      await page.goto(`../samples/${path}`);
      await expectExamples(page);
      await screenshot(page, `examples-${path.split('/')[0]}-${language}`, { fullPage: true });
    });
  }

  test(`Reveal.js shows the examples of the guide, ${language}`, async ({ page }) => {
    await page.goto(`../samples/reveal/markdown.html?lang=${language}`);
    await expect(page.locator('html')).toHaveAttribute('data-deck', 'ready');
    await expectExamples(page, () => page.getByRole('button', { name: 'next slide' }).click());
  });
}

test('Material: blocks become figures after its own navigation, and after Back', async ({ page }) => {
  // It navigates only to the addresses in the sitemap, which lack this server's port.
  await page.route('**/sitemap.xml', async (route) => {
    const text = await (await route.fetch()).text();
    await route.fulfill({ contentType: 'text/xml', body: text.replaceAll('http://127.0.0.1', new URL(route.request().url()).origin) });
  });
  const sitemap = page.waitForResponse(/sitemap\.xml/);
  await page.goto('../samples/mkdocs-material/');
  await (await sitemap).finished();
  await frames(page);
  await page.evaluate('window.isFirstDocument = true');
  await page.getByRole('link', { name: 'To the examples' }).click();
  await expectExamples(page);
  await page.goBack();
  await expect(page.locator('kvraft-lab')).toHaveCount(0);
  await page.goForward();
  await expectExamples(page);
  expect(await page.evaluate('window.isFirstDocument')).toBe(true);
});

test('mdBook: the print page has drawn its figures when it prints', async ({ notes, page }) => {
  await page.addInitScript(() => {
    window.print = () => {
      const roots = [...document.querySelectorAll('kvraft-lab')].map(({ shadowRoot }) => shadowRoot?.querySelector('.root'));
      document.body.dataset['printed'] = roots.map((root) => root?.getAttribute('data-state')).join();
    };
  });
  await page.goto('../samples/mdbook/print.html');
  await expect(page.locator('body')).toHaveAttribute('data-printed', Array(15).fill('ready').join());
  expect(await printed(page)).toMatch(/Onewrite.*S1567S258S358.*Cantheselogsarise/);
  expect(await notes.errors()).toEqual([]);
});

test('views that are fetched late are in what Vite has bundled', async ({ notes, page }) => {
  await page.goto('../samples/vite/index.html');
  await notes.ready();
  await notes.ask((figure) => figure.seek(5000));
  for (const view of ['spacetime', 'history']) {
    const shown = page.locator(FIGURE).locator(`kvraft-${view}`);
    await shown.scrollIntoViewIfNeeded();
    await expect(shown.locator('canvas, svg').first()).toBeVisible();
  }
  onlyOurs(notes, page);
});

test('Jupyter Book 2: its page shows the widget as its theme does', async ({ notes, page }) => {
  const content = JSON.parse(readFileSync(built('jupyter-book-2/content/index.json'), 'utf8')) as unknown;
  const found: { esm: string; model: Record<string, unknown> }[] = [];
  JSON.stringify(content, (_key, value) => {
    if ((value as { type?: string } | null)?.type === 'anywidget') found.push(value as never);
    return value as unknown;
  });
  expect(found).toHaveLength(1);
  await page.goto('../notes/bad/index.html');
  await page.evaluate(async ({ esm, model }) => {
    const here = document.querySelector('#here') as HTMLElement;
    const el = document.createElement('div');
    here.attachShadow({ mode: 'open' }).append(el);
    const missing = (): never => {
      throw new Error('not implemented');
    };
    const theirs = { get: (name: string) => model[name], set: missing, on: () => {}, off: missing, save_changes: missing, send: missing };
    const { default: widget } = (await import(new URL(`../../samples/jupyter-book-2/public${esm}`, location.href).href)) as {
      default: { render(context: unknown): () => void };
    };
    Object.assign(globalThis, { leave: widget.render({ model: theirs, el }) });
    (el.firstElementChild as HTMLElement).id = 'figure';
  }, found[0] as { esm: string; model: Record<string, unknown> });
  const figure = page.locator(FIGURE);
  await expect(figure.locator('[data-server]')).toHaveCount(5);
  const time = await figure.evaluate(async (element) => {
    const figure = element as KvraftLabElement;
    await figure.seek(2000);
    return figure.time;
  });
  expect(time).toBe(2000);
  await screenshot(page, 'notes-jupyter-book-2');
  // The reader goes on to another page of the book.
  await page.evaluate(() => (globalThis as unknown as { leave(): void }).leave());
  await expect(figure).toHaveCount(0);
  expect(await notes.errors()).toEqual([]);
});

test('Docusaurus, in both languages', async ({ notes, page }) => {
  await page.goto('../samples/docusaurus/');
  await runs(notes, page, 'docusaurus-en');
  await expect(page.locator(FIGURE).getByTestId('title')).toContainText('The leader crashes');
  await page.locator('kvraft-lab[data-block]').scrollIntoViewIfNeeded();
  await page.getByText('Is this history linearizable?').click();
  await expect(page.getByTestId('linearizable').first()).toHaveAttribute('data-verdict', 'illegal');
  await page.goto('../samples/docusaurus/zh-CN/');
  await runs(notes, page, 'docusaurus-zh-CN');
  // It speaks the page's language.
  await expect(page.locator(FIGURE).getByTestId('title')).toContainText(/[\u4e00-\u9fff]/);
  // Rendered without a browser, the tag was there already.
  expect(readFileSync(built('docusaurus/index.html'), 'utf8')).toContain('<kvraft-lab id="figure" scenario="leader-crash"');
  onlyOurs(notes, page);
});

test('Reveal.js: a figure plays while its slide is shown', async ({ notes, page }) => {
  await page.goto('../samples/reveal/index.html');
  await expect(page.locator('html')).toHaveAttribute('data-deck', 'ready');
  expect(await notes.ask((figure) => figure.state === undefined)).toBe(true);
  await page.keyboard.press('ArrowRight');
  await notes.ready();
  const time = (): Promise<number> => notes.ask((figure) => figure.time);
  await expect.poll(time).toBeGreaterThan(5);
  await screenshot(page, 'notes-reveal');
  // The slide is left: it stands still, and goes on when the slide comes back.
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('h2', { hasText: 'Nothing was lost' })).toBeVisible();
  await expect.poll(() => notes.ask((figure) => figure.playing)).toBe(false);
  const left = await time();
  await frames(page);
  expect(await time()).toBe(left);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(time).toBeGreaterThan(left);
  await runs(notes, page, 'reveal-later');
  onlyOurs(notes, page);
});

test.describe('Jupyter', () => {
  let lab: ChildProcess;
  let port = 0;
  let said = '';

  test.beforeAll(async () => {
    [port = 0] = await freePorts(1);
    const program = fileURLToPath(new URL(`python/.venv/${process.platform === 'win32' ? 'Scripts/python.exe' : 'bin/python'}`, import.meta.url));
    lab = spawn(program, [
      '-m', 'jupyterlab', '--no-browser', '--allow-root', `--port=${port}`, '--port-retries=0', '--IdentityProvider.token=',
      '--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate', '--LabApp.news_url=None', `--ServerApp.root_dir=${built('jupyter')}`,
    ], { env: { ...process.env, JUPYTER_PREFER_ENV_PATH: '1', IPYTHONDIR: built('ipython') } });
    for (const stream of [lab.stdout, lab.stderr]) stream?.on('data', (chunk: Buffer) => (said += chunk.toString()));
    await expect.poll(async () => {
      if (lab.exitCode !== null) throw new Error(`Jupyter has ended: ${said.slice(-2000)}`);
      return fetch(`http://127.0.0.1:${port}/api/status`).then((response) => response.ok, () => false);
    }, { timeout: 60_000 }).toBe(true);
  });

  test.afterAll(() => lab.kill());

  test('a widget in JupyterLab tells the kernel its moment', async ({ notes, page }) => {
    test.setTimeout(240_000);
    await page.goto(`http://127.0.0.1:${port}/doc/tree/raft.ipynb`);
    await expect(page.locator('.jp-Notebook')).toBeVisible({ timeout: 60_000 });
    // The toolbar is idle without a kernel too, and running a cell then opens a dialog.
    const idle = page.getByText('Python 3 (ipykernel) | Idle');
    await expect(idle).toBeAttached({ timeout: 60_000 });
    const figure = page.locator('kvraft-lab');
    // A kernel that has just started may miss the first request; a slow one starts over at each retry.
    await expect(async () => {
      await page.locator('.jp-CodeCell .cm-content').first().click();
      await page.keyboard.press('Control+Enter');
      await expect(figure).toBeVisible({ timeout: 30_000 });
    }).toPass({ timeout: 120_000 });
    await figure.evaluate((element) => {
      element.id = 'figure';
    });
    await runs(notes, page, 'jupyter');
    // What the reader sees is what the kernel knows.
    await page.locator('.jp-CodeCell .cm-content').last().click();
    await page.keyboard.press('Control+Enter');
    await expect(page.locator('.jp-OutputArea-output', { hasText: 'The kernel knows: 20000' })).toBeVisible({ timeout: 30_000 });
    // These letters are also Jupyter's keys for adding and deleting cells.
    const value = figure.getByRole('textbox', { name: 'Value' });
    await value.click({ clickCount: 3 });
    await page.keyboard.type('add\n');
    await expect(figure.locator('[data-store="5"]')).toContainText('add', { timeout: 60_000 });
    onlyOurs(notes, page);
  });
});
