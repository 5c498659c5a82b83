import { problems } from './axe.ts';
import { elected, eventful, expect, still, test } from './lab.ts';

test('the palette understands rough typing, with the keyboard only @details', async ({ lab, page }) => {
  await lab.open();
  const leader = await lab.leader();
  await lab.show('console');
  // It opens from a text field, too.
  await page.getByTestId('console-input').focus();
  await page.keyboard.press('Control+k');
  const field = page.getByTestId('palette-input');
  await expect(field).toBeFocused();
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await page.keyboard.type('ldr crash');
  const chosen = page.getByTestId('palette').getByRole('option', { selected: true });
  await expect(chosen).toHaveAttribute('data-deed', 'crash leader');
  await expect(field).toHaveAttribute('aria-activedescendant', (await chosen.getAttribute('id'))!);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('palette')).toBeHidden();
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'crashed');
  expect(await lab.ask((app) => app.playing)).toBe(true);
  await expect(page.getByTestId('console-input')).toBeFocused();

  // Recent entries come first, and are remembered.
  await page.reload();
  await lab.leader();
  await page.keyboard.press('Control+k');
  await expect(page.getByTestId('palette').getByRole('option').first()).toHaveAttribute('data-deed', 'crash leader');
  // The list grows when the scenarios and lessons have arrived.
  for (const deed of ['story', 'lesson']) await expect(page.locator(`[data-deed^="${deed} "]`).first()).toBeAttached();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowDown');
  await expect(page.getByTestId('palette').getByRole('option').first()).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('Control+k');
  await expect(page.getByTestId('palette')).toBeHidden();
});

