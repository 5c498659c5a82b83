/** Replaces the picture in index.html by the page, and repeats there what the reader has typed and pressed meanwhile. */
import { nextFrameDrawn } from './next-frame.ts';

/** The texts of the form's fields, by their names. */
type Fields = Readonly<Record<string, string>>;

/** The script of `scripts/plugins/hints.mjs` collects the presses. */
interface Picture extends HTMLElement {
  readonly presses?: { readonly selector: string; readonly fields: Fields }[];
}

interface Page extends HTMLElement {
  readonly ready: Promise<void>;
}

export async function replaceFirstPicture(page: Page): Promise<void> {
  const picture: Picture | null = page.ownerDocument.getElementById('first-picture');
  if (!picture?.checkVisibility()) return picture?.remove();
  page.toggleAttribute('behind-picture', true);
  await page.ready;
  page.toggleAttribute('behind-picture', false);
  await nextFrameDrawn();
  const presses = picture.presses ?? [];
  // Any action changes the headline's buttons, so those come first.
  const steps = presses.filter(({ selector }) => selector.includes('-step'));
  for (const { selector, fields } of new Set([...steps, ...presses])) {
    fill(page, fields);
    find(page, selector)?.click();
  }
  const inputs = [...picture.querySelectorAll('input')];
  fill(page, Object.fromEntries(inputs.map(({ name, value }) => [name, value])));
  const focused = picture.querySelector<HTMLElement>(':focus');
  if (focused instanceof HTMLInputElement) {
    const field = fieldIn(page, focused.name);
    field?.focus();
    field?.setSelectionRange(focused.selectionStart, focused.selectionEnd);
  } else if (focused !== null && presses.length === 0) find(page, focused.dataset['press'] ?? '')?.focus();
  picture.remove();
}

function fill(page: Page, fields: Fields): void {
  for (const [name, value] of Object.entries(fields)) {
    const field = fieldIn(page, name);
    if (field !== undefined) Object.assign(field, { value }).dispatchEvent(new Event('input'));
  }
}

const fieldIn = (page: Page, name: string): HTMLInputElement | undefined =>
  find(page, `.field [name=${name}]`) as HTMLInputElement | undefined;

/** The first element that matches in the page, or in one of its elements. */
function find({ shadowRoot }: Page, selector: string): HTMLElement | undefined {
  const roots = [shadowRoot, ...[...(shadowRoot?.querySelectorAll('main *') ?? [])].map((part) => part.shadowRoot)];
  return roots.map((root) => root?.querySelector<HTMLElement>(selector) ?? undefined).find(Boolean);
}
