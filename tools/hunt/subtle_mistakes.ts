/** Edits that leave a program correct in ordinary runs. Each kind has passed a grader before. */
import {
  type AstNode,
  childrenOf,
  isFunction,
  isLoop,
  listSyntax,
  nameOf,
} from "@/languages/typescript/runtime/syntax_tree.ts";
import { type Change, type Mutate, quote, rangeOf, textOf } from "./change.ts";

export const SUBTLE_MISTAKES: readonly Mutate[] = [
  sortAsText,
  compareAsText,
  restartCounter,
  stopTimerOnIgnoredMessage,
  finishLate,
  splitSave,
];

/** Time that the work of `finishLate` takes: less than any check waits for an answer. */
const WORK_MS = 8;

/** Makes a comparator sort like `sort()` without one, which puts 10 before 9. */
function sortAsText(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  if (node.type !== "BinaryExpression" || node.operator !== "-") return [];
  const isInComparator = ancestors.some((each, index) =>
    isFunction(each) && isCallOf(ancestors[index - 1], /^(?:sort|toSorted)$/)
  );
  if (!isInComparator) return [];
  const [left, right] = childrenOf(node).map((side) => `String(${textOf(side, code)})`);
  const text = `(${left} < ${right} ? -1 : Number(${left} > ${right}))`;
  return [{ ...rangeOf(node), text, words: `sort ${quote(node, code)} as text` }];
}

/** Compares two stored or received numbers as text, as happens with the keys of an object. */
function compareAsText(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  if (node.type !== "BinaryExpression" || !/^[<>]=?$/.test(node.operator as string)) return [];
  if (isLoop(ancestors.at(-1)!) || !childrenOf(node).every(isVariable)) return [];
  const [left, right] = childrenOf(node).map((side) => `String(${textOf(side, code)})`);
  const text = `${left} ${node.operator} ${right}`;
  return [{ ...rangeOf(node), text, words: `compare ${quote(node, code)} as text` }];
}

/** Returns true for a variable, a field or an entry of a map, but not for a constant or a size. */
function isVariable(node: AstNode): boolean {
  if (node.operator === "??" || isCallOf(node, /^get$/)) return true;
  if (node.type !== "Identifier" && node.type !== "MemberExpression") return false;
  return !/^(?:[A-Z_]+|length|size)$/.test(nameOf(node.property ?? node) ?? "");
}

/** Saves 0 instead of a counter, so that its ids begin again after a restart. */
function restartCounter(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  if (!isSave(node)) return [];
  const counters = listSyntax(ancestors[0]).flatMap(listCountedNames);
  const isCounter = (part: AstNode) =>
    isIncrement(part) || counters.includes(nameOf(part.property ?? part));
  const [, value] = node.arguments as AstNode[];
  const saved = textOf(value, code);
  const change = (text: string, part: AstNode): Change => ({
    ...rangeOf(value),
    text,
    words: `begin ${quote(part, code)} again after a restart`,
  });
  if (isCounter(value)) return [change(`(${saved}, 0)`, value)];
  return listFields(value).filter((field) => isCounter(field.value as AstNode))
    .map(({ key }) => change(`{ ...${saved}, "${nameOf(key)}": 0 }`, key as AstNode));
}

function listCountedNames(node: AstNode): (string | undefined)[] {
  const value = (node.right ?? node.init ?? node) as AstNode;
  if (!isIncrement(node) && !isIncrement(value)) return [];
  const target = (node.argument ?? node.left ?? node.id) as AstNode;
  const name = nameOf(target.property ?? target);
  return name === undefined ? [] : [name];
}

function isIncrement({ operator, right }: AstNode): boolean {
  if (operator === "+" || operator === "+=") return (right as AstNode | undefined)?.value === 1;
  return operator === "++";
}

/** Stops a timer where the program drops a message for having the wrong term, round or id. */
function stopTimerOnIgnoredMessage(
  node: AstNode,
  ancestors: readonly AstNode[],
  code: string,
): Change[] {
  const parameters = ancestors.findLast(isFunction)?.params as AstNode[] | undefined;
  if (!isGuard(node) || parameters === undefined || parameters.length === 0) return [];
  const reasons = listAlternatives(node.test as AstNode);
  return reasons.flatMap((reason, index) => {
    const isMismatch = /^(?:!==?|<=?)$/.test(reason.operator as string);
    if (!isMismatch || !childrenOf(reason).every(isReadValue)) return [];
    const earlier = reasons.slice(0, index).map((each) => `!(${textOf(each, code)})`);
    const condition = [...earlier, textOf(reason, code)].join(" && ");
    return listTimers(ancestors, code).map(({ context, name }) => ({
      ...rangeOf(node),
      text: `{ if (${condition}) ${context}.clearTimer("${name}"); ${textOf(node, code)} }`,
      words: `stop the timer '${name}' if ${quote(reason, code)}`,
    }));
  });
}

