/** The button that lets the reader choose a file to open. */
import { html, type TemplateResult } from 'lit';

const ENDINGS = '.json,.jsonl,.edn,.txt,.log,.html,.md,.gz,application/json';

export function fileButton(
  id: string,
  label: string,
  open: (file: Blob, name: string) => Promise<unknown>,
): TemplateResult {
  const chosen = async (event: Event): Promise<void> => {
    const field = event.target as HTMLInputElement;
    const file = field.files?.[0];
    if (file === undefined) return;
    field.value = '';
    await open(file, file.name);
  };
  const choose = (event: Event): void =>
    ((event.currentTarget as Element).previousElementSibling as HTMLElement).click();
  return html`<input id="file" type="file" hidden accept=${ENDINGS} @change=${chosen} />
    <button data-testid=${id} @click=${choose}>${label}</button>`;
}
