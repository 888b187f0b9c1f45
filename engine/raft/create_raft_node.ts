import type { Context, Node } from "../types.ts";
import { countRequiredArguments, type Exports } from "../world/guest.ts";

type RaftNodeClass = new (context: Context, log?: unknown[]) => Node;

/**
 * Creates a node from the learner's `RaftNode`. A program that began as an election expects a log,
 * and gets an empty one. A constructor that needs only the context gets nothing else: Python would
 * refuse the log, and it would override a default such as `heartbeatMs = 50`.
 */
export function createRaftNode(context: Context, program: Exports): Node {
  const RaftNode = program.RaftNode as RaftNodeClass;
  const needsOnlyContext = countRequiredArguments(RaftNode) === 1;
  return needsOnlyContext ? new RaftNode(context) : new RaftNode(context, []);
}
