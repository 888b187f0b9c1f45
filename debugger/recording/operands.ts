/** Finds the values from which a value was computed. */
import type { ProbedValue } from "@/languages/probe.ts";
import { findChild, isInside } from "./code_tree.ts";
import { findReport, type Report } from "./recording.ts";

/** Returns the values directly inside an expression, in the order of the code. Skipped ones are absent. */
export function listOperands({ code, frame, place }: Report): Report[] {
  const operands: Report[] = [];
  for (let index = place - 1; index >= 0; index--) {
    const report = frame.reports[index];
    if (report.code === code || !isInside(report.code, code)) break;
    const isDirect = !operands.some((operand) => isInside(report.code, operand.code));
    if (report.kind === "value" && isDirect) operands.push(report);
  }
  return operands.sort((one, other) => one.code.id - other.code.id);
}

export function listArguments(call: Report): Report[] {
  return listOperands(call).filter(({ code }) => code.role === "argument");
}

/** Returns the parts of a test that decided it: only `b`, if `a && b` is false because of `b`. */
export function listDeciding(test: Report): Report[] {
  const { kind, name } = test.code;
  if (kind !== "logic") return [test];
  const operands = listOperands(test);
  const hasOneReason = operands.length < test.code.children.length ||
    name === (test.code.dialect.falsyTexts.includes(test.value.brief) ? "and" : "or");
  return (hasOneReason ? operands.slice(-1) : operands).flatMap(listDeciding);
}

/** Returns the value that an assignment, loop or case has given to a target, or taken a part from. */
export function findSource(write: Report): Report | undefined {
  const { parent } = write.code;
  if (parent === undefined || write.code.role !== "target") return undefined;
  if (parent.kind === "case") return findReport(findChild(parent.parent, "subject"), write);
  if (parent.kind !== "assignment") {
    return findReport(
      parent.children.find(({ role, id }) => role === "subject" && id > write.code.id),
      write,
    );
  }
  return listOperands({ ...write, code: parent }).find(({ code }) => code.role === "value");
}

/** Returns the object and the key of a field that was read or written. */
export function readField(field: Report): { object?: Report; key?: string } {
  const object = findReport(findChild(field.code, "object"), field);
  const key = findReport(findChild(field.code, "key"), field);
  return { object, key: field.code.name ?? (key && toKey(key.value)) };
}

/** Returns a text that equal keys share. That of a string is its content. */
export function toKey(value: ProbedValue): string {
  if (value.key !== undefined) return value.key;
  return value.object === undefined ? value.brief.replace(/^"(.*)"$/s, "$1") : `#${value.object}`;
}
