/** A run stays the same run: through a reload, a link and a file, and while the reader only looks at it. */
import { readFileSync } from 'node:fs';

import type { KvraftShare } from '../../www/src/dialogs/share.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import { rested } from './crossings.ts';
import { drop } from './drop.ts';
import { expect, type Page } from './lab.ts';
import {
  actBy,
  chooseFile,
  formOf,
  goTo,
  isolateLeader,
  momentOf,
  openFile,
  openSheet,
  ownFields,
  paste,
  put,
  reload,
  runOf,
  savedFigure,
  savedFile,
  sharedLink,
  started,
  test,
  wholeRunOf,
  workOf,
} from './run-ways.ts';
import { applySettings } from './settings-sheet.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** S1 leads five servers, and time is paused. */
const RUN = '?seed=12&at=600&lang=en';

const everywhere = (store: string) => Array<string>(5).fill(store);
const storesOf = async (page: Page) => (await momentOf(page)).stores;
const isPlaying = (page: Page) => page.locator('kvraft-app').evaluate((app: KvraftApp) => app.playing);

/** Puts at 600, 900 and 1200 ms. The run ends at 1500 ms. */
async function threePuts(page: Page) {
  await page.goto(`./${RUN}`);
  await started(page);
  await put(page, 'a', 'apple');
  await put(page, 'b', 'berry');
  await put(page, 'city', 'Lisbon');
}

async function whatIfReplyIsLost(page: Page) {
  await page.getByTestId('store-follow').click();
  await page.getByTestId('what-if').click();
  await page.getByTestId('what-if-reply-lost').click();
  await expect(page).toHaveURL(/follow=[\d.]+reply-lost/);
}

test('three Puts, a branch, a reload, and the same stores from the link and the file @journey', async ({
  page,
  visit,
}) => {
  await threePuts(page);
  await goTo(page, 1100);
  await put(page, 'city', 'Oslo');
  const mine = await wholeRunOf(page);
  expect(mine).toMatchObject({ stores: everywhere('a=apple b=berry city=Oslo'), branch: 1 });
  await reload(page);
  expect(await wholeRunOf(page), 'after a reload').toEqual(mine);

  const byLink = await visit(await sharedLink(page));
  expect(await runOf(byLink), 'from the link').toEqual(await runOf(page));
  const byFile = await visit('./');
  await openFile(byFile, await savedFile(page));
  await expect.poll(() => wholeRunOf(byFile), 'from the file').toEqual(mine);
  for (const reader of [byLink, byFile]) await expect(reader.locator('[data-store] [title=Oslo]')).toHaveCount(5);
  await byFile.getByTestId('futures-button').click();
  await byFile.locator('[data-branch="0"]').getByTestId('go').click();
  await goTo(byFile, 1500);
  await expect(byFile.locator('[data-store] [title=Lisbon]')).toHaveCount(5);
});

