/** Puts Markdown into a page that has the element's script, as a real parser converts it. */
import { marked } from '../e2e/markdown.ts';
import type { Page } from './notes.ts';

export const block = (...lines: string[]): string => ['```kvraft', ...lines, '```', ''].join('\n');

export async function showMarkdown(page: Page, markdown: string): Promise<void> {
  if (!page.url().includes('/notes/')) await page.goto('../notes/bad/index.html');
  await page.locator('#here').evaluate((here, html) => void (here.innerHTML = html), await marked.parse(markdown));
}
