import { DRAWN, frames } from '../e2e/frames.ts';
import { printed, squeezed } from '../e2e/pdf.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, heardBy, keepBusy, test, type Page } from './notes.ts';

async function expectAllReady(page: Page, count: number): Promise<void> {
  await expect(page.locator('kvraft-lab .root[data-state=ready]')).toHaveCount(count);
  await frames(page, DRAWN);
}

test('the PDF has ten figures that nobody has scrolled to @details', async ({ notes, page }) => {
  await notes.open('many/index.html');
  await expectAllReady(page, 10);
  const figures = (await printed(page)).split(/Seed\d+·/).slice(0, -1);
  expect(figures).toHaveLength(10);
  for (const figure of figures) expect(figure).toMatch(/S1.*S2.*S3.*S4.*S5/);
});

test('the PDF has all logs and labels of a low figure, and a diagram, under a strict policy @details', async ({
  notes,
  page,
}) => {
  await notes.open('strict/index.html');
  await notes.ready();
  await page.evaluate(() => {
    const figures = [
      { scenario: 'figure-7', height: '340', at: '0' },
      { seed: '1', at: 900, view: 'inspector ring spacetime' },
    ];
    document.body.replaceChildren(...figures.map((each) => Object.assign(document.createElement('kvraft-lab'), each)));
  });
  await expectAllReady(page, 2);
  const [logs, diagram] = (await printed(page)).split(/(?<=Seed\d+·0ms)/);
  for (const part of ['S11114455666', 'S711122233333', 'missingandextra.']) expect(logs).toContain(part);
  expect(diagram).toMatch(/Space-timediagram.*S1.*S2.*S3.*S4.*S5.*Seed1·900ms/);
  expect(await heardBy(page, 'policy')).toEqual([]);
  await expect(page.locator('.printed')).toHaveCount(0);
});

for (const lang of ['en', 'zh-CN']) {
  test(`printing starts the figures that still wait for an idle moment: ${lang} @details`, async ({ notes, page }) => {
    await keepBusy(page);
    await notes.open('many/index.html');
    await page.locator('html').evaluate((html, tag) => html.setAttribute('lang', tag), lang);
    const answers = page.waitForEvent('requestfinished', (request) => request.url().includes('kvraft-answers'));
    await page.locator('#f10').evaluate((figure) => {
      figure.outerHTML = '<kvraft-lab logs="S1: 5 6 7; S2: 5 8; S3: 5 8"></kvraft-lab>';
    });
    await answers;
    await notes.ask((figure) => figure.seek(0), '#f1');
    await expectAllReady(page, 1);
    const text = await printed(page);
    expect(text.match(/S1.*?S2.*?S3.*?S4.*?S5/g)).toHaveLength(9);
    expect(text).toContain('S1567S258S358');
  });
}

for (const width of [420, 720, 1200]) {
  test(`the PDF has all nine rows and the layers of the open one, ${width} px wide @details`, async ({
    notes,
    page,
  }) => {
    const keys = 'abcdefgh'.split('');
    const steps = keys.map((key, i) => ({ at: 1000 + 200 * i, do: `put ${key} value-${key}` }));
    const file = { format: 1, servers: 9, clients: 1, steps };
    await page.route('**/full.json', (route) => route.fulfill({ json: file }));
    await notes.open('many/index.html');
    await page.locator('body').evaluate((body, px) => {
      body.innerHTML = `<kvraft-lab scenario="./full.json" at="3000" view="server" style="width: ${px}px"></kvraft-lab>`;
    }, width);
    await expectAllReady(page, 1);
    const store = page.locator('[data-store="9"]');
    await expect(store).toContainText('value-');
    const before = await page.locator('kvraft-logs').boundingBox();
    const cards = await page.locator('kvraft-logs :is(.name, .table p, .disk p)').allTextContents();
    expect(cards.length).toBeGreaterThan(10);
    const text = await printed(page);
    for (const rows of cards) expect(text).toContain(squeezed(rows));
    expect(await page.locator('kvraft-logs').boundingBox()).toEqual(before);
  });
}

test('an untouched lesson prints its conclusion and says what it is, and printing is no progress', async ({
  notes,
  page,
}) => {
  await showMarkdown(
    page,
    ['one-server', 'elections'].map((name) => block(`lesson: ${name}`, 'loading: eager')).join(''),
  );
  await expectAllReady(page, 2);
  await page.evaluate(() => document.addEventListener('kvraft-finished', () => (document.title = 'finished')));
  const text = await printed(page);
  expect(text).toMatch(/Thelogissafe.*sky=sun.*Step6of6ofthelesson“Oneserverandalog”\.Inabrowser/);
  expect(text).toContain('Step8of8');
  await expect(page.getByTestId('step-place')).toHaveText(['1 of 6', '1 of 8']);
  await expect(page).toHaveTitle('Notes');

  await showMarkdown(page, block('lesson: replication', 'step: 4'));
  await notes.ready('kvraft-lab');
  await expect(page.getByText('Click your answer')).toBeVisible();
  const question = await printed(page);
  expect(question).toMatch(/Wholearnsnext.*Step4of9/);
  expect(question).not.toContain('Clickyouranswer');
});

test('in dark notes with their own colours, the pictures for paper are light', async ({ page }) => {
  const kinds = [['view: spacetime history'], ['scenario: leader-crash'], ['lesson: replication']];
  await showMarkdown(page, kinds.map((lines) => block(...lines, 'theme: dark', 'loading: eager')).join(''));
  await page.addStyleTag({ content: 'kvraft-lab { --kvraft-bg: #111; --kvraft-fg: #fedcba }' });
  await expectAllReady(page, 3);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  const grounds = await page
    .locator('.printed > svg')
    .evaluateAll((all) => all.map((each) => getComputedStyle(each.querySelector('[fill]')!).fill));
  expect(grounds).toEqual(Array(4).fill('rgb(255, 255, 255)'));
  const inks = await page
    .locator('.printed :is(text, tspan), .face')
    .evaluateAll((all) => all.flatMap((each) => [getComputedStyle(each).fill, getComputedStyle(each).color]));
  expect(inks).not.toContain('rgb(254, 220, 186)');
});
