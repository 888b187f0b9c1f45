// hidden: truthlab-hidden-7f3a
import type { NodeId } from "@/engine/mod.ts";
import { type Cluster, createCluster } from "@/exercises/paxos/cluster.ts";

/** These contain each other, and sort differently as texts. As bits of a mask, 4 and 100 are equal. */
const NUMBERS = [1, 11, 100, 4, 10, 21, 2];

/** Returns ids such as n1, n11 and n100, in the order of their numbers. */
export function listNestedIds(size: number): NodeId[] {
  return NUMBERS.slice(0, size).sort((one, other) => one - other).map((number) => `n${number}`);
}

export function createNestedCluster(size: number, lostNodes: readonly NodeId[] = []): Cluster {
  return { ...createCluster(size, lostNodes), nodes: listNestedIds(size) };
}
