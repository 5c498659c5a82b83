// Installs what a fresh machine lacks. `start`, `build` and `test` all use it: each piece says in one line what it does
// and how long it may take, and is skipped at once if it is already there. Imports only node: modules, because this is
// what runs `npm ci`.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

import { installBrowser, installPackages, isDebian } from './apt.mjs';
import { findChromedriver, findChromium, findFirefox, findHeadless, findWebKitDriver, majorVersion } from './browser.mjs';
import { checkRust } from './check-rust.mjs';
import { remove } from './files.mjs';
import { ask, must, root, say, SetupError, spoken, which, www } from './run.mjs';

export { SetupError };

const TARGET = 'wasm32-unknown-unknown';

/** The pieces needed to compile the core for the page, and to build the page itself. */
export const FOR_CORE = ['rust', 'wasmTarget'];
export const FOR_PAGE = [...FOR_CORE, 'npmPackages'];

/**
 * @typedef {object} Piece
 * @property {string} name what is fetched
 * @property {string} takes how long, on two cores with an ordinary line
 * @property {() => boolean} present
 * @property {() => Promise<void>} install
 * @property {() => Promise<void>} [check] throws if a person has to do something before it works
 * @property {string} [without] what is skipped if it cannot be installed; if absent, the piece is required
 */

/**
 * Installs the missing ones of the named pieces, in this order.
 * @param {(keyof typeof PIECES)[]} wanted
 */
export async function setUp(wanted) {
  checkCargo();
  for (const piece of wanted.map((key) => PIECES[key])) {
    if (!piece.present()) await install(piece);
    await piece.check?.();
  }
}

/** @param {Piece} piece */
async function install(piece) {
  say(`Set-up: ${piece.name} (${piece.takes}) …`);
  const began = Date.now();
  // Compilers and package managers can be silent for minutes: print a sign of life.
  const beat = setInterval(() => say(`        … still at it, ${spoken(Date.now() - began)}`), 60_000);
  try {
    await piece.install();
    if (!piece.present()) throw new SetupError(`${piece.name}: installed without an error, and still not found.`);
    say(`        done in ${spoken(Date.now() - began)}`);
  } catch (error) {
    if (piece.without === undefined || !(error instanceof SetupError)) throw error;
    say(`        ${error.message}\n        ${piece.without}`);
  } finally {
    clearInterval(beat);
  }
}

