/** The fixture of uncaught.ts. `test.fail()` is the last statement, so that only the fixture can satisfy it. */
import { test, type Page } from './lab.ts';

const THROW = "throw new Error('planted')";

async function provoke(page: Page, script: string): Promise<void> {
  await Promise.all([page.waitForEvent('pageerror'), page.setContent(`<script>${script}</script>`)]);
}

test('an uncaught error fails a test that asks only for a page', async ({ page }) => {
  await provoke(page, THROW);
  test.fail();
});

test('an unhandled rejection in another tab fails a test', async ({ context }) => {
  await provoke(await context.newPage(), "Promise.reject(new Error('planted'))");
  test.fail();
});

test('an error in a context that the test has made fails it', async ({ browser, uncaught }) => {
  const context = uncaught.watch(await browser.newContext());
  await provoke(await context.newPage(), THROW);
  await context.close();
  test.fail();
});

test('an expected error passes', async ({ lab, uncaught }) => {
  uncaught.expect(/planted/);
  await provoke(lab.page, THROW);
});

test('an expected error that does not occur fails a test', ({ uncaught }) => {
  uncaught.expect(/planted/);
  test.fail();
});

test('an allowed error hides no other error', async ({ page, uncaught }) => {
  uncaught.allow(/another/);
  await provoke(page, THROW);
  test.fail();
});
