// The first load of a bare address: a picture without scripts until scripts and core are there, and only what the first screen needs.
import type { Locator, Page } from '@playwright/test';

import { FIRST_TICK } from '../../www/src/simulation/introduction-script.ts';
import { problems } from './axe.ts';
import { hold } from './hold.ts';
import { expect, LEADER, SIZES, test } from './lab.ts';
import { applySettings } from './settings-sheet.ts';

/** Each part of the first picture, and the same part of the page. */
const PARTS = [
  ['.server', 'kvraft-ring [data-server] .body'],
  ['.row', '[data-row] .box'],
  ['.row > i', '[data-row] .cell'],
  ['.row > p', '[data-store]'],
  ['label', 'kvraft-store-form .field'],
  ['.form button', 'kvraft-store-form [data-testid^=store-]'],
  ['[data-press*=act-crash]', '[data-testid=act-crash]'],
  ['.primary', '[data-testid=next-step]'],
  ['footer button', '[data-testid=play]'],
] as const;

const centres = (parts: Locator): Promise<number[]> =>
  parts
    .filter({ visible: true })
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).flatMap((box) => [box.x + box.width / 2, box.y + box.height / 2]));

const words = async (parts: Locator): Promise<string[]> => (await parts.allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ''));

const CORE = '**/*.wasm';

/** Opens an address. The files that match arrive when the result is called. */
async function openWithout(page: Page, files = '**/assets/*', query = ''): Promise<() => void> {
  const release = await hold(page, files);
  await page.goto(`./${query}`, { waitUntil: 'commit' });
  return release;
}

for (const [locale, width, height, tag] of [
  ['en', 1366, 650, ''],
  ['zh-CN', 390, 664, ''],
  ['zh-CN', 1920, 950, ' @details'],
  ['en', 1440, 900, ' @details'],
  ['en', 1024, 768, ' @details'],
  ['en', 820, 1100, ' @details'],
  ['en', 412, 823, ' @details'],
  ['zh-CN', 375, 640, ' @details'],
] as const) {
  test.describe(`${locale}, ${width} px`, () => {
    test.use({ locale, viewport: { width, height }, reducedMotion: 'reduce' });

    test(`the page appears as the first picture has shown it${tag}`, async ({ lab, page }) => {
      await page.route('**/*.woff2', (route) => route.abort());
      const release = await openWithout(page);
      const picture = page.locator('#first-picture');
      await expect(picture.locator('footer button')).toBeVisible();
      expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
      const before = await Promise.all(PARTS.map(([part]) => centres(picture.locator(part))));
      const stores = await words(picture.locator('.row > p'));
      const title = await picture.locator('.headline b').innerText();
      release();
      await expect(picture).toHaveCount(0);
      await expect(page.getByTestId('headline')).toHaveText(title);
      expect(stores).toEqual(Array<string>(5).fill('Oslocathot'));
      expect(await words(page.locator('[data-store]'))).toEqual(stores);
      for (const [at, [, part]] of PARTS.entries()) {
        const shifts = (await centres(page.locator(part))).map((place, i) => Math.abs(place - (before[at]?.[i] ?? NaN)));
        expect.soft([shifts.length, Math.max(...shifts) < 8], `${part}: ${shifts.map(Math.round).join(' ')}`).toEqual([before[at]?.length, true]);
      }
      const [fault, time] = await Promise.all(['[data-testid=act-crash]', '.time'].map((part) => page.locator(part).boundingBox()));
      expect(fault!.y + fault!.height).toBeLessThanOrEqual(time!.y);
      expect(await lab.ask((app) => [app.time, app.playing])).toEqual([FIRST_TICK, false]);
    });
  });
}

