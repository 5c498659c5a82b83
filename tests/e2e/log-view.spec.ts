import { DRAWN, frames } from './frames.ts';
import { expect, test, withData, type LabPage, type Locator, type Page } from './lab.ts';

/** A scenario of one hour with seed 42 and 50 clients. Before its end, the page does not compact the logs. */
const AN_HOUR = 'AaQYP3siZm9ybWF0IjoxLCJtZW1iZXJzIjo1LCJjbGllbnRzIjo1MCwic2VlZCI6NDIsInVudGlsIjozNjAwMDAwfQ';

/** A log of more than `entries` entries, quickly made by busy clients. */
async function longLog(lab: LabPage, entries: number): Promise<number> {
  await lab.page.goto('about:blank'); // opening the same address again would not load the page
  await lab.open(`?lang=en#r=${AN_HOUR}&s=${AN_HOUR}&own=0`);
  await lab.leader();
  await lab.ask((app) => {
    app.pause();
    app.run('delay 1 1');
    app.run('all work 0 0');
  });
  const last = (): Promise<number> =>
    lab.ask(async (app) => {
      if (app.playing) app.pause();
      app.seek(app.time + 1000);
      await new Promise(requestAnimationFrame);
      return Math.max(...app.view.servers.map((server) => server.lastIndex));
    });
  await expect.poll(last, { timeout: 150_000, intervals: [0] }).toBeGreaterThan(entries);
  return last();
}

/** An old leader with entries of its own, beside the entries that a majority committed. */
async function diverged(lab: LabPage): Promise<void> {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(400);
    const old = 4;
    app.run('put x 1');
    app.seek(500);
    app.run(`partition ${old} | 1 2 3 5`);
    app.run(`put lost 1 @${old}`);
    app.run('append lost 2');
    app.seek(530);
    app.run('timeout 1');
    app.seek(700);
    app.run('c2 put kept 1');
    app.seek(1500);
  });
  await frames(lab.page, DRAWN);
}

const cell = (page: Page, server: number, index: number): Locator =>
  page.locator(`kvraft-logs [data-log="${server}"] [data-index="${index}"]`);
const indexes = async (page: Page): Promise<number[]> =>
  (await page.locator('kvraft-logs .indexes span').allTextContents()).map(Number);

async function jump(page: Page, index: number): Promise<void> {
  await page.getByTestId('log-jump').fill(String(index));
  await page.getByTestId('log-jump').press('Enter');
  await expect(cell(page, 1, index)).toBeInViewport();
}

test('Figure 7 is whole in every box, with terms as labels and no sign of the legend cut @details', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=figure-7&at=2900&lang=en');
  await lab.ask((app) => app.pause());
  const logs = page.locator('kvraft-logs');
  const terms = async (): Promise<string[]> =>
    logs
      .locator('[data-log]')
      .evaluateAll((rows) =>
        rows.map((row) => [...row.querySelectorAll('.cell')].map((each) => each.textContent).join('')),
      );
  const FIGURE = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
  await expect.poll(terms).toEqual(FIGURE);

  await lab.ask((app) => app.seek(3420));
  await expect(logs.locator('.note')).toHaveText([
    'leader',
    'too short',
    'too short',
    'too long',
    'too long',
    'conflicts',
    'conflicts',
  ]);
  await expect(logs.locator('.outline.conflict')).toHaveCount(4);
  const [outline, first] = [
    await logs.locator('[data-log="7"] .outline').boundingBox(),
    await cell(page, 7, 4).boundingBox(),
  ];
  expect(Math.abs(outline!.x - first!.x)).toBeLessThan(4);

  for (const [width, height] of [
    [1024, 768],
    [390, 844],
    [320, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    await lab.show('logs');
    await frames(page, DRAWN);
    expect((await terms()).slice(1)).toEqual(FIGURE.slice(1));
    const cut = await logs.evaluate((element) => {
      const within = (box: Element, each: Element): boolean => {
        const [outer, inner] = [box.getBoundingClientRect(), each.getBoundingClientRect()];
        return inner.right <= outer.right + 1 && inner.bottom <= outer.bottom + 1;
      };
      const root = element.shadowRoot!;
      const legend = root.querySelector('.legend')!;
      const signs = [...legend.children].filter(
        (each) => each.getBoundingClientRect().top < legend.getBoundingClientRect().bottom - 1,
      );
      return [
        ...[legend, ...root.querySelectorAll('.cell')].filter((each) => !within(element, each)),
        ...signs.filter((each) => !within(legend, each)),
      ].map((each) => each.textContent);
    });
    expect(cut, `${width} px`).toEqual([]);
    await expect(logs.locator('.legend')).toBeVisible();
  }
});

test('the leader’s nextIndex walks back along a log that conflicts @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-7&at=3420&lang=en');
  await lab.ask((app) => app.pause());
  const row = page.locator('kvraft-logs [data-log="7"]');
  const next = async (): Promise<number> => (await row.locator('.next').boundingBox())!.x;
  await expect(row.getByRole('rowheader')).toHaveAccessibleName(/nextIndex 11/);
  expect(Math.abs((await next()) - (await cell(page, 7, 11).boundingBox())!.x)).toBeLessThan(5);
  await lab.ask((app) => app.seek(3700));
  await frames(page, DRAWN);
  // The next six events include the refusals, and change no log.
  const version = await lab.ask((app) => app.view.logsVersion);
  for (let i = 0; i < 6; i++) await lab.ask((app) => app.step());
  await frames(page, DRAWN);
  expect(await lab.ask((app) => app.view.logsVersion)).toBe(version);
  await expect.poll(next).toBeLessThan((await cell(page, 7, 10).boundingBox())!.x);
});

