import { KNOWN_GLOBALS } from "./known_globals.ts";
import { allDeclaredNames } from "./bound_names.ts";
import { type AstNode, isFunction, nameOf, walkSyntax } from "./syntax_tree.ts";

/**
 * Returns true if a file has no state of its own, so that one evaluation can serve all nodes.
 * Returns false if that is not certain.
 *
 * Such a file contains only functions, classes without static state, and primitive constants at the
 * top level, and calls nothing there. Its functions and classes are frozen, too. If this analysis
 * overlooks something, the program throws, instead of sharing state between nodes.
 */
export function isStateless(program: AstNode): boolean {
  const names: ModuleNames = {
    frozen: new Set(),
    primitives: new Set(["undefined", "NaN", "Infinity"]),
    declared: allDeclaredNames(program),
    methods: methodNames(program),
  };
  for (const statement of program.body as AstNode[]) {
    const declaration = (statement.declaration as AstNode | null | undefined) ?? statement;
    if (!isStatelessStatement(declaration, names)) return false;
  }
  let hasSuspect = false;
  walkSyntax(program, (node, ancestors) => {
    hasSuspect ||= isSuspicious(node, ancestors, names);
  });
  return !hasSuspect;
}

interface ModuleNames {
  /** Top-level functions and classes. */
  readonly frozen: Set<string>;
  /** Top-level constants with a primitive value. */
  readonly primitives: Set<string>;
  /** All names that are declared anywhere in the file. */
  readonly declared: ReadonlySet<string>;
  /** Names of the methods of all classes in the file. */
  readonly methods: ReadonlySet<string>;
}

function methodNames(program: AstNode): Set<string> {
  const names = new Set<string>();
  walkSyntax(program, (node) => {
    const name = node.type === "MethodDefinition" ? nameOf(node.key) : undefined;
    if (name !== undefined) names.add(name);
  });
  return names;
}

// ---- The top level ----------------------------------------------------------------------------

function isStatelessStatement(node: AstNode, names: ModuleNames): boolean {
  switch (node.type) {
    case "EmptyStatement":
    case "ExportNamedDeclaration":
      return true;
    case "FunctionDeclaration":
    case "ClassDeclaration": {
      const name = nameOf(node.id);
      if (name === undefined) return false;
      names.frozen.add(name);
      return node.type === "FunctionDeclaration" || isStatelessClass(node, names);
    }
    case "VariableDeclaration":
      return node.kind === "const" &&
        (node.declarations as AstNode[]).every((each) => isStatelessConstant(each, names));
    default:
      return false;
  }
}

function isStatelessConstant(declarator: AstNode, names: ModuleNames): boolean {
  const name = nameOf(declarator.id);
  const init = declarator.init as AstNode | null;
  if (name === undefined || init === null) return false;
  if (isFunction(init)) {
    names.frozen.add(name);
    return true;
  }
  names.primitives.add(name);
  return isPrimitive(init, names);
}

function isPrimitive(node: AstNode, names: ModuleNames): boolean {
  switch (node.type) {
    case "Literal":
      return node.regex === undefined;
    case "UnaryExpression":
      return isPrimitive(node.argument as AstNode, names);
    case "BinaryExpression":
      return isPrimitive(node.left as AstNode, names) && isPrimitive(node.right as AstNode, names);
    case "TemplateLiteral":
      return (node.expressions as AstNode[]).every((each) => isPrimitive(each, names));
    case "Identifier":
      return names.primitives.has(node.name as string);
    default:
      return false;
  }
}

function isStatelessClass(node: AstNode, names: ModuleNames): boolean {
  const parent = node.superClass as AstNode | null;
  const parentName = nameOf(parent);
  const isPlainParent = parent === null ||
    (parentName !== undefined && (names.frozen.has(parentName) || isGlobal(parentName, names)));
  return isPlainParent &&
    ((node.body as AstNode).body as AstNode[]).every((member) => isStatelessMember(member, names));
}

