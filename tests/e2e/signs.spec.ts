/** The cluster has the same signs wherever it is drawn, and its texts stay in the picture. */
import { expect, test, type LabPage, type Locator } from './lab.ts';

interface Run {
  readonly time: number;
  pause(): void;
  seek(time: number): unknown;
  run?(line: string): unknown;
  act?(line: string): unknown;
}

/** With seed 42, S4 leads. Then S2 is down, S5 is an isolated candidate, and an entry is on its way. */
async function disturb(element: Element): Promise<void> {
  const run = element as unknown as Run;
  run.pause();
  await run.seek(400);
  const steps = { 'put x 1': 200, 'crash 2': 1, 'isolate 5': 400, 'put x 2': 22 };
  for (const [line, wait] of Object.entries(steps)) {
    (run.run ?? run.act)?.call(run, line);
    await run.seek(run.time + wait);
  }
}

/** The same moment in a trace of a student's Raft, which counts its servers from 0. */
function trace(servers: number, prev = 2): object[] {
  const all = Array.from({ length: servers }, (_, s) => s);
  const args = { Term: 1, PrevLogIndex: prev, PrevLogTerm: 1, Entries: ['1:x'] };
  return [
    { e: 'run', servers, first: 0 },
    ...all.map((s) => ({ e: 'state', s, term: 1, commit: 2, role: s === 3 ? 'leader' : 'follower' })),
    { e: 'crash', s: 1 },
    ...all.slice(4).flatMap((s) => [
      ...all.slice(0, 4).flatMap((other) => [
        { e: 'cut', from: s, to: other },
        { e: 'cut', from: other, to: s },
      ]),
      { e: 'state', s, term: 2, vote: s, role: 'candidate' },
    ]),
    { e: 'send', m: 1, s: 3, to: 0, rpc: 'append', args },
    { e: 'receive', m: 1 },
  ];
}

async function recorded(lab: LabPage, lines: readonly object[]): Promise<Locator> {
  await lab.open('?lang=en#own-raft');
  const buffer = Buffer.from(lines.map((line, t) => `${JSON.stringify({ t, ...line })}\n`).join(''));
  const file = { name: 'raft.jsonl', mimeType: 'text/plain', buffer };
  await lab.page.getByTestId('own-file').setInputFiles(file);
  return lab.page.locator('kvraft-own-raft kvraft-ring');
}

/** The looks that carry a meaning, whatever the size. */
async function signsOf(ring: Locator): Promise<Readonly<Record<string, unknown>>> {
  await expect(ring.locator('.picture [data-kind=append-entries] rect').first()).toBeVisible();
  return ring.evaluate(({ shadowRoot: root }) => {
    const all = (selector: string): Element[] => [...root!.querySelectorAll(selector)];
    const box = (selector: string): DOMRect => all(selector)[0]!.getBoundingClientRect();
    const look = (selector: string): unknown => {
      const { fill, stroke, strokeDasharray: dashes } = getComputedStyle(all(selector)[0]!);
      return { fill, stroke, dashes };
    };
    const body = (id: number): string => `[data-server="${id}"] .body`;
    const isOnTop = (sign: string, id: number): boolean => box(`[data-server="${id}"] ${sign}`).top < box(body(id)).top;
    return {
      first: [2, 3, 4, 5].every((id) => box(body(1)).top < box(body(id)).top),
      clockwise: box(body(5)).x < box(body(1)).x && box(body(1)).x < box(body(2)).x,
      follower: look(body(1)),
      leader: [look(body(4)), isOnTop('.star', 4)],
      down: [look(body(2)), isOnTop('.down-mark', 2)],
      votes: [all('.vote').length, all('.vote.have').length, isOnTop('.vote.have', 5)],
      wall: look('.wall'),
      handles: all('[data-wall] circle').length,
      entry: look('.picture [data-kind=append-entries] rect'),
    };
  });
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the page, the element and a recorded run have the same signs @details', async ({ lab, page }) => {
  const ring = page.locator('kvraft-ring');
  await lab.open();
  await page.locator('kvraft-app').evaluate(disturb);
  const signs = await signsOf(ring);
  expect(signs).toMatchObject({
    first: true,
    clockwise: true,
    leader: [{}, true],
    down: [{ fill: 'rgb(43, 48, 56)' }, true],
    votes: [5, 1, true],
    wall: { dashes: 'none' },
    handles: 2,
    entry: { dashes: '4px, 3px' },
  });
  await expect(ring.locator('.picture .message text').last()).toHaveText('x=2');

  await page.goto('./embed.html?seed=42&view=ring&lang=en');
  await expect(ring.locator('[data-server]')).toHaveCount(5);
  await page.locator('kvraft-lab').evaluate(disturb);
  expect(await signsOf(ring)).toEqual(signs);
  await expect(ring.locator('.picture .message text').last()).toHaveText('x=2');
  await expect(ring.locator('.chip.stored').first()).toHaveText('1');

  expect(await signsOf(await recorded(lab, trace(5)))).toEqual(signs);
});

test('a committed entry in flight is solid, and seven small servers stay apart @details', async ({ lab }) => {
  const ring = await recorded(lab, trace(7, 1));
  expect(await signsOf(ring)).toMatchObject({ entry: { dashes: 'none' } });
  const overlaps = await ring.evaluate(({ shadowRoot: root }) => {
    const servers = [...root!.querySelectorAll('.server')];
    const boxes = (server: Element): DOMRect[] =>
      [...server.querySelectorAll('.body, .role, .vote')].map((each) => each.getBoundingClientRect());
    const meet = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return servers.filter((one, i) =>
      servers.slice(i + 1).some((other) => boxes(one).some((a) => boxes(other).some((b) => meet(a, b)))),
    ).length;
  });
  expect(overlaps).toBe(0);
});

test('on a phone a client says what it asks and got, within the picture @details', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open('?seed=42&lang=zh-CN');
  await lab.ask((app) => {
    app.seek(400);
    app.run('put 名字 张三');
  });
  const text = page.locator('[data-client="1"] .client-text');
  await expect(text).toContainText('名字=张三');
  const left = (each: Element): number => each.getBoundingClientRect().left;
  const edge = await page.locator('kvraft-ring').evaluate(left);
  expect(await text.evaluate(left)).toBeGreaterThanOrEqual(edge);
  await lab.ask((app) => {
    app.seek(600);
    app.run('get 名字');
    app.seek(800);
  });
  await expect(text).toContainText('“张三”');
  await expect(page.locator('[data-client="1"]')).toHaveAccessibleName(/^C1 读到“张三”/);
});
