/** The course, as a newcomer takes it. www/test/course.test.ts checks its sentences. */
import { termsIn, type Term } from '../../www/src/glossary/terms.ts';
import { WINDOWS } from '../../www/test/ordinary-data.ts';
import { problems } from './axe.ts';
import { expect, test, type Page } from './lab.ts';

const COURSE =
  'one-server replication elections leader-dies inside-a-server clients reads snapshots find-the-bugs'.split(' ');

// With reduced motion, each event is shown at its end.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** What a step shows: its bold words, and the words that are visible in its picture and below its progress. */
function readStep(page: Page) {
  return page.locator('kvraft-lesson').evaluate(async (lesson) => {
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const root = lesson.shadowRoot!;
    const wordsIn = (node: Node): string[] => {
      if (node instanceof Text)
        return node.parentElement?.checkVisibility({ visibilityProperty: true }) ? [node.data] : [];
      if (node instanceof Element && node.matches('.hidden-text, title, style')) return [];
      return [...((node as Element).shadowRoot?.childNodes ?? []), ...node.childNodes].flatMap(wordsIn);
    };
    return {
      bold: [...root.querySelectorAll('.words strong')].map((each) => each.textContent).join('. '),
      drawn: [...root.querySelectorAll('.stage, kvraft-stepper')]
        .flatMap(wordsIn)
        .filter((text) => !/^(Next: |下一篇)/.test(text))
        .join(' '),
      answers: root.querySelectorAll('[data-answer]:enabled').length,
      isWrong: root.querySelector('.answer.wrong') !== null,
      hasStrayed: root.querySelector('[data-testid=strayed]') !== null,
      isEnd: root.querySelector('[data-testid=offers]') !== null,
      isTooWide: innerWidth < document.documentElement.scrollWidth,
    };
  });
}

for (const [language, window, tag] of [
  ['en', WINDOWS.laptop, ' @details'],
  ['zh-CN', WINDOWS.phone, ''],
] as const) {
  test(`the main button and the answers lead from the bare address through the course: ${language}${tag}`, async ({
    lab,
    page,
  }) => {
    test.slow();
    await page.setViewportSize(window);
    await page.addInitScript((tag) => Object.defineProperty(navigator, 'languages', { value: [tag] }), language);
    await lab.open('');
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    const [main, words] = [page.locator('.primary:visible:not(.play)'), page.getByTestId('lesson-words')];
    const explained = new Set<Term>();
    const faults: string[] = [];
    let [presses, wrong] = [0, 0];
    for (const id of COURSE) {
      await main.click();
      await expect(page).toHaveURL(new RegExp(`lesson=${id}`));
      await expect(page.locator('[data-step="1"]')).toHaveAttribute('aria-current', 'step');
      for (let hasLookedBack = false; ;) {
        const step = await readStep(page);
        const place = `${id} ${new URL(page.url()).searchParams.get('step')}`;
        for (const { term } of termsIn(step.bold)) explained.add(term);
        faults.push(
          ...termsIn(step.drawn).flatMap(({ term, text }) =>
            explained.has(term) ? [] : `${place}: ${text} is not explained`,
          ),
        );
        if (step.hasStrayed || step.isTooWide) faults.push(`${place}: ${JSON.stringify(step)}`);
        await expect(main, place).toBeInViewport({ ratio: 0.99 });
        if (step.isEnd) break;
        wrong += Number(step.isWrong);
        if (step.isWrong && !hasLookedBack && id !== COURSE[0]) {
          hasLookedBack = true;
          const said = await words.innerText();
          await page.reload();
          await expect(words).toHaveText(said, { useInnerText: true });
          await main.click();
          await page.getByTestId('previous-caption').click();
          await expect(words).toHaveText(said, { useInnerText: true });
        }
        // The answers take turns, so many are wrong.
        await (step.answers === 0 ? main : page.locator(`[data-answer="${presses++ % step.answers}"]`)).click();
      }
      if (id === 'elections') {
        const offer = page.locator('[data-offer="challenge/split-vote"]');
        await page.goBack();
        await expect(page).toHaveURL(/lesson=replication/);
        // The address changes before the screen does.
        await expect(offer).toHaveCount(0);
        await page.goForward();
        await expect(offer).toBeVisible();
      }
    }
    expect(faults).toEqual([]);
    expect(wrong).toBeGreaterThan(10);
    await expect(page.locator('[data-offer^=hunt]')).toBeVisible();
    await main.click();
    await expect(page.getByTestId('stage-vote')).toHaveAttribute('aria-current', 'step');
    await lab.dialog('learn');
    await expect(page.locator('[data-lesson] .number')).toHaveText(Array<string>(9).fill('✓'));
  });
}

