// Explore works on the run that the screen shows.
import { drop } from './drop.ts';
import { expect, test, type LabPage, type Page } from './lab.ts';

const SLOWLY = { timeout: 30_000 };
const BUG = 'A retry is executed again';

async function search(lab: LabPage, page: Page): Promise<void> {
  await lab.dialog('explorer');
  await page.getByTestId('explore-first').fill('v4:0');
  await page.getByTestId('explore-toggle').click();
  await expect(page.locator('[data-finding="v4:0"]')).toContainText("C1's request #2 ran again", SLOWLY);
  await page.getByTestId('explore-toggle').click();
}

test("the search, its seeds and its findings have the run's bugs @tools @journey", async ({ lab, page }) => {
  await lab.open('?seed=1&lang=en&bugs=forget-duplicates');
  await search(lab, page);
  await expect(page.getByTestId('explore-bugs')).toContainText(BUG);
  await page.getByRole('button', { name: 'Open this seed: v4:0', exact: true }).click();
  await expect(page.locator('#explorer')).toBeHidden();
  await expect(page.getByTestId('violation')).toContainText("C1's request #2 ran again", SLOWLY);

  await lab.dialog('explorer');
  const other = page.locator('[data-finding="v4:1"]');
  await other.getByRole('button', { name: 'Shrink' }).click();
  await expect(other).toContainText('It cannot be made smaller.', SLOWLY);
  await expect(page.getByTestId('shrink')).toBeVisible();
  await page.getByTestId('explore-any').fill('v4:4');
  await page.getByTestId('explore-open').click();
  await expect.poll(() => lab.ask((app) => app.seed)).toBe('4');
  await expect(page.getByTestId('broken')).toContainText(BUG);

  await page.getByTestId('mend').click();
  await lab.dialog('explorer');
  await expect(page.getByTestId('explore-bugs')).toContainText('No bug is switched on');
  await expect(page.locator('[data-finding], [data-testid=explore-seeds]')).toHaveCount(0);
});

test('a finding that no checker reports has its own name, opens with its sentence, and shrinks @tools @journey', async ({
  lab,
  page,
}) => {
  await lab.open('?seed=7&lang=zh-CN&bugs=read-unconfirmed');
  await lab.dialog('explorer');
  await page.getByTestId('explore-first').fill('v4:0');
  await page.getByTestId('explore-toggle').click();
  const row = page.locator('[data-finding="v4:0"]');
  await expect(row).toContainText('未经确认的读', SLOWLY);
  await page.getByTestId('explore-toggle').click();
  await row.getByRole('button', { name: '缩减' }).click();
  await expect(row).toContainText('无法再缩减', SLOWLY);
  await row.getByRole('button', { name: '打开此种子' }).click();
  await expect(page.locator('kvraft-headline')).toContainText('却没有证实', SLOWLY);
  await page.reload();
  await expect(page.locator('kvraft-headline')).toContainText('却没有证实', SLOWLY);
});

test('History says that no client has seen a violation yet', async ({ lab, page }) => {
  await lab.open('?seed=1&revision=4&servers=3&bugs=forget-duplicates&lang=en&at=1000');
  await lab.show('history');
  await lab.type('cut leader c1');
  await lab.type('append x a');
  await lab.type('play');
  await expect(page.getByTestId('violation')).toBeVisible(SLOWLY);
  await expect(page.getByTestId('verdict')).toContainText('no client has seen the violation yet');
});

test("the lab's missing no-op and a lesson's bugs are left out @details", async ({ lab, page }) => {
  await lab.open('?seed=1&lang=en&preset=lab&bugs=no-noop');
  await lab.dialog('explorer');
  await expect(page.getByTestId('explore-bugs')).toContainText('No bug is switched on');

  await lab.open('?lesson=find-the-bugs&lang=en');
  await page.locator('#explorer').evaluate((sheet: HTMLElement) => sheet.showPopover());
  await expect(page.getByTestId('explore-bugs')).toContainText('uses the correct Raft');
  await expect(page.getByTestId('explore-current')).toHaveCount(0);
});

test('a shrunk result is shown only for its run, and for the shrunk run @tools @journey', async ({ lab, page }) => {
  const current = page.getByTestId('explore-current');
  const fails = () => expect.poll(() => lab.ask((app) => app.view.violations), SLOWLY).toBeGreaterThan(0);
  await lab.open('?scenario=bugs/half-is-enough&view=page&lang=en&speed=10');
  await page.getByTestId('finding-shrink').click(SLOWLY);
  await expect(current).toContainText('It cannot be made smaller.', SLOWLY);
  await page.keyboard.press('Escape');

  await drop(page, 'link.txt', new URL('?scenario=bugs/vote-twice&at=1500', page.url()).href);
  await expect(page.getByTestId('broken')).toContainText('A second vote');
  await fails();
  await lab.dialog('explorer');
  await expect(page.getByTestId('shrunk-open')).toHaveCount(0);
  await page.getByTestId('shrink').click();
  await expect(current).toContainText('It cannot be made smaller.', SLOWLY);
  await page.getByTestId('shrunk-open').click();
  await expect(page.locator('header h1')).toContainText('The shortest way to violate one-vote');

  await page.locator('#explorer').evaluate((sheet: HTMLElement) => sheet.showPopover());
  await expect(current).toContainText(/the result of shrinking[^]*It cannot be made smaller/);
  await expect(current.getByRole('button')).toHaveCount(0);
});

test('a shrunk run is in Chinese up to its violation @details', async ({ lab, page }) => {
  await lab.open('?scenario=bugs/half-is-enough&view=page&lang=zh-CN&speed=10');
  await page.getByTestId('finding-shrink').click(SLOWLY);
  await expect(page.getByTestId('shrinking')).toContainText('无法再缩减', SLOWLY);
  await page.getByTestId('shrunk-open').click();
  await expect(page.locator('header h1')).toContainText('最短过程');
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('kvraft-headline')).toContainText('不是多数', { timeout: 500 });
  }).toPass(SLOWLY);
});
