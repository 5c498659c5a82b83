/** The run of a service with shards in Your own Raft: the strip of its configurations, and the runs of its groups. */
import { problems } from './axe.ts';
import { expect, test } from './lab.ts';

const run = { e: 'run', version: 1, test: 'TestMoves', unit: 'ms', first: 0 };
const result = { t: 900, e: 'test', name: 'TestMoves', ok: true };
const raftOf = (group: number): object[] => [
  { t: 0, ...run, group, servers: 3 },
  { t: 0, e: 'start', s: 0 },
  { t: 100, e: 'state', s: 0, term: 6 + group, role: 'leader' },
  result,
];
const call = { t: 900, e: 'call', client: 1, key: 'a' };
const lostWrite = [
  { t: 0, ...run, groups: true },
  { t: 0, e: 'group', group: 1, servers: [0, 1, 2] },
  { t: 0, e: 'group', group: 2, servers: [3, 4, 5] },
  { t: 10, e: 'config', number: 1, shards: [1, 1] },
  { t: 200, e: 'key', key: 'a', shard: 1 },
  { t: 400, e: 'config', number: 2, shards: [1, 2] },
  { t: 500, e: 'config', number: 3, shards: [2, 2] },
  { ...call, op: 'put', value: 'x', call: 200, return: 300, answer: 'ok' },
  { ...call, op: 'get', call: 600, return: 700, answer: 'no-key' },
  { ...result, groups: 3 },
  ...raftOf(1),
  ...raftOf(2),
  ...raftOf(1),
];
const fileOf = (lines: object[]) => ({
  name: 'raft.jsonl',
  mimeType: 'text/plain',
  buffer: Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join('')),
});

test('a finding is shown over the groups of its shard, and a group opens in the ring @details', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  await page.getByTestId('own-file').setInputFiles(fileOf(lostWrite));
  const strip = page.getByTestId('own-shards');
  await expect(strip.locator('.chosen').locator('th, td')).toHaveText(['Shard 1', 'G1', 'G2']);
  await expect(strip.locator('.chosen td').last()).toHaveAttribute('colspan', '2');
  await expect(page.getByText('Configuration 2 gives shard 1 to G2.')).toBeVisible();
  await expect(page.getByText('gives shard 0')).toHaveCount(0);
  await expect(strip.getByRole('button')).toHaveText(['G1', 'G2', 'G1 (2)']);
  expect(await problems(page)).toEqual([]);

  await page.getByTestId('own-group-2').press('Enter');
  await expect(page.getByText('Only the Raft of G2')).toBeVisible();
  await expect(page.getByTestId('own-yours')).toContainText('term 8');
  await page.getByTestId('own-to-shards').click();
  await strip.locator('.chosen td').first().click();
  await expect(page.getByText('Only the Raft of G1')).toBeVisible();
});

test('the lines call a server by its group @details', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  const executes = { t: 15, e: 'apply', s: 4, index: 1, text: 'x' };
  await page.getByTestId('own-file').setInputFiles(fileOf([...lostWrite.slice(0, 4), executes, ...lostWrite.slice(4)]));
  await page.getByRole('button', { name: 'Your lines' }).click();
  await expect(page.getByTestId('own-lines')).toContainText('G2.S1');
});

test('the shard of a finding stays in view among many @details', async ({ page }) => {
  await page.goto('./?lang=en#own-raft');
  const others = Array.from({ length: 30 }, () => 1);
  const moved = lostWrite.map((line) => {
    if ('shards' in line) return { ...line, shards: [...others, ...(line.shards as number[])] };
    return 'shard' in line ? { ...line, shard: 31 } : line;
  });
  await page.getByTestId('own-file').setInputFiles(fileOf(moved));
  await expect(page.getByRole('rowheader', { name: 'Shard 31' })).toBeInViewport();
});

test('the current configuration is in view among many, with the names of shards and groups @details', async ({
  page,
}) => {
  await page.goto('./?lang=en#own-raft');
  const later = Array.from({ length: 40 }, (_, at) => ({ t: 501 + at, e: 'config', number: 4 + at, shards: [2, 2] }));
  await page.getByTestId('own-file').setInputFiles(fileOf([...lostWrite.slice(0, 7), ...later, ...lostWrite.slice(7)]));
  const strip = page.getByTestId('own-shards');
  await expect(strip.locator('[aria-current]')).toContainText('43');
  await expect(strip.locator('[aria-current]')).toBeInViewport({ ratio: 0.9 });
  await expect(strip.getByRole('rowheader', { name: 'Shard 1' })).toBeInViewport();
  await expect(strip.locator('.chosen').getByText('G2')).toBeInViewport();
});

test('configurations are in the order of their numbers, though a group asks for an old one later @details', async ({
  page,
}) => {
  await page.goto('./?lang=en#own-raft');
  const swapped = lostWrite.map((line) =>
    'number' in line ? { ...line, number: [1, 3, 2][Number(line.number) - 1] } : line,
  );
  await page.getByTestId('own-file').setInputFiles(fileOf(swapped));
  const strip = page.getByTestId('own-shards');
  await expect(strip.getByRole('columnheader')).toHaveText(['Configuration', /^1/, /^2/, /^3/]);
  await expect(strip.locator('[aria-current]')).toHaveText(/^3/);
});