/** The same, for a program that should exit if it fails. */
export async function setUpOrExit(wanted) {
  try {
    await setUp(wanted);
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}

function checkCargo() {
  if (!which('cargo')) {
    throw new SetupError('cargo is missing: install Rust with rustup (https://rustup.rs), open a new terminal and try again.');
  }
}

const PIECES = {
  rust: {
    name: 'the Rust toolchain of rust-toolchain.toml',
    takes: 'about a minute',
    present: () => ask('cargo', ['--version']) !== undefined,
    check: checkRust,
    install: () => {
      const parts = ['--component', 'rustfmt', '--component', 'clippy', '--target', TARGET];
      return must('rustup', ['toolchain', 'install', 'stable', ...parts], { tries: 3 });
    },
  },

  crates: {
    name: 'the Rust crates of Cargo.lock',
    takes: 'half a minute',
    present: () => ask('cargo', ['fetch', '--offline', '--locked']) !== undefined,
    install: () => must('cargo', ['fetch'], { tries: 3 }),
  },

  rustChecks: {
    name: 'rustfmt and clippy',
    takes: 'half a minute',
    present: () => ask('cargo', ['fmt', '--version']) !== undefined && ask('cargo', ['clippy', '--version']) !== undefined,
    install: () => must('rustup', ['component', 'add', 'rustfmt', 'clippy'], { tries: 3 }),
  },

  wasmTarget: {
    name: `Rust's ${TARGET} target`,
    takes: 'a few seconds',
    // Ask rustc, not rustup: a distribution's Rust may have the target without rustup.
    present() {
      const libraries = ask('rustc', ['--print', 'target-libdir', '--target', TARGET]);
      return libraries !== undefined && existsSync(libraries);
    },
    async install() {
      if (!which('rustup')) {
        throw new SetupError(
          `This Rust has no ${TARGET} target and there is no rustup to add it: install Rust with rustup ` +
            "(https://rustup.rs), or your distribution's package of the target (Fedora: rust-std-static-wasm32-unknown-unknown).",
        );
      }
      await must('rustup', ['target', 'add', TARGET], { tries: 3 });
    },
  },

  npmPackages: {
    name: "the page's npm packages",
    takes: 'under a minute',
    present: () => existsSync(npmStamp) && readFileSync(npmStamp, 'utf8') === npmWanted() && existsSync(e2eLink),
    async install() {
      // The npm that runs this script, by its file: the same on every system.
      const npm = process.env.npm_execpath;
      const [program, first] = npm?.endsWith('npm-cli.js') ? [process.execPath, [npm]] : ['npm', []];
      await must(program, [...first, 'ci', '--no-fund', '--no-audit'], { cwd: www, tries: 3 });
      // The browser tests are outside www, where Node finds no node_modules above them. A "junction" needs no special
      // rights on Windows; on other systems it is an ordinary link.
      remove(e2eLink);
      mkdirSync(dirname(e2eLink), { recursive: true });
      symlinkSync(relative(dirname(e2eLink), join(www, 'node_modules')), e2eLink, 'junction');
      writeFileSync(npmStamp, npmWanted());
    },
  },

  browser: {
    name: 'Chromium, by apt-get',
    takes: 'under a minute',
    present: () => findChromium() !== undefined,
    install: () => installBrowser(['chromium'], browserHelp()),
  },

  chromedriver: {
    name: 'Chromium and its driver, by apt-get',
    takes: 'under a minute',
    present: () => findChromium() !== undefined && findChromedriver() !== undefined && driverFits(),
    install: () => installBrowser(['chromium', 'chromium-driver'], browserHelp()),
  },

  headless: {
    name: "Chromium's shell without a window, by apt-get",
    takes: 'half a minute',
    present: () => !isDebian() || process.env.CHROMIUM !== undefined || findHeadless() !== findChromium(),
    install: () => installBrowser(['chromium-headless-shell'], 'It cannot be installed by itself here.'),
    without: 'The tests take the whole browser, which needs half as much processor time again.',
  },

  chineseFont: {
    name: 'a Chinese font, by apt-get',
    takes: 'half a minute',
    // Without fontconfig there is no way to tell, and only Linux lacks Chinese fonts by default.
    present: () => ask('fc-list', [':lang=zh', 'family']) !== '',
    install: () => installPackages(['fonts-noto-cjk'], 'It cannot be installed by itself here.'),
    without: 'Screenshots in Chinese show boxes, and tests of how the page looks in Chinese may fail.',
  },

  firefox: {
    name: 'Firefox, by apt-get',
    takes: 'under a minute',
    present: () => findFirefox() !== undefined,
    install: () => installBrowser(['firefox-esr'], 'It cannot be installed by itself here.'),
    without: 'The tests in Firefox are skipped. Install Firefox 143 or newer (no snap), or set FIREFOX to the program.',
  },

  webkit: {
    name: 'WebKit, by apt-get',
    takes: 'about a minute',
    present: () => findWebKitDriver() !== undefined,
    install: () => installPackages([webKitPackage(), 'xvfb'], 'It cannot be installed by itself here.'),
    without: 'The tests in WebKit are skipped. They need Linux, with WebKitWebDriver and xvfb.',
  },

  compilers: {
    name: 'compilers of C++ and Java, by apt-get',
    takes: 'under a minute',
    present: () => missingCompilers().length === 0,
    install: () => installPackages(missingCompilers(), 'The starters and the examples of tracing locks need g++ and a JDK.'),
  },

  jsonLibraries: {
    name: 'JSON libraries for C++ and Java, by apt-get',
    takes: 'a few seconds',
    present: () => existsSync('/usr/include/nlohmann/json.hpp') && existsSync('/usr/share/java/gson.jar'),
    install: () => installPackages(JSON_LIBRARIES, `The starters need these Debian packages: ${JSON_LIBRARIES.join(', ')}.`),
  },
};

const JSON_LIBRARIES = ['nlohmann-json3-dev', 'libgoogle-gson-java'];

/** Ubuntu 26.04 has another name for it than Debian 12. */
function webKitPackage() {
  return ask('apt-cache', ['show', 'webkitgtk-webdriver']) ? 'webkitgtk-webdriver' : 'webkit2gtk-driver';
}

/** @returns {string[]} their Debian packages */
function missingCompilers() {
  return Object.entries({ 'g++': 'g++', javac: 'default-jdk-headless' }).filter(([program]) => !which(program)).map(([, name]) => name);
}

const npmStamp = join(www, 'node_modules', '.kvraft-installed');
const e2eLink = join(root, 'tests', 'e2e', 'node_modules');

function npmWanted() {
  const hash = createHash('sha256');
  for (const file of ['package.json', 'package-lock.json']) hash.update(readFileSync(join(www, file)));
  return hash.digest('hex');
}

function driverFits() {
  const [browser, driver] = [findChromium(), findChromedriver()];
  if (process.platform === 'win32') return true; // Chrome for Windows does not print its version
  const versions = [majorVersion(browser), majorVersion(driver)];
  if (versions[0] === undefined || versions[0] !== versions[1]) {
    throw new SetupError(
      `${browser} (version ${versions[0] ?? 'unknown'}) and ${driver} (version ${versions[1] ?? 'unknown'}) do not fit: ` +
        'both need the same major version. Set CHROMIUM and CHROMEDRIVER to a pair that does.',
    );
  }
  return true;
}

function browserHelp() {
  return [
    `The browser tests need Chromium or Chrome (${findChromium() ?? 'not found'}). Those of --ci also need a chromedriver of the same version (${findChromedriver() ?? 'not found'}).`,
    '  Debian:          apt-get install chromium chromium-driver',
    '  Fedora:          dnf install chromium chromedriver',
    '  Arch:            pacman -S chromium',
    '  Ubuntu, macOS:   npx @puppeteer/browsers install chrome@stable, and the same with chromedriver@stable',
    '  Any system:      set CHROMIUM and CHROMEDRIVER to the two programs',
  ].join('\n');
}
