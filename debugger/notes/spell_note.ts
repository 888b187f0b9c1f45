/** Writes a report as its code, with values in place of the operands: `3 === 2.5 → false`. */
import type { Note, ShownValue } from "../protocol.ts";
import {
  type Code,
  findCreatedClass,
  findReceiver,
  isInside,
  isSelf,
  quote,
} from "../recording/code_tree.ts";
import { findSource, listArguments, listOperands } from "../recording/operands.ts";
import { findReport, type Report } from "../recording/recording.ts";

type Parts = Note["parts"];

/** Maximum number of parts of an expression that is spelled out. A longer one shows only its value. */
const PARTS_MAX = 60;

/** Spells a test or a result: with its operands, if they say more than the value. */
export function spellValue(report: Report): Parts {
  const parts = isFormula(report) ? fillIn(report) : [];
  const isTelling = parts.some((part) => typeof part !== "string") && parts.length <= PARTS_MAX;
  return isTelling ? [...parts, " → ", show(report)] : [show(report)];
}

/** Like `spellValue`, but names a value that would stand alone, and opens an object's fields. */
export function spellNamedValue(report: Report): Parts {
  const { kind, key } = report.code;
  const parts = isRecord(report.code) ? spellArgument(report, true) : spellValue(report);
  if (key !== undefined) {
    return [report.code.parent?.kind === "call" ? `${key}=` : `${key}: `, ...parts];
  }
  return parts.length > 1 || kind === "literal" ? parts : [`${quote(report.code)} → `, ...parts];
}

/** Spells a write or a change. */
export function spellAssignment(write: Report): Parts {
  const { parent, path } = write.code;
  const isPlain = parent?.kind === "assignment" && parent.name === undefined && !path?.length;
  const source = isPlain ? findSource(write) : undefined;
  const formula = source ? spellValue(source).slice(0, -1) : [];
  const target = write.kind === "write" ? fillInKey(write) : quote(write.code);
  return [
    `${target.replace(new RegExp(`^${write.code.dialect.selfName}\\.`), "")} = `,
    ...formula,
    show(write),
  ];
}

/** @param opensAll true to spell out the fields of an argument that has several lines, too. */
export function spellCall(call: Report, opensAll = false): Parts {
  const values = listArguments(call).slice(0, PARTS_MAX / 2).flatMap((argument, index) => [
    index === 0 ? "" : ", ",
    argument.code.key === undefined ? "" : `${argument.code.key}=`,
    ...spellArgument(argument, opensAll),
  ]);
  return [`${call.code.name ?? ""}(`, ...values, ")"];
}

/** Joins texts that follow each other. */
export function joinTexts(parts: Parts): Parts {
  const joined: Parts[number][] = [];
  for (const part of parts) {
    if (typeof part === "string" && typeof joined.at(-1) === "string") {
      joined.push(joined.pop() + part);
    } else if (part !== "") joined.push(part);
  }
  return joined;
}

export function isCondition({ kind, name }: Code): boolean {
  return kind === "comparison" || (kind === "logic" && name !== "default");
}

/** Returns whether code makes an object from its fields: `{term}`, or `Vote(term=term)`. */
export function isRecord(code: Code): boolean {
  return code.kind === "record" ||
    (findCreatedClass(code) !== undefined && code.children.some(({ key }) => key !== undefined));
}

function spellArgument(argument: Report, opensAll: boolean): Parts {
  const { code, value } = argument;
  if (code.kind === "literal") return [value.brief];
  const parts = isRecord(code) && (opensAll || code.line === code.endLine) ? fillIn(argument) : [];
  return parts.length > 0 && parts.length <= PARTS_MAX ? parts : [show(argument)];
}

