/** Nothing is cut off or covered on small phones, or on a laptop with diagrams open. Scroll bars take their room here. */
import { readFileSync } from 'node:fs';

import type { KvraftLesson } from '../../www/src/lessons/lesson-panel.ts';
import { WINDOWS } from '../../www/test/ordinary-data.ts';
import { cutOff } from './cut-off.ts';
import { expect, overlap, test as base, withData, type LabPage, type Locator } from './lab.ts';

const test = base.extend({
  launchOptions: [
    ({ launchOptions }, use) => use({ ...launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] }),
    { scope: 'worker' },
  ],
});

const LESSONS = JSON.parse(readFileSync('public/lessons/index.json', 'utf8')) as readonly { readonly id: string }[];
const SMALL = { width: 360, height: 640 };
const LAPTOP = { width: 1280, height: 800 };
const LINES = ['put city Lisbon', 'put sky rain', 'crash 3', 'put pet cat'];

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const boxOf = async (part: Locator) => (await part.boundingBox())!;

/** Goes on to the lesson's next state: the answer, the broken rule, or the next step. Returns its name; nothing at the end. */
function goOn({ session }: KvraftLesson): string | undefined {
  const { block, chosen, broken } = session;
  if (block === undefined) return undefined;
  if (chosen === undefined) session.choose(block.answers.findIndex(({ sign }) => sign === '+'));
  else if ((block.without ?? block.bug) !== undefined && broken === undefined) session.switchRule();
  else session.next();
  return `${session.step + 1} ${session.broken ? 'rule' : session.chosen === undefined ? 'question' : 'answer'}`;
}

async function rewound(lab: LabPage, lang: string): Promise<void> {
  await withData(lab, LINES, `lang=${lang}`);
  await lab.ask((app) => app.seek(800));
  await expect(lab.page.getByTestId('past')).toBeVisible();
}

function useWindow(viewport: typeof SMALL): void {
  const isPhone = viewport.width < 600;
  test.use({ viewport, isMobile: isPhone, hasTouch: isPhone });
}

const LOOKS = [
  [SMALL, 'zh-CN'],
  [WINDOWS.phone, 'zh-CN'],
  [LAPTOP, 'en'],
] as const;

for (const [viewport, lang] of [...LOOKS, [SMALL, 'en'], [WINDOWS.laptop, 'en']] as const) {
  test.describe(`${viewport.width} × ${viewport.height}, ${lang}`, () => {
    useWindow(viewport);

    test('every step of every lesson is whole @looks', async ({ lab, page }) => {
      test.setTimeout(300_000);
      const faults: string[] = [];
      for (const { id } of LESSONS) {
        await lab.open(`?lesson=${id}&lang=${lang}`);
        const lesson = page.locator('kvraft-lesson');
        for (let at: string | undefined = '1 question'; at !== undefined; at = await lesson.evaluate(goOn)) {
          const found = await cutOff(page);
          const isCovered = await lesson.evaluate(({ renderRoot: root, session }: KvraftLesson) => {
            const foot = root.querySelector('.foot')!.getBoundingClientRect();
            const edge = foot.top || root.querySelector('kvraft-stepper')!.getBoundingClientRect().top;
            // The last step may be long, with its offers and notes.
            const parts = session.block ? [...root.querySelectorAll('kvraft-logs, kvraft-ring, .violation')] : [];
            return parts.some((part) => edge + 1 < part.getBoundingClientRect().bottom);
          });
          if (isCovered) found.push('the picture is covered');
          // The list of steps scrolls without a bar.
          const steps = lesson.locator('kvraft-stepper ol');
          if (await steps.evaluate((list) => list.clientWidth < list.scrollWidth)) found.push('the steps are cut off');
          faults.push(...found.map((fault) => `${id} ${at}: ${fault}`));
        }
      }
      expect(faults).toEqual([]);
    });
  });
}

