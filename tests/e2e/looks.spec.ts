import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import type { Page } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import { ORDINARY_LINES, WINDOWS } from '../../www/test/ordinary-data.ts';
import { problems } from './axe.ts';
import { cutOff } from './cut-off.ts';
import { LEADER, expect, test, type LabPage } from './lab.ts';
import { pixelsOf } from './png.ts';

/**
 * The look of the page as numbers that any machine can compare: positions of the parts, and the colours painted there.
 * Screenshots would be large and would fail with other fonts, so no part is measured whose size depends on its text.
 * `UPDATE_LOOKS=1` rewrites the numbers; check the screenshots, too.
 */
interface Part {
  readonly selector: string;
  /**
   * Where the colour is sampled: fractions of width and height, and an offset in pixels. `mean` is the average of the
   * whole box. A hairline has no colour, because it depends on how its pixels fall.
   */
  readonly at: readonly [number, number, number?, number?] | 'mean' | 'none';
  /** If many elements match, only this many are measured. */
  readonly most?: number;
}

const PARTS: readonly Part[] = [
  { selector: 'header', at: [0, 1, 2, -1] },
  { selector: '.scene', at: [0, 0.5, -2, 0] },
  { selector: '.pane', at: [0, 1, -2, -2] },
  { selector: '.time', at: [0, 1, 2, -2] },
  { selector: 'kvraft-ring', at: [0, 0, 3, 3] },
  { selector: '.server .body', at: [0.2, 0.25] },
  { selector: '.server .track', at: [0.5, 1] },
  { selector: '.server .star', at: [0.5, 0.5] },
  { selector: '.client-body', at: [0, 0.5, 6, 0] },
  { selector: '.link', at: 'none', most: 4 },
  { selector: '.wall', at: [0.5, 0.5] },
  { selector: '.down-mark circle', at: [0.5, 0.5, 0, -6] },
  { selector: '.message :is(.solid, .open)', at: [0.4, 0, 0, 3], most: 8 },
  { selector: 'kvraft-logs .box', at: [0, 0.5, 3, 0] },
  { selector: 'kvraft-logs .legend .committed', at: [0.5, 0.5] },
  { selector: 'kvraft-scrubber svg', at: [0.1, 0.5] },
  { selector: '[data-testid=play]', at: [0, 0.5, 4, 0] },
  { selector: 'kvraft-store-form', at: [0.3, 0, 0, 4] },
  { selector: ':is(#space-time, #history) canvas', at: 'mean' },
];

/** The numbers of a part: left, top, width, height, and the colour there. */
type Figure = readonly [number, number, number, number, string];
type Look = Readonly<Record<string, Figure>>;

/** Tolerance in pixels: other fonts move text by up to 3 px; a shift of 8 px must still be noticed. */
const PIXELS = 3;
/** Tolerance per colour channel, of 255: anti-aliasing and blending differ by this much. */
const SHADE = 10;

async function lookOf(page: Page): Promise<Look> {
  const boxes: { readonly name: string; readonly box: readonly number[]; readonly at: Part['at'] }[] = [];
  for (const { selector, at, most = 9 } of PARTS) {
    const all = await page.locator(selector).evaluateAll((elements) =>
      elements.map((each) => {
        const { x, y, width, height } = each.getBoundingClientRect();
        return [x, y, width, height];
      }),
    );
    const seen = all.filter(([, , width = 0, height = 0]) => 0 < width + height).slice(0, most);
    seen.forEach((box, i) => boxes.push({ name: `${selector} ${i + 1}`, box, at }));
  }
  const picture = pixelsOf(await page.screenshot({ animations: 'disabled' }));
  return Object.fromEntries(
    boxes.map(({ name, box, at }) => {
      const rounded = box.map(Math.round);
      return [name, [...rounded, colourAt(picture, rounded, at)] as unknown as Figure];
    }),
  );
}

