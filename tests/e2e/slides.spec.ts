/** Scenarios and lessons, one step at a time. */
import { readFileSync } from 'node:fs';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { WINDOWS } from '../../www/test/ordinary-data.ts';
import { problems } from './axe.ts';
import { LEADER, expect, overlap, test, type Page } from './lab.ts';

const STEP_7 = '?scenario=figure-8&caption=7';

async function expectFreeLabels(page: Page, count: number): Promise<void> {
  const labels = page.getByTestId('label');
  await expect(labels).toHaveCount(count);
  const boxesOf = async (selector: string) =>
    Promise.all((await page.locator(selector).all()).map(async (each) => (await each.boundingBox())!));
  await expect(async () => {
    const [own, others] = [await boxesOf('[data-testid=label]'), await boxesOf('.cell, .body, .words, .ways')];
    for (const box of own) {
      expect(box.x + box.width).toBeLessThanOrEqual(page.viewportSize()!.width);
      expect([...others, ...own].filter((other) => other !== box && overlap(box, other))).toEqual([]);
    }
  }).toPass();
}

test('a step shows its panel and labels, has a URL, and is left for an experiment @journey', async ({ lab, page }) => {
  await lab.open(`${STEP_7}&lang=en`);
  await expect(page.getByTestId('headline')).toContainText('still not committed');
  await expect(page.locator('[data-store]')).toHaveCount(0);
  await expect(page.locator('[data-log="5"] .outline.lit')).toBeVisible();
  await expect(page.locator('[data-row="2"]').getByTestId('label')).toContainText('entry 2 · On 3 of 5');
  await expect(page.locator('kvraft-ring')).toBeVisible();
  await expectFreeLabels(page, 2);

  for (const [key, step] of [
    ['PageDown', 8],
    ['PageUp', 7],
    ['ArrowLeft', 6],
    ['ArrowRight', 7],
  ] as const) {
    await page.keyboard.press(key);
    await expect(page).toHaveURL(new RegExp(`caption=${step}&lang=en$`));
    await expect(page.getByTestId('step-place')).toHaveText(`${step} of 11`);
  }
  const time = await lab.ask((app) => app.time);
  await page.getByTestId('experiment').click();
  await expect(page.getByTestId('act-crash')).toBeVisible();
  await expect(page).toHaveURL(/caption=7&view=page/);
  expect(await lab.ask((app) => app.time)).toBe(time);
  await page.getByTestId('act-crash').click();
  await page.getByTestId('back-to-steps').click();
  await expect(page.getByTestId('step-place')).toHaveText('7 of 11');
  await expectFreeLabels(page, 2);
});

