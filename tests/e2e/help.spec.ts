import { problems } from './axe.ts';
import { expect, test } from './lab.ts';

test('the help begins with five things, folds its reference, and leads to a guide and back', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&at=0');
  await page.getByTestId('more').click();
  await page.getByTestId('theme').click();
  await page.getByTestId('theme').click();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Help' }).click();
  const help = page.getByTestId('help');
  await expect(help.getByRole('listitem')).toHaveCount(5);
  await expect(help.getByText('Commands', { exact: true })).toBeInViewport();
  await expect(help.getByText('cut a server off')).toBeHidden();
  await help.getByText('Commands', { exact: true }).press('Enter');
  await expect(help.getByText('cut a server off')).toBeVisible();
  await expect(help.getByRole('link')).toContainText(['The page', 'Find your bugs']);

  const paper = await page.locator('kvraft-app').evaluate((app) => getComputedStyle(app).backgroundColor);
  expect(paper).toBe('rgb(14, 17, 21)');
  await help.getByRole('link', { name: 'Find your bugs' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Find the bugs in your Raft');
  await expect(page.locator('body')).toHaveCSS('background-color', paper);
  expect(await problems(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await expect(page.getByTestId('more')).toBeVisible();
});
