/** What must hold in small windows, and what must hold in all. */
import { eventful, expect, still, test, type Locator } from './lab.ts';

const boxOf = async (part: Locator): Promise<{ x: number; y: number; width: number; height: number }> =>
  (await part.boundingBox())!;

test('a phone shows the key to the signs on request, below the whole ring @looks', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await still(lab);
  await page.getByTestId('view').click();
  await page.getByRole('checkbox', { name: 'Key to the signs' }).check();
  const [key, ring] = [await boxOf(page.getByTestId('ring-key')), await boxOf(page.locator('kvraft-ring'))];
  await expect(page.getByTestId('ring-key').getByText('heartbeat')).toBeVisible();
  expect(ring.y + ring.height).toBeLessThanOrEqual(key.y + 1);
  expect(key.height).toBeLessThan(40);
  expect(ring.height).toBeGreaterThanOrEqual(245);
  expect(key.y + key.height).toBeLessThan(844);
});

for (const [width, height] of [
  [375, 667],
  [320, 640],
] as const) {
  test(`at ${width} × ${height} no two servers overlap @looks`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await still(lab);
    await expect(page.locator('.server .body')).toHaveCount(5);
    const servers = await Promise.all((await page.locator('.server .body').all()).map(boxOf));
    for (const [i, a] of servers.entries()) {
      for (const b of servers.slice(0, i)) {
        const apart = Math.hypot(a.x + a.width / 2 - b.x - b.width / 2, a.y + a.height / 2 - b.y - b.height / 2);
        expect(apart).toBeGreaterThan(a.width);
      }
    }
  });
}

test('on a phone the tools of the diagram and of the history fit into one line @looks', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await still(lab);
  for (const view of ['space-time', 'history'] as const) {
    await lab.show(view);
    await expect(page.getByTestId('export-button')).toBeVisible();
    const tops = await page.locator('.tools button:visible').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
    expect(Math.max(...tops) - Math.min(...tops), view).toBeLessThan(2);
  }
});

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
  [390, 844],
] as const) {
  test(`at ${width} × ${height} the judges fit into their columns, and a shadow says that there is more below @looks`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await eventful(lab);
    for (const panel of ['inspect', 'console', 'judges'] as const) await lab.show(panel);
    const judges = page.locator('kvraft-judges');
    const edge = await judges.evaluate((panel) => panel.getBoundingClientRect().right - parseFloat(getComputedStyle(panel).paddingRight));
    await expect(judges.locator('.checks:visible').first()).toBeVisible();
    for (const count of await judges.locator('.checks:visible').all()) {
      const box = await boxOf(count);
      expect(box.x + box.width).toBeLessThanOrEqual(edge + 1);
    }
    const shade = await judges.evaluate((panel) => {
      const { backgroundAttachment, backgroundImage } = getComputedStyle(panel);
      return { scrolls: panel.clientHeight < panel.scrollHeight, backgroundAttachment, backgroundImage };
    });
    expect(shade).toMatchObject({ scrolls: true, backgroundAttachment: 'local, scroll' });
    expect(shade.backgroundImage).toContain('gradient');
  });
}

test('under load the names of the judges stay whole @looks', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await still(lab);
  await lab.ask((app) => {
    app.run('all work 0 30');
    app.seek(9000);
  });
  await lab.show('judges');
  const rows = page.locator('kvraft-judges li button');
  await expect(rows.locator('.checks:visible').filter({ hasText: /[0-9]{3}|k/ }).first()).toBeVisible();
  const cut = await rows
    .locator('span:visible:not(.hidden-text)')
    .evaluateAll((all) => all.filter((each) => each.clientWidth < each.scrollWidth).map((each) => each.textContent));
  expect(cut).toEqual([]);
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const) {
  test(`at ${width} × ${height} the newest events are visible, and a scrolled list stays where it is @looks`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await eventful(lab);
    await lab.show('events');
    const list = page.getByTestId('events');
    expect((await boxOf(list)).height).toBeGreaterThan(150);
    const top = (at: number): Promise<number> =>
      list.evaluate((el, n) => el.querySelectorAll('li')[n]!.getBoundingClientRect().top - el.getBoundingClientRect().top, at);
    expect(await top(0)).toBeGreaterThanOrEqual(0);
    expect(await top(0)).toBeLessThan(10);
    const read = list.locator('li', { hasText: ' leads term 1' });
    await list.evaluate((el) => el.scrollTo(0, 60));
    await expect(list).not.toHaveClass(/newest/);
    const [count, before] = [await list.locator('li').count(), await boxOf(read)];
    await lab.ask((app) => {
      app.run('put later 1');
      app.seek(app.time + 2000);
    });
    await expect.poll(() => list.locator('li').count()).toBeGreaterThan(count);
    expect(Math.abs((await boxOf(read)).y - before.y)).toBeLessThan(2);
    await list.evaluate((el) => el.scrollTo(0, 0));
    await expect(list).toHaveClass(/newest/);
    expect(await top(0)).toBeGreaterThanOrEqual(0);
  });
}

