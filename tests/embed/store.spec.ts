/** The parts of the page in a figure: form, stores, headline and time line. */
import { THREE_PUTS } from '../../www/test/ordinary-data.ts';
import { FIGURE, expect, test } from './notes.ts';

for (const [place, width, hasTouch] of [
  ['a column', 700, false],
  ['a phone', 390, true],
] as const) {
  test.describe(place, () => {
    test.use({ viewport: { width, height: 844 }, hasTouch });

    test('a reader puts, appends and gets a key, and sees a server lag', async ({ page }) => {
      await page.goto('embed.html?view=ring+stores+form&seed=12&speed=0.5&lang=en');
      const value = page.getByRole('textbox', { name: 'Value' });
      await page.getByRole('textbox', { name: 'Key' }).fill('sky');
      await value.fill('rain');
      await value.press('Enter');
      await expect(page.locator('[data-store="5"]')).toContainText('rain');
      await page.locator('[data-server="5"]').click();
      await page.getByRole('menuitem', { name: /Isolate/ }).click();
      await value.fill('bow');
      await page.getByTestId('store-append').click();
      await expect(page.getByTestId('headline')).toHaveText('sky += "bow" is committed. S5 still has “rain”.');
      await page.getByTestId('store-get').click();
      await expect(page.getByTestId('headline')).toHaveText('C1 reads “rainbow”. S5 still has “rain”.');
      for (const part of ['[data-store="5"]', 'kvraft-store-form', '[data-testid=subline]', 'kvraft-transport']) {
        await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
      }
      await page.getByTestId('act-repair').click();
      await expect(page.locator('[data-store="5"]')).toContainText('rainbow');
    });
  });
}

test('the tag of the README shows three keys whole in a column of text', async ({ page }) => {
  await page.setViewportSize({ width: 760, height: 650 });
  await page.goto('embed.html?view=ring+stores+form&seed=12&speed=0.5&lang=en');
  for (const { key, value } of THREE_PUTS) {
    await page.getByRole('textbox', { name: 'Key' }).fill(key);
    await page.getByRole('textbox', { name: 'Value' }).fill(value!);
    await page.getByTestId('store-put').click();
  }
  await expect(page.locator('[data-store="5"] .value')).toHaveText(THREE_PUTS.map(({ value }) => value!));
});

test('a narrow figure in a wide window has captions, steps, speed and restart', async ({ notes, page }) => {
  await notes.open('plain/course/week-3/index.html');
  await notes.ask((figure) => (figure.style.width = '360px'));
  const figure = page.locator(FIGURE);
  const time = (): Promise<number> => notes.ask((each) => each.time);
  await figure.getByTestId('next-caption').click();
  await page.keyboard.press('ArrowRight');
  expect((await figure.getByTestId('told').boundingBox())?.width).toBeGreaterThan(300);
  expect(await figure.getByTestId('act-crash').evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
  const before = await time();
  await figure.getByTestId('all-controls').click();
  await figure.getByTestId('step').click();
  await expect.poll(time).toBeGreaterThan(before);
  await expect(figure.getByTestId('speed')).toBeVisible();
  await figure.getByTestId('reset').click();
  await expect.poll(time).toBe(0);
});

test('a name in a caption lights up its server', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('embed.html?view=ring+log&scenario=figure-7&at=3386&lang=zh-CN');
  await page.locator('[data-name=S1]').first().hover();
  await expect(page.locator('[data-server="1"] .halo.lit, .lit[data-log="1"]')).toHaveCount(2);
});
