import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';

import decode from 'qr/decode.js';

import { ADDRESSES, SITE } from '../../www/scripts/build/site-url.mjs';
import type { KvraftLabElement } from '../../www/src/embed/api.ts';
import { elected, expect, test, type LabPage, type Page } from './lab.ts';
import { screenshot } from './screenshot.ts';

async function share(page: Page): Promise<void> {
  await page.locator('header').getByRole('button', { name: /^(Share|分享)$/ }).click();
  await expect(page.getByTestId('code')).toBeVisible();
}

/** The page that codes name: the published site, if the build has one. */
const named = (page: Page): string => SITE || new URL('./', page.url()).href;

/** The folder that tag and frame name: that of the release, if the build knows one. */
const folder = (page: Page): string => (SITE && ADDRESSES.release ? `${SITE}${ADDRESSES.release}/` : named(page));

/** Opens another page that contains the code, with the page under test in the place of the one that it names. */
async function embedded(page: Page, code: string): Promise<void> {
  expect(code).toContain(`src="${folder(page)}embed`);
  const here = code.replaceAll(folder(page), new URL('./', page.url()).href);
  await page.goto('../notes/bad/index.html');
  // Scripts inserted as text do not run, so they are replaced by new script elements.
  await page.evaluate((html) => {
    const here = document.querySelector('#here') as HTMLElement;
    here.innerHTML = html;
    for (const old of here.querySelectorAll('script')) {
      const script = Object.assign(document.createElement('script'), { type: old.type, src: old.src });
      old.replaceWith(script);
    }
  }, here);
}

async function stateOf(page: Page): Promise<{ time: number; hash: string }> {
  return page.evaluate(async () => {
    await customElements.whenDefined('kvraft-lab');
    const figure = document.querySelector('kvraft-lab') as KvraftLabElement;
    await figure.ready;
    return { time: figure.time, hash: figure.state?.hash ?? '' };
  });
}

/** The current moment, paused. */
function momentOf(lab: LabPage): Promise<{ time: number; hash: string }> {
  return lab.ask((app) => ({ time: app.time, hash: app.hash }));
}

test('the tag shows the same run at the same moment on another page @journey', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(700);
    app.run('crash leader');
    app.seek(1600);
  });
  const moment = await momentOf(lab);
  await share(page);
  const code = page.getByTestId('code');
  await expect(code).toHaveValue(/^<script defer[\s\S]*<kvraft-lab scenario="#r=[\w-]+&amp;h=[\w.]+" view="ring log stores form" at="1600">/);
  await page.getByTestId('link-at-moment').uncheck();
  await expect(code).not.toHaveValue(/at="/);
  await page.getByTestId('link-at-moment').check();
  await embedded(page, await code.inputValue());
  expect(await stateOf(page)).toEqual(moment);
});

test('tag and frame show the panels, the key and the headline that their author saw @details', async ({ lab, page }) => {
  await lab.open('?seed=12&lang=en&at=300');
  await lab.ask((app) => {
    for (const line of ['put sea blue', 'put sky rain', 'isolate 5', 'append sky bow']) {
      app.run(line);
      app.seek(app.time + 150);
    }
  });
  const headline = 'sky += "bow" is committed. S5 still has “rain”.';
  await expect(page.getByTestId('headline')).toHaveText(headline);
  await page.locator('kvraft-logs').getByRole('button', { name: 'sea' }).click();
  await share(page);
  const tag = await page.getByTestId('code').inputValue();
  await page.getByTestId('form-frame').check();
  await embedded(page, tag + (await page.getByTestId('code').inputValue()));
  for (const figure of [page.locator('kvraft-lab'), page.frameLocator('iframe').locator('kvraft-lab')]) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.getByTestId('headline')).toHaveText(headline);
    await expect(figure.locator('[data-store="5"]')).toContainText('1 behind');
    await expect(figure.locator('[data-store="1"] .chosen')).toContainText('blue');
    await expect(figure.getByRole('textbox', { name: 'Key' })).toHaveValue('sea');
    await expect(figure.locator('kvraft-logs')).toBeVisible();
  }
});

