// hidden: truthlab-hidden-7f3a
import {
  markProvided,
  type NodeId,
  type Plan,
  planWalks,
  type Random,
  runScript,
} from "@/engine/mod.ts";
import {
  type Cluster,
  cluster,
  createAdd,
  createGet,
  elect,
  scriptCommand,
  scriptRecovery,
  WRAPPER,
} from "@/exercises/raft-kv/cluster.ts";

/** Like all keys that begin with "Raft", it does not count as the store's. */
const STARTED_KEY = "Raft has started";

/** Creates runs in which the nodes that have answered first crash during a command, for good. */
export function planLastingCrash(nodeCount: number, runs: number): Plan {
  const { nodes, spawn, ...rest } = cluster(nodeCount);
  const fragileNodes = nodes.slice(1, (nodeCount + 1) / 2);
  const scenario: Cluster = {
    ...rest,
    nodes,
    fragileNodes,
    // A recovery restarts every node, so an empty one takes the server's place.
    spawn(context, program) {
      if (context.load(STARTED_KEY)) return markProvided({}, { ...WRAPPER, staysDown: true });
      if (fragileNodes.includes(context.id)) context.save(STARTED_KEY, true);
      return spawn(context, program);
    },
    walk: (world, random) => runScript(world, writeRun(nodes, fragileNodes, random)),
  };
  return planWalks(`a minority of ${nodeCount} nodes crashes for good`, scenario, runs);
}

function writeRun(nodes: readonly NodeId[], fragile: readonly NodeId[], random: Random): string {
  const leader = random.chance(0.25) ? fragile[0] : "n1";
  const finished = [createAdd("a"), createGet("b")].map((command) =>
    `${scriptCommand(leader, command)}await ${leader}\nexchange n1 ${fragile.join(" ")}\n`
  );
  const open = [createAdd("c"), createGet("d")];
  return [
    elect(leader, ...nodes.filter((node) => node !== leader)),
    ...finished,
    ...open.map((command) => `${scriptCommand(leader, command)}run ${random.between(0, 8)}ms`),
    ...fragile.map((node) => `crash ${node}`),
    scriptRecovery(nodes, ...open, createAdd("e"), createGet("f")),
  ].join("\n");
}
