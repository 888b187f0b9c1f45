import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { RaftNode } from "@/lib/raft_lab/raft_node.ts";

/** Content of a Raft server's disk when it starts for the first time. */
export interface SavedState {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly { readonly term: number; readonly command: unknown }[];
}

/**
 * Returns a saved state with one log entry for each of these terms. The term is also the entry's
 * command.
 */
export function createSavedLog(...terms: readonly number[]): SavedState {
  const log = terms.map((term) => ({ term, command: term }));
  return { term: terms.at(-1) ?? 0, votedFor: null, log };
}

/**
 * Returns a function that creates Raft servers which already have something on their disks.
 *
 * @param timeouts the election timeout of each server, from 0 (shortest) to 1 (longest), so that
 * the reader does not have to wait for several elections. Default: timeouts are random.
 */
export function createSpawnWithDisks(
  Program: new (context: Context) => RaftNode,
  disks: Readonly<Record<NodeId, SavedState>>,
  timeouts?: Readonly<Record<NodeId, number>>,
) {
  return (context: Context): Node => {
    const { id, load, save, random } = context;
    if (load("state") === undefined) save("state", disks[id] as never);
    return new Program({ ...context, random: () => timeouts?.[id] ?? random() }) as Node;
  };
}
