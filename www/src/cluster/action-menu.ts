/** The menu of a server or a message. Each item shows the command that it runs. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Translate } from '../i18n/translate.ts';
import { onMenuKey } from '../ui/menu-keys.ts';
import type { MenuItem, MenuPage } from './menu-items.ts';

export interface MenuActions {
  /** Runs commands of the action language, one after the other. */
  readonly run: (lines: readonly string[]) => void;
  readonly page: (page: MenuPage) => void;
  /** Shows the menu's owner in the inspector, if that is offered. */
  readonly inspect: (() => void) | undefined;
  readonly close: () => void;
}

/** A cluster that can only be looked at has no `items`. */
export function actionMenu(
  name: string,
  items: readonly MenuItem[] | undefined,
  t: Translate,
  actions: MenuActions,
): TemplateResult {
  return html`<div
    class="menu scroll ${testIdOf(name) === 'server-menu' ? 'of-server' : ''}"
    popover="manual"
    role="menu"
    aria-label=${t('menu.label', { s: name })}
    data-testid=${testIdOf(name)}
    @keydown=${(event: KeyboardEvent) => onMenuKey(event, actions.close)}
    @focusout=${(event: FocusEvent) => onLeave(event, actions)}
  >
    ${actions.inspect && html`<button role="menuitem" tabindex="-1" data-testid="menu-inspect" @click=${actions.inspect}>${t('menu.inspect')}</button>`}
    ${items?.map((item) => row(item, t, actions))}
    ${items?.length !== 0 ? nothing : html`<button role="menuitem" tabindex="-1" @click=${actions.close}>${t('menu.none')}</button>`}
  </div>`;
}

function testIdOf(name: string): string {
  if (name.includes('–')) return 'link-menu';
  return name.startsWith('m') ? 'message-menu' : name.startsWith('C') ? 'client-menu' : 'server-menu';
}

function row(item: MenuItem, t: Translate, actions: MenuActions): TemplateResult {
  const choose = (event: MouseEvent): void => {
    // The first click of the two has brought this item under the pointer.
    if (1 < event.detail) return;
    if (item.kind === 'action') actions.run(item.lines);
    else actions.page(item.page);
  };
  return html`<button
    role="menuitem"
    tabindex="-1"
    data-line=${item.kind === 'action' ? item.lines.join('; ') : nothing}
    @click=${choose}
  >
    <span>${t(item.label, item.kind === 'action' ? item.params : undefined)}</span>
    ${item.kind === 'action' ? html`<span class="line" aria-hidden="true">${item.lines.map((line) => t.serverNames?.line(line) ?? line).join('; ')}</span>` : nothing}
  </button>`;
}

/** A click elsewhere closes the menu and keeps the focus there. */
function onLeave(event: FocusEvent, actions: MenuActions): void {
  const menu = event.currentTarget as Element;
  const next = event.relatedTarget;
  // While Lit replaces the items of a page, nothing has the focus; this does not count as leaving.
  if (next instanceof Node && !menu.contains(next) && !isServer(next)) actions.close();
}

function isServer(node: Node): boolean {
  return node instanceof Element && node.closest('[data-server],[data-client]') !== null;
}
