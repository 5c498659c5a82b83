import { readFileSync } from 'node:fs';

import type { Page } from '@playwright/test';

import { problems } from './axe.ts';
import { DRAWN, frames } from './frames.ts';
import { expect, test, type LabPage } from './lab.ts';
import { screenshot } from './screenshot.ts';

/** Two seconds with calls, a crash, a partition and its healing; paused at the end. */
async function eventful(lab: LabPage, query = '?seed=42&lang=en'): Promise<void> {
  await lab.open(query);
  await lab.ask((app) => {
    app.pause();
    app.seek(400);
    app.run('put x 1');
    app.seek(480);
    app.run('c2 append x 2');
    app.seek(700);
    app.run('crash leader');
    app.seek(1250);
    app.run('put y 3');
    app.run('partition 1 2 | 3 4 5');
    app.seek(1700);
    app.run('heal');
    app.seek(2000);
  });
}

interface Held {
  readonly store: { count: number; tick: Float64Array; kind: Uint8Array; lane: Int8Array; first: number };
  readonly span: { from: number; to: number };
}

/** The position on the page of the event of this kind, from the diagram's own geometry. */
async function placeOf(page: Page, kind: number): Promise<{ x: number; y: number; tick: number; lane: number }> {
  return page.evaluate((wanted) => {
    const app = document.querySelector('kvraft-app') as HTMLElement & { view: { servers: unknown[]; clients: unknown[] } };
    const plot = app.shadowRoot?.querySelector('kvraft-spacetime') as HTMLElement & Held;
    const box = plot.shadowRoot?.querySelector('.stage')?.getBoundingClientRect() as DOMRect;
    const { store, span } = plot;
    let at = -1;
    for (let i = 0; i < store.count; i++) {
      const tick = store.tick[i] ?? 0;
      if (store.kind[i] === wanted && span.from < tick && tick < span.to) at = i;
    }
    const tick = store.tick[at] ?? 0;
    const lane = store.lane[at] ?? 0;
    const rows = app.view.servers.length + app.view.clients.length;
    const place = 0 < lane ? lane - 1 : app.view.servers.length - lane - 1;
    const [top, bottom] = [30, box.height - 26];
    const pitch = Math.min(96, (bottom - top) / rows);
    const y = top + (bottom - top - pitch * rows) / 2 + pitch * (place + 0.5);
    const x = 40 + ((tick - span.from) / (span.to - span.from)) * (box.width - 50);
    return { x: box.x + x, y: box.y + y, tick, lane };
  }, kind);
}

const BECAME_LEADER = 8;
const CRASHED = 19;

async function openPlot(lab: LabPage, stage: 'space-time' | 'history'): Promise<void> {
  const { page } = lab;
  await lab.show(stage);
  await expect(page.locator('.dock .cursor span')).toHaveText(/ ms$/);
  await expect(page.locator('.dock .empty')).toHaveCount(0);
}

test('the code of the diagram is fetched only when it is opened @details', async ({ lab, page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await eventful(lab);
  expect(fetched.filter((url) => /spacetime|history|time-plot/.test(url))).toEqual([]);
  await openPlot(lab, 'space-time');
  expect(fetched.filter((url) => /spacetime/.test(url))).toHaveLength(1);
  expect(fetched.filter((url) => /history/.test(url))).toEqual([]);
});

test('a click on an event goes to its moment in every view @journey', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  const crash = await placeOf(page, CRASHED).catch(() => undefined);
  await page.getByTestId('zoom-all').click();
  await frames(page, DRAWN);
  const place = await placeOf(page, CRASHED);
  expect(place.tick).toBe(700);
  expect(crash).toBeDefined();
  await page.mouse.move(place.x, place.y);
  await expect(page.getByTestId('plot-tip')).toContainText('crashes');
  await page.mouse.click(place.x, place.y);
  await expect(page.getByTestId('clock')).toHaveText('700 ms');
  await expect(page.getByTestId('scrubber')).toHaveAttribute('aria-valuenow', '700');
  await expect(lab.server(place.lane)).toHaveAttribute('data-status', 'crashed');
  await expect(page.getByTestId('past')).toBeVisible();
  // The other way round: the cursor of the diagram follows the scrubber.
  await page.getByTestId('scrubber').focus();
  await page.keyboard.press('Home');
  await expect(page.locator('.cursor span')).toHaveText('0 ms');
});

