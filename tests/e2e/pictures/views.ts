import { DRAWN, frames } from '../frames.ts';
import { SIZES, expect, test } from '../lab.ts';
import { screenshot } from '../screenshot.ts';

/** For people to look at: the same moment of the same run in every size, theme and language. */
for (const [name, size] of SIZES) {
  for (const theme of ['light', 'dark'] as const) {
    for (const lang of ['en', 'zh-CN'] as const) {
      test(`${name} ${theme} ${lang}`, async ({ lab, page }) => {
        await page.setViewportSize(size);
        await lab.open(`?seed=42&theme=${theme}&lang=${lang}`);
        await lab.ask((app) => {
          app.pause();
          while (app.time < 300) app.step();
          app.run('put x 1');
          while (app.time < 420) app.step();
          app.run('append x 2');
          while (app.time < 434) app.step();
        });
        await expect(page.locator('[data-server][data-role="leader"]')).toHaveCount(1);
        await screenshot(page, `${name}-${theme}-${lang}`);
      });
    }
  }
}

for (const [name, query, lines] of [
  [
    'crowd',
    '?seed=42&servers=7&clients=20&lang=en&theme=dark',
    ['put x 1', 'c9 put y 2', 'cut 1 2'],
  ],
  ['split', '?seed=42&lang=zh-CN&theme=dark', ['partition 1 2 | 3 4 5', 'loss 20', 'crash 9']],
] as const) {
  test(`desktop ${name}`, async ({ lab, page }) => {
    await lab.open(query);
    await lab.leader();
    for (const line of lines) await lab.type(line);
    await lab.type('stop');
    await lab.show('judges');
    await page.locator('[data-judge] button').first().click();
    await screenshot(page, `desktop-${name}`);
  });
}

for (const [name, size] of SIZES) {
  for (const [theme, lang] of [['light', 'en'], ['dark', 'zh-CN']] as const) {
    test(`${name} ${theme} with the space-time diagram and the history`, async ({ lab, page }) => {
      await page.setViewportSize(size);
      await lab.open(`?seed=42&theme=${theme}&lang=${lang}`);
      await lab.ask((app) => {
        app.pause();
        app.seek(400);
        app.run('put x 1');
        app.seek(700);
        app.run('crash leader');
        app.seek(1250);
        app.run('all work 20 90 keys 2');
        app.run('partition 1 2 | 3 4 5');
        app.seek(1700);
        app.run('heal');
        app.seek(2300);
      });
      for (const stage of ['space-time', 'history'] as const) {
        await lab.show(stage);
        await expect(page.locator(`#${stage} .cursor`)).toBeVisible();
        if (stage === 'space-time' && name === 'desktop') await page.getByTestId('zoom-all').click();
        await screenshot(page, `${stage}-${name}-${theme}-${lang}`);
      }
    });
  }
}

/** An old leader with entries of its own, one of them selected. */
for (const [name, size] of SIZES) {
  for (const theme of ['light', 'dark'] as const) {
    test(`${name} with diverged logs, ${theme}`, async ({ lab, page }) => {
      await page.setViewportSize(size);
      await lab.open(`?seed=42&theme=${theme}&lang=${theme === 'dark' ? 'zh-CN' : 'en'}`);
      await lab.ask((app) => {
        app.pause();
        app.seek(400);
        for (const line of ['put x 1', 'c2 put y 2', 'put z 3']) app.run(line);
        app.seek(600);
        for (const line of ['partition 4 | 1 2 3 5', 'put lost 1 @4', 'append lost 2']) app.run(line);
        app.seek(630);
        app.run('timeout 1');
        app.seek(800);
        app.run('c2 put kept 1');
        app.seek(1200);
        app.run('c2 put next 1');
        app.seek(1218);
      });
      await lab.show('logs');
      await frames(page, DRAWN);
      await page.locator('kvraft-logs [data-log="4"] .slot.open').first().hover();
      await screenshot(page, `${name}-differ-${theme}`);
    });
  }
}

/** The life of an entry, and the causes and effects of a message. */
for (const [name, size] of SIZES) {
  for (const what of ['entry', 'message'] as const) {
    test(`${name} inspecting ${what}`, async ({ lab, page }) => {
      await page.setViewportSize(size);
      const dark = what === 'entry' ? 'theme=dark&lang=zh-CN' : 'theme=light&lang=en';
      await lab.open(`?seed=42&${dark}`);
      const id = await lab.ask((app) => {
        app.pause();
        app.run('disk 3 3');
        app.seek(400);
        app.run('put x 1');
        app.seek(600);
        app.seek(400);
        for (;;) {
          const sent = app.view.messages.find((each) => each.kind === 'append-entries' && each.b === 1);
          if (sent !== undefined && 0 < sent.a) return sent.id;
          app.seek(app.time + 1);
        }
      });
      if (what === 'message') await page.locator(`[data-message="${id}"]`).click();
      else {
        await lab.ask((app) => app.seek(487));
        await lab.show('logs');
        await page.locator('kvraft-logs [data-log="4"] [data-index="2"]').click();
      }
      await lab.show('inspect');
      await screenshot(page, `${name}-inspected-${what}`);
    });
  }
}

test('the help sheet', async ({ lab, page }) => {
  await lab.open();
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await expect(page.getByTestId('help')).toBeVisible();
  await screenshot(page, 'help');
});
