import type { Context, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { createRaftClusterSetup, readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import type { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import { createSpawnWithDisks, type SavedState } from "../kit/scene/create_spawn_with_disks.ts";

/** Indices of the servers. */
export const [N1, N2, N3] = [0, 1, 2];

/**
 * Contents of the servers' disks at the beginning. Two leaders crashed before they could copy
 * their entries: n1 in term 2, and n3 in term 3.
 */
const INITIAL_DISKS: Readonly<Record<NodeId, SavedState>> = {
  n1: { term: 3, votedFor: null, log: [{ term: 2, command: "A" }] },
  n2: { term: 3, votedFor: "n3", log: [] },
  n3: { term: 3, votedFor: "n3", log: [{ term: 3, command: "B" }] },
};

/**
 * Returns the setup of a scene in which n1 leads term 4, and n3 is down. `quickest` is the server
 * with the shortest election timeout.
 */
export function createSetupAfterCrashes(
  Program: new (context: Context) => RaftNode,
  quickest: NodeId,
) {
  return {
    ...createRaftClusterSetup(3),
    spawn: createSpawnWithDisks(Program, INITIAL_DISKS, { n1: 1, n2: 1, n3: 1, [quickest]: 0 }),
    seed: 7,
    opening: [
      { atMs: 1, action: { kind: "fire", node: N1 } },
      { atMs: 30, action: { kind: "crash", node: N3 } },
    ],
    startMs: 55,
    pace: 38,
    places: [{ x: 180, y: 62 }, { x: 285, y: 212 }, { x: 75, y: 212 }],
  } satisfies Partial<SceneSetup>;
}

/** Returns whether a server has entry A in its log. */
export function hasEntryA(world: World, node: number): boolean {
  return readLogEntries(world, world.nodes[node]).some(({ text }) => text === "A");
}

/** Returns whether all entries of a server are committed. */
export function areEntriesCommitted(world: World, node: number): boolean {
  return readLogEntries(world, world.nodes[node]).every((entry) => entry.isCommitted);
}
