import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { initSync, Session } from '../../wasm/pkg/page/kvraft_wasm.js';
import { findFirefox } from '../../www/scripts/browser.mjs';
import { expect, test } from './lab.ts';
import { LivePage, NODE } from './live.ts';
import { KEEP_FILES, SAVED_LINES, expectFigure7 } from './step-picture.ts';

// The main features of the page in another browser engine. All other tests run in Chromium only.

test.skip(findFirefox() === undefined, 'no Firefox here: install firefox-esr, or set FIREFOX to the program');

function file(name: string): string {
  return fileURLToPath(new URL(`../../${name}`, import.meta.url));
}

test('the first minute: a value survives its leader, and time goes back', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/2');
  const first = await lab.leader();
  await lab.type('put x 1');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
  await lab.server(first).click();
  await page.getByTestId('server-menu').locator(`[data-line="crash ${first}"]`).click();
  await expect(lab.server(first)).toHaveAttribute('data-status', 'crashed');
  expect(await lab.leader()).not.toBe(first);
  await lab.type('get x');
  await expect(lab.replies.last()).toHaveText(/^✓ 1 · /, { timeout: 15_000 });
  await lab.ask((app) => app.pause());
  const there = await lab.ask((app) => `${app.time} ${app.hash}`);
  await lab.ask((app) => {
    app.seek(200);
    app.seek(app.end);
  });
  expect(await lab.ask((app) => `${app.time} ${app.hash}`)).toBe(there);
  await page.locator('h1').click();
  await page.keyboard.press('Control+z');
  await expect(page.getByTestId('console-output')).toContainText('before: get x');
  await lab.show('judges');
  await expect(page.getByTestId('judges').locator('[data-broken="false"]')).toHaveCount(24);
});

test('a wall can be drawn, the diagram and the history open, a scenario plays', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=zh-CN&speed=1/2');
  await lab.leader();
  const ring = (await page.locator('kvraft-ring').boundingBox())!;
  const top = (await lab.server(1).boundingBox())!;
  const y = top.y + top.height + 6;
  await page.mouse.move(ring.x + 6, y);
  await page.mouse.down();
  await page.mouse.move(ring.x + ring.width - 6, y, { steps: 4 });
  await page.mouse.up();
  await expect(page.locator('[data-wall="1"]')).toBeVisible();
  for (const stage of ['space-time', 'history'] as const) {
    await lab.show(stage);
    await expect(page.locator(`#${stage}`).getByTestId('plot')).toBeVisible();
  }
  await lab.open('?scenario=leader-crash&view=page&lang=en&speed=10');
  await expect(page.getByTestId('headline')).not.toBeEmpty();
  await expect.poll(() => lab.ask((app) => app.playing), { timeout: 20_000 }).toBe(false);
  await lab.show('judges');
  const expected = page.getByTestId('expectations').locator('li');
  await expect(expected.locator('nth=0')).toHaveAttribute('data-verdict', 'met');
  await expect(page.getByTestId('expectations').locator('[data-verdict=failed]')).toHaveCount(0);
});

test('a scenario has the same trace hash as in other browsers', async ({ lab }) => {
  initSync({ module: readFileSync(file('wasm/pkg/page/kvraft_wasm_bg.wasm')) });
  for (const id of ['leader-crash', 'figure-8']) {
    const session = Session.play(readFileSync(file(`core/cli/gallery/scenarios/${id}.json`), 'utf8'));
    session.advance(3000, Infinity);
    const expected = `${session.now()} ${session.hash()}`;
    session.free();
    await lab.open(`?scenario=${id}&view=page&lang=en&speed=10`);
    await expect.poll(() => lab.ask((app) => app.end), { timeout: 20_000 }).toBeGreaterThanOrEqual(3000);
    const found = await lab.ask((app) => {
      app.pause();
      app.seek(3000);
      return `${app.time} ${app.hash}`;
    });
    expect([id, found]).toEqual([id, expected]);
  }
});

test('a dropped node runs live, and an action in its past makes a branch', async ({ page }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE);
  await live.type('goto 2000', 'put x 1', 'goto 2500');
  await expect(live.headline).toHaveText('x = 1 is committed.');
  await live.type('goto 1500', 'put x 2', 'goto 2500');
  await expect(live.headline).toHaveText('x = 2 is committed.');
  await expect(live.screen.getByTestId('futures-button')).toHaveText('2');
});

test('the picture of a step has its whole caption and its logs', async ({ lab, page }) => {
  await lab.open('?scenario=figure-7&caption=4&lang=en');
  await page.evaluate(KEEP_FILES);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('picture-png').click();
  await expect(page.getByTestId('picture-said')).toContainText('Saved');
  expectFigure7(await page.evaluate(SAVED_LINES), await page.getByTestId('told').innerText());
});
