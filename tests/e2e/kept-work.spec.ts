/** Each kind of work that the browser keeps, in each situation that could lose it. */
import { readFileSync } from 'node:fs';

import type { BrowserContext } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { solution } from '../stages/solution.ts';
import { codeOf, editorOf, write } from './editor.ts';
import { kept, test, update } from './host.ts';
import { expect, type Locator, type Page } from './lab.ts';
import { examine } from './live.ts';
import { formOf, momentOf, openFile, reload, started, workOf } from './run-ways.ts';
import { hunting } from './wasm-modules.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });
test.setTimeout(120_000);

/** Runs statements on the page's element `it`, or on the figure. */
async function ask<T>(page: Page, code: string) {
  const element = 'kvraft-app:defined, kvraft-lab:defined';
  await page.locator(element).waitFor({ state: 'attached' });
  return page.evaluate<T>(`(async (it) => { await it.ready; ${code} })(document.querySelector('${element}'))`);
}
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const crashed = async (page: Page) =>
  Number(await page.locator('[data-server][data-status=crashed]').getAttribute('data-server'));
const numberIn = (text: string | null) => Number(/Version (\d)/.exec(text ?? '')?.[1]);

async function openEditor(page: Page) {
  await ask(page, '');
  await press(page, 'More');
  await press(page, 'Make a figure');
}

