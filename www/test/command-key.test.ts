// @vitest-environment jsdom
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import ts from 'typescript';
import { afterEach, expect, test, vi } from 'vitest';

import { filesBelow } from '../scripts/plugins/offline.mjs';
import { ACTIONS } from '../src/player/actions.ts';
import { onPageKey } from '../src/screen/keyboard.ts';
import { isCommand } from '../src/ui/command-key.ts';

afterEach(() => vi.restoreAllMocks());

const ALT = { altKey: true };
const CTRL_ALT = { ctrlKey: true, altKey: true };
const ALT_GR = { ...CTRL_ALT, modifierAltGraph: true };

/** What is pressed, the system, the event, and the action of the page; undefined if the page leaves the key alone. */
const PRESSES: readonly (readonly [string, string, KeyboardEventInit, string | undefined])[] = [
  ['US: [', 'Win32', { key: '[', keyCode: 219 }, 'earlier'],
  ['US: Ctrl+K', 'Win32', { key: 'k', keyCode: 75, ctrlKey: true }, 'palette'],
  ['US: Command+Z', 'MacIntel', { key: 'z', keyCode: 90, metaKey: true }, 'undo'],
  ['German: AltGr+8', 'Win32', { key: '[', keyCode: 56, ...ALT_GR }, 'earlier'],
  ['German: Ctrl+Alt+9', 'Win32', { key: ']', keyCode: 57, ...CTRL_ALT }, 'later'],
  ['German: AltGr+8', 'Linux x86_64', { key: '[', keyCode: 56, modifierAltGraph: true }, 'earlier'],
  ['German: Option+5', 'MacIntel', { key: '[', keyCode: 53, ...ALT }, 'earlier'],
  ['French: Option+Shift+(', 'MacIntel', { key: '[', keyCode: 53, shiftKey: true, ...ALT }, 'earlier'],
  ['Italian: AltGr+è', 'Win32', { key: '[', keyCode: 186, ...ALT_GR }, 'earlier'],
  ['Brazilian: AltGr+W', 'Win32', { key: '?', keyCode: 87, ...ALT_GR }, 'help'],
  ['Swedish: Option+9', 'iPad', { key: ']', keyCode: 57, ...ALT }, 'later'],
  ['Polish: AltGr+Z', 'Win32', { key: 'ż', keyCode: 90, ...ALT_GR }, undefined],
  ['Polish: AltGr+K, which types nothing', 'Win32', { key: 'k', keyCode: 75, ...ALT_GR }, undefined],
  ['US: Ctrl+Alt+[', 'Win32', { key: '[', keyCode: 219, ...CTRL_ALT }, undefined],
  ['US: Ctrl+Alt+Z', 'Win32', { key: 'z', keyCode: 90, ...CTRL_ALT }, undefined],
  ['German: Ctrl+Alt+Shift+7', 'Win32', { key: '/', keyCode: 55, shiftKey: true, ...CTRL_ALT }, undefined],
  ['US: Alt+E, the menu', 'Win32', { key: 'e', keyCode: 69, ...ALT }, undefined],
  ['US: Alt+.', 'Linux x86_64', { key: '.', keyCode: 190, ...ALT }, undefined],
  ['Alt+Left, back', 'Win32', { key: 'ArrowLeft', keyCode: 37, ...ALT }, undefined],
  ['Option+Left in Firefox', 'MacIntel', { key: 'ArrowLeft', keyCode: 37, modifierAltGraph: true, ...ALT }, undefined],
  ['German: Command+Option+5, back', 'MacIntel', { key: '[', keyCode: 53, metaKey: true, ...ALT }, undefined],
  ['VoiceOver: Control+Option+/', 'MacIntel', { key: '/', keyCode: 191, ...CTRL_ALT }, undefined],
  ['Pinyin: Escape drops the word', 'Win32', { key: 'Escape', keyCode: 229, isComposing: true }, undefined],
  ['Pinyin in Safari: the late Escape', 'MacIntel', { key: 'Escape', keyCode: 229 }, undefined],
  ['Japanese: Ctrl+K makes katakana', 'MacIntel', { key: 'k', ctrlKey: true, isComposing: true }, undefined],
  ['Japanese: Right chooses a clause', 'MacIntel', { key: 'ArrowRight', keyCode: 229, isComposing: true }, undefined],
];

