// Removes from the scripts' templates what is only for human readers: indentation, and comments in styles. Minifiers
// leave templates unchanged, because they cannot know their meaning.

/** The text of a template without its layout. A line break is white space; one space is enough. */
const SLIM = {
  css: (text) =>
    text
      .replace(/\/\*[\s\S]*?\*\//g, '')
      .replace(/\s*\n\s*/g, ' ')
      .replace(/ ?([{};]) ?/g, '$1')
      // A space after a colon never belongs to a selector here, and quoted text contains none.
      .replace(/([:,]) /g, '$1')
      .replace(/;}/g, '}')
      .replace(/ > /g, '>')
      .replace(/(?<=[ :,(-])0(?=\.\d)/g, ''),
  html: (text) => text.replace(/\s*\n\s*/g, '\n'),
};
SLIM.svg = SLIM.html;

/** @returns {import('vite').Plugin} */
export function slim() {
  return {
    name: 'slim',
    apply: 'build',
    transform(source, id) {
      if (!/[\\/]src[\\/].*\.ts$/.test(id) || !/\b(?:css|html|svg)`/.test(source)) return null;
      // The parser gives the text of a template with LF, also if the file has CRLF.
      const code = source.replaceAll('\r\n', '\n');
      const pieces = [...quasis(this.parse(code, { lang: 'ts' }))];
      let slimmed = '';
      let end = 0;
      for (const { near, tag, raw } of pieces.sort((a, b) => a.near - b.near)) {
        // Parsers disagree on whether a template's text begins at its delimiter or after it.
        const start = code.indexOf(raw, near);
        if (start < 0 || near + 1 < start) this.error(`a template is not where it was said to be: ${id}`);
        slimmed += code.slice(end, start) + SLIM[tag](raw);
        end = start + raw.length;
      }
      return { code: slimmed + code.slice(end), map: null };
    },
  };
}

/** The text parts of all templates with this tag below a node, each with its position. */
function* quasis(node) {
  if (node === null || typeof node !== 'object') return;
  if (node.type === 'TaggedTemplateExpression' && Object.hasOwn(SLIM, node.tag.name ?? '')) {
    for (const { start, value } of node.quasi.quasis) yield { near: start, tag: node.tag.name, raw: value.raw };
  }
  for (const child of Object.values(node)) yield* quasis(child);
}
