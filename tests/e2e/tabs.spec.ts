/** The example with a real server in each tab. */
import { readFileSync } from 'node:fs';

import type { BrowserContext } from '@playwright/test';
import { expect, test, type Page } from './lab.ts';

const SLOWLY = { timeout: 30_000 };

async function openTab(context: BrowserContext, role: RegExp): Promise<Page> {
  const tab = await context.newPage();
  await tab.goto('./examples/tabs/?lang=en');
  await expect(tab.locator('#role')).toHaveText(role);
  return tab;
}

async function leaderOf(tabs: Page[]): Promise<Page> {
  const leaders = async () => {
    const titles = await Promise.all(tabs.map((tab) => tab.title()));
    return tabs.filter((_, at) => titles[at]?.endsWith('leader'));
  };
  let found: Page[] = [];
  await expect.poll(async () => (found = await leaders()).length, SLOWLY).toBe(1);
  return found[0]!;
}

async function append(tab: Page, value: string): Promise<void> {
  await tab.getByLabel('Value').fill(value);
  await tab.getByRole('button', { name: 'Append' }).click();
  await expect(tab.locator('#result')).toHaveText('OK', SLOWLY);
}

test("each write takes effect once although the leader's tab is closed, and survives all tabs @details", async ({
  context,
}) => {
  test.slow();
  let tabs: Page[] = [];
  for (const id of [1, 2, 3]) tabs.push(await openTab(context, new RegExp(`^S${id} `)));
  const client = await openTab(context, /This tab is a client/);
  const values = Array.from({ length: 30 }, (_, at) => `${at},`);
  for (const [at, value] of values.entries()) {
    const leader = at % 10 === 5 ? await leaderOf(tabs) : undefined;
    // Closed at the moment at which the write has reached its log.
    const hasIt = (text: string) => document.getElementById('log')?.textContent.includes(` x ${text}`);
    const closed = leader?.waitForFunction(hasIt, value, { polling: 1, timeout: 2000 });
    await Promise.all([append(client, value), closed?.catch(() => undefined).then(() => leader?.close())]);
    if (leader === undefined) continue;
    await append(client, '');
    tabs = [...tabs.filter((tab) => tab !== leader), await openTab(context, /^S\d /)];
  }
  const stored = `x = ${values.join('')}`;
  for (const tab of tabs) await expect(tab.locator('#store')).toHaveText(stored, SLOWLY);

  for (const tab of tabs) await tab.close();
  const [first] = [await openTab(context, /no leader/), await openTab(context, /^S\d /)];
  await first.getByRole('button', { name: 'Get' }).click();
  await expect(first.locator('#result')).toHaveText(values.join(''), SLOWLY);
});

test('the log shows that a Clerk opens its session before its first Append @details', async ({ context }) => {
  const leader = await leaderOf([await openTab(context, /^S1 /), await openTab(context, /^S2 /)]);
  await append(leader, 'a');
  await expect(leader.locator('#store')).toHaveText('x = a');
  const log = await leader.locator('#log').innerText();
  expect(log.match(/opensession|append.*/g)).toEqual(['opensession', 'append x a · request 1']);
});

/** The disk of a cluster of one server, as the example stored it before release 0.1.6: with x = a, and without a rule. */
const DISK_WITHOUT_RULE: unknown = JSON.parse(readFileSync(new URL('./stored-tabs.json', import.meta.url), 'utf8'));

/** Reads the disk of S1, or replaces it. */
const useDisk = (state?: unknown) =>
  new Promise<string>((resolve) => {
    const opening = indexedDB.open('kvraft-tabs-1');
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('disk'));
    opening.addEventListener('success', () => {
      const store = opening.result.transaction('disk', 'readwrite').objectStore('disk');
      const request = state === undefined ? store.get('state') : store.put(state, 'state');
      const asArray = (_: string, value: unknown) => (value instanceof Uint8Array ? [...value] : value);
      store.transaction.addEventListener('complete', () => resolve(JSON.stringify(request.result, asArray)));
    });
  });

test('a cluster that was stored without a session rule gets one, and keeps its data', async ({ context, page }) => {
  // The first level of the tests reads this file too, and does not build that module.
  const bindings = await import('../../wasm/pkg/server-node.js');
  await bindings.default();
  await page.goto('./scenarios/index.json');
  await page.evaluate(useDisk, DISK_WITHOUT_RULE);
  const tab = await openTab(context, /^S1 /);
  const storedRule = async () => {
    const durable = JSON.parse(await page.evaluate(useDisk, undefined));
    return new bindings.Server({ id: 1, servers: [1], sessions_max: 100, durable }).session_rule();
  };
  await expect.poll(storedRule, SLOWLY).toEqual({ sessions_max: 100 });
  await append(tab, 'b');
  await expect(tab.locator('#store')).toHaveText('x = ab');
});

test('a key that is too long is refused, and the next call works @details', async ({ context }) => {
  const [tab] = [await openTab(context, /^S1 /), await openTab(context, /^S2 /)];
  await tab.getByLabel('Key').fill('k'.repeat(2000));
  await tab.getByRole('button', { name: 'Put' }).click();
  await expect(tab.locator('#result')).toContainText('at most 1024');
  await tab.getByLabel('Key').fill('<b>');
  await append(tab, '1');
  await expect(tab.locator('#store')).toHaveText('<b> = 1');
});

test("the page's help links to the example @details", async ({ page }) => {
  await page.goto('./?seed=42&lang=zh-CN');
  await page.getByRole('button', { name: '帮助', exact: true }).click();
  await page.getByTestId('example-tabs').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('每个标签页一台 Raft 服务器', {
    useInnerText: true,
  });
});