test('a later term shows its meaning, and an opened fold stays open', async ({ lab, page }) => {
  await lab.open('?lesson=inside-a-server&lang=en');
  const term = page.getByRole('button', { name: 'follower' });
  await term.press('Space');
  await expect(page.getByTestId('meaning')).toContainText("copies the leader's log");
  expect(await problems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('meaning')).toBeHidden();
  await expect(term).toBeFocused();
  await expect(page.getByTestId('lab-words')).toBeHidden();
  await page.getByTestId('next-caption').click();
  await expect(page.getByText('PutAppend')).toBeHidden();
  await page.getByTestId('lab-words').click();
  await expect(page.getByText('PutAppend')).toBeVisible();

  await lab.open('?seed=42&at=900&lang=en&follow=write');
  await page.getByTestId('next-caption').click();
  await expect(page.locator('kvraft-lab-words a')).toBeVisible();
  await expect(page.locator('kvraft-lab-words')).toContainText('Start() returns index 2');
  await page.getByTestId('subline').getByRole('button', { name: 'service' }).click();
  await expect(page.getByTestId('meaning')).toContainText('KVServer');
});

test('Learn continues the course, and opens what a lesson offers @details', async ({ lab, page }) => {
  const done = { seed: '1', done: 0, chosen: {}, finished: true };
  await page.addInitScript(
    (json) => localStorage.setItem('kvraft-lab.lessons', json),
    JSON.stringify({ 'one-server': done, replication: done }),
  );
  await lab.open('?lang=en');
  await page.getByRole('button', { name: 'Go to the lessons' }).click();
  await expect(page.getByTestId('begin')).toHaveText('Continue: Electing a leader →');
  await page.getByRole('link', { name: 'A server votes twice' }).click();
  await expect(page).toHaveURL(/scenario=bugs\/vote-twice/);
  await lab.dialog('learn');
  await page.locator('[data-more=clients]').click();
  await page.getByRole('link', { name: 'Execute each request once' }).click();
  await expect(page.locator('#learn')).toBeHidden();
  await expect(page.getByTestId('stage-once')).toHaveAttribute('aria-current', 'step');
});

test('the end of slides opens Learn, and a lesson has Share and the search @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&caption=11&lang=en');
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('#learn')).toBeHidden();
  await page.getByTestId('next-caption').click();
  await page.locator('[data-lesson=reads]').click();
  await page.locator('[data-step="3"]').click();
  await lab.dialog('share');
  await expect(page.getByTestId('link')).toHaveValue(/lesson=reads&step=3/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('What is Raft?');
  await expect(page.locator('kvraft-palette')).toContainText('eight short lessons');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/lesson=one-server/);
});

test('after Break the rule, a response has the sign of that run @details', async ({ lab, page }) => {
  await lab.open('?lesson=lab-timer&step=2&lang=en');
  await page.getByRole('button', { name: 'It restarts' }).click();
  const signs = () =>
    page
      .locator('kvraft-lesson [data-kind=vote-response] .sign')
      .evaluateAll((all) => all.map((sign) => sign.getAttribute('d')));
  await expect.poll(async () => (await signs()).length).toBe(2);
  expect(new Set(await signs()).size).toBe(1);
  await page.getByRole('button', { name: 'Break the rule' }).click();
  await expect.poll(async () => new Set(await signs()).size).toBe(2);
});

test('a server that has just changed its term shows its running timer like the others @details', async ({
  lab,
  page,
}) => {
  await lab.open('?lesson=lab-timer&lang=en');
  await page.getByRole('button', { name: 'It keeps running' }).click();
  await expect(page.locator('kvraft-lesson [data-server="1"]').first()).toHaveAttribute('data-term', '2');
  const tracks = page.locator('kvraft-lesson .server .track');
  const [first, ...others] = await tracks.evaluateAll((all) => all.map((track) => getComputedStyle(track).stroke));
  expect(others).toEqual([first, first]);
});

test('the sign of a lying disk leaves the term whole @details', async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.laptop);
  await lab.open('?lesson=disks&step=4&lang=zh-CN');
  const sign = (await page.locator('[data-badge=disk] rect').boundingBox())!;
  const term = (await page.locator('.server[data-server="3"] .term').boundingBox())!;
  expect(sign.x + sign.width).toBeLessThanOrEqual(term.x);
});

test('a line breaks neither inside an option nor after the slashes of a comment @details', async ({ lab, page }) => {
  await page.setViewportSize(WINDOWS.laptop);
  await lab.open('?lesson=lab-applier&step=3&lang=zh-CN');
  await page.locator('[data-answer]').nth(1).click();
  const option = page.locator('kvraft-lesson code', { hasText: '-race' });
  expect.soft(await option.evaluate((code) => code.getClientRects().length)).toBe(1);
  expect(await page.locator('.goroutines li', { hasText: 'rf.Snapshot' }).textContent()).toContain('//\u00a0rf');
});
