import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

import { problems } from './axe.ts';
import { expect, test, type LabPage, type Locator, type Page } from './lab.ts';

const trace = (name: string): string => readFileSync(new URL(`../traces/${name}.jsonl`, import.meta.url), 'utf8');
const lines = (...all: readonly object[]): string => all.map((line) => `${JSON.stringify(line)}\n`).join('');
const TWICE = 'S0 voted twice in term 4: for S2, then for S1.';

const LOG = `Test (3A): election after network failure ...
003410 TIMR S0 election timeout, converting to candidate in T2
003415 VOTE S1 votes for S0 in T2
003423 LEAD S0 achieved Majority for T2 (2), converting to leader
003424 LEAD S2 achieved Majority for T2 (2), converting to leader
003430 INFO S1 <img src=x> says hello
`;

async function enter(lab: LabPage, query = 'lang=en'): Promise<Locator> {
  await lab.open(`?seed=42&${query}#own-raft`);
  await expect(lab.page.getByTestId('own-door')).toBeVisible();
  return lab.page.locator('kvraft-own-raft');
}

async function sample(lab: LabPage, query?: string): Promise<Locator> {
  const room = await enter(lab, query);
  await room.getByTestId('own-sample').click();
  await expect(room.getByTestId('own-headline')).toHaveText('S1 became leader of term 4, which S2 already led.');
  return room;
}

/** Goes from the two leaders of the sample to the second vote. */
async function secondVote(room: Locator): Promise<void> {
  await show(room, 'findings');
  await room.getByTestId('own-findings').getByTitle(TWICE).click();
  await expect(room.getByTestId('own-headline')).toBeFocused();
  await room.getByTestId('own-story').getByRole('button').last().click();
}

/** Presses switches, or tabs in a narrow window. */
async function show(room: Locator, ...panels: readonly string[]): Promise<void> {
  for (const panel of panels) await room.locator(`button[data-panel=${panel}]`).click();
}

const choose = (room: Locator, text: string, name = 'raft.jsonl'): Promise<void> =>
  room.getByTestId('own-file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

async function drop(page: Page, text: string, name: string): Promise<void> {
  await page.evaluate((file) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([file.text], file.name));
    document.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, { text, name });
}