test.describe('a file', () => {
  for (const [name, save] of Object.entries({ JSON: savedFile, HTML: savedFigure })) {
    test(`opens paused at the saved moment: ${name}`, async ({ page, visit }) => {
      await threePuts(page);
      await goTo(page, 1110);
      const file = await save(page);
      const reader = await visit('./?lang=en');
      await reader.emulateMedia({ reducedMotion: 'no-preference' });
      await chooseFile((await ownFields(reader)).getByRole('button').first(), file);
      await expect.poll(() => runOf(reader)).toEqual(await runOf(page));
      expect(await isPlaying(reader)).toBe(false);
      expect(await workOf(reader)).toMatchObject({ branches: [{ end: 1500 }] });
    });
  }

  test('that is no run is refused in Share, and the run stays', async ({ page }) => {
    await threePuts(page);
    const mine = await wholeRunOf(page);
    await openSheet(page, 'share');
    const file = { name: 'cut.json', buffer: Buffer.from('{"format": 1, "steps": [') };
    await chooseFile(page.getByTestId('share-open'), file);
    await expect(page.getByTestId('file-trouble')).toContainText('cut.json');
    await page.keyboard.press('Escape');
    expect(await wholeRunOf(page)).toEqual(mine);
  });

  test('that is dropped has an address that opens its run for somebody else', async ({ page, visit }) => {
    await page.goto(`./${RUN}`);
    await started(page);
    const steps = [{ at: 500, do: 'put sky rain', say: 'It rains.' }];
    await drop(page, 'rain.json', JSON.stringify({ format: 1, title: 'Rain', servers: 3, steps, until: 900 }));
    await expect(page.locator('header h1')).toContainText('Rain');
    await expect(page, 'the address has the run').toHaveURL(/#r=/);
    const reader = await visit(page.url());
    await expect(reader.locator('header h1')).toContainText('Rain');
    await expect(reader.getByTestId('headline')).toHaveText('It rains.');
    expect(await momentOf(reader)).toEqual(await momentOf(page));
  });
});

test('the address bar follows the client and the value in the form @details', async ({ page, visit }) => {
  await page.goto(`./${RUN}`);
  await started(page);
  await page.locator('kvraft-app').evaluate((app: KvraftApp) => app.pause());
  const form = page.locator('kvraft-store-form');
  for (const change of [
    () => form.getByRole('button', { name: 'C2' }).click(),
    () =>
      form
        .getByLabel('Value')
        .fill('snow')
        .then(() => form.getByLabel('Value').blur()),
  ]) {
    await rested(page);
    const before = page.url();
    await change();
    await expect(page).not.toHaveURL(before);
  }
  const reader = await visit(page.url());
  await expect.poll(() => formOf(reader)).toMatchObject({ client: 'C2', value: 'snow' });
});

test('a shrunk run has an address that opens it for somebody else @tools @journey', async ({ lab, page, visit }) => {
  await lab.open('?scenario=bugs/half-is-enough&view=page&at=2000&lang=en');
  await page.getByTestId('finding-shrink').click();
  await page.getByTestId('shrunk-open').click({ timeout: 30_000 });
  await expect(page.locator('header h1')).toContainText('The shortest way');
  await lab.ask((app) => app.pause());
  await expect(page, 'the address has the run').toHaveURL(/#r=/);
  const reader = await visit(page.url());
  await expect(reader.locator('header h1')).toContainText('The shortest way');
  for (const each of [page, reader]) await each.locator('kvraft-app').evaluate((app: KvraftApp) => app.seek(5000));
  expect(await momentOf(reader)).toEqual(await momentOf(page));
  await expect
    .poll(() => reader.locator('kvraft-app').evaluate((app: KvraftApp) => app.view.violations))
    .toBeGreaterThan(0);
});

test.describe('a received run', () => {
  test('keeps its branches through a reload', async ({ page, visit }) => {
    await threePuts(page);
    const reader = await visit(await sharedLink(page));
    await goTo(reader, 1100);
    await put(reader, 'mine', 'precious');
    await goTo(reader, 800);
    await put(reader, 'city', 'Rome');
    const theirs = await wholeRunOf(reader);
    await reload(reader);
    await expect(reader.getByTestId('futures-button')).toHaveText('3');
    expect(await wholeRunOf(reader)).toEqual(theirs);
  });

  test('is back without the fault of What if, also after a reload', async ({ page, visit }) => {
    await threePuts(page);
    await goTo(page, 1100);
    const reader = await visit(await sharedLink(page));
    const received = await momentOf(reader);
    await whatIfReplyIsLost(reader);
    await reload(reader);
    await reader.getByTestId('home').click();
    await expect.poll(() => momentOf(reader)).toEqual(received);
  });

  for (const way of ['link', 'file']) {
    test(`leaves the later actions of the sender out of a new branch: ${way}`, async ({ page, visit }) => {
      await threePuts(page);
      const reader = await visit(way === 'link' ? await sharedLink(page) : './?seed=1&lang=en');
      if (way === 'link') await put(reader, 'any', 'key');
      else await drop(reader, 'run.json', (await savedFile(page)).buffer.toString());
      await expect.poll(() => reader.locator('kvraft-app').evaluate((app: KvraftApp) => app.seed)).toBe('12');
      await goTo(reader, 850);
      await put(reader, 'city', 'Oslo');
      await goTo(reader, 1500);
      expect(await storesOf(reader)).toEqual(everywhere('a=apple city=Oslo'));
    });
  }

  test('has the settings of a plain run, and Apply starts it without any actions @details', async ({ page, visit }) => {
    await threePuts(page);
    const reader = await visit(await sharedLink(page));
    await put(reader, 'mine', 'precious');
    const theirs = await wholeRunOf(reader);
    await openSheet(reader, 'settings');
    await expect(reader.locator('[data-setting=servers] input')).toHaveValue('5');
    await reader.locator('[data-setting=clients] input').fill('3');
    await reader.getByTestId('apply').click();
    await reader.keyboard.press('Escape');
    await goTo(reader, 2000);
    expect(await storesOf(reader)).toEqual(everywhere(''));
    await reader.getByRole('button', { name: 'Back to the previous run' }).click();
    await expect.poll(() => wholeRunOf(reader)).toEqual(theirs);
  });
});

test.describe('Follow', () => {
  /** Follows, comes back, and lets a request take effect, if Follow has sent one. Returns what was followed. */
  async function followAndPlay(page: Page) {
    await page.getByTestId('store-follow').click();
    await expect(page.getByTestId('following')).toBeVisible();
    const title = await page.locator('header h1').innerText();
    await page.goBack();
    await expect(page.getByTestId('store-put')).toBeVisible();
    await goTo(page, 2500);
    return title;
  }

  test('takes the latest request after a reload, and that of a sender @details', async ({ page, visit }) => {
    await threePuts(page);
    const reader = await visit(await sharedLink(page));
    await reload(page);
    for (const each of [page, reader]) {
      const followed = await followAndPlay(each);
      expect(await storesOf(each)).toEqual(everywhere('a=apple b=berry city=Lisbon'));
      expect(followed).toContain('Request 3 of C1');
    }
  });

  test('has its station in the address after Back and Forward @details', async ({ lab, page }) => {
    await lab.open(RUN);
    await put(page, 'sky', 'rain');
    await followAndPlay(page);
    await page.goForward();
    await expect(page.getByTestId('following')).toBeVisible();
    await expect(page).toHaveURL(/follow=1\.1\.1/);
  });

  test('comes back to the moment and the form, also from What if', async ({ lab, page }) => {
    await lab.open(RUN);
    await put(page, 'sky', 'rain');
    await actBy(page.getByTestId('act-crash'));
    await goTo(page, 1723);
    const mine = await runOf(page);
    for (const comeBack of [() => page.goBack(), () => page.getByTestId('home').click()]) {
      await whatIfReplyIsLost(page);
      await comeBack();
      await expect.poll(() => runOf(page)).toEqual(mine);
      await expect(page.getByTestId('past')).toBeHidden();
    }
  });

  test('takes the latest request of a new branch @details', async ({ page }) => {
    await threePuts(page);
    await goTo(page, 850);
    await actBy(page.getByTestId('act-crash'));
    await page.getByTestId('store-follow').click();
    await expect(page.getByTestId('following')).toBeVisible();
    await expect(page).toHaveURL(/follow=1\.1\./);
    await expect(page.getByTestId('note')).toBeHidden();
  });
});

test('Enter in unchanged Settings keeps the run @details', async ({ page }) => {
  await threePuts(page);
  const mine = await wholeRunOf(page);
  await openSheet(page, 'settings');
  await page.locator('[data-setting=servers] input').click();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await expect(page.locator('#settings')).toBeHidden();
  expect(await wholeRunOf(page)).toEqual(mine);
});

test.describe('Repair all', () => {
  test('repairs a slow link and a link that loses messages @details', async ({ lab, page }) => {
    await lab.open(RUN);
    const repair = page.getByTestId('act-repair');
    /** The most virtual ms that a message needs, and the number of lost ones, during the next two seconds. */
    const network = () =>
      lab.ask((app) => {
        const { run } = app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen();
        const messages = Array.from(
          { length: 400 },
          () => (app.seek(app.time + 5), run.engine!.view().messages),
        ).flat();
        return {
          slowest: Math.max(...messages.map((each) => each.due - each.sent)),
          loses: messages.some(({ lost }) => lost),
        };
      });
    const sound = await network();
    for (const name of [/^Slow S1 → S2/, /^Lose half of S1 → S2/]) {
      await page.getByRole('button', { name: 'Link S1–S2' }).press('Enter');
      await actBy(page.getByTestId('link-menu').getByRole('menuitem', { name }));
      await expect(repair, String(name)).toBeVisible();
      expect(await network(), String(name)).not.toEqual(sound);
      await actBy(repair);
      await expect(repair).toBeHidden();
      await network();
      expect(await network(), String(name)).toEqual(sound);
    }
  });

  test('keeps a loss from Settings @details', async ({ lab, page }) => {
    await lab.open(`${RUN}&network.loss=20`);
    const loss = () => lab.ask((app) => app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen().run.loss);
    const set = await loss();
    expect(set).toBeGreaterThan(0);
    await actBy(page.getByTestId('act-crash'));
    await actBy(page.getByTestId('act-repair'));
    await expect(page.locator('[data-status=crashed]')).toHaveCount(0);
    expect(await loss()).toBe(set);
    await expect(page.getByTestId('act-repair')).toBeHidden();
  });
});

test.describe('what replaces a run says so, and the way back outlasts a reload:', () => {
  const OTHER = JSON.stringify({ format: 1, servers: 3, seed: 5, steps: [{ at: 500, do: 'put k v' }], until: 900 });
  const LINK: string = JSON.parse(readFileSync(new URL('./stored-0.1.7.json', import.meta.url), 'utf8')).link.link;
  const REPLACING: Record<string, (page: Page) => Promise<unknown>> = {
    Servers: (page) => applySettings(page, { servers: '3' }),
    'Servers and a seed': (page) => applySettings(page, { servers: '3', seed: '9' }),
    async Settings(page) {
      await openSheet(page, 'settings');
      await page.locator('[data-preset=production]').click();
      await page.getByTestId('apply').click();
    },
    'a new seed': (page) => applySettings(page, { seed: 'new' }),
    async 'a bug'(page) {
      await openSheet(page, 'learn');
      await page.getByTestId('learn-all').click();
      await page.locator('[data-topic=elections] > summary').click();
      await page.getByRole('switch', { name: 'Broken: A second vote' }).click();
    },
    'a pasted link': (page) => paste(page, new URL(LINK, page.url()).href),
    'a dropped file': (page) => drop(page, 'other.json', OTHER),
  };

  async function expectWaysBack(page: Page, replace: () => Promise<unknown>) {
    const mine = await wholeRunOf(page);
    const offer = page.getByTestId('kept-run');
    const ways = {
      'the button after a reload': () => reload(page).then(() => offer.getByTestId('replay').click()),
      'Ctrl-Z': () => page.keyboard.press('Control+z'),
      'Ctrl-Z after a reload': () => reload(page).then(() => page.keyboard.press('Control+z')),
    };
    for (const [way, goBack] of Object.entries(ways)) {
      await replace();
      await expect.poll(() => momentOf(page)).not.toMatchObject({ hash: mine.hash });
      await expect(offer).toContainText('This run has replaced your previous one');
      await page.keyboard.press('Escape');
      await goBack();
      await expect.poll(() => wholeRunOf(page), way).toEqual(mine);
    }
  }

  for (const [name, replace] of Object.entries(REPLACING)) {
    const tag = ['Settings', 'a pasted link', 'a dropped file'].includes(name) ? '' : ' @details';
    test(name + tag, async ({ page }) => {
      await threePuts(page);
      await goTo(page, 1100);
      await put(page, 'city', 'Oslo');
      await expectWaysBack(page, () => replace(page));
    });
  }

  test('Begin again in a challenge @details', async ({ lab, page }) => {
    await lab.open('?challenge=two-leaders&at=3000&lang=en');
    await isolateLeader(page);
    await goTo(page, 3200);
    await expectWaysBack(page, () => page.getByTestId('challenge-again').click());
    await expect(page.getByTestId('moves')).toContainText('Actions: 1');
  });
});

test.describe('a large run', () => {
  /** Puts this many values of 100 kB that differ. */
  async function putLarge(page: Page, count: number) {
    await page.goto('./?seed=12&servers=3&at=600&lang=en');
    await started(page);
    await page.locator('kvraft-app').evaluate((app: KvraftApp, all) => {
      for (let i = 0; i < all; i++) {
        app.run(`put large ${String(i).padStart(4, '0').repeat(25_000)}`);
        app.pause();
        app.seek(app.time + 100);
      }
    }, count);
  }

  test('is offered as a file in place of a link, and the file opens', async ({ page, visit }) => {
    await putLarge(page, 45);
    const file = await savedFile(page);
    expect(file.buffer.length).toBeGreaterThan(4_500_000);
    const reader = await visit('./?lang=en');
    await chooseFile((await ownFields(reader)).getByRole('button').first(), file);
    const { time, hash } = await momentOf(page);
    await expect.poll(() => momentOf(reader), 'the file opens').toMatchObject({ time, hash });
    await openSheet(page, 'share');
    await expect(page.getByTestId('no-link')).toContainText('Pass it on as a file');
    await expect(page.getByTestId('link')).toHaveCount(0);
  });

  test('is not saved above 16 MiB, and Share says why @details', async ({ page }) => {
    test.slow();
    await putLarge(page, 170);
    const downloads: string[] = [];
    page.on('download', (download) => downloads.push(download.suggestedFilename()));
    await openSheet(page, 'share');
    await page.getByTestId('download').click({ timeout: 120_000 });
    await expect(page.locator('#share')).toContainText(/cannot be saved.*at most 16777216/);
    expect(downloads).toEqual([]);
  });
});

test('a run that was saved at 0 ms opens there, with its whole time line @details', async ({ page, visit }) => {
  await threePuts(page);
  await goTo(page, 0);
  const byFile = await visit('./');
  await openFile(byFile, await savedFile(page));
  await expect.poll(() => wholeRunOf(byFile)).toEqual(await wholeRunOf(page));
});

test('a key that the reader has deleted from the form stays deleted after a reload @details', async ({ page }) => {
  await page.goto('./?seed=12&at=600');
  await started(page);
  await put(page, 'count', '1');
  await page.locator('kvraft-store-form [name=key]').fill('');
  await page.reload();
  await started(page);
  expect((await runOf(page)).form).toMatchObject({ key: '', value: '1' });
});
