import { elected, expect, test, type LabPage } from './lab.ts';

/** The simulation goes on, whatever was typed. */
async function goesOn(lab: LabPage): Promise<void> {
  const before = await lab.ask((app) => app.time);
  await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(before);
}

test.afterEach(({ lab }) => goesOn(lab));

/** One error of the core, and one of the page. `www/test/errors.test.ts` has all codes. */
const BAD_LINES = [
  ['put x hello world', 'extra-argument'],
  ['speed fast', 'bad-speed'],
] as const;

test('each bad line is an error with its code, and a caret marks the wrong word @details', async ({ lab, page }) => {
  await lab.open();
  for (const [i, [line, code]] of BAD_LINES.entries()) {
    await test.step(`${line} is an error: ${code}`, async () => {
      await lab.type(line);
      await expect(lab.errors).toHaveCount(i + 1);
      await expect(lab.errors.last()).toHaveAttribute('data-code', code);
      await expect(lab.errors.last()).toContainText(/\w+.*\./);
      // The typed line stays visible.
      await expect(page.getByTestId('console-echo').last()).toContainText(line);
      await goesOn(lab);
    });
  }
  const caret = lab.errors.and(page.locator('[data-code=extra-argument]')).locator('.caret');
  await expect(caret.locator('div').last()).toHaveText('put x hello ^');
});

test('for a value with spaces the error suggests quotes, which work @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.type('put x hello world');
  await page.getByRole('button', { name: 'put x "hello world"' }).click();
  await expect(page.getByTestId('console-input')).toHaveValue('put x "hello world"');
  await page.keyboard.press('Enter');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
});

test('pasted text is executed line by line, however it is written @details', async ({ lab, page }) => {
  await lab.open();
  await lab.show('console');
  const input = page.getByTestId('console-input');
  await lab.ask((app) => app.pause());
  await input.focus();
  const height = await input.evaluate((field) => field.clientHeight);
  await page.keyboard.insertText('crash 1 # first\ncrash ２\nput(x, “a b”)');
  await expect(input).toHaveValue(/\n.*\n/);
  expect(await input.evaluate((field) => field.clientHeight)).toBeGreaterThan(2 * height);
  await page.keyboard.press('Enter');
  await expect(input).toHaveValue('');
  expect(await input.evaluate((field) => field.clientHeight)).toBe(height);
  await expect(page.getByTestId('console-echo')).toHaveText([/crash 1 # first/, /crash 2/, /put x "a b"/]);
  expect(await lab.ask((app) => app.view.servers.map(({ status }) => status).slice(0, 3))).toEqual(['crashed', 'crashed', 'up']);
  await expect(lab.errors).toHaveCount(0);
  await lab.ask((app) => app.play());
});

test('a mistyped command suggests the nearest @details', async ({ lab, page }) => {
  await lab.open();
  await lab.type('putt x 1');
  await page.getByRole('button', { name: 'put x 1' }).click();
  await expect(page.getByTestId('console-input')).toHaveValue('put x 1');
});

test('keys and values may be emoji, or anything in quotes @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.show('inspect');
  await lab.type('speed 1/2');
  await lab.type('put 😀 "a \\"quoted\\" 🎉"');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
  await lab.type('get 😀');
  await expect(lab.replies.last()).toContainText('a "quoted" 🎉', { timeout: 15_000 });
  await expect(page.getByTestId('fields-store')).toContainText('😀');
});

test('markup is shown as text @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.show('inspect');
  await lab.type('put "<img src=x onerror=alert(1)>" "<b>bold</b>"');
  await expect(lab.replies.last()).toHaveText(/^✓ OK/, { timeout: 15_000 });
  await expect(page.getByTestId('fields-store')).toContainText('<b>bold</b>');
  await expect(page.locator('img')).toHaveCount(0);
});

test('more than a megabyte is refused in one sentence, and shown in part @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  await lab.type(`put x ${'y'.repeat(1_500_000)}`);
  await expect(lab.errors).toHaveAttribute('data-code', 'value-too-long');
  const echo = await page.getByTestId('console-echo').last().innerText();
  expect(echo.length).toBeLessThan(400);
  expect(echo).toContain('characters in all');
});

test('a crashed server cannot crash again @details', async ({ lab }) => {
  await lab.open();
  await lab.type('crash 2');
  await lab.type('crash 2');
  await expect(lab.errors).toHaveAttribute('data-code', 'already-crashed');
  await lab.type('restart 2');
  await lab.type('restart 2');
  await expect(lab.errors.last()).toHaveAttribute('data-code', 'not-crashed');
});

test('an invalid address is explained, and the page starts @details', async ({ lab, page }) => {
  await lab.open('?seed=-3&servers=99&lang=en&thme=dark');
  const notice = page.getByTestId('notice');
  await expect(notice).toContainText('seed=-3: a seed is a whole number from 0 to');
  await expect(notice).toContainText('servers=99: servers is a whole number from 1 to 9');
  await expect(notice).toContainText('“thme”');
  await expect(page.locator('[data-server]')).toHaveCount(5);
  await notice.getByRole('button').click();
  await expect(notice).toHaveCount(0);
});

