/** Pictures for people to look at. Only a run with www/playwright.pictures.config.ts draws them. */
import { frames } from './frames.ts';
import { test, type Page } from './lab.ts';

/** Writes www/screenshots/`name`.png in such a run. */
export async function screenshot(page: Page, name: string, { fullPage = false } = {}): Promise<void> {
  if (test.info().project.name !== 'pictures') return;
  await frames(page);
  await page.screenshot({ path: `screenshots/${name}.png`, fullPage });
}
