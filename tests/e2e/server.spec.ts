/** A server's open row, and following a request: in the page, on slides, in lessons and in figures. */
import type { KvraftShare } from '../../www/src/dialogs/share.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';

const LOGGED = /^S\d adds the request to its log, as entry 2\.$/;
const PAUSED = '?seed=42&at=900&lang=en';

test.use({ allPanels: false, viewport: { width: 1366, height: 768 } });

async function next(page: Page, presses: number): Promise<void> {
  for (let i = 0; i < presses; i++) await page.getByTestId('next-caption').click();
}

async function whatIf(page: Page, outcome: string): Promise<void> {
  await page.getByTestId('what-if').click();
  await page.getByTestId(`what-if-${outcome}`).click();
}

const placesOfRows = (page: Page) =>
  page.locator('[data-row]').evaluateAll((rows) => rows.map((row) => JSON.stringify(row.getBoundingClientRect())));

test('a Put reaches every store in ten presses, and no row moves @journey', async ({ lab, page }) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').press('Enter');
  await expect(page.getByTestId('next-caption')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('headline')).toHaveText(LOGGED);
  await expect(page.getByTestId('server-waiting')).toContainText('C1, request 1');
  await expect(page.getByTestId('carrier')).toHaveText(Array<string>(4).fill('x=hello'));
  const places = await placesOfRows(page);
  for (let press = 2; press <= 10 && (await page.getByTestId('next-caption').innerText()) === 'Next →'; press++) {
    await next(page, 1);
    expect(await placesOfRows(page)).toEqual(places);
  }
  await expect(page.getByTestId('headline')).toHaveText('5 of 5 servers have applied entry 2.');
  await expect(page.locator('[data-store]')).toHaveText(Array<string>(5).fill('hello'));
  await whatIf(page, 'reply-lost');
  await expect(page.locator('kvraft-stepper')).toContainText(/cause.*known result.*return/s);
  await page.goBack();
  await expect(page.getByTestId('following')).toBeHidden();
  await expect(lab.server(1)).toBeVisible();
});

test('a step of an outcome survives a reload and an experiment, and opens from its link @details', async ({
  lab,
  page,
  browser,
  uncaught,
}) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await next(page, 1);
  await whatIf(page, 'duplicate');
  const headline = page.getByTestId('headline');
  await page.getByRole('button', { name: 'skip' }).click();
  await expect(headline).toContainText('duplicate');
  const title = (await headline.textContent()) ?? '';
  await expect(page).toHaveURL(/follow=1\.2\.\d+\.duplicate/);
  await page.reload();
  await expect(headline).toHaveText(title);
  await page.getByTestId('experiment').click();
  await expect(page.getByTestId('following')).toBeHidden();
  await page.getByTestId('back-to-steps').click();
  await expect(headline).toHaveText(title);
  await lab.dialog('share');
  await expect(page.getByTestId('link')).toHaveValue(/follow=1\.2\.\d+\.duplicate/);
  const other = await uncaught.watch(await browser.newContext()).newPage();
  const link = await page.getByTestId('link').inputValue();
  await other.goto(link);
  await expect(other.getByTestId('headline')).toHaveText(title);
  await other.getByTestId('home').click();
  await other.evaluate(`document.querySelector('kvraft-app').openScenario(${JSON.stringify(link)})`);
  await expect(other.getByTestId('headline')).toHaveText(title);
  await expect(other.getByTestId('following')).toBeVisible();
  await other.context().close();
});

test('the history returns to the station after following has ended @details', async ({ lab, page }) => {
  const headline = page.getByTestId('headline');
  const stop = async (): Promise<void> => {
    await expect(headline).toHaveText(LOGGED);
    await page.getByTestId('home').click();
    await expect(page).not.toHaveURL(/follow=/);
    await expect.poll(() => page.evaluate('history.state.isFollowing')).toBeFalsy();
  };
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await next(page, 1);
  await stop();
  await page.goForward();
  await stop();

  // A link has no entry before it to go back to.
  await lab.open(`${PAUSED}&follow=write`);
  await next(page, 1);
  await stop();
  await page.goBack();
  await expect(headline).toHaveText(LOGGED);
  await page.goForward();
  await expect(page.getByTestId('following')).toBeHidden();
});

