/** The questions about the logs: in the editor, in their dialog, and in Share. */
import { readFileSync } from 'node:fs';

import { problems } from './axe.ts';
import { drop } from './drop.ts';
import { expect, test, type Page } from './lab.ts';

const FIGURE_8 = 'S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();

async function type(page: Page, logs: string) {
  await press(page, 'More');
  await press(page, 'Make a figure');
  await page.getByLabel('Logs at the start').fill(logs);
}

async function toLastSlide(page: Page) {
  await expect(page.getByTestId('step-place')).toHaveText(/^1 of/);
  const count = Number((await page.getByTestId('step-place').innerText()).split(' ').at(-1));
  for (let slide = 1; slide < count; slide++) await page.getByTestId('next-caption').click();
}

test('the editor answers at once, and Watch how leads back to the draft @details', async ({ lab, page }) => {
  await lab.open('?lang=en');
  await type(page, 'S1: 1 1 1\nS2: 1 1 2 2 2\nS3: 1 1 3');
  await expect(page.getByTestId('verdict')).toContainText('No, not in a cluster of 3 servers. Nobody can win term 3.');
  await page.getByLabel('Logs at the start').fill('S0: 1; S1: 1');
  await expect(page.getByTestId('renamed')).toContainText('S0 → S1, S1 → S2');
  await page.getByLabel('Logs at the start').fill(FIGURE_8);
  await expect(page.getByTestId('understood').locator('svg')).toContainText('S5');
  await press(page, 'Ask about the logs');
  await press(page, 'Can these logs arise?');
  await expect(page.getByTestId('arising')).toHaveAttribute('data-verdict', 'yes');
  expect(await problems(page)).toEqual([]);
  await press(page, 'Watch how');
  // Until then, the draft's own slide is shown.
  await expect(page.getByTestId('headline')).toHaveText('How can these logs arise?');
  await toLastSlide(page);
  await expect(page.getByTestId('headline')).toHaveText('These are the given logs.');
  expect(await lab.ask((app) => app.view.servers.map((server) => server.lastIndex))).toEqual([3, 2, 2, 1, 2]);
  await page.getByTestId('home').click();
  await expect(page.getByLabel('Logs at the start')).toHaveValue(FIGURE_8);
});

test('the picture states only the terms that are given, and what follows from the logs @details', async ({
  lab,
  page,
}) => {
  await lab.open('?lang=en');
  await type(page, 'S1: 5 6 7 term 50\nS2: 5 8\nS3: 5 8');
  await expect(page.locator('kvraft-ring text.term')).toHaveText([/50/]);
  await expect(page.locator('[data-log="2"] [data-index="2"]')).not.toHaveAttribute('aria-label', /not committed/);
  await expect(page.locator('[data-log="1"] [data-index="2"]')).toHaveAttribute('aria-label', /will be overwritten/);
});

test('an object without a leader shows only the terms that it gives @details', async ({ lab, page }) => {
  await lab.open('?lang=en');
  const logs = { S1: [1, 2], S2: { entries: [1], term: 50 }, S3: [1] };
  await drop(page, 'logs.json', JSON.stringify({ format: 1, servers: 3, logs, until: 0 }));
  await expect(page.locator('kvraft-ring text.term')).toHaveText([/50/]);
});

test('an entry of a run is open until a majority has it @details', async ({ lab, page }) => {
  await lab.open('?seed=42&at=900&lang=en');
  await lab.ask((app) => {
    const leader = app.view.servers.find(({ role }) => role === 'leader')!.id;
    app.run(`isolate ${leader}`);
    app.run(`put x 1 @${leader}`);
    app.seek(app.time + 50);
  });
  const hash = await lab.ask((app) => app.hash);
  await press(page, 'More');
  await press(page, 'Ask about the logs');
  await expect(page.getByRole('button', { name: 'Can these logs arise?' })).toHaveCount(0);
  await press(page, 'Which entries are safe?');
  await expect(page.locator('[data-fate=open]')).toHaveCount(1);
  expect(await problems(page)).toEqual([]);
  await press(page, 'Watch it removed');
  await toLastSlide(page);
  await expect(page.getByTestId('headline')).toContainText('No log has entry 2 of term 1');
  await page.goBack();
  await expect.poll(() => lab.ask((app) => app.hash)).toBe(hash);
  await lab.ask((app) => app.run('wipe 1'));
  await press(page, 'More');
  await press(page, 'Ask about the logs');
  await expect(page.getByTestId('no-fates')).toBeVisible();
});

test('the first screen fetches no answers, and a reload of typed logs does @details', async ({ lab, page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await lab.open('?seed=42&lang=en');
  expect(fetched.filter((url) => url.includes('kvraft_answers'))).toEqual([]);
  await lab.ask(async (app) => {
    await app.openScenario('{ "format": 1, "logs": "S1: 5 6 7; S2: 5 8; S3: 5 8 leader" }');
    app.pause();
    app.run('crash 1');
    app.seek(300);
  });
  const hash = await lab.ask((app) => app.hash);
  await page.reload();
  await expect.poll(() => lab.ask((app) => app.hash)).toBe(hash);
});

test('Share saves the plain figure on white in a dark theme @details', async ({ lab, page }) => {
  await lab.open('?lang=en&theme=dark');
  await type(page, FIGURE_8);
  await press(page, 'Share');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('plain-white').click()]);
  const svg = readFileSync(await download.path(), 'utf8');
  expect(svg).toMatch(/fill="#fff(fff)?"/);
  expect(svg).not.toMatch(/committed|The servers begin/);
});