test('a click between events goes to that tick, a drag does not @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  await page.getByTestId('zoom-all').click();
  const box = (await page.getByTestId('plot').boundingBox())!;
  const span = () =>
    page.evaluate(() => {
      const app = document.querySelector('kvraft-app')?.shadowRoot;
      return (app?.querySelector('kvraft-spacetime') as unknown as Held).span;
    });
  await page.getByTestId('zoom-in').click();
  await frames(page, DRAWN);
  const before = await span();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height - 60);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + 120, box.y + box.height - 60, { steps: 6 });
  await page.mouse.up();
  await frames(page, DRAWN);
  const after = await span();
  expect(after.from).toBeLessThan(before.from);
  expect(after.to - after.from).toBeCloseTo(before.to - before.from);
  expect(await lab.ask((app) => app.time)).toBe(2000);
  const wheel = { x: box.x + box.width / 2, y: box.y + 80 };
  await page.mouse.move(wheel.x, wheel.y);
  await page.mouse.wheel(0, -240);
  await frames(page, DRAWN);
  const near = await span();
  expect(near.to - near.from).toBeLessThan(after.to - after.from);
  // Click on the axis, where there is no event.
  await page.mouse.click(box.x + box.width / 2, box.y + box.height - 8);
  const middle = (near.from + near.to) / 2;
  await expect.poll(() => lab.ask((app) => app.time)).toBeLessThan(middle + 60);
  expect(await lab.ask((app) => app.time)).toBeGreaterThan(middle - 60);
});

test('with the keyboard: from event to event, and to its moment @details', async ({ lab, page }) => {
  await eventful(lab);
  await page.getByTestId('view').press('Enter');
  await page.locator('[data-panel=space-time]').press('Enter');
  const plot = page.getByTestId('plot');
  await expect(page.locator('.dock .cursor span')).toHaveText(/ ms$/);
  await expect(page.locator('[data-panel=space-time]')).toBeFocused();
  await page.keyboard.press('Escape');
  await plot.focus();
  const says = page.getByTestId('plot-says');
  await page.keyboard.press('ArrowLeft');
  await expect(says).toHaveText(/^S1, [\d\s]+ ms: .+/);
  await page.keyboard.press('ArrowDown');
  await expect(says).toHaveText(/^S2, /);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(says).toHaveText(/^S2, .*(election|learns|no longer a candidate)/);
  const told = (await says.textContent()) ?? '';
  const tick = Number(/([\d\s]+) ms/.exec(told)?.[1]?.replaceAll(/\s/g, ''));
  await page.keyboard.press('Enter');
  await expect.poll(() => lab.ask((app) => app.time)).toBe(tick);
  const length = () =>
    page.evaluate(() => {
      const app = document.querySelector('kvraft-app')?.shadowRoot;
      const { span } = app?.querySelector('kvraft-spacetime') as unknown as Held;
      return span.to - span.from;
    });
  const before = await length();
  await plot.press('+');
  await expect.poll(length).toBeLessThan(before);
  await plot.press('-');
  await plot.press('-');
  await expect.poll(length).toBeGreaterThan(before);
  await plot.press('Home');
  await expect(says).toHaveText(/^S2, /);
});