function isReadValue(node: AstNode): boolean {
  return node.type === "ChainExpression" || (isVariable(node) && nameOf(node) !== "undefined");
}

/** Splits `a || b || c` into its parts. */
function listAlternatives(test: AstNode): AstNode[] {
  return test.operator === "||" ? childrenOf(test).flatMap(listAlternatives) : [test];
}

/** Lists the timers with a fixed name that the enclosing class sets, each with its context's code. */
function listTimers(
  ancestors: readonly AstNode[],
  code: string,
): { readonly context: string; readonly name: string }[] {
  const contexts = new Map<string, string>();
  for (const call of listCallsInClass(ancestors, /^setTimer$/)) {
    const [{ value }] = call.arguments as AstNode[];
    if (typeof value === "string") contexts.set(value, readReceiver(call, code));
  }
  return [...contexts].map(([name, context]) => ({ name, context }));
}

/** Lets a method check and read at once, but write a moment later, when newer state may be there. */
function finishLate(node: AstNode, ancestors: readonly AstNode[], code: string): Change[] {
  const method = ancestors.at(-2);
  if (node.type !== "BlockStatement" || method?.kind !== "method") return [];
  const statements = childrenOf(node);
  const first = statements.findIndex((each) => !isGuard(each) && each.kind !== "const");
  const [send] = listCallsInClass(ancestors, /^send$/);
  if (first < 1 || send === undefined || !statements.slice(first).some(assignsField)) return [];
  const { start } = statements[first];
  const work = `() => { ${code.slice(start, node.end)}`;
  const text = `this.finishLate(${work}); }
    lateWork = new Map();
    lateCount = 0;
    finishLate(work) {
      this.lateWork.set("late " + ++this.lateCount, work);
      ${readReceiver(send, code)}.setTimer("late " + this.lateCount, ${WORK_MS});
    }
    onTimer = (name) => {
      const work = this.lateWork.get(name);
      if (this.lateWork.delete(name)) work();
      else Object.getPrototypeOf(this).onTimer.call(this, name);
    };`;
  return [{ start, end: node.end, text, words: `finish ${WORK_MS} ms late` }];
}

function assignsField({ expression }: AstNode): boolean {
  const node = expression as AstNode | undefined;
  if (node?.operator === "=") return (node.left as AstNode).type === "MemberExpression";
  return isCallOf(node, /^set$/);
}

/** Saves one field of an object before the others, over an older version. A crash can part them. */
function splitSave(node: AstNode, _ancestors: readonly AstNode[], code: string): Change[] {
  if (!isSave(node)) return [];
  const [key, value] = node.arguments as AstNode[];
  const fields = listFields(value);
  if (fields.length < 2) return [];
  const context = readReceiver(node, code);
  const older = `${context}.load(${textOf(key, code)})`;
  return fields.map((field) => {
    const mixed = `{ ...${older}, ${textOf(field, code)} }`;
    return {
      ...rangeOf(node),
      text: `void (${older} && ${context}.save(${textOf(key, code)}, ${mixed}), ${
        textOf(node, code)
      })`,
      words: `save ${nameOf(field.key)} before the rest of ${quote(key, code)}`,
    };
  });
}

/** Returns true for `if (...) return;`. */
function isGuard(node: AstNode): boolean {
  if (node.type !== "IfStatement" || node.alternate !== null) return false;
  const body = node.consequent as AstNode;
  const last = body.type === "BlockStatement" ? childrenOf(body).at(-1) : body;
  return last?.type === "ReturnStatement";
}

function isSave(node: AstNode): boolean {
  return isCallOf(node, /^save$/) && (node.arguments as AstNode[]).length === 2;
}

function listFields(value: AstNode): AstNode[] {
  if (value.type !== "ObjectExpression") return [];
  return childrenOf(value).filter((field) => field.type === "Property" && !field.computed);
}

/** Lists the calls such as `this.context.send(...)`, which would work in any method of the class. */
function listCallsInClass(ancestors: readonly AstNode[], name: RegExp): AstNode[] {
  const body = ancestors.findLast(({ type }) => type === "ClassBody");
  if (body === undefined) return [];
  return listSyntax(body).filter((node) =>
    isCallOf(node, name) && ((node.callee as AstNode).object as AstNode).type === "MemberExpression"
  );
}

function isCallOf(node: AstNode | undefined, method: RegExp): boolean {
  return node?.type === "CallExpression" &&
    method.test(nameOf((node.callee as AstNode).property) ?? "");
}

function readReceiver(call: AstNode, code: string): string {
  return textOf((call.callee as AstNode).object as AstNode, code);
}
