import type { CDPSession, Page } from '@playwright/test';

import { LEADER, elected, expect, test, type LabPage } from './lab.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

interface Point {
  readonly x: number;
  readonly y: number;
}

/** One finger, simulated by the browser itself: touch events, gestures, and the clicks that follow from them. */
class Finger {
  readonly #session: CDPSession;
  constructor(session: CDPSession) {
    this.#session = session;
  }

  static async of(page: Page): Promise<Finger> {
    return new Finger(await page.context().newCDPSession(page));
  }

  async down(at: Point): Promise<void> {
    await this.#session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at] });
  }
  async move(at: Point): Promise<void> {
    await this.#session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [at] });
  }
  async up(): Promise<void> {
    await this.#session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }
}

async function centre(lab: LabPage, id: number): Promise<Point> {
  const box = (await lab.server(id).locator('.body').boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

function between(a: Point, b: Point, share = 0.5): Point {
  return { x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y) };
}

/** A press has selected no text. */
async function nothingMarked(page: Page): Promise<void> {
  expect(await page.evaluate(() => getSelection()?.toString() ?? '')).toBe('');
}

test.beforeEach(async ({ lab }) => {
  await elected(lab, '?seed=42&lang=en&speed=1/4');
  await lab.ask((app) => app.pause());
  await lab.show('console');
  await expect(lab.page.getByTestId('console-input')).toBeVisible();
  await lab.page.evaluate('scrollTo(0, 0)');
});

test('a menu stays open after a tap that follows a scroll, and closes with the next scroll @details', async ({ lab, page }) => {
  await lab.server(2).evaluate(async (server) => {
    scrollTo(0, 20);
    server.dispatchEvent(new MouseEvent('click', { bubbles: true, composed: true }));
    await new Promise((scrolled) => addEventListener('scroll', scrolled));
  });
  await expect(page.getByTestId('server-menu')).toBeVisible();
  await page.evaluate('scrollTo(0, 0)');
  await expect(page.getByTestId('server-menu')).toBeHidden();
});

test('a long press opens the menu of a server, and lifting the finger chooses nothing', async ({ lab, page }) => {
  const finger = await Finger.of(page);
  await finger.down(await centre(lab, 2));
  const menu = page.getByTestId('server-menu');
  await expect(menu).toBeVisible();
  await finger.up();
  await nothingMarked(page);
  await expect(menu).toBeVisible();
  await expect(page.getByTestId('console-echo')).toHaveCount(0);
  for (const box of await menu.getByRole('menuitem').evaluateAll((all) =>
    all.map((each) => each.getBoundingClientRect().height),
  )) {
    expect(box).toBeGreaterThanOrEqual(44);
  }
  // The next tap on an item works normally.
  await menu.locator('[data-line="crash 2"]').tap();
  await expect(lab.server(2)).toHaveAttribute('data-status', 'crashed');
});

test('a long press beside a link opens its menu, which cuts both directions at once @details', async ({ lab, page }) => {
  const finger = await Finger.of(page);
  const [one, two] = [await centre(lab, 1), await centre(lab, 2)];
  const middle = between(one, two);
  const length = Math.hypot(two.x - one.x, two.y - one.y);
  // Outside the ring, 15 px from the link.
  const beside = {
    x: middle.x + (15 * (two.y - one.y)) / length,
    y: middle.y - (15 * (two.x - one.x)) / length,
  };
  await expect(async () => {
    // No message in flight may be nearer.
    await lab.ask((app) => app.step());
    expect(await lab.ask((app) => app.view.messages.length)).toBe(0);
  }).toPass();
  await finger.down(beside);
  const menu = page.getByTestId('link-menu');
  await expect(menu).toBeVisible();
  await finger.up();
  await menu.locator('[data-line="cut 1 2; cut 2 1"]').tap();
  await expect(page.locator('[data-cut="1 2"]')).toHaveCount(1);
  await expect(page.locator('[data-cut="2 1"]')).toHaveCount(1);
  await expect(lab.errors).toHaveCount(0);
});

test('a long press on a message in flight opens its menu and pauses time @details', async ({ lab, page }) => {
  const finger = await Finger.of(page);
  await lab.ask((app) => app.run('speed 1/100'));
  const menu = page.getByTestId('message-menu');
  await expect(async () => {
    // A message in the middle of its way, away from the servers; on a slow machine, try the next one.
    const id = await lab.ask((app) => {
      app.pause();
      for (;;) {
        app.seek(app.time + 1);
        const found = app.view.messages.find((each) => each.sent + 5 < app.time && app.time + 7 < each.due);
        if (found !== undefined) return found.id;
      }
    });
    const { x, y } = await lab.messageAt(id);
    await lab.ask((app) => app.play());
    await finger.down({ x: x + 12, y: y + 12 });
    await expect(menu)
      .toBeVisible({ timeout: 2000 })
      .catch(async (missed) => {
        await finger.up();
        await page.keyboard.press('Escape');
        throw missed;
      });
  }).toPass();
  await finger.up();
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await menu.locator('[data-line^="hold"]').tap();
  await expect.poll(() => lab.ask((app) => app.view.messages.filter((each) => each.held).length)).toBe(1);
  await expect.poll(() => lab.ask((app) => app.playing)).toBe(true);
  await nothingMarked(page);
});

test('a long press opens the menu of a client @details', async ({ page }) => {
  const finger = await Finger.of(page);
  const box = (await page.locator('[data-client="1"] .client-body').boundingBox())!;
  await finger.down({ x: box.x + box.width / 2, y: box.y + box.height / 2 });
  await expect(page.getByTestId('client-menu')).toBeVisible();
  await finger.up();
  await expect(page.getByTestId('client-menu')).toBeVisible();
});

test('a loop around two servers that are not neighbours separates them from the others @details', async ({
  lab,
  page,
}) => {
  const finger = await Finger.of(page);
  const [three, four] = [await centre(lab, 3), await centre(lab, 4)];
  const middle = between(three, four);
  const [rx, ry] = [Math.abs(three.x - four.x) / 2 + 45, 48];
  const on = (i: number): Point => ({
    x: middle.x + rx * Math.cos((2 * Math.PI * i) / 24 - 1.2),
    y: middle.y + ry * Math.sin((2 * Math.PI * i) / 24 - 1.2),
  });
  await finger.down(on(0));
  for (let i = 1; i < 23; i++) await finger.move(on(i));
  await expect(page.locator('.stroke.loop')).toBeVisible();
  await expect(page.locator('.wall-tip')).toContainText('S3 S4 | S1 S2 S5');
  await finger.up();
  await expect(page.getByTestId('console-echo').last()).toContainText('partition 3 4 | 1 2 5');
  await expect(page.locator('[data-wall="3 4"]')).toBeVisible();
  await expect(page.locator('.stroke')).toHaveCount(0);
});

test('a server can be dragged to another side, away from all, and back @details', async ({ lab, page }) => {
  const finger = await Finger.of(page);
  const carry = async (id: number, to: Point, told: string | RegExp): Promise<void> => {
    const from = await centre(lab, id);
    await finger.down(from);
    for (const share of [0.2, 0.6, 1]) await finger.move(between(from, to, share));
    await expect(page.locator('.carried')).toBeVisible();
    await expect(page.locator('.wall-tip')).toContainText(told);
    await finger.up();
    await expect(page.locator('.carried')).toHaveCount(0);
  };
  const echo = page.getByTestId('console-echo');
  await carry(3, await centre(lab, 4), 'S3 S4 | S1 S2 S5');
  await expect(echo.last()).toContainText('partition 3 4 | 1 2 5');
  await carry(3, await centre(lab, 2), 'S1 S2 S3 S5 | S4');
  await expect(echo.last()).toContainText('partition 1 2 3 5 | 4');
  await carry(4, await centre(lab, 5), 'Release to heal');
  await expect(page.locator('[data-wall]')).toHaveCount(0);
  const ring = (await page.locator('kvraft-ring').boundingBox())!;
  await carry(1, { x: ring.x + 14, y: ring.y + 14 }, 'S1 | S2 S3 S4 S5');
  await expect(page.locator('[data-wall="1"]')).toBeVisible();
  // Back at its own place: nothing happens, and no menu opens.
  const count = await echo.count();
  const own = await centre(lab, 2);
  await finger.down(own);
  await finger.move({ x: own.x + 40, y: own.y - 30 });
  await finger.move({ x: own.x + 4, y: own.y });
  await expect(page.locator('.wall-tip')).toContainText('Onto another server');
  await finger.up();
  await expect(page.getByTestId('server-menu')).toHaveCount(0);
  expect(await echo.count()).toBe(count);
});

test('a tap opens and closes a menu, and a tap elsewhere clears the selection @journey', async ({ lab, page }) => {
  const at = await centre(lab, 2);
  await page.touchscreen.tap(at.x, at.y);
  await expect(page.getByTestId('server-menu')).toBeVisible();
  const ring = (await page.locator('kvraft-ring').boundingBox())!;
  await page.touchscreen.tap(ring.x + 6, ring.y + 6);
  await expect(page.getByTestId('server-menu')).toHaveCount(0);
  await expect(page.locator(LEADER)).toBeVisible();
});

test('a tap beside the menu closes it, a tap inside does not @details', async ({ page }) => {
  const menu = page.locator('#more-menu');
  await page.getByTestId('more').tap();
  await menu.getByTestId('theme').tap();
  await expect(menu).toBeVisible();
  await page.locator('h1').tap();
  await expect(menu).toBeHidden();
});
