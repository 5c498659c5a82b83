/** The ways in which a reader passes a run on, and what must be the same at their end. */
import { readFileSync } from 'node:fs';

import type { BrowserContext } from '@playwright/test';

import type { KvraftShare } from '../../www/src/dialogs/share.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import { DRAWN, frames } from './frames.ts';
import { expect, test as base, type Locator, type Page } from './lab.ts';

export interface SavedFile {
  readonly name: string;
  readonly buffer: Buffer;
}

export async function started(page: Page): Promise<void> {
  await page.locator('kvraft-app:defined').evaluate((app: KvraftApp) => app.ready);
  await frames(page, DRAWN);
}

export async function reload(page: Page): Promise<void> {
  await page.reload();
  await started(page);
}

/** The moment, the hash and each server's store. */
export function momentOf(page: Page) {
  return page.locator('kvraft-app').evaluate((app: KvraftApp) => {
    const { engine } = app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen().run;
    const stores = engine!.view().servers.map(({ id }) =>
      engine!
        .inspect(id)
        .store.map(({ key, value }) => `${key}=${value}`)
        .join(' '),
    );
    return { time: app.time, hash: app.hash, stores };
  });
}

/** What the form shows; undefined on a screen without one. */
export async function formOf(page: Page) {
  const [form] = await page.locator('kvraft-store-form').evaluateAll((forms) =>
    forms.map(({ shadowRoot }) => {
      const text = (name: string) => shadowRoot!.querySelector<HTMLInputElement>(`[name=${name}]`)?.value;
      const list = shadowRoot!.querySelector('select');
      const client = list?.value ?? shadowRoot!.querySelector('.clients [aria-pressed=true]')?.textContent;
      return { client, key: text('key'), value: text('value') };
    }),
  );
  return form;
}

/** What the run has beside its moment. The browser and a file keep it. */
export function workOf(page: Page) {
  return page.locator('kvraft-app').evaluate((app: KvraftApp) => {
    const { engine, bookmarks } = app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen().run;
    const branches = engine!.branches().map(({ name = '', start, end, hash }) => ({ name, start, end, hash }));
    return { branch: app.branch, branches, bookmarks: bookmarks.list };
  });
}

export const runOf = async (page: Page) => ({ ...(await momentOf(page)), form: await formOf(page) });
export const wholeRunOf = async (page: Page) => ({ ...(await runOf(page)), ...(await workOf(page)) });

/** Opens a sheet by its button in the header, or in the menu More. */
export async function openSheet(page: Page, id: string): Promise<void> {
  const button = page.locator(`header [popovertarget=${id}]:visible`);
  if ((await button.count()) === 0) await page.getByTestId('more').click();
  await button.first().click();
  await expect(page.locator(`#${id}`)).toBeVisible();
}

export async function inShare<T>(page: Page, take: () => Promise<T>): Promise<T> {
  await openSheet(page, 'share');
  const taken = await take();
  await page.keyboard.press('Escape');
  await expect(page.locator('#share')).toBeHidden();
  return taken;
}

export async function downloaded(button: Locator): Promise<SavedFile> {
  const [download] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  return { name: download.suggestedFilename(), buffer: readFileSync(await download.path()) };
}

export const sharedLink = (page: Page) => inShare(page, () => page.getByTestId('link').inputValue());
export const savedFile = (page: Page) => inShare(page, () => downloaded(page.getByTestId('download')));
export const savedFigure = (page: Page) => inShare(page, () => downloaded(page.getByTestId('download-html')));

export async function chooseFile(button: Locator, file: SavedFile): Promise<void> {
  const [chooser] = await Promise.all([button.page().waitForEvent('filechooser'), button.click()]);
  await chooser.setFiles({ ...file, mimeType: 'application/octet-stream' });
}

/** Share > Open a file. */
export async function openFile(page: Page, file: SavedFile): Promise<void> {
  await openSheet(page, 'share');
  await chooseFile(page.getByTestId('share-open'), file);
  await expect(page.locator('#share')).toBeHidden();
}

/** Unfolds the fields for a file and a pasted text in Learn. */
export async function ownFields(page: Page): Promise<Locator> {
  await openSheet(page, 'learn');
  const own = page.locator('[data-topic=own]');
  if ((await page.locator('#learn details.all').getAttribute('open')) === null)
    await page.getByTestId('learn-all').click();
  if ((await own.getAttribute('open')) === null) await own.locator('summary').click();
  return own;
}

export async function paste(page: Page, text: string): Promise<void> {
  await (await ownFields(page)).getByTestId('paste').fill(text);
  await page.getByTestId('open-pasted').click();
  await expect(page.locator('#learn')).toBeHidden();
}

/** A test whose `visit` opens a URL in a second browser, which has nothing stored. */
export const test = base.extend<{ visit: (url: string) => Promise<Page> }>({
  visit: async ({ browser, uncaught }, use) => {
    const readers: BrowserContext[] = [];
    await use(async (url) => {
      const reader = uncaught.watch(await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' }));
      readers.push(reader);
      const page = await reader.newPage();
      await page.goto(url);
      await started(page);
      return page;
    });
    for (const reader of readers) await reader.close();
  },
});

/** Pauses at a moment, which a pointer cannot hit. */
export async function goTo(page: Page, time: number): Promise<void> {
  await page.locator('kvraft-app').evaluate((app: KvraftApp, tick) => (app.pause(), app.seek(tick)), time);
  await expect.poll(() => page.locator('kvraft-app').evaluate((app: KvraftApp) => app.time)).toBe(time);
}

/** Presses a button that acts. That lets time run, so this pauses in the same task. */
export async function actBy(button: Locator): Promise<void> {
  await button.page().evaluate(() => {
    addEventListener('click', () => document.querySelector<KvraftApp>('kvraft-app')!.pause(), { once: true });
  });
  await button.click();
}

/** Isolates the leader by its menu. */
export async function isolateLeader(page: Page): Promise<void> {
  await page.locator('[data-server][data-role=leader]').click();
  await actBy(page.getByRole('menuitem', { name: /^Isolate/ }));
}

/** Puts a value with the form, and lets 300 ms pass. */
export async function put(page: Page, key: string, value: string): Promise<void> {
  const { time } = await momentOf(page);
  await page.locator('kvraft-store-form [name=key]').fill(key);
  await page.locator('kvraft-store-form [name=value]').fill(value);
  await actBy(page.getByTestId('store-put'));
  await goTo(page, time + 300);
}
