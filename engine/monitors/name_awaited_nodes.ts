import { nameAnyOf } from "../counterexamples/name_node.ts";
import { listNamedNodes, splitViolation } from "../counterexamples/split_sentence.ts";
import type { NodeId, Violation } from "../types.ts";

/**
 * Adds a sentence to a failure of progress whose author's words name no node of the cluster, since
 * an explanation needs one. `awaited` is the node that should have acted. Default: any of them.
 */
export function nameAwaitedNodes(
  violation: Violation,
  cluster: ReadonlySet<NodeId>,
  awaited?: NodeId,
): Violation {
  const nodes = [...cluster];
  if (nodes.length === 0 || listNamedNodes(splitViolation(violation, nodes)).length > 0) {
    return violation;
  }
  const named = awaited ? [awaited] : nodes;
  return {
    ...violation,
    message: `${violation.message} The check was waiting for ${nameAnyOf(named)}.`,
    ...violation.nodes && { nodes: named },
  };
}
