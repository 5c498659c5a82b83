/** What the page and the element show comes from the run itself, in the same way for each kind of run. */
import type { KvraftLab } from '../../www/src/embed/element.ts';
import { expect, still, test, type Locator, type Page } from './lab.ts';
import { LivePage, NODE } from './live.ts';

async function figure(page: Page, query: string): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./embed.html?${query}`);
  await page.evaluate(() => customElements.whenDefined('kvraft-lab'));
  return page.locator('kvraft-lab');
}

test('submit returns a long value whole @details', async ({ page }) => {
  const value = `${'值'.repeat(300)} "end"`;
  const element = await figure(page, 'seed=42');
  const read = await element.evaluate(async (lab: KvraftLab, text) => {
    await lab.submit(`put x ${JSON.stringify(text)}`);
    return (await lab.submit('get x')).result;
  }, value);
  expect(read).toBe(value);
});

test('a figure reports its violations again after a reset @details', async ({ page }) => {
  const element = await figure(page, 'scenario=bugs/vote-twice');
  const heard = await element.evaluateHandle((lab) => {
    const events: Event[] = [];
    lab.addEventListener('kvraft-violation', (event) => events.push(event));
    return events;
  });
  for (const count of [2, 4]) {
    await element.evaluate((lab: KvraftLab) => lab.seek(5000));
    await expect.poll(() => heard.evaluate(({ length }) => length)).toBe(count);
    await element.evaluate((lab: KvraftLab) => lab.reset());
  }
});

test('Lose messages shows the state of the network @details', async ({ lab, page }) => {
  const button = page.getByTestId('act-lose');
  await still(lab);
  await button.click();
  await expect(button).toHaveAttribute('aria-pressed', 'true');
  await lab.type('calm');
  await expect(button).toHaveAttribute('aria-pressed', 'false');
  await lab.open('?seed=42&lang=en&network.loss=50');
  await expect(button).toHaveAttribute('aria-pressed', 'true');
});

test('with a long key, the headline names the value and the server that lacks it @details', async ({ lab, page }) => {
  for (const length of [64, 300]) {
    await still(lab);
    await lab.type(`isolate 1\nput ${'k'.repeat(length)} blue @4`);
    await lab.ask((app) => app.seek(900));
    await expect(page.getByTestId('headline')).toContainText(/blue.*S1/);
  }
});

test('a live run has the keys that its help lists @details', async ({ page }) => {
  const live = new LivePage(page);
  const clock = live.screen.getByTestId('clock');
  await live.open();
  await live.drop(NODE);
  await live.type('goto 3000', 'put x 1', 'goto 4000', 'cut 0 1', 'heal');
  const time = async (): Promise<number> => Number.parseInt((await clock.innerText()).replace(/\s/g, ''), 10);
  // The repair, the first election, and the commit of the Put.
  for (const [key, from, to] of [
    ['[', 4000, 4000],
    ['Shift+E', 1, 2999],
    ['Shift+C', 3001, 3999],
  ] as const) {
    await live.type('goto 5000');
    await expect(clock).toHaveText(/^5\s000/);
    await live.headline.click();
    await page.keyboard.press(key);
    await expect.poll(time, key).toBeLessThanOrEqual(to);
    expect(await time(), key).toBeGreaterThanOrEqual(from);
  }
  await page.keyboard.press('?');
  await page.getByTestId('help-keys').locator('summary').click();
  await expect(page.locator('kvraft-help kbd').getByText('[', { exact: true })).toBeVisible();
  await expect(page.locator('kvraft-help kbd').getByText(/^b$/i)).toHaveCount(0);
});

test('while time is paused, a screen reader gets every headline @details', async ({ lab, page }) => {
  await still(lab);
  await lab.type('speed 2\ncrash leader');
  await expect(page.getByTestId('announcer')).toContainText(/crashed|is down/);
});
