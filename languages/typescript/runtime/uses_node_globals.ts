import { type AstNode, nameOf, walkSyntax } from "./syntax_tree.ts";

/** For the two objects that lead to a node's globals: the members that do. */
const LEADING_MEMBERS: ReadonlyMap<unknown, readonly string[]> = new Map([
  ["Math", ["random"]],
  ["globalThis", ["Math", "Date", "performance", "globalThis"]],
]);

/**
 * Returns whether a program may need `createNodeGlobals`. If this overlooks a use, the program
 * throws: the shared globals have no clock and no random numbers.
 */
export function usesNodeGlobals(program: AstNode): boolean {
  let isUsed = false;
  walkSyntax(program, (node, ancestors) => {
    isUsed ||= node.type === "Identifier" && isUse(node, ancestors.at(-1)!);
  });
  return isUsed;
}

function isUse(node: AstNode, parent: AstNode): boolean {
  const isMemberName = parent.computed === false && parent.value !== node &&
    (parent.property === node || parent.key === node);
  if (isMemberName) return false;
  if (node.name === "Date" || node.name === "performance") return true;
  const leading = LEADING_MEMBERS.get(node.name);
  if (leading === undefined) return false;
  return listReadMembers(parent).some((name) => name === undefined || leading.includes(name));
}

/** Returns the members that are read in `object.a` or `{ a, b } = object`. Undefined may be any. */
function listReadMembers(parent: AstNode): (string | undefined)[] {
  const readName = ({ computed, key, property }: AstNode) =>
    computed === true ? undefined : nameOf(key ?? property);
  if (parent.type === "MemberExpression") return [readName(parent)];
  const target = parent.type === "VariableDeclarator" ? parent.id as AstNode : undefined;
  return target?.type === "ObjectPattern"
    ? (target.properties as AstNode[]).map(readName)
    : [undefined];
}