test('labels follow their things to any size, and long words fit a phone @details', async ({ lab, page }) => {
  await lab.open(`${STEP_7}&lang=zh-CN`);
  for (const [width, height] of [
    [1920, 1080],
    [700, 900],
    [844, 390],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await page.getByTestId('label').last().scrollIntoViewIfNeeded();
    if (height > 500) await expectFreeLabels(page, 2);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
  }
  await lab.open('?scenario=unlucky-forever&lang=en&caption=1');
  for (let step = 1; step <= 6; step++) {
    await page.locator(`[data-step="${step}"]`).click();
    await expect.poll(() => page.getByTestId('told').evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
  }
  expect(await problems(page)).toEqual([]);
});

test("a teacher's step gets its picture from its words, keeps its labels in a link, and stays text @details", async ({
  lab,
  page,
}) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask(async (app) => {
    const show = {
      labels: [
        { on: 'S2', say: '<b>votes</b>' },
        { on: 'S1:9', say: 'Not there' },
      ],
    };
    const steps = [
      { at: 10, do: 'timeout 1', say: 'S1 times out.', show },
      { at: 200, say: 'S2 has entry 1.' },
    ];
    await app.openScenario(JSON.stringify({ format: 1, title: 'Mine', servers: 3, steps, until: 300 }));
    app.pause();
  });
  await expect(page.locator('[data-row="2"]').getByTestId('label')).toHaveText([/<b>votes<\/b>/]);
  await expect(page.locator('[data-row="1"]').getByTestId('label')).toContainText('entry 9 · Not there');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.goto(await page.getByTestId('link').inputValue());
  await page.reload();
  await expect(page.getByTestId('label')).toHaveCount(2);
  await page.getByTestId('next-caption').click();
  await expect(page.locator('.outline.lit')).toHaveCount(3);
  await expect(page.locator('kvraft-ring')).toHaveCount(0);
});

test('a step waits until its messages have left their sender @details', async ({ lab, page }) => {
  await lab.open('?scenario=first-election&caption=1&lang=en');
  await lab.ask(async (app) => {
    await app.openScenario(
      JSON.stringify({ format: 1, steps: [{ at: 10, do: 'timeout 1', say: 'S1 times out.' }], until: 300 }),
    );
    app.pause();
  });
  await expect(page.locator('[data-kind=request-vote]')).toHaveCount(4);
  await expect(page.locator('.what:visible').first()).toHaveText('RequestVote');
  const body = (await lab.server(1).locator('.body').boundingBox())!;
  for (const message of await page.locator('[data-kind=request-vote]').all()) {
    expect(overlap(body, (await message.boundingBox())!)).toBe(false);
  }
});

test('the first step has its labels and names, and a step keeps its point after a violation @details', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=figure-8&caption=3&lang=en');
  await expect(page.getByTestId('label')).toHaveCount(2);
  await expect(page.locator('.what:visible', { hasText: 'RequestVote' })).not.toHaveCount(0);
  await lab.open('?scenario=index-reused-broken&caption=9&lang=en');
  await expect(page.getByTestId('headline')).toHaveText('C2 believes that b is 2.');
  await page.getByTestId('experiment').click();
  await expect(page.getByTestId('headline')).toContainText(/exactly.once/i);
});

test('the export saves the step with its labels @details', async ({ lab, page }) => {
  await lab.open(`${STEP_7}&lang=en`);
  await expectFreeLabels(page, 2);
  await page.getByRole('button', { name: 'Share' }).click();
  const saved = async (form: string): Promise<Buffer> => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId(`picture-${form}`).click()]);
    return readFileSync(await download.path());
  };
  expect(String(await saved('svg'))).toContain('S5 can still be elected.');
  expect((await saved('png')).readUInt32BE(16)).toBe(2 * page.viewportSize()!.width);
});

test('Space pauses after a click on a button, and presses a button that Tab has reached @details', async ({
  lab,
  page,
}) => {
  await lab.open('?seed=42&at=1500&lang=en');
  await page.getByTestId('act-crash').click();
  await page.keyboard.press('Space');
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await lab.ask((app) => app.seek(app.time + 2000));
  await expect(page.locator(LEADER)).toHaveCount(1);
  await expect(page.locator('[data-status=crashed]')).toHaveCount(1);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Space');
  await expect(page.locator('[data-status=crashed]')).toHaveCount(2);
});

test('a step by event names the event @details', async ({ lab, page }) => {
  await lab.open('?seed=42&at=1500&lang=en');
  await lab.ask((app) => app.run('crash leader'));
  const lines = new Set<string | null>();
  for (let count = 0; count < 6; count++) {
    await page.keyboard.press('.');
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    lines.add(await page.getByTestId('subline').textContent());
  }
  expect(lines.size).toBeGreaterThan(3);
});

