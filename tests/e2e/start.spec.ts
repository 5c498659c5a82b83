/** `npm start` serves the page before the tools are built. It runs in a copy of the project, and the test ends each build. */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

import { plain, root } from '../../www/scripts/run.mjs';
import { problems } from './axe.ts';
import { expect, test as base, type Locator, type Page } from './lab.ts';

const WATCHED = 'core/engine/src';
const GENERATED = new Set(['node_modules', 'dist', 'test-results', 'screenshots', '.venv']);
const HISTORY = '{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}';
const SLOWLY = { timeout: 60_000 };

/** For each script, the exports that replace its own. */
const STAND_INS = {
  setup: 'export async function setUpOrExit() {}',
  'build/wasm': `export function buildQuickly(module) {
    process.send(module);
    return new Promise((resolve) => process.once('message', resolve));
  }
  export const buildPageQuickly = () => buildQuickly('page');`,
};

/** A copy of the project with nothing built, and with an empty cache of Vite. */
function copyProject(): string {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'kvraft-start-')));
  const filter = (path: string): boolean => !GENERATED.has(basename(path));
  for (const part of ['www', 'core/cli', 'wasm/src/session/frame-layout.mts', 'Cargo.toml'])
    cpSync(join(root, part), join(copy, part), { recursive: true, filter });
  cpSync(join(root, 'wasm/package'), join(copy, 'wasm/pkg'), { recursive: true });
  const packages = 'www/node_modules';
  for (const folder of [WATCHED, packages]) mkdirSync(join(copy, folder), { recursive: true });
  for (const name of readdirSync(join(root, packages))) {
    if (!name.startsWith('.')) symlinkSync(join(root, packages, name), join(copy, packages, name), 'junction');
  }
  for (const [name, text] of Object.entries(STAND_INS)) {
    const script = join(copy, 'www/scripts', name);
    cpSync(`${script}.mjs`, `${script}.real.mjs`);
    writeFileSync(`${script}.mjs`, `export * from './${basename(name)}.real.mjs';\n${text}`);
  }
  return copy;
}

class Start {
  output = '';
  readonly #folder = copyProject();
  readonly #process: ChildProcess;
  readonly #exit: Promise<unknown>;
  /** The modules whose builds have started and not ended. */
  #building: unknown[] = [];

  constructor() {
    this.#process = fork(join(this.#folder, 'www/scripts/start.mjs'), ['--port=0'], { silent: true, execArgv: [] });
    this.#exit = once(this.#process, 'exit');
    this.#process.on('message', (module) => this.#building.push(module));
    for (const stream of [this.#process.stdout, this.#process.stderr]) {
      stream?.on('data', (text) => (this.output += plain(String(text))));
    }
  }

  /** Waits until this module alone is being built, and ends its build. */
  async finish(module: 'page' | 'tools', { ok } = { ok: true }): Promise<void> {
    await expect.poll(() => this.#building, SLOWLY).toEqual([module]);
    this.#building = [];
    const folders = module === 'page' ? ['page', 'answers', 'course'] : [module];
    for (const folder of ok ? folders : [])
      cpSync(join(root, 'wasm/pkg', folder), join(this.#folder, 'wasm/pkg', folder), { recursive: true });
    this.#process.send(ok);
  }

  async prints(text: string): Promise<void> {
    await expect.poll(() => this.output, SLOWLY).toContain(text);
  }

  editRust(): void {
    writeFileSync(join(this.#folder, WATCHED, 'lib.rs'), '// edited');
  }

  async stop(): Promise<void> {
    this.#process.kill();
    await this.#exit;
    rmSync(this.#folder, { recursive: true });
  }
}

const test = base.extend<{ start: Start }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the dependencies of a fixture from this pattern.
  start: async ({}, use) => {
    const start = new Start();
    await use(start);
    await start.stop();
  },
  baseURL: async ({ start }, use) => {
    await start.finish('page');
    await start.prints('The page works now');
    await use(/http:\S+/.exec(start.output)?.[0]);
  },
});

// The development server compiles each file at its first request.
test.describe.configure({ timeout: 240_000 });

const notice = (page: Page): Locator => page.locator('kvraft-tools-notice').getByRole('status');

function dropHistory(page: Page): Promise<void> {
  return page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'clerk.jsonl'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, HISTORY);
}

test('the page works without the tools, and work that needs them continues when they are built @details', async ({
  start,
  lab,
  page,
  context,
}) => {
  await test.step('a Put and the script of a shared file need no tools', async () => {
    await lab.open('?seed=42&lang=en&speed=1');
    await lab.leader();
    await lab.type('put x 1');
    await expect(lab.replies.last()).toContainText(/ok/i);
    await lab.ask((app) => app.pause());
    await expect(await page.request.get('embed/kvraft-lab.standalone.js', SLOWLY)).toBeOK();
    await expect(notice(page)).toHaveCount(0);
  });

  await test.step('the explorer waits', async () => {
    await lab.dialog('explorer');
    await page.getByTestId('explore-first').fill('7');
    await page.getByTestId('explore-toggle').click();
    await expect(notice(page)).toContainText('still being built');
    expect(await problems(page)).toEqual([]);
  });

  const room = await context.newPage();
  await test.step('a node waits in another tab, for longer than any limit of the sandbox', async () => {
    await room.clock.install();
    await room.goto('./?lang=zh-CN#own-raft');
    await room.getByTestId('own-file').setInputFiles(join(root, 'core/cli/starters/raft.mjs'));
    await expect(notice(room)).toContainText('仍在构建中', SLOWLY);
    await room.clock.fastForward('30:00');
  });

  await test.step('both continue', async () => {
    expect(start.output).not.toContain('are ready');
    await start.finish('tools');
    await start.prints('The tools are ready.');
    await expect(page.getByTestId('explore-seeds')).toContainText(/[1-9]/, SLOWLY);
    expect(page.workers().some((worker) => worker.url().includes('explore'))).toBe(true);
    await page.getByTestId('explore-toggle').click();
    await expect(page.getByTestId('explore-first')).toHaveValue('7');
    await expect(room.locator('kvraft-own-raft [data-server="1"]')).toBeVisible(SLOWLY);
    for (const tab of [page, room]) await expect(notice(tab)).toHaveCount(0);
  });
});

test('after an edit the page does not use the old tools, and it reports a failed build @details', async ({
  start,
  page,
}) => {
  const waitWithHistory = async (): Promise<void> => {
    await Promise.all([page.waitForEvent('load'), start.finish('page')]);
    await page.evaluate("document.querySelector('kvraft-app').ready");
    await dropHistory(page);
    await expect(notice(page)).toContainText('still being built');
  };
  await start.finish('tools');
  await page.goto('./?seed=42&lang=en');
  await page.evaluate("document.querySelector('kvraft-app').ready");
  await dropHistory(page);
  await expect(page.getByTestId('history-file')).toContainText('clerk.jsonl', SLOWLY);

  start.editRust();
  await waitWithHistory();
  start.editRust(); // Its build starts after that of the tools.
  await page.locator('kvraft-tools-notice').getByRole('button', { name: 'Close' }).click();
  await expect(notice(page)).toHaveCount(0);
  await start.finish('tools', { ok: false });
  await start.prints('The tools could not be built');
  await expect(notice(page)).toContainText('could not be built');
  await expect(page.getByTestId('history-file')).not.toContainText('clerk.jsonl');

  await waitWithHistory();
  await start.finish('tools');
  await expect(page.getByTestId('history-file')).toContainText('clerk.jsonl', SLOWLY);
  await expect(notice(page)).toHaveCount(0);
});