test('Share pauses the run and names one moment; the run goes on when it closes @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=en');
  await share(page);
  expect(await lab.ask((app) => app.playing)).toBe(false);
  const { time } = await momentOf(lab);
  await expect(page.locator('#share').getByText(/\d ms/)).toHaveText([`Open at ${time} ms`]);
  await expect(page.getByTestId('link')).toHaveValue(new RegExp(`&at=${time}&h=`));
  await expect(page.getByTestId('code')).toHaveValue(new RegExp(` at="${time}"`));
  await expect(page.getByTestId('download-html')).toBeVisible();
  await expect(page.getByTestId('download-etcd')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect.poll(() => lab.ask((app) => app.playing)).toBe(true);
});

const MARKUP = '</title></kvraft-lab><b>粗</b> & "more"';
for (const [lang, play] of [['en', 'Play'], ['zh-CN', '播放']] as const) {
  test(`${lang}: the HTML file shows the same moment from a disk, without a network`, async ({ lab, page, context }, info) => {
    await lab.open(`?scenario=figure-8&lang=${lang}&at=9000`);
    if (lang === 'zh-CN') {
      const own = { format: 1, id: 'own', title: { en: MARKUP }, until: 2000, steps: [{ at: 500, do: 'put x "</script>"' }] };
      await page.evaluate(`document.querySelector('kvraft-app').openScenario(${JSON.stringify(JSON.stringify(own))})`);
      await lab.ask((app) => (app.pause(), app.seek(1500)));
    }
    const moment = await momentOf(lab);
    await share(page);
    const download = page.waitForEvent('download');
    await page.getByTestId('download-html').click();
    const path = info.outputPath((await download).suggestedFilename());
    await (await download).saveAs(path);
    await context.setOffline(true);
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.goto(pathToFileURL(path).href);
    expect(await stateOf(page)).toEqual(moment);
    await expect(page).toHaveTitle(lang === 'en' ? /^Figure 8/ : MARKUP);
    await expect(page.getByTestId('title')).toContainText(lang === 'en' ? 'Figure 8' : MARKUP);
    await expect(page.getByText(/^KVRaft Lab \d+\.\d+\.\d+/)).toBeVisible();
    await page.getByRole('button', { name: play, exact: true }).click();
    await expect.poll(async () => (await stateOf(page)).time).toBeGreaterThan(moment.time);
    expect(asked.filter((url) => !url.startsWith('blob:'))).toEqual([pathToFileURL(path).href]);
  });
}

test("a host without the element's script gives no broken file, and the sheet says why @details", async ({ lab, page }) => {
  await page.route('**/kvraft-lab.standalone.js', (route) => route.fulfill({ contentType: 'text/html', body: '<p>Home' }));
  await lab.open('?seed=42&lang=en');
  await share(page);
  await page.getByTestId('download-html').click();
  await expect(page.getByTestId('html-said')).toContainText('embed/kvraft-lab.standalone.js, which could not be loaded');
});

test('on a local address the code names the published page or this one, and says which @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&lang=en');
  await lab.ask((app) => app.pause());
  await share(page);
  const code = page.getByTestId('code');
  await expect(page.getByTestId(SITE ? 'published' : 'local')).toContainText(SITE || 'work only here');
  for (const form of ['tag', 'frame', 'markdown']) {
    await page.getByTestId(`form-${form}`).check();
    await expect(code).toHaveValue(new RegExp(`["<]${named(page)}`));
    expect((await code.inputValue()).replaceAll(named(page), '')).not.toContain('://');
  }
});

