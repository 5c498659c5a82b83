import type { KvraftLabElement } from '../../www/src/embed/api.ts';
import { printed, sheets } from '../e2e/pdf.ts';
import { FIGURE, expect, heardBy, test, type Notes, type Page } from './notes.ts';

const POSSIBLE = 'S1: 5 6 7; S2: 5 8; S3: 5 8';
const IMPOSSIBLE = 'S1: 1 1 1; S2: 1 1 2 2 2; S3: 1 1 3';

/** Puts a figure with a caption on a page without any other. */
async function show(notes: Notes, page: Page, attributes: Record<string, string>, path = 'bad'): Promise<void> {
  await notes.open(`${path}/index.html`);
  await page.evaluate((all) => {
    const figure = document.createElement('kvraft-lab');
    for (const [name, value] of Object.entries({ id: 'figure', ...all })) figure.setAttribute(name, value);
    figure.append(Object.assign(document.createElement('span'), { slot: 'caption', textContent: 'Figure 1.' }));
    document.body.replaceChildren(figure);
  }, attributes);
}

test('given logs open with their leader and commit index, also after a reset and in print', async ({ notes, page }) => {
  await show(notes, page, { logs: `${POSSIBLE} leader commit 2` });
  await notes.ready();
  const opened = await notes.ask((figure) => figure.state);
  expect(opened?.servers[2]).toMatchObject({ role: 'leader', commitIndex: 2 });
  await notes.ask((figure) => figure.seek(500).then(() => figure.reset()));
  expect(await notes.ask((figure) => figure.state?.hash)).toBe(opened?.hash);
  expect(await printed(page)).not.toContain('Noleader');
});

test('a plain figure is its exported picture, and fetches no simulator', async ({ notes, page }) => {
  await show(notes, page, { logs: POSSIBLE, plain: '' });
  await notes.ready();
  const isSame = await notes.ask(async (figure) => {
    const file = new DOMParser().parseFromString(await figure.export('svg'), 'image/svg+xml');
    return file.documentElement.isEqualNode(
      figure.shadowRoot!.querySelector('kvraft-plain')!.shadowRoot!.querySelector('svg'),
    );
  });
  expect(isSame).toBe(true);
  await expect(page.getByRole('img', { name: 'The logs of 3 servers' })).toBeVisible();
  await expect(page.getByRole('button')).toHaveCount(0);
  expect(notes.fetched.filter((url) => url.endsWith('.wasm'))).toEqual([expect.stringContaining('kvraft-answers')]);
  await expect(notes.ask((figure) => figure.play())).rejects.toThrow('a plain figure has no run');
});

test('an answer about logs that cannot arise says so first', async ({ notes, page }) => {
  await show(notes, page, { logs: IMPOSSIBLE, ask: 'fates' });
  await notes.ready();
  await page.getByText('Which entries are safe?').click();
  await expect(page.getByRole('paragraph').first()).toContainText(
    'These logs cannot arise in a cluster of 3 servers. Nobody can win term 3.',
  );
});

test('a figure changes between plain and running, and takes logs from a scenario or a link', async ({
  notes,
  page,
}) => {
  await show(notes, page, { scenario: 'figure-7' });
  await notes.ready();
  const picture = page.getByRole('img', { name: 'The logs of 7 servers' });
  await notes.ask(async (figure) => {
    const scenario = JSON.stringify({ ...JSON.parse(await figure.export('json')), id: undefined });
    Object.assign(figure, { scenario, plain: true });
  });
  await expect(picture).toBeVisible();
  await notes.ask((figure) => void (figure.plain = false));
  await expect(page.getByTestId('title')).toBeVisible();
  await expect(picture).toHaveCount(0);
  await expect(page.getByText('Figure 1.')).toBeVisible();
  const link = await notes.ask((figure) => figure.export('link'));
  expect(link).toContain('#r=');
  await show(notes, page, { scenario: link, plain: 'transparent' });
  await expect(picture).toBeVisible();
});

test('an answer is hidden, its run plays in the figure, and a strict policy allows both', async ({ notes, page }) => {
  await show(notes, page, { logs: POSSIBLE, ask: 'arise fates election' }, 'strict');
  await notes.ready();
  await expect(page.getByTestId('arising')).toHaveCount(0);
  await page.getByText('Who can be elected?').click();
  await expect(page.locator('details').getByText('S2, S3 can be elected.')).toBeVisible();
  await page.getByText('Can these logs arise?').click();
  const watch = page.getByRole('button', { name: 'Watch how' });
  await watch.click();
  await expect(page.getByTestId('title')).toHaveText('How these logs can arise');
  await expect
    .poll(() => page.locator(`${FIGURE} kvraft-lab`).evaluate((run) => (run as KvraftLabElement).time))
    .toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Back to the question' }).click();
  await expect(watch).toBeFocused();
  expect(await heardBy(page, 'policy')).toEqual([]);
  expect(await notes.errors()).toEqual([]);
});

