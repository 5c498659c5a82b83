/** Starts a run again from the sheet Settings. */
import type { Page } from '@playwright/test';

import { openSheet } from './run-ways.ts';

/** Fills fields by their keys, applies them and closes the sheet. The seed `new` presses the button for one. */
export async function applySettings(page: Page, values: Readonly<Record<string, string>>): Promise<void> {
  await openSheet(page, 'settings');
  for (const [key, value] of Object.entries(values)) {
    if (value === 'new') await page.getByTestId('new-seed').click();
    else await page.locator(`[data-setting="${key}"] input`).fill(value);
  }
  await page.getByTestId('apply').click();
  await page.keyboard.press('Escape');
}
