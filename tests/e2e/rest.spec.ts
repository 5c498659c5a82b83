import { expect, LEADER, REST, test } from './lab.ts';

test('the rest of the core loads by itself, and no frame waits for it', async ({ lab, page }) => {
  const asked: string[] = [];
  page.on('request', (request) => {
    if (REST.test(request.url())) asked.push(request.resourceType());
  });
  await lab.open('?seed=42&lang=en');
  await lab.leader();
  await expect.poll(() => asked).toEqual(['fetch']);
  await lab.type('crash leader');
  await expect(lab.replies.first()).toBeVisible();
  expect(asked).toEqual(['fetch']);
});

test('touching the page loads the rest at once', async ({ lab, page }) => {
  // The timer must not trigger the fetch.
  await page.addInitScript(() => {
    const set = window.setTimeout.bind(window);
    Object.assign(window, { setTimeout: (then: () => void, ms = 0) => (ms < 2000 ? set(then, ms) : 0) });
  });
  await lab.open('?seed=42&lang=en');
  const asked = page.waitForRequest(REST);
  await page.mouse.move(400, 300);
  expect((await asked).resourceType()).toBe('fetch');
});

test('a command that comes before the rest has loaded waits for it, and nothing is lost', async ({ lab, page }) => {
  // The early fetch never completes; the synchronous one of a waiting call does.
  await page.route(REST, async (route) => {
    if (route.request().resourceType() === 'xhr') await route.continue();
  });
  await lab.open('?seed=42&lang=en');
  const leader = await lab.leader();
  await lab.type('crash leader');
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'crashed');
  await expect(page.locator(LEADER)).toBeVisible({ timeout: 30_000 });
});

for (const [lang, text] of [
  ['en', 'The rest of the core could not be fetched'],
  ['zh-CN', '模拟器未能加载'],
] as const) {
  test(`without a network a command is refused, and the run goes on: ${lang}`, async ({ lab, page, troubles }) => {
    let absent = true;
    await page.route(REST, (route) => (absent ? route.abort() : route.continue()));
    await lab.open(`?seed=42&lang=${lang}`);
    await lab.leader();
    await lab.type('crash leader');
    await expect(lab.errors.first()).toContainText(text);
    const now = (): Promise<number> => lab.ask((app) => app.view.now);
    const before = await now();
    await expect.poll(now).toBeGreaterThan(before);

    absent = false;
    await lab.type('crash 1');
    await expect(lab.server(1)).toHaveAttribute('data-status', 'crashed');
    // Only the browser's own messages about the failed fetch remain.
    expect(troubles.every((each) => /^console: Failed to load resource/.test(each))).toBe(true);
    troubles.length = 0;
  });
}
