import { expect, test } from './lab.ts';

for (const [question, sentence, url] of [
  ['Does Raft need an odd number of nodes?', 'An even number works', /scenario=five-minus-three.*caption=4/],
  ['心跳为什么也要检查 prevLogIndex？', 'It checks heartbeats, too', /lesson=log-repair.*step=2/],
] as const) {
  test(`“${question}” shows its answer, and opens that step @details`, async ({ lab, page }) => {
    await lab.open('?seed=42&at=400&lang=en');
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill(question);
    await expect(page.getByTestId('palette').getByRole('option', { selected: true })).toContainText(sentence);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(url);
  });

  test(`“${question}” opens the same step from Learn @details`, async ({ lab, page }) => {
    await lab.open('?seed=42&at=400&lang=en');
    await lab.dialog('learn');
    await expect(page.getByTestId('learn-glossary')).toHaveAttribute('href', './docs/en/glossary.html');
    await page.getByTestId('learn-search').click();
    await page.getByTestId('palette-input').fill(question);
    await expect(page.getByTestId('palette').getByRole('option', { selected: true })).toContainText(sentence);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(url);
  });
}

test.describe('without the texts of the search', () => {
  const QUESTION = 'Does Raft need an odd number of nodes?';

  test.beforeEach(async ({ lab, page }) => {
    await page.route('**/search.json', (route) => route.fulfill({ body: '<p>Sign in to this network</p>' }));
    await lab.open('?seed=42&at=400&lang=en');
  });

  test('the palette drops its notice while it tries again @details', async ({ page }) => {
    const palette = page.getByTestId('palette');
    await page.keyboard.press('Control+k');
    await expect(palette).toContainText('could not be loaded');
    await page.keyboard.press('Escape');
    await page.route('**/search.json', () => undefined);
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill(QUESTION);
    await expect(palette).toContainText('Searching…');
  });
});
