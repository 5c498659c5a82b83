import { problems } from './axe.ts';
import { expect, REST, still, test } from './lab.ts';

test.use({ allPanels: false });

test('a bare address plays the introduction on the first half of the core, and it can be skipped', async ({ lab, page }) => {
  const asked: string[] = [];
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(REST, async (route) => {
    asked.push(route.request().resourceType());
    if (asked.at(-1) === 'fetch') await released;
    await route.continue();
  });
  await lab.open('');
  // Time waits at the first command.
  await expect.poll(() => lab.ask((app) => app.time), { timeout: 45_000 }).toBe(225);
  await expect(page.getByTestId('headline')).toHaveText('S1 is the leader.');
  await page.getByRole('button', { name: 'Skip intro' }).click();
  release();
  await expect(page.getByTestId('headline')).toContainText('Your turn');
  await expect(page.locator('.chip.stored')).toHaveText(Array<string>(5).fill('x = 1'));
  await expect(page.getByTestId('cut-hint')).toBeAttached();
  expect(asked).toEqual(['fetch']);
});

test('with reduced motion it opens at the end, paused; the keyboard reaches the actions and the next step', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  await expect(page.getByTestId('headline')).toContainText('Your turn');
  expect(await lab.ask((app) => app.playing)).toBe(false);
  const write = page.getByTestId('act-write');
  for (let i = 0; i < 16 && !(await write.evaluate((button) => button.matches(':focus'))); i++) await page.keyboard.press('Tab');
  await expect(write).toBeFocused();
  await page.keyboard.press('Enter');
  await lab.ask((app) => app.seek(app.time + 600));
  await expect(page.getByTestId('announcer')).toContainText('x = 2 is committed');
  await page.getByRole('button', { name: 'Read it back' }).press('Enter');
  await expect(page.locator('kvraft-headline .words')).toBeFocused();
  await lab.ask((app) => app.seek(app.time + 600));
  await expect(page.getByTestId('headline')).toHaveText('get x returns 2.');
});

test('the first click waits for a leader, a double click is one action, and the buttons stay', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/2&at=0');
  const crash = page.getByRole('button', { name: 'Crash the leader' });
  const box = await crash.boundingBox();
  await crash.dblclick();
  await expect(page.locator('.down-mark')).toHaveCount(1);
  await lab.leader();
  await expect(page.locator('.down-mark')).toHaveCount(1);
  expect(await crash.boundingBox()).toEqual(box);
  await expect(lab.errors).toHaveCount(0);
  await page.getByTestId('act-repair').click();
  await expect(page.locator('.down-mark')).toHaveCount(0);
});

test('panels come on demand, and stay open at the next visit', async ({ lab, page }) => {
  await still(lab);
  for (const closed of ['kvraft-inspector', 'kvraft-judges', 'kvraft-events', '.output']) await expect(page.locator(closed)).toBeHidden();
  await lab.server(2).click();
  await expect(page.locator('kvraft-inspector h3').first()).toHaveText('Store');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Events', exact: true }).click();
  await expect(page.locator('kvraft-events')).toContainText('put x 1');
  await lab.ask((app) => app.run('crash 77'));
  await expect(lab.errors).toBeVisible();
  await page.getByTestId('view').click();
  await page.getByLabel('Logs in full').check();
  await expect(page.locator('kvraft-logs')).toContainText('put x 1');
  expect(await problems(page)).toEqual([]);

  await still(lab);
  await expect(page.locator('kvraft-events')).toBeVisible();
  await page.getByTestId('view').click();
  await page.getByRole('button', { name: 'All panels' }).click();
  await expect(page.locator('.panel kvraft-logs')).toContainText('put x 1');
  await still(lab);
  await page.getByRole('button', { name: 'Calm view' }).click();
  await expect(page.locator('.chip.stored')).toHaveCount(5);
  await page.getByTestId('more').click();
  await page.getByRole('button', { name: 'Settings' }).click();
  await expect(page.getByTestId('forget')).toBeVisible();
});

test('a violation stays in the headline, opens the judges, and leads to the correct run', async ({ lab, page }) => {
  await lab.open('?scenario=bugs/vote-twice&lang=en&theme=dark&at=5000');
  await expect(page.getByTestId('headline')).toHaveText('Two leaders in one term!');
  await expect(page.getByTestId('promises')).toContainText('promises broken');
  await expect(page.locator('kvraft-judges')).toBeVisible();
  expect(await problems(page)).toEqual([]);
  await page.getByTestId('next-step').click();
  await expect(page.locator('kvraft-ring')).toHaveCount(3);
});

test('a request that ran twice shows its value, and a long title fits a phone', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open('?scenario=bugs/forget-duplicates&lang=en&at=900');
  await expect(page.getByTestId('subline')).toContainText('x is now 11');
  await expect(page.locator('.chip.stored').first()).toHaveText('x = 11');
  await lab.open('?scenario=figure-8&lang=en&at=900');
  await expect(page.getByTestId('told')).toBeVisible();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});

for (const [width, height, lang, theme] of [
  [1366, 650, 'en', 'light'],
  [960, 600, 'zh-CN', 'dark'],
  [390, 844, 'en', 'dark'],
  [320, 700, 'zh-CN', 'light'],
] as const) {
  test(`the picture keeps its place, and everything fits: ${width}×${height}, ${lang}, ${theme}`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?seed=12&lang=${lang}&theme=${theme}&at=300`);
    const box = await page.locator('kvraft-ring').boundingBox();
    await lab.ask((app) => {
      for (const line of ['crash 2', 'crash 3', 'crash 4', 'put z 9']) app.run(line);
      app.seek(400);
    });
    await expect(page.getByTestId('headline')).toContainText(lang === 'en' ? 'is stuck' : '卡住了');
    await expect(page.locator('.chip.logged')).toHaveCount(2);
    expect(await page.locator('kvraft-ring').boundingBox()).toEqual(box);
    for (const id of ['more', 'next-step', 'dial', 'act-lose', 'play', ...(height < width ? ['console-input'] : [])]) {
      await expect(page.getByTestId(id)).toBeInViewport({ ratio: 0.99 });
    }
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    if (height < width) expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(height);
    expect(await problems(page)).toEqual([]);
  });
}

test.describe('with all panels', () => {
  test.use({ allPanels: true });

  test('the first click waits for a leader, and a new run has nothing to read back', async ({ lab, page }) => {
    await lab.open('?seed=42&lang=en&speed=1/2&at=0');
    await page.getByRole('button', { name: 'Crash the leader' }).click();
    await expect(page.locator('[data-status=crashed]')).toHaveCount(1);
    await page.getByRole('button', { name: 'Put a value' }).click();
    await expect(page.getByTestId('try')).toContainText('Read it back');
    await page.getByTestId('new-seed').click();
    await expect(page.getByTestId('try')).toContainText('Put a value');
  });
});
