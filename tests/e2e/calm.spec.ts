import { problems } from './axe.ts';
import { DRAWN, frames } from './frames.ts';
import { hold } from './hold.ts';
import { expect, overlap, still, test } from './lab.ts';

test('a bare address plays the introduction, and it can be skipped @journey', async ({ lab, page }) => {
  await lab.open('');
  await expect(page.getByTestId('headline')).toHaveText('city=Rio is committed.', { timeout: 45_000 });
  await page.getByRole('button', { name: 'Skip intro' }).click();
  await expect(page.getByTestId('headline')).toContainText('How does that work?');
  await expect(page.locator('[data-store]')).toHaveText(Array<RegExp>(5).fill(/Rio\s*cat\s*hot/));
  await expect(page.getByTestId('cut-hint')).toHaveCSS('stroke-dasharray', '0px, 9px');
});

test('with reduced motion it is paused; the keyboard reaches the actions and the next step @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  await expect(page.getByTestId('headline')).toContainText('Five servers keep');
  expect(await lab.ask((app) => app.playing)).toBe(false);
  const write = page.getByTestId('store-put');
  for (let i = 0; i < 26 && !(await write.evaluate((button) => button.matches(':focus'))); i++) await page.keyboard.press('Tab');
  await expect(write).toBeFocused();
  await page.keyboard.press('Enter');
  await lab.ask((app) => app.seek(app.time + 600));
  await expect(page.getByTestId('announcer')).toContainText('is committed');
  await page.getByRole('button', { name: 'Read it back' }).press('Enter');
  await expect(page.locator('kvraft-headline .words')).toBeFocused();
  await lab.ask((app) => app.seek(app.time + 600));
  await expect(page.getByTestId('headline')).toHaveText('C1 reads “Rome”.');
});

test('the first click waits for a leader, a double click is one action, and the buttons stay @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/2&at=0');
  const crash = page.getByRole('button', { name: 'Crash the leader' });
  const box = await crash.boundingBox();
  await crash.dblclick();
  await expect(page.locator('.down-mark')).toHaveCount(1);
  await lab.leader();
  await expect(page.locator('.down-mark')).toHaveCount(1);
  expect(await crash.boundingBox()).toEqual(box);
  await expect(lab.errors).toHaveCount(0);
  await page.getByTestId('act-repair').click();
  await expect(page.locator('.down-mark')).toHaveCount(0);
});

test('a violation stays in the headline, opens the judges, and leads to the correct run @details', async ({ lab, page }) => {
  await lab.open('?scenario=bugs/vote-twice&lang=en&theme=dark&at=5000');
  await expect(page.getByTestId('headline')).toHaveText('Two leaders in one term!');
  await expect(page.getByTestId('promises')).toContainText('properties violated');
  await expect(page.locator('kvraft-judges')).toBeVisible();
  expect(await problems(page)).toEqual([]);
  await page.getByTestId('next-step').click();
  await expect(page.locator('kvraft-ring')).toHaveCount(3);
});

test('a request that ran twice shows its value, and a long title fits a phone @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open('?scenario=bugs/forget-duplicates&lang=en&at=900');
  await expect(page.getByTestId('headline')).toHaveText("C1's append ran twice: x is 11, not 1.");
  await expect(page.locator('[data-store] .value').first()).toHaveText('11');
  await expect(page.getByTestId('mark-word')).toHaveText(['violated']);
  await lab.open('?scenario=figure-8&lang=en&at=900');
  await expect(page.getByTestId('told')).toBeVisible();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});

for (const [width, height, lang, theme] of [
  [1366, 650, 'en', 'light'],
  [960, 600, 'zh-CN', 'dark'],
  [390, 844, 'en', 'dark'],
  [844, 390, 'en', 'light'],
  [320, 700, 'zh-CN', 'light'],
] as const) {
  test(`the picture keeps its place, and everything fits: ${width}×${height}, ${lang}, ${theme} @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?seed=12&lang=${lang}&theme=${theme}&at=300`);
    const box = await page.locator('kvraft-ring').boundingBox();
    await lab.ask((app) => {
      for (const line of ['crash 2', 'crash 3', 'crash 4', 'put z 9']) app.run(line);
      app.seek(400);
    });
    await expect(page.getByTestId('headline')).toContainText(lang === 'en' ? 'is stuck' : '卡住了');
    await expect(page.locator('.chip.logged')).toHaveCount(0);
    await expect(page.locator('[data-log="1"]')).toContainText('z=9');
    expect(overlap((await page.locator('kvraft-headline').boundingBox())!, box!)).toBe(false);
    expect(await page.locator('kvraft-ring').boundingBox()).toEqual(box);
    for (const id of ['more', 'next-step', 'play', 'store-get', ...(320 < width && 500 < height ? ['dial', 'act-repair'] : [])]) {
      await expect(page.getByTestId(id)).toBeInViewport({ ratio: 0.99 });
    }
    // The last row of the stores or the logs is in sight, above the time line.
    const [row, time] = [(await page.locator('[data-store="5"], [data-log="5"]').last().boundingBox())!, (await page.locator('.time').boundingBox())!];
    expect(row.y + row.height).toBeLessThanOrEqual(time.y + 1);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
    if (height < width) expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(height);
    expect(await problems(page)).toEqual([]);
  });
}

test('Figure 8 starts with a committed entry, and its end leads to other scenarios @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&lang=en&at=0');
  await expect(page.locator('kvraft-logs .cell.committed')).toHaveCount(5);
  await lab.ask((app) => app.seek(23_000));
  await page.getByRole('button', { name: 'Choose another scenario' }).click();
  await expect(page.getByTestId('learn-search')).toBeVisible();
});

