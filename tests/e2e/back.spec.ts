/** The browser's Back and Forward, and the way from a scenario to the reader's own run. */
import { expect, still, test, type LabPage } from './lab.ts';

test.use({ reducedMotion: 'reduce' });

const moment = (lab: LabPage) => lab.ask((app) => [app.hash, app.time, app.branch, app.playing]);

/** A typed `goto` beyond the end of the run takes several frames. */
async function momentAt(lab: LabPage, time: number): ReturnType<typeof moment> {
  await expect.poll(() => lab.ask((app) => app.time)).toBe(time);
  return moment(lab);
}

async function openScenario({ page }: LabPage, id: string): Promise<void> {
  await page.locator('#learn').evaluate((list: HTMLElement) => list.showPopover());
  await page.locator(`[data-entry="scenario/${id}"]`).dispatchEvent('click');
  await expect(page).toHaveURL(new RegExp(`scenario=${id}`));
}

test('Back and the way home return to the reader’s run with its branches, and Forward to the step', async ({
  lab,
  page,
}) => {
  await still(lab);
  await lab.type('goto 600\ncrash 1\ngoto 700');
  const own = await momentAt(lab, 700);
  await openScenario(lab, 'figure-8');
  await page.getByTestId('next-caption').click();
  await expect(page).toHaveURL(/caption=2/);
  await page.goBack();
  await expect.poll(() => moment(lab)).toEqual(own);
  await page.goForward();
  await expect(page.getByTestId('slide')).toBeVisible();
  await expect(page).toHaveURL(/figure-8&caption=2/);
  await openScenario(lab, 'figure-7');
  await page.getByTestId('home').click();
  await expect.poll(() => moment(lab)).toEqual(own);
  await expect(page).toHaveURL(/\?lang=en#r=.*&at=700&/);
});

test('the reader’s run outlasts a reload in a scenario @details', async ({ lab, page }) => {
  await still(lab);
  const own = await moment(lab);
  await openScenario(lab, 'figure-8');
  await page.reload();
  await expect(page.getByTestId('slide')).toBeVisible();
  await page.goBack();
  await expect.poll(() => moment(lab)).toEqual(own);
});

test('Back and Forward pass the page, Build and a lesson in their order @details', async ({ lab, page }) => {
  const screens = [page.getByTestId('act-crash'), page.locator('.cm-editor'), page.locator('kvraft-lesson')] as const;
  await still(lab);
  const own = await moment(lab);
  await page.getByTestId('build').first().click();
  await expect(screens[1]).toBeVisible();
  await lab.dialog('learn');
  await page.getByTestId('begin').click();
  await expect(screens[2]).toBeVisible();
  for (const [way, shown] of [
    [-1, 1],
    [-1, 0],
    [1, 1],
    [1, 2],
    [-2, 0],
  ] as const) {
    await page.evaluate((steps) => history.go(steps), way);
    await expect(screens[shown]).toBeVisible();
  }
  expect(await moment(lab)).toEqual(own);
});

test('a language or a theme in the URL does not skip the introduction @details', async ({ lab, page }) => {
  await lab.open('?lang=zh-CN&theme=dark');
  await expect(page.getByTestId('headline')).toContainText('五台服务器');
});

test('the way home returns to the latest state of the reader’s run, whatever was done in the scenario @details', async ({
  lab,
  page,
}) => {
  await still(lab);
  await openScenario(lab, 'figure-8');
  await page.goBack();
  await expect(page.getByTestId('slide')).toBeHidden();
  await momentAt(lab, 800);
  await lab.type('goto 600\ncrash 2\ngoto 900');
  const own = await momentAt(lab, 900);
  await page.goForward();
  await expect(page.getByTestId('slide')).toBeVisible();
  for (let round = 0; round < 5; round++)
    await lab.ask((app) => ['isolate 1', 'reset'].forEach((line) => app.run(line)));
  await page.getByTestId('home').click();
  await expect.poll(() => moment(lab)).toEqual(own);
});

test('Back returns to the attempt at a challenge @details', async ({ lab, page }) => {
  await lab.open('?challenge=elect-s5&lang=en');
  await lab.type('partition 1 2 | 3 4 5\ngoto 50');
  const attempt = await momentAt(lab, 50);
  await openScenario(lab, 'figure-8');
  await page.goBack();
  await expect.poll(() => moment(lab)).toEqual(attempt);
  await expect(page.locator('kvraft-challenge')).toBeVisible();
});

test('the run outlasts a reload in the room, and one after Forward @details', async ({ lab, page }) => {
  const reloadAndReturn = async (own: unknown): Promise<void> => {
    await page.reload();
    await lab.ask((app) => app.ready);
    await page.goBack();
    await expect(page.getByTestId('act-crash')).toBeVisible();
    await expect.poll(() => moment(lab)).toEqual(own);
  };
  await still(lab);
  await lab.ask((app) => app.openOwnRaft());
  await reloadAndReturn(await moment(lab));
  await openScenario(lab, 'figure-8');
  await page.goBack();
  await expect(page.getByTestId('slide')).toBeHidden();
  await momentAt(lab, 800);
  await lab.type('crash 2\ngoto 900');
  const own = await momentAt(lab, 900);
  await page.goForward();
  await expect(page.getByTestId('slide')).toBeVisible();
  await reloadAndReturn(own);
});

test('Undo leaves a scenario its entry @details', async ({ lab, page }) => {
  await still(lab);
  await openScenario(lab, 'figure-8');
  await lab.ask((app) => app.undo());
  await expect(page).toHaveURL(/\?lang=en#r=/);
  await page.goBack();
  await expect(page.getByTestId('slide')).toBeVisible();
});

for (const query of ['?seed=42&lang=en', '?challenge=elect-s5&lang=en'])
  test(`a reload keeps all branches of ${query}, also those behind Back @details`, async ({ lab, page }) => {
    await lab.open(query);
    await lab.type('partition 1 2 | 3 4 5\ngoto 90\ngoto 50\nheal\ngoto 70');
    const own = await momentAt(lab, 70);
    expect(own[2]).toBeGreaterThan(0);
    await page.reload();
    await lab.ask((app) => app.ready);
    expect(await moment(lab)).toEqual(own);
    await openScenario(lab, 'figure-8');
    await page.reload();
    await lab.ask((app) => app.ready);
    await page.goBack();
    await expect.poll(() => moment(lab)).toEqual(own);
    await expect(page.locator('kvraft-challenge')).toHaveCount(query.includes('challenge') ? 1 : 0);
  });
