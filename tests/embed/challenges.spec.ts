/** A challenge in a block, and a bug beside the correct run. */
import { CHALLENGE, SOLUTION } from '../e2e/homework.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

test('a challenge of ours has its rules, and begins again', async ({ notes, page }) => {
  await showMarkdown(page, block('challenge: split-vote', 'caption: Homework.'));
  const figure = page.locator('kvraft-lab');
  for (const part of ['goals', 'moves', 'hint']) await expect(figure.getByTestId(part)).toBeInViewport({ ratio: 1 });
  expect((await figure.boundingBox())!.height).toBeLessThanOrEqual(650);
  const type = async (line: string) => {
    await figure.locator('kvraft-console #line').fill(line);
    await page.keyboard.press('Enter');
  };
  await type('crash 1');
  await expect(figure.getByTestId('console-error')).toHaveAttribute('data-code', 'not-allowed');
  for (const server of [1, 2, 3, 4, 1]) await type(`timeout ${server}`);
  await notes.ask((it) => it.seek(500), 'kvraft-lab');
  await expect(figure.getByTestId('solved')).toBeVisible();
  await figure.getByTestId('challenge-again').click();
  await expect(figure.getByTestId('moves')).toHaveText('Actions: 0 of 6');
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test('a teacher’s challenge is the text of its block, and reports its solution', async ({ notes, page }) => {
  await showMarkdown(page, block('caption: One', CHALLENGE.replace('"logged"', '"loged"')));
  await expect(page.getByRole('alert')).toContainText('line 6');
  await showMarkdown(page, block(CHALLENGE));
  await expect(page.getByTestId('goals')).toHaveText(/A log has the request twice/);
  await expect(page.getByTestId('notice')).toHaveCount(0);
  await expect(page.getByTestId('open')).toHaveCount(0);
  const finished = page.evaluate(
    () =>
      new Promise((done) =>
        document.addEventListener('kvraft-finished', (event) => done((event as CustomEvent).detail)),
      ),
  );
  await page.locator('kvraft-console #line').fill(SOLUTION.join('\n'));
  await page.keyboard.press('Enter');
  await notes.ask((it) => it.seek(5000), 'kvraft-lab');
  expect(await finished).toMatchObject({ challenge: 'twice', title: 'A request in the log twice' });
});

test('a bug beside the correct run has steps, and an unknown one is named', async ({ page }) => {
  await showMarkdown(page, block('beside: forget-duplicates', 'caption: Figure 1.'));
  const figure = page.locator('kvraft-lab');
  await expect(figure.getByTestId('beside-says')).toHaveText('So far both runs are the same.');
  await figure.locator('kvraft-stepper ol button').last().click();
  await expect(figure.getByTestId('verdict-broken')).toContainText('is violated');
  await expect(figure.getByTestId('verdict-correct')).toHaveText('No property is violated');
  expect((await figure.boundingBox())!.height).toBeLessThanOrEqual(650);
  await figure.getByTestId('experiment').click();
  await expect(figure.getByTestId('play')).toBeInViewport();

  await showMarkdown(page, block('beside: forget-duplicate'));
  await expect(page.getByRole('alert')).toContainText('Did you mean: forget-duplicates');
});

test('a step that a lesson lacks is named', async ({ page }) => {
  await showMarkdown(page, block('lesson: one-server', 'step: 99'));
  await expect(page.getByTestId('notice')).toContainText('99');
});
