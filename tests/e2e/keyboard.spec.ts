import type { Page } from '@playwright/test';

import { expect, test } from './lab.ts';

test('the leader can be crashed through its menu with the keyboard only', async ({ lab, page }) => {
  await lab.open();
  const leader = await lab.leader();
  await lab.type('put x 1');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });

  await page.locator('[data-server][tabindex="0"]').focus();
  for (let i = 1; i < leader; i++) await page.keyboard.press('ArrowRight');
  await expect(lab.server(leader)).toBeFocused();
  await page.keyboard.press('Enter');
  const menu = page.getByTestId('server-menu');
  await expect(menu.getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(menu.locator(':focus')).toContainText('Crash');
  await page.keyboard.press('Enter');
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'crashed');
  await expect(lab.server(leader)).toBeFocused();
  await expect(page.getByTestId('console-echo').last()).toContainText(`crash ${leader}`);

  await page.keyboard.press('/');
  await page.keyboard.type('speed 1/4');
  await page.keyboard.press('Enter');
  expect(await lab.leader()).not.toBe(leader);
  await page.keyboard.type('get x');
  await page.keyboard.press('Enter');
  await expect(lab.replies.last()).toHaveText(/^✓ 1 · /, { timeout: 15_000 });
});

test('Tab reaches everything and leaves everything', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.show('console');
  await lab.option('All time controls');
  await page.locator('h1').click();
  const seen = new Set<string>();
  for (let i = 0; i < 120 && !seen.has('BODY'); i++) {
    await page.keyboard.press('Tab');
    const name = await focused(page);
    seen.add(name);
    if (name === 'view' || name === 'more') await page.keyboard.press('Enter');
  }
  for (const name of ['language', 'theme', 'Help', 'server', 'Checkers']) {
    expect(seen).toContain(name);
  }
  for (const name of ['play', 'step', 'reset', 'speed', 'console-input', 'console-run']) {
    expect(seen).toContain(name);
  }
  expect(seen).toContain('BODY');
});

test('single keys play, step and open the help, but not while typing or with a modifier @details', async ({
  lab,
  page,
}) => {
  await lab.open();
  await lab.leader();
  const playing = () => lab.ask((app) => app.playing);
  await page.locator('h1').click();
  await page.keyboard.press('k');
  expect(await playing()).toBe(false);
  await page.keyboard.press('Space');
  expect(await playing()).toBe(true);
  const before = await lab.ask((app) => app.time);
  await page.keyboard.press('.');
  expect(await playing()).toBe(false);
  expect(await lab.ask((app) => app.time)).toBeGreaterThanOrEqual(before);
  await page.keyboard.press('Control+.');
  await page.keyboard.press('Alt+k');
  expect(await playing()).toBe(false);
  await page.keyboard.press('?');
  await expect(page.getByTestId('help')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('help')).toBeHidden();
  await page.keyboard.press('/');
  await page.keyboard.type('k?. ');
  expect(await playing()).toBe(false);
  await expect(page.getByTestId('console-input')).toHaveValue('k?. ');
});

test('Tab completes in the console only when there is something to complete @details', async ({
  lab,
  page,
}) => {
  await lab.open();
  await lab.show('console');
  const input = page.getByTestId('console-input');
  await input.focus();
  await page.keyboard.type('parti');
  await page.keyboard.press('Tab');
  await expect(input).toHaveValue('partition ');
  await expect(input).toBeFocused();
  await input.fill('');
  await page.keyboard.type('pu');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(input).toHaveValue('pu');
  await expect(input).not.toBeFocused();
});

test('the console remembers the lines typed @details', async ({ lab, page }) => {
  await lab.open();
  await lab.type('crash 1');
  await lab.type('restart 1');
  const input = page.getByTestId('console-input');
  await input.fill('draft');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('restart 1');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('crash 1');
  await input.press('ArrowDown');
  await input.press('ArrowDown');
  await expect(input).toHaveValue('draft');
});

