import type { Role, Site } from "@/languages/probe.ts";
import { type AstNode, nameOf } from "../syntax_tree.ts";

/** A kind of site, and the roles of a node's fields in the order of the code. */
type Shape = readonly [Site["kind"], Readonly<Record<string, Role>>];

const SHAPES: Readonly<Record<string, Shape>> = {
  IfStatement: ["if", { test: "test", consequent: "then", alternate: "else" }],
  WhileStatement: ["loop", { test: "test", body: "body" }],
  DoWhileStatement: ["loop", { body: "body", test: "test" }],
  ForStatement: ["loop", { init: "value", test: "test", update: "value", body: "body" }],
  ForInStatement: ["loop", { left: "target", right: "subject", body: "body" }],
  ForOfStatement: ["loop", { left: "target", right: "subject", body: "body" }],
  SwitchStatement: ["switch", { discriminant: "subject", cases: "body" }],
  SwitchCase: ["case", { test: "test", consequent: "body" }],
  TryStatement: ["try", { block: "body", handler: "catch", finalizer: "finally" }],
  ReturnStatement: ["exit", { argument: "value" }],
  ThrowStatement: ["exit", { argument: "value" }],
  BreakStatement: ["exit", {}],
  ContinueStatement: ["exit", {}],
  DebuggerStatement: ["statement", {}],
  ExpressionStatement: ["statement", { expression: "value" }],
  VariableDeclaration: ["statement", { declarations: "value" }],
  VariableDeclarator: ["assignment", { id: "target", init: "value" }],
  AssignmentExpression: ["assignment", { left: "target", right: "value" }],
  UpdateExpression: ["assignment", { argument: "target" }],
  Identifier: ["name", {}],
  ThisExpression: ["name", {}],
  MemberExpression: ["field", { object: "object", property: "key" }],
  CallExpression: ["call", { callee: "callee", arguments: "argument" }],
  NewExpression: ["call", { callee: "callee", arguments: "argument" }],
  TaggedTemplateExpression: ["expression", { tag: "callee", quasi: "operand" }],
  UnaryExpression: ["arithmetic", { argument: "operand" }],
  BinaryExpression: ["arithmetic", { left: "operand", right: "operand" }],
  LogicalExpression: ["logic", { left: "operand", right: "operand" }],
  ConditionalExpression: ["choice", { test: "test", consequent: "then", alternate: "else" }],
  ObjectExpression: ["record", { properties: "value" }],
  ArrayExpression: ["list", { elements: "value" }],
};
const OTHER_SHAPE: Shape = ["expression", { argument: "operand", expressions: "operand" }];

const COMPARISON = /^(?:[=!]==?|[<>]=?|in|instanceof)$/;
const OPERATOR_NAMES: Readonly<Record<string, string>> = {
  "===": "equal",
  "==": "equal",
  "!==": "unequal",
  "!=": "unequal",
  "instanceof": "instance",
  "in": "member",
  "&&": "and",
  "||": "or",
  "!": "not",
  "??": "default",
};

/** Returns the kind of site that a statement or an expression is, and the roles of its parts. */
export function classifySyntax(node: AstNode): Shape {
  if (isLiteral(node)) return ["literal", {}];
  const [kind, roles] = SHAPES[node.type] ?? OTHER_SHAPE;
  if (kind === "field" && !node.computed) return [kind, { object: "object" }];
  if (node.operator === "delete") return ["expression", { argument: "target" }];
  if (node.operator === "!") return ["logic", roles];
  return [COMPARISON.test(String(node.operator)) ? "comparison" : kind, roles];
}

/** Returns the `name` of a node's site. */
export function nameSyntax(node: AstNode): string | undefined {
  const [kind] = classifySyntax(node);
  const operator = node.operator as string;
  if (kind === "exit") return node.type.replace("Statement", "").toLowerCase();
  if (kind === "assignment") return operator === "=" ? undefined : operator;
  if (kind === "name") return nameOf(node) ?? "this";
  if (kind === "field") return node.computed ? undefined : nameKey(node.property as AstNode);
  if (kind === "literal") return readString(node);
  if (kind !== "call") return OPERATOR_NAMES[operator];
  const callee = node.callee as AstNode;
  if (callee.type === "Super") return "super";
  return callee.type === "MemberExpression" ? nameSyntax(callee) : nameOf(callee);
}

/** Returns a key that is not computed, such as `term`, `#term` or `0`. */
export function nameKey(key: AstNode): string {
  return key.type === "PrivateIdentifier" ? `#${key.name}` : String(key.name ?? key.value);
}

function isLiteral(node: AstNode): boolean {
  if (node.type === "Literal") return node.regex === undefined;
  if (node.type === "TemplateLiteral") return (node.expressions as AstNode[]).length === 0;
  if (node.type !== "UnaryExpression") return node.name === "undefined";
  return node.operator === "-" && typeof (node.argument as AstNode).value === "number";
}

function readString({ value, quasis }: AstNode): string | undefined {
  if (Array.isArray(quasis)) return quasis[0].value.cooked;
  return typeof value === "string" ? value : undefined;
}
