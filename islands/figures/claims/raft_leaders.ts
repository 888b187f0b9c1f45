import type { World } from "@/engine/world/world.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { runScriptOnNewCluster } from "./claim_run.ts";
import { RAFT_SETUP } from "./clusters.ts";

/** Script that lets enough time pass for the election of a leader. */
export const ELECT_LEADER_SCRIPT = "run 1000ms\n";

/** Returns all nodes that consider themselves leader, newest term first. */
export function listLeaders(world: World): string[] {
  return world.nodes
    .filter((id) => readRaftState(world, id)?.role === "leader")
    .toSorted((one, other) => readRaftState(world, other)!.term - readRaftState(world, one)!.term);
}

/** Returns the node that is elected first, and the other two. */
export function findFirstLeader(): { leader: string; others: string[] } {
  const world = runScriptOnNewCluster(RAFT_SETUP, ELECT_LEADER_SCRIPT);
  const [leader] = listLeaders(world);
  return { leader, others: world.nodes.filter((id) => id !== leader) };
}
