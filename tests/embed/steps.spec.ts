/** A figure is ready when it appears, and presents a scenario step by step. */
import { expect, test, type Notes, type Page } from './notes.ts';

/** Puts a figure into a page of notes that has loaded the element. */
async function show(notes: Notes, page: Page, html: string): Promise<void> {
  await notes.open('plain/course/week-3/index.html');
  await page.evaluate((text) => (document.body.innerHTML = text), html.replace('<kvraft-lab', '$& id="figure"'));
  await notes.ready();
}

test('the first picture is that of the first words, and the page keys step', async ({ notes, page }) => {
  await show(notes, page, '<kvraft-lab scenario="leader-crash"></kvraft-lab>');
  await expect(page.getByTestId('headline')).toContainText('Are requests lost');
  await expect(page.locator('[data-server="1"]')).toHaveAttribute('data-role', 'candidate');
  await expect(page.getByTestId('label').first()).toBeVisible();
  await page.getByTestId('experiment').click();
  await page.getByTestId('all-controls').click();
  await expect(page.locator('[part~=log]')).toBeVisible();
  await page.keyboard.press('Space');
  expect(await notes.ask((figure) => figure.playing)).toBe(true);
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-caption].current')).toHaveText('2');
});

test('with a form, it has a leader', async ({ notes, page }) => {
  await show(notes, page, '<kvraft-lab view="ring stores form"></kvraft-lab>');
  await expect(page.locator('[data-role=leader]')).toHaveCount(1);
  expect(await notes.ask((figure) => figure.playing)).toBe(false);
});

test('it follows any attribute with which its host switches to dark', async ({ notes, page }) => {
  await show(notes, page, '<style>[data-md-color-scheme=slate] * { color: #eee }</style><kvraft-lab></kvraft-lab>');
  await page.evaluate(() => (document.body.dataset['mdColorScheme'] = 'slate'));
  await expect(page.locator('[data-scheme=dark]')).toHaveCount(1);
});

test('without a height it fits its slide', async ({ notes, page }) => {
  const slide = '<section style="height: 600px; overflow: hidden; scale: 0.8"><h1 style="height: 100px">Raft</h1>';
  await show(notes, page, `${slide}<kvraft-lab scenario="figure-8"></kvraft-lab></section>`);
  const [section, bar] = [
    (await page.locator('section').boundingBox())!,
    (await page.locator('[part~=controls]').boundingBox())!,
  ];
  expect(bar.y + bar.height).toBeLessThanOrEqual(section.y + section.height);
});