for (const [kind, id] of [
  ['lesson', 'elections'],
  ['challenge', 'two-leaders'],
]) {
  test(`one Back leads from a followed write to the ${kind}, and the way home does not @details`, async ({
    lab,
    page,
  }) => {
    await lab.open(`?${kind}=${id}&lang=en`);
    const guide = page.locator(`kvraft-${kind}`);
    await expect(guide).toBeVisible();
    await page.locator('#learn').evaluate((list: HTMLElement) => list.showPopover());
    await page.getByTestId('learn-follow').click();
    await expect(page.getByTestId('server-clerk')).toContainText('sky+=rain');
    await page.goBack();
    await expect(guide).toBeVisible();
    await page.goForward();
    await page.getByTestId('home').click();
    await expect(page.getByTestId('store-follow')).toBeVisible();
    await page.goBack();
    await expect(page.getByTestId('server-clerk')).toContainText('sky+=rain');
  });
}

test('a blocked request says what it waits for, and an unsent value is not followed @details', async ({
  lab,
  page,
}) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await whatIf(page, 'no-majority');
  await page.getByRole('button', { name: 'wait', exact: true }).click();
  await expect(page.getByTestId('headline')).toContainText(/2 of 5.*majority/);
  await whatIf(page, 'crash-before');
  await expect(page.getByTestId('subline')).toContainText('No other server has heard');
  await expect(page.getByTestId('carrier')).toHaveCount(0);
  await page.getByTestId('every-step').click();
  await page.getByRole('button', { name: 'followers' }).click();
  await page.getByTestId('experiment').click();
  await page.getByRole('textbox', { name: 'Value' }).fill('other');
  await page.getByTestId('store-follow').click();
  await expect(page.getByTestId('server-clerk')).toContainText('x=hello');
});

test('a row opens in place, keeps the other rows, and has all fields one click away @details', async ({
  lab,
  page,
}) => {
  await lab.open(PAUSED);
  await lab.ask((app) => [app.run('put sky rain'), app.seek(1500)]);
  await page.getByTestId('open-S2').click();
  await expect(page.locator('[data-row="2"]').getByTestId('server-sessions')).toContainText('C1');
  for (const row of await page.locator('[data-log]').all()) await expect(row).toBeInViewport({ ratio: 0.99 });
  await page.getByTestId('all-fields').click();
  await expect(page.getByTestId('server-fields')).toContainText(/sky = rain.*votedFor.*commitIndex 2/s);
  await page.getByTestId('open-S2').click();
  await expect(page.getByTestId('server-disk')).toHaveCount(0);
});

test('a crash empties the upper layers, and a restart fills them from the snapshot @details', async ({ lab, page }) => {
  await lab.open('?scenario=whole-cluster-restart&caption=2&lang=en');
  const [store, disk] = [page.locator('.is-opened [data-store]'), page.getByTestId('server-disk')];
  await expect(disk).toContainText('1 key, 1 session');
  await page.keyboard.press('PageDown');
  await expect(store).toContainText('store lost');
  await expect(page.getByTestId('server-sessions')).toHaveCount(0);
  await expect(disk).toContainText('1 key, 1 session');
  await page.keyboard.press('PageDown');
  await expect(store).toContainText('12');
});

test('a label is in the row of its server @details', async ({ lab, page }) => {
  await lab.open('?scenario=index-reused&caption=6&lang=en');
  await expect(page.locator('[data-row="2"]').getByTestId('label')).toContainText("Committed: C3's command.");
  await expect(page.locator('[data-row="1"]').getByTestId('label')).toContainText('C2 still waits');
});

