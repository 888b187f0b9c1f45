import { allDeclaredNames } from "./bound_names.ts";
import type { Edits } from "./edits.ts";
import { findRecursive } from "./find_recursive.ts";
import { isOutermost } from "./find_state_access.ts";
import { describeUnknownName, KNOWN_GLOBALS } from "./known_globals.ts";
import type { ReportPlan } from "./probe/report_plan.ts";
import { METER } from "./realm.ts";
import {
  type AstNode,
  hasOptionalChaining,
  isFunction,
  isLoop,
  isRead,
  nameOf,
  walkSyntax,
} from "./syntax_tree.ts";
import { reportLine, trackLine } from "./track_lines.ts";

/** Options of `instrument`. The fuel meter is always on. */
export interface InstrumentOptions {
  /** True: calls the meter with the line of each statement before it runs. */
  readonly tellsLines?: boolean;
  /** True: keeps the meter's `line` up to date, for the messages of errors. */
  readonly tracksLines?: boolean;
  /** The code that reports to a probe. */
  readonly plan?: ReportPlan;
}

/** A comment in the code of exactly those functions and classes that are not inside another scope. */
export const OUTERMOST_MARK = `/*${METER}*/`;

const USE_FUEL_CODE = `if(--${METER}.fuel<0)${METER}.throwOutOfFuel();`;
const COUNT_DEPTH_CODE = `if(++${METER}.depth>${METER}.depthMax)${METER}.throwTooDeep();`;

/** Maximum length of an array literal that becomes a call. Calls have a limit on their arguments. */
const CONCAT_ARGUMENTS_MAX = 100;

/** Built-ins whose work grows with the size of the object on which they are called. */
const CHARGED_BY_RECEIVER = new Set(
  ("concat copyWithin entries every fill filter find findIndex findLast findLastIndex flat " +
    "flatMap forEach includes indexOf join keys lastIndexOf localeCompare map match matchAll " +
    "normalize reduce reduceRight replace replaceAll reverse search slice some sort splice split " +
    "toLowerCase toReversed toSorted toSpliced toString toUpperCase trim unshift shift " +
    "values with union intersection difference symmetricDifference isSubsetOf isSupersetOf " +
    "isDisjointFrom").split(" "),
);
/** Built-ins whose work grows with the size of their first argument. */
const CHARGED_BY_ARGUMENT = new Set(
  ("parse stringify assign keys values entries fromEntries isFrozen freeze groupBy concat " +
    "test exec Map Set WeakMap WeakSet BigInt Number structuredClone").split(" "),
);
/** Built-ins whose work grows with the value of their first argument, a number. */
const CHARGED_BY_COUNT = new Set(
  ("repeat padStart padEnd Array ArrayBuffer BigInt64Array BigUint64Array Int8Array Int16Array " +
    "Int32Array Uint8Array Uint8ClampedArray Uint16Array Uint32Array asIntN asUintN").split(" "),
);

/** Built-ins that take long for each item or character of their result. */
const COUNTED_BY_RESULT = new Set(
  "JSON.stringify Object.keys Object.values Object.entries Map Set".split(" "),
);

/**
 * Instruments a program: counts fuel at function entries, loop iterations and expensive built-ins,
 * counts depth in functions that may be recursive, prevents the program from catching a limit
 * error, and reports unknown names.
 */
export function instrument(
  program: AstNode,
  edits: Edits,
  { tellsLines = false, tracksLines = false, plan }: InstrumentOptions = {},
): void {
  const recursive = findRecursive(program);
  const declared = allDeclaredNames(program);
  walkSyntax(program, (node, ancestors) => {
    if (tellsLines) reportLine(node, ancestors, edits);
    if (tracksLines) trackLine(node, ancestors, edits);
    plan?.apply(node, edits);
    if (node.type === "CallExpression" || node.type === "NewExpression") {
      countSlowBuiltIn(node, edits);
    }
    if ((isFunction(node) || node.type === "ClassDeclaration") && isOutermost(ancestors)) {
      const { start } = node.body as AstNode;
      edits.wrap(start, start, OUTERMOST_MARK, "");
    }
    if (isFunction(node)) instrumentFunction(node, edits, recursive.has(node));
    else if (isLoop(node)) instrumentLoop(node.body as AstNode, edits);
    else if (node.type === "TryStatement") instrumentTry(node, edits);
    else if (node.type === "ClassBody") registerPrivateFields(node, edits);
    else if (node.type === "CallExpression") instrumentCall(node, edits);
    else if (node.type === "NewExpression") chargeFirstArgument(node, edits);
    else if (node.type === "ArrayExpression") replaceSpreadsByConcat(node, edits);
    else if (node.type === "SpreadElement") instrumentSpread(node, ancestors, edits);
    else if (node.type === "BinaryExpression" || node.type === "AssignmentExpression") {
      instrumentPower(node, edits);
    } else if (node.type === "Identifier") explainUnknownName(node, ancestors, declared, edits);
  });
}

