import { readFileSync } from 'node:fs';

import { GUIDE_LANGUAGES, guideExamples } from '../../www/scripts/test/guide-examples.mjs';
import { printed } from '../e2e/pdf.ts';
import { expectExamples } from './guide-examples.ts';
import { block, showMarkdown } from './markdown.ts';
import { expect, test } from './notes.ts';

const FIGURES = 'kvraft-lab';
const STALE = ['|-Wx1-|', '        |-Wx2-|', '                |-Rx1-|'];

for (const language of GUIDE_LANGUAGES) {
  test(`the examples of the guide work in Markdown, ${language}`, async ({ notes, page }) => {
    await notes.open('bad/index.html');
    await page.locator('html').evaluate((html, tag) => html.setAttribute('lang', tag), language);
    await showMarkdown(page, guideExamples(language).join('\n'));
    await expectExamples(page);
    expect(await notes.errors()).toEqual([]);
  });
}

test('the README and the guide begin with one figure, which is the same as a block and as a tag', async ({
  notes,
  page,
}) => {
  const [readme, guide] = ['README.md', 'www/docs/en/embed.md'].map((name) =>
    readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8'),
  );
  const first = /^````markdown\n<script defer .*\n([\s\S]*?)^````/m;
  expect(first.exec(readme!)?.[0]).toBe(first.exec(guide!)?.[0]);
  await showMarkdown(page, `${first.exec(readme!)![1]}\n${/^<kvraft-lab [\s\S]*?<\/kvraft-lab>/m.exec(guide!)![0]}`);
  const hashes = [];
  for (const selector of ['[data-block]', 'kvraft-lab:not([data-block])']) {
    hashes.push(await notes.ask((figure) => figure.check().then(() => figure.state?.hash), selector));
  }
  expect(hashes).toEqual([expect.any(String), hashes[0]]);
});

test('a mistake is shown in place with its line, and the text stays text', async ({ page }) => {
  await showMarkdown(page, block('ask: fate', 'caption: <b>One</b>', '', 'S1: 1 2', 'S2: 1 x y <img src=x>'));
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('in line 5');
  await expect(alert).toContainText('Line 1 has “ask: fate”');
  await expect(alert.getByRole('listitem').nth(4)).toHaveText('S2: 1 x y <img src=x>');
  await expect(page.locator('[slot=caption]')).toHaveText('<b>One</b>');
  await expect(page.locator('#here').locator('img, b')).toHaveCount(0);
  await showMarkdown(page, block('caption: Two', '{', '"format": 1,,', '}'));
  await expect(alert).toContainText('line 3');
});

test('figures follow the blocks of a site that replaces, edits or copies its content', async ({ page }) => {
  await showMarkdown(page, block('plain', 'S1: 1'));
  await expect(page.getByRole('img', { name: 'The log of 1 server' })).toBeVisible();
  await page.locator('#here code').evaluate((code) => void (code.firstChild!.nodeValue = 'plain\nS1: 1\nS2: 1'));
  await expect(page.getByRole('img', { name: 'The logs of 2 servers' })).toBeVisible();
  await page.locator('#here').evaluate((here) => here.replaceWith(here.cloneNode(true)));
  await expect(page.getByRole('img', { name: 'The logs of 2 servers' })).toBeVisible();
  await expect(page.locator(FIGURES)).toHaveCount(1);
  await page.locator('#here pre').evaluate((pre) => pre.remove());
  await expect(page.locator(FIGURES)).toHaveCount(0);
});

test('a history in a tag gets a warning if Markdown may have removed its indentation', async ({ page }) => {
  const rows = STALE.map((row) => row.trim()).join('\n');
  await showMarkdown(
    page,
    `<kvraft-lab ask="linearizable">\n<script type="text/plain">\n${rows}\n</script>\n</kvraft-lab>\n`,
  );
  await expect(page.getByTestId('notice')).toContainText('If Markdown has removed their indentation');
});