test('cells tell commands apart, and say whole what they cut @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 2000, height: 900 });
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(400);
    for (const line of [
      'put sky rain',
      'append sky bow',
      'get sky',
      'put 名字 <b>很长很长很长很长很长很长的名字</b>',
    ]) {
      app.run(line);
      app.seek(app.time + 100);
    }
    app.run('crash 2');
    app.run('put x 2 @4');
    app.seek(app.time + 14);
  });
  const row = page.locator('kvraft-logs [data-log="4"]');
  await expect(row.locator('.cell')).toHaveText([
    'no-op',
    'sky=rain',
    'sky+=bow',
    'sky?',
    /^名字=<b>很长很长.*…$/,
    'x=2',
  ]);
  await expect(row.locator('.cell.idle')).toHaveText(['no-op', 'sky?']);
  await expect(row.locator('.cell.open')).toHaveText(['x=2']);
  await expect(row.locator('.cell.open')).toHaveCSS('border-style', 'dashed');
  // Committed is a fact about the cluster; the crashed server has only forgotten it.
  await expect(cell(page, 2, 2).locator('.cell')).toHaveCSS('border-style', 'solid');
  await expect(page.locator('kvraft-logs [data-log="2"] .commit')).toHaveCount(0);
  const [mark, long] = [(await row.locator('.commit').boundingBox())!, (await cell(page, 4, 5).boundingBox())!];
  expect(mark.x + mark.width / 2).toBeCloseTo(long.x + long.width / 2, 0);

  await expect(cell(page, 4, 5)).toHaveAccessibleName(
    /^put 名字 <b>很长很长很长很长很长很长的名字<\/b>, entry 5, term 1, committed/,
  );
  await cell(page, 4, 5).hover();
  await expect(page.getByTestId('entry-card')).toContainText('put 名字 <b>很长很长很长很长很长很长的名字</b>');

  // A cut changes no log.
  await lab.ask((app) => app.run('isolate 5'));
  await expect(page.locator('kvraft-logs [data-log="5"] [role=rowheader]')).toHaveAccessibleName(/^S5, isolated/);
});

