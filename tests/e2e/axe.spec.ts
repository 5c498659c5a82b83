import type { Page } from '@playwright/test';

import { SWITCHES } from '../../www/src/screen/panels.ts';
import { problems } from './axe.ts';
import { expect, test, type LabPage } from './lab.ts';

interface View {
  readonly name: string;
  /** URL parameters besides language and theme. */
  readonly query?: string;
  readonly show: (lab: LabPage, page: Page) => Promise<void>;
  /** Whether it starts from the view before it, on the same page. */
  readonly follows?: true;
}

/** A moment with messages in flight, two entries and a waiting client. */
async function busy(lab: LabPage): Promise<void> {
  await lab.ask((app) => {
    app.pause();
    app.seek(400);
    app.run('put x 1');
    app.seek(500);
    app.run('c2 append x 2');
    app.seek(509);
  });
  await expect(lab.page.locator('.message').first()).toBeAttached();
}

async function closeSheet(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await expect(page.locator(':popover-open')).toHaveCount(0);
}

const sheet =
  (name: string, then: (page: Page) => Promise<void> = () => Promise.resolve()) =>
  async (lab: LabPage, page: Page): Promise<void> => {
    await closeSheet(page);
    await lab.dialog(name);
    await expect(page.locator(`:popover-open h2`).first()).toBeVisible();
    await then(page);
  };