function isStatelessMember(member: AstNode, names: ModuleNames): boolean {
  if (member.type === "StaticBlock") return false;
  if (member.computed === true && !isPlainKey(member.key as AstNode, names)) return false;
  if (member.static !== true) return true;
  if (member.type !== "MethodDefinition") return false;
  // A static method must not use `this`, which is the class itself.
  let isPlain = true;
  walkSyntax(member.value as AstNode, (node) => {
    if (node.type === "ThisExpression" || node.type === "Super") isPlain = false;
  });
  return isPlain;
}

/** Returns whether a computed key is `Symbol.iterator` or similar, or a constant. */
function isPlainKey(key: AstNode, names: ModuleNames): boolean {
  const isSymbol = key.type === "MemberExpression" && key.computed !== true &&
    nameOf(key.object) === "Symbol" && isGlobal("Symbol", names);
  return isSymbol || isPrimitive(key, names);
}

function isGlobal(name: string, names: ModuleNames): boolean {
  return KNOWN_GLOBALS.has(name) && !names.declared.has(name);
}

// ---- All syntax nodes -------------------------------------------------------------------------

/** Names with which a program can reach a class or its prototype without naming the class. */
const PROTOTYPE_ACCESSORS = new Set([
  "prototype",
  "__proto__",
  "getPrototypeOf",
  "setPrototypeOf",
  "Reflect",
]);

/** Types of syntax nodes that only read the names directly below them. */
const READING_NODE_TYPES = new Set(
  ("FunctionDeclaration ClassDeclaration ClassExpression ExportSpecifier VariableDeclarator " +
    "CallExpression NewExpression BinaryExpression LogicalExpression ConditionalExpression " +
    "ArrayExpression ReturnStatement ArrowFunctionExpression UnaryExpression ExpressionStatement " +
    "IfStatement SequenceExpression TemplateLiteral").split(" "),
);

/**
 * Returns true if a node may change a function or class of the file, or could tell two evaluations
 * apart.
 */
function isSuspicious(node: AstNode, ancestors: readonly AstNode[], names: ModuleNames): boolean {
  const parent = ancestors.at(-1);
  if (parent === undefined) return false;
  if (node.type === "MetaProperty") return true;
  if (node.type === "MemberExpression") return shadowsMethod(node, parent, names);
  const name = nameOf(node);
  if (name === undefined) return false;
  if (PROTOTYPE_ACCESSORS.has(name)) return true;
  if (name === "constructor") return parent.type !== "MethodDefinition";
  if (node.type !== "Identifier" || !names.frozen.has(name)) return false;
  return !isOnlyRead(node, parent, ancestors.at(-2));
}

/**
 * Detects an assignment to a field that has the name of a method, such as `this.go =
 * this.go.bind(this)`. It would throw if the class is frozen.
 */
function shadowsMethod(node: AstNode, parent: AstNode, names: ModuleNames): boolean {
  const isTarget = (parent.type === "AssignmentExpression" && parent.left === node) ||
    parent.type === "UpdateExpression" || /Pattern$|^For|^RestElement$/.test(parent.type) ||
    (parent.type === "Property" && parent.value === node);
  if (!isTarget) return false;
  const name = nameOf(node.property);
  if (node.computed !== true || (node.property as AstNode).type === "Literal") {
    return name !== undefined && names.methods.has(name);
  }
  return (node.object as AstNode).type === "ThisExpression";
}

function isOnlyRead(node: AstNode, parent: AstNode, grandparent: AstNode | undefined): boolean {
  switch (parent.type) {
    case "MemberExpression":
      if (parent.object !== node) return parent.computed !== true;
      // `Shape.of(...)` calls a static method, but `Shape.count = 1` is state.
      return grandparent?.type === "CallExpression" && grandparent.callee === parent;
    case "Property":
      return parent.value !== node || grandparent?.type === "ObjectExpression";
    case "PropertyDefinition":
    case "MethodDefinition":
      return true;
    case "AssignmentExpression":
    case "AssignmentPattern":
      return parent.right === node;
    default:
      return READING_NODE_TYPES.has(parent.type);
  }
}
