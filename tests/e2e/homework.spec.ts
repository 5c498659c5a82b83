// A teacher's own lesson and challenge open in the page as ours do.
import { drop } from './drop.ts';
import { CHALLENGE, LESSON, SOLUTION } from './homework.ts';
import { expect, test } from './lab.ts';
import { openSheet, started } from './run-ways.ts';

test.beforeEach(async ({ context }) => {
  const files = { 'week-4.txt': LESSON, 'twice.json': CHALLENGE, 'story.txt': 'put sky rain\n> It rains.' };
  for (const [name, body] of Object.entries(files))
    await context.route(`**/course/${name}`, (route) => route.fulfill({ body }));
});

test('a dropped lesson opens, survives a reload, and asks somebody else for its file', async ({ lab, page }) => {
  await lab.open('?lang=en&seed=1');
  await drop(page, 'week-4.txt', LESSON);
  await page.getByRole('button', { name: 'Yes', exact: true }).click();
  await expect(page.locator('kvraft-lesson h2')).toHaveText('Two of three are enough.');
  await expect(page.getByTestId('lesson-mistake')).toHaveCount(0);
  await page.getByTestId('next-caption').click();
  await expect(page).toHaveURL(/lesson=dropped:Week\+4&step=2/);
  await page.reload();
  await expect(page.locator('kvraft-lesson h2')).toHaveText('That is all.');
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(page.getByTestId('trouble')).toContainText('Drop that file on the page');
});

test('a mistake in a lesson or a challenge is named with its line', async ({ lab, page }) => {
  await lab.open('?lang=en&seed=1');
  for (const [name, text, place] of [
    ['a.txt', LESSON.replace('wait 1000', 'weit 1000'), 'line 21'],
    ['b.txt', LESSON.replace('"servers": 3', '"servers": 99'), 'line 3'],
    ['c.json', CHALLENGE.replace('"logged"', '"loged"'), 'line 5'],
  ] as const) {
    await drop(page, name, text);
    await expect(page.getByTestId('trouble')).toContainText(name);
    await expect(page.getByTestId('trouble-place')).toHaveText(place);
  }
  await drop(page, 'd.txt', LESSON.replace('do crash 3', 'do crash 3\ndo crash 2'));
  await expect(page.getByTestId('lesson-mistake')).toContainText(/line 9 .*"returned"/);
});

test('a lesson, a challenge and a story open by their URLs, and a solution opens as its challenge', async ({
  lab,
  page,
}) => {
  await page.goto('./?lang=en&lesson=week-4.txt');
  await expect(page.locator('kvraft-lesson h2')).toHaveText('Does C1 get a reply?');
  await page.goto('./?lang=en&scenario=story.txt');
  await expect(page.getByTestId('headline')).toHaveText('It rains.');

  await lab.open('?lang=en&challenge=twice.json&speed=1');
  await expect(page.locator('kvraft-challenge')).toContainText(/from .*course\/twice\.json/);
  for (const line of SOLUTION) await lab.type(line);
  await expect(page.getByTestId('solved')).toBeVisible();
  await expect(page.getByTestId('challenge-next')).toHaveCount(0);
  await openSheet(page, 'share');
  const link = await page.getByTestId('link').inputValue();
  const other = await page.context().newPage();
  await other.goto(link);
  await started(other);
  await expect(other.getByTestId('solved')).toBeVisible();
});

test('a dropped challenge keeps its attempt over a reload, and Share says that the file is needed', async ({
  lab,
  page,
}) => {
  await lab.open('?lang=en&seed=1&speed=1');
  await drop(page, 'twice (1).json', CHALLENGE);
  await expect(page.getByTestId('goals')).toBeVisible();
  for (const line of SOLUTION) await lab.type(line);
  await expect(page.getByTestId('solved')).toBeVisible();
  await page.reload();
  await expect(page.getByTestId('solved')).toBeVisible();
  await openSheet(page, 'share');
  await expect(page.getByTestId('needs-file')).toBeVisible();
});
