/** A running figure calls its servers as their author has. */
import type { Locator } from '../e2e/lab.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

test.use({ reducedMotion: 'reduce' });

/** All texts and labels below an element that name a server as the simulator does. */
const usualNames = (figure: Locator) =>
  figure.evaluate((root) => {
    const textsOf = (node: Node): string[] => {
      if (!(node instanceof Element)) return node instanceof Text ? [node.data] : [];
      const children = [...node.childNodes, ...(node.shadowRoot?.childNodes ?? [])];
      return [...['aria-label', 'title'].map((name) => node.getAttribute(name) ?? ''), ...children.flatMap(textsOf)];
    };
    return [...new Set(textsOf(root).filter((text) => /\bS\d/.test(text)))];
  });

test('the row that is typed as crashed keeps its name, and typed lines mean those names', async ({ notes, page }) => {
  await showMarkdown(page, block('view: ring log console', 'S0: 1 1 2', 'S1: 1 1', 'S2: 1 crashed'));
  await expect(page.locator('[data-status=crashed] .name')).toHaveText('S2');
  await expect(page.getByRole('rowheader')).toHaveText(['S0', 'S1', 'S2']);
  for (const line of ['crash S1', 'crash S3']) {
    await page.locator('kvraft-console #line').fill(line);
    await page.keyboard.press('Enter');
  }
  await expect(page.locator('[data-status=crashed] .name')).toHaveText(['S1', 'S2']);
  await expect(page.getByTestId('console-error')).toContainText('as in the logs');
  await page.goto(await notes.ask((figure) => figure.export('link'), 'kvraft-lab'));
  await expect(page.locator('[data-server] .name')).toHaveText(['S0', 'S1', 'S2']);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('restart S1');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-status=crashed] .name')).toHaveText(['S2']);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('S0: Crash');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-status=crashed] .name')).toHaveText(['S0', 'S2']);
});

for (const lang of ['en', 'zh-CN'])
  test(`no view of a story with letters says S1: ${lang} @details`, async ({ notes, page }) => {
    const lines = ['timeout a', 'put sky rain', '> One.', 'label a:1 Here.', 'partition a C1 | b c', 'append sky bow'];
    const settings = [`lang: ${lang}`, 'controls: full', 'view: ring server inspector spacetime history console'];
    const later = ['timeout b', 'crash a', 'heal', 'restart a', 'members b c'];
    await showMarkdown(page, block(...settings, '(a): 1 1', '(b): 1', '(c): 1', ...lines, ...later));
    const figure = page.locator('kvraft-lab');
    await expect(figure.locator('[data-server] .name')).toHaveText(['(a)', '(b)', '(c)']);
    await figure.getByTestId('all-controls').click();
    const found = new Set(await usualNames(figure));
    await figure.locator('[data-server="2"]').click();
    for (const text of await usualNames(figure)) found.add(text);
    await page.keyboard.press('Escape');
    await notes.ask((it) => it.act('get sky'), 'kvraft-lab');
    for (let round = 0; round < 40; round++) {
      if (round === 20) await figure.getByTestId('level').click();
      await notes.ask((it) => it.step(7).then(() => new Promise(requestAnimationFrame)), 'kvraft-lab');
      for (const text of await usualNames(figure)) found.add(text);
    }
    expect([...found]).toEqual([]);
  });

test('an action that is impossible after typed logs is named with its line', async ({ page }) => {
  await showMarkdown(page, block('S0: 1 1', 'S1: 1 1', 'S2: 1', 'crash S0', '> One.', 'pause S0', '> Two.'));
  await expect(page.getByRole('alert')).toContainText('line 6');
});
