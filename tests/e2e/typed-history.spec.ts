/** A history that is typed as bars is a slide. */
import { readFileSync } from 'node:fs';

import { drop } from './drop.ts';
import { expect, test } from './lab.ts';
import { printed } from './pdf.ts';

const LEGAL = 'C1: |-Wx1-| |-Wx2-|\nC2:   |---Rx2---|';
const STALE = 'C1: |-Wx1-| |-Wx2-|\nC2:                  |-Rx1-|';

test('dropped bars fill the page with their verdict, and an error names its line', async ({ lab, page }) => {
  await lab.open();
  await drop(page, 'bars.txt', STALE);
  const slide = page.getByTestId('slide');
  await expect(slide).toContainText('The history is not linearizable.');
  await expect(slide.getByRole('img', { name: 'The calls of 2 clients' })).toContainText('Rx1');
  await expect(page.locator('kvraft-ring, kvraft-logs')).toHaveCount(0);
  await drop(page, 'wrong.txt', LEGAL.replace('Rx2', '???'));
  await expect(page.getByTestId('notice')).toContainText('line 2');
});

test('a step draws its history in place of the panels, also in the handout and as SVG', async ({ lab, page }) => {
  const steps = [
    { at: 0, say: 'Is this history legal?', show: { history: LEGAL } },
    { at: 10, say: 'These are the servers.', show: { panel: 'ring' } },
  ];
  await lab.open();
  await drop(page, 'steps.json', JSON.stringify({ format: 1, servers: 3, steps, until: 10 }));
  await page.locator('[data-step="2"]').click();
  await expect(page.locator('kvraft-ring')).toBeVisible();
  await expect(page.locator('kvraft-history-step')).toBeHidden();
  await page.locator('[data-step="1"]').click();
  await expect(page.locator('kvraft-history-step svg')).toBeVisible();
  await expect(page.locator('kvraft-ring')).toBeHidden();
  const [first, second] = (await printed(page)).split('Thesearetheservers.');
  expect(first).toMatch(/^(?!.*S1).*Wx1.*Wx2.*Rx2/);
  expect(second).toMatch(/^(?!.*Wx1).*S1/);
  await page.getByRole('button', { name: 'Share' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toContain('>Rx2</text>');
});
