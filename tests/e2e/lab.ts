/** What every browser test needs: an open page, a leader, typed commands, and a check that nothing went wrong. */
import { expect } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

import type { KvraftApp } from '../../www/src/page/app.ts';
import type { TopicId } from '../../www/src/dialogs/topics.ts';
import type { KvraftRing } from '../../www/src/cluster/ring.ts';
import type { PagePanel } from '../../www/src/screen/panels.ts';
import { ORDINARY_LINES } from '../../www/test/ordinary-data.ts';
import { test as base } from './uncaught.ts';

/** The page, as a person uses it. */
export interface LabPage {
  readonly page: Page;
  /** Opens the page. The default seed makes every run the same. */
  open(query?: string): Promise<void>;
  /** Shows a panel by its switch or its tab, unless it is shown. */
  show(panel: PagePanel): Promise<void>;
  /** Presses the tab of a panel, or its switch in the menu View. */
  toggle(panel: PagePanel): Promise<void>;
  /** Opens a dialog by its button in the header, or in the menu More. */
  dialog(id: string): Promise<void>;
  /** Opens Learn unless it is open, and unfolds a topic or the fields for one's own scenario. */
  topic(id: TopicId | 'own'): Promise<Locator>;
  /** Opens a menu of the header, unless it is open. */
  menu(name: 'view' | 'more'): Promise<Locator>;
  /** Switches an item of the menu View on, and closes the menu. */
  option(label: string): Promise<void>;
  /** Types a line into the console and sends it. */
  type(line: string): Promise<void>;
  /** Waits for a leader and returns its id. */
  leader(): Promise<number>;
  server(id: number): Locator;
  readonly replies: Locator;
  readonly errors: Locator;
  /** Evaluates a function on the page's element. */
  ask<T>(question: (app: KvraftApp) => T | Promise<T>): Promise<T>;
  /**
   * Evaluates a function on the cluster's element. While time runs, moving things are on a canvas and have no elements.
   */
  ring<T>(question: (ring: KvraftRing) => T | Promise<T>): Promise<T>;
  /** Evaluates a function on the canvas, at screen size; the canvas may belong to a worker. */
  painted<T, A = undefined>(question: (pen: OffscreenCanvasRenderingContext2D, argument: A) => T, argument?: A): Promise<T>;
  /** The position of a message in the window. */
  messageAt(id: number): Promise<{ readonly x: number; readonly y: number }>;
}

export const LEADER = '[data-server][data-role="leader"][data-status="up"]';

export const SIZES = [
  ['desktop', { width: 1440, height: 900 }],
  ['phone', { width: 390, height: 844 }],
] as const;

