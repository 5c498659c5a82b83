/** Replaces the picture in index.html by the page, and repeats there what the reader has typed and pressed meanwhile. */
import { nextFrameDrawn } from './next-frame.ts';

/** The texts of the form's fields, by their names. */
type Fields = Readonly<Record<string, string>>;

interface Press {
  /** Finds the same button in the page. */
  readonly selector: string;
  readonly fields: Fields;
}

/** The script of `scripts/plugins/hints.mjs` collects the presses. */
interface Picture extends HTMLElement {
  readonly presses?: readonly Press[];
}

interface Page extends HTMLElement {
  readonly ready: Promise<void>;
  readonly playing: boolean;
}

export async function replaceFirstPicture(page: Page): Promise<void> {
  const picture: Picture | null = page.ownerDocument.getElementById('first-picture');
  if (!picture?.checkVisibility()) return picture?.remove();
  page.toggleAttribute('behind-picture', true);
  await page.ready;
  page.toggleAttribute('behind-picture', false);
  await nextFrameDrawn();
  const played = page.playing;
  for (const press of inOrder(picture.presses ?? [])) {
    fill(page, press.fields);
    // The reader has asked for the opposite of what the picture showed. A request may have started time since.
    if (!isOn(press, '=play') || page.playing === played) find(page, press.selector)?.click();
  }
  const inputs = [...picture.querySelectorAll('input')];
  fill(page, Object.fromEntries(inputs.map(({ name, value }) => [name, value])));
  const focused = picture.querySelector<HTMLElement>(':focus');
  if (focused instanceof HTMLInputElement) {
    const field = fieldIn(page, focused.name);
    field?.focus();
    field?.setSelectionRange(focused.selectionStart, focused.selectionEnd);
  } else if (focused !== null) find(page, focused.dataset['press'] ?? '')?.focus();
  picture.remove();
}

const isOn = ({ selector }: Press, name: string): boolean => selector.includes(name);

/** Each request counts, and any other button once. */
function inOrder(all: readonly Press[]): readonly Press[] {
  const isFirst = (press: Press): boolean => all.find(({ selector }) => selector === press.selector) === press;
  // An action ends the introduction, and gives the headline's buttons other meanings.
  const presses = all.filter((press, at) => (isOn(press, 'other-step') ? at === 0 : isOn(press, 'store-') || isFirst(press)));
  const rank = (press: Press): number => (isOn(press, 'next-step') ? -1 : Number(isOn(press, '=play')));
  return presses.sort((one, other) => rank(one) - rank(other));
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
