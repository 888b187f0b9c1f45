import type { World } from "@/engine/world/world.ts";
import type { SceneAction } from "@/lib/scene/simulation.ts";

const listOthers = ({ nodes }: World, node: number) =>
  nodes.map((_, other) => other).filter((other) => other !== node);

/** Returns whether all links of a server are cut. */
export function isIsolated(world: World, node: number): boolean {
  return listOthers(world, node).every((other) => world.isCut(node, other));
}

/**
 * Returns the actions that isolate a server, or reconnect an isolated one. There is one for each
 * link that changes, so a run has as many steps as if the reader had clicked the links.
 */
export function listIsolationActions(world: World, node: number): SceneAction[] {
  const others = listOthers(world, node);
  const changeLinks = (kind: "cut" | "heal", peers: readonly number[]) =>
    peers.map((peer) => ({ kind, from: Math.min(node, peer), to: Math.max(node, peer) }));
  if (!isIsolated(world, node)) {
    return changeLinks("cut", others.filter((other) => !world.isCut(node, other)));
  }
  // Other isolated servers stay isolated, unless there is nobody else to connect to.
  const connected = others.filter((other) => !isIsolated(world, other));
  return changeLinks("heal", connected.length > 0 ? connected : others);
}
