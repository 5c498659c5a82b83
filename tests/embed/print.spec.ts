import { DRAWN, frames } from '../e2e/frames.ts';
import { printed } from '../e2e/pdf.ts';
import { expect, heardBy, test, type Page } from './notes.ts';

async function expectAllReady(page: Page, count: number): Promise<void> {
  await expect(page.locator('kvraft-lab .root[data-state=ready]')).toHaveCount(count);
  await frames(page, DRAWN);
}

test('the PDF has ten figures that nobody has scrolled to', async ({ notes, page }) => {
  await notes.open('many/index.html');
  await expectAllReady(page, 10);
  const figures = (await printed(page)).split(/Seed\d+·/).slice(0, -1);
  expect(figures).toHaveLength(10);
  for (const figure of figures) expect(figure).toMatch(/S1.*S2.*S3.*S4.*S5/);
});

test('the PDF has all logs and labels of a low figure, and a diagram, under a strict policy', async ({
  notes,
  page,
}) => {
  await notes.open('strict/index.html');
  await notes.ready();
  await page.evaluate(() => {
    const figures = [
      { scenario: 'figure-7', height: '340' },
      { seed: '1', at: 900, view: 'inspector ring spacetime' },
    ];
    document.body.replaceChildren(...figures.map((each) => Object.assign(document.createElement('kvraft-lab'), each)));
  });
  await expectAllReady(page, 2);
  const [logs, diagram] = (await printed(page)).split('Yourownrun');
  for (const part of ['S11114455666', 'S711122233333', 'missingandextra.']) expect(logs).toContain(part);
  expect(diagram).toMatch(/Space-timediagram.*S1.*S2.*S3.*S4.*S5.*Seed1·900ms/);
  expect(await heardBy(page, 'policy')).toEqual([]);
  await expect(page.locator('.printed')).toHaveCount(0);
});