function colourAt(
  { width: w, height: h, channels, pixels }: ReturnType<typeof pixelsOf>,
  [x = 0, y = 0, width = 0, height = 0]: readonly number[],
  at: Part['at'],
): string {
  if (at === 'none') return 'none';
  const [shareX, shareY, dx = 0, dy = 0] = at === 'mean' ? [0, 0] : at;
  const [left, top] = [Math.round(x + shareX * width + dx), Math.round(y + shareY * height + dy)];
  const [columns, rows] = at === 'mean' ? [width, height] : [1, 1];
  const sums = [0, 0, 0];
  let count = 0;
  for (let row = Math.max(0, top); row < Math.min(h, top + rows); row++) {
    for (let column = Math.max(0, left); column < Math.min(w, left + columns); column++) {
      for (const i of [0, 1, 2]) sums[i] = (sums[i] ?? 0) + (pixels[(row * w + column) * channels + i] ?? 0);
      count += 1;
    }
  }
  const hex = sums.map((sum) => Math.round(sum / count).toString(16).padStart(2, '0'));
  return count === 0 ? 'outside' : `#${hex.join('')}`;
}

/** The differences beyond tolerance, in words. Parts smaller than `least` px are ignored. */
function differences(look: Look, golden: Look, least = 0): readonly string[] {
  const names = [...new Set([...Object.keys(golden), ...Object.keys(look)])];
  return names.flatMap((name) => {
    const [is, was] = [look[name], golden[name]];
    if (is === undefined) return [`${name} is gone`];
    if (was === undefined) return [`${name} is new`];
    const moved = [0, 1, 2, 3].some((i) => PIXELS < Math.abs(Number(is[i]) - Number(was[i])));
    const shaded = least <= Math.min(Number(is[2]), Number(is[3])) && SHADE < shadeBetween(is[4], was[4]);
    if (!moved && !shaded) return [];
    return [`${name} is ${is.join(' ')}, was ${was.join(' ')}`];
  });
}

