/** The address bar is a link to what is shown, and what is stored decides whether a run comes back. */
import type { Browser, Frame } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { ORDINARY_LINES, WINDOWS } from '../../www/test/ordinary-data.ts';
import { frames } from './frames.ts';
import { expect, test, withData, type Page } from './lab.ts';
import type { Uncaught } from './uncaught.ts';

test.use({ viewport: WINDOWS.laptop });

const shownIn = (place: Page | Frame) =>
  place.locator('kvraft-app:defined').evaluate(async (app: KvraftApp) => {
    await app.ready;
    return { time: app.time, hash: app.hash };
  });

/** Opens the address of a page as another reader. */
async function copied(page: Page, browser: Browser, uncaught: Uncaught) {
  const other = await uncaught.watch(await browser.newContext({ serviceWorkers: 'block' })).newPage();
  await other.goto(page.url());
  await shownIn(other);
  return other;
}

test('the introduction keeps the bare address, and a reload starts it again', async ({ lab, page, baseURL }) => {
  await lab.open('');
  await page.getByRole('button', { name: /^Skip/ }).click();
  await expect(page.getByTestId('headline')).toContainText('How does that work?');
  await frames(page, 40);
  expect(page.url()).toBe(baseURL);
  await page.reload();
  await expect(page.getByRole('button', { name: /^Skip/ })).toBeVisible();
  expect(page.url()).toBe(baseURL);
});

