/** Drives the system's WebKitGTK by WebDriver. Playwright drives only its own WebKit, which would be another download. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';

import { findWebKitDriver } from '../../www/scripts/browser.mjs';
import { freePorts } from '../../www/scripts/test/ports.mjs';
import { expect, test as base } from './lab.ts';

/** WebDriver's codes of keys. */
export const KEY = { control: '\uE009', enter: '\uE007', escape: '\uE00C', pageDown: '\uE00F' } as const;

/** Keeps a page's uncaught errors where they outlast a navigation. */
const LISTENER = `<script>
  for (const type of ['error', 'unhandledrejection'])
    addEventListener(type, (event) => {
      const heard = JSON.parse(sessionStorage.uncaught ?? '[]');
      sessionStorage.uncaught = JSON.stringify([...heard, String(event.message ?? event.reason)]);
    });
</script>`;

/** The tests' site, with that listener first in each page: WebDriver can neither report errors nor add such a script. */
function withListener(site: string): Server {
  return createServer((request, response) => {
    const relay = async (answer: Response): Promise<void> => {
      const type = answer.headers.get('content-type') ?? 'text/plain';
      const body = Buffer.from(await answer.arrayBuffer());
      response.writeHead(answer.status, { 'content-type': type });
      response.end(type.startsWith('text/html') ? String(body).replace('<head>', `<head>${LISTENER}`) : body);
    };
    fetch(`${site}${request.url}`)
      .then(relay)
      .catch(() => response.destroy());
  });
}

/** Runs in the page: the rendered elements that match, also inside shadow roots. */
function rendered(selector: string, root: ParentNode = document): Element[] {
  return [...root.querySelectorAll('*')].flatMap((each) => [
    ...(each.matches(selector) && each.getClientRects().length > 0 ? [each] : []),
    ...(each.shadowRoot === null ? [] : rendered(selector, each.shadowRoot)),
  ]);
}

async function send<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method,
    signal: AbortSignal.timeout(30_000),
    body: body === undefined ? null : JSON.stringify(body),
  });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

/** One window. A selector matches within any one shadow root. */
export class WebKit {
  readonly #session: string;
  readonly #page: string;

  constructor(session: string, page: string) {
    this.#page = page;
    this.#session = session;
  }

  #post<T>(path: string, body: object): Promise<T> {
    return send('POST', `${this.#session}/${path}`, body);
  }

  /** Opens a URL relative to the page's, and waits until the page's element is ready, if there is one. */
  async open(url: string): Promise<void> {
    await this.#post('url', { url: new URL(url, this.#page).href });
    await this.evaluate(`document.querySelector('kvraft-app') &&
      customElements.whenDefined('kvraft-app').then(() => document.querySelector('kvraft-app').ready)`);
  }

  /** Sets the size of the viewport. */
  async resize(width: number, height: number): Promise<void> {
    const toolbar = await this.evaluate<number>('outerHeight - innerHeight');
    await this.#post('window/rect', { width, height: height + toolbar });
  }

  evaluate<T>(expression: string): Promise<T> {
    return this.#post('execute/sync', { script: `${rendered.toString()}; return ${expression};`, args: [] });
  }

  /** Evaluates a function on each element that matches now. */
  all<T>(selector: string, question: (element: HTMLElement, argument: string) => T, argument = ''): Promise<T[]> {
    const call = `(${question.toString()})(each, ${JSON.stringify(argument)})`;
    return this.evaluate(`rendered(${JSON.stringify(selector)}).map((each) => ${call})`);
  }

  /** Waits for an element, with this text if one is given. */
  async shows(selector: string, text = /^/): Promise<void> {
    const texts = () => this.all(selector, (element) => element.textContent);
    await expect.poll(texts, { message: selector, intervals: [100] }).toContainEqual(expect.stringMatching(text));
  }

  /** Clicks on the middle of the first element, once it is at the same place in two frames. */
  async click(selector: string): Promise<void> {
    const middles = () =>
      this.all(selector, (element) => {
        element.scrollIntoView({ block: 'nearest' });
        const { x, y, width, height } = element.getBoundingClientRect();
        return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
      });
    await this.shows(selector);
    let middle = {};
    await expect(async () => {
      [middle = {}] = await middles();
      await this.evaluate('new Promise(requestAnimationFrame)');
      expect((await middles())[0]).toEqual(middle);
    }).toPass();
    const actions = [
      { type: 'pointerMove', ...middle },
      ...['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 })),
    ];
    await this.#post('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  /** Presses these keys together. */
  async press(...keys: string[]): Promise<void> {
    const downs = keys.map((value) => ({ type: 'keyDown', value }));
    const ups = keys.map((value) => ({ type: 'keyUp', value })).reverse();
    await this.#post('actions', { actions: [{ type: 'key', id: 'keyboard', actions: [...downs, ...ups] }] });
  }

  async screenshot(path: string): Promise<void> {
    writeFileSync(path, await send<string>('GET', `${this.#session}/screenshot`), 'base64');
  }
}

export const test = base.extend<{ webkit: WebKit }, { driver: WebKit }>({
  /** One browser for all tests of a worker, on a display of its own. */
  driver: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright asks for this form
    async ({}, use, { project }) => {
      const { origin, pathname } = new URL(project.use.baseURL ?? '');
      const site = withListener(origin);
      const page = `http://127.0.0.1:${await listen(site)}${pathname}`;
      const display = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1440x900x24', '-nolisten', 'tcp'], {
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      const [number] = (await once(createInterface(display.stdout), 'line')) as [string];
      const [port] = await freePorts(1);
      const driver = spawn(findWebKitDriver() ?? '', [`--port=${port}`], {
        stdio: ['ignore', 'ignore', 'inherit'], // WebKit prints the cause of a crash there
        // On an emulated graphics card, WebKit now and then fails to compile a shader.
        env: { ...process.env, DISPLAY: `:${number}`, GDK_BACKEND: 'x11', WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1' },
      });
      try {
        await once(driver, 'spawn');
        const url = `http://127.0.0.1:${port}`;
        await expect(() => send('GET', `${url}/status`)).toPass({ timeout: 15_000 });
        const { sessionId } = await send<{ sessionId: string }>('POST', `${url}/session`, { capabilities: {} });
        const session = `${url}/session/${sessionId}`;
        await use(new WebKit(session, page));
        await send('DELETE', session);
      } finally {
        driver.kill();
        display.kill();
        site.close();
      }
    },
    { scope: 'worker' },
  ],

  webkit: async ({ driver: webkit, uncaught }, use, info) => {
    await webkit.resize(1366, 768);
    await use(webkit);
    if (info.status !== 'passed') await webkit.screenshot(info.outputPath('failed.png'));
    // The page saves its run when it is left, so the storage is cleared from another document.
    await webkit.open('icon.svg');
    for (const message of await webkit.evaluate<string[]>("JSON.parse(sessionStorage.uncaught ?? '[]')"))
      uncaught.add(message);
    await webkit.evaluate('[localStorage.clear(), sessionStorage.clear()]');
  },
});
