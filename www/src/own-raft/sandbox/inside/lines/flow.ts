/** The `functions` and the `flow` of a script's `source` line: what each statement sets and uses (trace-format.md). */
import type { AnyNode, CallExpression, Function as FunctionNode, SwitchStatement } from 'acorn';

import { calleeOf, fieldOf, localsOf, nameOf, namesOf, outermost, within, type Scope } from './scope.ts';
import { childrenOf, isFunction, keyOf, leavesOf, lineOf, targetsOf } from './syntax.ts';

interface Item {
  /** Counted from 1. */
  readonly position: number;
  readonly line: number;
  readonly kind: 'func' | 'if' | 'else' | 'loop' | 'exit' | 'do' | 'part';
  readonly parent: Item | undefined;
  readonly sets: string[];
  readonly uses: string[];
}

const spaced = (names: readonly string[]): string => [...new Set(names)].join(' ');
const resultOf = (item: Item | undefined): string[] =>
  item === undefined ? [] : item.kind === 'func' ? item.sets : resultOf(item.parent);

export class Outline {
  readonly functions: [name: string, first: number, last: number][] = [];
  readonly #items: Item[] = [];

  constructor(program: AnyNode) {
    this.#statement(program, undefined, outermost(program));
  }

  get flow(): (string | number)[][] {
    return this.#items.map(({ line, kind, parent, sets, uses }) => [
      line,
      kind,
      parent?.position ?? 0,
      spaced(sets),
      spaced(uses),
    ]);
  }

  #add(kind: Item['kind'], node: AnyNode, parent: Item | undefined, sets: readonly string[] = []): Item {
    const item = { position: this.#items.length + 1, line: lineOf(node), kind, parent, sets: [...sets], uses: [] };
    this.#items.push(item);
    return item;
  }

  #function(node: AnyNode & FunctionNode, parent: Item | undefined, outer: Scope): void {
    const [own, scope] = [nameOf(node, outer), within(node, outer)];
    const name = own ?? `func#${node.start}()`;
    if (own === undefined) parent?.uses.push(name);
    if (own !== undefined && parent === undefined)
      this.functions.push([own.replace(/[#(].*/, ''), lineOf(node), node.loc?.end.line ?? 0]);
    const item = this.#add('func', node, parent, [name]);
    if (node.expression) this.#read(node.body, this.#add('exit', node.body, item, [name]), scope);
    else this.#statement(node.body, item, scope);
  }

  /** Outside of functions it only looks for functions. */
  #statement(node: AnyNode, parent: Item | undefined, outer: Scope): void {
    if (isFunction(node)) return this.#function(node, parent, outer);
    const scope = within(node, outer);
    if (parent === undefined || /^(Block|Try|Catch|Labeled|Identifier|Empty)/.test(node.type)) {
      for (const child of childrenOf(node)) this.#statement(child, parent, scope);
    } else if (node.type === 'IfStatement') {
      const item = this.#read(node.test, this.#add('if', node, parent), scope);
      this.#statement(node.consequent, item, scope);
      if (node.alternate) this.#statement(node.alternate, this.#add('else', node.alternate, item), scope);
    } else if (node.type === 'SwitchStatement') {
      this.#cases(node, parent, scope);
    } else if (/^For|While/.test(node.type) && 'body' in node) {
      const item = this.#add('loop', node, parent);
      for (const child of childrenOf(node)) {
        if (child === node.body) this.#statement(child, item, scope);
        else this.#read(child, item, scope);
      }
    } else {
      const sets = node.type === 'ReturnStatement' && node.argument ? resultOf(parent) : [];
      this.#read(
        node,
        this.#add(/^(Return|Break|Continue|Throw)/.test(node.type) ? 'exit' : 'do', node, parent, sets),
        scope,
      );
    }
  }

  #cases(node: SwitchStatement, parent: Item, scope: Scope): void {
    const { uses } = this.#read(node.discriminant, this.#add('do', node, parent), scope);
    let item: Item | undefined;
    for (const each of node.cases) {
      item = this.#add('if', each, item === undefined ? parent : this.#add('else', each, item));
      if (each.test) this.#read(each.test, item, scope).uses.push(...uses, '==');
      // The `break` that ends a case keeps nothing from running.
      for (const child of each.consequent)
        if (child.type !== 'BreakStatement' || child.label) this.#statement(child, item, scope);
    }
  }

  /** Adds an expression to an item, and returns that item. */
  #read(node: AnyNode, item: Item, outer: Scope): Item {
    const scope = within(node, outer);
    item.sets.push(...targetsOf(node).flatMap((target) => namesOf(target, scope)));
    item.uses.push(...namesOf(node, scope));
    if (node.type === 'BinaryExpression' && /^[=!]=|^[<>]=?$/.test(node.operator))
      item.uses.push(/[<>]/.test(node.operator) ? '<' : '==');
    if (node.type === 'VariableDeclarator') item.sets.push(...localsOf(node.id));

    if (isFunction(node)) this.#function(node, item, outer);
    else if (node.type === 'CallExpression') this.#call(node, item, scope);
    else if (node.type === 'Property') this.#part(node.value, fieldOf(undefined, keyOf(node), scope), item, scope);
    else for (const operand of operandsOf(node)) this.#read(operand, item, scope);
    return item;
  }

  #call(node: CallExpression, item: Item, scope: Scope): void {
    const callee = calleeOf(node.callee, scope);
    item.uses.push(...callee.names);
    for (const operand of node.callee.type === 'MemberExpression' ? operandsOf(node.callee) : [node.callee])
      this.#read(operand, item, scope);
    for (const [i, argument] of node.arguments.entries()) {
      const parameter = callee.function?.params[i];
      if (parameter === undefined) this.#read(argument, item, scope);
      else this.#part(argument, localsOf(parameter), item, scope);
    }
  }

  #part(node: AnyNode, sets: readonly string[], parent: Item, scope: Scope): void {
    parent.uses.push(...this.#read(node, this.#add('part', node, parent, sets), scope).uses);
  }
}

/** The children whose values are read. Of the target of an assignment, that is only an index. */
function operandsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'MemberExpression' && !node.computed) return [node.object];
  if (node.type === 'VariableDeclarator') return node.init ? [node.init] : [];
  if (node.type !== 'AssignmentExpression' || node.operator !== '=') return childrenOf(node);
  return [
    ...leavesOf(node.left).flatMap((leaf) =>
      leaf.type === 'MemberExpression' && leaf.computed ? [leaf.property] : [],
    ),
    node.right,
  ];
}
