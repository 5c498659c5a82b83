/** The switches of the one screen: each makes room for its panel, and All panels is all of them. */
import { SWITCHES } from '../../www/src/screen/panels.ts';
import { expect, overlap, still, test, type Page } from './lab.ts';

const shownPanels = async (page: Page) =>
  new Set(await page.locator('.pane').evaluateAll((all) => all.map(({ id }) => id)));
const ALWAYS = ['logs', 'so-far'];
const withPanels = (panels: readonly string[]) => new Set([...ALWAYS, ...panels]);

test('each switch adds its panel, replaces none, and is remembered @details', async ({ lab, page }) => {
  await still(lab);
  for (const [i, panel] of SWITCHES.entries()) {
    await lab.toggle(panel);
    await expect.poll(() => shownPanels(page)).toEqual(withPanels(SWITCHES.slice(0, i + 1)));
  }
  await page.getByRole('button', { name: 'Close History' }).click();
  await expect(page.getByTestId('view')).toBeFocused();
  await page.reload();
  await expect.poll(() => shownPanels(page)).toEqual(withPanels(SWITCHES.filter((each) => each !== 'history')));
  await page.getByTestId('view').click();
  await page.getByRole('checkbox', { name: 'All panels' }).check();
  await expect.poll(() => shownPanels(page)).toEqual(withPanels(SWITCHES));
  await page.getByRole('checkbox', { name: 'All panels' }).uncheck();
  await expect.poll(() => shownPanels(page)).toEqual(withPanels([]));
});

for (const [stored, panels] of [
  ['panels', SWITCHES],
  ['details console names space-time', ['console', 'space-time']],
  ['events judges history', ['events', 'judges', 'history']],
] as const) {
  test(`the stored choice "${stored}" opens its panels @journey`, async ({ lab, page }) => {
    await page.addInitScript((words) => localStorage.setItem('kvraft-lab.view', words), stored);
    await still(lab);
    expect(await shownPanels(page)).toEqual(withPanels(panels));
  });
}

test('a selection, a violation and an error show their panels, which are not remembered @details', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=bugs/forget-duplicates&lang=en&at=1900');
  await expect(page.locator('#judges')).toBeVisible();
  await page.locator('[data-client="1"]').click();
  await page.getByTestId('menu-inspect').click();
  await expect(page.locator('#inspect')).toContainText('C1');
  await lab.ask((app) => app.run('crsh 1'));
  await expect(lab.errors).toBeVisible();
  await page.getByRole('button', { name: 'Close Console' }).click();
  await expect(page.locator('#console')).toBeHidden();
  await still(lab);
  expect(await shownPanels(page)).toEqual(withPanels([]));
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const) {
  test(`one key leads to a command at ${width} × ${height} @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await still(lab);
    await page.keyboard.type('/crash 2\n');
    await expect(lab.server(2)).toHaveAttribute('data-status', 'crashed');
    await expect(page.getByTestId('console-input')).toBeInViewport();
  });
}

test('on a phone, a diagram that is chosen comes into view @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await still(lab);
  await lab.show('space-time');
  await expect(page.getByTestId('plot')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('tab', { name: 'Space-time' })).toBeInViewport();
});

test('an event that is chosen in Space-time opens the row of its server @details', async ({ lab, page }) => {
  await still(lab);
  await lab.show('space-time');
  await page.getByTestId('plot').focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-row="1"]').getByTestId('server-raft')).toContainText('term 1');
  for (const part of ['kvraft-ring', 'kvraft-logs', 'kvraft-spacetime'])
    await expect(page.locator(part)).toBeInViewport();
});

test.describe('with all panels', () => {
  test.use({ allPanels: true });

  for (const [width, height] of [
    [1440, 900],
    [1024, 768],
    [1920, 1080],
  ] as const) {
    test(`at ${width} × ${height} none covers another @details`, async ({ lab, page }) => {
      await page.setViewportSize({ width, height });
      await still(lab);
      await lab.ask((app) => app.seek(700));
      await expect(page.getByTestId('past')).toBeVisible();
      // Without what is scrolled out of sight.
      const boxes = await page.locator('.pane, .actions, .past, .words, .steps button').evaluateAll(
        (all) =>
          new Promise<DOMRect[]>((resolve) => {
            const observer = new IntersectionObserver((seen) =>
              resolve(seen.map((each) => each.intersectionRect.toJSON() as DOMRect)),
            );
            for (const each of all) observer.observe(each);
          }),
      );
      const covered = boxes.flatMap((a, i) => boxes.slice(0, i).flatMap((b) => (overlap(a, b) ? [[a, b]] : [])));
      expect(covered).toEqual([]);
      const size = await page.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]');
      expect(size).toEqual([width, height]);
    });
  }

  test('a client crosses a wall on a bridge @details', async ({ lab, page }) => {
    await still(lab);
    for (const line of ['isolate 1', 'put z 9 @1']) await lab.type(line);
    await expect(page.locator('kvraft-ring .bridge')).toBeVisible();
    await lab.type('heal');
    await expect(page.locator('kvraft-ring .bridge')).toHaveCount(0);
  });

  test('a stuck request is explained, and Play beckons after an action @details', async ({ lab, page }) => {
    await still(lab);
    await expect(page.getByTestId('play')).toHaveCSS('animation-name', 'none');
    for (const line of ['crash 1', 'crash 2', 'crash 3', 'put z 9']) await lab.type(line);
    await expect(page.getByTestId('headline')).toContainText('C1 is stuck: S4 reaches only 2 of 5.');
    await expect(page.getByTestId('play')).toHaveCSS('animation-name', 'beckon');
  });
});