test('a lesson strikes out a skipped duplicate, and hides its timer of minutes @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?lesson=lab-duplicates&lang=en');
  await page.getByTestId('all-fields').click();
  await expect(page.getByTestId('server-fields')).toContainText('votedFor');
  await expect(page.getByTestId('server-fields')).not.toContainText('timer');
  await page.getByTestId('all-fields').click();
  await page.locator('[data-step="3"]').click();
  await page.getByTestId('next-caption').click();
  await expect(page.locator('[data-log="2"] [data-index="2"] b')).toHaveCSS('text-decoration-line', 'line-through');
  await page.getByTestId('lesson-rule').click();
  await expect(page.locator('[data-store="2"]')).toContainText('AA');
  await expect(page.locator('.skipped')).toHaveCount(0);
});

test('a figure follows a request from its form, or from its attribute @details', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 800 });
  await page.goto(`embed.html${PAUSED}&view=server+form`);
  await page.getByTestId('store-follow').click();
  await page.getByRole('button', { name: 'return' }).click();
  await expect(page.getByTestId('server-clerk')).toContainText('got OK');
  await expect(page.locator('[data-log="5"]')).toBeInViewport({ ratio: 0.99 });
  await page.goto('embed.html?seed=42&lang=en&follow=write');
  await next(page, 1);
  await expect(page.getByTestId('entry-state')).toContainText(['on its way here']);
});

