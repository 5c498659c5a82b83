/** With all panels open the page is as steady and as frank as the calm screen. */
import { expect, overlap, still, test } from './lab.ts';

test('the first click waits for a leader, the buttons stay, and a new run has nothing to read back', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/2&at=0');
  const crash = page.getByRole('button', { name: 'Crash the leader' });
  const box = await crash.boundingBox();
  await crash.dblclick();
  await expect(page.locator('[data-status=crashed]')).toHaveCount(1);
  await crash.click();
  await expect(page.locator('[data-status=crashed]')).toHaveCount(2);
  expect(await crash.boundingBox()).toEqual(box);
  await page.getByRole('button', { name: 'Write a value' }).click();
  await expect(page.getByRole('button', { name: 'Read it back' })).toBeVisible();
  await page.getByTestId('new-seed').click();
  await expect(page.getByRole('button', { name: 'Read it back' })).toBeHidden();
});

test('the store is in sight, a stuck request is explained, and Play beckons after an action', async ({ lab, page }) => {
  await still(lab);
  await expect(page.locator('kvraft-inspector h3').first()).toHaveText('Store');
  await expect(page.getByTestId('play')).toHaveCSS('animation-name', 'none');
  for (const line of ['crash 1', 'crash 2', 'crash 3', 'put z 9']) await lab.type(line);
  await expect(page.getByTestId('narrator')).toContainText('C1 is stuck: S4 reaches only 2 of 5.');
  await expect(page.getByTestId('play')).toHaveCSS('animation-name', 'beckon');
});

test('both candidates are named, and so is the value of an append that ran twice', async ({ lab, page }) => {
  await lab.open('?lang=en#r=AYD9W3siZm9ybWF0IjoxLCJtZW1iZXJzIjo1LCJzZWVkIjoyMzg0NjE4NTY3NDE5NDEsImNsZXJrIjp7ImdpdmVfdXBfYWZ0ZXIiOjgwMDB9LCJ1bnRpbCI6MTIwNH22BQEChQQ&at=0');
  await lab.ask((app) => {
    while (app.time < 1200 && app.view.servers.filter(({ role }) => role === 'candidate').length < 2) app.seek(app.time + 1);
  });
  await expect(page.getByTestId('narrator')).toContainText('S1, S5 compete for votes.');
  await lab.open('?scenario=bugs/forget-duplicates&lang=en&at=1900');
  await expect(page.getByTestId('narrator')).toContainText("C1's append ran twice: x is 11, not 1.");
});

for (const [width, height] of [[1440, 900], [1366, 650], [960, 600], [390, 844]] as const) {
  test(`Figure 8 fits the window, the picture keeps its place, and no cross covers a name: ${width}×${height}`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open('?scenario=figure-8&lang=en&at=0');
    const box = await page.locator('kvraft-ring').boundingBox();
    await page.getByRole('button', { name: 'Why?' }).press('Enter');
    for (const part of ['(a)', '(b)', '(c)', '(d)']) {
      await lab.type(`goto ${await page.locator('[data-ticks]', { hasText: part }).getAttribute('data-ticks')}`);
      await expect(page.getByTestId('told')).toContainText(part);
      expect(await page.locator('kvraft-ring').boundingBox()).toEqual(box);
    }
    expect(await page.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]')).toEqual([width, height]);
    await expect(page.getByTestId('console-input')).toBeInViewport({ ratio: 0.99 });
    expect((await page.getByTestId('speed').boundingBox())!.width).toBeLessThan(300);
    expect(overlap((await lab.server(1).locator('.cross-out').boundingBox())!, (await lab.server(1).locator('.name').boundingBox())!)).toBe(false);
  });
}

test('an entry says which servers forgot its commit, and which were never told', async ({ lab, page }) => {
  await lab.open('?seed=12&lang=en&at=225');
  await lab.ask((app) => {
    app.run('put x 1');
    app.seek(265);
    app.run('crash 1');
  });
  await page.locator('kvraft-logs tbody tr', { hasText: 'put x 1' }).locator('.cell').first().click();
  await expect(page.getByTestId('entry-fate')).toContainText(/Committed\. S1 knew that, and forgot it in a crash\. Not told yet: S[2-5]/);
});

test('labels with five digits stay in the picture', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&clients=8&at=400');
  await lab.ask((app) => {
    app.run('all work 1 1');
    while (app.time < 600_000 && app.view.servers.some(({ commitIndex }) => commitIndex < 10_000)) app.seek(app.time + 10_000);
  });
  const labels = page.locator('.server .log');
  await expect(labels).toHaveText(Array<RegExp>(5).fill(/log \d{5} · commit \d{5}/));
  const ring = (await page.locator('kvraft-ring').boundingBox())!;
  for (const label of await labels.all()) {
    const { x, width } = (await label.boundingBox())!;
    expect([ring.x <= x, x + width <= ring.x + ring.width]).toEqual([true, true]);
  }
});