test('the door is on the first screen, has an address, and leaves the laboratory as it was @details', async ({ lab, page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await lab.open();
  expect(fetched.filter((url) => /kvraft_tools|\/room/.test(url))).toEqual([]);
  await page.getByRole('button', { name: 'Debug your lab' }).click();
  await expect(page).toHaveURL(/#own-raft$/);
  const time = await lab.ask((app) => app.time);
  await expect(page.getByTestId('own-steps').locator('.command code')).toHaveText([/^\s*cargo install /, 'kvraft-lab hunt']);
  await expect(page.getByTestId('own-tap')).toContainText('go run kvraft-tap.go -hunt');
  const tap = await page.getByRole('link', { name: 'Download the tap' }).getAttribute('href');
  expect(await (await page.request.get(tap ?? '')).text()).toContain('package main');
  await page.getByTestId('own-sample').click();
  await page.getByRole('slider').press('End');
  await page.keyboard.press('k');
  await page.goBack();
  await expect(page.getByTestId('more')).toBeVisible();
  expect(await lab.ask((app) => [app.time, app.playing])).toEqual([time, false]);
  await page.goForward();
  await expect(page.getByTestId('own-headline')).toBeVisible();
});

test('the header has room for the door in the narrowest window of each desktop layout @details', async ({ lab, page }) => {
  await lab.open();
  for (const width of [800, 1000, 1100, 1400]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(page.getByRole('button', { name: 'Debug your lab' })).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('more')).toBeInViewport({ ratio: 1 });
  }
});

test('the answer is a sentence, a variable and a place, with its story and its rule @tools @journey', async ({ lab }) => {
  const room = await sample(lab);
  await expect(room.getByTestId('own-headline')).toBeFocused();
  await secondVote(room);
  await expect(room.getByTestId('own-headline')).toHaveText(TWICE);
  await expect(room.getByTestId('own-clue')).toContainText(/votedFor was -1.*election\.go:34/s);
  await show(room, 'tests', 'judges', 'space-time');
  await expect(room.getByTestId('own-tests')).toContainText(/✗\s+violation\s+The test passes, but its run violates 2 properties\./);
  await expect(room.getByTestId('own-promises')).toContainText('A recorded run has 16 checkers.');
  await expect(room.getByTestId('own-facts').locator('td:last-child')).toHaveText(Array(5).fill(/^(now|crashed|[\d.]+ m?s)$/));
  await expect(room.getByTestId('own-why')).not.toContainText('A crash loses the vote');
  await expect(room.getByRole('link', { name: 'Take the lesson' })).toHaveAttribute('href', /\?lesson=who-may-lead/);
  for (const answer of ['broken', 'holds', 'untold']) await expect(room.locator(`li[data-standing=${answer}]`).first()).toBeVisible();

  const granted = room.getByTestId('own-facts').locator('[data-server="0"] td').nth(1);
  await expect(granted).toHaveText('S2, S1');
  await room.getByTestId('own-story').getByRole('button').filter({ hasText: 'S0 → S2 VoteGranted true' }).click();
  await expect(granted).toHaveText('S2');
  await show(room, 'lines');
  await expect(room.getByTestId('own-source')).toContainText('"VoteGranted":true');

  await room.getByRole('button', { name: /^S4 term 3 leader/ }).press('Enter');
  await room.getByRole('menuitem', { name: 'Inspect' }).press('Enter');
  await expect(room.getByTestId('own-inspector').getByRole('row', { name: /votedFor/ })).toContainText(/m?s ago/);
  await room.getByTestId('plot').press('ArrowLeft');
  await expect(room.getByTestId('plot-says')).toContainText('S0 → S2 VoteGranted true');

  await room.getByTestId('own-search').fill('is the LEADER');
  await room.getByTestId('own-lines').press('Home');
  await expect(room.getByTestId('own-source')).toContainText('is the leader of term 1');

  for (const button of ['more', 'language', 'more']) await room.page().getByTestId(button).click();
  await expect(room.getByTestId('own-headline')).toHaveText('S0 在任期 4 投了两次票：先给 S2，又给 S1。');
  await expect(room.getByText('原因可能是更早的那次违反。')).toBeVisible();
  await room.locator('li[data-standing=broken] > button').last().click();
  await expect(room.getByTestId('own-headline')).toContainText('S1 成为任期 4 的领导者');
});

test('a correct Raft runs beside it on one clock, and opens in the laboratory @details', async ({ lab, page }) => {
  const room = await sample(lab);
  await room.getByTestId('own-story').getByRole('button').last().click();
  await show(room, 'beside');
  await expect(room.getByTestId('own-same').locator('dd')).toContainText(['S2 and S1 won term 4', 'S2 won term 4']);
  const found = Number((await room.locator('kvraft-own-result').getByTestId('clock').innerText()).replaceAll(/\D/g, ''));
  await room.getByTestId('own-beside').click();
  await expect(room.getByTestId('own-correct')).toContainText('S2 leads term 4');
  await room.getByRole('slider').press('Home');
  for (const side of ['own-yours', 'own-correct']) await expect(room.getByTestId(side)).toContainText('no leader');
  await room.locator('kvraft-own-result').getByTestId('play').click();
  await expect(room.getByTestId('own-correct')).toContainText('leads term');
  await room.getByTestId('own-scenario').click();
  await expect(page.getByTestId('story')).toContainText('ReElection3A on a correct Raft');
  await expect.poll(() => lab.ask((app) => [app.view.servers.length, app.time, app.playing])).toEqual([5, found - 100, false]);
});

test('clean runs, a standstill and calls of clients, dropped anywhere @details', async ({ lab, page }) => {
  await lab.open();
  const room = page.locator('kvraft-own-raft');
  await drop(page, trace('clean').repeat(2), 'any-name.txt');
  await expect(room.getByTestId('own-headline')).toHaveText(/No property violated in \d+ runs/);
  await expect(room.getByTestId('own-clue')).toContainText('this is no proof');
  expect(await problems(page)).toEqual([]);
  await drop(page, trace('stall'), 'raft.jsonl');
  await expect(room.getByTestId('own-headline')).toContainText('Time stands still');
  await expect(room.getByTestId('own-stall')).toContainText(/\.go:\d+/);
  await show(room, 'findings');
  await expect(room.getByTestId('own-findings')).toContainText(/Why the run stops\s+Time stands still/);
  expect(await problems(page)).toEqual([]);
  const call = { e: 'call', client: 1, key: 'x' };
  await drop(page, lines({ ...call, op: 'put', value: '1', answer: 'OK', call: 1, return: 2 }, { ...call, op: 'get', answer: { value: '2' }, call: 3, return: 4 }), 'raft.jsonl');
  await expect(room.getByTestId('verdict')).toHaveClass(/broken/);
});

test('the failed test is in sight among many, and the logs open at the entry of the finding @details', async ({ lab }) => {
  const room = await enter(lab);
  const passed = Array.from({ length: 30 }, (_, i) => lines({ e: 'run', test: `Test${i}` }, { e: 'test', ok: true }));
  await choose(room, passed.join('') + trace('lost-entry'));
  await show(room, 'tests');
  await expect(room.getByTestId('own-tests').locator('[aria-current=true]')).toBeInViewport();
  await room.getByTestId('own-story').getByRole('button').first().click();
  const logs = room.locator('kvraft-logs');
  const { x, width } = (await logs.locator('.outline.lit').first().boundingBox())!;
  const index = await logs.locator('.indexes span').evaluateAll(
    (all, middle) => all.find((each) => Math.abs(each.getBoundingClientRect().x - middle) < 15)?.textContent,
    x + width / 2,
  );
  await expect(room.getByTestId('own-headline')).toContainText(new RegExp(`(index|entry) ${index}\\b`));
});

test('what a trace does not say is shown as unknown @details', async ({ lab }) => {
  const room = await enter(lab);
  const args = { Term: 2, PrevLogIndex: 2, PrevLogTerm: 1, Entries: ['2:<b>x</b>'] };
  await choose(room, lines({ e: 'run', servers: 3, first: 0 }, { e: 'send', m: 1, s: 0, to: 1, rpc: 'append', args }));
  await expect(room.getByRole('button', { name: 'S2 term – role unknown log – · commit –' })).toBeVisible();
  await expect(room.locator('[data-log="1"] [data-index="1"]')).toHaveAccessibleName('entry 1, not in this trace');
  await expect(room.locator('[data-log="1"] [data-index="3"]')).toHaveAccessibleName(/entry 3, term 2.*seen only in messages/);
  await expect(room.locator('[data-log="1"] [data-index="3"] .cell')).toHaveText('<b>x</b>');
});

test('a log says how it was read, and keeps its lines @details', async ({ lab, page }) => {
  const room = await enter(lab);
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, LOG);
  await expect(room.getByTestId('own-reading')).toContainText(/dslogs · 3 servers · \d+ % of the lines/);
  await expect(room.getByTestId('own-reading')).toContainText('003424 LEAD S2');
  expect(await problems(page)).toEqual([]);
  await room.getByTestId('own-show').click();
  await show(room, 'lines');
  await expect(room.getByTestId('own-lines')).toContainText('<img src=x> says hello');

  await room.getByTestId('own-another').click();
  await room.getByTestId('own-paste').fill('Dear diary');
  await room.getByTestId('own-read').click();
  await expect(room.getByTestId('own-reading')).toContainText(/No run was found.*Dear diary/s);
  await choose(room, lines({ e: 'run' }, { e: 'commit', s: 1 }));
  await expect(room.getByRole('alert')).toHaveText('raft.jsonl Line 2: The field index is missing.');
});

