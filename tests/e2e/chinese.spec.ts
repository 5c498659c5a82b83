/** A Chinese reader sees no English: these tests check every text of every view, and every error message. */
import { frames } from './frames.ts';
import { elected, test, expect, type LabPage } from './lab.ts';

/** All visible text nodes and where they are, including those in shadow roots; without commands and code. */
const readable = (lab: LabPage): Promise<readonly string[]> =>
  lab.ask((app) => {
    const found: string[] = [];
    const visit = (node: Node, place: string): void => {
      if (node instanceof Element) {
        // Command lines, names, sources and text marked as English stay as they are.
        if (node.matches('code, kbd, pre, svg, script, style, textarea, [lang=en], .events .text')) return;
        if (node.checkVisibility({ visibilityProperty: true }) === false) return;
        const here = node.localName.includes('-') ? node.localName : place;
        if (node.shadowRoot !== null) for (const child of node.shadowRoot.childNodes) visit(child, here);
        for (const child of node.childNodes) visit(child, here);
      } else if (node.nodeType === Node.TEXT_NODE) {
        const text = node.textContent?.trim().replace(/\s+/g, ' ') ?? '';
        if (text !== '') found.push(`${place}: ${text}`);
      }
    };
    visit(app, 'kvraft-app');
    return found;
  });

/** Three Latin words in a row are an English sentence, or the beginning of one. */
const ENGLISH = /[A-Za-z’']{2,}(?: [A-Za-z’'-]{2,}){2,}/;

/** Commands, and the places where a bug was found, are the same in every language. */
const VERBATIM = /: (c\d )?(put|append|get|cas|crash) |put KEY VALUE$|hashicorp|Jepsen|etcd#|Students' Guide/;

async function english(lab: LabPage): Promise<readonly string[]> {
  const texts = await readable(lab);
  return [...new Set(texts.filter((text) => ENGLISH.test(text) && !VERBATIM.test(text)))];
}

const LINES = ['crash 2', 'crash 2', 'put x 1', 'cut 1 3', 'loss 200', 'crush 1', 'put', 'goto x', 'speed 0', 'help'];

async function begin(lab: LabPage): Promise<void> {
  await elected(lab, '?seed=42&lang=zh-CN');
  await lab.ask((app) => app.pause());
  for (const line of LINES) await lab.type(line);
  await expect(lab.errors).toHaveCount(6);
}

test('no view contains English @journey', async ({ lab, page }) => {
  test.setTimeout(120_000);
  await begin(lab);
  expect(await english(lab)).toEqual([]);
  for (const panel of ['inspect', 'space-time', 'history', 'events', 'judges'] as const) {
    await lab.show(panel);
    await frames(page, 10);
    expect(await english(lab)).toEqual([]);
  }
});

test('messages in the event list are in Chinese, too @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=zh-CN');
  await lab.type('put x 1');
  await lab.show('events');
  await page.getByRole('checkbox', { name: '含消息' }).check();
  const lines = page.getByTestId('events').locator('li');
  await expect(page.getByTestId('events').locator('li[data-kind=delivered]').first()).toBeVisible();
  await lab.ask((app) => app.pause());
  const told = await lines.locator('span').allTextContents();
  expect(told.length).toBeGreaterThan(5);
  expect(told.filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
});

for (const sheet of ['help', 'palette', 'settings', 'learn', 'explorer', 'share'] as const) {
  test(`no sheet contains English: ${sheet} @details`, async ({ lab, page }) => {
    await begin(lab);
    // Texts that load late must arrive in Chinese.
    await page.route('**/assets/*.js', async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 300));
      await route.continue();
    });
    const loading = new Set<unknown>();
    page.on('request', (request) => loading.add(request));
    page.on('requestfinished', (request) => loading.delete(request));
    if (sheet === 'palette') await page.getByTestId('palette-button').click();
    else if (sheet !== 'help') await lab.dialog(sheet);
    else {
      await page.getByRole('button', { name: '帮助' }).click();
      for (const part of ['signs', 'keys', 'commands']) await page.getByTestId(`help-${part}`).locator('summary').click();
    }
    // Once there is more text than the page alone has, the sheet's own texts have loaded.
    await expect.poll(() => page.locator(':popover-open, dialog[open]').count()).toBeGreaterThan(0);
    await expect.poll(async () => (await readable(lab)).length).toBeGreaterThan(10);
    // Look while parts load, and three more times after the last.
    for (let look = 0; look < 3; look = loading.size === 0 ? look + 1 : 0) {
      expect(await english(lab)).toEqual([]);
      await frames(page, 10);
    }
  });
}

for (const [device, width, height] of [['desktop', 1440, 900], ['phone', 390, 844]] as const) {
  test(`the error of a refused file is in Chinese only: ${device} @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open('?seed=42&lang=zh-CN');
    await lab.ask((app) => void app.openScenario('{"format":1,"steps":[{"at":5,"doo":"heal"}],"servers":99}', 'mine.json'));
    const trouble = page.getByTestId('trouble').first();
    await expect(trouble).toHaveText(/^\s*无法打开 mine\.json。\s+steps\[0\]\s+这里没有“doo”这个键。是否应为“do”？\s*$/);
    expect(await english(lab)).toEqual([]);
  });
}
