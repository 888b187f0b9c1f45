import type { Edits } from "./edits.ts";
import { METER } from "./realm.ts";
import { type AstNode, hasOptionalChaining, isFunction, isLoop } from "./syntax_tree.ts";

/**
 * Adds a call that reports the line of a statement. Only for statements inside functions: code that
 * runs while the file loads belongs to no step.
 */
export function reportLine(node: AstNode, ancestors: readonly AstNode[], edits: Edits): void {
  if (!ancestors.some(isFunction)) return;
  const wrapping = wrapStatement(node, ancestors.at(-1)!, `${METER}.recordLine(${lineOf(node)})`);
  if (wrapping !== undefined) edits.wrap(node.start, ...wrapping);
}

/**
 * Adds code that keeps the meter's `line` at the first line of the statement that is running, for
 * engines whose errors have no lines. Uses no fuel.
 */
export function trackLine(node: AstNode, ancestors: readonly AstNode[], edits: Edits): void {
  const parent = ancestors.at(-1);
  if (parent === undefined) return;
  const wrapping = wrapStatement(node, parent, setLine(node));
  if (wrapping !== undefined) edits.wrap(node.start, ...wrapping);
  else if (runsApart(node, parent)) edits.wrap(node.start, node.end, `(${setLine(node)},`, ")");
  // Functions and loops begin by using fuel, which may run out.
  const body = node.body as AstNode;
  if ((isFunction(node) || isLoop(node)) && body.type === "BlockStatement") {
    edits.wrap(body.start + 1, body.start + 1, `${setLine(body)};`, "");
  }
  if (isWrappableCall(node, ancestors)) {
    const owner = ancestors.findLast(({ type }) => LINE_OWNER.test(type))!;
    const line = lineOf(isFunction(owner) ? owner.body as AstNode : owner);
    edits.wrap(node.start, node.end, ` ${METER}.returnToLine(${line},`, ")");
  }
}

/** Types of the nodes whose line a call inside of them returns to. */
const LINE_OWNER = /Statement$|Declaration$|^PropertyDefinition$|^ArrowFunctionExpression$/;

function lineOf(node: AstNode): number {
  return (node as unknown as { loc: { start: { line: number } } }).loc.start.line;
}

function setLine(node: AstNode): string {
  return `${METER}.line=${lineOf(node)}`;
}

/**
 * Returns how to run `code` before a statement or the body of an arrow function; undefined for
 * other nodes.
 */
function wrapStatement(
  node: AstNode,
  parent: AstNode,
  code: string,
): [end: number, before: string, after: string] | undefined {
  if (parent.type === "ArrowFunctionExpression" && parent.body === node) {
    return node.type === "BlockStatement" ? undefined : [node.end, `(${code},`, ")"];
  }
  // The statement is part of a list: in a block, a switch case or a static block.
  if (isOneOf(parent.body, node) || isOneOf(parent.consequent, node)) {
    return [node.start, `${code};`, ""];
  }
  return isUnbracedBody(node, parent) ? [node.end, `{${code};`, "}"] : undefined;
}

function isOneOf(list: unknown, node: AstNode): boolean {
  return Array.isArray(list) && list.includes(node) && /Statement$|Declaration$/.test(node.type);
}

/** Returns whether the node is the body of an `if` or a loop without braces. */
function isUnbracedBody(node: AstNode, parent: AstNode): boolean {
  if (!/Statement$/.test(node.type) || node.type === "BlockStatement") return false;
  return parent.type === "IfStatement" || isLoop(parent);
}

/** Returns whether an expression runs after other lines: in a loop's head, or in a field. */
function runsApart(node: AstNode, parent: AstNode): boolean {
  if (isLoop(parent)) return parent.test === node || parent.update === node;
  // A function or class would no longer get the name of its field.
  return parent.type === "PropertyDefinition" && parent.value === node && !isFunction(node) &&
    node.type !== "ClassExpression";
}

/** Returns whether the node is a call that means the same as the argument of another call. */
function isWrappableCall(node: AstNode, ancestors: readonly AstNode[]): boolean {
  if (node.type === "CallExpression") {
    return !hasOptionalChaining(node) || ancestors.at(-1)?.type === "ChainExpression";
  }
  // In `new new A().B()`, the outer `new` would apply to the added call.
  return node.type === "NewExpression" &&
    !ancestors.some(({ type, callee }) =>
      type === "NewExpression" && (callee as AstNode).start === node.start
    );
}