test('a hundred thousand entries need as few elements as a hundred, and any is reached @details', async ({
  lab,
  page,
}) => {
  test.setTimeout(200_000);
  const nodes = (): Promise<number> =>
    page.locator('kvraft-logs').evaluate((el) => el.shadowRoot!.querySelectorAll('*').length);
  await longLog(lab, 200);
  await jump(page, 100);
  const few = await nodes();
  const last = await longLog(lab, 100_000);
  await expect(cell(page, 1, last)).toBeInViewport();
  expect(await nodes()).toBeLessThan(few * 1.1);
  await jump(page, 31_415);
  await expect(page.getByTestId('entry-card')).toContainText('31415');
  await page.keyboard.press('Escape');
  await page.getByTestId('log-whole').click();
  await expect(cell(page, 1, 1)).toHaveAccessibleName(/^entries 1 to \d{5,}, term 1, committed/);
  expect(await nodes()).toBeLessThan(few * 1.1);
});

test('buttons, dragging, the wheel and bars lead to other indexes, which stay while time runs @details', async ({
  lab,
  page,
}) => {
  const last = await longLog(lab, 200);
  await expect.poll(async () => (await indexes(page)).at(-1)).toBe(last);
  const { length } = await indexes(page);
  const end = async (): Promise<number | undefined> => (await indexes(page)).at(-1);
  await page.getByTestId('log-earlier').click();
  await expect.poll(end).toBe(last - length);
  await expect(page.getByTestId('log-later')).toHaveAccessibleName(`${length} later`);

  const { x, y, width } = (await cell(page, 2, last - 2 * length + 1).boundingBox())!;
  await page.mouse.move(x + 5, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + 5 + 2 * width, y + 5, { steps: 3 });
  await page.mouse.up();
  await expect.poll(end).toBe(last - length - 2);
  await expect(page.locator('kvraft-logs .selected')).toHaveCount(0);
  await page.mouse.wheel(-3.5 * width, 0);
  await expect.poll(end).toBe(last - length - 5);

  // Longer values may widen the columns, so only the first index stays.
  const [first] = await indexes(page);
  await lab.ask((app) => app.seek(app.time + 50));
  await frames(page, DRAWN);
  expect((await indexes(page))[0]).toBe(first);
  // A snapshot names its own end, not that of the view.
  await lab.ask((app) => app.run('compact 5'));
  const applied = await lab.ask((app) => app.view.servers[4]?.lastApplied);
  await expect(page.locator('kvraft-logs .cell.snapshot')).toHaveText(`snapshot up to ${applied}`);
  await page.mouse.move(0, 0);
  await page.getByTestId('log-follow').click();
  const newest = await lab.ask((app) => Math.max(...app.view.servers.map((s) => s.lastIndex)));
  expect(newest).toBeGreaterThan(last);
  await expect.poll(end).toBe(newest);

  await page.getByTestId('log-whole').click();
  await cell(page, 1, 1).click();
  await expect(page.locator('kvraft-logs .cell.command').first()).toBeVisible();
  expect(Math.abs((await end())! - newest / 2)).toBeLessThan(newest / 10);
});

test('arrow keys move through the logs, which announce the current cell @details', async ({ lab, page }) => {
  await diverged(lab);
  const grid = page.getByRole('grid', { name: 'Servers' });
  const card = page.getByTestId('entry-card');
  await grid.focus();
  await page.keyboard.press('Home');
  await expect(card).toContainText('no-op');
  await expect(card).toContainText('first entry of a new leader');
  await page.keyboard.press('ArrowRight');
  await expect(card).toContainText('put x 1');
  await expect(card).toContainText('C1 · request 1');
  await expect(card).toContainText(/Committed; .*Reply after \d+ ms: OK/);
  for (const _ of [1, 2]) await page.keyboard.press('ArrowDown');
  await expect(grid).toHaveAttribute('aria-activedescendant', 'e2-3');
  await expect(grid.locator('#e2-3')).toHaveAccessibleName('put x 1, entry 2, term 1, committed and applied');
  expect(await lab.ask((app) => app.time)).toBe(1500);
  await page.keyboard.press('Escape');
  await expect(card).toBeHidden();
});

