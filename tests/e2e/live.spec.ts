/** A reader's own node, live on the one screen. wasm-hosts.spec.ts has a Go lab, and compares with the command. */
import { expect } from '@playwright/test';

import { problems } from './axe.ts';
import { test } from './lab.ts';
import { LivePage, NODE } from './live.ts';

/** It forgets its log when it restarts. */
const FORGETFUL = NODE.replace('this.log = saved.log;', 'this.log = [];');
const RESTARTS = [0, 1, 2, 3, 4].flatMap((server) => [`crash ${server}`, `restart ${server}`]);

test('a dropped node is the five servers: a value survives its leader @tools @journey', async ({ page, troubles }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE);
  const first = await live.leader();
  await expect(live.headline).toHaveText(new RegExp(`^Your S${first} is the leader`));
  await live.screen.getByTestId('speed').fill('0.5');
  await live.screen.getByTestId('store-put').click();
  await expect(live.headline).toHaveText('x = hello is committed.');
  await expect(live.screen.locator('kvraft-logs')).toContainText('x=hello');

  await live.server(first).click();
  const lines = await page.getByTestId('server-menu').locator('.line').allTextContents();
  expect(lines).toEqual(['crash', 'pause', 'compact', 'isolate'].map((verb) => `${verb} ${first}`));
  await page.getByTestId('server-menu').locator(`[data-line="crash ${first}"]`).click();
  await expect(live.server(first)).toHaveAttribute('data-status', 'crashed');
  await expect(live.screen.locator('kvraft-logs .legend .unknown')).toBeVisible();
  expect(await live.leader()).not.toBe(first);
  await live.screen.getByTestId('store-get').click();
  await expect(live.headline).toHaveText('C1 reads “hello”.');
  await expect(live.screen.locator('kvraft-so-far')).toContainText(`S${first} crashed`);
  await expect(live.screen.getByTestId('promises')).toHaveText('All checked properties hold');

  await live.type('stop', 'help', 'timeout 1');
  await expect(live.screen.getByTestId('console-help')).toContainText('partition 0 1 | 2 3 4');
  expect(await live.output.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  await expect(live.screen.getByTestId('console-error')).toContainText('timer');
  await live.screen.getByTestId('live-earlier').click();
  await expect(live.screen.getByTestId('live-step')).toContainText('→');
  for (const panel of ['inspect', 'space-time', 'events', 'judges']) {
    await live.screen.locator(`button[data-panel=${panel}]`).click();
  }
  await expect(live.screen.locator('[data-store]')).toContainText(['hello']);
  await expect(live.screen.getByTestId('own-promises')).toContainText('Election Safety');
  expect(await problems(page)).toEqual([]);
  expect(troubles).toEqual([]);
});

test('the header says when the code has stopped @details', async ({ page }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE.replace('step(line) {', 'step(line) { if (line.start?.includes("boom")) line.no.such;'));
  await live.type('goto 2000', 'put x boom');
  await expect(live.headline).toHaveText('Your code has stopped.');
  await expect(page.getByTestId('live-pill')).toContainText('Your code has stopped');
  await live.type('reset');
  await expect(page.getByTestId('live-pill')).toContainText('Your code is running');
});

test('an action in the past makes a branch, and undo takes one back @details', async ({ page, troubles }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE);
  await live.type('goto 3000', 'crash 1', 'goto 4000');
  const whole = await live.trace();
  await live.type('goto 2500');
  await expect(live.server(1)).toHaveAttribute('data-status', 'up');
  await expect(live.screen.getByTestId('past')).toBeVisible();
  await live.type('crash 2', 'goto 4000');
  await expect(live.output).toContainText(/A new branch starts at 2\s500 ms/);
  await expect(live.screen.locator('[data-status=crashed]')).toHaveAttribute('aria-label', /^S2/);

  await live.type('undo');
  await expect(live.output).toContainText('before: crash 2');
  await expect(live.screen.locator('[data-status=crashed]')).toHaveCount(0);
  await live.screen.getByTestId('futures-button').click();
  await live.screen.locator('[data-branch="0"]').getByTestId('go').click();
  await expect(live.server(1)).toHaveAttribute('data-status', 'crashed');
  expect(await live.trace()).toBe(whole);
  expect(troubles).toEqual([]);
});

