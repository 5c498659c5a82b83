/** Real servers in the page: processes of the command, which this test starts, stops and kills. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';

import { builtCommand } from '../../www/scripts/test/go.mjs';
import type { KvraftLive } from '../../www/src/own-raft/live/screen.ts';
import { LEADER, expect, test as base, type Locator, type Page } from './lab.ts';

interface Cluster {
  readonly link: string;
  /** Sends a signal to a server that `cluster` has started. */
  signal(id: number, name: NodeJS.Signals): void;
  /** Starts a server again. */
  serve(id: number): void;
  client(...words: string[]): string;
  stop(): Promise<void>;
}

const test = base.extend<{ cluster: Cluster }>({
  cluster: async ({ baseURL }, use) => {
    const [program, cwd] = [process.env['KVRAFT_LAB'] ?? (await builtCommand()), test.info().outputPath()];
    mkdirSync(cwd, { recursive: true });
    const started: ChildProcess[] = [];
    let errors = '';
    const start = (...words: string[]): ChildProcess => {
      const child = spawn(program, words, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
      child.stderr.on('data', (text) => (errors += String(text)));
      started.push(child);
      return child;
    };
    const stop = async (): Promise<void> => {
      const running = started.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
      await Promise.all(running.map((child) => (child.kill(), once(child, 'exit'))));
    };
    try {
      let output = '';
      start('cluster', '--port', '0', '--page', `${baseURL}?lang=en`).stdout?.on(
        'data',
        (text) => (output += String(text)),
      );
      await expect.poll(() => output, { timeout: 120_000 }).toContain('Ctrl-C stops');
      await use({
        link: /\S+&watch=\S+/.exec(output)?.[0] ?? '',
        signal: (id, name) =>
          void process.kill(Number(new RegExp(`^S${id} +\\S+ +\\S+ +([1-9]\\d+)`, 'm').exec(output)?.[1]), name),
        serve: (id) => void start('serve', '--id', String(id)),
        client: (...words) =>
          spawnSync(program, ['client', '--timeout', '60000', ...words], { cwd, encoding: 'utf8' }).stdout.trim(),
        stop,
      });
    } finally {
      if (test.info().status !== test.info().expectedStatus) console.log(errors);
      await stop();
    }
  },
});

test.skip(process.platform === 'win32', 'It has no signals.');

const server = (page: Page, id: number): Locator => page.locator(`kvraft-live [data-server="${id}"]`);
const values = (page: Page, id: number): Locator => page.locator(`kvraft-live [data-store="${id}"]`);
const headline = (page: Page): Locator => page.locator('kvraft-live kvraft-headline');

test('the page shows real servers, writes to their store, and sees a kill, a restart and a stop @tap', async ({
  page,
  cluster,
}) => {
  expect(cluster.client('put', 'x', 'before')).toBe('OK');
  await page.goto(cluster.link);
  const screen = page.locator('kvraft-live');
  await expect(screen.locator(LEADER)).toHaveCount(1);
  await expect(screen.locator('[data-server][data-status="up"]')).toHaveCount(3);
  const secret = cluster.link.split('.').at(-1) ?? '';
  expect(page.url()).toMatch(/#own-raft&watch$/);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(secret);

  await screen.getByLabel('Value').fill('from the page');
  await screen.getByTestId('store-put').click();
  await expect.poll(() => cluster.client('get', 'x')).toBe('from the page');
  expect(cluster.client('put', 'x', 'typed')).toBe('OK');
  await expect(values(page, 1)).toContainText('typed');

  const leader = Number(await screen.locator(LEADER).getAttribute('data-server'));
  cluster.signal(leader, 'SIGKILL');
  await expect(server(page, leader)).toHaveAttribute('data-status', 'crashed');
  await expect(screen.locator(LEADER)).toHaveCount(1);
  await screen.getByTestId('live-failover').click();
  await expect(screen.getByTestId('past')).toBeVisible();
  await expect(headline(page)).not.toContainText('took over');
  await expect(headline(page)).toContainText(new RegExp(`took over from S${leader} in \\d`), { timeout: 60_000 });
  await screen.getByTestId('to-now').click();
  cluster.serve(leader);
  await expect(server(page, leader)).toHaveAttribute('data-status', 'up');
  await expect(values(page, leader)).toContainText('typed');

  const other = (leader % 3) + 1;
  cluster.signal(other, 'SIGSTOP');
  try {
    await expect(headline(page)).toContainText(new RegExp(`Silent: (S\\d, )*S${other}`));
    await expect(server(page, other)).toHaveAttribute('data-status', 'paused');
  } finally {
    cluster.signal(other, 'SIGCONT');
  }
  await expect(server(page, other)).toHaveAttribute('data-status', 'up');
  await expect(screen.getByTestId('promises')).toHaveText('All checked properties hold');
  const promises = await screen.evaluate((live: KvraftLive) => live.feed.recording?.run.promises ?? []);
  expect(promises.filter(({ standing }) => standing === 'holds').length).toBeGreaterThanOrEqual(11);
  await expect(screen.getByTestId('promises')).not.toHaveClass(/alarm/);

  await page.reload();
  await expect(screen.locator(LEADER)).toHaveCount(1);
  await cluster.stop();
  await expect(headline(page)).toContainText('The connection to the cluster has ended.');
  await expect(headline(page)).toContainText('last known state');
});

test('a wrong secret and another origin are refused, and a link names no host @tap', async ({ page, cluster }) => {
  const open = async (link: string, words: string): Promise<void> => {
    await page.goto('about:blank');
    await page.goto(link);
    await expect(headline(page)).toContainText(words);
  };
  await open(cluster.link.replace(/\w+$/, '0'.repeat(32)), 'The cluster refuses this link.');
  await open(cluster.link.replace('//127.0.0.1', '//localhost'), 'admits this page');
  const asked: string[] = [];
  page.on('request', (request) => asked.push(new URL(request.url()).origin));
  await open(cluster.link.replace('watch=', 'watch=localhost:'), 'This link cannot be read.');
  expect(new Set(asked)).toEqual(new Set([new URL(cluster.link).origin]));
});
