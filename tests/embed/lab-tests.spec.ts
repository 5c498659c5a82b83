/** The table of the lab's tests in course notes. */
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

test.use({ reducedMotion: 'reduce' });

test('a block runs the tests, plays a row, and leaves the notes’ address alone', async ({ notes, page }) => {
  await notes.open('bad/index.html');
  const before = await page.evaluate(() => [location.href, history.length]);
  await showMarkdown(page, block('tests: kv', 'bugs: forget-duplicates', 'loading: eager'));
  await expect(page.getByTestId('tests-headline')).toHaveText('With this bug, 8 of 16 tests fail.');
  await page.getByTestId('watch-test').click();
  const nested = page.locator('kvraft-lab kvraft-lab');
  await expect.poll(() => nested.evaluate((figure: HTMLElement & { time: number }) => figure.time)).toBe(1071);
  await page.getByTestId('all-tests').click();
  await expect(page.locator('li[data-test=Unreliable4B] > button')).toBeFocused();
  expect(await page.evaluate(() => [location.href, history.length])).toEqual(before);
  expect(await notes.errors()).toEqual([]);
});

test('a bug that is misspelt is reported with and without tests @details', async ({ notes, page }) => {
  await notes.open('bad/index.html');
  const blocks = [
    block('tests: raft', 'bugs: vote-twise', 'loading: eager'),
    block('bugs: vote-twise', 'loading: eager'),
  ];
  await showMarkdown(page, blocks.join('\n'));
  await expect(page.getByRole('alert')).toContainText(['no bug “vote-twise”', 'line 1: `vote-twise` is unknown']);
});