test('a lesson takes the page keys, has a URL for each step, and ignores the second click on Next @details', async ({
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?lesson=log-repair&step=2&lang=en');
  const words = page.getByTestId('lesson-words');
  await expect(words).toHaveAttribute('data-phase', 'open');
  await page.keyboard.press('PageDown');
  await expect(words).toHaveAttribute('data-phase', 'told');
  await page.getByTestId('next-caption').dblclick();
  await expect(page).toHaveURL(/lesson=log-repair&step=3/);
  await expect(words).toHaveAttribute('data-phase', 'open');
  await page.keyboard.press('PageUp');
  await expect(page).toHaveURL(/step=2/);
  await page.locator('[data-step="1"]').click();
  await expect(page).toHaveURL(/step=1/);
  await lab.open('?lesson=log-repair&step=99&lang=en');
  await expect(page.getByText(/step=99/)).toBeVisible();
});

test('a bug that is switched on offers its trigger @details', async ({ lab, page }) => {
  await lab.open('?bugs=forget-duplicates&seed=1&lang=en');
  await page.getByTestId('trigger').click();
  await expect(page).toHaveURL(/scenario=bugs\/forget-duplicates/);
  await expect(page.getByTestId('trigger')).toHaveCount(0);
});

test('the dare ends with an account of the value, and opens no checker @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  await lab.ask((app) => {
    const servers = [...app.view.servers].sort((a, b) => Number(a.role === 'leader') - Number(b.role === 'leader'));
    for (const { id } of servers) {
      app.run(`wipe ${id}`);
      app.seek(app.time + 100);
    }
  });
  await expect(page.getByTestId('subline')).toContainText(/You wiped (S\d, ){4}S\d, so no copy is left/);
  await expect(page.locator('.pane#judges')).toHaveCount(0);
});

for (const [width, height] of [
  [1366, 768],
  [390, 844],
] as const) {
  test(`the panels and the room for labels hold still at ${width} px @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open('?scenario=put-through-the-log&caption=1&lang=en');
    const layouts = new Set<string>();
    for (let step = 1; step <= 9; step++) {
      await page.locator(`[data-step="${step}"]`).click();
      await expect(page.getByTestId('step-place')).toHaveText(`${step} of 9`);
      const parts = await page.locator('kvraft-ring, kvraft-logs, kvraft-labels').all();
      layouts.add(JSON.stringify(await Promise.all(parts.map((part) => part.boundingBox()))));
    }
    expect(layouts.size).toBe(1);
  });
}

test("on a phone, a slide and its labels are in the browser's window @details", async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.phone);
  for (const step of ['index-reused&caption=6', 'figure-8&caption=7']) {
    await lab.open(`?scenario=${step}&lang=en`);
    await expect(page.getByTestId('label').first()).toBeVisible();
    const ways = (await page.locator('.ways').boundingBox())!;
    for (const each of await page.locator('[data-row]').all()) {
      await expect(each).toBeInViewport({ ratio: 0.9 });
      expect(overlap((await each.boundingBox())!, ways)).toBe(false);
    }
  }
});

test('a removed entry stays for one step, struck out beside its successor @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&caption=10&lang=en');
  const slot = page.locator('[data-log="2"] [data-index="2"]');
  await expect(slot.locator('.cell')).toHaveText(['2', '3']);
  await expect(slot).toHaveAccessibleName(/term 3.*term 2.*removed/);
  await page.locator('[data-step="11"]').click();
  await expect(slot.locator('.cell')).toHaveText(['3']);
  await lab.open('?scenario=figure-7&caption=7&lang=en');
  await expect(page.locator('[data-log="6"] .removed')).toHaveText(['4', '4']);
});

test('the lines of a large legend do not collide @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await lab.open(`${STEP_7}&lang=zh-CN`);
  const sign = page.locator('.large + footer .legend span').first();
  const spacing = await sign.evaluate((it) => it.clientHeight / parseFloat(getComputedStyle(it).fontSize));
  expect(spacing).toBeGreaterThan(1.2);
});

test('labels on a large and full stage do not freeze the slide @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?seed=42&lang=en');
  const file = readFileSync('../core/cli/gallery/scenarios/index-reused.json', 'utf8');
  const full = file.replaceAll(/"panel": "\w+"/g, '"panel": ["cluster", "logs", "stores"]');
  await page.locator('kvraft-app').evaluate((app: KvraftApp, json) => app.openScenario(json), full);
  await page.getByTestId('slide').waitFor();
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.locator('[data-step="6"]').click();
  await expectFreeLabels(page, 2);
  const { metrics } = await session.send('Performance.getMetrics');
  expect(metrics.find(({ name }) => name === 'ScriptDuration')?.value).toBeLessThan(0.5);
});