test('a scenario is embedded by its name, also in a frame', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&lang=zh-CN');
  await lab.ask((app) => {
    app.pause();
    app.seek(9000);
  });
  await share(page);
  const code = page.getByTestId('code');
  await expect(code).toHaveValue(/<kvraft-lab scenario="figure-8" slide="5">/);
  await page.getByTestId('form-markdown').check();
  await expect(code).toHaveValue(/^\[图 8[\s\S]*lang=zh-CN&scenario=figure-8&caption=5#h=[\w.]+>\)$/);
  await page.getByTestId('form-json').check();
  expect(JSON.parse(await code.inputValue())).toMatchObject({ id: 'figure-8', title: { en: expect.any(String) } });
  await page.getByTestId('form-frame').check();
  const frame = await code.inputValue();
  await embedded(page, frame);
  await expect(page.frameLocator('iframe').getByTestId('title')).toContainText(/Figure 8|图 8/);
});

test('the link and the file of an untouched scenario contain the scenario', async ({ lab, page }) => {
  await lab.open('?scenario=leader-crash&lang=en');
  await lab.ask((app) => app.pause());
  await share(page);
  const link = await page.getByTestId('link').inputValue();
  const download = page.waitForEvent('download');
  await page.getByTestId('download').click();
  const file = JSON.parse(await readFile(await (await download).path(), 'utf8')) as { steps: readonly unknown[] };
  const stateAt = async (): Promise<string> => {
    await lab.ask((app) => {
      app.pause();
      app.seek(15_000);
    });
    return lab.ask((app) => app.hash);
  };
  const state = await stateAt();
  await page.goto('about:blank');
  await page.goto(link);
  await page.locator('kvraft-app').evaluate((app) => (app as unknown as { ready: Promise<void> }).ready);
  expect(await stateAt()).toBe(state);
  expect(file.steps.length).toBeGreaterThan(5);
});

test('codes can be copied @details', async ({ lab, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => app.pause());
  await share(page);
  await page.getByTestId('copy-code').click();
  await expect(page.getByTestId('code-said')).toContainText('Copied');
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toBe(await page.getByTestId('code').inputValue());
});

test('a QR reader gets the address of the run, and the code can fill the screen @details', async ({ lab, page }) => {
  await lab.open('?scenario=figure-8&lang=en');
  await lab.ask((app) => {
    app.pause();
    app.seek(9000);
  });
  await share(page);
  await page.getByTestId('qr').click();
  await page.getByTestId('qr-code').click();
  const dialog = page.getByTestId('qr-dialog');
  await expect(dialog).toBeVisible();
  const picture = dialog.locator('svg');
  // Read the code as it is displayed, pixel by pixel.
  const image = await picture.evaluate(async (element) => {
    const size = 330;
    const canvas = Object.assign(document.createElement('canvas'), { width: size, height: size });
    const on = canvas.getContext('2d') as CanvasRenderingContext2D;
    const source = new XMLSerializer().serializeToString(element).replace('<svg', `<svg width="${size}" height="${size}"`);
    const drawn = new Image();
    drawn.src = URL.createObjectURL(new Blob([source], { type: 'image/svg+xml' }));
    await drawn.decode();
    on.fillStyle = '#fff';
    on.fillRect(0, 0, size, size);
    on.drawImage(drawn, 0, 0);
    return { width: size, height: size, data: [...on.getImageData(0, 0, size, size).data] };
  });
  const read = decode({ ...image, data: Uint8Array.from(image.data) });
  expect(read?.split('#h=')).toEqual([`${named(page)}?lang=en&scenario=figure-8&caption=5`, expect.any(String)]);
  await screenshot(page, 'share-qr');
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await screenshot(page, 'share');
});

test('a run that is too long for a QR code says so @details', async ({ lab, page }) => {
  await lab.open('?seed=42&lang=en');
  await lab.ask((app) => {
    app.pause();
    for (let i = 0; i < 200; i++) {
      app.seek(400 + i);
      app.run(`put key${i * 7919} "value ${i * 104729}"`);
    }
  });
  await share(page);
  await page.getByTestId('qr').click();
  await expect(page.getByTestId('qr-trouble')).toContainText('a QR code holds 2 953');
});

async function saved(page: Page, button: string): Promise<{ name: string; bytes: Buffer }> {
  const download = page.waitForEvent('download');
  await page.getByTestId(button).click();
  const file = await download;
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

test('the cluster is saved as a self-contained picture, in its colours @details', async ({ lab, page }) => {
  // Otherwise the leader's colour may still be fading in.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('?seed=42&lang=en&theme=dark');
  await lab.ask((app) => {
    app.pause();
    app.seek(700);
  });
  await share(page);
  const svg = await saved(page, 'picture-svg');
  expect(svg.name).toBe('kvraft-cluster.svg');
  await expect(page.getByTestId('picture-said')).toHaveText('Saved as kvraft-cluster.svg.');
  const text = svg.bytes.toString();
  // One drawing has the links, the timers and everything else.
  for (const word of ['S1', 'leader', 'term 1', 'fill="#', 'class="link"', 'class="arc"']) expect(text).toContain(word);
  expect(text.match(/<svg/g)).toHaveLength(1);
  expect(text).not.toMatch(/oklch|var\(/);
  expect(text).not.toContain('<!--');

  // The pixels of a server's disc have the colours of the page.
  const png = await saved(page, 'picture-png');
  expect(png.bytes.subarray(1, 4).toString()).toBe('PNG');
  const [there, here] = await page.evaluate(
    async ([bytes, leader]) => {
      const app = document.querySelector('kvraft-app')!.shadowRoot!;
      const drawing = app.querySelector('kvraft-ring')!.shadowRoot!.querySelector<SVGSVGElement>('.picture')!;
      const disc = drawing.querySelector(`[data-server="${leader}"] circle.body`)!;
      const box = disc.getBoundingClientRect();
      const of = drawing.getBoundingClientRect();
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)], { type: 'image/png' }));
      const canvas = new OffscreenCanvas(image.width, image.height);
      const pen = canvas.getContext('2d')!;
      pen.drawImage(image, 0, 0);
      // The file has two pixels for each of the page, and the ring at its upper left corner.
      const scale = 2;
      // A point inside the disc that no text covers.
      const x = (box.x - of.x + box.width * 0.5) * scale;
      const y = (box.y - of.y + box.height * 0.12) * scale;
      const [r, g, b] = pen.getImageData(Math.round(x), Math.round(y), 1, 1).data;
      pen.fillStyle = getComputedStyle(disc).fill;
      pen.fillRect(0, 0, 1, 1);
      const wanted = pen.getImageData(0, 0, 1, 1).data;
      return [[r, g, b], [...wanted.subarray(0, 3)]];
    },
    [[...png.bytes], await lab.leader()] as const,
  );
  expect(there).toEqual(here);
});

