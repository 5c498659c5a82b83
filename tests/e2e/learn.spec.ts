import { problems } from './axe.ts';
import { expect, test } from './lab.ts';
import { screenshot } from './screenshot.ts';

test('a challenge refuses forbidden actions, and can be solved @journey', async ({ lab, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('?challenge=two-leaders&lang=en&speed=1');
  await expect(page.getByTestId('goals').locator('li')).toHaveCount(2);
  await lab.leader();
  await lab.type('crash leader');
  await expect(lab.errors.last()).toContainText('does not allow');
  await page.getByTestId('hint').click();
  await expect(page.locator('.hints li')).toHaveCount(1);
  await lab.server(1).press('Enter');
  const menu = page.getByTestId('server-menu');
  await expect(menu.locator('[data-line]')).toHaveText([/isolate 1/]);
  await page.keyboard.press('Escape');
  await lab.type('isolate leader');
  await lab.ask((app) => app.seek(app.time + 25_000));
  await expect(page.getByTestId('solved')).toBeVisible({ timeout: 20_000 });
  await expect(page.getByTestId('goals').locator('[data-reached=true]')).toHaveCount(2);
  await expect(page.getByTestId('moves')).toContainText('Actions: 1');
  await expect(page.getByTestId('hint')).toBeHidden();
  await expect(page.getByTestId('solved')).toContainText('Two leaders can exist in different terms.');
  await expect(page.getByText('kvraft-lab check')).toBeHidden();
  await page.getByTestId('hand-in').click();
  await page.getByTestId('solved-copy').click();
  await expect(page.getByTestId('solved')).toContainText('copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toMatch(/#r=[\w-]{20,}/);

  // Back in time, the goal is open again.
  await lab.ask((app) => {
    app.pause();
    app.seek(100);
  });
  await expect(page.getByTestId('solved')).toBeHidden();
  await expect(page.getByTestId('goals').locator('[data-reached=true]')).toHaveCount(0);
  await page.getByTestId('challenge-again').click();
  await expect(page.getByTestId('moves')).toContainText('Actions: 0');
  await expect(page.getByTestId('moves')).toContainText('solved this before');
});

test('the number of actions is limited, and a forbidden condition is reported @details', async ({ lab, page }) => {
  await lab.open('?challenge=split-vote&lang=en');
  await expect(page.getByTestId('act-cut')).toBeHidden();
  await lab.type('timeout 1');
  await lab.ask((app) => app.seek(1000));
  await expect(page.locator('[data-spoiled=true]')).toHaveText(/Nobody may win term 1/);
  await page.getByTestId('challenge-again').click();
  // All in one call, so that a slow machine makes no difference.
  await lab.ask((app) => {
    app.pause();
    for (const id of [1, 2, 3, 4]) app.run(`timeout ${id}`);
  });
  await expect(page.getByTestId('moves')).toHaveText('Actions: 4 of 6');
  await lab.ask((app) => app.seek(1000));
  await lab.type('timeout 1');
  await expect(page.getByTestId('solved')).toBeVisible();
  // A solved challenge offers the next.
  await page.getByTestId('challenge-next').click();
  await expect(page).toHaveURL(/challenge=(?!split-vote)/);
  await expect(page.getByTestId('solved')).toBeHidden();
});

test('a challenge that can no longer be solved says so, and begins again @details', async ({ lab, page }) => {
  await lab.open('?challenge=first-write&lang=en');
  await page.getByRole('button', { name: 'Put', exact: true }).click();
  await expect(page.getByTestId('dead-end')).toContainText('no actions are left, and goal 2 will not be reached');
  await page.getByTestId('failed-again').press('Enter');
  await expect(page.getByTestId('dead-end')).toBeHidden();
  await expect(page.getByTestId('moves')).toHaveText('Actions: 0 of 1');
  await expect(page.locator('kvraft-challenge .body')).toBeFocused();
});

test('on a phone, the message of a failed attempt comes into view @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await lab.open('?challenge=first-write&lang=zh-CN');
  await page.getByTestId('store-put').click();
  await expect(page.getByTestId('dead-end')).toBeInViewport({ ratio: 0.9 });
});

test('a lesson’s slides wait at their first step @details', async ({ lab, page }) => {
  await lab.open('?lesson=clients&step=6&lang=en');
  await page.getByRole('link', { name: 'Show it as slides' }).click();
  await expect(page).toHaveURL(/caption=1/);
  expect(await lab.ask((app) => app.playing)).toBe(false);
});

test('an address with an unknown lesson is explained @details', async ({ lab, page }) => {
  // Servers of single-page apps reply like this.
  await page.route('**/no-such-thing.txt', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<p>The page.</p>' }),
  );
  await lab.open('?lesson=no-such-thing&lang=en');
  await expect(page.getByTestId('notice')).toContainText('There is no lesson');
  await expect(page.locator('#guide')).toBeHidden();
  await lab.open('?challenge=Nonsense!&lang=en');
  await expect(page.getByTestId('notice')).toContainText('challenge');
});

test('Learn shows where to begin, and a topic offers its lesson first @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.dialog('learn');
  await expect(page.locator('#learn .primary')).toHaveText('Start here: One server and a log →');
  await expect(page.locator('[data-lesson] .number')).toHaveText([...'12345678?']);
  const topic = await lab.topic('clients');
  await expect(topic.locator('h3')).toHaveText(['Take a lesson', 'Watch a scenario', 'Break a rule', 'Try a challenge']);
  await topic.locator('[data-slides=lost-reply]').click();
  await expect(page.getByTestId('slide')).toContainText('If a reply is lost, does the retry append twice?');
  await page.reload();
  await lab.dialog('learn');
  await expect(page.locator('#learn [data-topic][open]')).toHaveAttribute('data-topic', 'clients');
});

