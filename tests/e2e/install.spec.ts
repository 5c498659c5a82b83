/** Runs the README's lines that install something, as they are written, and uses what they have installed. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import type { Page } from '@playwright/test';

import { goEnv } from '../../www/scripts/test/go.mjs';
import { shellBlocks } from '../../www/scripts/test/readme.mjs';
import { root } from '../../www/scripts/run.mjs';
import { expect, test } from '../embed/notes.ts';

/** A new home folder, with only the clone, a project and a lab. */
let home = '';
let env: NodeJS.ProcessEnv = {};

/** The README's comments that say where the next lines are typed, with that folder below `home`. */
const PLACES = [
  ['# In this clone', 'kvraft-lab'],
  ['# In your project', 'project'],
  ['# In the folder of your tests', 'lab/raft'],
] as const;

/** Runs a line in a folder below `home`. It must succeed. */
function shell(folder: string, line: string): string {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', line], { cwd: join(home, folder), env, encoding: 'utf8' });
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

/** Runs every line of a chapter. */
function follow(file: string, title: string): void {
  const blocks = shellBlocks(file, title);
  expect(blocks).not.toEqual([]);
  for (const block of blocks) {
    let folder: string | undefined;
    for (const line of block) {
      if (line.startsWith('#')) folder = PLACES.find(([comment]) => line.startsWith(comment))?.[1];
      else if (folder === undefined) throw new Error(`The README does not say where to type: ${line}`);
      else shell(folder, line);
    }
  }
}

test.describe.configure({ mode: 'serial' });
test.skip(process.platform === 'win32', 'The lines are those of a POSIX shell.');

test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'kvraft-home-'));
  const go = await goEnv();
  env = { ...process.env, ...go };
  // What is installed goes to the new home. The toolchains and their caches stay where they are.
  const GOCACHE = shell('', 'go env GOCACHE').trim();
  env = {
    CARGO_HOME: join(homedir(), '.cargo'),
    RUSTUP_HOME: join(homedir(), '.rustup'),
    ...env,
    GOCACHE,
    GOBIN: '',
    GOPATH: '',
    HOME: home,
    npm_config_audit: 'false', // it would ask a registry
    npm_config_update_notifier: 'false',
    CARGO_INSTALL_ROOT: join(home, '.cargo'),
    PATH: [join(home, '.cargo', 'bin'), go.PATH].join(delimiter),
  };
  symlinkSync(root, join(home, 'kvraft-lab'));
  cpSync(join(root, 'tests', 'tap', 'lab'), join(home, 'lab'), { recursive: true });
  mkdirSync(join(home, 'project'));
  shell('project', 'cargo init --vcs none && npm init --yes');
});

test.afterAll(() => rmSync(home, { recursive: true, force: true }));

const inLab = (name: string): string => join(home, 'lab', 'raft', name);

test('kvraft-lab hunts and tests a lab, and the page opens the trace @install', async ({ lab, page }) => {
  follow('www/docs/en/install.md', 'Install `kvraft-lab`');
  shell('lab/raft', 'kvraft-lab test --test 3B');
  await lab.open('?seed=42&lang=en#own-raft');
  await page.getByTestId('own-file').setInputFiles(inLab('raft.jsonl'));
  await expect(page.getByTestId('own-headline')).toContainText('No property violated');
});

test('the lines for the other parts succeed @install', () => follow('www/docs/en/install.md', 'Install another part'));

test('the bindings start a server, and both archives have the version of the command @install', () => {
  const program =
    "import init, { Server } from 'kvraft-wasm/server'; await init(); console.log(new Server({ id: 1, servers: [1] }).role())";
  expect(shell('project', `node --input-type=module --eval "${program}"`)).toBe('follower\n');
  for (const name of ['kvraft-lab', 'kvraft-wasm']) {
    const version = shell('project', `node --print "require('./node_modules/${name}/package.json').version"`);
    expect(`kvraft-lab ${version}`).toBe(shell('project', 'kvraft-lab --version'));
  }
});

test('kvraft-lab plays a scenario and judges the trace, and both forms of the tap run @install', () => {
  expect(shell('project', 'command -v kvraft-lab')).toBe(`${home}/.cargo/bin/kvraft-lab\n`);
  expect(shell('project', 'kvraft-lab run figure-8')).toContain('passed');
  expect(shell('lab/raft', 'kvraft-lab check raft.jsonl')).toContain('TestRejoin3B');
  expect(shell('lab/raft', 'go run kvraft-tap.go -h')).toContain('go run kvraft-tap.go [flags]');
  expect(shell('lab/raft', '~/go/bin/kvraft-tap -h')).toContain(`${home}/go/bin/kvraft-tap [flags]`);
});

test('the page offers the same tap as the command @install', async ({ request }) => {
  expect(await (await request.get('./kvraft-tap.go')).text()).toBe(readFileSync(inLab('kvraft-tap.go'), 'utf8'));
});

test('the crate runs the program of its README, without a third-party crate @install', () => {
  const [, program = ''] = /^```rust\n(.*?)^```$/ms.exec(readFileSync(join(root, 'core', 'README.md'), 'utf8')) ?? [];
  writeFileSync(join(home, 'project', 'src', 'main.rs'), program);
  shell('project', 'cargo run');
  expect(shell('project', 'cargo tree --prefix none').match(/^\S+/gm)).toEqual([
    'project',
    'kvraft-core',
    'kvraft-engine',
  ]);
});

/** Serves the project below the notes, with this page. */
async function serve(page: Page, html: string): Promise<void> {
  writeFileSync(join(home, 'project', 'index.html'), `<!doctype html>${html}`);
  await page.route('**/notes/project/**', (route) =>
    route.fulfill({ path: join(home, new URL(route.request().url()).pathname.replace(/.*\/notes\//, '')) }),
  );
}

test('the element commits a Put @install', async ({ notes, page }) => {
  const html = '<script type="module" src="node_modules/kvraft-lab/kvraft-lab.js"></script><kvraft-lab id="figure">';
  await serve(page, `${html}</kvraft-lab>`);
  await notes.open('project/index.html');
  await notes.ready();
  expect(await notes.ask((figure) => figure.submit('put x 1'))).toMatchObject({ result: 'OK' });
});

test('the two lines of HTML show a figure in a file on disk, beside a copy of its folder @install', async ({
  notes,
  page,
}) => {
  const [, html = ''] = /```html\n(.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8')) ?? [];
  cpSync(join(root, 'www', 'dist', 'embed'), join(home, 'project', 'kvraft'), { recursive: true });
  const file = join(home, 'project', 'notes.html');
  writeFileSync(file, `<!doctype html>${html.replace('<kvraft-lab', '$& id="figure"')}`);
  await page.goto(pathToFileURL(file).href);
  await notes.ready();
  await expect(page.locator('kvraft-lab [part~="ring"]')).toBeVisible();
  await notes.ask((figure) => (figure.speed = '1'));
  await page.getByTestId('store-put').click();
  await expect(page.locator('[data-store="1"]')).toContainText('hello');
});