test('hovering over an event shows its causes and its effects @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  await page.getByTestId('zoom-all').click();
  await frames(page, DRAWN);
  const ink = () =>
    page.evaluate(() => {
      const app = document.querySelector('kvraft-app')?.shadowRoot;
      const canvas = app?.querySelector('kvraft-spacetime')?.shadowRoot?.querySelector<HTMLCanvasElement>('canvas.over');
      const data = canvas?.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
      let drawn = 0;
      for (let i = 3; i < data.length; i += 4) if (0 < (data[i] ?? 0)) drawn += 1;
      return drawn;
    });
  await page.mouse.move(5, 5);
  await frames(page, DRAWN);
  const without = await ink();
  const { x, y } = await placeOf(page, BECAME_LEADER);
  await page.mouse.move(x, y);
  await expect(page.getByTestId('plot-tip')).toContainText('leads term');
  expect(await ink()).toBeGreaterThan(without + 2000);
});

test('an export contains what is visible, with title and legend @details', async ({ lab, page }) => {
  await eventful(lab, '?seed=42&lang=zh-CN&theme=light');
  await openPlot(lab, 'space-time');
  const file = async (kind: 'svg' | 'png'): Promise<Buffer> => {
    await page.getByTestId('export-button').click();
    const download = page.waitForEvent('download');
    await page.getByTestId(`export-${kind}`).click();
    const found = await download;
    expect(found.suggestedFilename()).toBe(`kvraft-space-time.${kind}`);
    return readFileSync(await found.path());
  };
  const svg = (await file('svg')).toString();
  expect(svg).toContain('时空图 · 种子 42');
  for (const words of ['>S1</text>', '成为领导者', '2\u202f000 ms']) expect(svg).toContain(words);
  expect(svg).not.toMatch(/NaN|undefined|<image/);
  expect(svg.length).toBeLessThan(300_000);
  const problem = await page.evaluate(
    (text) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror')?.textContent,
    svg,
  );
  expect(problem ?? '').toBe('');
  const png = await file('png');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([2560, 1440]);
});

test('the diagram grows with the run, and draws nothing while it is hidden @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&speed=1');
  await lab.leader();
  await openPlot(lab, 'space-time');
  const count = () =>
    page.evaluate(() => {
      const app = document.querySelector('kvraft-app')?.shadowRoot;
      return (app?.querySelector('kvraft-spacetime') as unknown as Held | null)?.store.count ?? -1;
    });
  const first = await count();
  await expect.poll(count).toBeGreaterThan(first);
  await lab.toggle('space-time');
  expect(await count()).toBe(-1);
  // A new branch replaces the events of the old one.
  await lab.ask((app) => app.pause());
  await openPlot(lab, 'space-time');
  await lab.ask((app) => app.seek(300));
  await lab.ask((app) => app.run('crash 1'));
  await expect.poll(count).toBeLessThan(first);
  expect(await lab.ask((app) => app.branch)).toBe(1);
});

test('with reduced motion only requested changes move @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?seed=42&lang=en');
  await lab.show('space-time');
  await expect(page.locator('.dock .empty')).toHaveText('Nothing has happened yet.');
  await lab.option('All time controls');
  for (let i = 0; i < 5; i++) await page.getByTestId('step').click();
  await expect(page.locator('.dock .empty')).toHaveCount(0);
  const time = await lab.ask((app) => app.time);
  await frames(page);
  expect(await lab.ask((app) => app.time)).toBe(time);
});

test('the history: a click on a bar goes to its moment and says when the call took effect @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'history');
  await expect(page.getByTestId('verdict')).toContainText('Linearizable');
  const plot = page.getByTestId('plot');
  await plot.focus();
  await plot.press('ArrowLeft');
  const says = page.getByTestId('plot-says');
  await expect(says).toContainText('C1, call 2: put y 3, in progress');
  await plot.press('ArrowLeft');
  await expect(says).toContainText(/C1, call 1: put x 1 → OK 400 ms to \d+ ms Takes effect at \d+ ms/);
  await plot.press('Enter');
  await expect(page.getByTestId('clock')).toHaveText('400 ms');
  await plot.press('Shift+Enter');
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(440);
  // The same with the mouse.
  await page.getByTestId('zoom-all').click();
  await frames(page, DRAWN);
  const box = (await plot.boundingBox())!;
  const x = await page.evaluate(() => {
    const app = document.querySelector('kvraft-app')?.shadowRoot;
    const { span } = app?.querySelector('kvraft-history') as unknown as Held;
    return (405 - span.from) / (span.to - span.from);
  });
  const pitch = Math.min(96, (box.height - 56) / 2);
  const top = 30 + (box.height - 56 - 2 * pitch) / 2 + pitch / 2;
  await page.mouse.click(box.x + 40 + x * (box.width - 50), box.y + top);
  await expect(page.getByTestId('clock')).toHaveText('400 ms');
  await expect(page.locator('kvraft-inspector .title')).toContainText('C1');
});

