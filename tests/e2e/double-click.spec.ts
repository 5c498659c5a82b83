/** Nothing moves under the pointer: two clicks on a thing in the cluster only open or close its menu. */
import { expect, still, test } from './lab.ts';

for (const [width, height] of [
  [1366, 768],
  [683, 384],
  [360, 640],
] as const) {
  test(`two clicks on each server, client and message change nothing at ${width} × ${height} @details`, async ({
    lab,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await still(lab);
    await lab.ask((app) => {
      app.run('heartbeat leader');
      app.seek(805);
    });
    await expect(page.locator('[data-message]:visible').nth(3)).toBeVisible();
    const places = () =>
      page
        .locator('[data-server] .body, [data-client] .client-body, [data-message]:visible')
        .evaluateAll((all) =>
          all
            .map((each) => each.getBoundingClientRect())
            .map((box) => ({ x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) })),
        );
    const [before, hash] = [await places(), await lab.ask((app) => app.hash)];
    expect(before.length).toBeGreaterThanOrEqual(5 + 2 + 4);
    for (const { x, y } of before) {
      await page.mouse.dblclick(x, y);
      const menu = (await page.getByRole('menu').boundingBox())!;
      expect(menu.x <= x && x <= menu.x + menu.width && menu.y <= y && y <= menu.y + menu.height).toBe(false);
      expect(menu.x + menu.width).toBeLessThanOrEqual(width);
      expect(await places()).toEqual(before);
      // A slow second click.
      await page.mouse.click(x, y);
      await page.keyboard.press('Escape');
    }
    expect(await lab.ask((app) => app.hash)).toBe(hash);
    await expect(page.locator('#inspect, .is-opened')).toBeHidden();

    await lab.server(2).click();
    await page.getByRole('menuitem', { name: 'Inspect' }).click();
    await expect(page.locator('[data-row="2"] .is-opened')).toBeInViewport();
  });
}

test('a recorded cluster has only Inspect in its menu, which closes when its panel scrolls @details', async ({
  page,
}) => {
  await page.goto('./?lang=en#own-raft');
  await page.getByTestId('own-sample').click();
  const server = page.locator('kvraft-own-result [data-server="1"]');
  await server.dblclick();
  await expect(page.getByRole('menuitem')).toHaveText(['Inspect']);
  await page.mouse.wheel(0, 20);
  await expect(page.getByRole('menu')).toHaveCount(0);
  await server.click();
  await page.getByRole('menuitem').click();
  await expect(page.locator('kvraft-own-result #inspect')).toBeVisible();
});
