/** A failed test in Your own Raft; and what is dropped there, kept for a reload, and sent to a TA. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';

const PACKED = readFileSync(new URL('../../www/public/sample-slow.jsonl.gz', import.meta.url));
const LINES = gunzipSync(PACKED).toString().split('\n');
const isSource = (line: string): boolean => line.includes('"e":"source"');
const LEADS = '"e":"told","s":2,"life":1,"term":1,"leader":true}';
/** The sample without its source, and with a second leader of term 1; and that source. */
const BARE = LINES.filter((line) => !isSource(line))
  .join('\n')
  .replace(LEADS, `${LEADS}\n{${LEADS.replace('"s":2', '"s":0')}`);
const SOURCE = (JSON.parse(LINES.find(isSource) ?? '') as { text: string }).text;
const MISTAKE = 'rf.nextIndex[peer]--';

async function drop(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  await page.evaluate((all) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(all)) dataTransfer.items.add(new File([text], name));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, files);
}

const placeOf = (page: Page) =>
  page
    .getByTestId('own-try')
    .getByRole('button', { name: /^replication\.go:\d+$/ })
    .first();
const cursorOf = (page: Page) => page.getByTestId('own-whole').getByRole('slider');

test('a failed test has its account, whose charts move the cursor, and which goes to a TA @details', async ({
  lab,
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('?lang=en#own-raft');
  await page.getByTestId('own-slow-sample').click();
  await expect(page.getByTestId('own-shares')).toContainText(/Finding where the logs part.*\d\.\d s/s);
  const headline = await page.getByTestId('own-headline').innerText();
  expect(await problems(page)).toEqual([]);

  await cursorOf(page).press('Home');
  await expect(cursorOf(page)).toHaveAttribute('aria-valuetext', /^0\.0 s: no leader/);
  await page.getByTestId('own-shares').getByRole('slider').click();
  await expect(cursorOf(page)).toHaveAttribute(
    'aria-valuetext',
    /S\d leads term \d+, longest log 1\d\d, commit index 13\d/,
  );

  await expect(page.getByTestId('own-contents')).toContainText('excerpts of your source');
  await page.getByTestId('own-copy').click();
  await expect(page.getByTestId('own-sent')).toHaveText('Copied');
  const text = await page.evaluate(() => navigator.clipboard.readText());
  for (const part of [headline, MISTAKE, 'kvraft-lab test --test TestBackup3B']) expect(text).toContain(part);

  const [saved] = await Promise.all([page.waitForEvent('download'), page.getByTestId('own-save').click()]);
  const buffer = readFileSync(await saved.path());
  expect(gunzipSync(buffer).toString()).not.toContain('func lower');
  await page
    .getByTestId('own-file')
    .setInputFiles({ name: saved.suggestedFilename(), mimeType: 'application/gzip', buffer });
  await expect(page.getByTestId('own-excerpts')).toContainText('excerpts of source: replication.go');
  await expect(page.getByTestId('own-headline')).toHaveText(headline);
  await placeOf(page).click();
  await expect(page.getByText(MISTAKE)).toBeVisible();
});

test('source joins the run, no file throws it away, and a reload keeps both until they are deleted @tools @journey', async ({
  lab,
  page,
}) => {
  await lab.open('?lang=en');
  await drop(page, { 'go.mod': 'module lab', 'run.jsonl': BARE, 'other.go': 'package raft' });
  await expect(page.getByTestId('own-remarks')).toContainText(/other\.go.*Not opened: go\.mod/);
  await expect(page.getByTestId('own-separate')).toContainText(/A separate finding, at 0\.4 s:.*term 1/s);
  await cursorOf(page).press('Home');
  await cursorOf(page).press('PageUp');
  const moment = (await cursorOf(page).getAttribute('aria-valuetext'))?.replace(/^[^:]*/, '') ?? '';
  const hasMoment = () => expect(cursorOf(page)).toHaveAttribute('aria-valuetext', new RegExp(`^1\\.\\d s${moment}$`));

  for (const [name, text] of Object.entries({
    'a.zip': 'PK\x03\x04',
    'b.jsonl': '{"e":"commit"}\n\n{}',
    'c.txt': 'Dear diary',
    'd.json': '{',
  })) {
    await drop(page, { [name]: text });
    await expect(page.getByTestId('own-problem')).toContainText(name);
    await hasMoment();
  }
  await drop(page, { 'notes.txt': 'S1 T1 becomes leader\n' });
  await page.getByTestId('own-return').click();
  await drop(page, { 'replication.go': SOURCE });
  await expect(page.getByTestId('own-remarks')).toContainText('Joined to this run: replication.go');
  await hasMoment();

  await expect(page.getByTestId('own-kept')).toContainText('kept only in this browser');
  await page.reload();
  await hasMoment();
  await placeOf(page).click();
  await expect(page.getByText(MISTAKE)).toBeVisible();
  await page.getByTestId('own-another').click();
  await page.getByRole('button', { name: 'Delete run.jsonl from this browser' }).click();
  await expect(page.getByTestId('own-kept-files')).toBeHidden();
  await page.reload();
  await expect(page.getByTestId('own-door')).not.toContainText('run.jsonl');
});

test('the room needs no storage, and the way to the laboratory and back stays open @details', async ({ lab, page }) => {
  await page.addInitScript("IDBFactory.prototype.open = () => { throw new DOMException('', 'SecurityError'); }");
  await lab.open('?seed=42&lang=en#own-raft');
  await page.getByTestId('own-sample').click();
  await expect(page.getByTestId('own-kept')).toContainText('this browser cannot keep it');
  await page.locator('kvraft-own-raft [data-panel=beside]').click();
  await page.getByTestId('own-scenario').click();
  await expect(page).not.toHaveURL(/seed=42/);
  await page.goBack();
  await expect(page.getByTestId('own-headline')).toBeVisible();

  await drop(page, {
    'clerk.jsonl': '{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}',
  });
  await expect(page.getByTestId('history-file')).toContainText('clerk.jsonl');
  await page.goBack();
  await expect(page.getByTestId('own-headline')).toBeVisible();
});

test('the files of single servers are one run when they are dropped together @details', async ({ lab, page }) => {
  const trace = (server: number): string => `{"e":"run"}\n{"t":9,"e":"leader","s":${server},"term":2}\n`;
  const log = (id: string, term: number): string =>
    `${JSON.stringify({ level: 'info', msg: `${id} became leader at term ${term}` })}\n`;
  await lab.open('?lang=en');
  await drop(page, { 's0.jsonl': trace(0) });
  await expect(page.getByTestId('own-remarks')).toContainText('Drop the files of all servers together');
  await drop(page, { 's0.jsonl': trace(0), 's1.jsonl': trace(1) });
  await expect(page.getByTestId('own-headline')).toContainText('term 2');
  await expect(page.getByTestId('own-about')).toContainText('s0.jsonl + s1.jsonl · 2 servers');
  await drop(page, { 's0.jsonl': trace(0), 's1.jsonl': trace(1), 's2.jsonl': '{"e":"run"}\n{"e":"leader"}\n' });
  await expect(page.getByText(/not joined, because of s2\.jsonl\. Line 2/)).toBeVisible();
  await drop(page, { 'a.json': log('8e9e05c52164694d', 2), 'b.json': log('fd422379fda50e48', 3) });
  await expect(page.getByTestId('own-ids')).toHaveText('S1 = 8e9e05c52164694d, S2 = fd422379fda50e48');
});
