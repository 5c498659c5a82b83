// Names in lessons and captions point at their things. www/test/names.test.ts has the words that count as names.
import { expect, test } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true, viewport: { width: 1366, height: 768 } });

const LIT = '[data-server]:has(.halo.lit)';

test('a lesson has its answers at its question, a large picture, and names in the colours of their things @details', async ({
  lab,
  page,
}) => {
  await lab.open('?lesson=one-server&lang=en');
  await page.getByTestId('next-caption').click();
  const [name, body] = [page.locator('[data-name=S1]'), lab.server(1).locator('.body')];
  const answer = (await page.locator('[data-answer="0"]').boundingBox())!;
  expect(answer.y - (await page.locator('.words h2').boundingBox())!.y).toBeLessThan(150);
  expect((await body.boundingBox())!.width).toBeGreaterThan(150);
  await expect(name).toHaveCSS('color', await body.evaluate((each) => getComputedStyle(each).stroke));
  await name.tap();
  await expect(page.locator(`${LIT}, .row.lit`)).toHaveCount(2);
  await page.locator('h1').tap();
  await expect(page.locator(`${LIT}, .row.lit`)).toHaveCount(0);
});

test("the names in a teacher's caption point by mouse and keys, and an old entry comes into view @details", async ({
  lab,
  page,
}) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask(async (app) => {
    const steps = [
      { at: 0, do: ['timeout 1', 'all work 1 2'] },
      { at: 3000, say: 'S2 has entry 2. S9 has entry 9999.' },
      { at: 3001, say: 'S1 leads.' },
    ];
    await app.openScenario(JSON.stringify({ format: 1, title: 'Mine', servers: 3, clients: 2, steps, until: 3100 }));
    app.seek(3000);
  });
  await page.getByTestId('experiment').click();
  await expect(page.locator('[data-log="2"] [data-index="2"]')).toBeVisible();
  await expect(page.locator('[data-name]')).toHaveText(['S2', 'entry 2']);
  await page.locator('[data-name=S2]').hover();
  await expect(page.locator(`${LIT}[data-server="2"], .lit[data-log="2"]`)).toHaveCount(2);
  await page.mouse.move(0, 0);
  await expect(page.locator(LIT)).toHaveCount(0);
  await page.getByTestId('story').press('Tab');
  await expect(page.locator(LIT)).toHaveCount(1);
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.outline.lit')).toHaveCount(3);
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('headline')).toHaveText('S1 leads.');
  await expect(page.locator(`${LIT}, .outline.lit`)).toHaveCount(0);
});