test('the marks of the time line have words @details', async ({ lab, page }) => {
  await still(lab);
  await lab.ask((app) => {
    for (const id of [1, 2, 3]) app.run(`crash ${id}`);
    app.seek(1200);
    app.run('put x 2');
  });
  await expect(page.getByTestId('mark-word')).toHaveText(['stuck', 'crash', 'written']);
  await expect(page.getByTestId('scrubber')).toContainText('S4 elected');
});

test('the folding of Space-time stays for the next visit @details', async ({ lab, page }) => {
  await still(lab);
  await lab.show('space-time');
  await page.getByTestId('fold').click();
  await expect(page.getByTestId('fold')).toHaveAttribute('aria-pressed', 'true');
  await still(lab);
  await expect(page.getByTestId('fold')).toHaveAttribute('aria-pressed', 'true');
  await page.getByTestId('fold').click();
  await expect(page.getByTestId('fold')).toHaveAttribute('aria-pressed', 'false');
});

test('no menu covers its server, and the search shows no keys on a phone @details', async ({ lab, page }) => {
  await still(lab);
  for (const [width, height] of [[1366, 650], [960, 600], [844, 390], [390, 844]] as const) {
    await page.setViewportSize({ width, height });
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill('step');
    await expect(page.getByTestId('palette').locator('kbd').first()).toBeAttached();
    await expect(page.getByTestId('palette').locator('kbd').first()).toBeVisible({ visible: 390 < width });
    await page.keyboard.press('Escape');
    for (const id of [1, 2, 3, 4, 5]) {
      await lab.server(id).press('Enter');
      // The inspector opens with the menu, and the picture makes room for it.
      await frames(page, DRAWN);
      const [menu, body] = [(await page.getByTestId('server-menu').boundingBox())!, (await lab.server(id).locator('.body').boundingBox())!];
      expect(overlap(menu, body), `S${id} at ${width}`).toBe(false);
      await page.keyboard.press('Escape');
    }
  }
});

test('the story so far does not jump when the logs above it appear @details', async ({ page }) => {
  const release = await hold(page, /\/open-panels-/);
  await page.goto('./?seed=12&lang=en', { waitUntil: 'commit' });
  await expect(page.locator('[data-server]')).toHaveCount(5);
  await expect(page.locator('kvraft-logs')).toHaveCount(0);
  const box = await page.locator('#so-far').boundingBox();
  release();
  await expect(page.locator('[data-log]')).toHaveCount(5);
  expect(await page.locator('#so-far').boundingBox()).toEqual(box);
});

test('the headline names the winner of an election in the frame in which the picture does @details', async ({ lab }) => {
  await lab.open('?seed=12&lang=en&at=185');
  const said = await lab.ask(async (app) => {
    const frame = (): Promise<unknown> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    app.play();
    do await frame();
    while (!app.view.servers.some(({ role }) => role === 'leader'));
    return app.renderRoot.querySelector('kvraft-headline')?.shadowRoot?.querySelector('#title')?.textContent;
  });
  expect(said).toBe('S1 is the leader.');
});

for (const [width, height] of [[1366, 650], [1000, 600]] as const) {
  test(`a violation, the events and the inspector leave the console in sight: ${width}×${height} @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open('?scenario=bugs/forget-duplicates&lang=en&at=1900');
    await lab.show('console');
    const staysBeside = async (panel: string): Promise<void> => {
      await expect(page.locator(panel)).toBeVisible();
      await expect(page.getByTestId('console-input')).toBeInViewport({ ratio: 0.99 });
    };
    await staysBeside('#judges');
    await lab.show('events');
    await staysBeside('#events');
    await lab.show('inspect');
    await staysBeside('#inspect');
  });
}

test('the thumb of the time line covers no word @details', async ({ lab, page }) => {
  await lab.open('?seed=12&lang=en&at=220');
  const word = page.locator('kvraft-scrubber .term').first();
  const [text, thumb] = [(await word.boundingBox())!, (await page.locator('.thumb circle').boundingBox())!];
  expect(text.y + text.height).toBeLessThanOrEqual(thumb.y + 1);
});

test('at top speed the logs and the story so far change in different frames @details', async ({ lab, page }) => {
  await lab.open('?seed=12&lang=en&speed=100');
  await lab.type('all work 20 50');
  await expect(page.locator('kvraft-so-far li')).toHaveCount(12);
  const together = await lab.ask(async (app) => {
    const texts = () => [...app.renderRoot.querySelectorAll('kvraft-logs, kvraft-so-far')].map((each) => each.shadowRoot?.textContent);
    const found: boolean[] = [];
    while (found.length < 8) {
      const [logs, story] = texts();
      await new Promise(requestAnimationFrame);
      if (texts()[1] !== story) found.push(texts()[0] !== logs);
    }
    return found;
  });
  // A busy machine may catch up on both in one frame.
  expect(together.filter(Boolean).length).toBeLessThan(together.length / 2);
});

test('no canvas is stretched, although the panels have fractions of pixels @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.show('space-time');
  const stretch = (canvases: HTMLCanvasElement[]): number[] =>
    canvases.map((canvas) => {
      const { width, height } = canvas.getBoundingClientRect();
      return Math.hypot(width - canvas.width, height - canvas.height);
    });
  await expect.poll(() => page.locator('canvas').evaluateAll(stretch)).toEqual([0, 0, 0]);
});
