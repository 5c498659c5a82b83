/** Lessons in the browser. Whether they are true to their runs is tested in www/test/lessons.test.ts. */
import { readFileSync } from 'node:fs';

import type { KvraftLesson } from '../../www/src/lessons/lesson-panel.ts';
import { problems } from './axe.ts';
import { LEADER, expect, test, type Page } from './lab.ts';

const LESSONS = JSON.parse(readFileSync('public/lessons/index.json', 'utf8')) as readonly { readonly id: string }[];

// With reduced motion, each event is shown at its end, so no test waits for one.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Lets the lesson show its steps, up to this one or its end. Returns what was wrong with them. */
function walk(page: Page, step = Infinity): Promise<string[]> {
  return page.locator('kvraft-lesson').evaluate(async ({ renderRoot: root, session }: KvraftLesson, last) => {
    const faults: string[] = [];
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve));
      const at = session.step + 1;
      if (root.querySelector('[data-testid=strayed]') !== null) faults.push(`${at}: strayed`);
      if (innerWidth < document.documentElement.scrollWidth) faults.push(`${at}: too wide`);
      if (/\*|undefined|NaN/.test([root, ...[...root.querySelectorAll('*')].map((each) => each.shadowRoot)].map((each) => each?.textContent).join())) faults.push(`${at}: raw text`);
      if (session.block === undefined || at === last) return faults;
      root.querySelector('kvraft-stepper')!.shadowRoot!.querySelector<HTMLElement>('[data-testid=next-caption]')!.click();
    }
  }, step);
}

test('a lesson with the keyboard: answer, read why, break the rule, come back later @journey', async ({ lab, page }) => {
  const words = page.getByTestId('lesson-words');
  await lab.open('?lang=en');
  await lab.dialog('learn');
  await page.getByTestId('begin').click();
  await expect(page).toHaveURL(/lesson=one-server/);
  await expect(words.locator('h2')).toBeFocused();
  await expect(page.locator('.frame')).toBeHidden();
  await expect(page.getByTestId('lesson-logs')).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('lesson-logs')).toBeVisible();
  await page.keyboard.press('1');
  await expect(words).toContainText('a value that a power failure takes back');
  await expect(page.locator('[data-answer="1"]')).toHaveClass(/right/);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('2');
  await page.getByTestId('lesson-rule').press('Enter');
  await expect(page.locator('[data-client="1"]')).toContainText('ErrNoKey');
  await expect(page.getByTestId('lesson-violation')).toContainText('“Exactly Once” is violated');
  await page.reload();
  await expect(words).toContainText('The log has rebuilt the store');
  await page.getByTestId('language').click();
  await expect(words).toContainText('日志重建了键值表');
  await walk(page);
  await lab.dialog('learn');
  await expect(page.locator('[data-lesson=one-server]')).toContainText('已完成');
  await page.keyboard.press('Escape');
  await page.getByTestId('home').click();
  await expect(page.locator('kvraft-transport')).toBeVisible();
  await expect(page).not.toHaveURL(/lesson=/);
});

test('a click says what it does, and a stray one is undone when the goal is reached @details', async ({ lab, page }) => {
  const words = page.getByTestId('lesson-words');
  await lab.open('?lesson=elections&lang=en');
  await lab.server(1).press('Enter');
  await expect(words).toContainText('lowest number');
  await walk(page, 3);
  await page.getByTestId('lesson-line').fill('crsh 2');
  await page.keyboard.press('Enter');
  await expect(words).toContainText('crsh');
  await expect(words).not.toContainText('`');
  await expect(lab.server(1)).toHaveAccessibleName(/^Crash S1/);
  await lab.server(1).click();
  await expect(words).toContainText('not reached yet');
  await expect(lab.server(1)).toHaveAccessibleName(/^Restart S1/);
  await page.getByTestId('lesson-line').fill('crash leader');
  await page.getByTestId('lesson-line').press('Enter');
  await expect(words).toContainText(/an election takes.*Is there a new leader.*other actions are undone/s);
  await expect(page.locator('[data-status=crashed]')).toHaveAttribute('data-server', '4');
  await walk(page, 5);
  await expect(page.locator('[data-role=candidate]')).toHaveCount(2);
});

test('an experiment elects, and both ways back lead to the same step @details', async ({ lab, page }) => {
  const words = page.getByTestId('lesson-words');
  await lab.open('?lesson=replication&lang=en&speed=1');
  await walk(page, 3);
  await page.getByTestId('experiment').click();
  await expect(page.getByTestId('way-back')).toContainText('the election timers run');
  await expect(page.getByTestId('broken')).toBeHidden();
  await page.getByTestId('act-crash').click();
  await expect(page.locator(`${LEADER}[data-term="2"]`)).toBeVisible({ timeout: 15_000 });
  await page.getByRole('button', { name: 'Debug your lab' }).click();
  await page.getByTestId('own-leave').click();
  await page.getByTestId('back-to-steps').click();
  await expect(words).toContainText('How many copies');
  await expect(page.getByTestId('way-back')).toBeHidden();
  await walk(page);
  await page.getByTestId('experiment').click();
  await expect(page.getByTestId('way-back')).toBeVisible();
  await page.goBack();
  await expect(words).toContainText('In the log does not mean committed');
  await page.goForward();
  await expect(page.getByTestId('back-to-steps')).toBeVisible();
});

