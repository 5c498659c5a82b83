// The place of a challenge on the screen. learn.spec.ts has the rules of challenges.
import type { KvraftChallenge } from '../../www/src/lessons/challenge-panel.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import { problems } from './axe.ts';
import { LEADER, expect, overlap, test } from './lab.ts';

for (const [width, height, lang] of [
  [1440, 900, 'en'],
  [960, 600, 'en'],
  [820, 1100, 'zh-CN'],
  [390, 844, 'en'],
  [844, 390, 'zh-CN'],
] as const) {
  test(`the menu of the leader solves a challenge, and the result is the headline: ${width}×${height} @details`, async ({ lab, page }) => {
    await page.setViewportSize({ width, height });
    await lab.open(`?challenge=two-leaders&lang=${lang}&speed=1`);
    await expect(page.getByTestId('act-work')).toBeHidden();
    const [guide, ring] = [(await page.locator('#guide').boundingBox())!, (await page.locator('kvraft-ring').boundingBox())!];
    expect(overlap(guide, ring)).toBe(false);
    await expect(page.getByTestId('guide-close')).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('list', { name: /At all times|始终遵守/ })).toBeAttached();
    await lab.ask((app) => app.seek(4000));
    await page.locator(LEADER).click();
    await page.getByRole('menuitem', { name: /isolate|隔离/i }).click();
    await lab.ask((app) => app.seek(app.time + 6000));
    await expect(page.getByTestId('headline')).toHaveText(/Solved!|解决了！/);
    await expect(page.getByTestId('headline')).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByTestId('challenge-next')).toBeInViewport({ ratio: 0.9, timeout: 30_000 });
    await expect(page.getByTestId('told')).toHaveCount(0);
    expect(await problems(page)).toEqual([]);
  });
}

test('a write that had to wait for the leader is the one action that its challenge allows @details', async ({ lab, page }) => {
  await lab.open('?challenge=first-write&lang=en&speed=1&at=0');
  await page.locator('[name=value]').fill('1');
  await page.getByTestId('store-put').click();
  await expect(page.getByTestId('solved')).toContainText('Actions: 1.', { timeout: 30_000 });
});

test('a challenge keeps its progress when the reader changes the view @details', async ({ lab, page }) => {
  await lab.open('?challenge=two-leaders&lang=en&speed=1');
  const reached = page.getByTestId('goals').locator('[data-reached=true]');
  await expect(reached).toHaveCount(1);
  await lab.option('All panels');
  await expect(reached).toHaveCount(1);
  await lab.type('isolate leader');
  await expect(page.getByTestId('solved')).toBeVisible({ timeout: 30_000 });
});

test('no challenge is solved by one press of a button @details', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?challenge=two-leaders&lang=en');
  const solved = await page.locator('kvraft-app').evaluate(async (app: KvraftApp) => {
    const panel = () => app.renderRoot.querySelector<KvraftChallenge>('kvraft-challenge')!;
    const frame = (): Promise<void> => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    const buttons = (): HTMLElement[] => [
      ...app.renderRoot.querySelectorAll<HTMLElement>('[data-testid^=act-]:not([hidden])'),
      ...(app.renderRoot.querySelector('kvraft-store-form')?.shadowRoot?.querySelectorAll<HTMLElement>('[aria-disabled=false]') ?? []),
    ];
    const found: string[] = [];
    while (!panel()?.others.length) await frame();
    for (const { id } of panel().others) {
      panel().act!.open('challenge', id);
      while (panel()?.session.id !== id) await frame();
      const { session } = panel();
      for (const button of buttons()) {
        session.begin(true);
        app.seek(4000);
        button.click();
        app.seek(30_000);
        session.look();
        if (session.attempt?.verdict === 'solved') found.push(`${id}: ${button.textContent.trim()}`);
      }
    }
    return found;
  });
  expect(solved).toEqual([]);
});
