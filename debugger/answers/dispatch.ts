/**
 * Reads from a handler's tests which messages or timers lead to a line. A label is the type of a
 * message, or the name of a timer. This only chooses where to look: answers state what was recorded.
 */
import {
  type Code,
  findChild,
  findFunction,
  isSameName,
  isSelf,
  listAroundInFunction,
  listChildren,
} from "../recording/code_tree.ts";

const TYPE_FIELD = /^(\w+_)?(type|kind|op)$/;

/** The outcome of a test. Undefined if it depends on more than the label. */
type Outcome = boolean | undefined;

/** Returns the kind of input that a function handles. */
export function findInputKind(handler: Code | undefined): "deliver" | "fire" | undefined {
  if (isSameName(handler?.name, "onMessage")) return "deliver";
  return isSameName(handler?.name, "onTimer") ? "fire" : undefined;
}

/** Returns whether the tests on the way to some code let an input with this label pass. */
export function admits(target: Code, label: string, tree: readonly Code[]): boolean {
  const decide = (code: Code) => decideTest(findChild(code, "test")!, label, tree);
  return listAroundInFunction(target).every((code) => {
    const { parent, role, id } = code;
    if (code.kind === "case") return admitsCase(code, label, tree);
    const isBranch = parent?.kind === "if" && role !== "test";
    if (isBranch && decide(parent) === (role === "else")) return false;
    return !listChildren(parent!, role).some((each) =>
      each.id < id && each.kind === "if" && listChildren(each, "then").at(-1)?.kind === "exit" &&
      decide(each)
    );
  });
}

/** Returns whether a test, or the subject of a switch, depends on the label alone. */
export function isDispatch(test: Code, tree: readonly Code[]): boolean {
  return test.parent?.kind === "switch" ? isInput(test) : listTestedLabels(test, tree).length > 0;
}

/** Returns the code that names the labels for which a comparison or case tests. */
export function listTestedLabels(code: Code, tree: readonly Code[]): Code[] {
  const { kind, name, children, parent } = code;
  const tested = kind === "case" && isInput(findChild(parent, "subject")!)
    ? listChildren(code, "test")
    : kind === "comparison" && name !== undefined && children.some(isInput)
    ? children.filter((child) => !isInput(child))
    : [];
  return tested.flatMap((each) => findConstant(each, tree) ?? []);
}

/** Returns the code that names the type of the message that some code makes. */
export function findMadeLabel(code: Code, tree: readonly Code[]): Code | undefined {
  const type = code.children.find(({ key = "" }) => TYPE_FIELD.test(key));
  if (code.kind !== "record" && code.kind !== "call") return undefined;
  if (type !== undefined) return findConstant(type, tree);
  // In Python, a message's class is its type.
  return /^[A-Z]\w*\(/.test(code.text) ? code : undefined;
}

/** Returns the string that some code stands for, or else the class or enum member that it names. */
export function findConstant(code: Code | undefined, tree: readonly Code[]): Code | undefined {
  if (code?.kind === "pattern" && code.name === undefined) {
    return code.children.find(({ key = "" }) => TYPE_FIELD.test(key));
  }
  if (code?.name === undefined) return undefined;
  const declaration: Code | undefined = tree[code.variable ?? -1];
  const value = declaration && !findFunction(declaration) && findChild(declaration.parent, "value");
  if (value && value.kind === "literal") return findConstant(value, tree);
  return code.kind === "literal" || /^[A-Z]/.test(code.name) ? code : undefined;
}

/** Only a string must match exactly: the class `PutAck` may have the type "put-ack". */
export function namesLabel({ kind, name }: Code, label: string): boolean {
  return kind === "literal" ? name === label : isSameName(name, label);
}

function decideTest(test: Code, label: string, tree: readonly Code[]): Outcome {
  if (test.kind !== "logic") {
    const [constant] = listTestedLabels(test, tree);
    return constant && namesLabel(constant, label) !== (test.name === "unequal");
  }
  const outcomes = test.children.map((operand) => decideTest(operand, label, tree));
  if (test.name === "and" && outcomes.includes(false)) return false;
  if (test.name === "or" && outcomes.includes(true)) return true;
  if (outcomes.includes(undefined)) return undefined;
  return test.name === "not" ? !outcomes[0] : outcomes[0];
}

function admitsCase(own: Code, label: string, tree: readonly Code[]): boolean {
  const cases = listChildren(own.parent!, "body");
  const matches = (each: Code) =>
    listTestedLabels(each, tree).some((code) => namesLabel(code, label));
  if (listTestedLabels(own, tree).length === 0) return !cases.some(matches);
  const previous = cases[cases.indexOf(own) - 1];
  const fallsThrough = previous !== undefined && findChild(previous, "body") === undefined;
  return matches(own) || (fallsThrough && admitsCase(previous, label, tree));
}

/** Returns whether code is a handler's message or timer, or the type of its message. */
function isInput(code: Code): boolean {
  const handler = findFunction(code);
  const kind = findInputKind(handler);
  const parameter = handler?.children.find(({ position }) =>
    position === Number(kind === "deliver")
  );
  if (kind === undefined || parameter === undefined) return false;
  if (code.kind === "name" && code.variable === parameter.variable) return true;
  const object = findChild(code, "object");
  if (kind === "fire" || isSelf(object) || (object && object.kind !== "name")) return false;
  const key = findChild(code, "key") ?? (code.name === "get" ? findChild(code, "argument") : code);
  return code.kind !== "literal" && TYPE_FIELD.test(key?.name ?? "");
}
