/** The `test` that all tests in browsers build on. It fails if a page has an uncaught error or an unhandled rejection. */
import { expect, test as base, type BrowserContext } from '@playwright/test';

/** For a screenshot, Playwright adds the style `body {}` to each frame. Firefox reports that the sandbox refuses it. */
const OF_PLAYWRIGHT = /blocked an inline style.*sha256-YjaKGiklmzC6wjXA513HAMmzus8VE61XCOT/;

/** The uncaught errors of one test. */
export class Uncaught {
  readonly #messages: string[] = [];
  readonly #allowed = [OF_PLAYWRIGHT];
  readonly #expected: RegExp[] = [];

  /** The test provokes this error, and fails without it. */
  expect(message: RegExp): void {
    this.#expected.push(message);
    this.allow(message);
  }

  /** This error may occur: it comes from code that is not ours. */
  allow(message: RegExp): void {
    this.#allowed.push(message);
  }

  add(message: string): void {
    this.#messages.push(message);
  }

  /** Listens to all pages of a context. A test calls this for each context that it makes itself. */
  watch(context: BrowserContext): BrowserContext {
    return context.on('weberror', (event) => this.add(event.error().message));
  }

  check(): void {
    const unexpected = this.#messages.filter((message) => !this.#allowed.some((pattern) => pattern.test(message)));
    expect(unexpected, 'uncaught errors').toEqual([]);
    const missing = this.#expected.filter((pattern) => !this.#messages.some((message) => pattern.test(message)));
    expect(missing, 'expected errors that did not occur').toEqual([]);
  }
}

export const test = base.extend<{ uncaught: Uncaught }>({
  uncaught: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
    async ({}, use) => {
      const uncaught = new Uncaught();
      await use(uncaught);
      uncaught.check();
    },
    { auto: true },
  ],

  // The context depends on `uncaught`, and not the reverse, so that a test without a page starts no browser.
  context: async ({ context, uncaught }, use) => use(uncaught.watch(context)),
});
