/** A client history from a file has a screen and an entry of its own, outlasts a reload, and is exported as it is shown. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

import { drop } from './drop.ts';
import { expect, test, type Page } from './lab.ts';

const put = (client: number, call: number, key: string, value: string): string =>
  JSON.stringify({ client, call, return: call + 9, op: 'put', key, value, answer: 'ok' });
const get = (client: number, call: number, key: string, value: string): string =>
  JSON.stringify({ client, call, return: call + 9, op: 'get', key, answer: { value } });

/** Two writes, and a read that returns the overwritten value. */
const STALE = [put(0, 0, 'x', 'a'), put(7, 10, 'x', 'b'), get(4242, 20, 'x', 'a')].join('\n');
const JEPSEN = '{:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value nil}';

const verdict = (page: Page) => page.getByTestId('history-verdict');
const fileName = (page: Page) => page.getByTestId('history-file');
const culprits = (page: Page) => page.getByTestId('history-culprits').getByRole('listitem');

async function dropped(page: Page, name = 'clerk.jsonl', text = STALE): Promise<void> {
  await drop(page, name, text);
  await expect(fileName(page)).toHaveText(name);
  await expect(page.getByTestId('history-kept')).not.toBeEmpty();
}

/** The texts of the exported picture. */
async function exported(page: Page): Promise<string[]> {
  await page.getByTestId('export-button').click();
  const saved = page.waitForEvent('download');
  await page.getByTestId('export-svg').click();
  const svg = readFileSync(await (await saved).path(), 'utf8');
  return [...svg.matchAll(/>([^<]+)<\/(?:text|desc)>/g)].map(([, text]) => text ?? '');
}

test('a dropped history has its own screen, with its names and its contradicting calls', async ({ lab, page }) => {
  await lab.open();
  await dropped(page);
  await expect(verdict(page)).toHaveText('The history is not linearizable.');
  await expect(page.locator('kvraft-ring')).toBeHidden();
  await expect(page.getByTestId('promises')).toBeHidden();
  await expect(culprits(page)).toHaveText([
    /C0, line 1: put x a → OK\s+0 to 9/,
    /C7, line 2: put x b → OK\s+10 to 19/,
    /C4242, line 3: get x → a\s+20 to 29\s+For get x, a legal reply would be b\./,
  ]);
  await culprits(page).last().getByRole('button').click();
  await expect(page.getByTestId('plot-says')).toContainText('C4242, line 3: get x → a');
  const texts = await exported(page);
  expect(texts).toEqual(expect.arrayContaining(['C0', 'C7', 'C4242', 'The history is not linearizable.']));
  expect(texts.join('\n')).not.toMatch(/\bms\b|server/);

  await dropped(page, 'history.edn', JEPSEN);
  await expect(verdict(page)).toHaveText('The history is linearizable.');
  // An error names its line, and the history stays.
  await drop(page, 'wrong.jsonl', STALE.replace('{"value":"a"}', '"ok"'));
  await expect(page.getByTestId('notice')).toContainText('line 3');
  await expect(fileName(page)).toHaveText('history.edn');
  await page.getByTestId('history-back').click();
  await expect(page.locator('kvraft-ring')).toBeVisible();
});

test('Back returns to the run, and Forward and a reload to the history', async ({ lab, page }) => {
  await lab.open('?seed=42&at=900&lang=en');
  await lab.ask((app) => app.run('put x 1'));
  await lab.ask((app) => app.pause());
  const run = () => lab.ask(({ hash, time, playing }) => ({ hash, time, playing }));
  const before = await run();
  await dropped(page);
  await page.keyboard.press('Space');
  await page.goBack();
  await expect(page.locator('kvraft-ring')).toBeVisible();
  expect(await run()).toEqual(before);
  await page.goForward();
  await expect(culprits(page)).toHaveCount(3);
  await page.reload();
  await expect(culprits(page)).toHaveCount(3);
  await page.getByTestId('history-back').click();
  await expect(page.locator('kvraft-ring')).toBeVisible();
  await expect.poll(run).toEqual(before);
  await page.reload();
  await expect(page.locator('kvraft-ring')).toBeVisible();
  await page.goForward();
  await expect(culprits(page)).toHaveCount(3);

  await drop(page, 'three.json', JSON.stringify({ format: 1, servers: 3, until: 10 }));
  await expect(page.locator('kvraft-ring')).toBeVisible();
  await expect(page).not.toHaveURL(/only-in-this-browser/);
  await page.goBack();
  await expect(culprits(page)).toHaveCount(3);
  await page.goBack();
  await expect.poll(run).toEqual(before);
});

