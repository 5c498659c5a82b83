import { pagePanelsAt } from '../../www/src/screen/panels.ts';
import { problems } from './axe.ts';
import { elected, expect, test } from './lab.ts';

// axe.spec.ts runs axe on every view of the desktop page; these tests cover the phone and all other checks.

for (const [name, query, size, scheme] of [
  ['phone', '?seed=42&lang=en', { width: 390, height: 844 }, 'light'],
  ['dark Chinese phone', '?seed=42&lang=zh-CN&theme=dark', { width: 390, height: 844 }, 'light'],
] as const) {
  test(`axe finds nothing: ${name} @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme: scheme });
    await elected(lab, query);
    await lab.type('speed 1/2');
    await lab.type('put x 1');
    await lab.type('put x hello world');
    await expect(lab.replies.last()).toHaveText(/OK/, { timeout: 15_000 });
    await lab.type('crash 1');
    await lab.type('cut 2 3');
    await lab.type('stop');
    expect(await problems(page)).toEqual([]);
    for (const panel of pagePanelsAt('aside', 'dock', 'side')) {
      await lab.show(panel);
      expect(await problems(page), panel).toEqual([]);
    }
    await lab.server(2).click();
    await expect(page.getByTestId('server-menu')).toBeVisible();
    expect(await problems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    await expect(page.getByTestId('help')).toBeVisible();
    expect(await problems(page)).toEqual([]);
  });
}

for (const [name, query, size] of [
  ['dark phone', '&lang=en&theme=dark', { width: 390, height: 844 }],
] as const) {
  test(`axe finds nothing in the space-time diagram and the history: ${name} @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open(`?scenario=stale-read&view=page${query}`);
    await lab.ask((app) => {
      app.pause();
      app.seek(12_000);
    });
    for (const stage of ['space-time', 'history'] as const) {
      await lab.show(stage);
      await expect(page.getByTestId('plot')).toBeVisible();
      await page.getByTestId('plot').focus();
      await page.keyboard.press('ArrowLeft');
      expect(await problems(page)).toEqual([]);
      for (const sheet of ['legend-button', 'export-button']) {
        await page.getByTestId(sheet).click();
        expect(await problems(page)).toEqual([]);
      }
      const small = await page
        .locator('.pane button:visible, .pane select:visible')
        .evaluateAll((all) => all.filter((each) => each.getBoundingClientRect().height < 24).length);
      expect(small).toBe(0);
    }
  });
}

for (const [name, query, width] of [
  ['dark Chinese phone', '?seed=42&lang=zh-CN&theme=dark', 390],
] as const) {
  test(`axe finds nothing in the museum and the settings: ${name} @looks`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height: 664 });
    await lab.open(query);
    await lab.dialog('learn');
    await lab.topic('elections');
    await expect(page.locator('[data-bug]').first()).toContainText('§');
    await page.getByRole('switch').first().click();
    await expect(page.getByTestId('broken')).toBeVisible();
    // A row that is half under the sheet's top would count as too small.
    await page.locator('#learn').evaluate((sheet) => sheet.scrollTo(0, 0));
    expect(await problems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.locator('#more-menu')).toBeHidden();
    await lab.dialog('settings');
    await page.locator('#network\\.loss').fill('200');
    await page.locator('#network\\.loss').press('Enter');
    await expect(page.getByTestId('setting-wrong')).toBeVisible();
    expect(await problems(page)).toEqual([]);
  });
}

test('a server is a button whose name says what it shows @looks', async ({ lab }) => {
  await lab.open();
  await lab.leader();
  // Pause: the text and the name are read one after the other.
  await lab.ask((app) => {
    app.pause();
    app.seek(1000);
  });
  // Read both in one call: a frame may come between two calls.
  const [shown, name] = await lab
    .server(1)
    .evaluate((server) => [server.textContent.replaceAll(/\s+/g, ' ').trim(), server.getAttribute('aria-label')]);
  expect(name).toContain(shown);
  expect(name?.startsWith(shown ?? '?')).toBe(true);
});

const byTouch = test.extend({ hasTouch: true });