function wrapInMeterCall(node: AstNode, method: string, edits: Edits): void {
  // The space separates the call from a keyword, as in `return[1].map(f)`.
  edits.wrap(node.start, node.end, ` ${METER}.${method}(`, ")");
  // The range of `(a, b)` leaves out the parentheses, so it would become two arguments.
  if (node.type === "SequenceExpression") edits.wrap(node.start, node.end, "(", ")");
}

// ---- Fuel and depth ---------------------------------------------------------------------------

function instrumentFunction(node: AstNode, edits: Edits, isRecursive: boolean): void {
  const body = node.body as AstNode;
  if (body.type !== "BlockStatement") {
    if (isRecursive) edits.wrap(body.start, body.end, `${METER}.runWithDepth(()=>(`, "))");
    else edits.wrap(body.start, body.end, `(--${METER}.fuel<0&&${METER}.throwOutOfFuel(),`, ")");
    return;
  }
  // A generator leaves its body at each yield, so it cannot count depth by entering and leaving.
  const countsDepth = isRecursive && node.generator !== true;
  const [before, after] = countsDepth
    ? [`${USE_FUEL_CODE}${COUNT_DEPTH_CODE}try{`, `}finally{${METER}.depth--}`]
    : [USE_FUEL_CODE, ""];
  edits.wrap(body.start + 1, body.end - 1, before, after);
}

function instrumentLoop(body: AstNode, edits: Edits): void {
  if (body.type === "BlockStatement") edits.wrap(body.start + 1, body.end - 1, USE_FUEL_CODE, "");
  else edits.wrap(body.start, body.end, `{${USE_FUEL_CODE}`, "}");
}

// ---- Private fields ---------------------------------------------------------------------------

/** Makes a class tell the meter how to read its `#` fields: see `Guest.listPrivateFields`. */
function registerPrivateFields(body: AstNode, edits: Edits): void {
  const reads = (body.body as AstNode[])
    .filter((member) => member.type === "PropertyDefinition" && member.static !== true)
    .map((member) => member.key as AstNode)
    .filter((key) => key.type === "PrivateIdentifier")
    .map(({ name }) => `...#${name} in o?[["#${name}",o.#${name}]]:[]`);
  if (reads.length === 0) return;
  const code = `static{${METER}.addPrivateFields(this.prototype,o=>[${reads.join()}])}`;
  edits.wrap(body.start + 1, body.end - 1, code, "");
}

// ---- Exceptions -------------------------------------------------------------------------------

/** Makes every exception pass through the meter before the program can catch or discard it. */
function instrumentTry(node: AstNode, edits: Edits): void {
  const handler = node.handler as AstNode | null;
  // `finally { return }` discards an exception without catching it.
  const catchCode = `catch(${METER}_){${METER}.rethrowLimitError(${METER}_);throw ${METER}_}`;
  const block = node.block as AstNode;
  if (handler === null) return edits.wrap(node.start, block.end, "", catchCode);
  if (node.finalizer !== null) edits.wrap(block.start, handler.end, "{try", `}${catchCode}`);
  instrumentCatch(handler, edits);
}

function instrumentCatch(handler: AstNode, edits: Edits): void {
  const body = handler.body as AstNode;
  const param = handler.param as AstNode | null;
  if (param === null) edits.wrap(body.start, body.start, `(${METER}_)`, "");
  if (param === null || param.type === "Identifier") {
    const name = param === null ? `${METER}_` : param.name as string;
    edits.wrap(body.start + 1, body.end - 1, `${METER}.rethrowLimitError(${name});`, "");
    return;
  }
  // Destructuring would lose the error itself, so catch it first and destructure it afterwards.
  const catchStart = `${METER}_){${METER}.rethrowLimitError(${METER}_);let `;
  edits.wrap(param.start, param.end, catchStart, `=${METER}_;`);
  edits.replace(param.end, body.start, "");
  edits.wrap(body.start, body.end, "", "}");
}

// ---- Built-ins --------------------------------------------------------------------------------

