import { DRAWN, frames } from './frames.ts';
import { elected, expect, test } from './lab.ts';
import { printed, squeezed } from './pdf.ts';

for (const [name, width, height] of [
  ['a slide', 1280, 720],
  ['A4', 720, 1040],
] as const) {
  test(`${name} shows the figure and its caption, and no controls @details`, async ({ lab, page }) => {
    await elected(lab, '?seed=42&lang=en&theme=dark');
    await lab.show('console');
    await lab.ask((app) => {
      app.pause();
      app.seek(400);
    });
    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize({ width, height });
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    await frames(page, DRAWN);
    for (const [shown, least] of [['#cluster', 300], ['#logs', 200]] as const) {
      const box = (await page.locator(shown).boundingBox())!;
      expect(box.width).toBeGreaterThan(300);
      expect(box.height).toBeGreaterThan(least);
      expect(box.x + box.width).toBeLessThanOrEqual(width);
    }
    await expect(page.getByTestId('figure-caption')).toContainText(/Seed 42 · 400 ms/);
    for (const hidden of ['play', 'console-input', 'palette-button', 'act-crash', 'headline']) {
      await expect(page.getByTestId(hidden)).toBeHidden();
    }
    await expect(page.locator('[data-log="5"]')).toBeInViewport({ ratio: 0.99 });
    const pressed = page.locator('button:visible, input:visible, select:visible, [role=tab]:visible');
    await expect(pressed).toHaveCount(0);
    // Printing uses dark ink on white, whatever the theme on the screen.
    const scheme = await page
      .locator('kvraft-app')
      .evaluate((app) => getComputedStyle(app).colorScheme);
    expect(scheme).toBe('light');
    const paper = await page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
    expect(paper).toBe('rgb(255, 255, 255)');
    await expect(page.locator('#logs')).toHaveCSS('--surface', '#fff');
    await expect(page.getByTestId('figure-caption')).toContainText(/S\d/);
  });

  test(`${name} shows the diagram and the history without controls, too @details`, async ({ lab, page }) => {
    for (const stage of ['space-time', 'history'] as const) {
      await lab.open('?seed=42&lang=en');
      await lab.show(stage);
      await expect(page.locator(`#${stage}`).getByTestId('plot')).toBeVisible();
      await page.emulateMedia({ media: 'print' });
      await page.setViewportSize({ width, height });
      await frames(page, DRAWN);
      await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
      await expect(page.locator(`#${stage}`).getByTestId('plot')).toBeVisible();
      await expect(page.locator('button:visible, input:visible, select:visible')).toHaveCount(0);
      await page.setViewportSize({ width: 1440, height: 900 });
      await page.emulateMedia({ media: 'screen' });
    }
  });
}

test('printing while time runs gives a drawing with dark ink, timers and messages @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=en&theme=dark');
  const picture = page.locator('kvraft-ring .picture');
  await expect(picture).toHaveClass(/moving/);
  // In one call: no frame may come between the event and the check.
  const drawn = await lab.ring((ring) => {
    window.dispatchEvent(new Event('beforeprint'));
    return {
      moving: ring.renderRoot.querySelector('.picture')!.classList.contains('moving'),
      timer: Number.parseFloat(ring.renderRoot.querySelector('[data-role=follower] .arc')!.getAttribute('stroke-dasharray')!),
      penned: getComputedStyle(ring.renderRoot.querySelector('canvas')!).visibility,
    };
  });
  expect(drawn).toEqual({ moving: false, timer: expect.any(Number), penned: 'hidden' });
  expect(drawn.timer).toBeGreaterThan(0);
});

test('the PDF of a scenario has each step with its caption, labels and servers @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&caption=7&lang=en');
  await page.waitForLoadState('networkidle');
  const moment = () => lab.ask((app) => [app.time, app.hash, location.search]);
  const before = await moment();
  const steps = (await printed(page)).split(/·\d+of11/).slice(1);
  expect(steps).toHaveLength(11);
  await frames(page, DRAWN);
  expect(await moment()).toEqual(before);
  for (const [i, step] of steps.entries()) {
    await page.locator(`[data-step="${i + 1}"]`).click();
    await frames(page, DRAWN);
    const words = page.locator('[data-testid=told] p, [data-testid=label] :is(b, small)');
    for (const text of await words.allTextContents()) expect(step).toContain(squeezed(text));
    expect(step).toMatch(/S1term.*S2term.*S3term.*S4term.*S5term/);
  }
});

test('Share prints all steps @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&caption=7&lang=en');
  await page.evaluate(() => void (window.print = () => void dispatchEvent(new Event('beforeprint'))));
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByTestId('print-handout')).toHaveText('Print all steps');
  await page.getByTestId('print-handout').click();
  await expect(page.locator('.handout figure')).toHaveCount(11);
});
