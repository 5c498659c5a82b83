/** Reads the tables of the manual's glossary. Pure. */

export interface GlossaryRow {
  readonly term: string;
  /** Markdown. */
  readonly meaning: string;
}

/** The rows without the headings. Both languages have the same rows in the same order. */
export function glossaryRows(markdown: string): readonly GlossaryRow[] {
  const rows = markdown.replaceAll('\r\n', '\n').matchAll(/^\| (?!-)(.+) \| .+ \| (.+) \|$(?!\n\| -)/gm);
  return [...rows].map(([, term = '', meaning = '']) => ({ term, meaning }));
}