function instrumentCall(node: AstNode, edits: Edits): void {
  const callee = node.callee as AstNode;
  if (callee.type === "MemberExpression" && callee.computed !== true) {
    const name = nameOf(callee.property);
    const object = callee.object as AstNode;
    const isChargeable = object.type !== "Super" && !hasOptionalChaining(object);
    if (name !== undefined && CHARGED_BY_RECEIVER.has(name) && isChargeable) {
      wrapInMeterCall(object, "charge", edits);
    }
  }
  chargeFirstArgument(node, edits);
}

function chargeFirstArgument(node: AstNode, edits: Edits): void {
  const callee = node.callee as AstNode;
  const name = callee.type === "MemberExpression" ? nameOf(callee.property) : nameOf(callee);
  const first = (node.arguments as AstNode[])[0];
  if (name === undefined || first === undefined || first.type === "SpreadElement") return;
  if (name === "from") wrapInMeterCall(first, "chargeCopy", edits);
  else if (CHARGED_BY_COUNT.has(name)) wrapInMeterCall(first, "chargeCount", edits);
  else if (CHARGED_BY_ARGUMENT.has(name)) wrapInMeterCall(first, "charge", edits);
}

/** Must come before other edits of the call, since it wraps them. */
function countSlowBuiltIn(node: AstNode, edits: Edits): void {
  const callee = node.callee as AstNode;
  const parts = callee.type === "MemberExpression" ? [callee.object, callee.property] : [callee];
  const name = parts.map(nameOf).join(".");
  const [first] = node.arguments as AstNode[];
  if (first === undefined || first.type === "SpreadElement") return;
  if (name === "JSON.parse") wrapInMeterCall(first, "countSize", edits);
  else if (COUNTED_BY_RESULT.has(name) && !hasOptionalChaining(node)) {
    wrapInMeterCall(node, "countSize", edits);
  }
}

function instrumentSpread(node: AstNode, ancestors: readonly AstNode[], edits: Edits): void {
  // Object spread is free: counting an object's fields would take as long as copying them.
  if (ancestors.at(-1)?.type === "ObjectExpression") return;
  wrapInMeterCall(node.argument as AstNode, "charge", edits);
}

/**
 * Rewrites `[...list, item]` as `[].concat([...list], [item])`, which does the same. With frozen
 * prototypes, V8 compiles a function with the first form again and again.
 */
function replaceSpreadsByConcat(node: AstNode, edits: Edits): void {
  const elements = (node.elements as (AstNode | null)[]).filter((element) => element !== null);
  const hasHoles = elements.length < (node.elements as unknown[]).length;
  if (hasHoles || elements.length < 2 || elements.length > CONCAT_ARGUMENTS_MAX) return;
  if (!elements.some(({ type }) => type === "SpreadElement")) return;
  // Without the outer parentheses, a `new` in front would apply to `concat`.
  edits.replace(node.start, node.start + 1, "([].concat(");
  edits.replace(node.end - 1, node.end, "))");
  for (const { type, start, end } of elements) {
    // The range of `(a, b)` leaves out the parentheses.
    const [before, after] = type === "SpreadElement" ? ["[", "]"] : ["[(", ")]"];
    edits.wrap(start, end, before, after);
  }
}

/** Adds a charge for powers and shifts, since a single one can create a huge bigint. */
function instrumentPower(node: AstNode, edits: Edits): void {
  if (!["**", "<<", "**=", "<<="].includes(node.operator as string)) return;
  const right = node.right as AstNode;
  // A number literal is not a bigint, so it needs no charge.
  if (right.type === "Literal" && typeof right.value === "number") return;
  wrapInMeterCall(right, "chargePower", edits);
}

// ---- Unknown names ----------------------------------------------------------------------------

/**
 * Replaces an unknown global with code that throws an error with a hint. In SES, it would silently
 * be undefined.
 */
function explainUnknownName(
  node: AstNode,
  ancestors: readonly AstNode[],
  declared: ReadonlySet<string>,
  edits: Edits,
): void {
  const name = node.name as string;
  if (declared.has(name) || KNOWN_GLOBALS.has(name) || name === "arguments") return;
  if (!isRead(node, ancestors)) return;
  replaceWithError(node, name, edits);
  // Add parentheses after `new`. Otherwise, `new throwUnknownName(...)` would construct the meter's
  // method instead of calling it.
  const parent = ancestors.at(-1);
  if (parent?.type === "NewExpression" && parent.callee === node) {
    edits.wrap(node.start, node.end, "(", ")");
  }
}

function replaceWithError(node: AstNode, name: string, edits: Edits): void {
  edits.replace(
    node.start,
    node.end,
    `${METER}.throwUnknownName(${JSON.stringify(describeUnknownName(name))})`,
  );
}
