/** An open server: following a request in the page, and the panel on slides, in lessons and in figures. */
import type { KvraftApp } from '../../www/src/page/app.ts';
import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';

const PAUSED = '?seed=42&at=900&lang=en';

test.use({ allPanels: false, viewport: { width: 1366, height: 768 } });

async function next(page: Page, presses: number): Promise<void> {
  for (let i = 0; i < presses; i++) await page.getByTestId('station-next').click();
}

test('a Put is followed with the keyboard, loses its reply, and is executed once @journey', async ({ lab, page }) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').press('Enter');
  await expect(page.getByTestId('station-next')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('headline')).toHaveText('Start() returns index 2.');
  await expect(page.getByTestId('server-waiting')).toContainText('C1, request 1');
  await next(page, 3);
  await expect(page.getByTestId('boundary')).toContainText('after station 7');
  await expect(page.getByTestId('server-store')).toContainText('empty');
  await next(page, 2);
  await expect(page.getByTestId('server-store')).toContainText('hello');
  await page.getByTestId('fault-drop').click();
  await expect(page.locator('kvraft-stations')).toContainText(/lost.*timeout.*known result.*return/s);
  await page.goBack();
  await expect(page.getByTestId('opened')).toBeHidden();
  await expect(lab.server(1)).toBeVisible();
});

test('a retry at the new leader is skipped, and a new value is a new request', async ({ lab, page }) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await next(page, 2);
  await page.getByTestId('fault-crash').click();
  await page.getByRole('button', { name: /new leader/ }).click();
  await page.getByTestId('fault-retry').click();
  await page.getByRole('button', { name: /\d skip/ }).click();
  await expect(page.getByTestId('headline')).toContainText('duplicate');
  await page.getByRole('button', { name: /\d return/ }).click();
  await page.getByTestId('fault-isolate').click();
  await expect(page.locator('.servers [aria-current=true]')).toContainText('cut off');
  await page.getByTestId('fault-crash').click();
  await expect(page.getByTestId('subline')).toContainText('Only the Persister is left');
  await page.getByTestId('close-server').click();
  await page.getByRole('textbox', { name: 'Value' }).fill('other');
  await page.getByTestId('store-follow').click();
  await expect(page.getByTestId('server-clerk')).toContainText('x = other');
});

test('a crash empties the upper layers, and a restart fills them from the snapshot', async ({ lab, page }) => {
  await lab.open('?scenario=whole-cluster-restart&caption=2&lang=en');
  const [store, snapshot] = [page.getByTestId('server-store'), page.getByTestId('server-snapshot')];
  await expect(snapshot).toContainText(/C1.*request 2.*x = 12/s);
  const place = await store.boundingBox();
  await page.keyboard.press('PageDown');
  await expect(store).toContainText('empty');
  await expect(snapshot).toContainText('x = 12');
  await page.keyboard.press('PageDown');
  await expect(store).toContainText('x = 12');
  expect(await store.boundingBox()).toEqual(place);
  await lab.server(1).click();
  await expect(page.getByTestId('server-title')).toContainText('S1');
  await expect(store).toContainText('empty');
  await expect(page.locator('.arrow.passed')).toHaveCount(0);
});

test('a skipped duplicate is struck out in the server and in the logs', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?lesson=lab-duplicates&lang=en');
  await page.getByTestId('slide-step').fill('3');
  await page.getByTestId('lesson-show').click();
  await expect(page.getByTestId('server-log')).toContainText('2 skipped');
  await expect(page.locator('[data-log="2"] [data-index="2"] b')).toHaveCSS('text-decoration-line', 'line-through');
  await page.getByTestId('lesson-rule').click();
  await expect(page.getByTestId('server-store')).toContainText('x = AA');
  await expect(page.locator('.skipped')).toHaveCount(0);
});

test('a figure follows a request, and leaves out a scenario’s server if it is too low', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 800 });
  await page.goto(`embed.html${PAUSED}&view=server+form`);
  await page.getByTestId('store-follow').click();
  await next(page, 7);
  await expect(page.getByTestId('server-clerk')).toContainText('got OK');
  await expect(page.getByTestId('server-snapshot')).toBeInViewport({ ratio: 0.99 });
  await page.goto('embed.html?scenario=lost-reply&height=1000');
  await expect(page.getByTestId('server-sessions')).toBeVisible();
  await page.locator('kvraft-lab').evaluate((figure) => figure.setAttribute('height', '560'));
  await expect(page.getByTestId('server-sessions')).toBeHidden();
});

for (const [width, height, look] of [
  [1366, 768, 'lang=en&theme=light'],
  [390, 844, 'lang=zh-CN&theme=dark'],
] as const) {
  test(`50 clients and a long value fit into ${width} px, and axe finds nothing`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?seed=42&at=900&clients=50&${look}`);
    await lab.ask((app) => {
      for (let client = 50; 0 < client; client--) app.run(`c${client} put key${client} ${'long'.repeat(200)}`);
      return app.seek(3000);
    });
    await page.getByTestId('store-follow').click();
    await next(page, 6);
    await expect(page.getByTestId('server-sessions').locator('.row').nth(9)).toBeAttached();
    await expect(page.getByTestId('station-next')).toBeInViewport({ ratio: 0.99 });
    for (const part of ['html', 'kvraft-server']) {
      expect(await page.locator(part).evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    }
    expect(await problems(page)).toEqual([]);
  });
}

test('the headline of a fault does not stay in another branch with as many events', async ({ lab, page }) => {
  await lab.open(PAUSED);
  const leader = await lab.leader();
  await page.getByTestId('store-follow').click();
  await next(page, 7);
  await page.getByTestId('fault-crash').click();
  await expect(page.getByTestId('headline')).toContainText(`S${leader} crashes`);
  await page.locator('kvraft-app').evaluate(
    (app: KvraftApp, other) => {
      app.undo();
      app.run(`crash ${other}`);
    },
    (leader % 5) + 1,
  );
  await expect(page.getByTestId('headline')).not.toContainText(`S${leader} crashes`);
});