test('heartbeats can be hidden, so that messages with content stand out @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  await page.getByTestId('zoom-all').click();
  const lines = async (): Promise<number> => {
    await page.getByTestId('export-button').click();
    const download = page.waitForEvent('download');
    await page.getByTestId('export-svg').click();
    const svg = readFileSync(await (await download).path(), 'utf8');
    // Messages without content are drawn faintly.
    return svg.split('0.62').length - 1;
  };
  const button = page.getByTestId('heartbeats');
  await expect(button).toHaveAttribute('aria-pressed', 'true');
  const all = await lines();
  await button.click();
  await expect(button).toHaveAttribute('aria-pressed', 'false');
  expect(await lines()).toBeLessThan(all * 0.7);
  await button.click();
  expect(await lines()).toBe(all);
});

test('the history shows faults of the cluster while calls waited @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'history');
  await page.getByTestId('zoom-all').click();
  await page.getByTestId('export-button').click();
  const download = page.waitForEvent('download');
  await page.getByTestId('export-svg').click();
  const svg = readFileSync(await (await download).path(), 'utf8');
  // S4 leads, crashes, S5 leads, crashes; the network is cut and healed.
  expect([...svg.matchAll(/>(S\d)<\/text>/g)].map(([, name]) => name)).toEqual(['S4', 'S4', 'S5', 'S5']);
  expect(svg).toContain('stroke-dasharray="9 3"');
  expect(svg).toContain('stroke-dasharray="2 4"');
  await page.getByTestId('legend-button').click();
  await expect(page.getByTestId('legend')).toContainText('a server crashes, restarts; a cut');
});

test('the history names the calls that contradict each other @details', async ({ lab, page }) => {
  await lab.open('?scenario=stale-read&view=page&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(12_000);
  });
  await openPlot(lab, 'history');
  await expect(page.getByTestId('verdict')).toHaveText(/Not linearizable: 3 calls on x contradict each other/);
  const plot = page.getByTestId('plot');
  await plot.focus();
  await plot.press('End');
  await expect(page.getByTestId('plot-says')).toContainText('cannot be ordered');
  await expect(page.getByTestId('plot-says')).toContainText('If the reply had been new');
  await page.getByTestId('legend-button').click();
  await expect(page.getByTestId('legend')).toContainText('cannot be ordered');
});

interface Shown {
  readonly without: ReadonlySet<number>;
  readonly svg: () => string;
}

const picture = (page: Page): Promise<string> =>
  page.locator('kvraft-spacetime').evaluate((plot) => (plot as HTMLElement & Shown).svg());

/** The lanes named in a picture. */
const named = (svg: string): readonly string[] =>
  [...svg.matchAll(/>([SC]\d+)<\/text>/g)].flatMap(([, name]) => name ?? []);

test('lanes can be hidden and shown with their messages, in the exported picture too @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  await page.getByTestId('zoom-all').click();
  const all = await picture(page);
  expect(named(all)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5', 'C1', 'C2']);
  await page.getByTestId('lanes-button').click();
  await page.getByTestId('lanes-servers').click();
  await expect(page.getByTestId('lanes-button')).toHaveAccessibleName('Lanes: 5 of 7');
  await page.locator('[data-lane=S3]').uncheck();
  await expect(page.getByTestId('plot-says')).toHaveText('Lanes shown: S1, S2, S4, S5');
  const some = await picture(page);
  expect(named(some)).toEqual(['S1', 'S2', 'S4', 'S5']);
  expect(some.length).toBeLessThan(all.length);
  for (const lane of ['S1', 'S2', 'S4']) await page.locator(`[data-lane=${lane}]`).uncheck();
  await expect(page.locator('[data-lane=S5]')).toBeDisabled();
  await page.getByTestId('lanes-all').click();
  await expect(page.getByTestId('lanes-button')).toHaveText('Lanes');
  await page.keyboard.press('Escape');
  expect(await picture(page)).toBe(all);
});

