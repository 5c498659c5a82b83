import type { Page } from '@playwright/test';

import type { KvraftBeside } from '../../www/src/beside/compare-runs.ts';
import { problems } from './axe.ts';
import { expect, seek, test, type LabPage } from './lab.ts';
import { screenshot } from './screenshot.ts';

async function open(lab: LabPage, page: Page, bug: string, query = '?seed=42&lang=en'): Promise<void> {
  await lab.open(`${query}&beside=${bug}`);
  await expect(page.getByTestId('beside').getByTestId('play')).toBeVisible();
}

/** The virtual times of the two runs. */
const times = (page: Page): Promise<readonly number[]> =>
  page.locator('kvraft-beside').evaluate((element) => (element as KvraftBeside).pair.runs.map((run) => run.now()));

async function stop(page: Page): Promise<void> {
  const button = page.getByTestId('beside').getByTestId('play');
  if ((await button.getAttribute('aria-label')) === 'Pause') await button.click();
  await expect(button).toHaveAttribute('aria-label', 'Play');
}

test('a bug runs in step with the correct cluster, and the page says where the two runs part @details', async ({ lab, page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await lab.open('?seed=42&lang=en&speed=1/4');
  await lab.leader();
  expect(fetched.filter((url) => /\/(beside|compare-runs)/.test(url))).toEqual([]);
  await lab.topic('elections');
  await page.getByTestId('beside-vote-twice').click();
  await expect(page.getByTestId('beside')).toContainText('A second vote, beside the correct one');
  await stop(page);
  // The page's own run is paused meanwhile.
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await page.getByTestId('beside').getByTestId('reset').click();
  await expect(page.getByTestId('verdict-broken')).toHaveText('No property is violated');
  await expect(page.getByTestId('beside-says')).toHaveText('So far both runs are the same.');
  await page.getByTestId('go-parting').click();
  await expect(page.getByTestId('beside-says')).toContainText('With the bug: S2 votes for S3');
  await expect(page.getByTestId('beside-more')).toContainText('Without the bug: S2 refuses to vote for S3');
  await page.getByTestId('go-violation').click();
  await expect(page.getByTestId('verdict-broken')).toHaveText('One Vote is violated');
  await expect(page.getByTestId('verdict-correct')).toHaveText('No property is violated');
  const [one, other] = await times(page);
  expect(one).toBe(other);
  await expect(page.locator('[data-side=broken] kvraft-ring [data-server]')).toHaveCount(3);
  await expect(page.locator('[data-side=correct] kvraft-ring [data-server]')).toHaveCount(3);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('beside')).toHaveCount(0);
  await expect.poll(() => lab.ask((app) => app.playing)).toBe(true);
  await expect(page).not.toHaveURL(/beside/);
});

test('Figure 8 has both logs with the lost entry marked, and an address that Back leaves', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&beside=commit-old-terms&at=360');
  const [broken, correct] = [page.locator('[data-side=broken]'), page.locator('[data-side=correct]')];
  await expect(page.getByTestId('beside-says')).toHaveText('The new leader lacks a committed entry.');
  expect(await times(page)).toEqual([360, 360]);
  await expect(broken.locator('[data-log="5"] .outline.lacks')).toBeVisible();
  await expect(broken.locator('[data-log="5"] .note')).toContainText('lacks x=old');
  await expect(correct.locator('[data-log]')).toHaveCount(5);
  await expect(correct.locator('kvraft-logs :is(.lost, .lacks, .broken)')).toHaveCount(0);
  await expect(broken.locator('[data-store="2"] mark')).toHaveText('old');
  await expect(correct.locator('[data-store="2"] mark')).toHaveText('–');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('beside-says')).toContainText('Now it is lost.');
  await expect(broken.locator('[data-log="2"] .note')).toContainText('lacks x=old');
  await expect(page).toHaveURL(/\?seed=42&beside=commit-old-terms&at=390&lang=en$/);
  await page.goBack();
  await expect(page.getByTestId('beside')).toHaveCount(0);
  await expect(page).toHaveURL(/\?seed=42&lang=en$/);
  await page.goForward();
  await expect(page.getByTestId('beside').getByTestId('clock')).toHaveText('390 ms');
});