test('the palette opens everything: scenarios, bugs, settings, views, times, languages @details', async ({
  lab,
  page,
}) => {
  await lab.open();
  await lab.leader();
  const choose = async (typed: string): Promise<void> => {
    await page.getByTestId('palette-button').click();
    await page.getByTestId('palette-input').fill(typed);
    await expect(page.getByTestId('palette').getByRole('option').first()).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('palette')).toBeHidden();
  };
  // Only a time that has been simulated can be chosen.
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(300);
  await choose('stop');
  await choose('300');
  await expect.poll(() => lab.ask((app) => app.time)).toBe(300);
  await choose('show space-time');
  await expect(page.getByTestId('plot')).toBeVisible();
  await choose('network.loss');
  await expect(page.locator('#network\\.loss')).toBeFocused();
  await page.keyboard.press('Escape');
  await choose('break vote-twice');
  await expect(page.getByTestId('broken')).toBeVisible();
  await choose('fix vote-twice');
  await expect(page.getByTestId('broken')).toBeHidden();
  await choose('split vote');
  await expect(page.locator('header h1')).toContainText(/split vote/i);
  await page.getByTestId('experiment').click();
  await choose('中文');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await choose('英文');
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await choose('dark');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('each kind of entry does what it says @details', async ({ lab, page }) => {
  test.setTimeout(120_000);
  await eventful(lab);
  await lab.show('console');
  await page.evaluate(() => (window.print = () => void (document.title = 'printed')));
  const time = (): Promise<number> => lab.ask((app) => app.time);
  const choose = async (typed: string, deed: string): Promise<void> => {
    await page.locator('h1').click();
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill(typed);
    await page.getByTestId('palette').locator(`[data-deed="${deed}"]`).first().click();
    await expect(page.getByTestId('palette')).toBeHidden();
  };
  await choose('set a bookmark', 'bookmark');
  await expect(page.locator('[data-bookmark="1500"]')).toBeAttached();
  await choose('previous turning point', 'jump -1');
  await expect.poll(time).toBeLessThan(1500);
  await choose('previous crash', 'turn crash -1');
  await expect.poll(time).toBe(800);
  await choose('next election', 'turn election 1');
  await expect.poll(time).toBeGreaterThan(800);
  await choose('go to the start', 'goto 0');
  await expect.poll(time).toBe(0);
  await choose('end of what was seen', 'now');
  await expect.poll(time).toBe(1500);
  await choose('remove the bookmark', 'forget 1500');
  await expect(page.locator('[data-bookmark]')).toHaveCount(0);
  await choose('undo', 'undo');
  await expect.poll(time).toBe(799);
  await choose('speed 10', 'speed 10');
  await expect(page.getByTestId('console-output')).toContainText('Speed 10×.');
  for (const [typed, deed, stage] of [
    ['show space-time', 'view space-time', 'kvraft-spacetime'],
    ['show history', 'view history', 'kvraft-history'],
    ['show logs', 'view logs', 'kvraft-logs'],
  ] as const) {
    await choose(typed, deed);
    await expect(page.locator(stage)).toBeVisible();
  }
  for (const words of ['scenarios', 'learn', 'settings', 'bugs', 'explore', 'share']) {
    const sheet = { scenarios: 'learn', explore: 'explorer', bugs: 'learn' }[words] ?? words;
    await choose(words, words === 'bugs' ? 'sheet learn break' : `sheet ${sheet}`);
    await expect(page.locator(`#${sheet}:popover-open`)).toHaveCount(1);
    await page.keyboard.press('Escape');
  }
  await choose('to the console', 'page console');
  await expect(page.getByTestId('console-input')).toBeFocused();
  await choose('help', 'page help');
  await expect(page.getByTestId('help')).toBeVisible();
  await page.keyboard.press('Escape');
  await choose('print', 'page print');
  await expect(page).toHaveTitle('printed');
  await choose('servers 3', 'servers 3');
  await expect(page.locator('#cluster [data-server]')).toHaveCount(3);
  await choose('another seed', 'page new-seed');
  await expect.poll(() => lab.ask((app) => app.seed)).not.toBe('42');
  await choose('begin again', 'reset');
  await expect.poll(time).toBeLessThan(400);
  await expect(lab.errors).toHaveCount(0);
});

test('a command started in the palette is completed there, and offered only if it can run @details', async ({
  lab,
  page,
}) => {
  await lab.open();
  await lab.leader();
  await lab.show('console');
  await page.keyboard.press('Control+k');
  const field = page.getByTestId('palette-input');
  await field.fill('store a value');
  await page.keyboard.press('Enter');
  await expect(field).toHaveValue('put ');
  await page.keyboard.type('colour red');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('console-echo').last()).toContainText('put colour red');
  await page.keyboard.press('Control+k');
  await field.fill('crash 77');
  await expect(page.getByTestId('palette').getByRole('option').first()).not.toHaveAttribute('data-deed', 'crash 77');
  await field.fill('zzzz');
  await expect(page.getByTestId('palette')).toContainText('No results');
});

for (const [name, query, size] of [
  ['light', '&lang=en&theme=light', { width: 1440, height: 900 }],
  ['dark Chinese phone', '&lang=zh-CN&theme=dark', { width: 390, height: 844 }],
] as const) {
  test(`axe finds nothing in the palette: ${name} @details`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await elected(lab, `?seed=42${query}`);
    await lab.ask((app) => {
      app.pause();
      app.seek(1000);
    });
    await page.getByTestId('palette-button').click();
    await expect(page.locator('[data-deed^="story "]').first()).toBeAttached();
    expect(await problems(page)).toEqual([]);
    await page.getByTestId('palette-input').fill('leader');
    expect(await problems(page)).toEqual([]);
    const overflow = await page.evaluate(
      () => document.documentElement.scrollWidth - innerWidth,
    );
    expect(overflow).toBeLessThanOrEqual(0);
    if (size.width < 1000) {
      const heights = await page
        .getByTestId('palette')
        .getByRole('option')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().height));
      expect(Math.min(...heights)).toBeGreaterThanOrEqual(44);
      // A tap chooses like Enter.
      await page.getByTestId('palette-input').fill('crash leader');
      await page.getByTestId('palette').getByRole('option').first().click();
      await expect(page.getByTestId('palette')).toBeHidden();
      await expect(page.locator('[data-server][data-status=crashed]')).toHaveCount(1);
    }
  });
}

