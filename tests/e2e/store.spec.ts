import { problems } from './axe.ts';
import { SIZES, expect, still, test, type LabPage, type Locator } from './lab.ts';

const field = ({ page }: LabPage, name: 'Key' | 'Value'): Locator => page.getByRole('textbox', { name, exact: true });
const row = ({ page }: LabPage, id: number): Locator => page.locator(`[data-store="${id}"]`);
const settle = (lab: LabPage): Promise<void> =>
  lab.ask((app) => {
    app.pause();
    app.seek(app.time + 400);
  });

/** The end of the introduction: S3 leads, city is Rio, and time is paused. */
async function introduced(lab: LabPage): Promise<void> {
  await lab.page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  await lab.page.getByRole('button', { name: 'Skip intro' }).click();
  await expect(lab.page.getByTestId('headline')).toContainText('How does that work?');
}

async function send(lab: LabPage, verb: string, key: string, value = ''): Promise<void> {
  await field(lab, 'Key').fill(key);
  await field(lab, 'Value').fill(value);
  await lab.page.getByRole('button', { name: verb, exact: true }).click();
}

async function choose(lab: LabPage, id: number, name: string): Promise<void> {
  await lab.server(id).click();
  await lab.page.getByRole('menuitem', { name }).click();
}

for (const [name, size] of SIZES) {
  test(`on a ${name} a newcomer puts, appends and reads a key, and sees a server lag @journey`, async ({
    lab,
    page,
  }) => {
    await page.setViewportSize(size);
    await introduced(lab);
    await send(lab, 'Put', 'sky', 'rain');
    expect(await lab.ask((app) => app.playing)).toBe(true);
    await settle(lab);
    await choose(lab, 5, 'Isolate');
    await choose(lab, 5, 'Inspect');
    await page.getByTestId('all-fields').click();
    await expect(page.getByTestId('fields-store')).toContainText('sky = rain');
    await page.getByTestId('open-S5').click();
    for (const verb of ['Append', 'Get']) {
      await send(lab, verb, 'sky', 'bow');
      await settle(lab);
    }
    await expect(page.getByTestId('headline')).toHaveText('C1 reads “rainbow”. S5 still has “rain”.');
    await expect(page.locator('[data-row="5"] .lags')).toHaveText(/\srain\s.*\(2 behind\)\s*$/s);
    await expect(page.locator('.lags')).toHaveCount(1);
    await expect(row(lab, 3).locator('.chosen')).toHaveText('rainbow');
    await page.evaluate('scrollTo(0, 0)');
    for (const each of [page.getByTestId('headline'), lab.server(1), field(lab, 'Key'), row(lab, 5)]) {
      await expect(each).toBeInViewport({ ratio: 0.99 });
    }
    expect(await problems(page)).toEqual([]);
  });
}

test('the dare is won by mouse and leads to the lesson on disks; the introduction leads to a plain write @details', async ({
  lab,
  page,
}) => {
  await introduced(lab);
  await page
    .getByRole('button', { name: /follow/i })
    .first()
    .click();
  await expect(page.locator('kvraft-stepper li')).toContainText(['request', 'log', 'copy', 'commit', 'followers']);
  await expect(page.locator('kvraft-stepper ol')).not.toContainText(/refused|retry/);
  await page.goto('robots.txt');
  await page.evaluate('localStorage.clear(); sessionStorage.clear()');
  await introduced(lab);
  for (const id of [1, 2, 3, 4]) await choose(lab, id, 'Wipe its disk');
  await expect(page.getByTestId('headline')).toHaveText('S4 has lost its disk. city is still on 1 of 5.');
  await choose(lab, 5, 'Crash');
  await expect(row(lab, 5)).toContainText('store lost');
  await choose(lab, 5, 'Wipe its disk');
  await expect(row(lab, 5).getByTitle('its disk is empty')).toBeVisible();
  await expect(page.getByTestId('headline')).toHaveText('You did it: city is gone.');
  await page.getByTestId('act-repair').click();
  await page.getByTestId('store-get').click();
  await settle(lab);
  await settle(lab);
  await expect(page.getByTestId('headline')).toHaveText('You did it: C1 finds city gone.');
  await expect(page.getByTestId('subline')).toContainText('it needs its disks');
  await page.getByRole('button', { name: 'Take the lesson on disks' }).click();
  await expect(page).toHaveURL(/lesson=disks/);
});