test('a lab lesson ends at Debug your lab, and Learn lists it @details', async ({ lab, page }) => {
  await lab.open('?lesson=lab-versions&lang=en');
  await walk(page);
  await page.getByRole('link', { name: 'Debug your lab' }).click();
  await expect(page.locator('kvraft-own-raft')).toBeVisible();
  await expect(page.getByTestId('lesson-words')).toBeHidden();
  await page.goBack();
  await lab.dialog('learn');
  await expect(page.locator('[data-offer="lesson/lab-versions"]')).toContainText('✓');
});

test('the entries of a crashed server stay committed @details', async ({ lab, page }) => {
  await lab.open('?lesson=one-server&lang=en');
  await walk(page);
  await expect(lab.server(1)).toHaveAttribute('data-status', 'crashed');
  await expect(page.getByTestId('lesson-logs').locator('.cell')).toHaveClass([/committed/, /committed/, /committed/]);
});

test('entries are picked, and moments are put in order @details', async ({ lab, page }) => {
  const words = page.getByTestId('lesson-words');
  await lab.open('?lesson=figure-8&lang=en');
  await walk(page, 3);
  await page.locator('[data-pick="2"]').click();
  await page.getByTestId('lesson-confirm').click();
  await expect(words).toContainText('it is not of term 4');
  await expect(page.getByTestId('dial')).toContainText('3 of 5');
  await lab.open('?lesson=replication&lang=en');
  await walk(page, 7);
  await page.getByRole('button', { name: 'applied' }).click();
  await expect(words).toContainText('it needs “committed” first');
  for (const name of ['logged', 'copied', 'committed', 'applied', 'replied']) await page.locator('[data-mark]', { hasText: name }).click();
  await expect(words).toContainText('the life of every Put');
});

test('with motion, an event plays to its end, and the lesson goes on @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open('?lesson=replication&lang=en');
  await page.getByTestId('next-caption').click();
  await page.locator('[data-answer="0"]').click();
  await expect(page.getByTestId('lesson-words')).toContainText('Two have it');
  await page.getByTestId('previous-caption').click();
  await expect(page.getByTestId('step-place')).toHaveText('1 of 9');
});

test('progress that an earlier version stored is kept @journey', async ({ lab, page }) => {
  const kept = { disks: { seed: '9', done: 5, chosen: { 1: 0 }, finished: true }, reads: { seed: '9', done: 2, chosen: {}, finished: false } };
  await page.addInitScript((json) => localStorage.setItem('kvraft-lab.lessons', json), JSON.stringify(kept));
  await lab.open('?lesson=reads&lang=en');
  await lab.dialog('learn');
  await expect(page.locator('[data-entry="lesson/disks"]')).toContainText('done');
  await expect(page.locator('[data-lesson=reads]')).toContainText('started');
});

test('a jump to the last step does not finish a lesson, and a reload there keeps the answers @details', async ({ lab, page }) => {
  await lab.open('?lesson=reads&lang=en');
  await page.locator('[data-answer="0"]').click();
  await page.locator('[data-step="5"]').click();
  await expect(page).toHaveURL(/step=5/);
  await page.reload();
  await lab.dialog('learn');
  await expect(page.locator('[data-lesson=reads]')).toContainText('started');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Go to step 2, which you have skipped' }).click();
  await page.getByTestId('previous-caption').click();
  await expect(page.getByTestId('lesson-words')).toHaveAttribute('data-phase', 'told');
});

/** A step for each kind of picture. */
const PICTURES: Readonly<Record<string, number>> = { elections: 3, 'inside-a-server': 5, 'find-the-bugs': 1, 'who-may-lead': 4, 'log-repair': 2, 'figure-8': 3, 'lab-applier': 2, 'lab-versions': 4 };

for (const [language, theme, width, height] of [
  ['en', 'light', 1440, 900],
  ['zh-CN', 'dark', 1440, 900],
  ['en', 'dark', 390, 844],
  ['zh-CN', 'light', 390, 844],
] as const) {
  test(`each lesson leads to the next, and axe finds nothing: ${language}, ${width} px @details`, async ({ lab, page }) => {
    test.setTimeout(180_000);
    await page.setViewportSize({ width, height });
    await lab.open(`?lesson=one-server&lang=${language}&theme=${theme}`);
    for (const [at, { id }] of LESSONS.entries()) {
      // The end of the course leads to Build.
      if (LESSONS[at - 1]?.id === 'find-the-bugs') await lab.open(`?lesson=${id}&lang=${language}&theme=${theme}`);
      else if (0 < at) await page.getByTestId('next-caption').click();
      await expect(page).toHaveURL(new RegExp(`lesson=${id}`));
      await expect(page.locator('[data-step="1"]')).toHaveAttribute('aria-current', 'step');
      if (id in PICTURES && language === 'en') {
        expect(await walk(page, PICTURES[id]), id).toEqual([]);
        expect(await problems(page), id).toEqual([]);
      }
      expect(await walk(page), id).toEqual([]);
    }
    await page.getByTestId('next-caption').click();
    await expect(page.getByTestId('course')).toBeVisible();
  });
}

test('a question and its whole picture are in sight in low and narrow windows @details', async ({ lab, page }) => {
  await lab.open('?lesson=elections&lang=en');
  for (const [width, height] of [[1366, 650], [960, 600], [844, 390], [390, 844]] as const) {
    await page.setViewportSize({ width, height });
    for (const id of [1, 2, 3, 4, 5]) await expect(lab.server(id)).toBeInViewport({ ratio: 0.99 });
    await expect.poll(() => page.evaluate('document.documentElement.scrollHeight')).toBe(height);
  }
});