test('scenarios have addresses @details', async ({ lab, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('?lang=en');
  await lab.dialog('learn');
  await expect(page.locator('kvraft-learn svg.strip')).toHaveCount(38);
  await lab.topic('reads');
  await page.locator('[data-entry="scenario/lease-clock-drift"] + .copy').click();
  const address = await page.evaluate(() => navigator.clipboard.readText());
  expect(address).toContain('?scenario=lease-clock-drift');
  await page.goto(address);
  await expect(page.locator('header h1')).toContainText('A lease and a slow clock');
});

for (const [name, query, size] of [
  ['desktop', '&lang=en&theme=light', { width: 1440, height: 900 }],
  ['desktop-dark', '&lang=zh-CN&theme=dark', { width: 1440, height: 900 }],
  ['phone', '&lang=en&theme=light', { width: 390, height: 844 }],
  ['phone-dark', '&lang=zh-CN&theme=dark', { width: 390, height: 844 }],
] as const) {
  test(`axe finds nothing: ${name} @details`, async ({ lab, page }) => {
    test.setTimeout(60_000);
    await page.setViewportSize(size);
    const shot = (what: string): Promise<void> => screenshot(page, `${what}-${name}`);
    // Until the page is scrolled, the time line covers a part of what follows the cluster.
    const found = () => page.evaluate(() => scrollTo(0, innerHeight)).then(() => problems(page));
    await lab.open(`?challenge=one-cut-link${query}`);
    await page.getByTestId('hint').click();
    await lab.ask((app) => app.seek(3000));
    await lab.ask((app) => ['cut 3 1', 'put x 1', 'c2 put y 2'].forEach((line) => app.run(line)));
    await shot('challenge');
    await lab.ask((app) => app.seek(15_000));
    await expect(page.getByTestId('solved')).toBeVisible();
    expect(await found()).toEqual([]);
    await shot('solved');
    // A long time on the clock does not push the speed into a row of its own.
    expect((await page.locator('kvraft-transport').boundingBox())?.height).toBeLessThan(110);
    await expect((await lab.topic('elections')).locator('[aria-current]')).toContainText('✓');
    expect(await found()).toEqual([]);
    await shot('learn');
  });
}
