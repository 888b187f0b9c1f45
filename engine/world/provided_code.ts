/**
 * Tells the exercise's own nodes from those of the learner, so that the explanation of a failure
 * describes only the learner's program.
 */
import type { Data, NodeId, ProvidedCode } from "../types.ts";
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
