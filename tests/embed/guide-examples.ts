/** What the examples of the guide to embedding must show, whichever tool has converted them. */
import type { Locator } from '../e2e/lab.ts';
import { expect, type Page } from './notes.ts';

/** The questions and the expected texts are in English or in Chinese, as the page around the figure. */
const EXPECTED: readonly ((figure: Locator) => Promise<void>)[] = [
  async (figure) => {
    await expect(figure.getByTestId('next-caption')).toBeVisible();
    await expect(figure.locator('> [slot=caption]')).toContainText(/ 1\W/);
  },
  (figure) => expect(figure.locator('[data-server]')).toHaveCount(5),
  async (figure) => {
    await figure.locator('[data-question=election] summary').click();
    await expect(figure.locator('[data-question=election] b')).toHaveText(/^S1 (can be elected|可以当选)/);
    await expect(figure.getByTestId('premises').first()).toContainText('S3');
  },
  async (figure) => {
    await figure.locator('summary').click();
    await expect(figure.getByTestId('linearizable').first()).toHaveAttribute('data-verdict', 'illegal');
  },
  (figure) => expect(figure.getByRole('button', { name: 'rainbow', exact: true })).toBeVisible(),
  (figure) => expect(figure.locator('[data-server]')).toHaveCount(3),
];

/** `show` brings a figure into view. */
export async function expectExamples(
  page: Page,
  show = (figure: Locator) => figure.scrollIntoViewIfNeeded(),
): Promise<void> {
  const figures = page.locator('kvraft-lab');
  await expect(figures).toHaveCount(EXPECTED.length);
  for (const [at, check] of EXPECTED.entries()) {
    const figure = figures.nth(at);
    await show(figure);
    await check(figure);
    await expect(figure.locator('.notice, .failed')).toHaveCount(0);
  }
  await expect(page.locator('pre').filter({ hasText: 'ask: linearizable', visible: true })).toHaveCount(0);
}
