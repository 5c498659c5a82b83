/** Marks the lines that ran in a step, with their values. An edit removes the marks of its own line. */
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

export interface RanLine {
  /** Any position in the line. */
  readonly at: number;
  readonly values: string;
  /** Whether it is the best guess for the cause. */
  readonly isSuspect: boolean;
}

export const setRanLines = StateEffect.define<readonly RanLine[]>();

class Values extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('span'), { className: 'ran-values', textContent: this.#text });
  }
}

export const ranLines: Extension = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, startState, newDoc, docChanged }) {
    const effect = effects.find((each) => each.is(setRanLines));
    if (effect !== undefined) {
      const ranges = effect.value.flatMap(({ at, values, isSuspect }) => {
        const { from, to } = newDoc.lineAt(at);
        const line = Decoration.line({ class: isSuspect ? 'ran-line suspect' : 'ran-line' }).range(from);
        return values === '' ? [line] : [line, Decoration.widget({ widget: new Values(values), side: 1 }).range(to)];
      });
      return Decoration.set(ranges, true);
    }
    if (!docChanged) return marks;
    const isUntouched = (at: number): boolean => {
      const { from, to } = startState.doc.lineAt(at);
      return changes.touchesRange(from, to) === false;
    };
    return marks.update({ filter: isUntouched }).map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});
