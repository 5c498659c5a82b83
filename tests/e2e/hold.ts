import type { Page } from '@playwright/test';

/** Holds back the files that match, until the result is called. */
export async function hold(page: Page, files: string | RegExp): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}
