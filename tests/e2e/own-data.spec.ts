/** A reader's own keys and values, in the windows that browsers really leave. */
import { signsOf } from '../../www/src/run/command.ts';
import { ORDINARY_LINES, THREE_PUTS, WINDOWS } from '../../www/test/ordinary-data.ts';
import { problems } from './axe.ts';
import { DRAWN, frames } from './frames.ts';
import { expect, overlap, test, withData, type LabPage, type Locator } from './lab.ts';

const five = (text: string | RegExp) => Array<string | RegExp>(5).fill(text);

/** The texts that are cut by their box, outside the window, or below the time line. */
function unreadable(texts: Locator): Promise<string[]> {
  return texts.evaluateAll((all) => {
    const time = document.querySelector('kvraft-app')!.shadowRoot!.querySelector('.time')?.getBoundingClientRect();
    return all.flatMap((each) => {
      const { top, bottom, right } = each.getBoundingClientRect();
      const isInView = 0 <= top && bottom <= (time?.top ?? innerHeight) && right <= innerWidth;
      return isInView && each.scrollWidth <= each.clientWidth ? [] : each.textContent;
    });
  });
}

const rowTexts = ({ page }: LabPage) => page.locator('kvraft-logs').locator('.cell b, .value, .key button span');

const columnsIn = ({ page }: LabPage) =>
  page
    .locator('kvraft-logs .heading-row')
    .locator('.indexes span, .key')
    .evaluateAll((all) =>
      all.map((each) => `${each.textContent.trim()} at ${Math.round(each.getBoundingClientRect().x)}`),
    );

test('on a laptop, three Puts after the introduction can be read whole on all servers @journey', async ({
  lab,
  page,
}) => {
  await page.setViewportSize(WINDOWS.laptop);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  await page.getByRole('button', { name: 'Skip intro' }).click();
  await expect(page.getByTestId('headline')).toContainText('How does that work?');
  for (const { key, value } of THREE_PUTS) {
    await page.getByRole('textbox', { name: 'Key', exact: true }).fill(key);
    await page.getByRole('textbox', { name: 'Value', exact: true }).fill(value!);
    await page.getByTestId('store-put').click();
    await lab.ask((app) => app.seek(app.time + 400));
  }
  for (const text of THREE_PUTS.flatMap((command) => [signsOf(command), command.value!])) {
    await expect(page.locator('[data-row]').getByText(text, { exact: true })).toHaveCount(5);
  }
  expect(await unreadable(rowTexts(lab))).toEqual([]);
});

for (const [name, viewport] of Object.entries(WINDOWS)) {
  test.describe(`on a ${name}`, () => {
    test.use({ viewport, hasTouch: name === 'phone' });

    test('the form, the newest entry and each value are in view together', async ({ lab, page }) => {
      await withData(lab);
      const chosen = page.locator('[data-store] .chosen .value');
      await expect(chosen).toHaveText(five(/^alice.*,mallory$/));
      await expect(page.locator('[data-row]').getByText('users+=,mallory')).toHaveCount(5);
      const controls = page.locator('kvraft-store-form').locator('input, button').or(page.getByTestId('act-crash'));
      expect(await unreadable(rowTexts(lab).or(controls))).toEqual([]);
      const keys = page.getByTestId('store-keys');
      const values = { motto: /^The qu.*dog\.$/, 问候: '你好，世界', mood: '👩‍💻🎉', city: 'Amsterdam', count: '42' };
      for (const [key, value] of Object.entries(values)) {
        const button = keys.getByRole('button', { name: key });
        await ((await button.isVisible()) ? button.click() : keys.getByRole('combobox').selectOption(key));
        await expect(chosen).toHaveText(five(value));
        expect(await unreadable(rowTexts(lab))).toEqual([]);
      }
      const list = page.locator('kvraft-so-far ol');
      expect(
        await list.evaluate((all) =>
          Math.abs(((all.clientHeight / all.firstElementChild!.getBoundingClientRect().height + 0.5) % 1) - 0.5),
        ),
      ).toBeLessThan(0.05);
      expect(await problems(page)).toEqual([]);
    });

    test('a followed request keeps its command, and no column moves @details', async ({ lab, page }) => {
      await withData(lab, [...ORDINARY_LINES.slice(1, 6), 'isolate 4', ORDINARY_LINES[0]!, 'put motto Onward']);
      await page.getByTestId('store-follow').click();
      const next = page.getByTestId('next-caption');
      await expect(page.locator('.is-opened .chosen .value')).toHaveText(/^The/);
      const first = await columnsIn(lab);
      while ((await next.innerText()) === 'Next →') {
        const before = await page.getByTestId('subline').textContent();
        await next.click();
        await expect(page.getByTestId('subline')).not.toHaveText(before!);
        expect(await columnsIn(lab)).toEqual(first);
        await expect(page.locator('[data-row]:has(.state) .signs small')).toHaveCount(0);
      }
      await expect(page.locator('[data-log]').getByText('motto=Onward')).toHaveCount(4);
      await expect(page.locator('.is-opened .chosen')).toHaveText('Onward');
    });
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: WINDOWS.phone, hasTouch: true });

  test('both entries of a duplicate show their command @details', async ({ lab, page }) => {
    await lab.open('?seed=12&follow=write&lang=en');
    await page.getByTestId('what-if').click();
    await page.getByTestId('what-if-duplicate').click();
    await page.getByRole('button', { name: 'skip' }).click();
    await expect(page.locator('.is-opened .cell.command', { hasText: 'x+=' })).toHaveText(['x+=!', 'x+=!']);
  });

  test('of two long entries, the one that the headline speaks of keeps its command @details', async ({ lab, page }) => {
    await withData(lab);
    await page.getByTestId('store-follow').click();
    await page.getByTestId('what-if').click();
    await page.getByTestId('what-if-duplicate').click();
    await page.getByRole('button', { name: 'skip' }).click();
    await expect(page.getByTestId('headline')).toContainText('skips entry 19');
    await expect(page.locator('.is-opened [data-index="19"]')).toContainText(/\+=,mal/);
  });

  test('the notice about the past covers no client, and View leads to a panel @details', async ({ lab, page }) => {
    await withData(lab, ORDINARY_LINES.slice(0, 2));
    await lab.ask((app) => app.seek(app.time - 100));
    const notice = (await page.getByTestId('past').boundingBox())!;
    for (const part of ['kvraft-ring', 'kvraft-logs', 'kvraft-store-form'])
      expect(overlap(notice, (await page.locator(part).boundingBox())!), part).toBe(false);
    await (await lab.menu('view')).getByRole('button', { name: 'Events' }).click();
    await expect(page.locator('kvraft-events')).toBeInViewport({ ratio: 0.8 });
  });
});

