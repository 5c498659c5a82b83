/** Drops a file on the page. */
import type { Page } from './lab.ts';

export function drop(page: Page, name: string, content: string | Uint8Array): Promise<void> {
  return page.evaluate(
    (file) => {
      const data = new DataTransfer();
      data.items.add(
        new File([typeof file.content === 'string' ? file.content : Uint8Array.from(file.content)], file.name),
      );
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true }));
    },
    { name, content: typeof content === 'string' ? content : [...content] },
  );
}
