import type { Guest } from "@/engine/world/guest.ts";
import { declaredNames } from "./bound_names.ts";
import { KNOWN_GLOBALS } from "./known_globals.ts";
import { type AstNode, isFunction, isLoop, nameOf, walkSyntax } from "./syntax_tree.ts";

/**
 * Decides how a search can get at the state of a program's nodes: see `Guest.stateAccess`. Closures
 * do not count here, since the search notices when a node keeps one.
 */
export function findStateAccess(program: AstNode, isStateless: boolean): Guest["stateAccess"] {
  let isCopyable = isStateless;
  let isReadable = true;
  walkSyntax(program, (node, ancestors) => {
    if (escapesCopy(node, ancestors.at(-1))) isCopyable = false;
    if (escapesReading(node, ancestors)) isReadable = false;
  });
  if (!isReadable) return "none";
  return isCopyable ? "copy" : "read";
}

/** Lists the names of the variables, functions and classes that the whole file can see. */
export function listTopLevelNames(program: AstNode): string[] {
  const names: string[] = [];
  walkSyntax(program, (node, ancestors) => {
    if (!/^(?:Variable|Function|Class)Declaration$/.test(node.type)) return;
    const isHoisted = node.kind === "var" &&
      !ancestors.some((each) => isFunction(each) || each.type === "StaticBlock");
    if (isHoisted || isOutermost(ancestors)) names.push(...declaredNames(node));
  });
  return names;
}

/** Returns true if code below these nodes sees no variables but those at the top level. */
export function isOutermost(ancestors: readonly AstNode[]): boolean {
  return !ancestors.some((node) =>
    isFunction(node) || isLoop(node) ||
    /^(?:BlockStatement|SwitchStatement|StaticBlock|PropertyDefinition)$/.test(node.type)
  );
}

/** Returns true for private members, and for code that hides a field or picks a prototype. */
function escapesCopy(node: AstNode, parent: AstNode | undefined): boolean {
  if (node.type === "PrivateIdentifier") return true;
  if (nameOf(node.object) !== "Object") return false;
  const [first] = parent?.arguments as AstNode[] | undefined ?? [];
  return /^(?:create|defineProperty|defineProperties)$/.test(nameOf(node.property) ?? "") &&
    first?.raw !== "null";
}

/** Returns true where a class, which a search knows only by its name, may keep state. */
function escapesReading(node: AstNode, ancestors: readonly AstNode[]): boolean {
  switch (node.type) {
    case "ClassDeclaration":
      return !isOutermost(ancestors);
    case "ClassExpression":
      return !isOutermost(ancestors) || ancestors.at(-1)!.type !== "VariableDeclarator";
    case "PropertyDefinition":
      return node.static === true && (node.key as AstNode).type === "PrivateIdentifier";
    case "MemberExpression":
      // The prototypes of built-in classes are frozen.
      if (nameOf(node.property) === "prototype") {
        return !KNOWN_GLOBALS.has(nameOf(node.object) ?? "");
      }
      return /^(?:__proto__|getPrototypeOf)$/.test(nameOf(node.property) ?? "");
    default:
      return false;
  }
}