test("a click on a lane's name opens the list of lanes; H hides the current lane @details", async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  const box = (await page.getByTestId('plot').boundingBox())!;
  await page.mouse.click(box.x + 18, box.y + box.height / 2);
  await expect(page.getByTestId('lanes')).toBeVisible();
  await page.mouse.click(box.x + 18, box.y + box.height / 2);
  await page.getByTestId('plot').focus();
  await page.keyboard.press('End');
  const says = page.getByTestId('plot-says');
  await expect(says).toContainText('S1');
  await page.keyboard.press('h');
  await expect(says).toHaveText('Lanes shown: S2, S3, S4, S5, C1, C2');
  // The first lane is a different one now.
  await page.keyboard.press('End');
  await expect(says).toContainText('S2');
  await page.keyboard.press('Shift+H');
  await expect(page.getByTestId('lanes-button')).toHaveText('Lanes');
});

test('search hits are marked in the diagram @details', async ({ lab, page }) => {
  await eventful(lab);
  await openPlot(lab, 'space-time');
  await page.getByTestId('zoom-all').click();
  const disc = /a12 12 0 1 0 24 0/g;
  expect((await picture(page)).match(disc)).toBeNull();
  await page.keyboard.press('s');
  await page.getByTestId('search-input').fill('kind:crashed');
  await expect(page.getByTestId('search-count')).toHaveText('1 found');
  // One in the diagram, one in its legend.
  await expect.poll(async () => (await picture(page)).match(disc)?.length).toBe(2);
  expect(await picture(page)).toContain('found by the search');
  await page.keyboard.press('Escape');
  await expect.poll(async () => (await picture(page)).match(disc)).toBeNull();
});

for (const [name, theme, lang, width, height] of [
  ['desktop', 'light', 'en', 1440, 900],
  ['phone', 'dark', 'zh-CN', 390, 844],
] as const) {
  test(`lanes and hits, ${name} ${theme} ${lang}: axe finds nothing @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await eventful(lab, `?seed=42&lang=${lang}&theme=${theme}`);
    await lab.show('space-time');
    await expect(page.locator('.dock .cursor span')).toHaveText(/ ms$/);
    await page.keyboard.press('s');
    await page.getByTestId('search-input').fill('kind:became-leader');
    await expect(page.getByTestId('hits')).toBeVisible();
    await page.keyboard.press('Enter');
    await lab.show('space-time');
    await page.getByTestId('lanes-button').click();
    await page.locator('[data-lane=C1]').uncheck();
    expect(await problems(page)).toEqual([]);
    await screenshot(page, `lanes-${name}-${theme}-${lang}`);
  });
}

test('the diagram follows a jump into the far past of a long run @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en&at=400');
  await lab.ask((app) => {
    app.run('all work 20 50');
    app.seek(1_200_000);
  });
  await openPlot(lab, 'space-time');
  const shows = (tick: number): Promise<boolean> =>
    page.locator('kvraft-spacetime').evaluate((plot, now) => {
      const { store, span } = plot as HTMLElement & Held;
      const isInSight = (at: number): boolean => span.from <= at && at <= span.to;
      return isInSight(now) && store.tick.subarray(0, store.count).some(isInSight);
    }, tick);
  await expect.poll(() => shows(1_200_000)).toBe(true);
  await lab.ask((app) => app.seek(120_000));
  await expect.poll(() => shows(120_000)).toBe(true);
});
