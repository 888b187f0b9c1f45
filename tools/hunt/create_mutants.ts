import { type Comment, parse } from "acorn";
import { stripTypes } from "@/languages/typescript/runtime/strip_types.ts";
import {
  type AstNode,
  childrenOf,
  isFunction,
  nameOf,
  walkSyntax,
} from "@/languages/typescript/runtime/syntax_tree.ts";
import { type Change, type Mutate, quote, rangeOf, textOf } from "./change.ts";

/** A program with one automatic change. */
export interface AutomaticMutant {
  /**
   * The enclosing class and function, and the change: "Bank.onStart: delete this.load()". It has no
   * line number, so it stays the same if other code changes.
   */
  readonly name: string;
  readonly line: number;
  /** The changed program, without types and comments. */
  readonly source: string;
}

const SLIPS: readonly Mutate[] = [deleteStatement, swapEffects, changeComparison, changeConstant];

/** Creates all mutants of a program, in the order of its code. Default: those with simple slips. */
export function createMutants(
  program: string,
  kinds: readonly Mutate[] = SLIPS,
): AutomaticMutant[] {
  const { code, tree } = parseWithoutComments(stripTypes(program).code);
  const mutants: AutomaticMutant[] = [];
  const countsByName = new Map<string, number>();
  walkSyntax(tree, (node, ancestors) => {
    if ([...ancestors, node].some(isLogging)) return;
    const parent = ancestors.at(-1);
    const changes = kinds
      .flatMap((mutate) => parent === undefined ? [] : mutate(node, ancestors, code));
    for (const { start, end, text, words } of changes) {
      const name = `${describeScope(ancestors)}: ${words}`;
      const count = (countsByName.get(name) ?? 0) + 1;
      countsByName.set(name, count);
      mutants.push({
        name: count === 1 ? name : `${name} (${count})`,
        line: node.loc!.start.line,
        source: code.slice(0, start) + text + code.slice(end),
      });
    }
  });
  return mutants;
}

/** Replaces comments with spaces, so that they are not part of names. */
function parseWithoutComments(source: string): { code: string; tree: AstNode } {
  const onComment: Comment[] = [];
  const options = { ecmaVersion: "latest", sourceType: "module", locations: true } as const;
  const tree = parse(source, { ...options, onComment }) as unknown as AstNode;
  const code = onComment.reduce(
    (text, { start, end }) =>
      text.slice(0, start) + text.slice(start, end).replace(/[^\n]/g, " ") + text.slice(end),
    source,
  );
  return { code, tree };
}

/** Returns whether a node calls `note` or `console.log`, which have no effect on a run. */
function isLogging(node: AstNode): boolean {
  const call = node.type === "ExpressionStatement" ? node.expression as AstNode : node;
  const callee = call.type === "CallExpression" ? call.callee as AstNode : undefined;
  return nameOf(callee?.property) === "note" || nameOf(callee?.object) === "console";
}

function deleteStatement(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  if (!isJump(node) && node.type !== "ExpressionStatement") return [];
  if (node.type === "ReturnStatement" && node.argument !== null) return [];
  // A function has many of the same jumps, which only their conditions tell apart.
  const guard = ancestors.slice(-2).findLast(({ type }) => type === "IfStatement");
  const place = isJump(node) && guard ? ` after ${quote(guard.test as AstNode, code)}` : "";
  return [{ ...rangeOf(node), text: ";", words: `delete ${quote(node, code)}${place}` }];
}

function isJump({ type }: AstNode): boolean {
  return /^(?:Return|Continue|Break)Statement$/.test(type);
}

/** Swaps a statement with the next one, if both make calls for their effects. */
function swapEffects(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  const parent = ancestors.at(-1)!;
  if (parent.type !== "BlockStatement" && parent.type !== "SwitchCase") return [];
  const statements = childrenOf(parent);
  const next = statements[statements.indexOf(node) + 1];
  if (next === undefined || !isEffect(node) || !isEffect(next)) return [];
  return [{
    start: node.start,
    end: next.end,
    text: `${textOf(next, code)};${code.slice(node.end, next.start)}${textOf(node, code)};`,
    words: `swap ${quote(node, code)} with the next statement`,
  }];
}

function isEffect(statement: AstNode): boolean {
  let [hasCall, hasJump] = [false, false];
  walkSyntax(statement, (node, ancestors) => {
    if (ancestors.some(isFunction)) return;
    hasJump ||= isJump(node);
    hasCall ||= node.type === "CallExpression" && !isLogging(node) &&
      ancestors.at(-1)?.type === "ExpressionStatement";
  });
  return hasCall && !hasJump;
}

/** By comparison: its negation, and the comparison that differs only for equal values. */
const OTHER_COMPARISONS: Readonly<Record<string, readonly string[]>> = {
  "===": ["!=="],
  "!==": ["==="],
  "==": ["!="],
  "!=": ["=="],
  "<": [">=", "<="],
  "<=": [">", "<"],
  ">": ["<=", ">="],
  ">=": ["<", ">"],
};

function changeComparison(node: AstNode, _ancestors: readonly AstNode[], code: string): Change[] {
  if (node.type !== "BinaryExpression") return [];
  const operator = node.operator as string;
  const start = code.indexOf(operator, (node.left as AstNode).end);
  return (OTHER_COMPARISONS[operator] ?? []).map((text) => ({
    start,
    end: start + operator.length,
    text,
    words: `${text} in ${quote(node, code)}`,
  }));
}

function changeConstant(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  if (node.type !== "Literal") return [];
  return listOtherValues(node.value).map((other) => ({
    ...rangeOf(node),
    text: String(other),
    words: `${other} for ${node.value} in ${quote(ancestors.at(-1)!, code)}`,
  }));
}

/** Larger numbers are times and limits, for which one more makes no difference. */
const SMALL_NUMBER_MAX = 9;

function listOtherValues(value: unknown): readonly (number | boolean)[] {
  if (typeof value === "boolean") return [!value];
  if (typeof value !== "number") return [];
  if (value > SMALL_NUMBER_MAX) return [10 * value];
  return value < 1 ? [value + 1] : [value - 1, value + 1];
}

/** Names the classes, methods and functions around a node. */
function describeScope(ancestors: readonly AstNode[]): string {
  const names = ancestors.map((node) => {
    if (/^(?:Class|Function)Declaration$/.test(node.type)) return nameOf(node.id);
    if (node.type === "MethodDefinition") return nameOf(node.key);
  });
  return names.filter((name) => name !== undefined).join(".") || "top level";
}