test('an address with an unknown bug is explained, and the page runs @details', async ({ lab, page }) => {
  await page.route('**/bugs/vote-twise.json', (route) => route.fulfill({ contentType: 'text/html', body: '<p>Home' }));
  await lab.open('?seed=42&lang=en&beside=vote-twise');
  await expect(page.getByTestId('trouble')).toContainText('vote-twise');
  await expect(page).not.toHaveURL(/beside/);
});

test('its clock runs, pauses, steps and goes to any moment @details', async ({ lab, page }) => {
  await open(lab, page, 'vote-twice');
  await stop(page);
  await page.getByTestId('beside').getByTestId('reset').click();
  await expect(page.getByTestId('beside').getByTestId('clock')).toHaveText('0 ms');
  await page.getByTestId('beside').getByTestId('speed').fill('0.5');
  await page.getByTestId('beside').getByTestId('play').click();
  await expect.poll(async () => (await times(page))[0] ?? 0).toBeGreaterThan(20);
  await stop(page);
  const [at = 0, other] = await times(page);
  expect(at).toBe(other);
  await page.getByTestId('beside').getByTestId('clock').click();
  await page.getByTestId('beside').getByTestId('step').click();
  await expect.poll(async () => (await times(page))[0] ?? 0).toBeGreaterThan(at);
  await page.getByTestId('beside').getByTestId('back').click();
  await page.getByTestId('beside').getByTestId('back').click();
  await expect.poll(async () => (await times(page))[1] ?? 0).toBeLessThanOrEqual(at);
  await page.locator('kvraft-beside kvraft-scrubber').evaluate(seek, 15);
  await expect(page.getByTestId('beside').getByTestId('clock')).toHaveText('15 ms');
  expect(await times(page)).toEqual([15, 15]);
  // The dialog handles its own keys: the page behind does not react to them.
  await page.getByTestId('beside-close').focus();
  await page.keyboard.press('.');
  await expect.poll(async () => (await times(page))[0] ?? 0).toBeGreaterThan(15);
  expect(await lab.ask((app) => app.playing)).toBe(false);
});

test('with reduced motion it waits for the reader to start it @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(lab, page, 'vote-twice');
  await expect(page.getByTestId('beside').getByTestId('play')).toHaveAttribute('aria-label', 'Play');
  expect(await times(page)).toEqual([0, 0]);
});

for (const [name, theme, lang, width, height, bug] of [
  ['desktop', 'light', 'en', 1440, 900, 'commit-old-terms'],
  ['desktop', 'dark', 'zh-CN', 1440, 900, 'vote-twice'],
  ['phone', 'light', 'zh-CN', 390, 844, 'forget-duplicates'],
  ['phone', 'dark', 'en', 390, 844, 'vote-twice'],
] as const) {
  test(`${name} ${theme} ${lang}: axe finds nothing @details`, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height });
    await open(lab, page, bug, `?seed=42&lang=${lang}&theme=${theme}`);
    await page.getByTestId('go-violation').click();
    await expect(page.locator('[data-testid=verdict-broken].broken')).toBeVisible();
    expect(await problems(page)).toEqual([]);
    for (const side of ['broken', 'correct']) {
      const box = (await page.locator(`[data-side=${side}] kvraft-ring`).boundingBox())!;
      expect(Math.min(box.width, box.height)).toBeGreaterThan(120);
    }
    await expect(page.locator('[data-side=correct] kvraft-logs'), 'both logs are seen together').toBeInViewport({ ratio: 0.99 });
    await screenshot(page, `beside-${name}-${theme}-${lang}`);
  });
}