test('a highlighted row is tinted, all entries have one size and even padding, and the legend has their colours @details', async ({
  lab,
  page,
}) => {
  await page.setViewportSize(WINDOWS.laptop);
  await lab.open('?scenario=figure-8&caption=5&lang=en');
  const colourOf = (selector: string) =>
    page
      .locator(`kvraft-logs ${selector}`)
      .first()
      .evaluate((each) => getComputedStyle(each).backgroundColor);
  expect(await colourOf('.box.is-lit')).not.toBe(await colourOf('[data-row="2"] .box'));
  expect(await colourOf('.legend .committed')).toBe(await colourOf('.cell.committed'));
  const paddings = await page.locator('kvraft-logs .cell').evaluateAll((cells) =>
    cells.flatMap((cell) => {
      const [inner, outer] = [cell.getBoundingClientRect(), cell.closest('.box')!.getBoundingClientRect()];
      return [inner.top - outer.top, outer.bottom - inner.bottom].map(Math.round);
    }),
  );
  expect(new Set(paddings).size).toBe(1);
});

test('with nine servers, 50 clients and 1,000 keys, every server shows the key in use @details', async ({
  lab,
  page,
}) => {
  await page.setViewportSize(WINDOWS.laptop);
  await lab.open('?seed=12&at=600&servers=9&clients=50&lang=en');
  await lab.ask((app) => {
    for (let i = 0; i < 1000; i++) app.run(`c${1 + (i % 50)} put key${i} value${i}`);
    app.seek(2500);
  });
  await expect(page.locator('[data-store] .chosen')).toHaveText(Array<string>(9).fill('value999'));
  await expect(page.getByTestId('store-keys').locator('.others span')).toHaveText(/^\+99\d$/);
  expect(await unreadable(rowTexts(lab))).toEqual([]);
});

test('keys of eight letters leave room for three entries and three values @details', async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.laptop);
  const pairs = ['username Washington', 'country Madagascar', 'language Portuguese'];
  await withData(
    lab,
    ['x 1', ...pairs].map((pair) => `put ${pair}`),
  );
  for (const text of pairs.flatMap((pair) => [pair.replace(' ', '='), pair.split(' ')[1]!]))
    await expect(page.locator('[data-row]').getByText(text, { exact: true })).toHaveCount(5);
});

test('on a phone, each station draws the entry that it names, and no state is cut @details', async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.phone);
  await withData(lab, ORDINARY_LINES.slice(0, 1));
  await page.getByTestId('store-follow').click();
  await page.getByTestId('what-if').click();
  await page.getByRole('menuitem', { name: /crashes after the copy/ }).click();
  await page.getByTestId('every-step').click();
  let named = 0;
  for (const station of await page.locator('kvraft-stepper ol button').all()) {
    await station.dispatchEvent('click');
    await frames(page, DRAWN);
    expect(await unreadable(page.getByTestId('entry-state'))).toEqual([]);
    const index = /(?:confirmed entry |commits entries \d+–)(\d+)/.exec(
      (await page.getByTestId('headline').textContent())!,
    )?.[1];
    if (index === undefined) continue;
    named = Number(index);
    await expect(page.locator(`[data-index="${index}"] .cell`).first()).toBeVisible();
  }
  expect(named).toBe(3);
});
