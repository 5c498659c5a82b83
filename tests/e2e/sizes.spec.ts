/** Rare states of the page, on a desktop and on a phone. */
import type { KvraftApp } from '../../www/src/page/app.ts';
import { SIZES, expect, test } from './lab.ts';
import { screenshot } from './screenshot.ts';

/** A follower receives a snapshot with entries that it missed, while another server is isolated. */
async function snapshotInFlight(app: KvraftApp): Promise<void> {
  const goTo = async (tick: number): Promise<void> => {
    app.seek(tick);
    await new Promise(requestAnimationFrame); // the view follows time one frame later
  };
  app.pause();
  await goTo(400);
  const leader = app.view.servers.find((server) => server.role === 'leader')?.id ?? 1;
  const [behind = 1, apart = 1] = [2, 3, 4, 5, 1].filter((id) => id !== leader);
  app.run(`crash ${behind}`);
  for (let i = 1; i <= 9; i++) app.run(`${i % 2 === 0 ? 'c2 ' : ''}put key${i} ${i}`);
  await goTo(900);
  const others = app.view.servers.map((server) => server.id).filter((id) => id !== behind);
  for (const id of others) app.run(`compact ${id}`);
  app.run(`members ${others.join(' ')} learners ${behind}`);
  await goTo(1000);
  app.run(`partition ${apart}`);
  app.run(`restart ${behind}`);
  app.run('put y 2');
  const isSent = (): boolean => app.view.messages.some((message) => message.kind === 'install-snapshot');
  while (!isSent() && app.time < 2000) await goTo(app.time + 5);
}

for (const [name, size] of SIZES) {
  test(`${name} with a snapshot in flight @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open(`?seed=42&theme=light&lang=${name === 'phone' ? 'zh-CN' : 'en'}`);
    await lab.ask(snapshotInFlight);
    await expect(page.locator('[data-kind="install-snapshot"]')).not.toHaveCount(0);
    await screenshot(page, `${name}-snapshot`);
    const snapshot = page.locator('kvraft-logs .cell.snapshot').first();
    await expect(async () => {
      await page.getByTestId('log-earlier').click();
      await expect(snapshot).toBeVisible({ timeout: 1000 });
    }).toPass();
    if (name === 'phone') await screenshot(page, 'phone-logs');
  });
}

for (const [name, size] of SIZES) {
  test(`${name} at top speed @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open(`?seed=42&lang=en&theme=${name === 'phone' ? 'dark' : 'light'}&speed=10`);
    await lab.leader();
    await lab.type('all work 0 0');
    await lab.type('loss 10');
    await expect.poll(() => lab.ring((ring) => ring.flows?.length ?? 0)).toBeGreaterThan(0);
    await screenshot(page, `${name}-flows`);
  });
}

for (const [name, size] of SIZES) {
  test(`${name} with 31 servers @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open('?seed=42&lang=en&theme=light&speed=1/20');
    await lab.ask(async (app) => {
      const title = { en: 'Thirty-one', 'zh-CN': '三十一台' };
      const options = { format: 1, id: 'many', title, servers: 31, clients: 2, until: 5000 };
      await app.openScenario(JSON.stringify({ ...options, steps: [] }));
      app.pause();
      app.seek(500);
      app.run('put x 1');
      app.run('crash 7');
      if (innerWidth > 1000) {
        const ids = Array.from({ length: 31 }, (_, i) => i + 1);
        app.run(`partition ${ids.slice(0, 9).join(' ')} | ${ids.slice(9).join(' ')}`);
      }
      app.seek(536);
    });
    await expect(page.locator('[data-server]')).toHaveCount(31);
    await screenshot(page, `${name}-many`);
  });
}

for (const [name, size, query] of [
  ['desktop', { width: 1440, height: 900 }, '?seed=42&lang=en&theme=light&bugs=vote-twice'],
  ['desktop-dark', { width: 1440, height: 900 }, '?seed=42&lang=zh-CN&theme=dark&bugs=vote-twice,no-noop'],
  ['phone', { width: 390, height: 844 }, '?seed=42&lang=en&theme=light&bugs=vote-twice'],
] as const) {
  test(`the museum and the settings: ${name} @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open(query);
    await lab.leader();
    await lab.type('stop');
    await expect(page.getByTestId('broken')).toBeVisible();
    await screenshot(page, `${name}-broken`);
    await lab.topic('elections');
    await expect(page.locator('[data-bug="vote-twice"]')).toContainText('§5.2');
    await screenshot(page, `${name}-museum`);
    await page.keyboard.press('Escape');
    // The menu closes a moment after the dialog that it has opened.
    await expect(page.locator('#more-menu')).toBeHidden();
    await lab.dialog('settings');
    await page.locator('[data-preset=lab]').click();
    await page.locator('#network\\.loss').fill('200');
    await page.locator('#network\\.loss').press('Enter');
    await expect(page.getByTestId('setting-wrong')).toBeVisible();
    await screenshot(page, `${name}-settings`);
  });
}
