/** The run of a lesson, a challenge or a figure stays the same when the reader leaves it or passes it on. */
import type { KvraftApp } from '../../www/src/page/app.ts';
import { drop } from './drop.ts';
import { expect, type Page } from './lab.ts';
import {
  actBy,
  downloaded,
  goTo,
  isolateLeader,
  momentOf,
  openFile,
  openSheet,
  put,
  reload,
  savedFile,
  sharedLink,
  test,
} from './run-ways.ts';
import { applySettings } from './settings-sheet.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, permissions: ['clipboard-read', 'clipboard-write'] });

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
const stepOf = (page: Page) =>
  page
    .locator('kvraft-app')
    .evaluate(({ guide }: KvraftApp) => guide?.kind === 'lesson' && `${guide.id} ${guide.step + 1}`);

test.describe('a hand-in', () => {
  const CHALLENGE = '?challenge=two-leaders&lang=en';

  async function solve(page: Page) {
    await page.goto(`./${CHALLENGE}`);
    await expect(page.getByTestId('goals')).toBeVisible();
    await goTo(page, 3000);
    await isolateLeader(page);
    await goTo(page, 9000);
    await page.getByTestId('hand-in').click();
  }

  async function copiedLink(page: Page) {
    await page.getByTestId('solved-copy').click();
    await expect(page.getByTestId('solved')).toContainText(/copied/i);
    return page.evaluate(() => navigator.clipboard.readText());
  }

  async function expectNotSolvedBefore(page: Page) {
    await page.goto(`./${CHALLENGE}`);
    await page.getByTestId('challenge-again').click();
    await expect(page.getByTestId('moves')).toHaveText('Actions: 0');
  }

  for (const way of ['link', 'file']) {
    test(`opens as its solved challenge, which the receiver has not solved: ${way}`, async ({ page, visit }) => {
      await solve(page);
      const reader = await visit(way === 'link' ? await copiedLink(page) : './');
      if (way === 'file')
        await drop(reader, 'solution.json', String((await downloaded(page.getByTestId('solved-save'))).buffer));
      for (let loads = 0; loads < 2; loads++) {
        await expect(reader.locator('kvraft-challenge h2')).toHaveText('Two leaders at once');
        await expect(reader.locator('[data-reached=true]')).toHaveCount(2);
        await expect(reader.getByTestId('solved')).toBeVisible();
        expect(await momentOf(reader)).toEqual(await momentOf(page));
        await reload(reader);
      }
      await expectNotSolvedBefore(reader);
      await page.getByTestId('challenge-again').click();
      await expect(page.getByTestId('moves')).toContainText('solved this before');
    });
  }

  test('gives its receiver no credit for an added action, and offers the attempt that it replaced', async ({
    page,
    visit,
  }) => {
    await solve(page);
    const solution = String((await downloaded(page.getByTestId('solved-save'))).buffer);
    const reader = await visit(`./${CHALLENGE}`);
    await goTo(reader, 2500);
    await isolateLeader(reader);
    const attempt = await momentOf(reader);
    await drop(reader, 'solution.json', solution);
    await expect(reader.getByTestId('solved')).toBeVisible();
    await actBy(reader.getByRole('button', { name: 'Repair all' }));
    await press(reader, 'Back to the previous run');
    await expect.poll(() => momentOf(reader)).toEqual(attempt);
    await expectNotSolvedBefore(reader);
  });

  test('keeps its goals if the end of its link is cut off', async ({ page, visit }) => {
    await solve(page);
    const link = await copiedLink(page);
    const reader = await visit(link.slice(0, link.indexOf('&own=') + '&own=0'.length));
    await goTo(reader, 9000);
    await expect(reader.getByTestId('solved')).toBeVisible();
  });

  type Solution = { steps: object[]; network: object };
  const FORGED: Record<string, (solution: Solution) => Solution> = {
    'a forbidden action': (solution) => ({ ...solution, steps: [...solution.steps, { at: 8900, do: 'put sky rain' }] }),
    'another setup': (solution) => ({ ...solution, network: { delay: [40, 79] } }),
  };

  for (const [name, forge] of Object.entries(FORGED)) {
    test(`with ${name} is refused`, async ({ page, visit }) => {
      await solve(page);
      const { page: _, ...solution } = JSON.parse(String((await downloaded(page.getByTestId('solved-save'))).buffer));
      // The forger plays the changed file as a plain run, and names the challenge in its link.
      const forger = await visit('./');
      await drop(forger, 'forged.json', JSON.stringify(forge(solution)));
      await expect(forger.locator('[data-server][data-role=leader]')).toHaveCount(2);
      const reader = await visit(`${await sharedLink(forger)}&of=challenge:two-leaders`);
      await expect(reader.getByTestId('refused')).toBeVisible();
      await expect(reader.getByTestId('solved')).toBeHidden();

      const byFile = await visit('./');
      await openFile(byFile, await savedFile(reader));
      await expect(byFile.getByTestId('refused')).toBeVisible();
      await reload(byFile);
      await expect(byFile.getByTestId('refused')).toBeVisible();
      await expectNotSolvedBefore(reader);
    });
  }
});

