// The first load of a bare address: a picture without scripts until scripts and core are there, and only what the first screen needs.
import type { Locator, Page } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { hold } from './hold.ts';
import { expect, LEADER, test } from './lab.ts';

const centres = (circles: Locator): Promise<number[]> =>
  circles.evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).flatMap((box) => [box.x + box.width / 2, box.y + box.height / 2]));

const CORE = '**/*.wasm';

/** Opens an address. The files that match arrive when the result is called. */
async function openWithout(page: Page, files = '**/assets/*', query = ''): Promise<() => void> {
  const release = await hold(page, files);
  await page.goto(`./${query}`, { waitUntil: 'commit' });
  return release;
}

for (const [locale, width, height, title, action] of [
  ['en', 1440, 900, 'Five servers keep one key/value store.', 'Crash the leader'],
  ['zh-CN', 390, 844, '五台服务器，一个键值存储。', '领导者'],
] as const) {
  test.describe(locale, () => {
    test.use({ locale, viewport: { width, height } });

    test('the cluster appears where the first picture has shown it @details', async ({ page }) => {
      const release = await openWithout(page);
      await expect(page.locator('#first-picture p:visible b')).toHaveText(title);
      await expect(page.locator('#first-picture div b:visible')).toHaveCount(5);
      const before = await centres(page.locator('#first-picture div b'));
      release();
      await expect(page.locator('#first-picture')).toHaveCount(0);
      const servers = page.locator('kvraft-ring [data-server] .body');
      await expect(servers).toHaveCount(5);
      await expect.poll(async () => Math.max(...(await centres(servers)).map((at, i) => Math.abs(at - (before[i] ?? 0))))).toBeLessThan(4);
    });

    test('a leader is elected and crashed without the closed panels and the other language @details', async ({ page }) => {
      const withheld = [/\/panels-/, /\/zh-cn-(?!first)/, locale === 'en' ? /\/zh-cn-/ : /\/english-/];
      for (const file of withheld) await page.route(file, () => {});
      await page.goto('./');
      await expect(page.locator(LEADER)).toBeVisible({ timeout: 30_000 });
      await expect(page.getByTestId('act-crash')).toContainText(action);
      await page.getByTestId('act-crash').click();
      await expect(page.locator('.down-mark')).toHaveCount(1);
    });
  });
}

test('the first picture stays until the core has come, which is fetched once @details', async ({ lab, page }) => {
  const asked: string[] = [];
  page.on('request', (request) => void (request.url().endsWith('.wasm') && asked.push(request.url())));
  const release = await openWithout(page, CORE);
  await expect(page.getByTestId('act-crash')).toBeDisabled();
  await expect(page.locator('#first-picture i:visible')).toHaveText('Loading the core…');
  release();
  await expect(page.locator('#first-picture')).toHaveCount(0);
  await lab.leader();
  expect(asked).toHaveLength(1);
});

test.describe('before the core has come', () => {
  test('a command that is typed into the palette waits for it @details', async ({ page }) => {
    const release = await openWithout(page, CORE);
    await expect(page.getByTestId('act-crash')).toBeDisabled();
    const fetched = page.waitForResponse(/command-palette/);
    await page.keyboard.press('Control+k');
    await fetched;
    await page.keyboard.type('crash 2');
    await page.keyboard.press('Enter');
    release();
    await expect(page.locator('[data-server="2"]')).toHaveAttribute('data-status', 'crashed');
  });

  test('the key that pauses waits for it @details', async ({ lab, page }) => {
    const release = await openWithout(page, CORE);
    await expect(page.getByTestId('act-crash')).toBeDisabled();
    await page.keyboard.press('Space');
    release();
    await lab.ask((app) => app.ready);
    expect(await lab.ask((app) => app.playing)).toBe(false);
  });

  test('a scenario that is opened waits for it @details', async ({ lab, page }) => {
    const release = await openWithout(page, CORE, '?seed=42');
    await expect(page.getByTestId('act-crash')).toBeDisabled();
    await lab.ask((app) => void app.openScenario('{"format": 1, "servers": 3}'));
    release();
    await expect(page.locator('kvraft-ring [data-server]')).toHaveCount(3);
  });

  test('a typed seed waits for it @details', async ({ lab, page }) => {
    const release = await openWithout(page, CORE, '?seed=42');
    await page.getByTestId('more').click();
    await page.getByTestId('seed').fill('7');
    await page.getByTestId('seed').press('Enter');
    release();
    await expect.poll(() => lab.ask((app) => app.seed)).toBe('7');
  });
});

test('the first picture does not hide a core that cannot be loaded @details', async ({ page }) => {
  await page.route(CORE, (route) => route.abort());
  await page.goto('./');
  await expect(page.getByTestId('load-failed')).toBeVisible();
  await expect(page.locator('#first-picture')).toHaveCount(0);
});

test('the timers of the first picture run as those of the run do @details', async ({ lab, page }) => {
  const release = await openWithout(page);
  const [arcs, line] = [page.locator('#first-picture [pathLength]'), page.locator('#first-picture i:visible')];
  await expect(arcs).toHaveCount(5);
  const goTo = (ms: number): Promise<void> =>
    page.evaluate((time) => {
      for (const each of document.getAnimations()) {
        each.pause();
        each.currentTime = time;
      }
    }, ms);
  await goTo(1750);
  const used = await arcs.evaluateAll((all) => all.map((each) => Number.parseFloat(getComputedStyle(each).strokeDashoffset)));
  await expect(line).toHaveText('This is Raft, running in your browser.');
  await goTo(3501);
  await expect(line).toHaveText('Loading the core…');
  release();
  await lab.ask((app) => customElements.whenDefined('kvraft-app').then(() => app.ready));
  const timeouts = await lab.ask(async (app) => {
    app.pause();
    app.seek(0);
    return app.view.servers.map(({ timerDue }) => timerDue);
  });
  // Half of the beat has passed, which ends with the first timeout.
  expect(used).toEqual(timeouts.map((each) => expect.closeTo(Math.min(...timeouts) / 2 / each, 3)));
});

test('the run continues where the first picture is, instead of starting again @details', async ({ page }) => {
  const release = await openWithout(page);
  await expect(page.locator('#first-picture i:visible')).toHaveText('Loading the core…');
  const first = page.evaluate(async () => {
    const app = document.querySelector<KvraftApp>('kvraft-app');
    while (!(0 < (app?.time ?? 0))) await new Promise(requestAnimationFrame);
    return app?.time;
  });
  release();
  // From the start, one frame would advance by at most nine ticks.
  expect(await first).toBeGreaterThan(30);
});

test('the first picture plays unless the URL names something else to open @details', async ({ page }) => {
  await page.route('**/assets/*', () => {});
  const plays = ['?utm_source=course', '?lang=zh-CN&theme=dark&fbclid=1', '#top', '#building'];
  for (const query of [...plays, '?utm_source=course&seed=1', '?network.loss=10', '#r=A', '#h=A', '#build', '#own-raft&editor']) {
    await page.goto('about:blank');
    await page.goto(`./${query}`, { waitUntil: 'commit' });
    await expect(page.locator('#first-picture')).toBeAttached();
    await expect(page.locator('#first-picture'), query).toBeVisible({ visible: plays.includes(query) });
  }
});

test('with reduced motion the first picture does not move @details', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openWithout(page);
  await expect(page.locator('#first-picture i:visible')).toHaveText('Loading the core…');
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});