test('on paper, a closed answer is missing, and an opened one has the next sheet', async ({ notes, page }) => {
  await show(notes, page, { logs: IMPOSSIBLE, ask: 'arise' });
  await notes.ready();
  const closed = await sheets(page);
  expect(closed).toEqual([expect.stringMatching(/S1111S211222S3113.*Cantheselogsarise\?/)]);
  expect(closed[0]).toContain('Figure1.');
  await page.getByText('Can these logs arise?').click();
  expect(await sheets(page)).toEqual([
    closed[0],
    expect.stringContaining('No,notinaclusterof3servers.Nobodycanwinterm3.'),
  ]);
});

test('a long log scrolls in a narrow column, and prints whole', async ({ notes, page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const terms = Array.from({ length: 40 }, (_, i) => 101 + i);
  await show(notes, page, { logs: `S1: ${terms.join(' ')}`, plain: '' });
  await notes.ready();
  expect(await page.locator('.picture').evaluate((box) => box.scrollWidth > box.clientWidth)).toBe(true);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(await printed(page)).toContain(terms.join(''));
});

test('an error names its line, and a figure without logs says so', async ({ notes, page }) => {
  await show(notes, page, { logs: 'S1: 1 2\nS2: 1 _ 3', plain: '' });
  await expect(page.getByRole('alert')).toContainText(/cannot be read.*line 2/);
  await expect(page.getByText('Figure 1.')).toBeVisible();
  await show(notes, page, { scenario: 'leader-crash', ask: 'arise' });
  await expect(page.getByRole('alert')).toContainText('nothing to draw');
});

test('a history is a plain figure, from the attribute or from the content', async ({ notes, page }) => {
  const history = 'C1: |-Wx1-| |-Wx2-|\nC2:   |---Rx2---|';
  await show(notes, page, { history, ask: 'linearizable' });
  const svg = await notes.ask((figure) => figure.export('svg'));
  await expect(page.locator('circle')).toHaveCount(0);
  await page.getByText('Is this history linearizable?').click();
  await expect(page.locator('details')).toContainText('One legal order: Wx1, Wx2, Rx2.');
  await expect(page.locator('details circle')).toHaveCount(3);
  for (const content of [`<pre>\n${history}\n</pre>`, `<script type="text/plain">\n${history}\n</script>`]) {
    await page
      .locator('body')
      .evaluate((body, html) => void (body.innerHTML = html), `<kvraft-lab id="figure">${content}</kvraft-lab>`);
    expect(await notes.ask((figure) => figure.export('svg'))).toBe(svg);
  }
});

test('a sheet of answers names its figure by the caption, or else by the picture', async ({ notes, page }) => {
  await show(notes, page, { logs: POSSIBLE, ask: 'election' });
  await page.getByText('Who can be elected?').click();
  expect((await sheets(page))[1]).toMatch(/^Answersfor:Figure1\.Whocanbeelected/);
  await page.locator('span[slot=caption]').evaluate((caption) => caption.remove());
  expect((await sheets(page))[1]).toMatch(/^Answersforthisfigure:.*S1567S258S358/);
});

test('without a ground, only the texts in boxes keep their dark ink in dark notes', async ({ notes, page }) => {
  const light = 'rgb(231, 233, 238)';
  const textOf = (words: string) => page.locator('.picture text').getByText(words, { exact: true });
  await show(notes, page, { logs: POSSIBLE, plain: 'transparent' });
  await page.locator('html').evaluate((html) => (html.dataset['theme'] = 'dark'));
  for (const words of ['S1', '1']) await expect(textOf(words)).toHaveCSS('fill', light);
  await expect(textOf('7')).toHaveCSS('fill', 'rgb(27, 31, 37)');
  await notes.ask((figure) => void Object.assign(figure, { logs: '', history: 'C1: |-Wx1-|' }));
  await expect(textOf('Wx1')).toHaveCSS('fill', light);
  await expect(page.locator('.picture path').first()).toHaveCSS('stroke', light);
});