test('a hard history shows its progress, and Stop ends its check', async ({ lab, page }) => {
  // For each key, the search tries all subsets of 40 Appends that overlap.
  const hard = Array.from({ length: 30 }, (_, key) => [
    ...Array.from({ length: 40 }, (_, client) =>
      JSON.stringify({
        client,
        call: 1000 * key + client,
        return: 1000 * key + 100,
        op: 'append',
        key: `k${key}`,
        value: 'a'.repeat(client + 1),
        answer: 'ok',
      }),
    ),
    get(0, 1000 * key + 200, `k${key}`, 'a'.repeat(819)),
  ]);
  await lab.open();
  await drop(page, 'hard.jsonl', hard.flat().join('\n'));
  const checking = page.getByTestId('checking');
  await expect(checking).toContainText(/Checking the history… \d+ % of the budget is used/);
  await checking.getByRole('button', { name: 'Stop' }).click();
  await expect(checking).toBeHidden();
  await expect(page.locator('kvraft-ring')).toBeVisible();
  // Without a worker, the page checks a history itself.
  await page.route('**/history.worker-*', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw 1' }),
  );
  await dropped(page);
  await expect(verdict(page)).toHaveText('The history is not linearizable.');
});

test('a run that played waits below the history, and plays on afterwards @details', async ({ lab, page }) => {
  await lab.open();
  await lab.ask((app) => app.play());
  await dropped(page);
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await page.goBack();
  await expect.poll(() => lab.ask((app) => app.playing)).toBe(true);
});

for (const [place, address, part] of [
  ['a lesson', '?lesson=one-server&step=2&lang=en', 'kvraft-lesson'],
  ['a challenge', '?challenge=two-leaders&lang=en', 'kvraft-challenge'],
  ['slides', '?scenario=stale-read&caption=2&lang=en', '[data-testid=slide]'],
  ['Build', '?lang=en#build&stage=vote', '.cm-editor'],
  ['Debug your lab', '?lang=en#own-raft', '[data-testid=own-paste]'],
] as const) {
  test(`Back returns from a history to ${place}, also after a reload @details`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.locator(part)).toBeVisible();
    await page.evaluate("document.querySelector('kvraft-app').ready");
    const url = page.url();
    await dropped(page);
    for (const reloads of [false, true]) {
      await expect(page.locator(part)).toBeHidden();
      if (reloads) await page.reload();
      await expect(culprits(page)).toHaveCount(3);
      await page.evaluate("document.querySelector('kvraft-app').ready");
      await page.getByTestId('history-back').click();
      await expect(page.locator(part)).toBeVisible();
      await expect(verdict(page)).toHaveCount(0);
      if (place !== 'a challenge') await expect(page).toHaveURL(url);
      if (place === 'Build') await expect(page.locator('kvraft-own-raft main > .stage')).toBeHidden();
      await page.goForward();
      await expect(culprits(page)).toHaveCount(3);
    }
  });
}

test('a pasted or packed history is among the kept files, and only in this browser @details', async ({
  browser,
  uncaught,
  lab,
  page,
}) => {
  await lab.open('?lang=en#own-raft');
  await page.getByTestId('own-paste').fill(STALE);
  await page.getByTestId('own-paste').evaluate((field: HTMLTextAreaElement) => field.form?.requestSubmit());
  await expect(fileName(page)).toHaveText('Pasted text');
  await expect(page.getByTestId('history-kept')).toHaveText('kept only in this browser');
  const url = page.url();
  await page.goBack();
  await page.getByTestId('own-file').setInputFiles({ name: 'h.edn.gz', mimeType: '', buffer: gzipSync(JEPSEN) });
  await expect(verdict(page)).toHaveText('The history is linearizable.');
  await expect(page.getByTestId('history-kept')).not.toBeEmpty();
  await page.goBack();
  await expect(page.getByTestId('own-kept-files')).toContainText('h.edn.gz');
  await page.getByTestId('own-kept-files').getByText('Pasted text').click();
  await expect(culprits(page)).toHaveCount(3);
  await expect(page).toHaveURL(url);

  const other = await uncaught.watch(await browser.newContext()).newPage();
  await other.goto(url);
  await expect(other.getByText('ask the sender for the file')).toBeVisible();
  await other.getByTestId('history-back').click();
  await expect(other.locator('kvraft-ring')).toBeVisible();
  await other.close();

  await page.getByRole('button', { name: 'Delete Pasted text from this browser' }).click();
  await expect(page.getByTestId('history-kept')).toContainText('no longer kept');
  await page.reload();
  await expect(page.getByText('This URL has no history.')).toBeVisible();
});