test('the headline of a log claims no more than its lines show @details', async ({ lab }) => {
  const room = await enter(lab);
  const read = (buffer: Buffer): Promise<void> =>
    room.getByTestId('own-file').setInputFiles({ name: 'raft.log', mimeType: 'text/plain', buffer });
  const begun = 'Test (3B): rejoin ...\nS1 naps\n';
  for (const [log, headline] of [
    [`${begun}--- FAIL: TestRejoin3B (1.00s)\n`, 'Rejoin3B fails. These lines say too little'],
    [`${begun}apply error: commit index=4 server=1 7 != server=0 8\n`, 'S1 applied 7 at index 4'],
    [`${begun}S1 T1 becomes leader\nsignal: killed\n`, 'has no result'],
    [`${begun}S1 T1 becomes leader\n--- FAIL: TestRejoin3B (1.00s)\n`, 'Rejoin3B fails. Only 1 of 16 properties could be checked.'],
    [`${begun}S1 T1 becomes leader\n  ... Passed --\n`, /^Only 1 of 16 properties could be checked\.$/],
    ['S0 T3 becomes leader\nS1 T3 becomes leader\n', 'Lines 1 and 2 show two leaders of term 3'],
  ] as const) {
    await read(gzipSync(log));
    await expect(room.locator('.found')).toContainText(headline);
  }
  await room.getByTestId('own-one-cluster').click();
  await expect(room.locator('.found')).toContainText('S1 became leader of term 3');
  await read(Buffer.from('PK\x03\x04\x14\0'));
  await expect(room.getByRole('alert')).toContainText('unpack it');
});

