/** Inserts the calls by which a script tells its lines and writes. It removes nothing, and adds no line. */
import type { AnyNode } from 'acorn';

import { allOf, childrenOf, isFunction, keyOf, leavesOf, lineOf, targetsOf } from './syntax.ts';

/** The global functions `RAN(line)`, and `WROTE(line, variable, value)`, which returns the value. */
export const RAN = 'kvraft$ran';
export const WROTE = 'kvraft$wrote';
/**
 * `SAW(line, variables, last)` is defined only while values are wanted; otherwise its arguments are not even made.
 * With `last`, a function that ends at that line has just been called.
 */
export const SAW = 'kvraft$saw';

/** Each variable is the first of these fields that the node's class writes. */
const FIELDS = {
  term: ['currentTerm', 'term'],
  vote: ['votedFor', 'vote'],
  role: ['role', 'state'],
  commit: ['commitIndex', 'commit'],
  applied: ['lastApplied', 'applied'],
  log: ['log', 'entries'],
  base: ['lastIncludedIndex', 'base', 'snapshot'],
  next: ['nextIndex', 'next'],
  match: ['matchIndex', 'match'],
};
const OF_REPLY = new Set(['response', 'success', 'voteGranted', 'conflictIndex']);

/** The `x` of `this.x`, `this.x[i]` and `this.x.length`. Empty for all else. */
function ownField(target: AnyNode): string {
  if (target.type !== 'MemberExpression') return '';
  if (target.object.type === 'ThisExpression') return keyOf(target);
  return target.computed || keyOf(target) === 'length' ? ownField(target.object) : '';
}

/** The expressions that write each variable. The node's class is the one with `step`, or the starter's `Raft`. */
function writersOf(program: AnyNode): [variable: string, writers: Set<AnyNode>][] {
  const all = allOf(program);
  const isOwn = (member: AnyNode): boolean => ['step', 'onRequestVote'].includes(keyOf(member));
  const own = all.filter((node) => node.type === 'ClassBody' && node.body.some(isOwn)).flatMap(allOf);
  const writing = (field: string): AnyNode[] => own.filter((node) => targetsOf(node).map(ownField).includes(field));
  const replies = all.filter((node) =>
    (node.type === 'ObjectExpression' ? node.properties : targetsOf(node)).some((part) => OF_REPLY.has(keyOf(part))),
  );
  const fields = Object.entries(FIELDS).map(([variable, names]): [string, Set<AnyNode>] => [
    variable,
    new Set(names.map(writing).find((nodes) => 0 < nodes.length)),
  ]);
  return [...fields, ['reply', new Set(replies)]];
}

/** The texts before and after a node that tell its line. Undefined if it is only a part of a statement. */
function markOf(node: AnyNode, parent: AnyNode): [string, string] | undefined {
  const call = `${RAN}(${lineOf(node)})`;
  if (
    (isFunction(parent) && parent.expression && parent.body === node) ||
    (parent.type === 'SwitchCase' && parent.test === node)
  )
    return [`(${call},`, ')'];
  if (/^(Block|Function)/.test(node.type)) return undefined;
  if (/^(Program|BlockStatement|StaticBlock|SwitchCase)$/.test(parent.type)) return [`${call};`, ''];
  // A label must stay directly before its loop.
  return node.type.endsWith('Statement') && parent.type !== 'LabeledStatement' ? [`{${call};`, '}'] : undefined;
}

/**
 * Whether a function returns this expression, and it may end in a call. WebKit drops the caller's frame in such a tail
 * call, and with it the line of an error. `[(call())][0]` has the same value, and is no tail call.
 */
const mayBeTailCall = (node: AnyNode, parent: AnyNode): boolean =>
  (parent.type === 'ReturnStatement' || (isFunction(parent) && parent.body === node)) &&
  /^(Call|Chain|Conditional|Logical|Sequence|TaggedTemplate)Expression$/.test(node.type);