test('the page of Porcupine has negative clients, and a long list has pages @details', async ({ lab, page }) => {
  const calls = ["put('x', 'a')", "get('x') -> ''"].map((Description, at) => ({
    ClientId: at - 1,
    Start: 10 * at,
    End: 10 * at + 5,
    Description,
  }));
  const data = JSON.stringify({ Partitions: [{ History: calls, PartialLinearizations: [] }], Annotations: [] });
  await lab.open();
  await dropped(page, 'test.html', `<!DOCTYPE html>\n<html><script>\nconst data = ${data}\n</script></html>`);
  await expect(culprits(page)).toHaveText([/^\s*C-1, /, /^\s*C0, /]);

  // A search that has stopped at its limit leaves many calls.
  await page.locator('kvraft-history-screen').evaluate((screen) => {
    const view = screen as unknown as { judged: { contradiction: { culprits: number[] } }; requestUpdate(): void };
    view.judged.contradiction.culprits = Array.from({ length: 70 }, (_, at) => at % 2);
    view.requestUpdate();
  });
  await expect(culprits(page)).toHaveCount(50);
  await page.getByRole('button', { name: 'Later calls' }).click();
  await expect(culprits(page)).toHaveCount(20);
  await expect(page.getByTestId('history-culprits')).toContainText('51 to 70 of 70');
});

test('a history that the browser cannot keep says so, and Forward still shows it @details', async ({ lab, page }) => {
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  await lab.open();
  await dropped(page);
  await expect(page.getByTestId('history-kept')).toContainText('this browser cannot keep it');
  await page.goBack();
  await expect(verdict(page)).toHaveCount(0);
  await page.goForward();
  await expect(culprits(page)).toHaveCount(3);
});

test('among 3,000 calls of 60 clients, the contradicting ones have labels @details', async ({ lab, page }) => {
  const lines = Array.from({ length: 3000 }, (_, at) => put(100 + (at % 60), 10 * at, 'y', `v${at}`));
  [lines[0], lines[1], lines[2999]] = [put(100, 0, 'x', 'a'), put(101, 10, 'x', 'b'), get(159, 29_990, 'x', 'a')];
  await lab.open();
  await dropped(page, 'long.jsonl', lines.join('\n'));
  const texts = await exported(page);
  expect(texts.filter((text) => /^C\d+$/.test(text))).toHaveLength(60);
  expect(texts.filter((text) => /^(?!C\d).* → /.test(text))).toHaveLength(3);
  await culprits(page).last().getByRole('button').click();
  await expect(page.getByTestId('plot-tip')).toContainText('C159, line 3000');
  await expect(page.getByTestId('plot-tip')).toBeInViewport();
});

test('the files of single clients get no verdict one by one @tools', async ({ lab, page }) => {
  await lab.open('?lang=en');
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    for (const [name, line] of Object.entries({
      'writer.jsonl': '{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}',
      'reader.jsonl': '{"client":2,"call":20,"return":29,"op":"get","key":"x","answer":"no-key"}',
    }))
      dataTransfer.items.add(new File([line], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  });
  await expect(page.getByText('A history is checked only as one file.')).toBeVisible();
  await expect(page.getByText('The history is linearizable.')).toHaveCount(0);
});

test('a dropped log says how many tests failed, and histories open from its room @tools', async ({ lab, page }) => {
  const drop = (text: string): Promise<void> =>
    page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], 'dropped.txt'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    }, text);
  const log = '--- PASS: TestA (1.00s)\n--- FAIL: TestB (1.00s)\n--- FAIL: TestC (1.00s)\n';
  await lab.open('?lang=en');
  await drop(log);
  await expect(page.getByTestId('own-door').getByRole('heading', { level: 2 })).toHaveText('2 of 3 tests failed.');
  await drop('C1: |-Put(term,1)-| |-Put(term,2)->ErrMaybe-|\nC2:                 |-Get(term)->ErrNoKey-|');
  await expect(page.getByText('The history is not linearizable.').first()).toBeVisible();
  await drop('\u001b[1m{\u001b[0m"client":1,"call":0,"return":9,"op":"get","key":"x","answer":"no-key"}');
  await expect(page.getByTestId('history-verdict')).toHaveText('The history is linearizable.');
});
