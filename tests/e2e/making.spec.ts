import { readFileSync } from 'node:fs';

import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';
import { printed } from './pdf.ts';

const LOGS = 'S1: 5 6 7\nS2: 5 8\nS3: 5 8';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();

async function begin(page: Page, logs: string) {
  await press(page, 'More');
  await press(page, 'Make a figure');
  await page.getByLabel('Logs at the start').pressSequentially(logs);
}

test('the teacher’s guide: logs, a label, an election, a slide, a reload and the file @details', async ({
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open('?lang=en');
  await begin(page, LOGS);
  await expect(page.getByTestId('verdict')).toContainText('Yes, in a cluster of 3 servers.');
  await page.getByLabel('Caption').fill('Who can <b>win</b>?');
  await page.locator('[data-log="1"] [data-index="3"]').click();
  await page.keyboard.type('The longest log.');
  await expect(page.locator('[data-row="1"]').getByTestId('label')).toHaveText(/entry 3.*The longest log/);
  await press(page, 'Ask about the logs');
  await expect(page.getByTestId('answer')).toHaveText('S2 and S3 can be elected.');
  await expect(page.getByTestId('candidate').first()).toContainText(
    'S2 refuses: S2 has the last term 8, and S1 has 7.',
  );
  expect(await problems(page)).toEqual([]);
  await press(page, 'Play the election of S1');
  await expect(page.getByTestId('outcome')).toHaveText('S1 has not won term 9. No entry is lost.');
  await press(page, 'Back to the question');
  await press(page, 'Play the election of S2');
  await expect(page.locator('kvraft-election .cell.removed')).toHaveCount(2);
  await press(page, 'Stay on this branch');
  await press(page, 'Add a slide');
  await page.keyboard.type('Two are lost.');
  await page.reload();
  await expect(page.getByTestId('headline')).toHaveText('Two are lost.');
  await expect(page.getByLabel('Logs at the start')).toHaveValue(LOGS);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the file')]);
  const { steps } = JSON.parse(readFileSync(await download.path(), 'utf8'));
  expect(steps).toMatchObject([{ say: 'Who can <b>win</b>?' }, { do: ['timeout 2'] }, { say: 'Two are lost.' }]);

  await press(page, 'Delete slide 1');
  await page.goBack();
  await expect(page.locator('kvraft-figure-editor')).toHaveCount(0);
  await begin(page, '');
  await page.locator('kvraft-figure-editor #file').setInputFiles(await download.path());
  await expect(page.getByTestId('headline')).toHaveText('Who can <b>win</b>?');
});

test('the editor opens a story, also with typed logs @details', async ({ lab, page }) => {
  await lab.open('?lang=en');
  await begin(page, '');
  const buffer = Buffer.from('S1: 1 1\nS2: 1\nS3: 1\n> S2 crashes.\ncrash S2\n');
  await page.locator('kvraft-figure-editor #file').setInputFiles({ name: 'story.txt', mimeType: 'text/plain', buffer });
  await expect(page.getByTestId('headline')).toHaveText('S2 crashes.');
});

test('a mistake is named at its line, and a quiz can hide its violation @details', async ({ lab, page }) => {
  await lab.open('?lang=en');
  await begin(page, 'S1: 1 3 3\nS2: 1 2 3 x');
  await expect(page.getByTestId('draft-error')).toContainText('in line 2');
  await expect(page.locator('.outline.broken')).toHaveCount(2);
  await page.getByLabel('Mark the violations').uncheck();
  await expect(page.locator('.outline.broken')).toHaveCount(0);
  await expect(page.getByTestId('draft-error')).toBeVisible();
  await press(page, 'Act from here');
  await expect(page.locator('.outline.broken')).toHaveCount(2);
});

test('the tag and the frame show the slides with their panels, and print unseen @details', async ({
  lab,
  page,
  baseURL,
}) => {
  await lab.open('?lang=en');
  await begin(page, LOGS);
  await page.getByLabel('Cluster', { exact: true }).last().uncheck();
  await press(page, 'Share');
  await expect(page.getByTestId('link')).toHaveValue(/\?caption=1#r=/);
  const tag = await page.getByTestId('code').inputValue();
  await page.getByTestId('form-frame').click();
  const frame = await page.getByTestId('code').inputValue();
  const body = `<!doctype html><html lang="en">${tag}<kvraft-lab id="given" logs="S1: 4 4; S2: 9"></kvraft-lab><p style="height:9000px"></p>${frame}`;
  await page.route('**/notes.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${baseURL}notes.html`);
  for (const figure of [page.locator('kvraft-lab').first(), page.frameLocator('iframe')]) {
    await expect(figure.getByTestId('title')).toHaveText('My figure');
    await expect(figure.locator('kvraft-ring')).toHaveCount(0);
  }
  await expect(page.locator('#given [data-log] .cell')).toHaveText(['4', '4', '9']);
  expect((await printed(page)).match(/S1567S258S358.*?beginwiththeselogs/g)).toHaveLength(2);
});
