/** A block in the console's own lines, and the frame of a figure with steps. */
import { drop } from '../e2e/drop.ts';
import { openSheet, started } from '../e2e/run-ways.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

const STORY = [
  'servers: 3',
  'put sky rain',
  '> All three servers have sky = rain.',
  'cut S1 C1',
  'append sky bow',
  '> S1 has appended bow, but its reply is lost.',
  'heal',
  '> The retry gets the stored reply.',
];

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

test('a story is a sentence, a picture, Back and Next, until Experiment @journey', async ({ page }) => {
  await showMarkdown(page, block(...STORY));
  const figure = page.locator('kvraft-lab');
  await expect(figure.getByTestId('headline')).toHaveText('All three servers have sky = rain.');
  await expect(figure.getByRole('button').filter({ hasText: /\w/ })).toHaveText(['sky', 'Experiment', 'Back', /Next/]);
  await expect(figure.getByTestId('title')).toBeHidden();
  await figure.getByTestId('next-caption').click();
  await expect(figure.locator('[data-store] [title=rainbow]')).toHaveCount(3);
  await expect(figure.locator('kvraft-logs')).toContainText('waits for S1');

  await figure.getByTestId('experiment').click();
  await figure.getByTestId('act-crash').click();
  await figure.getByTestId('back-to-steps').click();
  await expect(figure.getByTestId('headline')).toHaveText('S1 has appended bow, but its reply is lost.');
  await expect(figure.getByTestId('next-caption')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(figure.getByTestId('headline')).toHaveText('The retry gets the stored reply.');
});

test('a mistake in a story or in a setting is named with its line, in both languages', async ({ page }) => {
  const alert = page.getByRole('alert');
  await showMarkdown(page, block('caption: One', '', ...STORY.map((line) => line.replace('cut', 'cutt'))));
  await expect(alert).toContainText('line 6: There is no command `cutt`');
  await showMarkdown(page, block('lang: zh-CN', 'clients: 3', 'network.loss: 500'));
  await expect(alert).toContainText('第 3 行');
});

for (const [lines, words] of [
  [['follow: read', 'servers: 3'], 'x?'],
  [['follow: append'], 'sky+=rain'],
  [['scenario: lost-reply', 'step: 3'], '3 of'],
  [['lesson: replication', 'step: 2'], 'How many copies'],
] as const)
  test(`with steps, it fits a laptop and has Next at its lower right: ${lines.join(', ')} @details`, async ({
    page,
  }) => {
    await showMarkdown(page, block(...lines, 'caption: Figure 1.'));
    const figure = page.locator('kvraft-lab');
    await expect(figure.getByText(words).first()).toBeVisible();
    await expect(figure.locator('.notice')).toHaveCount(0);
    const [whole, next] = [(await figure.boundingBox())!, (await figure.getByTestId('next-caption').boundingBox())!];
    expect(whole.height).toBeLessThanOrEqual(650);
    expect(whole.y + whole.height - next.y).toBeLessThan(100);
    expect(whole.x + whole.width - next.x - next.width).toBeLessThan(20);
  });

test('a block has the settings of the URL', async ({ notes, page }) => {
  await showMarkdown(page, block('clients: 3', 'preset: lab', 'bugs: vote-twice', 'network.loss: 5'));
  const file = JSON.parse(await notes.ask((figure) => figure.export('json'), 'kvraft-lab'));
  expect(file).toMatchObject({ clients: 3, bugs: ['vote-twice'], network: { loss: 5, delay: [0, 26] } });
});

test('a story opens as a dropped file, and Share gives its lines back', async ({ page }) => {
  await page.goto('./?lang=en');
  await started(page);
  await drop(page, 'typo.txt', 'put sky rain\nput sky\nget sky');
  await expect(page.getByTestId('trouble')).toContainText('line 2');
  await drop(page, 'retry.txt', STORY.join('\n'));
  await expect(page.getByTestId('headline')).toHaveText('All three servers have sky = rain.');
  await openSheet(page, 'share');
  await page.getByLabel('Markdown block').check();
  const lines = (await page.getByTestId('code').inputValue()).split('\n');
  expect(lines.filter((line) => STORY.includes(line))).toEqual(STORY);
});