for (const [width, height, look] of [
  [1366, 768, 'lang=en&theme=light'],
  [390, 844, 'lang=zh-CN&theme=dark'],
] as const) {
  test(`9 servers, 50 clients and a long value fit into ${width} px, and axe finds nothing @details`, async ({
    lab,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?seed=42&at=900&servers=9&clients=50&${look}`);
    await lab.ask((app) => {
      for (let client = 50; 0 < client; client--) app.run(`c${client} put key${client} ${'long'.repeat(200)}`);
      return app.seek(3000);
    });
    await page.getByTestId('store-follow').click();
    await next(page, 5);
    await expect(page.getByTestId('server-waiting')).toContainText('C1');
    await expect(page.getByTestId('next-caption')).toBeInViewport({ ratio: 0.99 });
    for (const part of ['html', 'kvraft-logs .grid']) {
      expect(await page.locator(part).evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    }
    expect(await problems(page)).toEqual([]);
  });
}

test('the headline of a fault does not stay in another branch with as many events @details', async ({ lab, page }) => {
  await lab.open(PAUSED);
  const leader = await lab.leader();
  await page.getByTestId('store-follow').click();
  await page.getByRole('button', { name: 'return' }).click();
  await whatIf(page, 'crash');
  await expect(page.getByTestId('headline')).toContainText(`S${leader}, is down`);
  await page.locator('kvraft-app').evaluate(
    (app: KvraftApp, other) => {
      app.undo();
      app.run(`crash ${other}`);
    },
    (leader % 5) + 1,
  );
  await expect(page.getByTestId('headline')).not.toContainText(`S${leader}, is down`);
});

test('a learner’s copy is marked as not counting, and the arrow keys choose an outcome @details', async ({
  lab,
  page,
}) => {
  await lab.open(PAUSED);
  await lab.ask((app) => [app.run('members 1 2 4 learners 5'), app.seek(1500)]);
  await page.getByTestId('store-follow').click();
  await page.getByTestId('what-if').press('Enter');
  await expect(page.getByTestId('what-if-crash')).toBeFocused();
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowDown');
  await expect(page.getByTestId('what-if-no-majority')).toBeFocused();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'wait', exact: true }).click();
  await expect(page.getByTestId('headline')).toContainText('1 of 3');
  await expect(page.locator('[data-row="5"]').getByTestId('entry-state')).toHaveText('on disk, does not count');
});

test('“What if?” has the keys of every menu, and stays inside a phone’s window @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await lab.open(`${PAUSED}&follow=write`);
  const [button, items] = [page.getByTestId('what-if'), page.locator('kvraft-what-if .choices button')];
  for (const closing of ['Escape', 'Tab']) {
    await button.press('Enter');
    await expect(items.first()).toBeFocused();
    await expect(page.locator('kvraft-what-if .choices')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('End');
    await expect(items.last()).toBeFocused();
    await page.keyboard.press('Home');
    await expect(items.first()).toBeFocused();
    // The open menu covers a part of the rows.
    expect((await problems(page)).filter((each) => !each.includes('kvraft-logs'))).toEqual([]);
    await page.keyboard.press(closing);
    await expect(items.first()).toBeHidden();
    await expect(button).toBeFocused();
  }
});

test('Learn fits into the window on a slide, and leads to a followed write @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&caption=7&lang=en');
  await lab.dialog('learn');
  await page.getByTestId('learn-follow').click();
  await expect(page.getByTestId('server-clerk')).toContainText('sky+=rain');
});

test('the Clerk has no reply when it gives up, and a cross where its request is lost @details', async ({
  lab,
  page,
}) => {
  await lab.open(PAUSED);
  await lab.ask((app) => ['crash 1', 'crash 2', 'crash 3', 'c1 put x 1 @4'].map((line) => app.run(line)));
  await page.getByTestId('store-follow').click();
  await page.getByRole('button', { name: 'return' }).click();
  await expect(page.getByTestId('headline')).toHaveText('C1 gives up.');
  await expect(page.getByTestId('clerk-reply')).toHaveCount(0);

  await lab.open(`${PAUSED}&servers=3&follow=write`);
  await whatIf(page, 'crash-before');
  await page.getByTestId('every-step').click();
  await page.getByRole('button', { name: 'lost' }).last().click();
  await expect(page.getByTestId('headline')).toHaveText('The message from C1 to S1 is lost.');
  await expect(page.locator('[data-row="1"] .calls .wire')).toHaveClass(['wire forth doomed']);
});

test('each Clerk with a label is drawn, however many there are @details', async ({ lab, page }) => {
  const labels = [2, 3, 4, 5, 6].map((client) => ({ on: `C${client}`, say: { en: `Label ${client}.` } }));
  const steps = [
    { at: 0, do: 'timeout 1' },
    { at: 500, say: { en: 'C1 is idle.' }, show: { panel: 'server', labels } },
  ];
  const json = { format: 1, title: { en: 'Labels' }, servers: 3, clients: 6, until: 900, steps };
  await page.route('**/scenarios/index-reused*.json*', (route) => route.fulfill({ json }));
  await lab.open('?scenario=index-reused&caption=1&lang=en');
  await expect(page.getByTestId('label')).toHaveText(labels.map(({ say }) => say.en));
  for (const label of await page.getByTestId('label').all()) await expect(label).toBeInViewport({ ratio: 0.99 });
});

test('on a phone, a server that is chosen in Space-time is inspected below the diagram @details', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await lab.open(PAUSED);
  await lab.show('space-time');
  await page.locator('kvraft-spacetime [tabindex="0"]').first().press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page.locator('kvraft-inspector')).toBeVisible();
  await expect(page.locator('kvraft-spacetime')).toBeVisible();
});

test('Share’s tag shows the station of the page, also in a long log @details', async ({ lab, page }) => {
  await lab.open(PAUSED);
  await lab.ask((app) => {
    for (let i = 0; i < 300; i++) app.run(`c2 put y ${i}`);
    return app.seek(30_000);
  });
  await page.getByTestId('store-follow').click();
  await next(page, 1);
  const headline = page.getByTestId('headline');
  await expect(headline).toHaveText(/as entry 301\.$/);
  const places = await placesOfRows(page);
  await page.getByRole('button', { name: 'followers' }).click();
  await expect(headline).toHaveText('5 of 5 servers have applied entry 301.');
  await expect(page.locator('[data-log="5"] [data-index="301"]')).toBeInViewport({ ratio: 0.99 });
  expect(await placesOfRows(page)).toEqual(places);
  await page.getByRole('button', { name: 'commit', exact: true }).click();
  const title = (await headline.textContent()) ?? '';
  await lab.dialog('share');
  await expect(page.getByTestId('code')).toHaveValue(/ follow="2\.300\.\d+"/);
  const code = await page.getByTestId('code').inputValue();
  // The tag may name the published site.
  const tag = code.replace(/src="[^"]*\/embed\//, 'src="embed/');
  await page.route('**/host.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: `<html lang="en">${tag}` }),
  );
  await page.goto('host.html');
  await expect(headline).toHaveText(title);
});

test('an entry of an earlier term has no count, and an empty session table is drawn as the subject @details', async ({
  page,
}) => {
  await page.goto('./?lesson=lab-duplicates&step=2');
  await expect.soft(page.getByTestId('server-raft')).toHaveText(/Earlier term\s*waits for an entry of term\s2/);
  await expect(page.getByTestId('server-sessions')).toContainText('empty');
});

test('a command that is refused while following says why, until the next station @details', async ({ lab, page }) => {
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await next(page, 1);
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('goto 7777777');
  await page.keyboard.press('Enter');
  await expect(page.locator('kvraft-headline')).toContainText('an hour');
  await next(page, 1);
  await expect(page.locator('kvraft-headline')).not.toContainText('an hour');
});

test('an outcome begins at its cause, leads on to the next, and leaves the reader’s run as it was @details', async ({
  lab,
  page,
}) => {
  const [headline, place] = [page.getByTestId('headline'), page.getByTestId('step-place')];
  const actions = () =>
    lab.ask((app) => app.renderRoot.querySelector<KvraftShare>('kvraft-share')!.act.seen().run.engine!.recording());
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await next(page, 1);
  const own = await actions();
  await whatIf(page, 'index-reused');
  await expect(headline).toHaveText(/^S\d is cut off/);
  await expect(place).toHaveText(/^1 of [4-6]$/);
  await page.getByTestId('every-step').click();
  await expect(place).toHaveText(/^2 of \d\d$/);
  await page.getByTestId('every-step').click();
  await page.getByTestId('previous-caption').click();
  await expect(headline).toHaveText(LOGGED);
  expect(await actions()).toBe(own);

  await whatIf(page, 'duplicate');
  await expect(page.getByTestId('server-clerk')).toContainText('x+=!');
  await page.getByRole('button', { name: 'return' }).click();
  await next(page, 1);
  await expect(page.locator('header h1')).toHaveText('What if? The index is used again');
  await page.goBack();
  await expect(page.getByTestId('following')).toBeHidden();
  expect(await actions()).toBe(own);
});

test('an outcome outlasts Space, a reload and Forward, and a lesson opened from it leads home @details', async ({
  lab,
  page,
}) => {
  const title = page.locator('header h1');
  await lab.open(PAUSED);
  await page.getByTestId('store-follow').click();
  await whatIf(page, 'no-majority');
  await next(page, 1);
  await page.keyboard.press('Space');
  await page.getByTestId('every-step').click();
  await page.locator('[data-step="1"]').click();
  await expect(page).toHaveURL(/follow=1\.1\.1\.no-majority/);
  await page.reload();
  await expect(page.getByTestId('every-step')).toHaveAttribute('aria-pressed', 'true');
  await page.goBack();
  await expect(lab.server(1)).toBeVisible();
  await page.goForward();
  await expect(title).toHaveText('What if? There is no majority');
  await lab.dialog('learn');
  await page.getByTestId('begin').click();
  await expect(page).toHaveURL(/lesson=one-server&step=1&lang=en$/);
  await page.getByTestId('home').click();
  await expect(page.locator('[data-server][data-status=up]')).toHaveCount(5);
});
