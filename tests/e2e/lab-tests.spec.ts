/** The table of the lab's tests, and the runs of its rows. */
import type { KvraftApp } from '../../www/src/page/app.ts';
import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';

const headline = (page: Page) => page.getByTestId('tests-headline');
const row = (page: Page, id: string) => page.locator(`li[data-test="${id}"]`);
const timeOf = (page: Page) => page.locator('kvraft-app').evaluate((app: KvraftApp) => app.time);

test.use({ reducedMotion: 'reduce' });

test('a complaint leads to the entry that is executed again, and Back returns to the table @journey', async ({
  page,
  troubles,
}) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await page.goto('./?lang=en');
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await page.getByTestId('learn-search').click();
  await page.getByTestId('palette-input').fill('duplicate element x 3 1 y in Append result');
  await expect(page.locator('[data-deed="test Unreliable4B"]')).toBeVisible();
  expect(fetched.filter((url) => url.includes('kvraft_course'))).toEqual([]);
  await page.locator('[data-deed="test Unreliable4B"]').click();
  await expect(headline(page)).toHaveText('All 16 tests pass.');

  await page.locator('select[name=bugs]').selectOption('forget-duplicates');
  await expect(headline(page)).toHaveText('With this bug, 8 of 16 tests fail.');
  await expect(row(page, 'ManyPartitionsOneClient4B')).toContainText('passed, with a violation');
  await expect(row(page, 'Unreliable4B').getByTestId('complaint').locator('mark')).toHaveText('4.1;');
  expect(await problems(page)).toEqual([]);

  await page.getByTestId('watch-test').click();
  await expect(page).toHaveURL(/test=Unreliable4B&seed=1&bugs=forget-duplicates&at=1071/);
  await expect(page.getByTestId('test-strip')).toContainText('ran again at index 20');
  await page.getByTestId('go-violation').click();
  await expect.poll(() => timeOf(page)).toBe(912);
  await expect(page.locator('#e20-5')).toContainText('k4+=4.1;');
  await page.getByTestId('follow-violation').click();
  await expect(page).toHaveURL(/follow=4\.1\.1/);
  await page.goBack();
  await expect(page.getByTestId('test-strip')).toBeVisible();
  await page.goBack();
  await expect(row(page, 'Unreliable4B').locator('button.test')).toBeFocused();
  await expect(headline(page)).toHaveText('With this bug, 8 of 16 tests fail.');
  expect(fetched.filter((url) => url.includes('kvraft_tools'))).toEqual([]);
  expect(troubles).toEqual([]);
});

test('the table says why it misses a bug, outlasts a reload, and leaves the reader’s run alone', async ({
  page,
  troubles,
}) => {
  await page.goto('./?lang=en&seed=7&at=600');
  await page.locator('kvraft-app').evaluate(async (app: KvraftApp) => {
    await app.ready;
    app.run('crash 2');
    await app.openTests('#lab-tests&tests=raft&bugs=read-unconfirmed');
  });
  await expect(page.getByTestId('tests-about')).toContainText('have no reads outside the log');
  await page.locator('select[name=bugs]').selectOption('commit-old-terms');
  await page.reload();
  await expect(page.locator('select[name=bugs]')).toHaveValue('commit-old-terms');
  await page.getByTestId('history-back').click();
  await expect(page.locator('[data-server="2"]').first()).not.toHaveAttribute('data-status', 'up');
  expect(troubles).toEqual([]);
});

test('the table takes the bugs and the seed of the query, unless the fragment has its own @details', async ({
  page,
}) => {
  await page.goto('./?lang=en&bugs=vote-twice&seed=5#lab-tests&tests=raft&seed=6');
  await expect(page.locator('select[name=bugs]')).toHaveValue('vote-twice');
  await expect(page).toHaveURL(/\?lang=en#lab-tests&tests=raft&seed=6&bugs=vote-twice$/);
  await page.locator('select[name=bugs]').selectOption('');
  await page.reload();
  await expect(page.locator('select[name=bugs]')).toHaveValue('');
});

test('the table names a row that it lacks @details', async ({ page }) => {
  await page.goto('./?lang=en#lab-tests&tests=raft&row=Basic4B');
  await expect(page.getByRole('alert')).toHaveText('These tests have no row “Basic4B”. Choose one in the table.');
});

test('the field shows the table’s seed again after a wrong one @details', async ({ page }) => {
  await page.goto('./?lang=en#lab-tests&tests=raft&seed=4');
  await page.locator('input[name=seed]').fill('abc');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('“abc” is no seed');
  await expect(page.locator('input[name=seed]')).toHaveValue('4');
});

test('a press that ends the typing of a seed does not stop its tests @details', async ({ page }) => {
  await page.goto('./?lang=en#lab-tests&tests=raft');
  await expect(headline(page)).toHaveText('All 28 tests pass.');
  await page.locator('input[name=seed]').fill('7');
  await page.getByRole('button', { name: 'Another seed' }).click();
  await expect(headline(page)).toHaveText('All 28 tests pass.');
  await expect(page).toHaveURL(/seed=7/);
});

test('the keyboard walks the rows in Chinese, and a run opens from its URL with the table’s hash @details', async ({
  page,
  troubles,
}) => {
  await page.goto('./?lang=zh-CN#lab-tests&bugs=keep-old-vote&row=InitialElection3A');
  await expect(page.getByTestId('tests-action')).toHaveText('换一个种子');
  await page.keyboard.press('ArrowDown');
  await expect(page.getByTestId('complaint')).toHaveText('应当有一个领导者，但连通的服务器中没有领导者。');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('all-tests')).toBeFocused();
  await expect(page).toHaveURL(/test=ReElection3A.*at=\d+/);
  const hashOf = (tab: Page) => tab.locator('kvraft-app').evaluate((app: KvraftApp) => app.ready.then(() => app.hash));
  const other = await page.context().newPage();
  await other.goto(page.url());
  expect(await hashOf(other)).toBe(await hashOf(page));
  await other.getByTestId('all-tests').click();
  await expect(row(other, 'ReElection3A')).toHaveAttribute('data-state', 'failed');
  expect(troubles).toEqual([]);
});

