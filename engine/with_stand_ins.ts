import type { Scenario } from "./suite.ts";
import type { Context, NodeId } from "./types.ts";
import { markProvided } from "./world/provided_code.ts";
import { ScriptedPeer } from "./world/scripted_peer.ts";
import type { World } from "./world/world.ts";

const standIns = new WeakSet<object>();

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
  const isChosen = typeof nodes === "function" ? nodes : (id: NodeId) => nodes.includes(id);
  const spawn: Scenario["spawn"] = (context, program) => {
    if (!isChosen(context.id)) return scenario.spawn(context, program);
    const standIn = spawnStandIn(context, program);
    standIns.add(standIn);
    return standIn;
  };
  return { ...scenario, spawn };
}

/** Returns a scenario in which these nodes run the program until they crash, and never come back. */
export function withLostNodes<Cluster extends Pick<Scenario, "spawn">>(
  scenario: Cluster,
  nodes: readonly NodeId[],
): Cluster {
  // The end of the faults restarts every node, so a lost one restarts without the program.
  const started = new WeakSet<Context>();
  const spawn: Scenario["spawn"] = (context, program) => {
    if (started.has(context)) return markProvided({}, { staysDown: true });
    if (nodes.includes(context.id)) started.add(context);
    return scenario.spawn(context, program);
  };
  return { ...scenario, spawn };
}

/** Returns whether a running node is a stand-in or a scripted peer. */
export function isStandIn(world: World, index: number): boolean {
  const { provided, process: { node } } = world.states[index];
  // The learner's node may be a proxy, so `instanceof` could run its code.
  if (node === undefined) return false;
  return standIns.has(node) || (provided !== undefined && node instanceof ScriptedPeer);
}
