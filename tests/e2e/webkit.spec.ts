/** A short tour in Safari's engine, with the places where it differs from the other engines. */
import { findWebKitDriver } from '../../www/scripts/browser.mjs';
import { expect } from './lab.ts';
import { KEEP_FILES, SAVED_LINES, expectFigure7 } from './step-picture.ts';
import { KEY, test, type WebKit } from './webkit.ts';

test.skip(findWebKitDriver() === undefined, 'no WebKit here: install webkit2gtk-driver and xvfb');

const PAUSED = '?seed=42&at=900&lang=en';
const OPEN = ':popover-open, dialog[open]';
const id = (name: string): string => `[data-testid=${name}]`;

/** Each open popover or dialog is inside the window, and as high as its content or its limit. */
async function expectFit(webkit: WebKit): Promise<void> {
  await webkit.shows(OPEN);
  const faults = () =>
    webkit.all(OPEN, (element) => {
      const { top, bottom, height } = element.getBoundingClientRect();
      const { cssText } = element.style;
      Object.assign(element.style, { top: '0', bottom: 'auto', height: 'auto' });
      const needed = element.getBoundingClientRect().height;
      element.style.cssText = cssText;
      const fits = 0 <= top && bottom <= innerHeight && 50 < height && Math.abs(height - needed) < 2;
      return fits ? [] : [`${element.localName} is from ${top} to ${bottom} px, and needs ${needed} px`];
    });
  await expect.poll(async () => (await faults()).flat()).toEqual([]);
}

test('Put stores a value on all servers', async ({ webkit }) => {
  await webkit.open('?seed=42&at=400&speed=1&lang=en');
  await webkit.click(id('store-put'));
  for (const server of [1, 2, 3, 4, 5]) await webkit.shows(`[data-store="${server}"]`, /hello/);
});

test('the menus of a client and a server are as high as their items, and act', async ({ webkit }) => {
  await webkit.open(PAUSED);
  await webkit.click('[data-client="1"]');
  await expectFit(webkit);
  await webkit.press(KEY.escape);
  await webkit.click('[data-server="2"]');
  await expectFit(webkit);
  await webkit.click('[data-line="crash 2"]');
  await webkit.shows('[data-server="2"][data-status=crashed]');
});

test('the menus and sheets of the header, and the help, are as high as their content', async ({ webkit }) => {
  await webkit.open(PAUSED);
  const inMore = ['settings', 'statistics', 'explorer'];
  for (const name of ['view-menu', 'more-menu', 'learn', 'share', ...inMore]) {
    if (inMore.includes(name)) await webkit.click(id('more'));
    await webkit.click(`header [popovertarget=${name}]`);
    await webkit.shows(`#${name}:defined`);
    await expectFit(webkit);
    await webkit.all(':popover-open', (element) => element.hidePopover());
  }
  await webkit.press('?');
  await expectFit(webkit);
});

test('the search shows its results, and runs the first', async ({ webkit }) => {
  await webkit.open(PAUSED);
  await webkit.press(KEY.control, 'k');
  await webkit.shows('[role=option]');
  const [height] = await webkit.all(id('palette-list'), (list) => list.offsetHeight);
  expect(height).toBeGreaterThan(300);
  await expectFit(webkit);
  for (const key of 'crash 2') await webkit.press(key);
  await webkit.shows('[role=option][aria-selected=true]', /crash 2/);
  await expectFit(webkit);
  await webkit.press(KEY.enter);
  await webkit.shows('[data-server="2"][data-status=crashed]');
});

test('names in a caption are underlined', async ({ webkit }) => {
  await webkit.open('?scenario=figure-8&caption=7&lang=en');
  const lines = () => webkit.all(`${id('headline')} *`, (name) => getComputedStyle(name).textDecorationLine);
  await expect.poll(lines).toContain('underline');
});

test('a slide marks the same entries and servers after PageDown as when its URL opens it', async ({ webkit }) => {
  const looks = () =>
    webkit.all('.row .cell, [data-server]', (element) => {
      const { color, opacity, scale } = getComputedStyle(element);
      return `${color} ${opacity} ${scale}`;
    });
  await webkit.open('?scenario=figure-8&caption=7&lang=en');
  await webkit.shows('.outline.lit');
  const byUrl = await looks();
  await webkit.open('?scenario=figure-8&caption=6&lang=en');
  await webkit.shows(id('headline'), /S\d/);
  await webkit.press(KEY.pageDown);
  await expect.poll(() => webkit.evaluate('location.href')).toContain('caption=7');
  await expect.poll(looks).toEqual(byUrl);
});

test('a request is followed through the rows', async ({ webkit }) => {
  await webkit.open(PAUSED);
  await webkit.click(id('store-follow'));
  for (let i = 0; i < 7; i++) await webkit.click(id('next-caption'));
  await webkit.shows('.is-opened [data-store]', /hello/);
  expect(Math.min(...(await webkit.all('.layer .table', (card) => card.clientHeight)))).toBeGreaterThan(50);
});

test('a lesson goes on, and explains an answer', async ({ webkit }) => {
  await webkit.open('?lesson=one-server&lang=en');
  await webkit.click(id('next-caption'));
  await webkit.click('[data-answer="0"]');
  await webkit.shows(id('lesson-words'), /a value that a power failure takes back/);
});

test('a figure in course notes plays to its next step', async ({ webkit }) => {
  await webkit.open('../notes/plain/course/week-3/');
  await webkit.shows('.next-caption', /Next/);
  const time = () => webkit.evaluate<number>("document.querySelector('#figure').time");
  const before = await time();
  await webkit.click('.next-caption');
  await expect.poll(time).toBeGreaterThan(before);
});

test('Build marks the line of an error in a tail call', async ({ webkit }) => {
  const code = `class Raft extends Server {
    onStart() {
      const ask = (peer) => peer && this.sendRequestVote(peer, {});
      return ask(8);
    }
  }`;
  await webkit.open('?lang=en#build&stage=vote');
  for (const text of [code, code.replace(/const ask.*/, '').replace('ask(8)', 'this.sendRequestVote(8, {})')]) {
    await webkit.click('.cm-line');
    await webkit.press(KEY.control, 'a');
    const paste = (editor: Element, pasted: string) =>
      editor.dispatchEvent(Object.assign(new Event('paste'), { clipboardData: { getData: () => pasted } }));
    await webkit.all('.cm-content', paste, text);
    await webkit.click(id('editor-check'));
    await webkit.shows('.fault-line', text === code ? /const ask/ : /return this/);
  }
});

test('the fixture hears uncaught errors and unhandled rejections', async ({ webkit, uncaught }) => {
  uncaught.expect(/Error: thrown/);
  uncaught.expect(/Error: rejected/);
  await webkit.open(PAUSED);
  await webkit.all('body', (body) => {
    const text = "Promise.reject(Error('rejected')); throw Error('thrown')";
    body.append(Object.assign(document.createElement('script'), { text }));
  });
});

test('the picture of a step has its whole caption and its logs', async ({ webkit }) => {
  await webkit.open('?scenario=figure-7&caption=4&lang=en');
  await webkit.evaluate(KEEP_FILES);
  await webkit.click('[popovertarget=share]');
  await webkit.click(id('picture-png'));
  await webkit.shows(id('picture-said'), /Saved/);
  const caption = await webkit.all(id('told'), (words) => words.innerText);
  expectFigure7(await webkit.evaluate(SAVED_LINES), caption.join(''));
});
