import type { Page } from '@playwright/test';

import { problems } from './axe.ts';
import { eventful, expect, test, type LabPage } from './lab.ts';
import { screenshot } from './screenshot.ts';

const row = (page: Page, table: string, name: string) =>
  page.locator(`[data-table=${table}] tbody tr`).filter({ has: page.getByRole('rowheader', { name, exact: true }) });

async function open(lab: LabPage): Promise<void> {
  await lab.dialog('statistics');
  await expect(lab.page.getByTestId('statistics-about')).toContainText('Counted from');
}

test('the code of the statistics is fetched on demand, and its numbers agree with the run @details', async ({ lab, page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await eventful(lab);
  expect(fetched.filter((url) => /statistics/.test(url))).toEqual([]);
  await open(lab);
  const events = await lab.ask((app) => app.view.eventCount);
  await expect(page.getByTestId('statistics-about')).toHaveText(`Counted from ${events} events, up to 1\u202f500 ms.`);
  await expect(row(page, 'elections', 'Elections won').locator('td')).toHaveText('2');
  await expect(row(page, 'elections', 'Crashes').locator('td')).toHaveText('1');
  await expect(page.locator('[data-table=leaders] tbody tr')).toHaveCount(2);
  await expect(row(page, 'leaders', 'S4, term 1').locator('td').nth(1)).toHaveText('800');
  await expect(row(page, 'leaders', 'S3, term 2').locator('td').nth(1)).toHaveText('still');
  await expect(row(page, 'requests', 'Answered').locator('td')).toHaveText('1');
  const latency = await lab.ask((app) => app.time);
  expect(latency).toBe(1500);
  await expect(row(page, 'requests', 'Longest, ms').locator('td')).toHaveText('87');
  await expect(row(page, 'histogram', '50 to 100 ms').locator('td').last()).toHaveText('1');
});

test('it counts up to the current moment, or everything simulated @details', async ({ lab, page }) => {
  await eventful(lab);
  await lab.ask((app) => app.seek(500));
  await open(lab);
  const here = await lab.ask((app) => app.view.eventCount);
  await expect(page.getByTestId('statistics-about')).toHaveText(`Counted from ${here} events, up to 500 ms.`);
  await expect(row(page, 'elections', 'Crashes')).toHaveCount(0);
  await page.getByTestId('statistics-all').check();
  await expect(row(page, 'elections', 'Crashes').locator('td')).toHaveText('1');
  await expect(page.getByTestId('statistics-about')).toContainText('up to 1\u202f500 ms.');
  // The numbers follow the current time.
  await page.getByTestId('statistics-moment').check();
  await lab.ask((app) => app.seek(900));
  await expect(row(page, 'elections', 'Crashes').locator('td')).toHaveText('1');
});

test('the statistics can be copied as text and as CSV @details', async ({ lab, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await eventful(lab);
  await open(lab);
  const copied = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await page.getByTestId('statistics-text').click();
  await expect(page.getByTestId('statistics-said')).toHaveText('Copied.');
  expect(await copied()).toMatch(/^Statistics\nCounted from [\s\S]*\nWho led\n[\s\S]*S4, term 1 +232 +800 +568\n/);
  await page.getByTestId('statistics-csv').click();
  await expect.poll(copied).toMatch(/^section,of,what,value\r\n/);
  expect(await copied()).toContain('Who led,"S4, term 1","led, ms",568\r\n');
});

test('without permission to copy, the text is shown so that it can be copied by hand @details', async ({ lab, page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'clipboard', { value: { writeText: () => Promise.reject(new Error('no')) } });
  });
  await eventful(lab);
  await open(lab);
  await page.getByTestId('statistics-csv').click();
  await expect(page.getByTestId('statistics-by-hand')).toHaveValue(/^section,of,what,value/);
});

test('the palette opens it @details', async ({ lab, page }) => {
  await eventful(lab);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('percentiles');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('statistics-about')).toContainText('Counted from');
});

/** Three seconds with requests, a crash and lost messages. */
async function busy(lab: LabPage): Promise<void> {
  await lab.ask((app) => {
    app.pause();
    for (const line of ['all work 0 40', 'loss 8', 'duplicate 5']) app.run(line);
    app.seek(400);
  });
  await lab.ask((app) => {
    while (app.time < 1500) app.step();
    app.run('crash leader');
    while (app.time < 3500) app.step();
  });
}

for (const [name, theme, lang, width, height] of [
  ['desktop', 'light', 'en', 1440, 900],
  ['desktop', 'dark', 'zh-CN', 1440, 900],
  ['phone', 'light', 'zh-CN', 390, 844],
  ['phone', 'dark', 'en', 390, 844],
] as const) {
  test(`${name} ${theme} ${lang}: axe finds nothing @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?seed=42&lang=${lang}&theme=${theme}`);
    await busy(lab);
    await lab.show('events');
    await page.getByTestId('statistics').click();
    await expect(page.locator('[data-table=histogram]')).toBeVisible();
    expect(await problems(page)).toEqual([]);
    const fits = await page.locator('kvraft-statistics').evaluate((sheet) => sheet.scrollWidth <= sheet.clientWidth);
    expect(fits).toBe(true);
    await screenshot(page, `statistics-${name}-${theme}-${lang}`);
    await page.locator('[data-table=histogram]').scrollIntoViewIfNeeded();
    await screenshot(page, `statistics-${name}-${theme}-${lang}-end`);
  });
}
