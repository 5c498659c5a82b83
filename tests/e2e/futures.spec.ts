import { expect, test, type LabPage } from './lab.ts';

/** Three branches: the first, one that leaves it at 700 ms, and one that leaves the second at 800 ms. */
async function three(lab: LabPage): Promise<void> {
  await lab.open('?seed=42&lang=en&speed=1');
  await lab.leader();
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(1200);
  await lab.ask((app) => {
    app.pause();
    app.seek(700);
    app.run('put y 2');
    app.seek(800);
    app.play();
  });
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(1000);
  await lab.ask((app) => {
    app.pause();
    app.seek(800);
    app.run('crash 1');
  });
  await expect(lab.errors).toHaveCount(0);
}

test('a tree shows where branches part; a click or a key goes to one @details', async ({ lab, page }) => {
  await three(lab);
  await page.getByTestId('futures-button').click();
  const graph = page.locator('.graph');
  await expect(graph.locator('[data-twig]')).toHaveCount(3);
  await expect(graph.locator('[data-twig="1"] .start')).toHaveText('700 ms');
  await expect(graph.locator('[data-twig="2"] .start')).toHaveText('800 ms');
  await expect(graph.locator('.now')).toHaveCount(1);
  await expect(graph.locator('[data-twig="2"] .now')).toHaveCount(1);
  // Each row of the graph is level with its row of text.
  for (const id of [0, 1, 2]) {
    const tip = (await graph.locator(`[data-twig="${id}"] .tip`).boundingBox())!;
    const row = (await page.locator(`[data-branch="${id}"]`).boundingBox())!;
    expect(Math.abs(tip.y + tip.height / 2 - row.y - row.height / 2)).toBeLessThan(2);
    expect(tip.x + tip.width).toBeLessThan(row.x + 4);
  }
  await graph.locator('[data-twig="0"] .press').click({ position: { x: 3, y: 30 } });
  await expect.poll(() => lab.ask((app) => app.branch)).toBe(0);
  await expect(graph.locator('[data-twig="0"] .now')).toHaveCount(1);
  await page.locator('[data-branch="1"]').getByTestId('go').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => lab.ask((app) => app.branch)).toBe(1);
  await expect(page.locator('[data-branch="1"]')).toHaveAttribute('aria-current', 'true');
});

test('any two branches can be compared @details', async ({ lab, page }) => {
  await three(lab);
  await page.getByTestId('futures-button').click();
  const difference = page.getByTestId('difference');
  // Initially the current branch is compared with its parent.
  await expect(difference).toContainText('S1 crashes');
  await expect(page.locator('.graph .differs')).toHaveCount(2);
  const choose = (id: number) => page.locator(`[data-branch="${id}"]`).getByTestId('compare');
  await expect(choose(0)).toHaveAttribute('aria-pressed', 'false');
  await choose(0).click();
  await expect(choose(0)).toHaveAttribute('aria-pressed', 'true');
  await expect(choose(1)).toHaveAttribute('aria-pressed', 'false');
  await expect(difference).toContainText('C1 has a request.');
  await choose(0).press('Enter');
  await expect(difference).toContainText('Choose two');
  await choose(1).press('Space');
  await expect(difference).toContainText('S1 crashes');
});

test('bookmarks are part of a link, and survive a damaged end of it @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1');
  await lab.leader();
  await lab.ask((app) => app.pause());
  await lab.type('bookmark the first, of all: 分裂 & more');
  await lab.dialog('share');
  const link = await page.getByTestId('link').inputValue();
  expect(link).toContain('&b=');
  const marks = page.locator('kvraft-scrubber [data-bookmark]');
  await expect(marks).toHaveCount(1);
  const fresh = await page.context().newPage();
  await fresh.goto(link);
  await expect(fresh.locator('kvraft-scrubber [data-bookmark]')).toHaveCount(1);
  // The page that opens the link keeps the bookmarks in its own address.
  await expect.poll(() => fresh.url()).toContain('&b=');
  await fresh.close();
  const other = await page.context().newPage();
  await other.goto(`${link},12:%E5%8`);
  await expect(other.getByTestId('note')).toContainText('could not be read');
  await expect(other.locator('kvraft-scrubber [data-bookmark]')).toHaveCount(1);
  await other.close();
});

test('a paused page does no work while the branches or the statistics are open @details', async ({ lab, page }) => {
  await three(lab);
  await page.evaluate(() => {
    const counter = Object.assign(window, { callbacks: 0 });
    for (const name of ['setTimeout', 'setInterval', 'requestAnimationFrame'] as const) {
      const original = window[name].bind(window) as (callback: (time: number) => void, ms?: number) => number;
      const counted: typeof original = (callback, ms) =>
        original((time) => {
          counter.callbacks += 1;
          callback(time);
        }, ms);
      Object.assign(window, { [name]: counted });
    }
  });
  const callbacks = () => page.evaluate<number>('callbacks');
  const comesToRest = () =>
    expect(async () => {
      const before = await callbacks();
      await page.waitForTimeout(1200);
      expect(await callbacks()).toBe(before);
    }).toPass({ timeout: 15_000 });

  await page.getByTestId('futures-button').click();
  await expect(page.getByTestId('difference')).toContainText('S1 crashes');
  await comesToRest();
  await lab.ask((app) => app.seek(9000));
  await expect(page.locator('.graph .edge').first()).toHaveText(/^9\b/);
  await page.keyboard.press('Escape');
  await lab.dialog('statistics');
  await expect(page.locator('kvraft-statistics section').first()).toBeVisible();
  await comesToRest();
});