test('a film of the cluster has the requested length, and moves @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=en');
  await share(page);
  await page.getByTestId('film-seconds').fill('2');
  await page.getByTestId('film-seconds').blur();
  const { name, bytes } = await saved(page, 'film');
  expect(name).toMatch(/^kvraft-cluster\.(webm|mp4)$/);
  await expect(page.getByTestId('film')).toBeVisible();
  // Compare two frames of the film, as a browser plays it.
  const differ = await page.evaluate(async (list) => {
    const video = document.createElement('video');
    video.muted = true;
    video.src = URL.createObjectURL(new Blob([new Uint8Array(list)], { type: 'video/webm' }));
    const canvas = new OffscreenCanvas(320, 240);
    const pen = canvas.getContext('2d', { willReadFrequently: true })!;
    const pictures: string[] = [];
    await video.play();
    const end = new Promise((resolve) => (video.onended = resolve));
    const look = (): void => {
      pen.drawImage(video, 0, 0, 320, 240);
      pictures.push(pen.getImageData(0, 0, 320, 240).data.join());
      if (!video.ended) setTimeout(look, 200);
    };
    look();
    await end;
    return { kinds: new Set(pictures).size, seconds: video.currentTime };
  }, [...bytes]);
  expect(differ.kinds).toBeGreaterThan(2);
  expect(differ.seconds).toBeGreaterThan(1);
});

test('a film can be stopped @details', async ({ lab, page }) => {
  await elected(lab, '?seed=42&lang=zh-CN');
  await share(page);
  await page.getByTestId('film-seconds').fill('600');
  await page.getByTestId('film-seconds').blur();
  await expect(page.getByTestId('film-seconds')).toHaveValue('60');
  const download = page.waitForEvent('download');
  await page.getByTestId('film').click();
  await expect(page.getByTestId('film-stop')).toContainText('停止');
  await page.getByTestId('film-stop').click();
  await download;
  await expect(page.getByTestId('picture-said')).toHaveText(/已保存为 kvraft-cluster\.\w+。/);
});
