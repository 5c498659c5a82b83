// Finds the browsers for the tests, and their drivers. playwright.config.ts uses it, too.
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename } from 'node:path';

import { ask, which } from './run.mjs';

const CHROMIUM = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  '/usr/bin/chromium',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];
const CHROMEDRIVER = [
  'chromedriver',
  '/usr/bin/chromedriver',
  '/usr/lib/chromium-browser/chromedriver',
];
/** Chromium without its window code: it renders the same pages with two thirds of the processor time. */
const HEADLESS = ['chromium-headless-shell', 'chrome-headless-shell'];
/** The first version with all features of WebDriver BiDi that Playwright needs (`network.addDataCollector`). */
const FIREFOX_FROM = 143;
const FIREFOX = [
  'firefox-esr',
  'firefox',
  '/usr/lib/firefox-esr/firefox-esr',
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
];

/** Flags to run quietly, offline, as root, and in a small container. */
export const CHROMIUM_ARGS = [
  '--no-sandbox',
  '--disable-dev-shm-usage',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
];

/**
 * The path of Chromium: the environment variable CHROMIUM, or the browser whose version matches the driver.
 * @returns {string | undefined}
 */
export function findChromium() {
  if (process.env.CHROMIUM) return process.env.CHROMIUM;
  const browsers = usable(CHROMIUM);
  const driver = browsers.length > 1 ? findChromedriver() : undefined;
  const version = driver && majorVersion(driver);
  return browsers.find((path) => version && majorVersion(path) === version) ?? browsers[0];
}

/**
 * The browser that runs the page's tests: Chromium's headless shell if there is one.
 * @returns {string | undefined}
 */
export function findHeadless() {
  return process.env.CHROMIUM || usable(HEADLESS)[0] || findChromium();
}

/**
 * The path of chromedriver: the environment variable CHROMEDRIVER, or the first one that works.
 * @returns {string | undefined}
 */
export function findChromedriver() {
  return process.env.CHROMEDRIVER || usable(CHROMEDRIVER)[0];
}

/**
 * The path of a Firefox that tests can drive: the environment variable FIREFOX, or the first one that works.
 * @returns {string | undefined}
 */
export function findFirefox() {
  return process.env.FIREFOX || usable(FIREFOX).find((path) => process.platform === 'win32' || Number(majorVersion(path)) >= FIREFOX_FROM);
}

/**
 * The path of WebKitGTK's driver: the environment variable WEBKIT_DRIVER, or the one on the PATH. That browser has no
 * headless mode, so the driver counts only if Xvfb is there, too.
 * @returns {string | undefined}
 */
export function findWebKitDriver() {
  return which('Xvfb') && (process.env.WEBKIT_DRIVER || which('WebKitWebDriver'));
}

function usable(names) {
  const paths = names.map((name) => which(name)).filter((path) => path !== undefined);
  return [...new Set(paths)].filter(works);
}

// On Windows, Chrome reacts to `--version` by opening a window, so the file's existence must do.
function works(path) {
  return process.platform === 'win32' || (!isSnap(path) && majorVersion(path) !== undefined);
}

/**
 * Whether a program is an Ubuntu snap, or a script that calls one. Snap browsers can access neither the profile that a
 * test creates nor files in /tmp, so tests cannot drive them.
 * @param {string} path
 */
export function isSnap(path) {
  const file = realpathSync(path);
  if (basename(file) === 'snap' || file.startsWith('/snap/')) return true;
  return statSync(file).size < 10_000 && readFileSync(file, 'latin1').includes('/snap/');
}

/** "156" of "Chromium 156.0.8078.79 …", "ChromeDriver 156.0.8078.79 (…)" or "Mozilla Firefox 153.7.0esr". */
export function majorVersion(path) {
  return ask(path, ['--version'])?.match(/(\d+)\.\d+/)?.[1];
}
