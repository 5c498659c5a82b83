/** What the names of a script mean at one place, spelled as in the `flow` of a trace. */
import type { AnyNode, Function as FunctionNode, Identifier } from 'acorn';

import { allOf, childrenOf, isFunction, keyOf, leavesOf } from './syntax.ts';

interface Meaning {
  readonly names: readonly string[];
  readonly function?: FunctionNode;
}

export interface Scope {
  /** The class of `this`. */
  readonly owner: string;
  /** Variables by their names; methods as `Class.name`, and as `.name` for calls on other objects. */
  readonly known: ReadonlyMap<string, Meaning>;
  readonly outer?: Scope;
}

const localOf = ({ name, start }: Identifier): string => `${name}#${start}`;
const variablesOf = (pattern: AnyNode): Identifier[] => leavesOf(pattern).filter((leaf) => leaf.type === 'Identifier');
export const localsOf = (pattern: AnyNode): string[] => variablesOf(pattern).map(localOf);

const classOf = (node: AnyNode): string | undefined =>
  node.type === 'ClassDeclaration' || node.type === 'ClassExpression' ? (node.id?.name ?? 'Raft') : undefined;

/** The methods of all classes. */
export function outermost(program: AnyNode): Scope {
  const known = new Map<string, Meaning>();
  for (const node of allOf(program).filter(classOf)) {
    for (const member of childrenOf(node).flatMap(childrenOf)) {
      const [value, name] = [childrenOf(member).find(isFunction), `${classOf(node)}.${keyOf(member)}`];
      if (value !== undefined)
        for (const key of [name, `.${keyOf(member)}`]) known.set(key, { names: [`${name}()`], function: value });
    }
  }
  return { owner: 'Raft', known };
}

/** Adds what a node declares. A `var` counts as a `let`. */
export function within(node: AnyNode, outer: Scope): Scope {
  const known = new Map<string, Meaning>();
  const declare = (pattern: AnyNode, value?: AnyNode | null): void => {
    for (const variable of variablesOf(pattern)) {
      const around = allOf(pattern).filter((part) => part.type === 'Property' && leavesOf(part).includes(variable));
      const names = [localOf(variable), ...around.flatMap((part) => fieldOf(value, keyOf(part), outer))];
      known.set(variable.name, isFunction(value) ? { names: [`${localOf(variable)}()`], function: value } : { names });
    }
  };
  if (isFunction(node)) for (const parameter of node.params) declare(parameter);
  for (const child of childrenOf(node).flatMap((each) =>
    /^(Export|SwitchCase)/.test(each.type) ? childrenOf(each) : each,
  )) {
    if (child.type === 'VariableDeclaration') for (const { id, init } of child.declarations) declare(id, init);
    if (child.type === 'FunctionDeclaration' && child.id) declare(child.id, child);
  }
  return { owner: classOf(node) ?? outer.owner, known, outer };
}

const find = (key: string, scope: Scope | undefined): Meaning | undefined =>
  scope && (scope.known.get(key) ?? find(key, scope.outer));

/** JavaScript has no types, so the owner of a field is guessed from the form of its object. */
export function fieldOf(object: AnyNode | null | undefined, key: string, scope: Scope): readonly string[] {
  if (key === '' || key === 'length') return [];
  if (object?.type === 'ThisExpression')
    return find(`${scope.owner}.${key}`, scope)?.names ?? [`${scope.owner}.${key}`];
  const isItem = object?.type === 'CallExpression' || (object?.type === 'MemberExpression' && object.computed);
  return [`${isItem ? 'Entry' : 'Message'}.${key}`];
}

/** The root and the fields of a chain such as `a.b[i].c`. */
export function namesOf(node: AnyNode, scope: Scope): readonly string[] {
  if (node.type === 'Identifier') return find(node.name, scope)?.names ?? [];
  return node.type === 'MemberExpression'
    ? [...namesOf(node.object, scope), ...fieldOf(node.object, keyOf(node), scope)]
    : [];
}

export function calleeOf(node: AnyNode, scope: Scope): Meaning {
  if (node.type === 'Identifier') return find(node.name, scope) ?? { names: [`${node.name}()`] };
  const key = keyOf(node);
  const own =
    node.type === 'MemberExpression' && node.object.type === 'ThisExpression'
      ? find(`${scope.owner}.${key}`, scope)
      : undefined;
  return own ?? find(`.${key}`, scope) ?? { names: key === '' ? [] : [`${key}()`] };
}

/** Undefined for a closure without a name. */
export const nameOf = (node: FunctionNode, scope: Scope | undefined): string | undefined =>
  scope &&
  ([...scope.known.values()].find((meaning) => meaning.function === node)?.names[0] ?? nameOf(node, scope.outer));