test('a running figure has the stated size and its server down, unless it states revision 1', async ({
  notes,
  page,
}) => {
  const logs = 'logs="S1: 1 2; S2: 1 (crashed)" servers="3"';
  await showMarkdown(
    page,
    `<kvraft-lab id="new" ${logs}></kvraft-lab>\n\n<kvraft-lab id="old" revision="1" ${logs}></kvraft-lab>\n\n<kvraft-lab id="seeded" seed="4" ${logs}></kvraft-lab>`,
  );
  const states = (id: string) =>
    notes.ask((figure) => figure.check().then(() => figure.state?.servers.map(({ status }) => status)), id);
  expect(await states('#new')).toEqual(['up', 'crashed', 'up']);
  expect(await states('#seeded')).toEqual(['up', 'crashed', 'up']);
  expect(await states('#old')).toEqual(['up', 'up']);
  await expect(page.locator('#new .notice')).toHaveCount(0);
  await expect(page.locator('#old').getByTestId('notice')).toContainText('does not count in revision 1');
  await expect(page.locator('#old').getByTestId('warnings')).toContainText('marked as down is up');
});

test('a proof that needs a leader without a no-op is not labelled as broken @details', async ({ notes, page }) => {
  await showMarkdown(page, block('ask: arise', 'S1: 1', 'S2: 1 leader term 2', 'S3: 1'));
  await page.getByText('Can these logs arise?').click();
  await expect(page.getByTestId('arising').first()).toContainText('not even a no-op');
  await page.getByRole('button', { name: 'Watch how' }).click();
  await expect(page.getByTestId('next-caption')).toBeVisible();
  await expect(page.getByTestId('broken')).toHaveCount(0);
  await showMarkdown(page, block('scenario: bugs/no-noop'));
  await notes.ready(FIGURES);
  await expect(page.getByTestId('broken')).toBeVisible();
});

test('an untouched figure prints its decisive step without buttons, and a touched one what it shows', async ({
  notes,
  page,
}) => {
  await showMarkdown(page, block('scenario: lost-reply', 'loading: eager') + block('follow: write', 'loading: eager'));
  await expect(page.locator('.root[data-state=ready]')).toHaveCount(2);
  const shown = () => page.locator('kvraft-headline').allInnerTexts();
  const before = [await notes.ask((figure) => figure.time, FIGURES), await shown()];
  const text = await printed(page);
  const { steps } = JSON.parse(
    readFileSync(new URL('../../core/cli/gallery/scenarios/lost-reply.json', import.meta.url), 'utf8'),
  );
  const decisive = steps.find((step: { show?: { decisive?: true } }) => step.show?.decisive).say.en;
  expect(text).toContain(decisive.replace(/\s/g, ''));
  expect(text).toMatch(/C1.{0,20}OK/);
  expect(text).not.toMatch(/Next|Back|Experiment|Whatif|Why\?/);
  await expect.poll(async () => [await notes.ask((figure) => figure.time, FIGURES), await shown()]).toEqual(before);
  await expect(page.getByTestId('past')).toHaveCount(0);
  await page.getByTestId('next-caption').first().click();
  await notes.ask((figure) => figure.seek(figure.time + 2000), FIGURES);
  expect(await printed(page)).not.toContain(decisive.replace(/\s/g, ''));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  for (const line of [
    'scenario: leader-crash',
    'scenario: sessions-in-snapshots',
    'follow: write',
    'view: ring stores form',
  ]) {
    test(`a figure fits the window with all its rows: ${line} @details`, async ({ notes, page }) => {
      await showMarkdown(page, block(line));
      await notes.ready(FIGURES);
      expect((await page.locator(FIGURES).boundingBox())?.height).toBeLessThanOrEqual(664);
      for (const scroller of ['.views', 'kvraft-logs .grid']) {
        await expect
          .poll(() => page.locator(scroller).evaluate((box) => box.scrollHeight - box.clientHeight))
          .toBeLessThanOrEqual(4);
      }
    });
  }
});

test('Experiment in a followed figure has a way back @details', async ({ page }) => {
  await showMarkdown(page, block('follow: write'));
  await page.getByTestId('next-caption').click();
  await page.getByTestId('experiment').click();
  await expect(page.locator('kvraft-stepper')).toHaveCount(0);
  await page.getByTestId('back-to-steps').click();
  await expect(page.locator('kvraft-stepper [aria-current]')).toHaveAttribute('data-step', '2');
});