test('a message is held by mouse, and a drawn partition names the servers from S0 @details', async ({ page }) => {
  const live = new LivePage(page);
  await live.open();
  await live.drop(NODE);
  await live.type('goto 2000', 'put x 1', 'goto 2006');
  await live.screen.locator('[data-message][data-kind=append-entries]').last().click({ force: true });
  await page.getByTestId('message-menu').locator('[data-line^=hold]').click();
  await expect(live.output).toContainText('✓ hold m');
  await live.type('goto 2050');
  await live.screen.locator('.message.held').click({ force: true });
  await page.getByTestId('message-menu').locator('[data-line^=deliver]').click();
  await expect(live.screen.locator('.message.held')).toHaveCount(0);

  await live.server(0).dragTo(live.server(1));
  await expect(live.output).toContainText('✓ partition 0 1 | 2 3 4');
});

test('a broken promise leads to its finding and back, and the next build gets the same actions @details', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const live = new LivePage(page);
  await live.open();
  await live.drop(FORGETFUL);
  await live.type('goto 2000', 'put x 1', 'goto 2500', ...RESTARTS, 'goto 5000', 'put x 2', 'goto 6000');
  await expect(live.headline).toContainText('A property is violated');
  await live.screen.getByTestId('live-finding').click();
  await expect(page.getByTestId('own-kind')).toContainText('violated property');
  await page.getByTestId('own-play-on').click();
  await expect(live.screen).toBeVisible();

  const [file, trace] = [await live.saved('save'), await live.saved('trace')];
  await live.menu('link');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  await live.drop(NODE);
  await expect(live.subline).toContainText(/12 actions were played on this other build.*No property is violated/);

  const other = new LivePage(await context.newPage());
  await other.page.goto(link);
  await expect(other.page.getByTestId('own-door')).toContainText('Drop the program to play 12 actions');
  await expect(other.page.locator('iframe')).toHaveCount(0);
  await other.drop(FORGETFUL);
  await expect(other.headline).toContainText('A property is violated');
  expect(trace.startsWith(await other.trace())).toBe(true);

  await other.menu('again');
  await other.leader();
  await other.drop(Buffer.from(`\ufeff${file}`, 'utf16le'), 'raft.live.json');
  await expect(other.headline).toContainText('A property is violated');
  await other.drop(file.slice(0, 40), 'raft.live.json');
  await expect(other.page.getByTestId('own-problem')).toContainText('raft.live.json');
  await expect(other.headline).toContainText('A property is violated');
});

test('a lesson leads to a scenario on the reader’s code, in Chinese, on a phone @details', async ({
  page,
  troubles,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const live = new LivePage(page);
  await live.open('&scenario=split-vote', 'zh-CN');
  await expect(page.getByTestId('own-door')).toContainText('拖入你的 .wasm 文件或节点');
  await live.drop(NODE);
  await expect(live.screen.getByTestId('story')).toContainText(/第 1/);
  await live.screen.getByTestId('next-caption').click();
  await expect(live.screen.getByTestId('story')).toContainText(/第 2/);
  await live.type('goto 5000');
  await expect(live.screen.getByTestId('told')).toContainText('论文');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  // In a window that is wider than high, as beside the editor, the cluster is at the left of the tabs.
  await page.setViewportSize({ width: 844, height: 390 });
  const box = (part: string) =>
    live.screen.locator(part).evaluate((it) => it.getBoundingClientRect().toJSON() as DOMRect);
  expect((await box('#cluster')).right).toBeLessThanOrEqual((await box('.work')).left);
  expect(troubles).toEqual([]);
});

test('the reader plays on from a step of the hunt’s finding @details', async ({ page }) => {
  test.slow();
  const live = new LivePage(page);
  await live.open();
  await live.drop(FORGETFUL);
  await live.screen.getByTestId('live-hunt').click();
  const hunt = page.locator('kvraft-hunt');
  await expect(hunt.getByRole('listitem').first()).toBeVisible({ timeout: 90_000 });
  await hunt.getByRole('button', { name: 'Stop' }).click();
  await expect(hunt.getByRole('status')).toContainText('stopped');
  const steps = page.getByTestId('own-story').getByRole('button');
  await steps.filter({ hasText: 'crashes' }).first().click();
  const time = await page.locator('kvraft-own-result').getByTestId('clock').innerText();
  await page.getByTestId('own-play-on').click();
  await expect(live.subline).toContainText('From here on the faults are yours');
  await expect(live.screen.getByTestId('clock')).toHaveText(time);
  await expect(live.screen.locator('[data-status=crashed]').first()).toBeVisible();
  await live.screen.getByTestId('act-repair').click();
  await expect(live.screen.locator('[data-status=crashed]')).toHaveCount(0);
});

test('the entrance shows the way for a failed test on a laptop without scrolling @details', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await new LivePage(page).open();
  await expect(page.getByTestId('own-sample')).toBeInViewport({ ratio: 1 });
});
