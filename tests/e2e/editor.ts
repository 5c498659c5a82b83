/** The editor of Your own Raft, for the tests that write in it. */
import { readFileSync } from 'node:fs';

import { expect, type Locator, type Page } from '@playwright/test';

export const STARTER = readFileSync(new URL('../../core/cli/starters/raft.mjs', import.meta.url), 'utf8');
export const EDITOR = '?lang=en#own-raft&editor';

/** The starter, with a statement at the beginning of `step`, in line 12. */
export const starterWith = (statement: string): string =>
  STARTER.replace('const out = {};', `${statement}; const out = {};`);

export const editorOf = (page: Page): Locator => page.locator('kvraft-editor');
export const codeOf = (page: Page): Locator => editorOf(page).locator('.cm-content');

/** Pastes over the whole text. */
export async function write(page: Page, text: string): Promise<void> {
  await codeOf(page).press('ControlOrMeta+a');
  // In Firefox, Playwright's `insertText` adds an empty line.
  await codeOf(page).evaluate((code, pasted) => {
    code.dispatchEvent(Object.assign(new Event('paste'), { clipboardData: { getData: () => pasted } }));
  }, text);
  await expect(editorOf(page).getByRole('status')).not.toContainText('will be kept');
}

export async function run(page: Page, text: string, how: 'live' | 'tests' | 'hunt' = 'tests'): Promise<void> {
  await write(page, text);
  await page.getByTestId(`editor-${how}`).click();
}

export async function expectPass(page: Page): Promise<void> {
  await expect(page.locator('kvraft-node-controls').getByRole('status')).toContainText('1 passed', { timeout: 60_000 });
}