export const test = base.extend<{ lab: LabPage; troubles: string[]; allPanels: boolean }>({
  /** Whether the reader has switched all panels on. */
  allPanels: [false, { option: true }],

  context: async ({ context, allPanels }, use) => {
    // Blank pages and sandboxed frames have no storage.
    if (allPanels) await context.addInitScript("try { localStorage['kvraft-lab.view'] ??= 'panels'; } catch {}");
    await use(context);
  },

  /** What the developer tools would show in red, apart from uncaught errors: those fail every test. */
  troubles: async ({ page }, use) => {
    const troubles: string[] = [];
    page.on('console', (message) => {
      if (message.type() === 'error') troubles.push(`console: ${message.text()}`);
    });
    page.on('requestfailed', (request) => troubles.push(`failed: ${request.url()}`));
    page.on('response', (response) => {
      if (400 <= response.status()) troubles.push(`${response.status()}: ${response.url()}`);
    });
    await use(troubles);
  },

  lab: async ({ page, troubles }, use) => {
    const lab: LabPage = {
      page,
      async open(query = '?seed=42&lang=en&speed=1/4') {
        await page.goto(`./${query}`);
        await page.locator('kvraft-app').evaluate((app) => (app as KvraftApp).ready);
        await expect(page.locator('#first-picture')).toHaveCount(0);
        // The introduction shows all controls after the first click.
        await page.locator('kvraft-app').evaluate((app: HTMLElement) => app.hasAttribute('first-look') && app.click());
        await page.evaluate(() => document.fonts.ready.then(() => {}));
      },
      async show(panel) {
        const button = page.locator(`[data-panel=${panel}]`);
        const pane = page.locator(`.pane#${panel}`);
        await expect(button.or(pane).first()).toBeAttached();
        if (!(await pane.isVisible())) await lab.toggle(panel);
      },
      async toggle(panel) {
        const button = page.locator(`[data-panel=${panel}]`);
        if (await button.isVisible()) return button.click();
        await (await lab.menu('view')).locator(button).click();
        await page.getByTestId('view').click();
      },
      async dialog(id) {
        const button = page.locator(`header [popovertarget=${id}]:visible`);
        if ((await button.count()) === 0) await lab.menu('more');
        await button.click();
      },
      async topic(id) {
        if ((await page.locator('#learn:popover-open').count()) === 0) {
          await page.locator('header [popovertarget=learn]').click();
        }
        const all = page.locator('#learn details.all');
        if ((await all.getAttribute('open')) === null) await page.getByTestId('learn-all').click();
        const topic = page.locator(`[data-topic=${id}]`);
        if ((await topic.getAttribute('open')) === null) await topic.locator('summary').first().click();
        return topic;
      },
      async menu(name) {
        const menu = page.locator(`#${name}-menu`);
        if (!(await menu.isVisible())) await page.getByTestId(name).click();
        return menu;
      },
      async option(label) {
        await (await lab.menu('view')).getByLabel(label).check();
        await page.getByTestId('view').click();
      },
      async type(line) {
        await lab.show('console');
        const input = page.getByTestId('console-input');
        await input.fill(line);
        await input.press('Enter');
      },
      async leader() {
        const leader = page.locator(LEADER).first();
        await expect(leader).toBeVisible({ timeout: 15_000 });
        return Number(await leader.getAttribute('data-server'));
      },
      server: (id) => page.locator(`[data-server="${id}"]`),
      replies: page.getByTestId('console-reply'),
      errors: page.getByTestId('console-error'),
      ask: (question) =>
        page.evaluate(`(${question.toString()})(document.querySelector('kvraft-app'))`),
      ring: (question) =>
        page.evaluate(
          `(${question.toString()})(document.querySelector('kvraft-app').shadowRoot.querySelector('kvraft-ring'))`,
        ),
      painted: (question, argument) =>
        page.evaluate(`(() => {
          const ring = document.querySelector('kvraft-app').shadowRoot.querySelector('kvraft-ring');
          const { width, height } = ring.getBoundingClientRect();
          const pen = new OffscreenCanvas(width, height).getContext('2d');
          pen.drawImage(ring.renderRoot.querySelector('canvas'), 0, 0, width, height);
          return (${question.toString()})(pen, ${JSON.stringify(argument)});
        })()`),
      messageAt: (id) =>
        page.locator('kvraft-ring').evaluate((element, wanted) => {
          const place = (element as KvraftRing).placeOf(wanted);
          const box = element.getBoundingClientRect();
          if (place === undefined) throw new Error(`m${wanted} is not on its way`);
          return { x: box.x + place.x, y: box.y + place.y };
        }, id),
    };
    await use(lab);
    expect(troubles).toEqual([]);
  },
});

/** Opens the page and skips to its first leader, which takes four seconds at the default speed. Time runs on. */
export async function elected(lab: LabPage, query: string): Promise<void> {
  await lab.open(query);
  await lab.ask(async (app) => {
    while (!app.view.servers.some(({ role }) => role === 'leader')) {
      app.seek(app.time + 20);
      await new Promise(requestAnimationFrame);
    }
  });
  await lab.leader();
}

/** A put is applied (seed 42), S4 leads, and time is paused. */
export async function still(lab: LabPage): Promise<void> {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(400);
    app.run('put x 1');
    app.seek(800);
  });
}

/** The same, then a crash and another leader, up to 1.5 s. */
export async function eventful(lab: LabPage): Promise<void> {
  await still(lab);
  await lab.ask((app) => {
    app.run('crash leader');
    app.seek(1500);
  });
}

/** The ordinary data is applied (seed 12), S1 leads, and time is paused. */
export async function withData(lab: LabPage, lines = ORDINARY_LINES, query = 'lang=en'): Promise<void> {
  await lab.open(`?seed=12&at=600&${query}`);
  await lab.page.locator('kvraft-app').evaluate((app: KvraftApp, all) => {
    for (const line of all) {
      app.run(line);
      app.seek(app.time + 150);
    }
  }, lines);
}

/** Runs in the page: moves a time line to an exact tick, which a pointer cannot hit. */
export function seek(line: Element, tick: number): void {
  for (const name of ['lab-pause', 'lab-seek']) line.dispatchEvent(new CustomEvent(name, { detail: { tick }, bubbles: true }));
}

type Rectangle = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

export function overlap(a: Rectangle, b: Rectangle): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export { expect };
export type { Locator, Page };