for (const [viewport, lang] of LOOKS) {
  test.describe(`${viewport.width} × ${viewport.height}`, () => {
    useWindow(viewport);

    test('every sheet is whole, and has one close button that stays in view @details', async ({ lab, page }) => {
      await withData(lab, LINES, `lang=${lang}`);
      for (const sheet of await page.locator('kvraft-app [popover][role=dialog]').all()) {
        const id = (await sheet.getAttribute('id'))!;
        await sheet.evaluate((each: HTMLElement) => each.showPopover());
        await expect(sheet.locator('h2').first()).toBeVisible();
        expect(await cutOff(page), id).toEqual([]);
        // Learn has its search field in that place.
        if (id !== 'learn') await sheet.evaluate((each) => each.scrollTo(0, each.scrollHeight));
        const close = sheet.getByRole('button', { name: /^(Close |关闭)/ });
        await expect(close, id).toBeInViewport({ ratio: 0.9 });
        await close.click();
        await expect(sheet).toBeHidden();
      }
    });

    test('More does not show behind the sheet that it has opened @details', async ({ lab, page }) => {
      await withData(lab, LINES, `lang=${lang}`);
      const menu = page.locator('#more-menu');
      await lab.dialog('explorer');
      await expect(menu).toHaveCSS('opacity', '0');
      await page
        .locator('#explorer')
        .getByRole('button', { name: /^(Close |关闭)/ })
        .click();
      await expect(menu).toBeHidden();
      await expect(await lab.menu('more')).toHaveCSS('opacity', '1');
    });

    test('Branches leaves the stores in view @details', async ({ lab, page }) => {
      await rewound(lab, lang);
      await lab.ask((app) => app.run('put city Rome'));
      await page.getByTestId('futures-button').click();
      await expect(page.getByTestId('go').last()).toBeInViewport();
      expect(overlap(await boxOf(page.locator('#futures')), await boxOf(page.locator('#logs kvraft-logs')))).toBe(
        false,
      );
    });
  });
}

test('words for screen readers in a panel that scrolls give the page no scroll bar @details', async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.laptop);
  await lab.open('?lesson=log-repair&step=2&lang=en');
  await page.getByTestId('next-caption').click();
  await page.getByRole('button', { name: 'Break the rule' }).click();
  await page.getByRole('button', { name: 'Experiment' }).click();
  await expect(page.locator('kvraft-judges li.broken')).toBeAttached();
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: WINDOWS.phone, isMobile: true, hasTouch: true });

  test('a label below a later entry names that entry @details', async ({ lab, page }) => {
    await lab.open('?lesson=leader-dies&step=2&lang=en');
    await page.getByTestId('next-caption').click();
    await expect(page.getByTestId('label').locator('span:not(.hidden-text)')).toHaveText([/entry 2/, /entry 2/]);
  });

  test('entries that have no room for their commands show their values @details', async ({ lab, page }) => {
    await lab.open('?lesson=snapshots&lang=zh-CN');
    await expect(page.locator('[data-row="1"] .cell b')).toHaveText(['rain', 'sun', 'fog']);
  });

  test('the notice about the past leaves the faults in view @details', async ({ lab, page }) => {
    await rewound(lab, 'zh-CN');
    const [notice, cut] = [page.getByTestId('past'), page.getByTestId('act-cut')];
    await expect.poll(async () => overlap(await boxOf(notice), await boxOf(cut))).toBe(false);
    await expect(page.getByTestId('headline')).toBeInViewport({ ratio: 0.9 });
  });
});

