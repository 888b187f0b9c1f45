/**
 * Tells the exercise's own nodes from those of the learner, so that the explanation of a failure
 * describes only the learner's program.
 */
import type { Data, DataTypes, NodeId, ProvidedCode } from "../types.ts";
import { selectTypes } from "./data_types.ts";
import type { Json } from "./to_json.ts";

/** A map and not a field, since reading a field of the learner's node could run its code. */
const codeByNode = new WeakMap<object, ProvidedCode>();

/**
 * Declares that a node is the exercise's code, such as a client or a wrapper around the learner's
 * object. Call it when the node is created. All other nodes count as the learner's.
 */
export function markProvided<Node extends object>(node: Node, code: ProvidedCode = {}): Node {
  codeByNode.set(node, code);
  return node;
}

export function findProvidedCode(node: object | undefined): ProvidedCode | undefined {
  return node && codeByNode.get(node);
}

/** Returns whether a node runs the learner's program, alone or inside a wrapper. */
export function runsProgram(code: ProvidedCode | undefined): boolean {
  return code === undefined || code.field !== undefined || code.staysDown === true;
}

/** Returns whether a wrapper exchanges this message with a peer by itself. */
export function isWrapperMessage(
  code: ProvidedCode | undefined,
  peer: NodeId,
  message: Data,
): boolean {
  return code?.peer === peer || (code?.types?.includes(Object(message).type) ?? false);
}

/** Returns whether the exercise's code has made a message that a node sends. */
export function isProvidedMessage(
  code: ProvidedCode | undefined,
  to: NodeId,
  message: Data,
): boolean {
  return !isProgramActive(code) || isWrapperMessage(code, to, message);
}

/** Returns whether the exercise's code writes this key of a node's disk. */
export function isProvidedKey(code: ProvidedCode | undefined, key: string): boolean {
  return !isProgramActive(code) || (code?.keys?.some((start) => key.startsWith(start)) ?? false);
}

/** A shared object only watches: it neither sends nor saves. */
function isProgramActive(code: ProvidedCode | undefined): boolean {
  return runsProgram(code) && !code?.isShared;
}

export function isWrapperTimer(code: ProvidedCode | undefined, name: string): boolean {
  return code?.timers?.includes(name) ?? false;
}

/** Returns the part of a node's fields, as a trace has them, that belongs to the learner's program. */
export function selectProgramFields(code: ProvidedCode | undefined, fields: Json): Json {
  if (code?.field === undefined) return fields;
  const value: Json | undefined = Object(fields)[code.field];
  if (code.isData) return value === undefined ? {} : { [code.field]: value };
  return typeof value === "object" && value !== null ? value : {};
}

/** Returns the types of the result of `selectProgramFields`. */
export function selectProgramTypes(
  code: ProvidedCode | undefined,
  types: DataTypes | undefined,
): DataTypes | undefined {
  return code?.field === undefined || code.isData ? types : selectTypes(types, code.field);
}
