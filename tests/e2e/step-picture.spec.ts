import { expect, test } from './lab.ts';
import { KEEP_FILES, SAVED_LINES } from './step-picture.ts';

const SCENARIO = {
  format: 1,
  servers: 9,
  clients: 1,
  until: 2000,
  steps: [
    { at: 1000, do: 'put <k> 值&amp;' },
    {
      at: 2000,
      say: 'A <b> & \u0007 日志',
      show: { panel: ['ring', 'log', 'stores'], labels: [{ on: 'S9:2', say: '</text>' }] },
    },
  ],
};

test('a step is plain SVG, with any text and with the rows that scroll on the screen', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 640 });
  await lab.open();
  await page.evaluate(`document.querySelector('kvraft-app').openScenario(${JSON.stringify(JSON.stringify(SCENARIO))})`);
  await page.getByTestId('slide').waitFor();
  await lab.ask((app) => app.pause());
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('label')).toBeVisible();
  await page.evaluate(KEEP_FILES);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('picture-svg').click();
  await expect(page.getByTestId('picture-said')).toContainText('Saved');
  const file = await page.evaluate<string>(`saved['image/svg+xml'].text()`);
  expect(/foreignObject|[< ]style|pathLength|okl|(var|calc|color)\(|NaN/.exec(file)?.[0]).toBeUndefined();
  const lines = await page.evaluate<string[]>(SAVED_LINES);
  expect(lines).toEqual(expect.arrayContaining(['A <b> & ␇ 日志', '<k>', expect.stringContaining('</text>')]));
  for (const cell of ['值&amp;', 'no-op']) expect(lines.filter((line) => line === cell)).toHaveLength(9);
  await expect(page.locator('kvraft-pseudo, [data-replaced]')).toHaveCount(0);
});

test('the picture of an open server has its layers @details', async ({ lab, page }) => {
  const keys = 'abcdefgh'.split('');
  const puts = keys.map((key, i) => ({ at: 1000 + 100 * i, do: `put ${key} 1` }));
  const file = { ...SCENARIO, steps: [...puts, { at: 2000, say: 'Full.', show: { panel: 'server' } }] };
  await lab.open('?lang=en');
  await page.evaluate(`document.querySelector('kvraft-app').openScenario(${JSON.stringify(JSON.stringify(file))})`);
  await page.getByTestId('slide').waitFor();
  await lab.ask((app) => app.pause());
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('server-sessions')).toContainText('request 8');
  await page.evaluate(KEEP_FILES);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('picture-svg').click();
  await expect(page.getByTestId('picture-said')).toContainText('Saved');
  const text = (await page.evaluate<string[]>(SAVED_LINES)).join('').replace(/\s/g, '');
  expect(text).toMatch(/KVServer.*request8,OK.*Persisterterm1·entries1–9/);
});

test('the lines of a saved step stay apart and inside the picture, in a wider font @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.open('?scenario=leader-crash&caption=4&lang=en');
  await expect(page.getByTestId('label').first()).toBeVisible();
  await page.evaluate(KEEP_FILES);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('picture-svg').click();
  await expect(page.getByTestId('picture-said')).toContainText('Saved');
  const file = await page.evaluate<string>(`saved['image/svg+xml'].text()`);
  await page.goto('about:blank');
  await page.setContent(`${file}<style>text { font-family: monospace }</style>`);
  const faults = await page.evaluate(() => {
    const edge = document.querySelector('svg')!.getBoundingClientRect().right;
    const lines = [...document.querySelectorAll('text')].map((it) => ({ it, box: it.getBoundingClientRect() }));
    const runsInto = (one: DOMRect, next: DOMRect): boolean =>
      Math.abs(one.y - next.y) < 3 && one.left < next.left && next.left + 2 < one.right;
    return lines
      .filter(({ box }) => edge < box.right || lines.some((other) => runsInto(box, other.box)))
      .map(({ it }) => it.textContent);
  });
  expect(faults).toEqual([]);
});

test('the picture of a run without slides has its logs and values beside the ring @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => app.seek(700));
  await page.getByRole('button', { name: 'Put', exact: true }).click();
  await lab.ask((app) => {
    app.pause();
    app.seek(1500);
  });
  await page.evaluate(KEEP_FILES);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('picture-svg').click();
  await expect(page.getByTestId('picture-said')).toContainText('Saved');
  const lines = await page.evaluate<string[]>(SAVED_LINES);
  expect(lines).toContain('in touch');
  for (const cell of ['x=hello', 'hello']) expect(lines.filter((line) => line === cell)).toHaveLength(5);
});