byTouch('on a phone all controls are large enough @looks', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open();
  await lab.leader();
  const small = await page
    .locator('button:visible, [data-server], [data-testid=console-input]')
    .evaluateAll((all) =>
      all
        .map((each) => ({ box: each.getBoundingClientRect(), name: each.textContent?.trim() }))
        .filter(({ box }) => 0 < box.width && (box.height < 44 || box.width < 44))
        .map(({ name, box }) => `${name} ${box.width}×${box.height}`),
    );
  expect(small).toEqual([]);
  const overflow = await page.evaluate(
    () => document.documentElement.scrollWidth - window.innerWidth,
  );
  expect(overflow).toBeLessThanOrEqual(0);
});

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('nothing moves until asked, and then it jumps @looks', async ({ lab, page }) => {
    await lab.open('?seed=42&lang=en');
    expect(await lab.ask((app) => app.playing)).toBe(false);
    await expect(page.getByTestId('next-step')).toHaveText('Let time run');
    await expect(page.getByTestId('play')).toBeVisible();
    await page.keyboard.press('.');
    expect(await lab.ask((app) => app.time)).toBeGreaterThan(0);
    await lab.ask((app) => {
      app.play();
      app.run('timeout 1');
    });
    // A message that arrives before it was seen twice proves nothing: then watch the next one.
    const places = await page.evaluate(async () => {
      for (;;) {
        await new Promise((resolve) => setTimeout(resolve, 20));
        const app = document.querySelector('kvraft-app')?.shadowRoot;
        const ring = app?.querySelector('kvraft-ring');
        const message = (ring?.shadowRoot ?? app)?.querySelector('[data-message]');
        const seen: (string | null)[] = [];
        while (message?.isConnected === true && seen.length < 8) {
          seen.push(message.getAttribute('transform'));
          await new Promise((resolve) => setTimeout(resolve, 20));
        }
        if (1 < seen.length) return new Set(seen).size;
      }
    });
    expect(places).toBe(1);
  });
});

test('the language and the theme are remembered @looks', async ({ lab, page }) => {
  await lab.open('?seed=42');
  await page.getByTestId('more').click();
  await page.getByTestId('language').click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.getByTestId('theme').click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});

for (const [name, query, size] of [
  ['dark Chinese phone', '&lang=zh-CN&theme=dark', { width: 390, height: 844 }],
] as const) {
  test(`axe finds nothing in the past, the branches and the scenarios: ${name} @looks`, async ({ lab, page }) => {
    await page.setViewportSize(size);
    await lab.open(`?scenario=leader-crash${query}`);
    await lab.ask((app) => {
      app.pause();
      app.seek(2000);
      app.seek(900);
      app.run('crash 2');
      app.seek(950);
      app.seek(920);
      void app.openScenario('{"format":1,"serverz":3}', 'mine.json');
    });
    await expect(page.getByTestId('past')).toBeVisible();
    await expect(page.getByTestId('notice')).toBeVisible();
    expect(await problems(page)).toEqual([]);
    await page.getByTestId('futures-button').click();
    await expect(page.getByTestId('difference')).toBeVisible();
    expect(await problems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    for (const sheet of ['learn', 'share']) {
      await lab.dialog(sheet);
      await expect(page.locator(`#${sheet} h2`)).toBeVisible();
      expect(await problems(page)).toEqual([]);
      await page.keyboard.press('Escape');
    }
    await lab.show('judges');
    await expect(page.getByTestId('expectations')).toBeVisible();
    expect(await problems(page)).toEqual([]);
  });
}

/** The page creates a sheet's element before it defines its class: the first rendering must already have its texts. */
for (const [sheet, heading] of [
  ['learn', '几台服务器怎样共同维护一个键值存储？'],
  ['settings', '设置'],
] as const) {
  test(`a sheet is in Chinese when it first opens: ${sheet} @looks`, async ({ lab, page }) => {
    await lab.open('?seed=42&lang=zh-CN');
    await lab.dialog(sheet);
    await expect(page.locator(`kvraft-${sheet} h2`).first()).toHaveText(heading);
  });
}

for (const lang of ['en', 'zh-CN'] as const) {
  test(`at any width the header fits the window and the actions fit into one row: ${lang} @looks`, async ({ lab, page }) => {
    await elected(lab, `?seed=42&lang=${lang}`);
    for (const width of [320, 360, 390, 430, 768, 1000, 1024, 1280, 1320, 1366, 1440, 1920]) {
      await page.setViewportSize({ width, height: 900 });
      await expect(page.locator('.frame')).toHaveClass(width < 1000 ? /tabbed/ : /switched/);
      const found = await page.locator('kvraft-app').evaluate((app) => {
        const buttons = (selector: string): readonly DOMRect[] =>
          [...app.shadowRoot!.querySelectorAll(`${selector} button`)]
            .map((each) => each.getBoundingClientRect())
            .filter((each) => 0 < each.width);
        return {
          right: Math.max(...buttons('header').map((each) => each.right)),
          scrolls: document.documentElement.scrollWidth,
          // A phone has the rarer actions in a second row.
          rows: new Set(buttons('.actions').slice(0, 3).map((each) => Math.round(each.top))).size,
        };
      });
      expect({ width, ...found, right: found.right <= width }).toEqual({ width, right: true, scrolls: width, rows: 1 });
    }
  });
}
