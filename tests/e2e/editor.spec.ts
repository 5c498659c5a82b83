/** Writing a Raft in the page. `sandbox.spec.ts` has its errors, and `drafts.test.ts` the ways in which work could be lost. */
import { readFileSync } from 'node:fs';

import { problems } from './axe.ts';
import { codeOf, EDITOR, editorOf, expectPass, run, STARTER, starterWith, write } from './editor.ts';
import { expect, test } from './lab.ts';

test.slow();

test('a whole node is edited by keyboard, tested, saved, and there after a reload', async ({ page, troubles }) => {
  await page.goto(`./${EDITOR}`);
  const [editor, code] = [editorOf(page), codeOf(page)];
  await run(page, STARTER);
  await expectPass(page);

  // The controls' own button runs the new text, too.
  await code.press('ControlOrMeta+Home');
  await page.keyboard.insertText('console.log("<b>loaded</b>");\n');
  await page.locator('kvraft-node-controls .run').click();
  await expect(editor.getByRole('region', { name: 'Your output' })).toHaveText('<b>loaded</b>');
  await editor.getByRole('button', { name: 'Protocol' }).click();
  await expect(editor.getByRole('region', { name: 'Protocol' })).toContainText('prevLogIndex');
  expect(await problems(page)).toEqual([]);

  await code.press('Escape');
  await page.keyboard.press('Tab');
  await expect(editor.getByRole('button', { name: 'Back to the checks' })).toBeFocused();
  const [saved] = await Promise.all([page.waitForEvent('download'), code.press('ControlOrMeta+s')]);
  expect(saved.suggestedFilename()).toBe('raft.mjs');
  expect(readFileSync(await saved.path(), 'utf8')).toBe(`console.log("<b>loaded</b>");\n${STARTER}`);
  await page.reload();
  await expect(code).toContainText('<b>loaded</b>');
  expect(troubles).toEqual([]);
});

test('a second tab follows, and New, Delete and a dropped file lose no text', async ({ page, context }) => {
  await page.goto(`./${EDITOR}`);
  await write(page, '// first');
  const other = await context.newPage();
  await other.goto(`./${EDITOR}`);
  await write(other, '// second');
  await expect(codeOf(page)).toHaveText('// second');
  await other.close();

  const editor = editorOf(page);
  await editor.getByRole('button', { name: 'New', exact: true }).click();
  await expect(codeOf(page)).toContainText('class Raft extends Server');
  await editor.getByRole('combobox').selectOption({ index: 1 });
  await editor.getByRole('button', { name: 'Delete' }).click();
  await expect(codeOf(page)).toContainText('class Raft extends Server');
  await editor.getByRole('button', { name: 'Undo' }).click();
  await expect(codeOf(page)).toHaveText('// second');
  await expect(editor.getByRole('status')).toHaveText('Kept in this browser.');

  const buffer = Buffer.from('\ufeff// 中\r\nno.such();', 'utf16le');
  await page.getByTestId('own-file').setInputFiles({ name: 'raft.mjs', mimeType: 'text/javascript', buffer });
  await expect(editor.locator('.fault-line')).toHaveText('no.such();', { timeout: 45_000 });
  await editor.getByRole('combobox').selectOption({ index: 1 });
  await expect(codeOf(page)).toHaveText('// second');
});

test('a finding shows the line that caused it', async ({ page }) => {
  await page.goto(`./${EDITOR}`);
  await run(page, starterWith('if (line.response) this.vote = line.from'));
  await expect(page.locator('kvraft-own-result')).toContainText('raft.mjs:12', { timeout: 45_000 });
});

test('a hunt shows the line that cut the log, and its trace quotes only such lines @details', async ({ page }) => {
  const cut = 'this.log.length = prevLogIndex; this.log.push(...entries); this.out.save.log = this.log;';
  const correct = readFileSync(new URL('../programs/raft.mjs', import.meta.url), 'utf8');
  const text = correct.replace('if (first >= 0)', `if (this.snapshot.index === 0) { ${cut} } else $&`);
  const line = text.split('\n').findIndex((each) => each.includes(cut)) + 1;
  await page.goto(`./${EDITOR}`);
  await run(page, text, 'hunt');
  const hunt = page.locator('kvraft-hunt');
  await expect(hunt.getByRole('listitem').first()).toBeVisible({ timeout: 45_000 });
  await hunt.getByRole('button', { name: 'Stop' }).click();
  await expect(page.locator('kvraft-own-result')).toContainText(`raft.mjs:${line}`);
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save trace' }).click(),
  ]);
  const trace = readFileSync(await file.path(), 'utf8');
  expect([trace.includes(cut), trace.includes('"flow"')]).toEqual([true, false]);
});
