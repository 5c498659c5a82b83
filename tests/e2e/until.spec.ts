import { expect, test, type LabPage } from './lab.ts';

const time = (lab: LabPage): Promise<number> => lab.ask((app) => app.time);
const says = (lab: LabPage) => lab.page.getByTestId('console-output');

/** A leader, and time is paused. */
async function led(lab: LabPage, query = '?seed=42&lang=en&speed=4'): Promise<void> {
  await lab.open(query);
  await lab.ask((app) => {
    app.pause();
    app.seek(800);
  });
}

test('time runs until a condition is true, says when, and pauses @details', async ({ lab }) => {
  await led(lab);
  await lab.type('until leader');
  await expect(says(lab)).toContainText('Already so at 800 ms: a server leads.');
  await lab.type('put x 1');
  await lab.type('until applied 2 on 5');
  await expect(says(lab)).toContainText('Time runs until entry 2 is applied on 5 or more.');
  await expect(says(lab)).toContainText(/At \d+ ms: entry 2 is applied on 5 or more\./);
  expect(await lab.ask((app) => app.playing)).toBe(false);
  expect(await lab.ask((app) => Math.min(...app.view.servers.map((each) => each.lastApplied)))).toBe(2);
  // Once the condition was true, time runs freely again.
  const then = await time(lab);
  await lab.ask((app) => app.play());
  await expect.poll(() => time(lab)).toBeGreaterThan(then + 200);
});

test('any condition of a scenario works, and an invalid one is reported with its column @details', async ({ lab }) => {
  await led(lab);
  await lab.type('crash leader');
  await lab.type('until {"role":"candidate","server":"S1"}');
  await expect(says(lab)).toContainText(/Time runs until S1 is candidate/);
  await lab.ask((app) => app.pause());
  for (const [line, told] of [
    ['until moon', 'Nothing is known as “moon” here.'],
    ['until violation moon', 'is unknown here'],
  ] as const) {
    await lab.type(line);
    await expect(lab.errors.last()).toContainText(told);
  }
  await expect(lab.errors.first().locator('.caret div').last()).toHaveText('until ^');
  // Clicked by a Chinese reader.
  await (await lab.menu('more')).getByTestId('language').click();
  await lab.page.keyboard.press('Escape');
  await lab.type('until moon');
  await expect(lab.errors.last()).toContainText('这里不认识“moon”。');
});

test('goto reaches a time that has not been simulated, within a limit @details', async ({ lab }) => {
  await led(lab);
  await lab.type('goto 5000');
  await expect(says(lab)).toContainText('Now at 5 000 ms.');
  expect(await time(lab)).toBe(5000);
  expect(await lab.ask((app) => app.playing)).toBe(false);
  await lab.type('goto 700');
  await expect.poll(() => time(lab)).toBe(700);
  await lab.type('goto 99999999');
  await expect(lab.errors.last()).toContainText('more than an hour beyond what has been seen');
  expect(await time(lab)).toBe(700);
});

test('a split vote can be provoked, and undone as one action @details', async ({ lab, page }) => {
  await led(lab);
  await lab.show('console');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('election timers fire');
  await page.keyboard.press('Enter');
  const terms = (): Promise<string> => lab.ask((app) => app.view.servers.map((each) => `${each.role} ${each.term}`).join());
  await expect.poll(terms).toBe('candidate 2,candidate 2,candidate 2,leader 1,candidate 2');
  await page.locator('h1').click();
  await page.keyboard.press('Control+z');
  await expect(says(lab)).toContainText('before: timeout 1');
  await expect.poll(terms).toBe('follower 1,follower 1,follower 1,leader 1,follower 1');
});

test('a leader crashes in the middle of a step: it has stored entries that it never sent @details', async ({ lab, page }) => {
  await led(lab);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('halfway through its next step');
  await page.keyboard.press('Enter');
  await lab.type('put x 1');
  await lab.ask((app) => app.play());
  await expect(lab.server(4)).toHaveAttribute('data-status', 'crashed');
});

test('message names and the narrator’s level are in the palette, too @details', async ({ lab, page }) => {
  await led(lab);
  const choose = async (typed: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.getByTestId('palette-input').fill(typed);
    await page.keyboard.press('Enter');
  };
  await choose('message names');
  await expect(page.getByLabel('Names of messages')).toBeChecked();
  await choose('expert');
  await expect(page.getByLabel('Expert notation')).toBeChecked();
});