test('a challenge in an iframe outlasts a reload of its host', async ({ page, baseURL }) => {
  const body = `<iframe src="${baseURL}?challenge=two-leaders&lang=en" width="1300" height="800"></iframe>`;
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./notes.html');
  const frame = page.frameLocator('iframe');
  const app = frame.locator('kvraft-app');
  const shown = () => app.evaluate(({ time, hash }: KvraftApp) => ({ time, hash }));
  await expect(frame.getByTestId('goals')).toBeVisible();
  await app.evaluate((it: KvraftApp) => it.seek(3000));
  await frame.locator('[data-server][data-role=leader]').click();
  await frame.getByRole('menuitem', { name: /^Isolate/ }).click();
  await app.evaluate((it: KvraftApp) => (it.pause(), it.seek(it.time + 200)));
  const attempt = await shown();
  for (let reloads = 0; reloads < 2; reloads++) {
    await page.reload();
    await expect(frame.getByTestId('moves')).toContainText('Actions: 1');
    expect(await shown()).toEqual(attempt);
  }

  await app.evaluate((it: KvraftApp) => it.seek(9000));
  await frame.getByTestId('challenge-next').click();
  await expect(frame.getByTestId('moves')).toContainText('Actions: 0');
  await app.evaluate((it: KvraftApp) => (it.seek(100), it.run('timeout S1'), it.pause(), it.seek(110)));
  const next = await shown();
  await page.reload();
  await expect(frame.locator('kvraft-challenge h2')).toHaveText('An election nobody wins');
  expect(await shown()).toEqual(next);
});

test('a new seed leaves a challenge @details', async ({ lab, page }) => {
  await lab.open('?challenge=two-leaders&lang=en');
  await applySettings(page, { seed: 'new' });
  await expect(page.locator('kvraft-challenge')).toBeHidden();
  await expect(page).toHaveURL(/seed=/);
});

test('closing a challenge offers the work in the scenario before it @details', async ({ lab, page }) => {
  await lab.open('?scenario=lost-reply&view=page&at=600&lang=en');
  await put(page, 'mine', '1');
  const work = await momentOf(page);
  await (await lab.topic('elections')).locator('[data-entry="challenge/two-leaders"]').click();
  await expect(page.getByTestId('goals')).toBeVisible();
  await reload(page);
  await page.getByTestId('guide-close').click();
  await press(page, 'Back to the previous run');
  await expect.poll(() => momentOf(page)).toEqual(work);
});

test('Follow avoids a key that the scenario writes later @details', async ({ lab, page }) => {
  await lab.open('?scenario=lost-reply&view=page&at=1&lang=en');
  await page.getByTestId('store-follow').click();
  await expect(page).toHaveURL(/follow=/);
  await page.goBack();
  await expect(page.getByTestId('store-put')).toBeVisible();
  await goTo(page, 15_000);
  expect((await momentOf(page)).stores[0]).toBe('x=A x2=hello');
});

for (const [from, query] of Object.entries({
  'a lesson': 'lesson=snapshots&step=4',
  slides: 'scenario=figure-8',
  'a challenge': 'challenge=two-leaders',
})) {
  test(`a bug that is switched on from ${from} gives a working cluster with that one bug @details`, async ({
    lab,
    page,
  }) => {
    await lab.open(`?${query}&lang=en`);
    const topic = await lab.topic('elections');
    await expect.soft(page.getByRole('switch', { checked: true })).toHaveCount(0);
    await topic.getByRole('switch', { name: 'Broken: A second vote' }).click();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'Trigger it' })).toBeVisible();
    await expect(page.getByTestId('broken')).toContainText(/Broken on purpose: A second vote\s*This is not/);
    await goTo(page, 2000);
    await put(page, 'sky', 'rain');
    // The seed is random. With this bug, a second leader may be elected, which never gets the write.
    await goTo(page, 6000);
    expect((await momentOf(page)).stores.filter((store) => store === 'sky=rain').length).toBeGreaterThanOrEqual(3);
    await press(page, 'Trigger it');
    await expect(page).toHaveURL(/scenario=bugs\/vote-twice/);
  });
}

