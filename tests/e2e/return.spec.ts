import { elected, expect, test, type LabPage } from './lab.ts';
import { applySettings } from './settings-sheet.ts';

const moment = (app: { time: number; hash: string; playing: boolean }) =>
  `${app.time} ${app.hash} ${app.playing}`;

test('a reload continues the run where it was left, including the actions @journey', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/4');
  await lab.leader();
  await lab.type('crash leader');
  await lab.type('put x 1');
  await expect(lab.replies.last()).toContainText('OK', { timeout: 20_000 });
  await lab.type('stop');
  const left = await lab.ask(moment);
  await page.reload();
  await lab.ask((app) => app.ready);
  expect(await lab.ask(moment)).toBe(left);
  await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(1);
  // It is the same plain run: it belongs to no scenario, and reset starts it again.
  await expect(page.getByTestId('story')).toBeHidden();
  await lab.type('reset');
  expect(await lab.ask((app) => app.time)).toBeLessThan(100);
  await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(0);
});

test('a reload continues a scenario with its narration @details', async ({ lab, page }) => {
  await lab.open('?scenario=leader-crash&view=page&lang=en&speed=1');
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(300);
  await lab.type('stop');
  const left = await lab.ask(moment);
  await page.reload();
  await lab.ask((app) => app.ready);
  expect(await lab.ask(moment)).toBe(left);
  await lab.show('judges');
  await expect(page.getByTestId('expectations')).toBeVisible();
});

test('a newly opened page starts a new run, and so does one whose stored data were deleted @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/4');
  await lab.type('crash 1');
  await page.goto('about:blank');
  await lab.open('?seed=42&lang=en&speed=1/4');
  await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(0);

  await lab.type('crash 2');
  await lab.dialog('settings');
  await page.getByTestId('forget').click();
  await expect(page.getByTestId('settings-said')).toHaveText('Forgotten.');
  expect(await page.evaluate('Object.keys(localStorage).length')).toBe(0);
  await lab.open('?seed=42&lang=en&speed=1/4');
  await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(0);
  await expect(page.getByTestId('note').or(page.getByTestId('kept-run'))).toBeHidden();
  expect(await page.evaluate('Object.keys(sessionStorage).filter((key) => /tab-visit/.test(key))')).toEqual([]);
});

for (const [name, strip, spoil] of [
  ['no record', 'note', `'{'`],
  ['damaged', 'kept-run', `kept.replace('"servers":5', '"servers":99')`],
] as const) {
  test(`a run that cannot be restored stays stored, and the page says so: ${name}`, async ({ lab, page }) => {
    await lab.open('?seed=42&lang=en&speed=1/4');
    await lab.leader();
    await lab.type('crash leader');
    // Corrupt the saved run as the page unloads, before it loads again.
    await page.evaluate(`for (const name of ['pagehide', 'visibilitychange']) {
      (name === 'pagehide' ? window : document).addEventListener(name, () => {
        const key = 'kvraft-lab.tab-run.' + history.state.screen;
        const kept = sessionStorage[key];
        sessionStorage[key] = sessionStorage.spoilt = ${spoil};
      });
    }`);
    await page.reload();
    await lab.ask((app) => app.ready);
    await expect(page.getByTestId(strip)).toHaveText(/could not be restored/);
    // The URL has the actions too.
    await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(1);
    await page.getByTestId(strip).getByRole('button').click();
    await expect(page.getByTestId(strip)).toBeHidden();
    await page.reload();
    expect(await page.evaluate('Object.values(sessionStorage).filter((text) => text === sessionStorage.spoilt).length')).toBe(2);
  });
}

test('the expert level uses notation, and is remembered @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1/20');
  const level = page.getByLabel('Expert notation');
  await expect(level).not.toBeChecked();
  await lab.option('Expert notation');
  // Any sentence will do: which event is told first depends on the speed of the machine.
  await expect(page.getByTestId('subline')).toHaveText(/→|\w = |fsync/, { timeout: 15_000 });
  await page.reload();
  await expect(level).toBeChecked();
  await (await lab.menu('more')).getByTestId('language').click();
  const chinese = (await lab.menu('view')).getByLabel('专家记法');
  await chinese.press('Space');
  await expect(chinese).not.toBeChecked();
});

for (const [how, replace] of [
  ['another seed', (lab) => applySettings(lab.page, { seed: 'new' })],
  ['another number of servers', (lab) => applySettings(lab.page, { servers: '3' })],
  ['the beginning', (lab) => lab.option('All time controls').then(() => lab.page.getByTestId('reset').click())],
] as readonly (readonly [string, (lab: LabPage) => Promise<unknown>])[]) {
  test(`the previous run can be restored: ${how} @details`, async ({ lab, page }) => {
    await lab.open('?seed=42&lang=en');
    await lab.show('console');
    await lab.ask((app) => {
      app.pause();
      app.seek(800);
      app.run('crash leader');
      app.seek(1200);
      app.run('bookmark there');
      app.seek(900);
      app.run('put x 1');
      app.seek(2000);
    });
    const left = await lab.ask(moment);
    await replace(lab);
    await expect(page.getByTestId('console-output')).toContainText('The previous run is kept');
    await expect.poll(() => lab.ask((app) => app.hash)).not.toBe(left.split(' ')[1]);
    await page.locator('h1').click();
    await page.keyboard.press('Control+z');
    await expect(page.getByTestId('console-output')).toContainText('Back in the previous run, at 2 000 ms.');
    expect(await lab.ask(moment)).toBe(left);
    await expect(page.locator('[data-server]')).toHaveCount(5);
    await expect(page.locator('[data-bookmark="1200"]')).toBeAttached();
    await expect(page).toHaveURL(/#r=.*&at=2000&b=1200:there&/);
    // Both branches are there, and time runs on.
    await expect(page.getByTestId('futures-button')).toContainText('2');
    await page.keyboard.press('Control+z');
    await expect.poll(() => lab.ask((app) => app.time)).toBe(899);
  });
}

test('a run without actions is not kept @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=en');
  await lab.show('console');
  await applySettings(page, { seed: 'new' });
  await expect(page.getByTestId('console-output')).not.toContainText('kept');
  await page.locator('h1').click();
  await page.keyboard.press('Control+z');
  await expect(page.getByTestId('console-output')).toContainText('There is nothing to undo before this moment.');
});

test('after a reload the embed code still contains the actions @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(800);
    app.run('crash leader');
  });
  await page.reload();
  await lab.ask((app) => app.ready);
  await lab.dialog('share');
  await expect(page.getByTestId('code')).toHaveValue(/<kvraft-lab scenario="#r=[\w-]+(&amp;h=[\w.]+)?"/);
});
