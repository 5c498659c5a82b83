/** The screen of a finding in Your own Raft: its story, and the reader's source. */
import { problems } from './axe.ts';
import { clearedVote, FILLER, lineOf, SOURCE } from './finding-trace.ts';
import { expect, test, type Locator, type Page } from './lab.ts';

const give = (page: Page, text: string, name = 'raft.jsonl'): Promise<void> =>
  page.getByTestId('own-file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

/** Resolves to the marked line of the source. */
async function open(page: Page, trace: string, query = 'lang=en'): Promise<Locator> {
  await page.goto(`./?${query}#own-raft`);
  await give(page, trace);
  await expect(page.getByTestId('own-headline')).toBeFocused();
  return page.locator('kvraft-source .marked');
}

test('a finding opens at the line of its cause, and steps and variables move the source @tools @journey', async ({
  page,
  troubles,
}) => {
  const marked = await open(page, clearedVote());
  const [source, time] = [page.locator('kvraft-source'), page.locator('kvraft-own-result').getByTestId('clock')];
  await expect(marked).toHaveAttribute('data-line', String(lineOf('votedFor = -1')));
  await expect(marked.getByRole('img', { name: 'The last write' })).toBeInViewport();
  await expect(marked.locator('.margin')).toHaveText('1 → -1');
  await expect(source.locator('.ran')).toHaveCount(4);
  await expect(page.getByTestId('own-handled')).toContainText('S1 → S0 AppendEntries');
  await expect(source).toContainText('// 已经投过票了 <img src=x onerror=alert(1)>');
  expect(await source.getByRole('group').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  expect(await source.locator('.line').count()).toBeLessThan(40);
  await expect(source.locator(`[data-line="${lineOf('AppendEntries') - 1}"]`), 'an empty line').toBeVisible();
  expect(await problems(page)).toEqual([]);

  await page.keyboard.press('ArrowRight');
  await expect(time).toHaveText('300 ms');
  await expect(marked).toContainText('rf.votedFor = args.CandidateId');
  for (const [when, values] of [
    ['300', '-1 → 2'],
    ['200', '1 → -1'],
    ['110', '-1 → 1'],
  ]) {
    await marked.getByRole('button', { name: 'votedFor' }).press('Enter');
    await expect(page.getByTestId('own-why')).toContainText(`last wrote votedFor on S0, at ${when} ms`);
    await expect(marked.locator('.margin')).toHaveText(values ?? '');
  }

  await source.getByRole('group').evaluate((box) => box.scrollTo(0, box.scrollHeight / 2));
  await expect(source.locator(`[data-line="${FILLER / 2 + 20}"]`)).toBeInViewport();
  await source.getByRole('group').evaluate((box) => box.scrollTo(0, 0));
  await expect(source.getByText('// filler 1', { exact: true })).toBeInViewport();
  await page
    .getByTestId('own-clue')
    .getByRole('button', { name: /raft\.go:\d+/ })
    .click();
  await expect(time).toHaveText('200 ms');
  await expect(marked.getByRole('img')).toBeInViewport();

  await page.locator('[data-caption="1"] circle').click({ force: true });
  await expect(page.getByTestId('own-story').getByRole('button').first()).toHaveAttribute('aria-current', 'step');
  await page.getByRole('slider').press('End');
  await page.getByRole('button', { name: /^S0 term 1/ }).press('Enter');
  await page.getByRole('menuitem', { name: 'Inspect' }).press('Enter');
  await page.getByTestId('own-inspector').getByRole('button', { name: 'votedFor' }).click();
  await expect(time).toHaveText('300 ms');
  expect(troubles).toEqual([]);
});

test('without source, the page asks for the file and shows an example until it comes', async ({ page }) => {
  const marked = await open(page, clearedVote([]));
  await expect(page.getByTestId('own-drop')).toContainText(
    `Drop raft.go on this page to see line ${lineOf('votedFor = -1')}`,
  );
  await expect(page.getByTestId('own-changes')).toContainText('votedFor 1 → -1');
  await expect(page.locator('.shape').first()).toBeVisible();
  await give(page, SOURCE, 'raft.go');
  await expect(marked).toContainText('rf.votedFor = -1');
  await expect(page.locator('.shape')).toHaveCount(0);
});

test('on a phone, a place opens the tab of the source, whose excerpts show their gaps', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const from = lineOf('AppendEntries');
  const excerpt = {
    from,
    text: SOURCE.split('\n')
      .slice(from - 1)
      .join('\n'),
  };
  const marked = await open(page, clearedVote([excerpt]), 'lang=zh-CN&theme=dark');
  await page.getByTestId('own-clue').getByRole('button').click();
  await expect(page.getByRole('tab', { name: '你的源码' })).toHaveAttribute('aria-selected', 'true');
  await expect(marked.getByRole('img')).toBeInViewport();
  await expect(page.locator('kvraft-source .gap').first()).toHaveText(/有 5\s009 行不在摘录里/);
  // Only at the end of the page does the time line cover no button.
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  expect(await problems(page)).toEqual([]);
  await page.locator('kvraft-own-result').getByTestId('next-caption').click();
  await expect(page.getByTestId('own-drop')).toContainText('摘录里没有第');
});