test.describe('Experiment', () => {
  async function experiment(page: Page) {
    await page.goto('./?lesson=find-the-bugs&lang=en');
    await page.getByRole('button', { name: 'OK, but sky stays fog' }).click();
    await expect(page.getByTestId('lesson-words')).toContainText('its write is lost');
    await expect(page.locator('[data-store] [title=fog]')).not.toHaveCount(0);
    await page.getByTestId('experiment').click();
    await expect(page.getByTestId('way-back')).toBeVisible();
  }

  test('opens the moment of the lesson, with its violation', async ({ page }) => {
    await experiment(page);
    expect((await momentOf(page)).stores).toContain('sky=fog');
    await expect(page.getByTestId('promises')).toContainText('violated');
  });

  test('offers the last experiment of the lesson, if the reader has acted in it @details', async ({ lab, page }) => {
    await lab.open('?lesson=replication&step=3&lang=en');
    const again = async () => {
      await page.getByTestId('back-to-steps').click();
      await page.getByTestId('experiment').click();
      await expect(page.getByTestId('way-back')).toBeVisible();
    };
    await page.getByTestId('experiment').click();
    await again();
    await expect(page.getByTestId('kept-run')).toBeHidden();
    await put(page, 'mine', '1');
    const work = await momentOf(page);
    await again();
    await page.getByTestId('replay').click();
    await expect.poll(() => momentOf(page)).toEqual(work);
  });

  test("does not pass the lesson's missing no-op on to a new run as a bug @details", async ({ lab, page }) => {
    await lab.open('?lesson=replication&step=3&lang=en');
    await page.getByTestId('experiment').click();
    await expect(page.getByTestId('way-back')).toBeVisible();
    await applySettings(page, { seed: 'new' });
    await expect(page).toHaveURL(/seed=/);
    await expect(page.getByTestId('broken')).toBeHidden();
  });

  test('has a link that leads its receiver to the step of the lesson @details', async ({ lab, page, visit }) => {
    await lab.open('?lesson=replication&step=3&lang=en');
    await page.getByTestId('experiment').click();
    await expect(page.getByTestId('way-back')).toBeVisible();
    await goTo(page, (await momentOf(page)).time + 200);
    const reader = await visit(await sharedLink(page));
    expect(await momentOf(reader)).toEqual(await momentOf(page));
    await reader.getByRole('button', { name: 'Back to the lesson' }).click();
    await expect.poll(() => stepOf(reader)).toBe('replication 3');
  });
});

test.describe('a search result in a lesson', () => {
  async function openResult(page: Page) {
    await page.getByTestId('palette-button').click();
    await page.getByTestId('palette-input').fill('Why does the term keep growing?');
    await page
      .getByRole('option', { name: /Electing a leader/ })
      .first()
      .click();
    await expect.poll(() => stepOf(page)).toMatch(/^elections [4-8]$/);
  }

  test('keeps the start of a lesson that the reader has not taken @details', async ({ lab, page }) => {
    await lab.open('?seed=12&lang=en');
    await openResult(page);
    await lab.open('?lesson=replication&lang=en');
    await page
      .locator('kvraft-lesson kvraft-stepper')
      .getByRole('button', { name: /^\d+ of \d+$/ })
      .last()
      .click();
    await press(page, 'Next: Electing a leader');
    await expect.poll(() => stepOf(page)).toBe('elections 1');
  });

  test('has the step of the reader behind Back @details', async ({ lab, page }) => {
    await lab.open('?lesson=elections&lang=en');
    while ((await stepOf(page)) !== 'elections 2') await page.getByTestId('next-caption').click();
    await openResult(page);
    await page.goBack();
    await expect.poll(() => stepOf(page)).toBe('elections 2');
  });
});

test('Share names the chosen one of two slides with the same time @details', async ({ lab, page, visit }) => {
  await lab.open('?lang=en');
  await press(page, 'More');
  await press(page, 'Make a figure');
  await page.getByLabel('Logs at the start').fill('S1: 1 2\nS2: 1\nS3: 1');
  await page.getByLabel('Caption').fill('Who can win?');
  await press(page, 'Add a slide');
  await page.keyboard.type('Everybody can.');
  await expect(page.getByTestId('headline')).toHaveText('Everybody can.');
  await openSheet(page, 'share');
  const link = await page.getByTestId('link').inputValue();
  const tag = await page.getByTestId('code').inputValue();
  await page.getByText('Markdown block', { exact: true }).click();
  const block = (await page.getByTestId('code').inputValue()).split('\n').slice(1, -1).join('\n');

  const reader = await visit(link);
  await expect.soft(reader.getByTestId('headline'), 'the link').toHaveText('Everybody can.');
  const script = '<script type="module" src="embed/kvraft-lab.js"></script>';
  const escaped = block.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  for (const [form, body] of Object.entries({
    tag,
    block: `${script}<pre><code class="language-kvraft">${escaped}</code></pre>`,
  })) {
    await reader.route(`**/${form}.html`, (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
    await reader.goto(`./${form}.html`);
    await expect.soft(reader.getByTestId('headline'), `the ${form}`).toHaveText('Everybody can.');
  }
});