for (const [query, en, zh] of [
  ['?preset=labb', 'preset is paper, production or lab', 'preset 应为 paper、production 或 lab'],
  ['?network.delay=30-5', 'network.delay Expected [least, greatest]', 'network.delay 应为 [最小值, 最大值]'],
  ['#r=AbC!', 'The character `!` at 4', '第 4 个字符“!”不能出现在链接中'],
] as const) {
  test(`${query} is explained in both languages, and the page starts @details`, async ({ lab, page }) => {
    for (const [lang, told] of [['en', en], ['zh-CN', zh]] as const) {
      await page.goto('about:blank');
      await lab.open(query.startsWith('#') ? `?lang=${lang}${query}` : `${query}&lang=${lang}`);
      await expect(page.getByTestId('notice')).toContainText(told);
      await expect(page.locator('[data-server]')).toHaveCount(5);
    }
  });
}

const scenario = (more: object): string =>
  JSON.stringify({ format: 1, id: 'x', title: { en: 'X' }, until: 100, steps: [], ...more });

test('pasted text that cannot be opened is explained with its place in both languages; nothing is lost @details', async ({
  lab,
  page,
}) => {
  test.setTimeout(120_000);
  for (const lang of ['en', 'zh-CN'] as const) {
    await elected(lab, `?seed=42&lang=${lang}`);
    await lab.ask((app) => {
      app.pause();
      app.run('crash 2');
    });
    const before = await lab.ask((app) => `${app.seed} ${app.time} ${app.hash}`);
    await lab.topic('own');
    for (const [pasted, place, en, zh] of [
      ['hello', '', 'neither a scenario file', '既不是场景文件'],
      ['https://example.org/lab', '', 'neither a scenario file', '既不是场景文件'],
      ['{ "format": 1, ', '', 'line 1, column', '不是 JSON：'],
      ['#r=AbC', '', 'The link is corrupt', '链接已损坏'],
      [scenario({ servers: 99 }), 'servers', 'from 1 to 31', '应为 1 到 31 的整数，实际是 99。'],
      [scenario({ steps: [{ at: 5, do: 'crsh 1' }] }), 'steps[0].do', 'no command', '没有“crsh”这个命令'],
      [scenario({ steps: [{ at: 5, do: 'crash 9' }] }), 'steps[0].do', 'no server 9', '没有服务器 9'],
      [scenario({ steps: [{ at: 5, doo: 'heal' }] }), 'steps[0]', 'Did you mean', '是否应为“do”？'],
    ] as const) {
      await page.getByTestId('paste').fill(pasted);
      await page.getByTestId('open-pasted').click();
      const trouble = page.getByTestId('trouble').first();
      await expect(trouble).toContainText(lang === 'en' ? en : zh);
      if (place !== '') await expect(trouble.getByTestId('trouble-place')).toHaveText(place);
      // The pasted text stays, so that it can be corrected.
      await expect(page.getByTestId('paste')).toHaveValue(pasted);
      expect(await lab.ask((app) => `${app.seed} ${app.time} ${app.hash}`)).toBe(before);
    }
    await page.keyboard.press('Escape');
    await lab.ask((app) => app.play());
  }
});

for (const [lang, text] of [['en', /There are entries 1 to \d+\./], ['zh-CN', /现有条目 1 到 \d+。/]] as const) {
  test(`an invalid index is explained beside its field: ${lang} @details`, async ({ lab, page }) => {
    await elected(lab, `?seed=42&lang=${lang}`);
    const field = page.getByTestId('log-jump');
    const message = (): Promise<string> => field.evaluate((it) => (it as HTMLInputElement).validationMessage);
    // Only long logs have the field.
    await lab.ask((app) => {
      app.run('all work 5 10');
      app.seek(app.time + 3000);
    });
    for (const bad of ['abc', '-1', '1.5']) {
      await field.fill(bad);
      await field.press('Enter');
      await expect.poll(message).toMatch(text);
      await expect(field).toHaveValue(bad);
      await expect(field).toBeFocused();
    }
    // An index beyond the last entry means the last entry.
    await field.fill('99999');
    await lab.ask((app) => app.pause());
    await field.press('Enter');
    expect(await message()).toBe('');
    const last = await lab.ask((app) => Math.max(...app.view.servers.map(({ lastIndex }) => lastIndex)));
    await expect(page.getByTestId('entry-card').locator('b')).toHaveText(String(last));
    await lab.ask((app) => app.play());
  });
}

test('a bookmark may have any name: it is text, and part of the link @details', async ({ lab, page }) => {
  await lab.open();
  await lab.leader();
  const names = ['<b>bold</b>', '"a', "a'b,c:d&e=f #", 'a' + '😀'.repeat(70)];
  for (const [i, name] of names.entries()) {
    await lab.type(`goto ${100 + i}`);
    await lab.type(`bookmark ${name}`);
  }
  await expect(page.locator('[data-bookmark]')).toHaveCount(4);
  await lab.dialog('share');
  const link = page.getByTestId('link');
  await expect(link).toHaveValue(/&b=100:/);
  const address = await link.inputValue();
  await page.goto('about:blank');
  await page.goto(address);
  await expect(page.locator('[data-bookmark]')).toHaveCount(4);
  await expect(page.locator('[data-bookmark="100"]')).toContainText('<b>bold</b>');
  await expect(page.locator('[data-bookmark="102"]')).toContainText("a'b,c:d&e=f #");
  await lab.ask((app) => app.ready);
  await lab.ask((app) => app.play());
});

test('an invalid seed is explained where it was typed, and the run goes on @details', async ({
  lab,
  page,
}) => {
  await lab.open();
  await lab.dialog('settings');
  const seed = page.locator('[data-setting=seed] input');
  await seed.fill('-5');
  await seed.press('Enter');
  await expect(page.getByTestId('setting-wrong')).toContainText('a whole number from 0 to 18446744073709551615');
  await expect(seed).toBeFocused();
  expect(await lab.ask((app) => app.seed)).toBe('42');
});
