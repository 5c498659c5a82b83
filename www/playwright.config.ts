import { availableParallelism } from 'node:os';

import { defineConfig } from '@playwright/test';

import { CHROMIUM_ARGS, findFirefox, findHeadless, findWebKitDriver } from './scripts/browser.mjs';

// scripts/test/test.mjs picks a free port; `npx playwright test` by hand uses this one.
const port = process.env['KVRAFT_PORT'] ?? '4173';
const baseURL = `http://127.0.0.1:${port}/some/course/`;
const executablePath = findHeadless();
const firefox = findFirefox();
// Print this only once: workers read this file, too.
if (firefox === undefined && process.env['TEST_WORKER_INDEX'] === undefined) {
  console.log('No Firefox that can be driven here (143 or newer, no snap): its tests are skipped. FIREFOX may name one.');
}
if (findWebKitDriver() === undefined && process.env['TEST_WORKER_INDEX'] === undefined) {
  console.log('No WebKit that can be driven here (Linux, with webkit2gtk-driver and xvfb): its tests are skipped.');
}

// A test names its group by a tag at the end of its title. A test without a tag runs at every landing, in the group `e2e`.
/** The main ways through the page. They need neither Go nor the command. */
const JOURNEY = /@journey\b/;
/** Before that tag: the journeys that fetch the `.wasm` file with the tools. */
const TOOLS = /@tools\b/;
/** The tests that need Go or the command. */
const TAP = /@tap\b/;
/** Each key, text and view by itself, and further cases of slow tests. What people do most, and what we promise, is tested without these. */
const DETAILS = /@details\b/;
/** Every state of the page in each theme, language and size, looked at by axe and by measures. */
const LOOKS = /@looks\b/;
/** The README's lines. They compile. */
const INSTALL = /@install\b/;
/** The manual's pictures. They need Go and the command. */
const NOTES = /@notes\b/;
/** The tests that measure speed, and so need the optimised modules. */
const PUBLISHED = /@published\b/;
/** The tests that repeat a run of a Go module in the command, in Node and in browsers. */
const PLATFORMS = /@platforms\b/;
const TAGS = [JOURNEY, TOOLS, TAP, DETAILS, LOOKS, INSTALL, NOTES, PUBLISHED, PLATFORMS];
/** Without a graphics card, Chromium would emulate one, which takes more processor time than plain drawing. */
const args = [...CHROMIUM_ARGS, '--disable-gpu'];
const launchOptions = executablePath === undefined ? {} : { executablePath, args };
const use = { launchOptions };

export default defineConfig({
  // The set-up links tests/e2e/node_modules to ours, so that imports work there, and in the other browser tests.
  testDir: '../tests',
  testMatch: ['e2e/*.spec.ts', 'embed/*.spec.ts'],
  outputDir: 'test-results',
  reporter: 'list',
  retries: 0, // a test that passes the second time is a failing test
  fullyParallel: true, // no worker waits while another one ends a long file
  workers: Math.min(availableParallelism(), 4),
  timeout: 60_000,
  // On a busy machine a frame may take long, so wait long enough for each state.
  expect: { timeout: 15_000 },
  globalTimeout: 60 * 60_000,
  forbidOnly: Boolean(process.env['CI']),
  use: {
    baseURL,
    viewport: { width: 1440, height: 900 },
    screenshot: 'only-on-failure',
    serviceWorkers: 'block', // each test would load everything once more; offline.spec.ts allows them
  },
  projects: [
    { name: 'journeys', grep: JOURNEY, grepInvert: TOOLS, use },
    { name: 'tools', grep: TOOLS, use },
    { name: 'published', grep: PUBLISHED, use },
    { name: 'chromium', grepInvert: TAGS, testIgnore: /(firefox|webkit)\.spec\.ts$/, use },
    { name: 'details', grep: DETAILS, use },
    // They compile first.
    { name: 'tap', grep: TAP, timeout: 600_000, fullyParallel: false, use },
    { name: 'platforms', grep: PLATFORMS, timeout: 600_000, use },
    { name: 'install', grep: INSTALL, timeout: 1_200_000, use: { ...use, actionTimeout: 60_000 } },
    { name: 'manual', grep: NOTES, timeout: 600_000, use },
    { name: 'looks', grep: LOOKS, use },
    {
      // The system's Firefox, driven by WebDriver BiDi: Playwright's own would be another download.
      // Playwright stays at 1.64: later ones send `emulation.setMediaFeaturesOverride`, which Firefox ESR 153 lacks.
      name: 'firefox',
      testMatch: ['firefox.spec.ts', 'sandbox.spec.ts'],
      fullyParallel: false, // one start is enough
      timeout: 120_000, // it takes about ten seconds to start, and longer the first time
      use: {
        browserName: 'firefox',
        channel: 'moz-firefox',
        ...(firefox === undefined ? {} : { launchOptions: { executablePath: firefox } }),
      },
    },
    // The system's WebKitGTK, which tests/e2e/webkit.ts starts once and drives.
    { name: 'webkit', testMatch: 'webkit.spec.ts', fullyParallel: false, timeout: 120_000 },
  ],
  webServer: {
    command: `node scripts/serve.mjs --port=${port}`,
    url: baseURL,
    timeout: 15_000,
    reuseExistingServer: false,
  },
});