test('Build runs all of the lab’s tests on the learner’s code, and keeps each row @details', async ({ page }) => {
  await page.goto('./?lang=en#build');
  await page.getByTestId('editor-tests').click();
  const controls = page.locator('kvraft-node-controls');
  await expect(controls.getByRole('status')).toContainText('show Hello with seed 0');
  await row(page, 'Rejoin3B').locator('button.test').click();
  await page.getByTestId('watch-test').click();
  await expect(controls.getByRole('status')).toContainText('show Rejoin3B with seed 0');
  await expect(controls.locator('li[data-state=failed]')).toHaveCount(29);
});

test('a test opens by its earlier name, and Fix runs it again without the bug @details', async ({ page, troubles }) => {
  await page.goto('./?lang=en&test=TestUnreliable3A&bugs=forget-duplicates&seed=3');
  await page.getByTestId('follow-complaint').click();
  await page.getByTestId('mend').click();
  await expect(page.getByTestId('test-strip')).toContainText('This test passes.');
  await expect(page).toHaveURL(/test=Unreliable4B&seed=3(&at=\d+)?&lang=en/);
  expect(troubles).toEqual([]);
});

test('Back leads from the table to the history that it covers @details', async ({ page }) => {
  await page.goto('./?lang=en');
  await page.locator('kvraft-app').evaluate(async (app: KvraftApp) => {
    await app.openScenario(
      '{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}',
      'calls.edn',
    );
    await app.openTests();
  });
  await expect(headline(page)).toBeVisible();
  await page.getByTestId('history-back').click();
  await expect(page.getByTestId('history-file')).toHaveText('calls.edn');
});

for (const [width, height] of [
  [1366, 650],
  [390, 664],
] as const) {
  test(`a followed call gets the handler’s timeout, and has five sessions and five keys at ${width}×${height} @details`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./?lang=en&test=Unreliable4B&bugs=silent-duplicate&seed=4&follow=1.15.20');
    await expect(page.locator('main')).toContainText('S1 stops waiting, and tells C1 to try again.');
    await expect(page.getByTestId('server-sessions').locator('.own')).toBeInViewport({ ratio: 1 });
    for (const table of ['server-sessions', 'server-stored']) {
      const lines = page.getByTestId(table).locator('p');
      await expect(lines).toHaveCount(5);
      await lines.last().scrollIntoViewIfNeeded();
      await expect(lines.last()).toBeInViewport({ ratio: 0.9 });
      await expect(page.getByText('C1 · Clerk')).toBeInViewport({ ratio: 1 });
    }
    expect((await problems(page)).filter((problem) => problem.startsWith('scrollable'))).toEqual([]);
  });

  test(`an open row shows five sessions and five keys at ${width}×${height} @details`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./?lang=en&test=Unreliable4B&seed=1&at=2500');
    await page.getByTestId('all-tests').waitFor();
    await page.locator('kvraft-logs').evaluate((logs) => {
      logs.dispatchEvent(new CustomEvent('lab-open', { detail: { server: 2 }, bubbles: true, composed: true }));
    });
    for (const table of [page.getByTestId('server-sessions'), page.getByTestId('server-stored')]) {
      await expect(table.locator('p')).toHaveCount(5);
      expect(await table.evaluate((card) => card.scrollHeight - card.clientHeight)).toBe(0);
    }
    const name = await page.locator('.service .layer-name code').boundingBox();
    const store = await page.locator('.is-opened .store').boundingBox();
    expect((name?.x ?? NaN) + (name?.width ?? NaN)).toBeLessThan(store?.x ?? NaN);
  });
}
