/** The page's typeface arrives after the core, and moves no part of the page. The element has none. */
import { expect, test, type Page } from './lab.ts';

test.use({ allPanels: false, viewport: { width: 1366, height: 768 } });

const loadedFaces = (page: Page) =>
  page.evaluate(() =>
    [...document.fonts]
      .filter(({ status }) => status === 'loaded')
      .map(({ family }) => family)
      .join(),
  );

test('the page takes input without its typeface, and keeps its layout when that arrives @details', async ({ page }) => {
  const { promise: allowed, resolve: allow } = withResolver();
  await page.route('**/*.woff2', (route) => allowed.then(() => route.continue()));
  await page.goto('?seed=42&at=900&lang=en', { waitUntil: 'commit' });
  await page.getByTestId('open-S2').click();
  await expect(page.getByTestId('server-disk')).toBeVisible();
  const places = () =>
    page
      .locator('header.bar, kvraft-headline, kvraft-ring, kvraft-store-form, [data-row], .time')
      .evaluateAll((parts) => parts.map((part) => JSON.stringify(part.getBoundingClientRect())));
  const before = await places();
  expect(await loadedFaces(page)).not.toContain('KVRaft Inter');
  allow();
  await expect.poll(() => loadedFaces(page)).toContain('KVRaft Inter');
  expect(await places()).toEqual(before);
  expect(await (await page.request.get('assets/inter-licence.txt')).text()).toContain('SIL Open Font License');
});

test('the element adds no font to its host', async ({ page }) => {
  await page.goto('embed.html?seed=42&at=900');
  await expect(page.locator('[data-server="1"]')).toBeVisible();
  expect(await page.evaluate(() => document.fonts.size)).toBe(0);
});

function withResolver() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}
