import type { Scenario } from "./suite.ts";
import type { NodeId } from "./types.ts";
import { markProvided } from "./world/provided_code.ts";

/**
 * Returns a scenario in which some nodes don't run the learner's program.
 *
 * @param nodes their ids, or a function that recognizes them in a cluster of any size.
 * @param spawnStandIn creates such a node, for example a `ScriptedPeer`. Default: a silent node.
 * Unlike a crashed one, it stays silent when the run settles.
 */
export function withStandIns<Cluster extends Pick<Scenario, "spawn">>(
  scenario: Cluster,
  nodes: readonly NodeId[] | ((id: NodeId) => boolean),
  spawnStandIn: Scenario["spawn"] = () => markProvided({}),
): Cluster {
  const isStandIn = typeof nodes === "function" ? nodes : (id: NodeId) => nodes.includes(id);
  const spawn: Scenario["spawn"] = (context, program) =>
    isStandIn(context.id) ? spawnStandIn(context, program) : scenario.spawn(context, program);
  return { ...scenario, spawn };
}
