import { frames } from './frames.ts';
import { expect, test } from './lab.ts';
import { screenshot } from './screenshot.ts';

test('switching on a bug starts a new run with it, and the page says so until the bug is removed @details', async ({
  lab,
  page,
}) => {
  await lab.open('?seed=42&lang=en&speed=1/4');
  await lab.dialog('learn');
  await lab.topic('elections');
  const toggle = page.getByRole('switch', { name: 'Broken: A second vote' });
  await expect(toggle).not.toBeChecked();
  await toggle.click();
  await expect(toggle).toBeChecked();
  await expect(page.getByTestId('learn-said')).toHaveText('Started again with “A second vote” on.');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('broken')).toContainText('Broken on purpose: A second vote');
  expect(new URL(page.url()).search).toContain('seed=42');
  expect(new URL(page.url()).searchParams.get('bugs')).toBe('vote-twice');

  // The address reproduces the run with its bug.
  await page.reload();
  await expect(page.getByTestId('broken')).toContainText('A second vote');
  await page.getByTestId('mend').click();
  await expect(page.getByTestId('broken')).toBeHidden();
  expect(new URL(page.url()).searchParams.has('bugs')).toBe(false);
});

test('a bug shows its effect, and its judge reports a violation @tools @journey', async ({ lab, page }) => {
  await lab.open();
  await (await lab.topic('elections')).getByText('more bugs').click();
  await page.getByRole('button', { name: 'Watch it fail: Half of four' }).click();
  await expect(page.locator('#learn')).toBeHidden();
  await expect(page.getByTestId('story')).toContainText('Half of four');
  await expect(page.getByTestId('broken')).toContainText('Half of four');
  expect(page.url()).toContain('scenario=bugs/half-is-enough');
  await lab.type('speed 1');
  await expect(page.locator('[data-judge="majority-elects"]')).toHaveAttribute('data-broken', 'true', {
    timeout: 15_000,
  });

  // The finding says what, where and why it matters, and leads back to its moment from anywhere.
  const finding = page.getByTestId('finding');
  await expect(finding).toContainText('leads term 1 with the votes of');
  await expect(finding).toContainText('another one can be elected at the same time');
  await expect.poll(() => lab.ask((app) => app.time), { timeout: 15_000 }).toBe(2000);
  await page.getByTestId('finding-go').click();
  const time = await lab.ask((app) => app.time);
  expect(time).toBeLessThan(2000);
  expect(await lab.ask((app) => app.view.violations)).toBe(1);
  await expect(finding).toContainText(`${time} ms`);

  await page.getByTestId('finding-share').click();
  await expect(page.getByTestId('link')).toHaveValue(/\?scenario=bugs\/half-is-enough&at=\d+#h=/);
  await page.keyboard.press('Escape');
  await page.getByTestId('finding-shrink').click();
  await expect(page.getByTestId('shrunk-open')).toBeVisible({ timeout: 20_000 });
});

test('a violation is explained in Chinese @details', async ({ lab, page }) => {
  await lab.open('?scenario=bugs/half-is-enough&lang=zh-CN&speed=10');
  await expect(page.getByTestId('violation')).toContainText('不是多数', { timeout: 15_000 });
  await expect(page.locator('kvraft-headline')).toContainText(/性质被违反：[^]*不是多数/);
  await screenshot(page, 'desktop-finding');
});

test("a bug's scenario without the bug has no violation, and a link restores the bug @details", async ({ lab, page }) => {
  await lab.open('?scenario=bugs/half-is-enough&lang=en&speed=10');
  await expect.poll(() => lab.ask((app) => app.view.violations)).toBeGreaterThan(0);
  await page.getByTestId('mend').click();
  await expect(page.getByTestId('broken')).toBeHidden();
  await expect(page.getByTestId('story')).toContainText('Half of four');
  await expect.poll(() => lab.ask((app) => app.time), { timeout: 15_000 }).toBe(2000);
  expect(await lab.ask((app) => app.view.violations)).toBe(0);
  expect(page.url()).toContain('#r=');
  const seed = await lab.ask((app) => app.seed);
  await page.reload();
  await expect(page.getByTestId('story')).toContainText('Half of four');
  await expect(page.getByTestId('broken')).toBeHidden();
  expect(await lab.ask((app) => app.seed)).toBe(seed);
});

test('an address with an unknown bug is explained, with the nearest name @details', async ({ lab, page }) => {
  await lab.open('?bugs=vote-twise&lang=en&seed=7');
  await expect(page.getByTestId('trouble')).toContainText('vote-twice');
  await expect(page.getByTestId('broken')).toBeHidden();
  await lab.leader();
});

test('the museum is in Chinese, and the search opens it by its name @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=zh-CN');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('缺陷馆');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-part=break]').first()).toBeFocused();
  await expect(page.locator('[data-bug="vote-twice"]')).toBeInViewport();
  await expect(page.locator('[data-bug="vote-twice"]')).toContainText('一台服务器在同一任期投票给两个候选人。');
});

test('if the names of the bugs cannot be fetched, the run goes on without repeated requests @details', async ({
  lab,
  page,
}) => {
  let asked = 0;
  await page.route('**/bugs/index.json', async (route) => {
    asked += 1;
    await route.fulfill({ json: [] });
  });
  await lab.open('?seed=42&lang=en&bugs=vote-twice');
  await expect(page.getByTestId('broken')).toContainText('vote-twice');
  await lab.ask((app) => {
    app.pause();
    for (let tick = 10; tick < 200; tick += 10) app.seek(tick);
  });
  await frames(page);
  expect(asked).toBe(1);
});

test('on a phone Learn closes when the chosen run begins @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open('?seed=42&lang=en');
  await lab.topic('elections');
  await page.locator('[data-bug="vote-twice"] .bite').click();
  await expect(page.getByTestId('broken')).toBeVisible();
  await expect(page.locator('#learn')).toBeHidden();
});
