import { problems } from './axe.ts';
import { eventful, expect, still, test, seek } from './lab.ts';

test('the name of a failing test gets an answer, and Enter opens its lesson @details', async ({ lab, page }) => {
  await still(lab);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('TestFigure8Unreliable3C');
  await expect(page.getByTestId('palette').getByRole('option', { selected: true })).toContainText('back up nextIndex');
  expect(await problems(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/lesson=lab-backup/);
});

test('a bug in Learn shows 11 beside 1 @details', async ({ lab, page }) => {
  await still(lab);
  await lab.topic('clients');
  await expect(page.locator('[data-entry="scenario/lost-reply-broken"]')).toBeVisible();
  await page.getByTestId('beside-forget-duplicates').click();
  await page.locator('kvraft-beside kvraft-scrubber').evaluate(seek, 2000);
  await expect(page.locator('[data-side=broken] mark')).toHaveText(['11', '11', '11']);
  await expect(page.locator('[data-side=correct] mark')).toHaveText(['1', '1', '1']);
  expect(await problems(page)).toEqual([]);
});

test('a shared link opens at its moment with the whole run, and an action there starts a branch @details', async ({ lab, page }) => {
  await eventful(lab);
  await lab.ask((app) => app.seek(700));
  const moment = () => lab.ask((app) => [app.time, app.hash, app.playing]);
  const shared = await moment();
  await lab.dialog('share');
  await expect(page.getByTestId('link')).toHaveValue(/&at=700&f=.*&h=/);
  const link = await page.getByTestId('link').inputValue();
  await page.getByTestId('link-at-moment').uncheck();
  await expect(page.getByTestId('link')).toHaveValue(/#r=[\w-]+&f=[^&]+&h=[\w.]+$/);
  await page.goto('about:blank');
  await lab.open(new URL(link).hash);
  expect(await moment()).toEqual(shared);
  await expect(page.getByTestId('scrubber')).toHaveAttribute('aria-valuemax', '1500');
  await expect(page.locator('[data-sign=crashed]')).toHaveCount(1);

  await lab.ask((app) => {
    app.run('put y 2');
    app.seek(1400);
  });
  await expect(page.getByTestId('futures-button')).toBeVisible();
  expect(await lab.ask((app) => app.view.servers.every(({ status }) => status === 'up'))).toBe(true);

  await lab.topic('own');
  await page.getByTestId('paste').fill(link);
  await page.getByTestId('open-pasted').click();
  await expect.poll(moment).toEqual(shared);
});

test('a link names a moment after the first hour @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&servers=1&at=4000000');
  const hash = await lab.ask((app) => app.hash);
  await lab.dialog('share');
  await expect(page.getByTestId('link')).toHaveValue(/&at=4000000&h=/);
  const link = await page.getByTestId('link').inputValue();
  await page.goto('about:blank');
  await lab.open(new URL(link).hash);
  expect(await lab.ask((app) => [app.time, app.hash])).toEqual([4_000_000, hash]);
});

test('the parts of Figure 8 are marked on the time line @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&lang=en&at=0');
  await expect(page.getByTestId('story-part')).toHaveText(['(a)', '(b)', '(c)', '(d)']);
});

for (const lang of ['en', 'zh-CN']) {
  test(`every guide that the help names is part of the built page: ${lang} @details`, async ({ lab, page }) => {
    for (const name of ['teachers', 'hunt', 'engineers', 'embed']) {
      await lab.open(`?seed=42&lang=${lang}&at=0`);
      await page.keyboard.press('?');
      await page.getByTestId(`guide-${name}`).click();
      await expect(page).toHaveURL(new RegExp(`/docs/${lang}/${name}.html$`));
      await expect(page.getByRole('main').locator('h1')).toBeVisible();
    }
  });
}