const giveFile = (page: Page, name: string, buffer: Buffer) =>
  page.getByTestId('own-file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

const FAILING_RUN = [
  '{"e":"run","servers":3,"first":0,"test":"Hunt","seed":0}',
  '{"t":5,"e":"say","finding":"gap","damage":true,"text":"A gap."}',
  '{"e":"test","ok":false}\n',
].join('\n');

/** Hunts a program that always fails, and returns the line of its finding. */
async function hunt(page: Page, version: number) {
  const panel = page.locator('kvraft-hunt');
  const isOnFinding = await panel.getByRole('listitem').first().isVisible();
  await giveFile(page, `${version}.wasm`, hunting(FAILING_RUN));
  // A build that is dropped on a finding hunts at once.
  if (!isOnFinding) await examine(page);
  if (!isOnFinding) await panel.getByRole('button', { name: 'Hunt' }).click();
  await expect(panel).toContainText(/[1-9]\d* runs, /);
  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(panel.getByRole('status')).toContainText('1 bug in');
  return panel.getByRole('listitem');
}

const stageOf = (version: number) => (version === 1 ? 'vote' : 'lead');

/**
 * `make` does version 1 or 2 of the work, and `read` says which one the tab shows. Where all tabs share a list,
 * `read` looks for the `version` that the tab has made.
 */
interface Work {
  readonly url: string;
  make(page: Page, version: number): Promise<unknown>;
  read(page: Page, version: number): Promise<number>;
  /** Where the page says that the work is not kept. */
  warning(page: Page): Locator;
  /** Whether the tab asks before it closes then. Left out if that depends on the run which has made the work. */
  readonly asks?: boolean;
}

const WORK: Record<string, Work> = {
  'a run': {
    url: '?seed=42&lang=en',
    make: (page, version) => ask(page, `it.seek(600); it.run('crash ${version}')`),
    read: crashed,
    warning: (page) => page.getByTestId('not-kept'),
    asks: true,
  },
  'a run behind Back': {
    url: '?seed=42&lang=en',
    async make(page, version) {
      await ask(
        page,
        `it.seek(600); it.run('crash ${version}'); await it.openScenario('?scenario=figure-8'); it.run('heal')`,
      );
    },
    async read(page) {
      const seed = () => ask(page, 'return it.seed');
      await ask(page, 'history.back()');
      await expect.poll(seed).toBe('42');
      const version = await crashed(page);
      await page.goForward();
      await expect.poll(seed).not.toBe('42');
      return version;
    },
    warning: (page) => page.getByTestId('not-kept'),
    asks: true,
  },
  'a bookmark': {
    url: '?seed=42&lang=en',
    make: (page, version) => ask(page, `it.seek(600); it.run('bookmark Version ${version}')`),
    read: (page) =>
      ask<string>(page, `return JSON.stringify(it.renderRoot.querySelector('kvraft-scrubber').bookmarks)`).then(
        numberIn,
      ),
    warning: (page) => page.getByTestId('not-kept'),
    asks: true,
  },
  'a figure': {
    url: '?lang=en',
    async make(page, version) {
      await openEditor(page);
      await page.getByLabel('Logs at the start').fill('S1: 1 2\nS2: 1\nS3: 1');
      await page.getByLabel('Caption').fill(`Version ${version}`);
    },
    read: (page) => page.getByLabel('Caption').inputValue().then(numberIn),
    warning: (page) => page.getByTestId('standing'),
    asks: true,
  },
  'a text in Build': {
    url: '?lang=en#build',
    async make(page, version) {
      await press(page, 'New');
      await write(page, `// Version ${version}`);
    },
    read: (page) => codeOf(page).textContent().then(numberIn),
    warning: (page) => editorOf(page).getByRole('status'),
    asks: true,
  },
  'a passed stage': {
    url: '?lang=en#build',
    async make(page, version) {
      await page.getByTestId(`stage-${stageOf(version)}`).click();
      await write(page, `// Version ${version}\n${solution(stageOf(version))}`);
      await codeOf(page).press('ControlOrMeta+Enter');
      await expect(page.getByTestId('check-verdict')).toContainText(`Stage ${version} is done`, { timeout: 45_000 });
    },
    async read(page, version) {
      await page.getByTestId(`stage-${stageOf(version)}`).click();
      await write(page, '// ruined');
      await press(page, 'Open the last text that passed this stage');
      return numberIn(await codeOf(page).textContent());
    },
    warning: (page) => editorOf(page).locator('.standing'),
    asks: true,
  },
  'the findings of a hunt': {
    url: '?lang=en#own-raft',
    make: hunt,
    async read(page, version) {
      await expect(await hunt(page, version)).toContainText('still there');
      return version;
    },
    warning: (page) => page.locator('kvraft-hunt').getByRole('status'),
    asks: false,
  },
  'a dropped file': {
    url: '?lang=en#own-raft',
    async make(page, version) {
      await giveFile(page, `Version ${version}.jsonl`, Buffer.from(FAILING_RUN));
      await expect(page.getByTestId('own-kept')).toContainText(/kept only|cannot keep/);
    },
    read: (page) => page.getByTestId('own-about').textContent().then(numberIn),
    warning: (page) => page.getByTestId('own-kept'),
    asks: false,
  },
  'a solved challenge': {
    url: '?lang=en',
    async make(page, version) {
      const [id, moves] =
        version === 1
          ? ['two-leaders', `it.seek(3000); it.run('isolate leader')`]
          : [
              'split-vote',
              `for (const id of [1, 2, 3, 4]) it.run('timeout ' + id); it.seek(1000); it.run('timeout 1')`,
            ];
      await page.goto(`${page.url().split('?')[0]}?lang=en&challenge=${id}`);
      await expect(page.getByTestId('goals')).toBeVisible();
      await ask(page, `it.pause(); ${moves}; it.seek(it.time + 25_000)`);
      await expect(page.getByTestId('solved')).toBeVisible();
      // Otherwise the run that a reload restores would solve it again.
      await page.getByTestId('challenge-again').click();
    },
    async read(page, version) {
      await expect(page.getByTestId('moves')).toContainText(/Actions: 0.*solved this before/s);
      return version;
    },
    warning: (page) => page.getByTestId('note'),
  },
  'the progress in a lesson': {
    url: '?lang=en&lesson=one-server',
    make: (page, version) => ask(page, `it.guide.go(${version}); it.requestUpdate(); await it.updateComplete`),
    read: (page) => ask(page, 'return it.guide.step'),
    warning: (page) => page.getByTestId('note'),
    asks: false,
  },
  'the session of an embedded figure': {
    url: 'embed.html?lang=en&seed=5&session=mine',
    make: (page, version) => ask(page, `it.reset(); await it.seek(600); await it.act('crash ${version}')`),
    read: crashed,
    warning: (page) => page.getByTestId('note'),
    asks: false,
  },
};

const FULL = `Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };
  IDBObjectStore.prototype.put = function () { this.transaction.abort(); }`;
const BLOCKED = `for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
  Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError'); } })`;

async function opened(context: BrowserContext, url: string) {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

for (const [name, work] of Object.entries(WORK)) {
  test(`${name}: each of two tabs keeps its own through reloads @details`, async ({ context, address }) => {
    const tabs = [await opened(context, address + work.url), await opened(context, address + work.url)] as const;
    const versions = async () => [await work.read(tabs[0], 1), await work.read(tabs[1], 2)];
    // A tab that starts later continues what the other one has kept.
    for (const tab of tabs) await ask(tab, '');
    for (const [i, tab] of tabs.entries()) await work.make(tab, i + 1);
    for (const tab of [...tabs, ...tabs]) {
      await tab.reload();
      await ask(tab, '');
    }
    await expect.poll(versions).toEqual([1, 2]);
  });

  const tag = ['a run', 'a figure', 'a text in Build'].includes(name) ? '' : ' @details';
  test(`${name}: a tab that opens later does not overwrite it${tag}`, async ({ context, address }) => {
    const tabs: Page[] = [];
    for (const version of [1, 2]) {
      const tab = await opened(context, address + work.url);
      tabs.push(tab);
      await ask(tab, '');
      await work.make(tab, version);
      // A reload keeps the work at once.
      await tab.reload();
      await ask(tab, '');
    }
    await tabs[0]!.reload();
    await ask(tabs[0]!, '');
    await expect.poll(async () => [await work.read(tabs[0]!, 1), await work.read(tabs[1]!, 2)]).toEqual([1, 2]);
  });

  for (const [state, script] of Object.entries({ full: FULL, blocked: BLOCKED })) {
    test(`${name}: with ${state} storage it stays in the tab, which says so @details`, async ({ context, address }) => {
      await context.addInitScript(script);
      const page = await opened(context, address + work.url);
      await work.make(page, 1);
      await expect(work.warning(page)).toContainText('browser cannot keep');
      await expect.poll(() => work.read(page, 1)).toBe(1);
      const asks = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
      if (work.asks !== undefined) await expect.poll(asks).toBe(work.asks);
    });
  }
}

// An update is a reload of one tab, so one kind of work suffices here.
test('two tabs keep their runs through an update', async ({ context, host, address }) => {
  const work = WORK['a run']!;
  const tabs = [await opened(context, address + work.url), await opened(context, address + work.url)] as const;
  const versions = async () => [await work.read(tabs[0], 1), await work.read(tabs[1], 2)];
  for (const [i, tab] of tabs.entries()) await work.make(tab, i + 1);
  await expect.poll(() => kept(tabs[1]), { timeout: 30_000 }).toBe(true);
  await tabs[0].evaluate('window.stays = true');
  host.change('index.html', (text) => text.replace('<title>', '<title>New '));
  host.publish();
  await update(tabs[1]);
  await tabs[1].getByTestId('update').click({ timeout: 30_000 });
  await expect(tabs[1]).toHaveTitle(/^New /);
  expect(await tabs[0].evaluate('window.stays')).toBe(true);
  await expect.poll(versions).toEqual([1, 2]);
  await tabs[0].reload();
  await expect.poll(versions).toEqual([1, 2]);
});

test('a session that a later tab has reset stays reset there @details', async ({ context, address }) => {
  const work = WORK['the session of an embedded figure']!;
  const first = await opened(context, address + work.url);
  await work.make(first, 1);
  await first.reload();
  const later = await opened(context, address + work.url);
  expect(await crashed(later)).toBe(1);
  await ask(later, 'it.reset()');
  await later.reload();
  expect(await ask(later, 'return it.time')).toBe(0);
});

test('a duplicated tab and its original each keep their session', async ({ context, address }) => {
  const work = WORK['the session of an embedded figure']!;
  const first = await opened(context, address + work.url);
  await work.make(first, 3);
  await first.reload();
  await ask(first, '');
  // Such a tab begins with a copy of the session storage, as a duplicated one does.
  const [second] = await Promise.all([context.waitForEvent('page'), first.evaluate('void open(location.href)')]);
  expect(await crashed(second)).toBe(3);
  for (const [i, tab] of [first, second].entries()) await work.make(tab, i + 1);
  for (const tab of [first, second, first, second]) {
    await tab.reload();
    await ask(tab, '');
  }
  expect([await crashed(first), await crashed(second)]).toEqual([1, 2]);
});

test('figures of closed tabs are listed, and two tabs on one figure keep both versions', async ({
  context,
  address,
}) => {
  const first = await opened(context, `${address}?lang=en`);
  await WORK['a figure']!.make(first, 1);
  await first.close();
  const tabs = [await opened(context, `${address}?lang=en`), await opened(context, `${address}?lang=en`)];
  for (const tab of tabs) {
    await openEditor(tab);
    await tab
      .getByTestId('kept-figures')
      .getByRole('button', { name: /^My figure/ })
      .click();
  }
  for (const [i, tab] of tabs.entries()) await tab.getByLabel('Title').fill(`Tab ${i}`);
  await expect(tabs[1]!.getByTestId('standing')).toContainText('Both versions are kept');

  const later = await opened(context, `${address}?lang=en`);
  const list = later.getByTestId('kept-figures').locator('.figure');
  await openEditor(later);
  await expect(list).toHaveText([/Tab 1/, /Tab 0/]);
  await press(later, 'Delete Tab 0');
  await expect(list).toHaveText([/Tab 1/]);
  await later.keyboard.press('Enter');
  await expect(list).toHaveCount(2);
});

test('in a frame of another site, Build says that the text may not last @details', async ({ page, address }) => {
  await page.goto(`${address.replace('127.0.0.1', 'localhost')}404.html`);
  await page.setContent(
    `<iframe src="${address}?lang=en#build&stage=repair&embed" width="100%" height="760"></iframe>`,
  );
  const status = page.frameLocator('iframe').locator('kvraft-editor').getByRole('status');
  await expect(status).toContainText('may delete your text');
  await expect(status.getByRole('link')).toHaveAttribute('href', /lang=en#build&stage=repair$/);
});

test.describe(() => {
  test.use({ serviceWorkers: 'block' });

  for (const [part, before, meanwhile] of [
    ['query', '', `it.run('crash 2')`],
    ['fragment', `it.run('crash 3'); it.seek(900); it.seek(500); it.run('crash 2')`, 'it.seek(1500)'],
  ]) {
    test(`a run outlasts a reload during which the URL's ${part} changes`, async ({ page, address }) => {
      await page.goto(`${address}?seed=42&lang=en`);
      await ask(page, `it.seek(600); ${before}; it.pause(); it.seek(700)`);
      await expect(page).toHaveURL(/at=700/);
      const { branches } = await workOf(page);
      // As on a slow connection. Playwright cannot reach the page until the response comes, so the page acts by a timer.
      await page.route(/lang=en/, (route) => void setTimeout(() => void route.continue(), 2000), { times: 1 });
      const loaded = page.waitForEvent('load');
      await ask(page, `setTimeout(() => { location.reload(); setTimeout(() => { ${meanwhile} }, 200) }, 100)`);
      await loaded;
      await started(page);
      expect(await crashed(page)).toBe(2);
      expect((await workOf(page)).branches).toHaveLength(branches.length);
      await expect(page.getByTestId('kept-run')).toBeHidden();
    });
  }
});

test('a new visit of the last URL offers the branches that its link lacks', async ({ page, address }) => {
  await page.goto(`${address}?seed=42&lang=en`);
  await ask(
    page,
    `it.seek(600); it.run('crash 3'); it.seek(900); it.seek(500); it.run('crash 2'); it.pause(); it.seek(700)`,
  );
  await expect(page).toHaveURL(/at=700/);
  const last = page.url();
  await page.goto('about:blank');
  await page.goto(last);
  await page.getByTestId('replay').click();
  await expect.poll(async () => (await workOf(page)).branches.length).toBe(2);
});

test('a long run is offered after each reload, until it is replayed @details', async ({ page, address }) => {
  await page.goto(`${address}?seed=42&lang=en`);
  const hash = await ask(page, `it.seek(600); it.run('all work 20 50'); it.seek(2_800_000); return it.hash`);
  for (let i = 0; i < 2; i++) {
    await page.reload();
    await expect(page.getByTestId('kept-run')).toContainText('is kept');
  }
  await page.getByTestId('replay').click();
  await expect(page.getByTestId('kept-run')).toBeHidden({ timeout: 90_000 });
  expect(await ask(page, 'return it.hash')).toBe(hash);
});

test('a shared URL opens at its caption and with its seed, in a figure and as a pasted text', async ({
  page,
  address,
}) => {
  await page.goto(`${address}?scenario=leader-crash&caption=3&lang=en`);
  const time = await ask(page, 'return it.time');
  await ask(page, `await it.openScenario('See ${address}?scenario=figure-8&amp;seed=5&amp;caption=2.')`);
  await expect(page).toHaveURL(/figure-8&seed=5&caption=2/);
  await page.goto(`${address}embed.html?scenario=leader-crash&caption=3#b=5:here`);
  expect(await ask(page, 'return it.time')).toBe(time);
});

test('a second long run is offered beside the first @details', async ({ page, address }) => {
  await page.goto(`${address}?seed=42&lang=en`);
  const offers = page.getByTestId('kept-run');
  for (const [i, end] of [2_800_000, 2_900_000].entries()) {
    await ask(page, `it.seek(600); it.run('all work 20 50'); it.seek(${end})`);
    await page.reload();
    await expect(offers).toHaveCount(i + 1);
  }
  const first = await offers.first().innerText();
  await offers.last().getByRole('button').last().click();
  await expect(offers).toHaveText([first], { useInnerText: true });
});

test('a run whose restoring the reader has ended can be replayed @details', async ({ page, address }) => {
  await page.goto(`${address}?seed=42&lang=en`);
  const hash = await ask(page, `it.seek(600); it.run('all work 20 50'); it.seek(1_800_000); return it.hash`);
  await page.reload();
  await page.waitForFunction(`document.querySelector('kvraft-app').view?.servers.length`);
  await page.waitForTimeout(300);
  await page.evaluate(`document.querySelector('kvraft-app').run('reset')`);
  await expect(page.getByTestId('kept-run')).toContainText('is kept');
  await page.getByTestId('replay').click();
  await expect(page.getByTestId('kept-run')).toBeHidden({ timeout: 90_000 });
  expect(await ask(page, 'return it.hash')).toBe(hash);
});

test('the page says when a link gives another run', async ({ page, address }) => {
  await page.goto(`${address}?scenario=leader-crash&caption=3&lang=en`);
  await press(page, 'Share');
  const link = await page.getByTestId('link').inputValue();
  await page.goto(`${link.replace(/.{8}$/, '00000000')}`.replace('?', '?lang=en&'));
  await expect(page.getByTestId('note')).toContainText('differs from the run that was shared');
  await expect(page).not.toHaveURL(/#/);
  await ask(page, `await it.openScenario('?scenario=figure-8')`);
  await expect(page.getByTestId('note')).toBeHidden();
  await ask(page, `await it.openScenario(${JSON.stringify(link)})`);
  await expect(page).toHaveURL(/leader-crash&caption=3/);
  await page.goto(link.replace('?', 'embed.html?lang=en&').replace(/.{8}$/, '00000000'));
  await expect(page.getByTestId('note')).toContainText('differs from the run that was shared');
});

/** Gives a tab the storage and the history that a release has left, and checks the runs of its two entries. */
async function withStored(release: string, context: BrowserContext, baseURL: string | undefined) {
  type Entry = { url: string; state: object; time: number; hash: string; branch: number };
  const stored = JSON.parse(readFileSync(new URL(`./stored-${release}.json`, import.meta.url), 'utf8'));
  const [left, last] = stored.entries as [Entry, Entry];
  const shown = (page: Page) =>
    page.locator('kvraft-app').evaluate(({ time, hash, branch }: KvraftApp) => ({ time, hash, branch }));
  const page = await opened(context, `${baseURL}icon.svg`);
  await page.evaluate(({ local, session, entries }) => {
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
    for (const { state, url } of entries) history.pushState(state, '', `./${url}`);
  }, stored);
  await page.reload();
  await ask(page, '');
  expect(last).toMatchObject(await shown(page));
  await expect
    .poll(() => ask(page, `return it.renderRoot.querySelector('kvraft-scrubber')?.bookmarks`))
    .toMatchObject([{ name: 'my moment' }]);
  await page.goBack();
  await expect.poll(() => shown(page)).toEqual({ time: left.time, hash: left.hash, branch: left.branch });
  return { page, stored };
}

test('what release 0.1.5 stored opens whole @tools @journey', async ({ context, baseURL }) => {
  const { page, stored } = await withStored('0.1.5', context, baseURL);
  await openEditor(page);
  await expect(page.getByTestId('kept-figures').locator('.figure')).toHaveCount(2);
  await page.getByRole('button', { name: /^Second figure/ }).click();
  await expect(page.getByLabel('Logs at the start')).toHaveValue('S1:  3 4 leader\nS2: 3\nS3: 3');
  await page.goto('./?lang=en&lesson=one-server');
  expect(await ask(page, 'return it.guide.step')).toBe(1);
  await page.goto('./?lang=en#build');
  await expect(codeOf(page)).toHaveText('// my Raft');
  await page.goto('./embed.html?seed=5&session=mine&lang=en');
  expect(await ask(page, 'return { time: it.time, hash: it.state.hash }')).toEqual(stored.figure);
});

test('what release 0.1.6 stored opens whole @tools @journey', async ({ context, baseURL }) => {
  const { page, stored } = await withStored('0.1.6', context, baseURL);
  await expect(page.getByTestId('futures-button')).toHaveText('2');
  await openEditor(page);
  await page.getByRole('button', { name: /^My figure/ }).click();
  await expect(page.getByLabel('Caption')).toHaveValue('Version 1');

  const visit = async (url: string) => {
    await page.goto('./icon.svg');
    await page.goto(`./${url}`);
    await ask(page, '');
  };
  await visit(stored.link);
  expect(stored.entries[0]).toMatchObject(await ask(page, 'return { time: it.time, hash: it.hash }'));
  await visit('?lang=en#build');
  await expect(codeOf(page)).toHaveText('// Version 2');
  await visit('?lang=en&challenge=two-leaders');
  await WORK['a solved challenge']!.read(page, 1);
  for (const name of ['a passed stage', 'the findings of a hunt', 'the progress in a lesson']) {
    await visit(WORK[name]!.url);
    expect(await WORK[name]!.read(page, 1), name).toBe(1);
  }
  await visit('embed.html?seed=5&session=mine&lang=en');
  expect(await ask(page, 'return { time: it.time, hash: it.state.hash }')).toEqual(stored.figure);
});

test.describe('what release 0.1.7 stored opens whole:', () => {
  test.use({ serviceWorkers: 'block' });

  /** `run` and `key` are what that release showed. An entry without a run is the one before Follow or Experiment. */
  type Entry = { about: string; url: string; state: object; run?: object; key?: string; words?: string };
  const stored = JSON.parse(readFileSync(new URL('./stored-0.1.7.json', import.meta.url), 'utf8'));
  const all: readonly Entry[] = stored.entries;

  /** Gives the tab all of the storage and these entries of its history, and loads the last one. */
  async function load(page: Page, entries: readonly Entry[]) {
    await page.goto('./icon.svg');
    await page.evaluate(
      (given) => {
        Object.assign(localStorage, given.local);
        Object.assign(sessionStorage, given.session);
        for (const { state, url } of given.entries) history.pushState(state, '', `./${url}`);
      },
      { local: stored.local, session: stored.session, entries },
    );
    if (0 < entries.length) await reload(page);
  }

  async function expectShown(page: Page, { about, run, key, words }: Entry) {
    await expect.poll(async () => ({ ...(await momentOf(page)), ...(await workOf(page)) }), about).toEqual(run);
    if (key !== undefined) await expect.poll(() => formOf(page), about).toMatchObject({ key });
    if (words !== undefined) await expect(page.getByTestId('headline'), about).toHaveText(words);
    if (about === 'a challenge') await expect(page.getByTestId('moves')).toContainText('Actions: 2');
    await expect(page.getByTestId('note').or(page.getByTestId('kept-run')), about).toHaveCount(0);
  }

  for (const [i, entry] of all.entries()) {
    if (entry.run === undefined) continue;
    test(`${entry.about}, also after a second reload`, async ({ page }) => {
      await load(page, all.slice(0, i + 1));
      await expectShown(page, entry);
      await reload(page);
      await expectShown(page, entry);
    });
  }

  test('each entry behind Back @journey', async ({ page }) => {
    await load(page, all);
    for (const entry of all.slice(0, -1).reverse()) {
      await page.goBack();
      if (entry.about === 'before Experiment') await expect(page.getByTestId('lesson-words')).toBeVisible();
      else if (entry.about === 'before Follow') {
        await expect(page.getByTestId('store-put'), 'Back ends following').toBeVisible();
        expect(await workOf(page)).toMatchObject({ branches: [{ end: 900 }] });
      } else await expectShown(page, entry);
    }
  });

  test('the sessions of figures, also after a second reload', async ({ page }) => {
    await load(page, []);
    const shown = () => ask(page, 'return { time: it.time, hash: it.state.hash }');
    for (const { url, ...figure } of stored.figures) {
      await page.goto(`./${url}`);
      expect(await shown(), url).toEqual(figure);
      await page.reload();
      expect(await shown(), url).toEqual(figure);
    }
  });

  test('a text in Build, a stage, a hunt and a lesson @tools @journey', async ({ page }) => {
    await load(page, []);
    const versions = {
      'a text in Build': 2,
      'a passed stage': 1,
      'the findings of a hunt': 1,
      'the progress in a lesson': 1,
    };
    for (const [name, version] of Object.entries(versions)) {
      await page.goto('./icon.svg');
      await page.goto(`./${WORK[name]!.url}`);
      await started(page);
      await expect.poll(() => WORK[name]!.read(page, version), name).toBe(version);
    }
  });

  test('a link, a file and the tag of an HTML file', async ({ page }) => {
    const { link, file, tag } = stored;
    const bookmarks = [{ tick: 900, name: 'sent' }];
    await page.goto(`./${link.link}`);
    await started(page);
    expect(await momentOf(page)).toEqual(link.run);
    expect(await workOf(page)).toMatchObject({ bookmarks });
    await openFile(page, { name: 'kvraft-figure.html', buffer: Buffer.from(tag.text) });
    await expect.poll(() => momentOf(page)).toEqual(tag.run);
    expect(await workOf(page)).toMatchObject({ bookmarks, branches: [{ end: 1500, hash: link.run.hash }] });
    await openFile(page, { name: 'kvraft-session.json', buffer: Buffer.from(file.text) });
    await expect.poll(() => momentOf(page)).toEqual(file.run);

    await page.goto('./404.html');
    await page.setContent(`<script type="module" src="embed/kvraft-lab.js"></script>${tag.text}`);
    expect(tag.run).toMatchObject(await ask(page, 'return { time: it.time, hash: it.state.hash }'));
  });

  test('a hand-in, which is judged if the URL names its challenge', async ({ page }) => {
    const { link, run } = stored.handIn;
    await page.goto(`./?lang=en${link}`);
    await ask(page, `it.seek(${run.time})`);
    expect(await momentOf(page)).toEqual(run);
    await page.goto(`./?challenge=two-leaders&lang=en${link}`);
    await expect(page.getByTestId('solved')).toBeVisible();
    expect(await momentOf(page)).toEqual(run);
  });
});
