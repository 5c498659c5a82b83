/** Slides and manuals have keys of their own. They get those that a figure does not use, and no others. */
import { block, showMarkdown } from './markdown.ts';
import { expect, test, type Page } from './notes.ts';

const ALL = ['keydown', 'keypress', 'keyup'];
const WITHOUT_TEXT = ['keydown', 'keyup'];

test.use({ reducedMotion: 'reduce' });

/** Presses a key, and returns the types of the events that reached the page. */
async function heard(page: Page, key: string): Promise<string[]> {
  const listening = await page.evaluateHandle((types) => {
    const events: string[] = [];
    for (const type of types) document.addEventListener(type, () => events.push(type));
    return events;
  }, ALL);
  await page.keyboard.press(key);
  return listening.jsonValue();
}

async function expectKept(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) expect(await heard(page, key), key).toEqual([]);
}

for (const lines of [['scenario: leader-crash'], ['follow: write'], ['lesson: replication']]) {
  test(`the keys of the steps stay in the figure, until its steps end: ${lines[0]}`, async ({ page }) => {
    await showMarkdown(page, block(...lines));
    await page.getByTestId('next-caption').focus();
    expect(await heard(page, 'ArrowLeft')).toEqual(WITHOUT_TEXT);
    expect(await heard(page, 'z')).toEqual(ALL);
    await expectKept(page, 'ArrowRight');
    await expect(page.locator('kvraft-stepper [aria-current]')).toHaveAttribute('data-step', '2');
    await expectKept(page, 'PageDown', 'PageUp');
    for (const key of ['Space', 'Enter']) {
      await page.getByTestId('next-caption').focus();
      await expectKept(page, key);
    }
    await page.locator('kvraft-stepper [aria-current]').focus();
    await expectKept(page, 'End');
    await expect(page.locator('kvraft-stepper li:last-child [aria-current]')).toBeVisible();
    expect(await heard(page, 'PageDown')).toEqual(WITHOUT_TEXT);
  });
}

test('a run keeps its letters, Space after a click, and Escape in a menu @details', async ({ page }) => {
  await showMarkdown(page, block('servers: 3'));
  await page.getByTestId('all-controls').click();
  await expectKept(page, 'Space', 'k', '.', 'e');
  await page.locator('[data-server="1"]').focus();
  await expectKept(page, 'ArrowRight', 'Enter');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  await expectKept(page, 'ArrowDown', 'Escape');
  expect(await heard(page, 'Escape')).toEqual(WITHOUT_TEXT);
});

test('a plain figure keeps the keys that open an answer or scroll its picture @details', async ({ page }) => {
  await showMarkdown(page, block('ask: election', `S1: ${'1 '.repeat(40)}`));
  await page.locator('summary').focus();
  await expectKept(page, 'Space');
  await expect(page.locator('details')).toHaveAttribute('open');
  await expectKept(page, 'Enter');
  expect(await heard(page, 'ArrowRight')).toEqual(WITHOUT_TEXT);
  await page.locator('.question .picture').focus();
  expect(await heard(page, 'ArrowLeft')).toEqual(WITHOUT_TEXT);
  await expectKept(page, 'ArrowRight');
});

test('the table of tests keeps the keys of its rows @details', async ({ page }) => {
  await showMarkdown(page, block('tests: raft'));
  await page.locator('li[data-test] > button').first().focus();
  await expectKept(page, 'ArrowDown', 'Space');
  expect(await heard(page, 'z')).toEqual(ALL);
});