test('a comparison without a difference has one row, and says so @details', async ({ lab }) => {
  const room = await enter(lab);
  await choose(room, trace('double-vote'));
  await secondVote(room);
  await show(room, 'lines');
  // Up to the second vote: the second leader is not yet elected.
  const last = Number(/\d+/.exec(await room.getByTestId('own-source').innerText())?.[0]);
  await choose(room, trace('double-vote').split('\n').slice(0, last).join('\n'));
  await expect(room.getByTestId('own-source')).toBeHidden();
  await show(room, 'beside');
  await expect(room.getByTestId('own-same').locator('dt')).toHaveText(['Both']);
  await expect(room.getByTestId('own-same')).toContainText(/S2 won term 4\s+No difference shows here/);
});

test('on a phone, a run opens at its headline @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 500 });
  const room = await enter(lab);
  await choose(room, LOG, 'raft.log');
  await room.getByTestId('own-show').click();
  await expect(room.getByTestId('own-headline')).toBeInViewport({ ratio: 1 });
});

test('a Chinese finding has no English @details', async ({ page }) => {
  // An address without a run loads only the texts of the first screen.
  await page.goto('./?lang=zh-CN#own-raft');
  const room = page.locator('kvraft-own-raft');
  await room.getByTestId('own-sample').click();
  await expect(room.getByTestId('own-rule')).toContainText('只有进入新任期才清除它');
  await choose(room, trace('stall'));
  await expect(room.getByTestId('own-stall')).toBeVisible();
  await show(room, 'tests');
  // An older trace has the tap's sentence only in English.
  await expect(room.getByTestId('own-tests')).toContainText('S0 waits at raft.go:136 with the lock');
});

test('a chosen file is read again after it has changed @details', async ({ lab, page }) => {
  const room = await enter(lab);
  // The system's dialog cannot be driven, so the test plays its part.
  const write = (text: string): Promise<void> =>
    page.evaluate((content) => {
      const own = Object.assign(window, {
        written: new File([content], 'raft.jsonl'),
        showOpenFilePicker: async () => [{ kind: 'file', getFile: async (): Promise<File> => own.written }],
      });
    }, text);
  await write(trace('double-vote'));
  await room.getByTestId('own-choose').click();
  await expect(room.getByTestId('own-again')).toContainText('The page reads the file again.');
  await write(trace('clean'));
  await expect(room.getByTestId('own-headline')).toContainText('No property violated');
  await expect(room.getByTestId('own-about')).toContainText('read again at');
});

for (const [width, height, query] of [[1440, 900, 'lang=en&theme=light'], [390, 844, 'lang=zh-CN&theme=dark']] as const) {
  test(`every view is accessible and fits at ${width} px @details`, async ({ lab, page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    const check = async (): Promise<void> => {
      // Only at the end of the page does the time line cover no button.
      await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
      expect.soft(await problems(page)).toEqual([]);
      expect.soft(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    };
    const room = await enter(lab, query);
    await check();
    await choose(room, trace('lost-entry'));
    await expect(room.getByTestId('own-story')).toBeVisible();
    const switches = ['findings', 'tests', 'judges', 'inspect', 'space-time', 'lines', 'beside'];
    for (const panels of width < 1000 ? [[], ['cluster'], ['inspect'], ['space-time'], ['beside']] : [[], switches]) {
      await show(room, ...panels);
      if (panels.includes('beside')) await expect(room.getByTestId('own-same')).toBeVisible();
      await check();
    }
  });
}
