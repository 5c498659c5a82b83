/**
 * Draws pictures for people into www/screenshots: those of tests/e2e/pictures, and those that tests offer on their way.
 * A name chooses files, as in `npx playwright test -c playwright.pictures.config.ts views design`. The tests of
 * embed/tools need the guides and the sample notes to be built.
 */
import { defineConfig } from '@playwright/test';

import base from './playwright.config.ts';

const chromium = base.projects?.find(({ name }) => name === 'chromium');

export default defineConfig({
  ...base,
  testMatch: ['e2e/pictures/*.ts', 'e2e/*.spec.ts', 'embed/**/*.spec.ts'],
  testIgnore: /(firefox|webkit)\.spec\.ts$/,
  grepInvert: /@(install|notes|tap|platforms)\b/,
  projects: [{ name: 'pictures', use: chromium?.use ?? {} }],
});