/** The views that `looks.spec.ts` does not show. It runs axe on its own. */
const VIEWS: readonly View[] = [
  { name: 'all panels', show: async (lab, page) => {
    await busy(lab);
    for (const panel of SWITCHES) await lab.show(panel);
    await expect(page.getByTestId('plot')).toHaveCount(2);
  } },
  { name: 'flows', query: 'speed=10', show: async (lab) => {
    await lab.leader();
    await lab.ask((app) => app.run('all work 0 5'));
    await expect.poll(() => lab.ring((ring) => ring.flows?.length ?? 0)).toBeGreaterThan(0);
    await lab.ask((app) => app.pause());
  } },
  { name: 'a wall, cuts, a crash, a pause, badges', show: async (lab, page) => {
    await busy(lab);
    await lab.ask((app) => {
      for (const line of ['partition 1 2 | 3 4 5', 'cut 3 4', 'cut 1 c2', 'crash 5', 'pause 1', 'clock 3 50', 'lie 4 on']) app.run(line);
    });
    await expect(page.locator('[data-wall]')).toHaveCount(1);
  } },
  { name: 'the menu of a server', show: async (lab, page) => {
    await busy(lab);
    await lab.server(2).click();
    await expect(page.getByTestId('server-menu')).toBeVisible();
  } },
  { name: 'its cuts', follows: true, show: async (_, page) => {
    await page.getByTestId('server-menu').getByRole('menuitem').filter({ hasText: '…' }).click();
  } },
  { name: 'the menu of a link', show: async (lab, page) => {
    await busy(lab);
    await page.locator('[data-server][tabindex="0"]').focus();
    await page.keyboard.press('l');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('link-menu')).toBeVisible();
  } },
  { name: 'the menu of a client, and its page', show: async (lab, page) => {
    await busy(lab);
    await page.locator('[data-client="2"]').click();
    await expect(page.getByTestId('client-menu')).toBeVisible();
  } },
  { name: 'the page of a client', follows: true, show: async (_, page) => {
    await page.keyboard.press('Escape');
  } },
  { name: 'the page of a message, and its menu', follows: true, show: async (_, page) => {
    await page.locator('h1').click();
    await page.keyboard.press('m');
    await expect(page.locator('.message.selected')).toHaveCount(1);
  } },
  { name: 'the page of an entry', follows: true, show: async (_, page) => {
    await page.locator('kvraft-logs [data-log="1"] [data-index="2"]').click();
  } },
  { name: 'expert, and why', show: async (lab, page) => {
    await busy(lab);
    await page.getByTestId('view').click();
    await page.getByRole('checkbox', { name: /Expert|专家/ }).check();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /Why|为什么/ }).click();
    await expect(page.getByTestId('why')).toBeVisible();
  } },
  { name: 'the space-time diagram', show: async (lab, page) => {
    await busy(lab);
    await lab.show('space-time');
    await page.getByTestId('plot').focus();
    await page.keyboard.press('ArrowLeft');
    await page.getByTestId('legend-button').click();
  } },
  { name: 'the history', follows: true, show: async (lab, page) => {
    await lab.toggle('space-time');
    await expect(page.getByTestId('plot')).toHaveCount(0);
    await lab.show('history');
    await page.getByTestId('plot').focus();
    await page.keyboard.press('ArrowLeft');
    await page.getByTestId('export-button').click();
  } },
  { name: 'a history that contradicts itself, and the judge', query: 'scenario=stale-read&view=page', show: async (lab, page) => {
    await lab.ask((app) => {
      app.pause();
      app.seek(12_000);
    });
    await lab.show('history');
    await expect(page.getByTestId('plot')).toBeVisible();
    await page.locator('[data-judge][data-broken=true] button').first().click();
  } },
  { name: 'the past, a mistake, and a story', query: 'scenario=leader-crash&view=page', show: async (lab, page) => {
    await lab.ask((app) => {
      app.pause();
      app.seek(2000);
      app.seek(900);
      void app.openScenario('{"format":1,"serverz":3}', 'mine.json');
    });
    await expect(page.getByTestId('past')).toBeVisible();
    await expect(page.getByTestId('notice')).toBeVisible();
  } },
  { name: 'futures', show: async (lab, page) => {
    await busy(lab);
    await lab.ask((app) => {
      app.seek(450);
      app.run('crash 1');
    });
    await page.getByTestId('futures-button').click();
    await expect(page.getByTestId('difference')).toBeVisible();
  } },
  { name: 'the museum, something broken', query: 'bugs=vote-twice', show: async (lab, page) => {
    await busy(lab);
    await sheet('learn')(lab, page);
    await expect(page.locator('[data-bug]').first()).toBeVisible();
  } },
  { name: 'help', show: async (lab, page) => {
    await busy(lab);
    await page.getByRole('banner').getByRole('button', { name: /Help|帮助/ }).click();
    await expect(page.getByTestId('help')).toBeVisible();
  } },
  { name: 'contents', follows: true, show: sheet('learn', async (page) => expect(page.getByTestId('begin')).toBeVisible()) },
  { name: 'share', follows: true, show: sheet('share') },
  { name: 'settings', follows: true, show: sheet('settings') },
  { name: 'explore', follows: true, show: sheet('explorer') },
  { name: 'everything you can do', follows: true, show: async (_, page) => {
    await closeSheet(page);
    await page.getByTestId('palette-button').click();
    await page.keyboard.type('cut');
    await expect(page.getByTestId('palette').getByRole('option').first()).toBeVisible();
  } },
  { name: 'thirty-one servers in rows', show: async (lab, page) => {
    await lab.ask(async (app) => {
      const title = { en: 'Thirty-one', 'zh-CN': '三十一台' };
      const options = { format: 1, id: 'many', title, servers: 31, clients: 2, until: 5000 };
      await app.openScenario(JSON.stringify({ ...options, steps: [] }));
      app.pause();
      app.seek(600);
      app.run('partition 1 2 3');
      app.run('crash 7');
    });
    await expect(page.locator('[data-server]')).toHaveCount(31);
  } },
  { name: 'nine servers and twenty clients', query: 'servers=9&clients=20', show: async (lab) => busy(lab) },
  { name: 'a console with an error, a hint and a list of completions', show: async (lab, page) => {
    await busy(lab);
    await lab.type('crsh 1');
    await lab.type('help');
    await page.getByTestId('console-input').pressSequentially('cr');
  } },
];

const VISITS: [View, ...View[]][] = [];
for (const view of VIEWS) {
  if (view.follows) VISITS.at(-1)!.push(view);
  else VISITS.push([view]);
}

for (const [theme, lang] of [['light', 'en'], ['dark', 'zh-CN']] as const) {
  for (const views of VISITS) {
    const [{ query }] = views;
    test(`axe finds nothing, ${theme}: ${views.map(({ name }) => name).join('; ')} @looks`, async ({ lab, page }) => {
      test.slow(1 < views.length);
      await lab.open(`?${query ?? ''}${query?.startsWith('scenario') === true ? '' : '&seed=42'}&theme=${theme}&lang=${lang}`);
      for (const { name, show } of views) {
        await test.step(name, async () => {
          await show(lab, page);
          expect.soft(await problems(page)).toEqual([]);
        });
      }
    });
  }
}
