/** The look of interactive elements under the pointer, with the focus, and when selected. */
import type { Page } from '@playwright/test';

import { SWITCHES } from '../../www/src/screen/panels.ts';
import { eventful, expect, still, test } from './lab.ts';

/** Presses Tab again and again, and returns the focused elements whose outline is missing or cut off. */
async function outlines(page: Page, most: number): Promise<readonly string[]> {
  const unseen: string[] = [];
  for (let i = 0; i < most; i++) {
    await page.keyboard.press('Tab');
    const found = await page.evaluate(() => {
      let at = document.activeElement;
      while (at?.shadowRoot?.activeElement != null) at = at.shadowRoot.activeElement;
      if (at === null || at === document.body) return undefined;
      const name = `${(at.getRootNode() as ShadowRoot).host?.localName} ${at.localName}.${at.getAttribute('class') ?? ''} ${at.getAttribute('aria-label') ?? at.textContent?.trim().slice(0, 30)}`;
      // For some elements a neighbour draws the outline: the line below a field, the ring of a server, a table's frame.
      if (at.matches('.link-hit, [role=combobox]')) return undefined;
      const by = at.matches('table, .field > input') ? at.parentElement! : (at.querySelector('.focus-ring') ?? at);
      const style = getComputedStyle(by);
      if (by.matches('.focus-ring')) return parseFloat(style.strokeWidth) < 2 || style.stroke === 'none' ? name : undefined;
      const width = style.outlineStyle === 'none' ? 0 : parseFloat(style.outlineWidth);
      if (width < 2) return `${name}: no outline`;
      // The outline may be clipped at an edge: at least three sides must be whole.
      const reach = width + parseFloat(style.outlineOffset);
      const box = by.getBoundingClientRect();
      const sides = [box.left - reach, box.top - reach, -box.right - reach, -box.bottom - reach];
      const cut = new Set<number>();
      for (let up: Node | null = by; up !== null; up = up instanceof ShadowRoot ? up.host : ((up as Element).assignedSlot ?? up.parentNode)) {
        if (!(up instanceof Element) || up === by) continue;
        const { overflowX, overflowY, contentVisibility } = getComputedStyle(up);
        if (overflowX === 'visible' && overflowY === 'visible' && contentVisibility !== 'auto') continue;
        const edge = up.getBoundingClientRect();
        [edge.left, edge.top, -edge.right, -edge.bottom].forEach((limit, i) => {
          if (sides[i]! + 0.5 < limit) cut.add(i);
        });
        if (getComputedStyle(up).position === 'fixed') break;
      }
      return 1 < cut.size ? `${name}: ${cut.size} sides are cut off` : undefined;
    });
    if (found !== undefined && !unseen.includes(found)) unseen.push(found);
  }
  return unseen;
}

test('the focused element has a visible outline: the page @looks', async ({ lab, page }) => {
  await eventful(lab);
  for (const panel of SWITCHES) await lab.show(panel);
  expect(await outlines(page, 100)).toEqual([]);
});

test('the focused element has a visible outline: a sheet @looks', async ({ lab, page }) => {
  await still(lab);
  await page.getByRole('button', { name: 'Learn', exact: true }).press('Enter');
  await expect(page.getByTestId('begin')).toBeVisible();
  expect(await outlines(page, 8)).toEqual([]);
});

test('the element under the pointer is highlighted on every background @looks', async ({ lab, page }) => {
  await eventful(lab);
  await lab.show('judges');
  const shown = async (what: string): Promise<string> => {
    const target = page.locator(what).first();
    const look = (): Promise<string> =>
      target.evaluate((each) => {
        const ring = each.querySelector('.focus-ring');
        const { boxShadow, stroke } = getComputedStyle(ring ?? each);
        return ring === null ? boxShadow : stroke;
      });
    await page.mouse.move(1, 1);
    const before = await look();
    await target.hover();
    await expect.poll(look, { message: what }).not.toBe(before);
    return look();
  };
  for (const what of ['[data-testid=view]', '[data-testid=act-cut]', '[data-testid=play]', 'kvraft-judges summary', 'kvraft-logs .cell', '[data-server="2"]', '[data-client="1"]']) {
    expect(await shown(what), what).not.toBe('none');
  }
});

test('disabled controls look disabled @looks', async ({ lab, page }) => {
  await still(lab);
  await lab.dialog('settings');
  const apply = page.locator('kvraft-settings .foot button.primary');
  await expect(apply).toBeDisabled();
  expect(await apply.evaluate((each) => Number(getComputedStyle(each).opacity))).toBeLessThan(0.6);
});

test.describe('in forced colours', () => {
  test.use({ contextOptions: { forcedColors: 'active' } });

  test('switches, pressed buttons, entries and lanes can still be told apart @looks', async ({ lab, page }) => {
    await eventful(lab);
    const ground = (what: string): Promise<string> =>
      page.locator(what).first().evaluate((each) => getComputedStyle(each).backgroundColor);
    expect(await ground('kvraft-logs .cell.committed:not(.idle)')).not.toBe(await ground('kvraft-app'));
    await lab.show('space-time');
    expect(await ground('[data-panel=space-time]')).not.toBe(await ground('[data-panel=history]'));
    const plot = page.locator('kvraft-spacetime');
    await expect(plot.getByTestId('export-button')).toBeVisible();
    expect(await ground('kvraft-spacetime [aria-pressed=true]')).not.toBe(await ground('kvraft-spacetime [aria-pressed=false]'));
    // The canvas has at least as many colours as these: text, its background, and two terms.
    const inks = await plot.evaluate((each) => {
      const probe = each.shadowRoot!.querySelector<HTMLElement>('.probe')!;
      return ['ink', 'surface', 'term-0', 'term-1'].map((name) => {
        probe.style.color = `var(--${name})`;
        return getComputedStyle(probe).color;
      });
    });
    expect(new Set(inks).size).toBe(4);
  });
});