test('entries that the leader lacks are outlined, and the card explains their fate @details', async ({ lab, page }) => {
  await diverged(lab);
  const outlined = page.locator('kvraft-logs [data-log]:has(.outline.conflict)');
  await expect(outlined).toHaveAttribute('data-log', '4');
  await cell(page, 4, 3).hover();
  await expect(page.getByTestId('entry-card')).toContainText(
    /put lost 1.*Will be overwritten: the entry of term \d+ is committed here.*retried elsewhere: OK/s,
  );
  await cell(page, 1, 3).hover();
  await expect(page.getByTestId('entry-card')).toContainText(/Committed; .*Term 1 on S4 instead/);
  await lab.ask((app) => {
    app.run('heal');
    app.seek(app.time + 500);
  });
  await expect(outlined).toHaveCount(0);
});

test('the visible entries stay in place while older ones are compacted into a snapshot @details', async ({
  lab,
  page,
}) => {
  await longLog(lab, 300);
  await lab.ask((app) => {
    app.run('all rest');
    app.seek(app.time + 300);
    const leader = app.view.servers.find((server) => server.role === 'leader')?.id ?? 1;
    app.run(`isolate ${leader}`);
    // The isolated leader cannot commit these entries, so it must keep them.
    for (let client = 1; client <= 40; client++) app.run(`c${client} put x 1 @${leader}`);
    app.seek(app.time + 30);
  });
  await frames(page, DRAWN);
  const last = await lab.ask((app) => Math.max(...app.view.servers.map((s) => s.lastIndex)));
  await jump(page, last - 25);
  await page.keyboard.press('Escape');
  const before = await indexes(page);
  await lab.ask((app) => {
    for (const id of [1, 2, 3, 4, 5]) app.run(`compact ${id}`);
  });
  await expect(page.getByTestId('log-earlier')).toHaveAccessibleName(/^\d\d? earlier/);
  expect(await indexes(page)).toEqual(before);
  await page.getByTestId('log-whole').click();
  await expect(page.locator('kvraft-logs .cell.snapshot')).toHaveCount(5);
});

test('the logs of many servers scroll, and stay high enough to be read @details', async ({ lab, page }) => {
  await lab.open();
  await lab.ask(async (app) => {
    const title = { en: 'Many', 'zh-CN': '许多' };
    const file = { format: 1, id: 'many', title, servers: 31, clients: 1, until: 5000, steps: [] };
    await app.openScenario(JSON.stringify(file));
    app.pause();
    app.seek(800);
  });
  await expect(page.locator('kvraft-ring [data-server]')).toHaveCount(31);
  await page.locator('kvraft-ring [data-server="31"]').click();
  await page.getByTestId('menu-inspect').click();
  await expect(page.locator('[data-row="31"] .is-opened')).toBeInViewport();
  await page.getByTestId('open-S31').click();
  await expect(page.locator('kvraft-logs [data-index="1"] .cell')).toHaveCount(31);
  await page.getByRole('grid', { name: 'Servers' }).focus();
  for (let i = 0; i < 30; i++) await page.keyboard.press('ArrowDown');
  await expect(cell(page, 31, 1)).toBeInViewport();
  expect((await cell(page, 31, 1).boundingBox())?.height).toBeGreaterThanOrEqual(12);
});

test('a slide marks two different committed entries at one index @details', async ({ page }) => {
  await page.goto('?scenario=figure-8-broken&caption=10');
  await expect(page.getByTestId('slide').locator('kvraft-logs[plain]')).toBeVisible();
  await expect(page.locator('kvraft-logs .outline.broken')).toHaveCount(2);
});

test('a line separates neighbouring terms of one hue, in the logs and on the time line @details', async ({
  lab,
  page,
}) => {
  await withData(lab, ['put city Lisbon']);
  await lab.ask((app) => {
    // Terms 1, 9 and 10 have a leader.
    for (const elections of [8, 1]) {
      const { id } = app.view.servers.find(({ role }) => role !== 'leader')!;
      for (let i = 0; i < elections; i++) app.run(`timeout ${id}`);
      app.seek(app.time + 400);
    }
  });
  const divided = page.locator('[data-log="1"] .divided');
  await expect(divided.locator('.cell')).toHaveAttribute('data-term', '9');
  await expect(divided).not.toHaveCSS('box-shadow', 'none');
  await expect(page.locator('kvraft-scrubber .reign')).toHaveCount(3);
  await expect(page.locator('kvraft-scrubber .divider')).toHaveCount(1);
});
