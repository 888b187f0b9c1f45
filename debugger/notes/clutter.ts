/** Recognizes the values that would only crowd the code. Answers may still show them. */
import {
  type Code,
  findChild,
  findFunction,
  isCallOf,
  isConstructor,
  listAroundInFunction,
  listChildren,
} from "../recording/code_tree.ts";
import { type Frame, listCallers, type Report } from "../recording/recording.ts";

export function isClutter(report: Report): boolean {
  const { kind, code, frame } = report;
  const isTemporary = kind === "change" && code.kind !== "name" && code.kind !== "field" &&
    !isCallOf(code, "lookupMethods") && !isCallOf(code, "changingMethods");
  return isTemporary || isEcho(report) || listCallers(frame).some(isGetterOrComparator);
}

/** Returns whether a note would repeat its line, or the parameter of a constructor. */
function isEcho({ kind, code }: Report): boolean {
  const { parent } = code;
  if (kind === "value") {
    const isPlainCall = code.kind === "call" && parent?.kind === "statement";
    return isPlainCall ? listChildren(code, "argument").every(isSpelledOut) : isSpelledOut(code);
  }
  if (parent?.kind !== "assignment" || parent.name !== undefined || code.path?.length) return false;
  const [value, key, owner] = [
    findChild(parent, "value"),
    findChild(code, "key"),
    findFunction(code),
  ];
  if (value === undefined || (isSpelledOut(value) && (!key || isSpelledOut(key)))) return true;
  return isConstructor(owner) &&
    listChildren(owner!, "parameter").some(({ id }) => id === value.variable);
}

/** Returns whether code consists of literals alone. */
function isSpelledOut(code: Code): boolean {
  const { kind, children } = code;
  const isData = kind === "list" || kind === "record" ||
    isCallOf(code, "collectionClasses") && children[0].kind === "name";
  return kind === "literal" ||
    (isData && children.every((each) => each.role === "callee" || isSpelledOut(each)));
}

/** The caller's next report tells what a function was called for. */
function isGetterOrComparator({ code, caller, callerPlace }: Frame): boolean {
  const next = caller?.reports[callerPlace];
  if (code === undefined || next === undefined || next.kind === "statement") return false;
  if (next.kind === "change") return isCallOf(next.code.parent?.parent, "sortingFunctions");
  if (isCallOf(next.code, "sortingFunctions")) return next.code.name !== code.name;
  if (next.kind === "value" && next.code.kind === "field") return true;
  // An assignment such as `+=` does not report the read of its target.
  const target = findChild(
    listAroundInFunction(next.code).find(({ kind }) => kind === "assignment"),
    "target",
  );
  return target?.kind === "field" && target.parent?.name !== undefined &&
    target.name === code.name &&
    !code.children.some(({ position }) => position !== undefined);
}
