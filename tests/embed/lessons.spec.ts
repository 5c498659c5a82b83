import { readFileSync } from 'node:fs';

import { block, showMarkdown } from './markdown.ts';
import { expect, test, type Page } from './notes.ts';

const OWN = readFileSync(new URL('../../www/public/lessons/en/clients.md', import.meta.url), 'utf8').replace(
  /^# .*/,
  '# Week 3',
);
const current = (page: Page, figure: number) =>
  page.locator('kvraft-lab').nth(figure).locator('kvraft-stepper [aria-current]');

test.use({ reducedMotion: 'reduce' });

test('two lessons leave each other and the page around them alone, and report their end', async ({ notes, page }) => {
  await notes.open('bad/index.html');
  await page.evaluate(() => {
    const heard: unknown[] = [];
    Object.assign(globalThis, { finished: heard });
    document.addEventListener('kvraft-finished', (event) => heard.push((event as CustomEvent).detail));
    document.addEventListener('keydown', ({ key }) => heard.push(key));
  });
  const lessons = ['clients', 'one-server'].map((name) => block(`lesson: ${name}`, 'loading: eager'));
  await showMarkdown(page, `<input id="field">\n\n${lessons.join('\n')}`);
  await page.locator('#field').focus();
  await expect(page.locator('kvraft-lesson h2')).toHaveCount(2);
  await expect(page.locator('#field')).toBeFocused();
  const host = () => page.evaluate(() => [location.href, history.length, scrollY, localStorage.length]);
  await page.getByRole('heading', { name: 'What can go wrong' }).click();
  await page.keyboard.press('1');
  await expect(page.locator('[data-phase=open]')).toHaveCount(2);

  const first = page.locator('kvraft-lab').first();
  await first.getByRole('button', { name: 'rainbow', exact: true }).click();
  const before = await host();
  await page.keyboard.press('ArrowRight');
  await expect(current(page, 0)).toHaveAttribute('data-step', '2');
  await page.keyboard.press('1');
  await expect(first.locator('[data-phase=told]')).toBeVisible();
  await expect(current(page, 1)).toHaveAttribute('data-step', '1');
  await expect(page.locator('[data-phase=open]')).toHaveCount(1);
  expect(await host()).toEqual(before);

  await first.locator('kvraft-stepper ol button').last().click();
  await first.getByTestId('previous-caption').click();
  await first.locator('kvraft-stepper ol button').last().click();
  expect(await page.evaluate('finished')).toEqual(['1', { lesson: 'clients', title: 'The lost reply' }]);
  expect(await notes.errors()).toEqual([]);
});

test('a page without a lesson fetches none of its code', async ({ notes, page }) => {
  const body = '<script defer src="../course/embed/kvraft-lab.auto.js"></script><div id="here"></div>';
  await page.route('**/notes/own.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await notes.open('own.html');
  await showMarkdown(page, block('scenario: leader-crash'));
  await notes.ready('kvraft-lab');
  expect(notes.fetched.filter((url) => /lesson|standalone/.test(url))).toEqual([]);
  await notes.ask((figure) => void (figure.lesson = 'clients'), 'kvraft-lab');
  await expect(page.locator('kvraft-lesson h2')).toBeVisible();
  expect(notes.fetched.filter((url) => url.includes('lesson'))).not.toEqual([]);
});

test('a teacher’s own lesson opens from its URL, and a session keeps its progress', async ({ page }) => {
  await page.route('**/own.txt', (route) =>
    route.fulfill({ body: Buffer.from(`\ufeff${OWN.replaceAll('\n', '\r\n')}`, 'utf16le') }),
  );
  const notes = block('lesson: own.txt', 'session: week-3');
  await showMarkdown(page, notes);
  await expect(page.getByTestId('title')).toHaveText('Week 3');
  await page.locator('[data-step="3"]').click();
  await page.reload();
  await showMarkdown(page, notes);
  await expect(current(page, 0)).toHaveAttribute('data-step', '3');
});

test('a lesson that is missing or wrong says so @details', async ({ notes, page }) => {
  await page.route('**/wrong.txt', (route) => route.fulfill({ body: '# A title\n\n```ask\n```\n' }));
  await showMarkdown(
    page,
    ['constructor', 'wrong.txt', 'client'].map((name) => block(`lesson: ${name}`, 'loading: eager')).join(''),
  );
  await expect(page.getByRole('alert')).toHaveText([
    /There is no lesson “constructor”/,
    /wrong\.txt:3: /,
    /Did you mean: clients/,
  ]);
  expect([...(await notes.errors())].sort()).toEqual(['lesson', 'lesson-missing', 'lesson-missing']);
});

test('Experiment opens the moment in place, and leads back; links open another tab @details', async ({ page }) => {
  await showMarkdown(page, block('lesson: clients'));
  await page.getByRole('button', { name: 'rainbow', exact: true }).click();
  await page.getByTestId('experiment').click();
  await expect(page.getByRole('button', { name: 'Crash the leader' })).toBeVisible();
  await page.getByTestId('back-to-steps').click();
  await expect(page.locator('[data-phase=told] h2')).toBeFocused();
  await showMarkdown(page, block('lesson: lab-backup'));
  await page.locator('kvraft-stepper ol button').last().click();
  const link = page.getByTestId('lesson-words').getByRole('link').first();
  await expect(link).toHaveAttribute('target', '_blank');
  await expect(link).toHaveAttribute('href', /\/course\/\?.*lang=en/);
});

test('a lesson follows the language of its page, also in a frame @details', async ({ page }) => {
  await page.goto('./embed.html?lesson=clients&lang=zh-CN');
  await expect(page.getByTestId('title')).toHaveText('丢失的回复');
  await page.locator('kvraft-lab').evaluate((figure) => figure.setAttribute('lang', 'en'));
  await expect(page.getByTestId('title')).toHaveText('The lost reply');
});