test('after an action, the address is the link of Share, in the same entry @journey', async ({
  lab,
  page,
  browser,
  uncaught,
  baseURL,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  const entries = await page.evaluate(() => history.length);
  await page.getByTestId('store-put').click();
  await expect(page).toHaveURL(/\/#r=/);
  await lab.ask((app) => {
    app.pause();
    app.seek(1000);
  });
  await expect(page).toHaveURL(/&at=1000&/);
  await lab.dialog('share');
  await expect(page.getByTestId('link')).toHaveValue(page.url());
  expect(page.url().startsWith(`${baseURL}#r=`)).toBe(true);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  const other = await copied(page, browser, uncaught);
  expect(await shownIn(other)).toEqual(await shownIn(page));
  await expect(other.locator('[data-store] .chosen .value')).toHaveText(Array<string>(5).fill('Rome'));
  await other.context().close();
});

test('a copied address opens a paused moment, and a followed station', async ({ lab, page, browser, uncaught }) => {
  await lab.open('?seed=12&at=600');
  await lab.ask((app) => app.seek(700));
  await expect(page).toHaveURL(/\?seed=12&at=700$/);
  await page.getByTestId('store-follow').click();
  await page.getByTestId('next-caption').click();
  await expect(page).toHaveURL(/\?follow=1\.1\.2#r=/);
  const other = await copied(page, browser, uncaught);
  await expect(other.getByTestId('subline')).toHaveText((await page.getByTestId('subline').textContent())!);
  await other.context().close();
});

test('the address of a long run is no link, says so, and a reload keeps the run', async ({
  lab,
  page,
  browser,
  uncaught,
}) => {
  await withData(lab);
  await expect(page).toHaveURL(/\?lang=en#r=/);
  await lab.ask((app) => {
    for (let i = 1; i <= 150; i++) app.run(`put key${i} ${(i * 2654435761 ** 2).toString(36).slice(0, 20)}`);
  });
  await expect(page).toHaveURL(/\/\?lang=en#only-in-this-tab$/);
  const other = await copied(page, browser, uncaught);
  await expect(other.getByTestId('note')).toContainText('too long for the address bar');
  await other.context().close();
  const before = await shownIn(page);
  await page.reload();
  expect(await shownIn(page)).toEqual(before);
  await expect(page.getByTestId('note')).toBeHidden();
});

test('200 quick actions stay within the limit of Safari, and the address has the last one', async ({ lab, page }) => {
  await lab.open('?seed=12&at=600');
  const times = await lab.ask(async (app) => {
    const calls: number[] = [];
    const replace = history.replaceState.bind(history);
    history.replaceState = (...given) => {
      calls.push(performance.now());
      replace(...given);
    };
    for (let i = 0; i < 200; i++) {
      app.run(`loss ${i % 2}`);
      app.seek(app.time + 1);
      await new Promise(requestAnimationFrame);
    }
    return calls;
  });
  expect(times.filter((time) => time < times[0]! + 30_000).length).toBeLessThan(100);
  await expect(page).toHaveURL(/#r=.*&at=800&/);
});

test('a run is offered after its frame or its first URL is loaded again, until the reader declines', async ({
  page,
  baseURL,
}) => {
  await page.route('**/notes.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<iframe src="./?seed=5&at=700&lang=en" width=1300 height=600></iframe>',
    }),
  );
  for (const [url, again] of [
    [`${baseURL}notes.html`, () => page.reload()],
    [`${baseURL}?seed=6&at=700&lang=en`, () => page.goto('./?seed=6&at=700&lang=en')],
  ] as const) {
    const place = () => page.frames().at(-1)!;
    await page.goto(url);
    await shownIn(place());
    await place()
      .locator('kvraft-app')
      .evaluate((app: KvraftApp, line) => {
        app.run(line);
        app.seek(1000);
      }, ORDINARY_LINES[0]!);
    const mine = await shownIn(place());
    await again();
    await expect(place().getByTestId('kept-run')).toContainText('Your earlier run');
    expect((await shownIn(place())).time).toBe(700);
    await place().getByTestId('replay').click();
    await expect.poll(() => shownIn(place())).toEqual(mine);
    await again();
    await place().getByTestId('kept-run').getByRole('button').last().click();
    await again();
    await shownIn(place());
    await frames(page);
    await expect(place().getByTestId('kept-run')).toBeHidden();
  }
});

test('a run comes back when its own address is opened again @details', async ({ lab, page }) => {
  await withData(lab, ORDINARY_LINES.slice(0, 2));
  await expect(page).toHaveURL(/&at=900&/);
  const mine = await shownIn(page);
  await page.goto(page.url());
  expect(await shownIn(page)).toEqual(mine);
  await page.reload();
  expect(await shownIn(page)).toEqual(mine);
});

test('between two stations, a reload and a copied address keep the moment @details', async ({
  lab,
  page,
  browser,
  uncaught,
}) => {
  await lab.open('?seed=12&at=600&follow=write');
  await page.getByTestId('next-caption').click();
  await lab.ask((app) => {
    app.run('crash 3');
    app.seek(app.time + 3);
  });
  const mine = await shownIn(page);
  await expect(page).toHaveURL(new RegExp(`follow=1\\.1\\.0#r=.*&at=${mine.time}&`));
  await page.reload();
  expect(await shownIn(page)).toEqual(mine);
  const other = await copied(page, browser, uncaught);
  expect(await shownIn(other)).toEqual(mine);
  await other.getByTestId('next-caption').click();
  await expect(other).toHaveURL(/follow=1\.1\.[3-9]#/);
  await other.context().close();
});

test('after following, the address has the moment from which the reader has set out @details', async ({
  lab,
  page,
}) => {
  await withData(lab, ORDINARY_LINES.slice(3, 4));
  const { time } = await shownIn(page);
  await page.getByTestId('store-follow').click();
  await page.locator('kvraft-stepper ol button').last().click();
  await page.getByTestId('home').click();
  await expect(page).toHaveURL(new RegExp(`lang=en#r=.*&at=${time}&`));
});

test('an offer that the reader has not answered stays beside the next one @details', async ({ lab, page }) => {
  for (const lines of [ORDINARY_LINES.slice(0, 1), ORDINARY_LINES.slice(1, 3), []]) await withData(lab, lines);
  await expect(page.getByTestId('kept-run')).toHaveText([/750/, /900/]);
});
