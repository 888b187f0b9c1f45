import type { Context, Node } from "../types.ts";
import type { Exports } from "../world/guest.ts";

type RaftNodeClass = new (context: Context, log?: unknown[]) => Node;

/**
 * Creates a node from the learner's `RaftNode`. A program that began as an election expects a log,
 * and gets an empty one. A constructor that needs only the context gets nothing else: Python would
 * refuse the log, and it would override a default such as `heartbeatMs = 50`.
 */
export function createRaftNode(context: Context, program: Exports): Node {
  const RaftNode = program.RaftNode as RaftNodeClass;
  return needsOnlyContext(RaftNode) ? new RaftNode(context) : new RaftNode(context, []);
}

function needsOnlyContext(Class: unknown): boolean {
  if (typeof Class !== "function") return false;
  // A class without parameters of its own passes its arguments to its base class.
  return Class.length === 0 ? needsOnlyContext(Object.getPrototypeOf(Class)) : Class.length === 1;
}
