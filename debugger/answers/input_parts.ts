/** Follows a handler's message or timer through variables, fields and the parameters of helpers. */
import {
  type Code,
  findChild,
  findReceiver,
  isCallOf,
  isSameName,
  listChildren,
} from "../recording/code_tree.ts";

/** Maximum number of variables between a handler's parameter and its use. */
const COPIES_MAX = 4;

export interface InputPart {
  readonly kind: "deliver" | "fire";
  /** The keys that lead from the message to this part. */
  readonly path: readonly string[];
}

/** Returns the kind of input that a function handles. */
export function findInputKind(handler: Code | undefined): InputPart["kind"] | undefined {
  if (isSameName(handler?.name, "onMessage")) return "deliver";
  return isSameName(handler?.name, "onTimer") ? "fire" : undefined;
}

/** Returns the part of an input that some code always stands for. */
export function findInputPart(
  code: Code | undefined,
  tree: readonly Code[],
  copyCount = 0,
): InputPart | undefined {
  if (code === undefined || copyCount > COPIES_MAX) return undefined;
  if (code.kind === "name") return followVariable(code, tree, copyCount + 1);
  const [object, key] = isCallOf(code, "lookupMethods")
    ? [findReceiver(code), findChild(code, "argument")]
    : [findChild(code, "object"), findChild(code, "key")];
  const name = key === undefined
    ? code.name
    : key.constant?.forms[0] ?? /^\d+$/.exec(key.text)?.[0];
  return name === undefined
    ? undefined
    : descend(findInputPart(object, tree, copyCount), [String(name)]);
}

function followVariable(
  { variable = -1 }: Code,
  tree: readonly Code[],
  copyCount: number,
): InputPart | undefined {
  const { parent, position, path = [], isSpread } = tree[variable] ?? {};
  const isReassigned = tree.some((each) =>
    each.role === "target" && each.variable === variable && each.id !== variable
  );
  if (parent === undefined || isSpread || isReassigned) return undefined;
  if (parent.kind === "assignment") {
    return descend(findInputPart(findChild(parent, "value"), tree, copyCount), path);
  }
  if (position === undefined || parent.name === undefined) return undefined;
  const kind = findInputKind(parent);
  if (kind !== undefined) {
    return position === Number(kind === "deliver") ? { kind, path } : undefined;
  }
  const calls = tree.filter(({ kind, name }) => kind === "call" && name === parent.name);
  if (calls.length !== 1) return undefined;
  return descend(
    findInputPart(listChildren(calls[0], "argument")[position], tree, copyCount),
    path,
  );
}

export function descend(
  part: InputPart | undefined,
  keys: readonly string[],
): InputPart | undefined {
  return part && { ...part, path: [...part.path, ...keys] };
}