for (const [locale, width, height, action] of [
  ['en', 1440, 900, 'Crash the leader'],
  ['zh-CN', 390, 844, '领导者'],
] as const) {
  test.describe(locale, () => {
    test.use({ locale, viewport: { width, height } });

    test('the leader is crashed without the closed panels and the other language @details', async ({ page }) => {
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
  await expect(page.locator('#first-picture [role=status]')).toHaveText(/^Loading\./, { useInnerText: true });
  expect(await problems(page)).toEqual([]);
  release();
  await expect(page.locator('#first-picture')).toHaveCount(0);
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(FIRST_TICK);
  expect(asked).toHaveLength(1);
});

test('no frame after the first picture has empty rows', async ({ page }) => {
  const release = await openWithout(page, CORE);
  await expect(page.locator('#first-picture')).toBeVisible();
  const cells = page.evaluate(async () => {
    const painted = (): Promise<unknown> => new Promise((end) => requestAnimationFrame(() => setTimeout(end)));
    while (document.getElementById('first-picture') !== null) await painted();
    await painted();
    const logs = document.querySelector('kvraft-app')?.shadowRoot?.querySelector('kvraft-logs');
    return logs?.shadowRoot?.querySelectorAll('.cell').length;
  });
  release();
  expect(await cells).toBeGreaterThan(20);
});

test('requests, faults and a text that is being typed before the scripts have come are kept', async ({ lab, page }) => {
  const release = await openWithout(page);
  await page.getByRole('textbox', { name: 'Key' }).fill('');
  await page.keyboard.type('sky\nrain\nbow');
  await page.getByRole('button', { name: 'Append' }).dblclick();
  await page.getByRole('button', { name: 'Cut the network' }).click();
  await page.getByRole('textbox', { name: 'Value' }).fill('sun');
  release();
  await expect(page.locator('#first-picture')).toHaveCount(0);
  await page.keyboard.type('set');
  await expect(page.getByRole('textbox', { name: 'Value' })).toHaveValue('sunset');
  await expect(page.locator('[data-wall]')).toHaveCount(1);
  await lab.ask((app) => app.seek(app.time + 5000));
  await expect(page.locator('[data-store] .chosen').getByText('rainbow', { exact: true })).toHaveCount(3);
});

test('early presses keep their meaning, and the focus its place @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const release = await openWithout(page);
  for (const name of ['Crash the leader', 'Skip intro', 'Put', 'Play', 'Play', 'Crash the leader'])
    await page.getByRole('button', { name, exact: true }).press('Enter');
  release();
  await expect(page.locator('#first-picture')).toHaveCount(0);
  await expect(page.getByTestId('act-crash')).toBeFocused();
  expect(await lab.ask((app) => app.playing)).toBe(true);
  await lab.ask((app) => app.seek(3000));
  await expect(page.locator('[data-status=crashed]')).toHaveAttribute('data-server', '1');
});

test('a press on lesson 1 before the scripts have come opens it, also after another press @details', async ({ page }) => {
  const release = await openWithout(page);
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await page.getByRole('button', { name: 'Start lesson' }).click();
  release();
  await expect(page).toHaveURL(/lesson=one-server/);
});

for (const [name, viewport] of SIZES) {
  test(`on a ${name}, the other controls appear at the first key, and nothing moves @details`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./');
    await expect(page.getByTestId('store-put')).toBeEnabled();
    await expect(page.locator('#first-picture')).toHaveCount(0);
    await page.evaluate(() => document.fonts.ready.then(() => {}));
    const later = ['palette-button', 'view'].map((id) => page.getByTestId(id));
    later.push(page.locator('kvraft-scrubber'), page.locator('kvraft-store-form .clients'));
    const places = () => Promise.all(PARTS.map(([, part]) => centres(page.locator(part))));
    for (const part of later) await expect(part).toBeHidden();
    const before = await places();
    await page.keyboard.press('Tab');
    for (const part of later) await expect(part).toBeVisible();
    expect(await places()).toEqual(before);
  });
}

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
    await applySettings(page, { seed: '7' });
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

test('the first picture shows unless the URL names something else to open @details', async ({ page }) => {
  await page.route('**/assets/*', () => {});
  const plays = ['?utm_source=course', '?lang=zh-CN&theme=dark&fbclid=1', '#top', '#building'];
  for (const query of [...plays, '?utm_source=course&seed=1', '?network.loss=10', '#r=A', '#h=A', '#build', '#own-raft&editor']) {
    await page.goto('about:blank');
    await page.goto(`./${query}`, { waitUntil: 'commit' });
    await expect(page.locator('#first-picture')).toBeAttached();
    await expect(page.locator('#first-picture'), query).toBeVisible({ visible: plays.includes(query) });
  }
});