const namesIn = (patterns: readonly AnyNode[]): string[] =>
  patterns.flatMap(leavesOf).flatMap((leaf) => (leaf.type === 'Identifier' ? [leaf.name] : []));

/** The variables that a statement has just set or changed. So it cannot throw to read them. */
function setBy(node: AnyNode | null | undefined): string[] {
  if (node?.type === 'ExpressionStatement') return namesIn(targetsOf(node.expression));
  return node?.type === 'VariableDeclaration'
    ? namesIn(node.declarations.flatMap(({ id, init }) => (init ? [id] : [])))
    : [];
}

/** The variables of a loop, if the node is its body. */
function countersOf(node: AnyNode, loop: AnyNode): string[] {
  if (loop.type === 'ForStatement') return loop.body === node ? setBy(loop.init) : [];
  if ((loop.type !== 'ForOfStatement' && loop.type !== 'ForInStatement') || loop.body !== node) return [];
  return namesIn(loop.left.type === 'VariableDeclaration' ? loop.left.declarations.map(({ id }) => id) : [loop.left]);
}

const saw = (node: AnyNode, names: readonly string[], last = 0): string =>
  names.length === 0 && last === 0 ? '' : `;${SAW}?.(${lineOf(node)},{${names.join()}},${last});`;

/** The lines that a rewritten script can tell, in order. */
export const markedLines = (code: string): number[] =>
  [
    ...new Set(
      code
        .split(`${RAN}(`)
        .slice(1)
        .map((rest) => Number.parseInt(rest)),
    ),
  ].sort((a, b) => a - b);

export function rewrite(text: string, program: AnyNode): string {
  const writers = writersOf(program);
  let [result, copied] = ['', 0];
  const insert = (at: number, addition: string): void => {
    if (addition !== '') [result, copied] = [result + text.slice(copied, at) + addition, at];
  };
  /** They count as loops of the function around them. */
  const callbacks = new Set<AnyNode>();
  const entryOf = (node: AnyNode): string =>
    isFunction(node) ? saw(node, namesIn(node.params), callbacks.has(node) ? 0 : node.loc?.end.line) : '';
  const visit = (node: AnyNode, parent: AnyNode, outerLine: number): void => {
    const mark = markOf(node, parent);
    const line = mark !== undefined || node.type === 'PropertyDefinition' ? lineOf(node) : outerLine;
    // A call around a part of `a?.b().c` would end its short circuit.
    const isInChain =
      node.type === 'CallExpression' &&
      parent.type !== 'ChainExpression' &&
      text.slice(node.start, node.callee.end + 2).includes('?.');
    const calls = writers
      .filter(([, nodes]) => nodes.has(node) && !isInChain)
      .map(([variable]) => ` ${WROTE}(${line},'${variable}',`);
    // They are read outside of the body, which may declare the same names.
    const counters = saw(parent, countersOf(node, parent));
    if (node.type === 'CallExpression') for (const argument of node.arguments) callbacks.add(argument);
    const [open, close] = mayBeTailCall(node, parent) ? ['[(', ')][0]'] : ['', ''];
    insert(node.start, (counters && `{${counters}`) + (mark?.[0] ?? '') + open + calls.join(''));
    // The adapter knows an unwritten method by its empty body, and a loop with such a body must still be seen.
    if (node.type === 'BlockStatement' && (node.body.length > 0 ? isFunction(parent) : /^For|While/.test(parent.type)))
      insert(node.start + 1, `${RAN}(${lineOf(parent)});${entryOf(parent)}`);
    for (const child of childrenOf(node)) visit(child, node, line);
    const after = mark === undefined ? '' : saw(node, setBy(node)) + mark[1];
    insert(node.end, ')'.repeat(calls.length) + close + after + (counters && '}'));
  };
  for (const statement of childrenOf(program)) visit(statement, program, 1);
  return result + text.slice(copied);
}
