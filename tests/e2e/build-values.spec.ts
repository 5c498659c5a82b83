/** The learner sees their own program. `www/test/own-values.test.ts` has the forms of values. */
import { solution } from '../stages/solution.ts';
import { codeOf, editorOf, write } from './editor.ts';
import { expect, test } from './lab.ts';

test.slow();
test.use({ viewport: { width: 1366, height: 768 } });
const LONG = { timeout: 45_000 };
const WRONG = solution('store', ["(this.data.get(key) ?? '') + value", 'this.data.get(key) + value']);

test('Play shows the data and the wrong reply of the own store @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=store');
  await write(page, WRONG);
  await page.getByTestId('editor-live').click();
  const live = page.locator('kvraft-live');
  await expect(live.locator('[data-role="leader"]').first()).toBeVisible(LONG);
  await live.getByRole('textbox', { name: 'Value' }).fill('hello');
  await live.getByTestId('store-append').click();
  await expect(live.locator('[data-store]')).toContainText(['undefined'], LONG);
  await live.getByTestId('store-get').click();
  await expect(live.locator('kvraft-headline')).toContainText('C1 read "undefinedhello"; expected "hello".', LONG);
  await live.locator('kvraft-scrubber').getByRole('slider').press('Home');
  await expect(live.locator('[data-store]', { hasText: 'hello' })).toHaveCount(0);
});

test('the lines of the store show their arguments @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=store');
  await write(page, WRONG);
  await codeOf(page).press('ControlOrMeta+Enter');
  await expect(editorOf(page).locator('.ran-line', { hasText: 'onApply(' })).toContainText("op: '", LONG);
});

test('the lines before a thrown error have their values @details', async ({ page }) => {
  await page.goto('./?lang=en#build&stage=vote');
  const start = 'onRequestVote(from, request) {';
  await write(page, solution('vote', [start, `${start}\nconst entry = this.log.get(9);\nentry.term;`]));
  await codeOf(page).press('ControlOrMeta+Enter');
  await expect(editorOf(page).locator('.ran-line', { hasText: 'get(9)' })).toContainText('entry: undefined', LONG);
});
