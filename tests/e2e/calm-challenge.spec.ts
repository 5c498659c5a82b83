// The place of a challenge on the screen. learn.spec.ts has the rules of challenges.
import { problems } from './axe.ts';
import { expect, overlap, test } from './lab.ts';

for (const [width, height, lang] of [
  [1440, 900, 'en'],
  [960, 600, 'en'],
  [820, 1100, 'zh-CN'],
  [390, 844, 'en'],
  [844, 390, 'zh-CN'],
] as const) {
  test(`the first click solves the first challenge, and the result is in sight: ${width}×${height}`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?challenge=two-leaders&lang=${lang}&speed=1`);
    await expect(page.locator('.actions button')).toHaveCount(1);
    await expect(page.getByTestId('act-work')).toBeHidden();
    const [guide, ring] = [(await page.locator('#guide').boundingBox())!, (await page.locator('kvraft-ring').boundingBox())!];
    expect(overlap(guide, ring)).toBe(false);
    for (const id of ['guide-close', 'act-cut']) await expect(page.getByTestId(id)).toBeInViewport({ ratio: 0.99 });
    await lab.ask((app) => {
      app.pause();
      app.seek(0);
    });
    await page.getByTestId('act-cut').click();
    await expect(page.getByTestId('challenge-next')).toBeInViewport({ ratio: 0.9, timeout: 30_000 });
    await expect(page.getByTestId('told')).toHaveCount(0);
    expect(await problems(page)).toEqual([]);
  });
}

test('a write that had to wait for the leader is the one action that its challenge allows', async ({ lab, page }) => {
  await lab.open('?challenge=first-write&lang=en&speed=1&at=0');
  await page.getByTestId('act-write').click();
  await expect(page.getByTestId('solved')).toContainText('Actions: 1.', { timeout: 30_000 });
});

test('a challenge keeps its progress when the reader changes the view', async ({ lab, page }) => {
  await lab.open('?challenge=two-leaders&lang=en&speed=1');
  const reached = page.getByTestId('goals').locator('[data-reached=true]');
  await expect(reached).toHaveCount(1);
  await lab.option('All panels');
  await expect(reached).toHaveCount(1);
  await page.getByTestId('act-cut').click();
  await expect(page.getByTestId('solved')).toBeVisible({ timeout: 30_000 });
});
