/** A long line goes on below, further in than it began. */
import { countColumn, type Extension } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

/** The columns by which the rest of a line is moved in: more than its beginning, and at most. */
const MORE = 3;
const MOST = 24;

function indents({ viewport, state }: EditorView): DecorationSet {
  const marks = [];
  for (let at = viewport.from; at <= viewport.to;) {
    const { from, to, text } = state.doc.lineAt(at);
    const columns = Math.min(MOST, MORE + countColumn(/^\s*/.exec(text)?.[0] ?? '', state.tabSize));
    marks.push(Decoration.line({ attributes: { style: `--hang: ${columns}ch` } }).range(from));
    at = to + 1;
  }
  return Decoration.set(marks);
}

export const wrapping: Extension = [
  EditorView.lineWrapping,
  EditorView.decorations.of(indents),
  EditorView.theme({
    '.cm-line': { paddingLeft: 'calc(var(--hang, 0px) + 6px)', textIndent: 'calc(-1 * var(--hang, 0px))' },
  }),
];