test('when paused, messages can be reached and read @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await page.getByTestId('play').click();
  await page.locator('h1').click();
  await expect(async () => {
    await page.keyboard.press('.');
    await page.keyboard.press('m');
    await expect(page.locator('kvraft-inspector')).toContainText(/S\d → S\d|C\d → S\d|S\d → C\d/, {
      timeout: 500,
    });
  }).toPass();
});

/** The focused element, also inside shadow roots: its test id, its entry, topic or server, a button's text, or else its tag. */
function focused(page: Page): Promise<string> {
  return page.evaluate(() => {
    let element = document.activeElement;
    while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
    const { testid, server, entry } = (element as HTMLElement | null)?.dataset ?? {};
    const name = element instanceof HTMLButtonElement ? element.innerText.trim() : (element?.tagName ?? '');
    return testid ?? entry ?? element?.parentElement?.dataset['topic'] ?? (server === undefined ? name : 'server');
  });
}

/** Presses Tab until this element has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  const seen: string[] = [];
  for (let i = 0; i < 150; i++) {
    await page.keyboard.press('Tab');
    const here = await focused(page);
    if (here === name) return;
    seen.push(here);
  }
  throw new Error(`${name} is not reached: ${seen.join(', ')}`);
}

test('the first minute with the keyboard only: put, crash, get, go back, act again, open a scenario, share', async ({
  lab,
  page,
}) => {
  test.setTimeout(60_000);
  await lab.open('?seed=42&lang=en&speed=1/4');
  const leader = await lab.leader();
  const { keyboard } = page;

  await keyboard.press('/');
  await keyboard.type('put x 1');
  await keyboard.press('Enter');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });

  await tabTo(page, 'server');
  await keyboard.press('Home');
  for (let i = 1; i < leader; i++) await keyboard.press('ArrowRight');
  await expect(lab.server(leader)).toBeFocused();
  await keyboard.press('Enter');
  await keyboard.press('ArrowDown');
  await expect(page.getByTestId('server-menu').locator(':focus')).toContainText('Crash');
  await keyboard.press('Enter');
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'crashed');
  expect(await lab.leader()).not.toBe(leader);

  await keyboard.press('/');
  await keyboard.type('get x');
  await keyboard.press('Enter');
  await expect(lab.replies.last()).toHaveText(/^✓ 1 · /, { timeout: 15_000 });

  // Back to the crash, then to just before it, then on in a new branch.
  await tabTo(page, 'console-run');
  await keyboard.press('Shift+X');
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'crashed');
  await keyboard.press(',');
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'up');
  await keyboard.press('/');
  await keyboard.type('append x 2');
  await keyboard.press('Enter');
  await expect(page.getByTestId('console-output')).toContainText('A new branch starts');
  await tabTo(page, 'play');
  await keyboard.press('Enter');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
  await expect(lab.server(leader)).toHaveAttribute('data-status', 'up');

  await tabTo(page, 'Learn');
  await keyboard.press('Enter');
  await expect(page.getByTestId('begin')).toBeVisible();
  await tabTo(page, 'learn-all');
  await keyboard.press('Space');
  await tabTo(page, 'replication');
  await keyboard.press('Space');
  await tabTo(page, 'scenario/leader-crash');
  await keyboard.press('Enter');
  await expect(page.locator('header h1')).toContainText('The leader crashes');
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(0);

  await tabTo(page, 'Share');
  await keyboard.press('Enter');
  await tabTo(page, 'link');
  await expect(page.getByTestId('link')).toHaveValue(/\?scenario=leader-crash&caption=\d+#h=[\w.]+$/);
  await tabTo(page, 'copy-link');
  await keyboard.press('Enter');
  await expect(page.getByTestId('link-said')).not.toBeEmpty();
  await keyboard.press('Escape');
  await expect(page.getByTestId('link')).toBeHidden();
  await expect(lab.errors).toHaveCount(0);
});
