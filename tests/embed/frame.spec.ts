/** The frame of a figure with steps: what fits into it, where Back and Next are, and whose title it has. */
import { DRAWN, frames } from '../e2e/frames.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test, type Page } from './notes.ts';

const COURSE = 'one-server replication elections leader-dies inside-a-server clients reads snapshots'.split(' ');
const STORY = ['servers: 5', 'put sky rain', '> All have it.', 'isolate S1', 'append sky bow', '> S1 is alone.'];

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

/** Pandoc's column is 576 px wide. */
async function showInColumn(page: Page, width: number, ...lines: string[]): Promise<void> {
  await showMarkdown(page, block('caption: Figure 1.', ...lines));
  await page.locator('#here').evaluate((here, px) => void (here.style.width = `${px}px`), width);
  await page.getByTestId('next-caption').waitFor();
  await frames(page, DRAWN);
}

/** The distances of Back and Next from the lower right corner of the frame, and their sizes. */
function placeOfButtons(page: Page): Promise<string> {
  return page.locator('.root, kvraft-stepper .way').evaluateAll((all) => {
    const [frame, ...buttons] = all.map((each) => each.getBoundingClientRect());
    const places = buttons.flatMap(({ x, y, width, height }) => [frame!.right - x, frame!.bottom - y, width, height]);
    return places.map(Math.round).join();
  });
}

/** The px that a reader would have to scroll to see the whole lesson and all its rows. */
function hiddenHeight(page: Page): Promise<number> {
  return page
    .locator('.lesson, kvraft-lesson, kvraft-logs .grid')
    .evaluateAll((all) => Math.max(...all.map((each) => each.scrollHeight - each.clientHeight)));
}

/** Goes through a lesson with Next, which shows each step before and after its answer. */
async function expectAllRows(page: Page, lesson: string, lang: string): Promise<void> {
  await showInColumn(page, 576, `lesson: ${lesson}`, `lang: ${lang}`);
  const first = await placeOfButtons(page);
  for (let isLast = false; ;) {
    const step = await page.getByTestId('step-place').textContent();
    expect([lesson, step, await hiddenHeight(page), await placeOfButtons(page)]).toEqual([lesson, step, 0, first]);
    if (isLast) return;
    // A wrong answer adds its reason to the explanation.
    const answer = page.locator('[data-answer]:enabled').first();
    await (0 < (await answer.count()) ? answer : page.getByTestId('next-caption')).dispatchEvent('click');
    await frames(page, DRAWN);
    isLast = 0 < (await page.locator('kvraft-stepper li:last-child [aria-current]').count());
  }
}

test('a lesson shows all its rows in a column of 576 px, below the ring and beside it', async ({ page }) => {
  for (const lesson of ['clients', 'figure-8']) await expectAllRows(page, lesson, 'en');
});

for (const lang of ['en', 'zh-CN']) {
  test(`so does each lesson of the course, and one with five servers: ${lang} @details`, async ({ page }) => {
    for (const lesson of [...COURSE, 'figure-8']) await expectAllRows(page, lesson, lang);
  });
}

for (const [width, tag] of [
  [576, ''],
  [720, ' @details'],
] as const) {
  test(`Back and Next have one place in all kinds, which fit a laptop: ${width} px${tag}`, async ({ page }) => {
    const places = new Set<string>();
    for (const lines of [STORY, ['scenario: leader-crash'], ['follow: write'], ['lesson: replication']]) {
      await showInColumn(page, width, ...lines);
      const heights = new Set<number>();
      const steps = page.locator('kvraft-stepper ol button');
      for (const step of [0, 1, -1]) {
        await steps.nth(step).dispatchEvent('click');
        await frames(page, DRAWN);
        places.add(await placeOfButtons(page));
        heights.add((await page.locator('kvraft-lab').boundingBox())!.height);
      }
      expect(heights.size, lines[0]).toBe(1);
      expect(Math.max(...heights), lines[0]).toBeLessThanOrEqual(650);
    }
    expect([...places]).toHaveLength(1);
  });
}

test('a figure shows only a title that its author gave', async ({ notes, page }) => {
  const ours = [['lesson: clients'], ['scenario: figure-8', 'controls: full'], ['tests: raft']];
  for (const lines of ours) {
    await showMarkdown(page, block(...lines));
    await notes.ready('kvraft-lab');
    await expect(page.locator('.face')).toBeVisible();
    await expect(page.getByTestId('title'), lines[0]).toBeHidden();
  }
  await page.route('**/own.txt', (route) => route.fulfill({ path: 'public/lessons/en/clients.md' }));
  for (const line of ['lesson: own.txt', '{ "format": 1, "title": "Mine", "servers": 3 }']) {
    await showMarkdown(page, block(line));
    await expect(page.getByTestId('title'), line).toBeVisible();
  }
});