test('the copy buttons in the list of lessons are at its edge @looks', async ({ lab, page }) => {
  await still(lab);
  await lab.topic('elections');
  const sheet = page.locator('kvraft-learn');
  const icon = sheet.locator('.copy svg').first();
  await expect(icon).toBeVisible();
  const [box, around] = [await boxOf(icon), await boxOf(sheet.locator('.all'))];
  expect(around.x + around.width - box.x - box.width).toBeLessThan(24);
});

test('on the scrubber the sign of a partition does not look like a pause button @looks', async ({ lab, page }) => {
  await still(lab);
  await lab.ask((app) => {
    app.run('partition 1 2 | 3 4 5');
    app.seek(1200);
    app.run('crash 1');
    app.seek(1500);
    app.run('heal');
    app.seek(1600);
  });
  const shape = async (sign: string): Promise<string> => {
    const path = page.locator(`[data-sign=${sign}] path`);
    await expect(path).toHaveCount(1);
    const [width, height] = await path.evaluate((each) => {
      const box = (each as SVGPathElement).getBBox();
      return [box.width, box.height] as const;
    });
    return width === height ? 'square' : width < height ? 'upright' : height === 0 ? 'line' : 'broken line';
  };
  expect([await shape('crashed'), await shape('cut'), await shape('healed')]).toEqual(['square', 'broken line', 'line']);
});

test('hovering over a sign on the scrubber says what it means @looks', async ({ lab, page }) => {
  await eventful(lab);
  const sign = page.locator('[data-sign=crashed] path');
  await expect(sign).toHaveCount(1);
  const box = await boxOf(sign);
  await page.mouse.move(box.x + box.width / 2, box.y);
  await expect(page.locator('kvraft-scrubber .tip')).toHaveText(/^crash S\d · 800 ms$/);
});

test('signs of one moment are side by side: each has its description and can be clicked @looks', async ({ lab, page }) => {
  await still(lab);
  await lab.ask((app) => {
    app.run('crash 1');
    app.run('partition 1 2 | 3 4 5');
    app.seek(1900);
    app.run('crash 2');
    app.seek(1902);
    app.run('restart 2');
    app.seek(1990);
  });
  const now = await lab.ask((app) => app.time);
  const at = await Promise.all(
    ['crashed', 'cut', 'restarted'].map(async (sign) => {
      const first = page.locator(`[data-sign=${sign}]`).first();
      return [Number((await first.getAttribute('data-ticks'))!.split(' ')[0]), await boxOf(first.locator('.hit'))] as const;
    }),
  );
  const [[crash, x], [cut, y], [restart, z]] = at as [(typeof at)[0], (typeof at)[0], (typeof at)[0]];
  expect(cut).toBe(crash);
  expect(y.x - x.x).toBeGreaterThan(0.9 * x.width);
  await page.mouse.move(x.x + x.width / 2, x.y + x.height / 2);
  const tip = page.locator('kvraft-scrubber .tip');
  await expect(tip).toContainText('crash S1 · ');
  await expect(tip).toContainText('network cut · ');
  await page.mouse.click(z.x + z.width / 2, z.y + z.height / 2);
  await expect.poll(() => lab.ask((app) => app.time)).toBe(restart);
  await page.mouse.click(y.x + y.width / 2, y.y + y.height / 2);
  await expect.poll(() => lab.ask((app) => app.time)).toBe(cut);
  expect(now).toBeGreaterThan(restart);
});

test('the console helps with a single command, too @looks', async ({ lab, page }) => {
  await still(lab);
  await lab.type('help crash');
  const rows = page.getByTestId('console-help').last().locator('dt');
  await expect(rows.first()).toContainText('crash');
  const some = await rows.allTextContents();
  expect(some.every((syntax) => syntax.includes('crash'))).toBe(true);
  await lab.type('help');
  await expect(page.getByTestId('console-help')).toHaveCount(2);
  expect(await page.getByTestId('console-help').last().locator('dt').count()).toBeGreaterThan(some.length);
});
