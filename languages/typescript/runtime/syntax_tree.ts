import type { Node as AcornNode } from "acorn";

/** A node of an ESTree syntax tree with positions, loosely typed. */
export type AstNode = AcornNode & { [field: string]: unknown };

/** Calls `visit` for a node and all its descendants, parents first, with the list of ancestors. */
export function walkSyntax(
  node: AstNode,
  visit: (node: AstNode, ancestors: readonly AstNode[]) => void,
): void {
  const ancestors: AstNode[] = [];
  const visitTree = (current: AstNode): void => {
    visit(current, ancestors);
    ancestors.push(current);
    for (const child of childrenOf(current)) visitTree(child);
    ancestors.pop();
  };
  visitTree(node);
}

/** Lists a node and all its descendants, parents first. */
export function listSyntax(root: AstNode): AstNode[] {
  const nodes: AstNode[] = [];
  walkSyntax(root, (node) => nodes.push(node));
  return nodes;
}

/** Results of `childrenOf`, since a program is walked about ten times and its tree never changes. */
const childrenCache = new WeakMap<AstNode, readonly AstNode[]>();

/** Returns a node's direct children, in source order. */
export function childrenOf(node: AstNode): readonly AstNode[] {
  const cachedChildren = childrenCache.get(node);
  if (cachedChildren !== undefined) return cachedChildren;
  const children: AstNode[] = [];
  for (const value of Object.values(node)) {
    if (Array.isArray(value)) children.push(...value.filter(isAstNode));
    else if (isAstNode(value)) children.push(value);
  }
  childrenCache.set(node, children);
  return children;
}

export function isAstNode(value: unknown): value is AstNode {
  return typeof value === "object" && value !== null &&
    typeof (value as { type?: unknown }).type === "string";
}

export function isFunction(node: AstNode): boolean {
  return node.type === "FunctionDeclaration" || node.type === "FunctionExpression" ||
    node.type === "ArrowFunctionExpression";
}

/** Returns the name of an identifier, a private name or a string key; undefined for other nodes. */
export function nameOf(node: unknown): string | undefined {
  if (!isAstNode(node)) return undefined;
  if (node.type === "Identifier" || node.type === "PrivateIdentifier") return node.name as string;
  return node.type === "Literal" && typeof node.value === "string" ? node.value : undefined;
}

export function isLoop(node: AstNode): boolean {
  return node.type === "ForStatement" || node.type === "ForInStatement" ||
    node.type === "ForOfStatement" || node.type === "WhileStatement" ||
    node.type === "DoWhileStatement";
}

/**
 * Returns whether optional chaining may skip a call: in `a?.b.map(f)`, wrapping `a?.b` would change
 * that.
 */
export function hasOptionalChaining(node: AstNode): boolean {
  if (node.optional === true) return true;
  if (node.type === "MemberExpression") return hasOptionalChaining(node.object as AstNode);
  return node.type === "CallExpression" && hasOptionalChaining(node.callee as AstNode);
}

/**
 * Returns whether an identifier reads a variable, instead of naming a field, a label or an
 * assignment's target.
 */
export function isRead(node: AstNode, ancestors: readonly AstNode[]): boolean {
  const parent = ancestors.at(-1);
  switch (parent?.type) {
    case "MemberExpression":
      return parent.object === node || parent.computed === true;
    case "MethodDefinition":
    case "PropertyDefinition":
      return parent.value === node || parent.computed === true;
    case "Property":
      // In `{ name }`, the name is both key and value, so it cannot be replaced.
      return parent.shorthand !== true && (parent.value === node || parent.computed === true) &&
        ancestors.at(-2)?.type === "ObjectExpression";
    case "AssignmentExpression":
    case "AssignmentPattern":
      return parent.right === node;
    case "ForInStatement":
    case "ForOfStatement":
      return parent.right === node;
    case "UnaryExpression":
      return parent.operator !== "typeof";
    case "UpdateExpression":
    case "LabeledStatement":
    case "BreakStatement":
    case "ContinueStatement":
    case "ArrayPattern":
    case "RestElement":
    case "ExportSpecifier":
    case "MetaProperty":
      return false;
    default:
      return true;
  }
}
