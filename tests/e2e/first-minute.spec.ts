import { frames, framesRequested } from './frames.ts';
import { LEADER, expect, test } from './lab.ts';
import { applySettings } from './settings-sheet.ts';

test('a stored value survives the crash of the leader @journey', async ({ lab, page }) => {
  await lab.open();
  const first = await lab.leader();
  await lab.type('put x 1');
  await expect(lab.replies.last()).toHaveText(/^✓ OK · \d+ ms · [12] attempts?$/, {
    timeout: 15_000,
  });

  await lab.type('crash leader');
  await expect(lab.server(first)).toHaveAttribute('data-status', 'crashed');
  await lab.type('speed 1/4');
  const second = await lab.leader();
  expect(second).not.toBe(first);

  await lab.type('get x');
  await expect(lab.replies.last()).toHaveText(/^✓ 1 · /, { timeout: 15_000 });
  await lab.show('judges');
  await expect(page.getByTestId('judges').locator('[data-broken="false"]')).toHaveCount(24);
});

test('the actions crash, put, read, partition, lose messages and heal @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/2');
  const first = await lab.leader();
  await lab.show('console');
  const invitation = (name: RegExp) => page.locator('main').getByRole('button', { name });
  await page.getByTestId('store-put').click();
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
  await invitation(/Read it back/).click();
  await expect(lab.replies.last()).toHaveText(/^✓ hello /, { timeout: 15_000 });
  await invitation(/Cut the network/).click();
  await expect(page.locator('[data-wall]')).toHaveCount(1);
  await invitation(/Repair all/).click();
  await expect(page.locator('[data-wall]')).toHaveCount(0);
  await invitation(/Lose messages/).click();
  // So slow that a lost message stays visible for longer than the interval between two polls.
  await lab.type('speed 1/20');
  const dying = () => lab.ask((app) => app.view.messages.filter((each) => each.lost).length);
  // Heartbeats are sent every second of real time here: polls at the same interval might miss them all.
  await expect.poll(dying, { timeout: 15_000, intervals: [130] }).toBeGreaterThan(0);
  await invitation(/Lose messages/).click();
  await expect(lab.replies.last()).toHaveText('✓ loss 0');
  await invitation(/Crash the leader/).click();
  await expect(page.locator('[data-status="crashed"]')).toHaveCount(1);
  await invitation(/Repair all/).click();
  await expect(page.locator('[data-status="crashed"]')).toHaveCount(0);
  expect(first).toBeGreaterThan(0);
});

test('without a leader, the console says that the client waits @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&servers=3&speed=1/2');
  await lab.leader();
  await lab.show('console');
  // Do it all at one moment: a slow typist would find another leader.
  await lab.ask((app) => {
    const other = app.view.servers.find(({ role }) => role !== 'leader');
    for (const line of ['crash leader', `crash ${other?.id}`, 'put x 1']) app.run(line);
  });
  await expect(page.getByTestId('console-waiting')).toHaveText(
    /No leader responds at the moment; C1 keeps retrying and gives up at .* ms\./,
  );
  await lab.type('speed 10');
  await expect(lab.replies.filter({ hasText: 'ErrTimeout' })).toHaveText(
    /ErrTimeout: C1 gave up .* may or may not have taken effect/,
    { timeout: 20_000 },
  );
});

test('the console says when a client gives up, according to its timeout @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&servers=3');
  await lab.show('console');
  const now = await lab.ask((app) => {
    app.pause();
    for (const line of ['c1 patience 500', 'c2 patience forever', 'put x 1', 'c2 put y 1']) app.run(line);
    return app.time;
  });
  const waiting = page.getByTestId('console-waiting');
  await expect(waiting.first()).toContainText(`C1 keeps retrying and gives up at ${now + 500} ms.`);
  await expect(waiting.last()).toHaveText(/C2 keeps retrying and never gives up\./);
});

test('the address reproduces the run @journey', async ({ lab, page }) => {
  await lab.open('?servers=3&lang=en');
  await expect(page).toHaveURL(/seed=\d+/);
  const hashAt500 = () =>
    lab.ask(async (app) => {
      app.pause();
      while (app.time < 500) app.step();
      return `${app.seed} ${app.time} ${app.hash}`;
    });
  const first = await hashAt500();
  await page.reload();
  await lab.ask((app) => app.ready);
  expect(await hashAt500()).toBe(first);
});

test('reset goes back to the start, a new seed starts another run @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.option('All time controls');
  await page.getByTestId('reset').click();
  await expect(page.locator(LEADER)).toHaveCount(0);
  await applySettings(page, { seed: 'new' });
  await expect(page).not.toHaveURL(/seed=42(&|$)/);
  await applySettings(page, { seed: '7' });
  await expect(page).toHaveURL(/seed=7(&|$)/);
  await applySettings(page, { servers: '9' });
  await expect(page.locator('[data-server]')).toHaveCount(9);
  await expect(page).toHaveURL(/servers=9/);
});

test('frames stay within their budget at top speed @published', async ({ lab }) => {
  await lab.open('?seed=42&servers=9&speed=10');
  await lab.leader();
  for (let i = 0; i < 8; i++) await lab.ask((app) => app.run('put x 1'));
  await frames(lab.page, 120);
  const times = [...(await lab.ask((app) => [...app.frameTimes]))].sort((a, b) => a - b);
  // A generous limit, because test machines are slow and shared. People notice the median.
  expect(times[Math.floor(times.length / 2)]).toBeLessThan(10);
});

test('a paused page requests no frames @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await page.getByTestId('play').click();
  await frames(page);
  expect(await framesRequested(page)).toBe(0);
});
