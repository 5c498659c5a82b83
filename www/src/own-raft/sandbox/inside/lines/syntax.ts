/** Questions to a syntax tree. */
import type { AnyNode, Function as FunctionNode } from 'acorn';

/** The last three are those of the starter's `Log`. */
const MUTATORS = new Set(
  'push pop shift unshift splice fill sort reverse set add delete clear append removeAfter compact'.split(' '),
);

export const lineOf = (node: AnyNode): number => node.loc?.start.line ?? 0;

export const isFunction = (node: AnyNode | null | undefined): node is AnyNode & FunctionNode =>
  node?.type.includes('Function') === true;

/** In the order of the source. */
export function childrenOf(node: AnyNode): AnyNode[] {
  const values: unknown[] = Object.values(node).flat();
  return values.filter((value): value is AnyNode => 'type' in Object(value)).sort((a, b) => a.start - b.start);
}

export const allOf = (node: AnyNode): AnyNode[] => [node, ...childrenOf(node).flatMap(allOf)];

/** The `x` of `a.x`, of `{ x: 1 }` or of a member of a class. Empty for all else. */
export function keyOf(node: AnyNode): string {
  if (!('computed' in node) || node.computed) return '';
  const key = node.type === 'MemberExpression' ? node.property : node.key;
  return 'name' in key ? key.name : '';
}

/** The variables and fields that a pattern assigns. */
export function leavesOf(pattern: AnyNode): AnyNode[] {
  if (pattern.type === 'AssignmentPattern') return leavesOf(pattern.left);
  if (pattern.type === 'Property') return leavesOf(pattern.value);
  return /Pattern|Rest/.test(pattern.type) ? childrenOf(pattern).flatMap(leavesOf) : [pattern];
}

/** What an expression changes itself. */
export function targetsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'AssignmentExpression') return leavesOf(node.left);
  if (node.type === 'UpdateExpression' || (node.type === 'UnaryExpression' && node.operator === 'delete'))
    return [node.argument];
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return [];
  if (keyOf(node.callee) !== 'assign') return MUTATORS.has(keyOf(node.callee)) ? [node.callee.object] : [];
  const [object, literal] = node.arguments;
  if (object?.type !== 'ThisExpression' || literal?.type !== 'ObjectExpression') return node.arguments.slice(0, 1);
  // `Object.assign(this, { x })` changes `this.x`.
  const fields = literal.properties.filter((field) => field.type === 'Property');
  return fields.map((field) => ({ ...field, type: 'MemberExpression', object, property: field.key, optional: false }));
}