test.describe('on a laptop', () => {
  test.use({ viewport: LAPTOP });

  test('diagrams and events are whole, and a second line of panels shows its headings @looks', async ({
    lab,
    page,
  }) => {
    await withData(lab, LINES, 'lang=en&servers=7&clients=4');
    for (const panel of ['events', 'history', 'space-time'] as const) {
      await lab.show(panel);
      expect(await cutOff(page), panel).toEqual([]);
    }
    for (const heading of await page.locator('.dock .head h2').all()) await expect(heading).toBeInViewport();
  });

  test('the entries that change the members are whole, also among all entries @looks', async ({ lab, page }) => {
    await withData(lab, [...LINES, 'add 6', 'remove 5', 'put a b', 'remove 4']);
    await lab.show('console');
    expect(await cutOff(page)).toEqual([]);
    await page.locator('#logs').getByRole('button', { name: 'All' }).click();
    await expect(page.locator('[data-log="1"] .members')).not.toHaveCount(2);
    expect(await cutOff(page)).toEqual([]);
  });

  test('a panel below a finding leaves its cluster and its logs whole @looks', async ({ lab, page }) => {
    await lab.open('?lang=en#own-raft');
    await page.getByTestId('own-hunt-sample').click();
    for (const panel of ['space-time', 'whole', 'lines', 'beside']) {
      const button = page.locator(`[data-panel=${panel}]:visible`);
      await button.click();
      expect(await cutOff(page), panel).toEqual([]);
      for (const part of ['kvraft-ring.yours', 'kvraft-logs.yours [data-log="3"]']) {
        await expect(page.locator(part), `${panel}: ${part}`).toBeInViewport({ ratio: 0.99 });
      }
      await button.click();
    }
  });

  for (const [lang, sample] of [
    ['en', 'own-sample'],
    ['zh-CN', 'own-hunt-sample'],
  ] as const) {
    test(`the diagram of a finding covers neither its step nor its buttons, in ${lang} @looks`, async ({
      lab,
      page,
    }) => {
      await lab.open(`?lang=${lang}#own-raft`);
      await page.getByTestId(sample).click();
      await page.locator('[data-panel=space-time]:visible').click();
      const result = page.locator('kvraft-own-result');
      await expect(result.locator('.story .open')).toBeInViewport({ ratio: 0.99 });
      await expect(result.locator('#space-time .cursor span')).toBeInViewport({ ratio: 0.99 });
      expect(await cutOff(page)).toEqual([]);
      const [save, time] = [page.getByTestId('own-save'), result.locator('kvraft-transport')];
      expect(overlap(await boxOf(save), await boxOf(time))).toBe(false);
      await save.focus();
      await expect(save).toBeInViewport({ ratio: 0.99 });
      expect(overlap(await boxOf(save), await boxOf(time))).toBe(false);
    });
  }

  test('the time at the cursor covers no part of a number of the axis @looks', async ({ lab, page }) => {
    await withData(lab, LINES, 'lang=en');
    await lab.show('space-time');
    const inkAtCursor = () =>
      page.locator('kvraft-spacetime .stage').evaluate((stage) => {
        const canvas = stage.querySelector<HTMLCanvasElement>('canvas.base')!;
        const [all, time] = [canvas, stage.querySelector('.cursor span')!].map((it) => it.getBoundingClientRect());
        const row = canvas
          .getContext('2d')!
          .getImageData(0, Math.round(time!.top + time!.height / 2 - all!.top), canvas.width, 1);
        const inked = [...Array(canvas.width).keys()].filter((x) => 0 < row.data[4 * x + 3]!);
        const below = inked.filter((x) => time!.left <= all!.left + x && all!.left + x <= time!.right);
        return { hasNumbers: 50 < inked.length, below };
      });
    for (const tick of [800, 770, 740, 710]) {
      await page.evaluate(`document.querySelector('kvraft-app').seek(${tick})`);
      await expect(page.locator('kvraft-spacetime .cursor')).toContainText(`${tick}`);
      await expect.poll(inkAtCursor).toEqual({ hasNumbers: true, below: [] });
    }
  });

  test('the length of a run does not overprint the last election @details', async ({ lab, page }) => {
    await lab.open();
    const steps = [{ at: 3000, do: 'crash leader' }];
    for (const until of [3650, 3750, 3850]) {
      const file = JSON.stringify({ format: 1, title: 'A crash', seed: 42, servers: 5, clients: 1, until, steps });
      await page.evaluate(`document.querySelector('kvraft-app').openScenario(${JSON.stringify(file)})`);
      await page.evaluate(`document.querySelector('kvraft-app').seek(${until})`);
      const [terms, length] = [page.locator('kvraft-scrubber .term'), page.getByTestId('story-length')];
      await expect(terms).toHaveCount(2);
      await expect(length).toContainText(String(until).slice(1));

      expect(overlap(await boxOf(terms.last()), await boxOf(length)), `${until}`).toBe(false);
    }
  });
});

test('a clipped number and a scroll bar for a few pixels would be noticed @looks', async ({ page }) => {
  await page.setContent(`<p style="width: 4em; overflow: hidden; white-space: nowrap">entries 1–14</p>
    <div style="height: 50px; overflow: auto"><div style="height: 54px"></div></div>`);
  expect(await cutOff(page)).toEqual(['“entries 1–14” is cut off by p', 'div scrolls down by 4 px']);
  expect(await page.locator('body > div').evaluate((box) => box.clientWidth < document.body.clientWidth)).toBe(true);
});