function isFormula(report: Report): boolean {
  const { kind, name, dialect } = report.code;
  // `!false → true` says less than the code.
  if (kind === "logic" && name === "not") {
    return listOperands(report).some((each) =>
      isFormula(each) || ![dialect.trueText, dialect.falseText].includes(each.value.brief)
    );
  }
  if (kind === "logic" && name === "default") return listOperands(report).length > 1;
  return kind === "comparison" || kind === "logic" || kind === "arithmetic" || isPlainCall(report);
}

/** Returns whether a call gets a simple value from its operands alone, as `Math.max` and `has` do. */
function isPlainCall(report: Report): boolean {
  const { code, callee, value, frame, place } = report;
  return code.kind === "call" && callee === undefined && value.object === undefined &&
    !code.children.some(({ kind, isSpread }) =>
      isSpread || kind === "function" || kind === "expression"
    ) &&
    code.children.length > 1 && frame.reports[place - 1].kind !== "change" &&
    !frame.turn.requests.some(({ call }) => call === report);
}

/** Replaces each operand by its value, or by "…" if it was not needed. */
function fillIn(report: Report): Parts {
  const { code } = report;
  const operands = listOperands(report);
  const parts: Parts[number][] = [];
  let end = code.start;
  const copyUpTo = (start: number) =>
    parts.push(code.text.slice(end - code.start, start - code.start).replace(/\s+/g, " "));
  for (const child of code.children) {
    const part = child.role === "callee" ? findReceiver(code) : child;
    if (part === undefined || isFixed(part)) continue;
    const operand = operands.find((each) => isInside(each.code, part));
    if (operand !== undefined && operand.code !== part) continue;
    copyUpTo(part.start);
    const isShorthand = part.key !== undefined && !/[:=] ?\(*$/.test(String(parts.at(-1)));
    if (isShorthand) parts.push(`${part.key}: `);
    parts.push(...operand === undefined ? ["…"] : spellOperand(operand, code));
    end = part.end;
  }
  copyUpTo(code.end);
  return code.kind === "call" ? parts : dropParentheses(parts);
}

/** Writes `3` for `(3)`, which is what remains of `(a ?? b)` or of a cast. */
function dropParentheses(parts: Parts[number][]): Parts {
  for (let index = 1; index + 1 < parts.length; index++) {
    const [before, value, after] = parts.slice(index - 1);
    if (typeof before !== "string" || typeof value === "string" || typeof after !== "string") {
      continue;
    }
    if (!/(?<![\w.])\($/.test(before) || !/^ ?\)/.test(after) || value.brief.startsWith("-")) {
      continue;
    }
    parts.splice(index - 1, 3, before.slice(0, -1), value, after.replace(/^ ?\)/, ""));
  }
  return parts;
}

function spellOperand(operand: Report, outer: Code): Parts {
  const { code, value } = operand;
  if (code.kind === "literal") return [value.brief];
  const isNested = outer.kind === "logic"
    ? isCondition(code) || (isCondition(outer) && isPlainCall(operand))
    : outer.kind === "arithmetic" && code.kind === "arithmetic";
  if (isNested) return fillIn(operand);
  const isNegative = outer.kind === "arithmetic" && value.brief.startsWith("-");
  return isNegative ? ["(", show(operand), ")"] : [show(operand)];
}

/** Returns whether a name says more than its value, like a method's object, a module or a class. */
function isFixed(code: Code): boolean {
  const { kind, role, parent, variable } = code;
  const isClass = parent?.name === "instance" && parent.children[0] !== code;
  return isClass || isSelf(code) ||
    (kind === "name" && role === "object" && variable === undefined);
}

/** Returns `next["n2"]` for the target `next[peer]`. */
function fillInKey(write: Report): string {
  const [object, key] = write.code.children;
  const value = key?.role === "key" ? findReport(key, write)?.value : undefined;
  return value === undefined ? quote(write.code) : `${quote(object)}[${value.brief}]`;
}

function show({ code, value: { brief, full }, id }: Report): ShownValue {
  return { code: quote(code), brief, ...full !== undefined && { full }, id };
}
