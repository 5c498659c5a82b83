/** The one frame: its subject stays in a laptop's window, and the reader's own Raft has the page's header. */
import type { Route } from '@playwright/test';
import { expect, still, test } from './lab.ts';
import { LivePage, NODE } from './live.ts';

test.use({ viewport: { width: 1280, height: 720 } });
const WHOLE = { ratio: 0.99 };

test('Space-time has room, and pushes nothing out of the window @details', async ({ lab, page }) => {
  await still(lab);
  await lab.show('space-time');
  for (const part of ['header.bar', 'kvraft-ring', '[data-store="5"]', '[data-log="5"]', '[data-testid=plot]', '.time'])
    await expect(page.locator(part)).toBeInViewport(WHOLE);
  expect((await page.getByTestId('plot').boundingBox())?.height).toBeGreaterThan(190);
});

test('the lost entry of Figure 8 is in view beside the correct run @details', async ({ lab, page }) => {
  await lab.open('?beside=commit-old-terms&at=360&lang=en');
  await expect(page.locator('dialog .outline.lacks')).toBeInViewport(WHOLE);
  await expect(page.locator('dialog .has-lacks .note')).toBeInViewport(WHOLE);
});

test('a caption that has moved aside on the time line keeps the colour of its violation @details', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=figure-8-broken&at=30000&lang=en');
  const broken = page.locator('kvraft-scrubber .number.broken').first();
  await expect(broken).toHaveAttribute('data-caption', '9');
  await page.setViewportSize({ width: 420, height: 844 });
  await expect(page.locator('.frame')).toHaveClass(/tabbed/);
  await expect(broken).toHaveAttribute('data-caption', '9');
});

test('a history that is opened from the header is shown in place of the own Raft @details', async ({ lab, page }) => {
  await lab.open('?lang=en#own-raft');
  await lab.topic('own');
  await page
    .getByTestId('paste')
    .fill('{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}');
  await page.getByTestId('open-pasted').click();
  await expect(page.getByTestId('history-file')).toBeVisible();
});

test('logs are bars while entries rush by, and cells again in a pause @details', async ({ lab, page }) => {
  await lab.open('?seed=42&speed=1&lang=en');
  await page.getByTestId('act-work').click();
  await expect(page.locator('kvraft-logs .bars')).toBeVisible();
  await page.getByTestId('play').click();
  await expect(page.locator('kvraft-logs .command').first()).toHaveText(/^(car|hat|sky)/);
});

test('a live run has stores, scenarios, help and search, and survives a visit to a scenario @details', async ({
  page,
  troubles,
}) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE);
  const leader = await live.leader();
  for (const part of ['[data-store="5"]', '[data-log="5"]', '#step'])
    await expect(live.screen.locator(part)).toBeInViewport(WHOLE);
  await page.getByTestId('live-scenarios').click();
  await expect(page.locator('kvraft-live-pill [data-scenario]:visible')).toHaveCount(5);
  await page.getByRole('button', { name: 'Help' }).click();
  await expect(page.locator('kvraft-help dialog')).toBeVisible();
  await page.keyboard.press('Escape');

  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('crash 2');
  await expect(page.getByTestId('palette-list')).not.toContainText('crash 2');
  await page.getByTestId('palette-input').fill('figure-7');
  await page
    .getByRole('option', { name: /^Figure 7/ })
    .first()
    .click();
  await expect(page.locator('header h1')).toContainText('Figure 7');
  await expect(live.screen).toBeHidden();
  await page.goBack();
  await expect(live.server(leader)).toBeVisible();
  await expect(live.server(leader)).toHaveAttribute('data-role', 'leader');
  expect(troubles).toEqual([]);
});

test('the address names the editor again after a visit to the laboratory @details', async ({ lab, page }) => {
  await lab.open('?lang=en#own-raft&editor');
  for (let visit = 0; visit < 3; visit++) {
    await expect(page.locator('.cm-content')).toBeVisible();
    await (visit < 2 ? page.getByTestId('own-leave').click() : page.goBack());
    await expect(page).not.toHaveURL(/own-raft|build/);
    await page.getByRole('button', { name: 'Build a Raft', exact: true }).click();
    await expect(page).toHaveURL(/#build&stage=vote$/);
  }
});

test('on a phone, buttons keep apart, and a short write on a disk can be read @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await still(lab);
  await lab.ask((app) => {
    app.run('put sky rain');
    app.seek(1500);
    app.run('crash leader');
  });
  // The rows stay above any tab.
  await lab.show('events');
  await expect.soft(page.locator('[data-row]:has(.is-crashed) .cell').last()).toHaveText('sky=rain');
  const headline = (await page.locator('kvraft-headline').boundingBox())!;
  const repair = (await page.getByTestId('act-repair').boundingBox())!;
  expect(repair.y).toBeGreaterThan(headline.y + headline.height + 4);
});

test('the number of a term keeps clear of the name of a part on the time line @details', async ({ lab, page }) => {
  await lab.open('?lang=en&scenario=figure-8&caption=5&view=page');
  const boxes = (name: string) =>
    page.locator(`kvraft-scrubber ${name}`).evaluateAll((all) => all.map((one) => one.getBoundingClientRect()));
  for (const width of [390, 430, 768, 1366]) {
    await page.setViewportSize({ width, height: 844 });
    await expect(async () => {
      const [terms, parts] = [await boxes('.term'), await boxes('.part')];
      expect(Math.min(terms.length, parts.length)).toBeGreaterThan(1);
      expect(terms.filter((a) => parts.some((b) => a.left < b.right + 1 && b.left < a.right + 1))).toEqual([]);
    }).toPass({ timeout: 3000 });
  }
});

test('the editor takes no address of the laboratory if it arrives after the reader has left @details', async ({
  lab,
  page,
}) => {
  await lab.open('?lang=en');
  const asked = new Promise<Route>((resolve) => void page.route(/\/editor-[^/]*\.js$/, resolve));
  await page.getByRole('button', { name: 'Build a Raft', exact: true }).click();
  const held = await asked;
  await page.goBack();
  await held.continue();
  await expect(page.locator('.cm-content')).toBeAttached();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(page.url()).not.toContain('#build');
});
