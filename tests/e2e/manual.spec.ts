/**
 * The manual's pictures, in www/docs/pictures. Each file has a digest of the words that were on the screen, so a test
 * fails when the page no longer says what its picture shows. `UPDATE_SCREENSHOT=1` takes the pictures again.
 */
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { root, run } from '../../www/scripts/run.mjs';
import { builtCommand, goEnv } from '../../www/scripts/test/go.mjs';
import { transcriptOf } from '../../www/scripts/test/transcript.mjs';
import { ORDINARY_LINES } from '../../www/test/ordinary-data.ts';
import { solution } from '../stages/solution.ts';
import { codeOf, write } from './editor.ts';
import { frames } from './frames.ts';
import { expect, test, withData, type Locator, type Page } from './lab.ts';
import { LivePage, NODE } from './live.ts';
import { commentOf, withPalette } from './png.ts';

const DOCS = join(root, 'www', 'docs');
const BYTES_MAX = 100_000;

test.use({ viewport: { width: 1280, height: 720 }, colorScheme: 'light', reducedMotion: 'reduce' });

/** With `earlier` screenshots, the picture is an animation that ends with the present screen. */
async function expectPicture(
  page: Page,
  language: string,
  name: string,
  part?: Locator,
  earlier: readonly Buffer[] = [],
): Promise<void> {
  await page.mouse.move(0, 0);
  await frames(page, 50);
  const file = join(DOCS, 'pictures', language, `${name}.png`);
  const digest = async (): Promise<string> => {
    // Numbers are left out, because some are real times.
    const words = (await (part ?? page.locator('body')).ariaSnapshot()).match(/\p{L}+/gu) ?? [];
    return createHash('sha256').update(words.join(' ')).digest('hex');
  };
  if (process.env['UPDATE_SCREENSHOT'] === '1') {
    mkdirSync(dirname(file), { recursive: true });
    const [first, ...later] = [...earlier, await (part ?? page).screenshot()];
    writeFileSync(file, withPalette(first, await digest(), later));
  }
  const png = readFileSync(file);
  expect(png.length).toBeLessThan(BYTES_MAX * (1 + earlier.length));
  const message = 'The picture is out of date. In www: UPDATE_SCREENSHOT=1 npx playwright test --project=manual';
  await expect.poll(digest, { message }).toBe(commentOf(png));
}

/** Draws a frame around each group of elements, and numbers the frames from 1. */
async function mark(page: Page, groups: readonly string[]): Promise<void> {
  for (const [at, group] of groups.entries()) {
    await page.locator(group).evaluateAll((elements, number) => {
      const boxes = elements.map((element) => element.getBoundingClientRect());
      const inset = [
        Math.min(...boxes.map(({ top }) => top + 1)),
        Math.min(...boxes.map(({ right }) => innerWidth - right - 4)),
        Math.min(...boxes.map(({ bottom }) => innerHeight - bottom + 1)),
        Math.min(...boxes.map(({ left }) => left - 4)),
      ];
      const frame = `position:fixed;z-index:99;inset:${inset.join('px ')}px;border:2px solid #c2185b;border-radius:8px`;
      const badge = 'position:absolute;left:-24px;top:40%;width:24px;background:#c2185b;color:white;text-align:center';
      const html = `<div style="${frame}"><b style="${badge};font:700 17px/26px sans-serif">${number}</b></div>`;
      document.body.insertAdjacentHTML('beforeend', html);
    }, at + 1);
  }
}

/** Runs the hunt of the guide, and returns the trace of its first finding. */
async function huntedTrace(folder: string): Promise<string> {
  cpSync(join(root, 'tests', 'tap', 'lab'), folder, { recursive: true });
  const [cwd, env] = [join(folder, 'raft'), { ...(await goEnv()), KVRAFT_BUG: 'always-truncates' }];
  await run(await builtCommand(), ['hunt', '--seeds', '200'], { cwd, env, quiet: true });
  return join(cwd, 'kvraft-hunt', '1-conflict.jsonl');
}

test('the animation of the README: the first picture, and then a Put at each station @notes', async ({ page }) => {
  await page.goto('./?lang=en');
  await expect(page.locator('#first-picture')).toHaveCount(0);
  await frames(page, 50);
  const stations = [await page.screenshot()];
  await page.getByTestId('store-follow').click();
  await expect(page.getByTestId('next-caption')).toBeFocused();
  await page.mouse.move(0, 0);
  while (stations.length < 11) {
    await frames(page, 20);
    stations.push(await page.screenshot());
    await page.keyboard.press('ArrowRight');
  }
  await expect(page.getByTestId('headline')).toContainText('5 of 5 servers have applied');
  await expectPicture(page, 'en', 'request', undefined, stations);
});

for (const language of ['en', 'zh-CN']) {
  test(`the tour of the page, ${language} @notes`, async ({ lab, page }) => {
    await withData(lab, ORDINARY_LINES.slice(3, 7), `lang=${language}`);
    await frames(page, 50);
    await mark(page, [
      'header.bar',
      'kvraft-headline',
      'kvraft-ring, [data-testid=act-crash]',
      '.pane#logs, kvraft-so-far',
      'kvraft-store-form',
      '.transport',
    ]);
    await expectPicture(page, language, 'page');
  });

  test(`a step of a scenario, ${language} @notes`, async ({ lab, page }) => {
    await lab.open(`?scenario=figure-8&caption=7&lang=${language}`);
    await expect(page.getByTestId('label')).toHaveCount(2);
    await expectPicture(page, language, 'step');
  });

  test(`a history with a stale read, ${language} @notes`, async ({ lab, page }) => {
    const guide = transcriptOf(readFileSync(join(DOCS, language, 'histories.md'), 'utf8'));
    await lab.open(`?seed=42&at=400&lang=${language}`);
    await page.evaluate(
      ({ name, text }) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], name));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
      },
      guide.find((step) => step.kind === 'file')!,
    );
    await expect(page.getByTestId('history-kept')).not.toBeEmpty();
    await expectPicture(page, language, 'history', page.locator('kvraft-history-screen'));
  });

  test(`a failed check of a stage, ${language} @notes`, async ({ page }) => {
    await page.goto(`./?lang=${language}#build&stage=vote`);
    await write(page, solution('vote', ['    this.votedFor = null;\n', '']));
    await codeOf(page).press('ControlOrMeta+Enter');
    await expect(page.locator('.ran-line').first()).toBeVisible({ timeout: 60_000 });
    await expectPicture(page, language, 'build');
  });

  test(`a node as five servers, ${language} @notes`, async ({ page }) => {
    const live = new LivePage(page);
    await live.open('', language);
    await live.drop(NODE);
    await live.leader();
    await live.screen.getByTestId('store-put').click();
    await expect(live.screen.locator('[data-store]').getByText('hello')).toHaveCount(5, { timeout: 60_000 });
    await live.screen.getByTestId('play').click();
    await expectPicture(page, language, 'live');
  });

  test(`a finding of the hunt, ${language} @notes`, async ({ page }, { outputDir }) => {
    const trace = await huntedTrace(outputDir);
    await page.goto(`./?lang=${language}#own-raft`);
    await page.getByTestId('own-file').setInputFiles(trace);
    await expect(page.getByTestId('own-headline')).toBeVisible();
    await expectPicture(page, language, 'finding');
  });
}