test.each(PRESSES)('%s, on %s', (_, platform, init, expected) => {
  vi.spyOn(navigator, 'platform', 'get').mockReturnValue(platform);
  const page = document.createElement('div');
  let action: string | undefined;
  const runs = Object.fromEntries(Object.keys(ACTIONS).map((id) => [id, () => (action = id)]));
  page.addEventListener('keydown', (event) => onPageKey(event, page, runs));
  const event = new KeyboardEvent('keydown', { ...init, cancelable: true });
  page.dispatchEvent(event);
  expect(action).toBe(expected);
  expect(event.defaultPrevented).toBe(expected !== undefined);
});

test.each([
  ['Enter', { key: 'Enter', keyCode: 13 }, true],
  ['the Enter that confirms a word', { key: 'Enter', keyCode: 229, isComposing: true }, false],
  ['the same in Safari, after the composition', { key: 'Enter', keyCode: 229 }, false],
  ['Down in a list of candidates', { key: 'ArrowDown', keyCode: 229, isComposing: true }, false],
  ['a letter on Android', { key: 'Unidentified', keyCode: 229 }, false],
  ['autofill', {}, false],
  ['Ctrl+Down', { key: 'ArrowDown', keyCode: 40, ctrlKey: true }, false],
])('in a field: %s', (_, init, expected) => {
  expect(isCommand(new KeyboardEvent('keydown', init))).toBe(expected);
});

/** These handlers only pass a key on, or keep it from others. */
const WITHOUT_COMMANDS = ['keepKey', 'redirectStrayKey'];

function nodesIn(node: ts.Node, found: ts.Node[] = []): ts.Node[] {
  found.push(node);
  node.forEachChild((child) => void nodesIn(child, found));
  return found;
}

/** The handler that a node registers: by `addEventListener`, by `onkeydown`, or in a template of Lit. */
function handlersOf(node: ts.Node): ts.Node[] {
  if (ts.isCallExpression(node) && node.expression.getText().endsWith('addEventListener')) {
    return node.arguments[0]?.getText() === "'keydown'" ? node.arguments.slice(1, 2) : [];
  }
  if (ts.isBinaryExpression(node)) return node.left.getText().endsWith('.onkeydown') ? [node.right] : [];
  if (!ts.isTemplateExpression(node)) return [];
  const before = [node.head, ...node.templateSpans.map(({ literal }) => literal)];
  return node.templateSpans.filter((_, i) => /@keydown="?$/.test(before[i]!.text)).map(({ expression }) => expression);
}

/** Whether a function, or the function with this name, gives its event to `isCommand` or to a function that does. */
function asks(node: ts.Node, all: readonly ts.Node[]): boolean {
  if (ts.isAsExpression(node)) return asks(node.expression, all);
  if (ts.isFunctionLike(node)) {
    const event = node.parameters[0]?.name.getText();
    const calls = nodesIn(node).filter((each) => ts.isCallExpression(each));
    return calls.some((call) => call.arguments[0]?.getText() === event && asks(call.expression, all));
  }
  const name = node.getText().replace(/^this\./, '');
  if (name === 'isCommand') return true;
  const named = all.filter((each) => declaredName(each) === name);
  const declared = named.find((each) => each.getSourceFile() === node.getSourceFile()) ?? named[0];
  if (declared === undefined) return false;
  const value =
    ts.isVariableDeclaration(declared) || ts.isPropertyDeclaration(declared) ? declared.initializer : declared;
  return value !== undefined && ts.isFunctionLike(value) && asks(value, all);
}

function declaredName(node: ts.Node): string | undefined {
  const isNamed = ts.isFunctionLike(node) || ts.isVariableDeclaration(node) || ts.isPropertyDeclaration(node);
  return isNamed ? node.name?.getText() : undefined;
}

test('every handler of keydown asks isCommand', () => {
  const folder = join(import.meta.dirname, '..', 'src');
  const all = filesBelow(folder).flatMap((path: string) => {
    const text = readFileSync(join(folder, path), 'utf8');
    return /keydown|KeyboardEvent/.test(text)
      ? nodesIn(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true))
      : [];
  });
  const handlers = all.flatMap(handlersOf).filter((each) => !WITHOUT_COMMANDS.includes(each.getText()));
  expect(handlers.length).toBeGreaterThan(25);
  const declarations = all.filter(declaredName);
  const unguarded = handlers.filter((each) => !asks(each, declarations));
  expect(unguarded.map((each) => `${each.getSourceFile().fileName}: ${each.getText()}`)).toEqual([]);
});
