/** The field for the code: CodeMirror, set up for JavaScript. */
import { autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, foldGutter, foldKeymap, indentOnInput } from '@codemirror/language';
import { searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type ChangeDesc, type Extension, type Text } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';

import type { Language } from '../../i18n/language.ts';
import { apiHelp } from './api.ts';
import { faultLine, setFaults, setWarnings } from './fault-line.ts';
import { look } from './look.ts';
import { methodsOf } from './methods.ts';
import { ranLines, setRanLines } from './ran-lines.ts';
import { CODEMIRROR_PHRASES, sayIn } from './texts.ts';
import { warningsOf } from './warnings.ts';
import { wrapping } from './wrapping.ts';

export interface CodeHost {
  /** Called after the reader's changes only. */
  readonly changed: (text: string) => void;
  readonly run: () => void;
  readonly save: () => void;
}

const words = new Compartment();
/** The pixels above a method that is scrolled to. They show its comment. */
const MARGIN = 30;

/** A text that is only read, in the look of the editor. */
export function listing(root: ShadowRoot, doc: string, label: string): EditorView {
  const named = EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' });
  return new EditorView({
    root,
    doc,
    extensions: [look, javascript(), wrapping, EditorState.readOnly.of(true), named],
  });
}

export class Code {
  readonly view: EditorView;
  readonly #host: CodeHost;
  #words: Extension = [];
  /** The text that was last run, and the changes since. Errors name its lines. */
  #ran: { readonly text: Text; readonly since: ChangeDesc } | undefined;
  #isReplacing = false;

  constructor(root: ShadowRoot, host: CodeHost) {
    this.#host = host;
    this.view = new EditorView({ root });
  }

  /** Whether the editor shows a text, whatever its line ends are. */
  shows(text: string): boolean {
    const { state } = this.view;
    return state.toText(text).eq(state.doc);
  }

  /** Whether a text is the one that was last run, whose lines can be marked. */
  hasRun(text: string): boolean {
    return this.#ran?.text.eq(this.view.state.toText(text)) === true;
  }

  /** Shows another text, with a new history. */
  open(text: string): void {
    this.#ran = undefined;
    this.view.setState(EditorState.create({ doc: text, extensions: this.#extensions() }));
  }

  /** Shows a new version of the same text. The reader can undo that. */
  replace(text: string): void {
    const { doc, selection } = this.view.state;
    const insert = this.view.state.toText(text);
    this.#isReplacing = true;
    this.view.dispatch({
      changes: { from: 0, to: doc.length, insert },
      selection: { anchor: Math.min(selection.main.head, insert.length) },
    });
    this.#isReplacing = false;
  }

  speak(language: Language): void {
    const say = sayIn({ language });
    const phrases = Object.entries(CODEMIRROR_PHRASES).map(([phrase, key]) => [phrase, say(key)] as const);
    this.#words = [
      apiHelp(language),
      EditorState.phrases.of(Object.fromEntries(phrases)),
      EditorView.contentAttributes.of({ 'aria-label': say('editor.code'), 'aria-describedby': 'keys', tabindex: '0' }),
    ];
    this.view.dispatch({ effects: words.reconfigure(this.#words) });
  }

  /** The text for a run. */
  take(): string {
    const { state } = this.view;
    this.#ran = { text: state.doc, since: state.changes().desc };
    return state.doc.toString();
  }

  warn(language: Language): void {
    const say = sayIn({ language });
    const all = warningsOf(this.view.state).map(({ at, kind, name }) => ({
      at,
      text: say(`editor.warning.${kind}`, { name }),
    }));
    this.view.dispatch({ effects: setWarnings.of(all) });
  }

  /** Marks a line of the text that was last run, where it is now. */
  mark(line: number | undefined, text = ''): void {
    const at = this.#positionOf(line);
    const effects =
      at === undefined
        ? setFaults.of([])
        : [setFaults.of([{ at, text }]), EditorView.scrollIntoView(at, { y: 'center' })];
    this.view.dispatch({ effects });
  }

  /** Marks lines of the text that was last run, each with its values. The first is the method that the step began in. */
  showRan(lines: readonly (readonly [line: number, values: string])[], suspect?: number): void {
    const marks = lines.flatMap(([line, values]) => {
      const at = this.#positionOf(line);
      return at === undefined ? [] : [{ at, values, isSuspect: line === suspect }];
    });
    this.view.dispatch({ effects: setRanLines.of(marks) });
  }

  /** Scrolls to a main line; else to one of the methods that has run, to the first line that has, or to a method. */
  reveal(names: readonly string[], ran: readonly (readonly [number, string])[] = [], main?: number): void {
    const positions = ran.flatMap(([line]) => this.#positionOf(line) ?? []);
    const all = methodsOf(this.view.state);
    const methods = names.flatMap((name) => all.filter((method) => method.name === name));
    const method = methods.find(({ from, to }) => positions.some((at) => from <= at && at < to));
    const center = main === undefined ? undefined : this.#positionOf(main);
    const at = center ?? method?.from ?? positions[0] ?? methods[0]?.from;
    const y = center === undefined ? 'start' : 'center';
    if (at !== undefined) this.view.dispatch({ effects: EditorView.scrollIntoView(at, { y, yMargin: MARGIN }) });
  }

  emptyMethods(): readonly string[] {
    return methodsOf(this.view.state).flatMap(({ name, isEmpty }) => (isEmpty ? [name] : []));
  }

  goToMethod(name: string): void {
    const anchor = methodsOf(this.view.state).find((method) => method.name === name)?.inside;
    if (anchor !== undefined)
      this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    this.view.focus();
  }

  goTo(line: number | undefined): void {
    const anchor = this.#positionOf(line);
    if (anchor !== undefined) this.view.dispatch({ selection: { anchor }, scrollIntoView: true });
    this.view.focus();
  }

  #positionOf(line: number | undefined): number | undefined {
    if (line === undefined || this.#ran === undefined) return undefined;
    const { text, since } = this.#ran;
    return since.mapPos(text.line(Math.max(1, Math.min(line, text.lines))).from, 1);
  }

  #extensions(): Extension {
    const { changed, run, save } = this.#host;
    return [
      [lineNumbers(), highlightActiveLine(), highlightActiveLineGutter(), highlightSpecialChars(), look, faultLine],
      [javascript(), history(), indentOnInput(), bracketMatching(), closeBrackets(), autocompletion({ icons: false })],
      [foldGutter(), ranLines, wrapping, words.of(this.#words)],
      keymap.of([
        { key: 'Mod-Enter', run: () => (run(), true) },
        { key: 'Mod-s', run: () => (save(), true) },
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...searchKeymap,
        ...historyKeymap,
        ...foldKeymap,
        indentWithTab,
      ]),
      // The page opens a file that is dropped here; it does not belong into the text.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => 0 < (dataTransfer?.files.length ?? 0) }),
      EditorView.updateListener.of(({ docChanged, changes, state }) => {
        if (!docChanged) return;
        this.#ran &&= { ...this.#ran, since: this.#ran.since.composeDesc(changes.desc) };
        if (!this.#isReplacing) changed(state.doc.toString());
      }),
    ];
  }
}
