// The first load of a bare address: a still picture until the scripts are there, and only what the first screen needs.
import type { Locator } from '@playwright/test';

import { expect, LEADER, REST, test } from './lab.ts';

test.use({ allPanels: false });

const centres = (circles: Locator): Promise<number[]> =>
  circles.evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).flatMap((box) => [box.x + box.width / 2, box.y + box.height / 2]));

for (const [locale, width, height, title, action] of [
  ['en', 1440, 900, 'Five servers keep one store.', 'Crash the leader'],
  ['zh-CN', 390, 844, '五台服务器，共同保存一份数据。', '领导者'],
] as const) {
  test.describe(locale, () => {
    test.use({ locale, viewport: { width, height } });

    test('the cluster appears where the still picture has shown it', async ({ page }) => {
      let release = (): void => {};
      const released = new Promise<void>((resolve) => (release = resolve));
      await page.route('**/assets/*', (route) => released.then(() => route.continue()));
      await page.goto('./', { waitUntil: 'commit' });
      await expect(page.locator('#still p:visible b')).toHaveText(title);
      await expect(page.locator('#still div b:visible')).toHaveCount(5);
      const before = await centres(page.locator('#still div b'));
      release();
      await expect(page.locator('#still')).toHaveCount(0);
      const servers = page.locator('kvraft-ring [data-server] .body');
      await expect(servers).toHaveCount(5);
      await expect.poll(async () => Math.max(...(await centres(servers)).map((at, i) => Math.abs(at - (before[i] ?? 0))))).toBeLessThan(4);
    });

    test('a leader is elected without the whole core, the closed panels and the other language', async ({ page }) => {
      const withheld = [REST, /\/panels-/, /\/zh-cn-(?!first)/, locale === 'en' ? /\/zh-cn-/ : /\/english-/];
      for (const file of withheld) await page.route(file, () => {});
      await page.goto('./');
      await expect(page.locator(LEADER)).toBeVisible({ timeout: 30_000 });
      await expect(page.getByTestId('act-crash')).toContainText(action);
      // A click must not freeze the page while it waits for the whole core.
      await page.getByTestId('act-crash').click();
      await expect(page.getByTestId('act-crash')).toHaveClass('pending');
    });
  });
}

test('the still picture does not hide a core that cannot be loaded', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('./');
  await expect(page.getByTestId('load-failed')).toBeVisible();
  await expect(page.locator('#still')).toHaveCount(0);
});
