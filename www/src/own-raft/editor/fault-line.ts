/** Shows an error below its line, until that line is changed. */
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

/** Takes the place of the error before. `at` is any position in its line. */
export const setFault = StateEffect.define<{ readonly at: number; readonly text: string } | undefined>();

class Message extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('div'), { className: 'fault-message', textContent: this.#text });
  }
}

export const faultLine: Extension = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, startState, newDoc }) {
    const effect = effects.find((each) => each.is(setFault));
    if (effect === undefined) {
      if (marks.size === 0) return marks;
      const { from, to } = startState.doc.lineAt(marks.iter().from);
      return changes.touchesRange(from, to) === false ? marks.map(changes) : Decoration.none;
    }
    if (effect.value === undefined) return Decoration.none;
    const { from, to } = newDoc.lineAt(effect.value.at);
    const widget = new Message(effect.value.text);
    return Decoration.set([
      Decoration.line({ class: 'fault-line' }).range(from),
      Decoration.widget({ widget, block: true, side: 1 }).range(to),
    ]);
  },
  provide: (field) => EditorView.decorations.from(field),
});
