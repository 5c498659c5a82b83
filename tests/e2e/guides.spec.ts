/** The manual's search and its old addresses, under the Content-Security-Policy that the manual gives to hosts. */
import { readFileSync } from 'node:fs';

import { problems } from './axe.ts';
import { expect, test } from './lab.ts';

test.beforeEach(async ({ context }) => {
  const guide = readFileSync(new URL('../../www/docs/en/embed.md', import.meta.url), 'utf8');
  const [policy = "default-src 'none'"] = /^script-src .*$/m.exec(guide) ?? [];
  await context.route(/\/docs\/.*\.(html|js)/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'content-security-policy': policy } });
  });
});

for (const [language, query, guide, word] of [
  ['en', 'WireGuard tunnels', 'servers', /WireGuard|tunnel/],
  // The guide has both words, but not as this phrase.
  ['zh-CN', '隧道流量', 'servers', /隧道|流量/],
  // Pagefind's dictionary lacks this word.
  ['zh-CN', '误报', '(hunt|teachers|glossary)', /^误报$/],
] as const) {
  test(`the manual's search finds “${query}”, and opens at the match`, async ({ page, troubles }) => {
    await page.goto(`./docs/${language}/index.html`);
    await page.locator('header a[href="search.html"]').click();
    await page.getByRole('searchbox').fill(query);
    const first = page.locator('.results a').first();
    await expect(first).toHaveAttribute('href', new RegExp(`/some/course/docs/${language}/${guide}\\.html`));
    expect(await problems(page)).toEqual([]);
    await first.click();
    await expect(page.locator(':target ~ * mark').first()).toBeInViewport();
    await expect(page.locator(':target ~ * mark').first()).toHaveText(word);

    await page.goBack();
    await expect(first).toBeVisible();
    await page.getByRole('searchbox').fill(language === 'en' ? '"no such phrase"' : '熊猫');
    await expect(page.getByRole('status')).toHaveText(/\D0$/);
    expect(troubles).toEqual([]);
  });
}

test("the manual's search says when its results are inexact, cut short or unavailable", async ({
  page,
  context,
  troubles,
}) => {
  const [field, status] = [page.getByRole('searchbox'), page.getByRole('status')];
  await page.goto('./docs/en/search.html?q=server');
  await expect(status).toHaveText(/^Sections found: \d{3}$/);
  await expect(page.getByText('Only the first are shown')).toBeVisible();
  await field.fill('snapshto');
  await expect(status).toContainText('similar');
  expect(troubles).toEqual([]);

  await context.route('**/pagefind/**', (route) => route.abort());
  await field.fill('election');
  await expect(status).toContainText('could not load');
  await expect(page.locator('.results a')).toHaveCount(0);
});

for (const [old, now] of [
  ['en/operations.html#replace-a-server', 'en/servers.html#replace-a-server'],
  ['en/sandbox.html', 'en/live.html#the-sandbox'],
  ['zh-CN/own-raft.html#在页面里测试', `zh-CN/live.html#${encodeURI('在页面里测试')}`],
  ['zh-CN/hunt.html#faults', 'zh-CN/hunt-reference.html#faults'],
] as const) {
  test(`the old address ${old} leads to its section`, async ({ page, baseURL }) => {
    await page.goto(`./docs/${old}`, { waitUntil: 'commit' });
    await expect(page).toHaveURL(`${baseURL}docs/${now}`);
    await expect(page.locator(':target')).toBeInViewport();
  });
}
