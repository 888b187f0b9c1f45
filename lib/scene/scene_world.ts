import type { NodeId } from "@/engine/types.ts";
import { World } from "@/engine/world/world.ts";
import { findProgram } from "./moves.ts";

/** A world that keeps the programs of crashed nodes, so that a figure can show what they knew. */
export class SceneWorld extends World {
  readonly crashes: { readonly id: NodeId; readonly program: unknown }[] = [];

  override crash(node: number, losesUnsynced: boolean): void {
    const id = this.nodes[node];
    const program = findProgram(this, id);
    if (program !== undefined) this.crashes.push({ id, program });
    super.crash(node, losesUnsynced);
  }
}

/** Returns a node's program as it was at each of the node's crashes. */
export function listCrashedPrograms<Program>(world: World, id: NodeId): Program[] {
  const crashes = world instanceof SceneWorld ? world.crashes : [];
  return crashes.filter((crash) => crash.id === id).map(({ program }) => program as Program);
}