test('text typed before the palette has loaded arrives in order, and Enter runs it @details', async ({ lab, page }) => {
  const chunk = /\/assets\/command-palette-[^/]*\.js$/;
  const asked: (() => void)[] = [];
  await page.route(chunk, async (route) => {
    await new Promise<void>((resolve) => asked.push(resolve));
    await route.continue();
  });
  await lab.open();
  const leader = await lab.leader();
  await lab.server(leader).focus();
  await page.keyboard.press('Control+k');
  // These keys must not trigger their actions on the page: `c` would go to a commit, Space would pause.
  await page.keyboard.type('crash leadr');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Control+k');
  await expect.poll(() => asked.length).toBe(1);
  await page.keyboard.type('er');
  asked[0]!();
  const field = page.getByTestId('palette-input');
  await expect(field).toBeFocused();
  await page.keyboard.type(' ');
  await expect(field).toHaveValue('crash leader ');
  const chosen = page.getByTestId('palette').getByRole('option', { selected: true });
  await expect(chosen).toHaveAttribute('data-deed', 'crash leader');
  await expect(page.getByTestId('type-ahead')).toHaveCount(0);
  await page.keyboard.press('Escape');
  // The focus is back where it was.
  await expect(lab.server(leader)).toBeFocused();

  await page.reload();
  await lab.leader();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('crash 2');
  await page.keyboard.press('Enter');
  await expect.poll(() => asked.length).toBe(2);
  asked[1]!();
  await expect(lab.server(2)).toHaveAttribute('data-status', 'crashed');
  await expect(page.getByTestId('palette')).toBeHidden();
});

test('a palette cancelled while it loads does not open; a search receives the text typed for it @details', async ({ lab, page }) => {
  const asked = new Map<string, () => void>();
  await page.route(/\/assets\/(?:command-palette|event-search)-[^/]*\.js$/, async (route) => {
    const name = /(palette|search)-[^/]*\.js$/.exec(route.request().url())![1]!;
    await new Promise<void>((resolve) => asked.set(name, resolve));
    await route.continue();
  });
  await still(lab);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('ab');
  await page.keyboard.press('Escape');
  await expect.poll(() => asked.has('palette')).toBe(true);
  asked.get('palette')!();
  await expect(page.getByTestId('type-ahead')).toHaveCount(0);
  await expect(page.getByTestId('palette')).toBeHidden();

  await page.keyboard.press('s');
  await page.keyboard.type('S4 lead');
  await expect.poll(() => asked.has('search')).toBe(true);
  asked.get('search')!();
  const field = page.locator('kvraft-search input');
  await expect(field).toBeFocused();
  await page.keyboard.type('s');
  await expect(field).toHaveValue('S4 leads');
  await expect(page.locator('kvraft-search mark').first()).toBeVisible();
});

/** Closes a dialog and presses a key before the next frame, as happens on a busy machine. */
function closeAndPress(dialog: HTMLDialogElement, key: KeyboardEventInit): Promise<unknown> {
  dialog.close();
  const focused = dialog.querySelector(':focus') ?? document.body;
  focused.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, composed: true, cancelable: true }));
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(undefined)));
}

test('a key right after the palette has closed goes to the page @details', async ({ lab, page }) => {
  await lab.open();
  const palette = page.getByTestId('palette');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('crash 2');
  await palette.evaluate(closeAndPress, { key: 'Enter' });
  expect(await lab.ask((app) => app.view.servers[1]?.status)).not.toBe('crashed');

  await page.keyboard.press('Control+k');
  await expect(palette).toBeVisible();
  await palette.evaluate(closeAndPress, { key: 'k', ctrlKey: true });
  await expect(palette).toBeVisible();
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await page.keyboard.press('Escape');
  await expect.poll(() => lab.ask((app) => app.playing)).toBe(true);
});
