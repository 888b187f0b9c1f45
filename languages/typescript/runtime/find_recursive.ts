import { KNOWN_GLOBALS } from "./known_globals.ts";
import { type AstNode, isAstNode, isFunction, nameOf, walkSyntax } from "./syntax_tree.ts";

/** A function, the names by which it can be called, and the names that it uses. */
interface FunctionFacts {
  readonly node: AstNode;
  readonly names: readonly string[];
  readonly mentionedNames: Set<string>;
  /** Functions that are defined directly inside this one. */
  readonly inner: AstNode[];
  /**
   * True if it may call itself in a way that names do not show: it calls a parameter or a computed
   * member, or the language calls it implicitly, like a getter.
   */
  mayBeRecursive: boolean;
}

/** Methods that the language calls implicitly. */
const IMPLICITLY_CALLED_METHODS = new Set([
  "toString",
  "valueOf",
  "toJSON",
  "then",
  "next",
  "return",
]);
/** Methods that call a function stored in a variable. */
const METHODS_THAT_CALL = new Set(["call", "apply", "bind"]);

/**
 * Finds functions that may call themselves, directly or indirectly. Only these need a depth
 * counter, which costs a try and a finally. A function needs none if nothing that it mentions by
 * name can lead back to it. Functions passed around under other names are missed. They hit the
 * engine's own stack limit, which is reported with the same message.
 */
export function findRecursive(program: AstNode): Set<AstNode> {
  const facts = collectFacts(program);
  const factsByName = new Map<string, FunctionFacts[]>();
  for (const fact of facts.values()) {
    for (const name of fact.names) factsByName.set(name, [...factsByName.get(name) ?? [], fact]);
  }
  for (const fact of facts.values()) markUnknownCalls(fact, factsByName);
  const recursiveFunctions = new Set<AstNode>();
  for (const fact of facts.values()) {
    if (fact.mayBeRecursive || mayCall(fact, fact, facts, factsByName)) {
      recursiveFunctions.add(fact.node);
    }
  }
  return recursiveFunctions;
}

function collectFacts(program: AstNode): Map<AstNode, FunctionFacts> {
  const facts = new Map<AstNode, FunctionFacts>();
  walkSyntax(program, (node, ancestors) => {
    if (isFunction(node)) {
      const names = findCallNames(node, ancestors);
      const fact: FunctionFacts = {
        node,
        names: names.known,
        mentionedNames: new Set(),
        inner: [],
        mayBeRecursive: names.isImplicit,
      };
      const outer = ancestors.findLast(isFunction);
      if (outer !== undefined) facts.get(outer)?.inner.push(node);
      facts.set(node, fact);
      return;
    }
    const enclosingFunction = ancestors.findLast(isFunction);
    const fact = enclosingFunction === undefined ? undefined : facts.get(enclosingFunction);
    if (fact === undefined) return;
    const name = nameOf(node);
    if (name !== undefined) fact.mentionedNames.add(name);
    if (node.type === "CallExpression" && isComputedCall(node)) fact.mayBeRecursive = true;
    if (name !== undefined && METHODS_THAT_CALL.has(name)) fact.mayBeRecursive = true;
  });
  return facts;
}

function isComputedCall(call: AstNode): boolean {
  const callee = call.callee as AstNode;
  if (callee.type === "MemberExpression") return callee.computed === true;
  return callee.type !== "Identifier" && callee.type !== "Super" && !isFunction(callee);
}

/**
 * Marks a function if it calls a name that is neither a known function nor a global, such as a
 * parameter. That may be any function.
 */
function markUnknownCalls(fact: FunctionFacts, byName: ReadonlyMap<string, unknown>): void {
  walkSyntax(fact.node, (node, ancestors) => {
    if (node.type !== "CallExpression") return;
    if (ancestors.length > 0 && ancestors.findLast(isFunction) !== fact.node) return;
    const callee = node.callee as AstNode;
    if (callee.type !== "Identifier") return;
    const name = callee.name as string;
    if (!byName.has(name) && !KNOWN_GLOBALS.has(name)) fact.mayBeRecursive = true;
  });
}

function findCallNames(
  node: AstNode,
  ancestors: readonly AstNode[],
): { known: string[]; isImplicit: boolean } {
  const parent = ancestors.at(-1);
  const callNames: string[] = [];
  const ownName = nameOf(node.id);
  if (ownName !== undefined) callNames.push(ownName);
  if (!isAstNode(parent)) return { known: callNames, isImplicit: false };
  let isImplicit = false;
  if (
    parent.type === "MethodDefinition" || parent.type === "Property" ||
    parent.type === "PropertyDefinition"
  ) {
    const key = nameOf(parent.key);
    if (key !== undefined && parent.computed !== true) callNames.push(key);
    isImplicit = parent.kind === "get" || parent.kind === "set" || parent.computed === true ||
      (key !== undefined && IMPLICITLY_CALLED_METHODS.has(key));
    // Constructors are called by the name of their class.
    if (parent.kind === "constructor") callNames.push(...constructorNames(ancestors));
  } else if (parent.type === "VariableDeclarator") {
    callNames.push(...[nameOf(parent.id)].filter(isDefined));
  } else if (parent.type === "AssignmentExpression") {
    const left = parent.left as AstNode;
    const target = left.type === "MemberExpression" ? nameOf(left.property) : nameOf(left);
    if (target !== undefined) callNames.push(target);
  }
  return { known: callNames, isImplicit };
}

function constructorNames(ancestors: readonly AstNode[]): string[] {
  const enclosingClass = ancestors.findLast((node) =>
    node.type === "ClassDeclaration" || node.type === "ClassExpression"
  );
  return ["super", nameOf(enclosingClass?.id)].filter(isDefined);
}

function isDefined(value: string | undefined): value is string {
  return value !== undefined;
}

/** Returns whether `target` may be called while `start` runs. */
function mayCall(
  start: FunctionFacts,
  target: FunctionFacts,
  facts: ReadonlyMap<AstNode, FunctionFacts>,
  byName: ReadonlyMap<string, FunctionFacts[]>,
): boolean {
  const reached = new Set<FunctionFacts>();
  const pending = [start];
  for (let fact = pending.pop(); fact !== undefined; fact = pending.pop()) {
    const callees = [...fact.mentionedNames].flatMap((name) => byName.get(name) ?? []);
    callees.push(...fact.inner.map((node) => facts.get(node)!));
    for (const each of callees) {
      if (each === target) return true;
      if (reached.has(each)) continue;
      reached.add(each);
      pending.push(each);
    }
  }
  return false;
}