test('typing in the form fires no key of the page, and Enter puts unless it ends a composition @details', async ({
  lab,
  page,
}) => {
  await still(lab);
  const text = 'jk "e\\; @3 /?.,名字';
  await field(lab, 'Key').fill('');
  await page.keyboard.type(`${text}\n${text}`);
  await field(lab, 'Value').dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  expect(await lab.ask((app) => [app.time, app.playing, app.view.clients[0]?.number])).toEqual([800, false, 1]);
  await page.keyboard.press('Enter');
  await settle(lab);
  await expect(row(lab, 1).locator('.chosen')).toHaveText(text);
  await page.getByTestId('play').press('Control+z');
  await expect(row(lab, 1).locator('.chosen')).toHaveText('–');
});

test('the form says why a request waits or is refused', async ({ lab, page }) => {
  const note = page.locator('kvraft-store-form').getByRole('status');
  await lab.open('?seed=42&lang=en&clients=50&speed=0.01&at=0');
  await send(lab, 'Put', '  ');
  await expect(note).toContainText('Type a key first');
  await expect(field(lab, 'Key')).toBeFocused();
  await page.getByRole('combobox', { name: 'Client' }).selectOption('C50');
  await send(lab, 'Put', 'a', '1');
  await expect(note).toHaveText('There is no leader now. C50 keeps trying.');
  await send(lab, 'Get', 'a');
  await expect(note).toContainText('C50 sends one request at a time');
  await lab.ask((app) => app.seek(2000));
  await expect(page.getByTestId('headline')).toHaveText('C50 reads “1”.');
  await expect(note).toBeEmpty();
  await lab.ask((app) => app.seek(1500));
  await send(lab, 'Put', 'a', '2');
  await expect(page.getByTestId('subline')).toContainText('a new branch');
  await send(lab, 'Put', 'k'.repeat(2000));
  await expect(note).toContainText('1024');

  await lab.open('?challenge=first-write&lang=en');
  await expect(page.getByTestId('store-put')).toBeEnabled();
  await expect(page.getByTestId('store-append')).toBeDisabled();
  await page.getByTestId('store-append').click({ force: true });
  await expect(note).toHaveText('The challenge does not allow this request.');
  expect(await lab.ask((app) => app.view.clients[0]?.number)).toBe(0);
  await lab.open('?challenge=split-vote&lang=en');
  await expect(page.locator('kvraft-challenge')).toBeVisible();
  await expect(page.locator('kvraft-store-form')).toHaveCount(0);
});

test('every key can be chosen, for the rows, the form and the menu of a client; long values keep their end @details', async ({
  lab,
  page,
}) => {
  await still(lab);
  await lab.ask((app) => {
    for (let i = 0; i < 12; i++) app.run(`put k${i} v${i}`);
    app.run(`put 名字 ${'很长'.repeat(30)}的结尾`);
    app.seek(2500);
  });
  const stores = page.getByTestId('store-keys');
  const shown = page.locator('[data-store] .chosen');
  await expect(row(lab, 1).locator('.chosen .value').getByText('的结尾')).toBeInViewport({ ratio: 0.99 });
  const more = stores.getByRole('combobox');
  await expect(more).toHaveAccessibleName(`${14 - (await stores.getByRole('button').count())} more keys`);
  await more.selectOption('k9');
  await expect(shown).toHaveText(Array<string>(5).fill('v9'));
  await expect(field(lab, 'Key')).toHaveValue('k9');
  await more.selectOption('x');
  await expect(stores.getByRole('button', { pressed: true })).toHaveText('x');
  await field(lab, 'Key').fill('k7');
  await page.keyboard.press('Tab');
  await expect(shown.first()).toHaveText('v7');
  await page.locator('[data-client="2"]').click();
  await expect(page.locator('[data-line="c2 get k7"]')).toBeVisible();
});
