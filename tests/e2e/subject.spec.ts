// On a laptop, all that a caption or a lesson's step is about is in view, and a slide has few words. The loops run inside the page, for speed.
import { readFileSync, readdirSync } from 'node:fs';

import type { KvraftLesson } from '../../www/src/lessons/lesson-panel.ts';
import type { KvraftApp } from '../../www/src/page/app.ts';
import type { KvraftLogs } from '../../www/src/panels/logs.ts';
import type { KvraftStepper } from '../../www/src/panels/stepper.ts';
import { expect, test } from './lab.ts';

const GALLERY = '../core/cli/gallery/scenarios';
const SCENARIOS = readdirSync(GALLERY, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json') && name !== 'index.json')
  .map((name) => ({ name, file: readFileSync(`${GALLERY}/${name}`, 'utf8') }));

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Runs in the page. It finds the entries of a text by itself, so that it notices a name that the page misses. */
function makeChecker() {
  const faults: string[] = [];
  const frame = (): Promise<void> => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const isSeen = (element: Element | null | undefined): boolean => {
    if (!element) return false;
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    const owner = element.closest(element.matches('.name') ? '[data-log]' : '[data-server]') ?? element;
    const isAt = (...at: [number, number]): boolean =>
      owner.contains((element.getRootNode() as ShadowRoot).elementFromPoint(...at));
    return isAt(x, y) && isAt(left + 2, y) && isAt(right - 2, y) && isAt(x, top + 2) && isAt(x, bottom - 5);
  };
  const hiddenIn = (root: ParentNode, words: Element): string[] => {
    const inside = (view: string, selector: string): Element[] => [
      ...(root.querySelector(view)?.shadowRoot?.querySelectorAll(selector) ?? []),
    ];
    const logs = root.querySelector<KvraftLogs>('kvraft-logs');
    const lists = words.textContent.match(/\b(entry|entries|index|indexes) \d+((, | and | to )\d+)*/gi) ?? [];
    const indexes = [
      ...(lists.join().match(/\d+/g) ?? []).map(Number),
      ...(logs?.marks.flatMap(({ index }) => index ?? []) ?? []),
    ];
    const entries = indexes.flatMap((index) =>
      (logs?.read(index, index)?.servers ?? [])
        .filter((log) => log.first_index <= index && index <= log.last_index)
        .map(({ server }) => `[data-log="${server}"] [data-index="${index}"]`),
    );
    const pictured = [...inside('kvraft-ring', '[data-server] .body'), ...root.querySelectorAll('.face, .card')];
    const others = [
      words,
      ...inside('kvraft-logs', '.name'),
      // The table of an open row's store covers that row's columns.
      ...inside('kvraft-logs', '[data-store]').map((store) => store.closest('.box')?.querySelector('.stored') ?? store),
      ...inside('kvraft-stepper', '.way'),
      ...root.querySelectorAll(':is(.answers, .extras) button:enabled'),
    ];
    const labels = ['kvraft-labels', 'kvraft-logs'].flatMap((view) => inside(view, '[data-testid=label]'));
    const isCovering = (label: Element): boolean =>
      [...labels, ...pictured, ...inside('kvraft-logs', '.cell')].some((other) => {
        const [a, b] = [label.getBoundingClientRect(), other.getBoundingClientRect()];
        return other !== label && a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
      });
    return [
      ...(pictured.length + others.length === 1 ? ['the picture'] : []),
      ...labels.filter(isCovering).map((label) => `room for ${label.textContent}`),
      ...(words.clientHeight < words.scrollHeight ? ['the end of the text'] : []),
      ...[...pictured, ...others, ...labels]
        .filter((each) => !isSeen(each))
        .map((each) => (each.cloneNode() as Element).outerHTML.slice(0, 60)),
      ...entries.filter((entry) => !isSeen(inside('kvraft-logs', entry)[0])),
    ];
  };
  /** The words and numbers that are drawn in a node. */
  const wordsIn = (node: Node): number => {
    const inner = [...((node as Element).shadowRoot?.childNodes ?? []), ...node.childNodes];
    if (!(node instanceof Text)) return inner.reduce((sum, each) => sum + wordsIn(each), 0);
    const range = document.createRange();
    range.selectNode(node);
    const parent = node.parentElement ?? (node.parentNode as ShadowRoot).host;
    const isDrawn =
      parent.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !parent.closest('.hidden-text');
    return isDrawn && 1 < range.getBoundingClientRect().width ? (node.data.match(/\S*\w\S*/g)?.length ?? 0) : 0;
  };
  let count = 0;
  const check = async (place: string, root: ParentNode, speaker = () => root): Promise<void> => {
    // One frame for the words, and one for views whose boxes have changed.
    await frame();
    await frame();
    const hidden = hiddenIn(root, speaker().querySelector('.words')!);
    if (0 < hidden.length) faults.push(`${place}: ${hidden.join(', ')}`);
    const slide = root.querySelector('[data-testid=slide]');
    // The paper's Figure 7 alone has up to 96 numbers. One slide shows a whole store beside its sessions.
    const most = place.startsWith('figure-7') ? 160 : place.startsWith('install-snapshot') ? 140 : 130;
    if (slide !== null && most < wordsIn(slide)) faults.push(`${place}: ${wordsIn(slide)} words`);
    count++;
  };
  /** The button Next, unless this is the last step. */
  const next = (): HTMLElement | null => {
    const stepper = document
      .querySelector<KvraftApp>('kvraft-app')!
      .renderRoot.querySelector<KvraftStepper>('kvraft-stepper');
    return stepper?.steps.ways.next ? stepper.renderRoot.querySelector('[data-testid=next-caption]') : null;
  };
  return { frame, check, next, result: () => ({ faults, count }) };
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 1280, height: 720 },
]) {
  test.describe(`${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });
    test.slow();

    test('every caption of every scenario, and the broken promise of every bug @looks', async ({ lab, page }) => {
      await lab.open('?seed=42&lang=en');
      const checker = await page.evaluateHandle(makeChecker);
      const { faults, count } = await checker.evaluate(async ({ frame, check, next, result }, scenarios) => {
        const app = document.querySelector<KvraftApp>('kvraft-app')!;
        const headline = () => app.renderRoot.querySelector('kvraft-headline')!.shadowRoot!;
        for (const { name, file } of scenarios) {
          if (await app.openScenario(file)) throw new Error(`${name} does not open`);
          if (name.startsWith('bugs')) app.seek((JSON.parse(file) as { until: number }).until);
          while (app.renderRoot.querySelector('kvraft-headline') === null) await frame();
          await check(name, app.renderRoot, headline);
          while (next() !== null) {
            next()?.click();
            await check(`${name} at ${app.time}`, app.renderRoot, headline);
          }
        }
        return result();
      }, SCENARIOS);
      expect(faults).toEqual([]);
      expect(count).toBeGreaterThan(400);
    });

    test('every step of every lesson: asked, answered wrongly, and without its rule @looks', async ({ lab, page }) => {
      await lab.open('?lesson=one-server&lang=en');
      const checker = await page.evaluateHandle(makeChecker);
      const { faults, count } = await page
        .locator('kvraft-app')
        .evaluate(async (app: KvraftApp, { frame, check, result }) => {
          const lesson = () => app.renderRoot.querySelector<KvraftLesson>('kvraft-lesson');
          for (;;) {
            const { session, renderRoot: root } = lesson()!;
            await check(`${session.id} ${session.step + 1}`, root);
            // A wrong answer has the longest explanation.
            if (session.block && session.chosen === undefined)
              session.choose(session.block.answers.findIndex(({ because }) => because));
            else if ((session.block?.without ?? session.block?.bug) && !session.broken) session.switchRule();
            else if (session.block) session.next();
            else if (session.id === session.list.at(-1)?.id) return result();
            else {
              lesson()!.act.page!.open(
                'lesson',
                session.list[session.list.findIndex(({ id }) => id === session.id) + 1]!.id,
              );
              while ((lesson()?.session ?? session) === session) await frame();
            }
          }
        }, checker);
      expect(faults).toEqual([]);
      expect(count).toBeGreaterThan(180);
    });
  });
}

for (const lang of ['en', 'zh-CN']) {
  test(`on a phone, no slide cuts its text, a server or its row, or covers the text of a client: ${lang} @looks`, async ({
    lab,
    page,
  }) => {
    test.slow();
    await page.setViewportSize({ width: 390, height: 844 });
    await lab.open(`?seed=42&lang=${lang}`);
    const checker = await page.evaluateHandle(makeChecker);
    const { cut, count } = await checker.evaluate(async ({ frame, next }, scenarios) => {
      const app = document.querySelector<KvraftApp>('kvraft-app')!;
      const found = { cut: [] as string[], count: 0 };
      const faultsOf = (ring: Element): string[] => {
        const boxes = (selector: string) =>
          [...ring.shadowRoot!.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());
        const picture = ring.getBoundingClientRect();
        return boxes('.server :is(.body, .halo)').flatMap(({ left, right, top, bottom, width }) => {
          const [x, y] = [(left + right) / 2, (top + bottom) / 2];
          const covers = (text: DOMRect): boolean =>
            Math.hypot(Math.max(text.left - x, 0, x - text.right), Math.max(text.top - y, 0, y - text.bottom)) <
            width / 2 - 1;
          const margin = Math.min(left - picture.left, picture.right - right, picture.bottom - bottom);
          return [
            ...(margin < -1 ? ['a server'] : []),
            ...boxes('.client-text')
              .filter(covers)
              .map(() => 'a client'),
          ];
        });
      };
      for (const { name, file } of scenarios.filter((each) => !each.name.startsWith('bugs'))) {
        await app.openScenario(file);
        while (app.renderRoot.querySelector('[data-testid=slide]') === null) await frame();
        for (let step = 1; ; step++) {
          await frame();
          await frame();
          const rows = app.renderRoot.querySelector('kvraft-logs')?.shadowRoot?.querySelector('.grid');
          // The last row has a margin of 4 px.
          const lacking = rows ? rows.scrollHeight - rows.clientHeight - 4 : 0;
          if (0 < lacking) found.cut.push(`${name}, step ${step}: ${lacking} px`);
          const words = app.renderRoot.querySelector('kvraft-headline')!.shadowRoot!.querySelector('.words')!;
          if (words.clientHeight < words.scrollHeight) found.cut.push(`${name}, step ${step}: the text`);
          const ring = app.renderRoot.querySelector('kvraft-ring');
          if (ring) found.cut.push(...faultsOf(ring).map((fault) => `${name}, step ${step}: ${fault}`));
          if (rows) found.count++;
          if (next() === null) break;
          next()?.click();
        }
      }
      return found;
    }, SCENARIOS);
    expect(cut).toEqual([]);
    expect(count).toBeGreaterThan(200);
  });
}
