/** What the guide for teachers tells to do, done as it says, in both languages. */
import { readFileSync } from 'node:fs';

import { FIGURE, expect, test, type Page } from './notes.ts';

const guide = (language: string, name = 'teachers'): string => readFileSync(new URL(`../../www/docs/${language}/${name}.md`, import.meta.url), 'utf8');

/** Blocks of HTML, with the page under test in the place of the reader's files and host. */
function codes(language: string, page: Page): readonly string[] {
  const ours = new URL('./', page.url()).href;
  return [...guide(language, 'embed').matchAll(/^```html\n([\s\S]*?)^```$/gm)].map(([, code = '']) =>
    code.replace('src="kvraft/', `src="${ours}embed/`).replace('https://example.edu/lab/', ours),
  );
}

/** Somebody's page with this in it. */
async function write(page: Page, language: string, body: string): Promise<void> {
  const html = `<!doctype html><html lang="${language}"><meta charset="utf-8"><title>Notes</title><body>${body}</body></html>`;
  await page.route('**/notes/own.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto('../notes/own.html');
}

for (const [language, why, expert] of [
  ['en', 'Why?', 'Expert'],
  ['zh-CN', '为什么？', '专家'],
] as const) {
  test(`in the lecture, ${language} @details`, async ({ lab, page }) => {
    expect(guide(language)).toContain(why);
    expect(guide(language)).toContain(expert);
    const moment = () => lab.ask((app) => app.hash);
    await lab.open(`?scenario=figure-8&lang=${language}`);
    await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(0);
    // Ask before you show.
    if (!(await lab.ask((app) => app.playing))) await page.keyboard.press('Space');
    await page.keyboard.press('Space');
    expect(await lab.ask((app) => app.playing)).toBe(false);
    const before = await moment();
    await page.keyboard.press('.');
    await expect.poll(moment).not.toBe(before);
    await page.keyboard.press(',');
    await expect.poll(moment).toBe(before);
    // Go to what matters. The whole page has the time line with its bookmarks.
    await page.getByTestId('experiment').click();
    await lab.ask((app) => app.seek(9000));
    const late = await moment();
    await page.keyboard.press('[');
    await expect.poll(moment).not.toBe(late);
    const there = await lab.ask((app) => app.time);
    await page.keyboard.press('b');
    await expect(page.locator(`[data-bookmark="${there}"]`)).toBeAttached();
    await page.keyboard.press(']');
    await expect.poll(() => lab.ask((app) => app.time)).toBeGreaterThan(there);
    // Say why.
    await page.getByRole('button', { name: why, exact: true }).click();
    await expect(page.locator('kvraft-app')).toContainText(/§\s?\d/);
    await lab.option(expert);
    // A reader acts in a scenario.
    await lab.ask((app) => app.seek(9000));
    const whole = await moment();
    await lab.type('cut 2 3');
    await expect.poll(moment).not.toBe(whole);
    await page.locator('h1').click();
    await page.keyboard.press('Control+z');
    await expect.poll(() => lab.ask((app) => app.time)).toBeLessThanOrEqual(9000);
    await page.keyboard.press('Control+k');
    await expect(page.getByTestId('palette-input')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('palette-input')).toBeHidden();
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog').first()).toContainText('Ctrl');
  });

  test(`pieces of HTML to be copied, ${language} @details`, async ({ lab, notes, page }) => {
    await lab.open(`?seed=42&lang=${language}`);
    const blocks = codes(language, page);
    const [tag = '', frame = ''] = [blocks[0], blocks.find((code) => code.includes('<iframe'))];
    await write(page, language, tag);
    await notes.ready('kvraft-lab');
    expect(await notes.ask((figure) => figure.state?.seed, 'kvraft-lab')).toBe('1');
    await expect(page.locator('kvraft-lab > [slot=caption]')).toBeVisible();
    expect(frame).toContain('<iframe');
    await write(page, language, `<div style="width: 720px">${frame}</div>`);
    const inside = page.frameLocator('iframe');
    await expect(inside.locator('[data-server]')).toHaveCount(5);
    // All of it is seen.
    const room = await inside.locator('html').evaluate((html) => [html.scrollHeight, innerHeight]);
    expect(room[0]).toBeLessThanOrEqual(room[1] ?? 0);
    // A story inside of the tag, as the guide has it.
    const [, story = ''] = /```json\n([\s\S]*?)```/.exec(guide(language, 'authoring')) ?? [];
    const script = tag.split('\n')[0] ?? '';
    await write(page, language, `${script}<kvraft-lab id="figure"><script type="application/json">${story}</script></kvraft-lab>`);
    await notes.ready();
    await notes.ask((figure) => figure.seek(6000));
    expect(await notes.ask((figure) => figure.check())).toMatchObject({ ok: true, expectations: [{ verdict: 'met' }] });
    // A mistake in it is told with its place and the nearest word.
    await write(page, language, `${script}<kvraft-lab id="figure"><script type="application/json">${story.replace('"steps"', '"step"')}</script></kvraft-lab>`);
    await expect(page.locator(FIGURE).locator('.failed')).toContainText(/step\b[\s\S]*steps/);
  });
}
