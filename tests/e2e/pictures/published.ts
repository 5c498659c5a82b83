/** The pictures in www/public: for link previews and home screens. */
import { readFileSync, writeFileSync } from 'node:fs';

import { frames } from '../frames.ts';
import { test, type Page } from '../lab.ts';
import { withPalette } from '../png.ts';

const PUBLIC = new URL('../../../www/public/', import.meta.url);

async function draw(page: Page, name: string, width: number, height: number, body: string): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.setContent(
    `<!doctype html><style>body{margin:0;font-family:system-ui,'Noto Sans CJK SC',sans-serif}</style>${body}`,
  );
  await frames(page);
  writeFileSync(new URL(name, PUBLIC), withPalette(await page.screenshot()));
}

/** The icon; with an opaque background for systems that round or cut off its corners. */
function icon(size: number, paper: boolean, inset: number): string {
  const inner = size - 2 * inset;
  const svg = readFileSync(new URL('icon.svg', PUBLIC), 'utf8').replace(
    '<svg ',
    `<svg width="${inner}" height="${inner}" `,
  );
  return `<div style="padding:${inset}px;height:${inner}px;background:${paper ? '#fffefb' : 'transparent'}">${svg}</div>`;
}

test.skip(process.env['UPDATE_SCREENSHOT'] !== '1', 'UPDATE_SCREENSHOT=1 makes them');

test('the icons', async ({ page }) => {
  await draw(page, 'icon-180.png', 180, 180, icon(180, true, 22));
  await draw(page, 'icon-192.png', 192, 192, icon(192, true, 12));
  await draw(page, 'icon-512.png', 512, 512, icon(512, true, 32));
  await draw(page, 'icon-mask.png', 512, 512, icon(512, true, 96));
});

test('the preview', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1060, height: 650 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?theme=light&lang=en');
  await frames(page, 50);
  const style = '.corner, .actions, .opener, #so-far, kvraft-store-form { visibility: hidden !important }';
  const clip = { x: 16, y: 130, width: 1028, height: 412 };
  const picture = (await page.screenshot({ style, clip })).toString('base64');
  await draw(
    page,
    'og.png',
    1200,
    630,
    `
    <div style="position:relative;width:1200px;height:630px;background:#f4f2ec;color:#1b1f25">
      <div style="padding:30px 0 0 44px;font-size:64px;font-weight:700;letter-spacing:-.02em">KVRaft Lab</div>
      <div style="position:absolute;left:480px;top:60px;font-size:33px">Five servers keep one key/value store.</div>
      <img style="position:absolute;left:24px;bottom:24px;width:1152px" src="data:image/png;base64,${picture}">
      <div style="position:absolute;left:420px;bottom:34px;font-size:33px;line-height:1.35">
        Crash the leader: no value is lost.
        <div style="font-size:26px;color:#585f69">五台服务器，一个键值存储。领导者崩溃，数据不丢。</div>
      </div>
    </div>`,
  );
});