function shadeBetween(one: string, other: string): number {
  if (one === other) return 0;
  const channels = (colour: string): readonly number[] =>
    [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
  const [a, b] = [channels(one), channels(other)];
  const most = Math.max(...a.map((each, i) => Math.abs(each - (b[i] ?? 0))));
  return Number.isNaN(most) ? 255 : most;
}

function fileOf(name: string): string {
  return fileURLToPath(new URL(`looks/${name}.json`, import.meta.url));
}

function readGolden(name: string): Look {
  return JSON.parse(readFileSync(fileOf(name), 'utf8')) as Look;
}

function writeGolden(name: string, look: Look): void {
  mkdirSync(fileURLToPath(new URL('looks', import.meta.url)), { recursive: true });
  const rows = Object.entries(look).map(([key, figure]) => `  ${JSON.stringify(key)}: ${JSON.stringify(figure)}`);
  writeFileSync(fileOf(name), `{\n${rows.join(',\n')}\n}\n`);
}

interface View {
  readonly name: string;
  readonly size: keyof typeof WINDOWS;
  readonly theme: 'light' | 'dark';
  readonly lang: 'en' | 'zh-CN';
  readonly show: (lab: LabPage, page: Page) => Promise<void>;
}

/** Ordinary data in the logs, messages in flight. */
async function busy(lab: LabPage): Promise<void> {
  await lab.page.locator('kvraft-app').evaluate((app: KvraftApp, lines) => {
    app.pause();
    app.seek(300);
    for (const line of lines) app.run(line);
    app.seek(1420);
    app.run('append users ,olivia');
    app.seek(1434);
  }, ORDINARY_LINES);
  await expect(lab.page.locator(LEADER)).toHaveCount(1);
}

async function parted(lab: LabPage): Promise<void> {
  await busy(lab);
  await lab.ask((app) => {
    app.run('partition 1 2 | 3 4 5');
    app.run('crash 5');
    app.seek(1700);
  });
}

const stage = (name: 'space-time' | 'history') => async (lab: LabPage, page: Page): Promise<void> => {
  await busy(lab);
  await lab.show(name);
  await expect(page.locator(`#${name} .cursor`)).toBeVisible();
};

const VIEWS: readonly View[] = [
  ...(['laptop', 'phone'] as const).flatMap((size) =>
    (['light', 'dark'] as const).flatMap((theme) =>
      (['en', 'zh-CN'] as const).map((lang) => ({ name: 'busy', size, theme, lang, show: busy })),
    ),
  ),
  { name: 'parted', size: 'desktop', theme: 'light', lang: 'en', show: parted },
  { name: 'parted', size: 'phone', theme: 'dark', lang: 'zh-CN', show: parted },
  { name: 'space-time', size: 'desktop', theme: 'dark', lang: 'en', show: stage('space-time') },
  { name: 'history', size: 'phone', theme: 'light', lang: 'zh-CN', show: stage('history') },
];

async function show(lab: LabPage, page: Page, view: View): Promise<void> {
  await page.setViewportSize(WINDOWS[view.size]);
  await lab.open(`?seed=42&theme=${view.theme}&lang=${view.lang}`);
  await view.show(lab, page);
  await page.mouse.move(1, 1);
  // After two frames everything requested is painted.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

const nameOf = ({ name, size, theme, lang }: View): string => `${name}-${size}-${theme}-${lang}`;

for (const view of VIEWS) {
  test(`the look is unchanged, and axe finds nothing: ${nameOf(view)} @looks`, async ({ lab, page }) => {
    await show(lab, page, view);
    const look = await lookOf(page);
    if (process.env['UPDATE_LOOKS'] === '1' || !existsSync(fileOf(nameOf(view)))) {
      expect(process.env['UPDATE_LOOKS'], `there is no tests/e2e/looks/${nameOf(view)}.json`).toBe('1');
      writeGolden(nameOf(view), look);
    }
    expect(differences(look, readGolden(nameOf(view)))).toEqual([]);
    // With fewer parts the test would notice little.
    expect(Object.keys(look).length).toBeGreaterThan(view.size === 'phone' ? 10 : 35);
    expect(await cutOff(page)).toEqual([]);
    expect(await problems(page)).toEqual([]);
  });
}

/** Adds a CSS rule to one shadow root, as somebody might do by mistake. */
function rule(page: Page, host: string, css: string): Promise<void> {
  return page.locator(host).first().evaluate((element, text) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(text);
    const root = element.shadowRoot!;
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }, css);
}

const FIRST = VIEWS[0]!;
/** Icons are smaller than this, in pixels. */
const SIGN = 20;

for (const [what, host, css, culprit] of [
  ['a panel 8 px further right', 'kvraft-app', '.aside { transform: translateX(8px) }', '.pane 1'],
  ['a row 8 px lower', 'kvraft-app', '.work { margin-top: 8px }', '.scene 1 is'],
  ['a term without its hue', 'kvraft-app', ':host { --term-0: #767676 !important }', '.server .body'],
  ['followers filled', 'kvraft-ring', '.body { fill: var(--hue) }', '.server .body 1'],
  ['a surface a shade too dark', 'kvraft-app', ':host { --surface: #eeeeee !important }', '.server .body 1'],
  ['clients gone', 'kvraft-ring', '.client { display: none }', '.client-body 1 is gone'],
  ['messages hollow', 'kvraft-ring', '.message .solid { fill: none; stroke: none }', '.message'],
] as const) {
  test(`this change would be noticed: ${what} @looks`, async ({ lab, page }) => {
    await show(lab, page, FIRST);
    await rule(page, host, css);
    const found = differences(await lookOf(page), readGolden(nameOf(FIRST)));
    expect(found.join('\n')).toContain(culprit);
  });
}

/** The time line is as wide as the words beside it allow, and so are its marks. Its place, height and colour still count. */
function withoutLineWidth(all: Look): Look {
  const name = 'kvraft-scrubber svg 1';
  const look = Object.fromEntries(Object.entries(all).filter(([it]) => it === name || !it.startsWith('kvraft-scrubber')));
  const line = look[name];
  return line === undefined ? look : { ...look, [name]: [line[0], line[1], SIGN, line[3], line[4]] };
}

for (const view of [FIRST, VIEWS.find(({ size, lang }) => size === 'phone' && lang === 'en')!]) {
  test(`other fonts change nothing: ${nameOf(view)} @looks`, async ({ lab, page }) => {
    await show(lab, page, view);
    for (const font of ['serif', "'DejaVu Serif'", 'Arial, Liberation Sans']) {
      await rule(page, 'kvraft-app', `:host { --font: ${font} !important }`);
      // A font may move an icon by a pixel, and the colour of an icon is that of a single pixel.
      const [look, golden] = [withoutLineWidth(await lookOf(page)), withoutLineWidth(readGolden(nameOf(view)))];
      expect([font, differences(look, golden, SIGN)]).toEqual([font, []]);
    }
  });
}
