import type { KvraftLogs } from '../../www/src/panels/logs.ts';
import { expect, test } from './lab.ts';

test('a long run takes snapshots and says so; its history keeps the chosen key and follows into the past @details', async ({ lab, page }) => {
  test.setTimeout(200_000);
  await lab.open('?seed=42&lang=en');
  await lab.show('console');
  await lab.ask((app) => {
    app.pause();
    app.run('all work 20 50');
    app.seek(app.time + 900_000);
    app.play();
  });
  await expect(page.locator('kvraft-console')).toContainText('compact auto: the servers now take snapshots');
  await lab.ask((app) => app.pause());
  await lab.show('history');
  const [verdict, key] = [page.getByTestId('verdict'), page.getByTestId('history-key')];
  await expect(verdict).toContainText(/Linearizable · recent calls: \d{3}\s*$/);
  await key.selectOption({ label: 'k3' });

  // Before the first snapshot, all calls and entries are there.
  await lab.ask((app) => app.seek(100_000));
  await expect(verdict).toContainText(/Linearizable · recent calls: \d,?\d{3}/);
  await expect(key.locator(':checked')).toHaveText('k3');
  await expect(page.locator('kvraft-logs .cell').first()).toBeAttached();
  await page.getByTestId('log-jump').fill('5');
  await page.getByTestId('log-jump').press('Enter');
  await expect(page.locator('kvraft-logs [data-index="5"] .cell')).toHaveCount(5);
});

test('at top speed the logs rest behind a wide diagram, and catch up when they are shown @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=100');
  await lab.ask((app) => app.run('all work 20 50'));
  const rows = (): Promise<number> => page.locator('kvraft-logs').evaluate((logs: KvraftLogs) => logs.view.servers[0]?.lastIndex ?? 0);
  await lab.show('history');
  await page.getByTestId('widen').click();
  await expect(page.locator('kvraft-logs')).toBeHidden();
  const before = await rows();
  await expect.poll(() => lab.ask((app) => app.view.servers[0]?.lastIndex), { timeout: 45_000 }).toBeGreaterThan(before + 3000);
  expect(await rows()).toBe(before);
  await page.getByTestId('widen').click();
  await expect.poll(rows).toBeGreaterThan(before + 3000);
});
