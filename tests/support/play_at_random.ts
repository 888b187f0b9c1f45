import type { Random } from "@/engine/world/random.ts";
import type { SceneAction, Simulation } from "@/lib/scene/simulation.ts";

/** Uses the Raft lab's controls at random: waits, goes back, steps and acts. */
export function playAtRandom(simulation: Simulation, random: Random, moveCount: number): void {
  const pick = <Item>(items: readonly Item[]): Item => items[random.between(0, items.length - 1)];
  const nodes = [...simulation.world.nodes.keys()];
  for (let count = 0; count < moveCount; count++) {
    simulation.advanceTo(simulation.nowMs + pick([0, 0.75, 7.3, 40.5, 160.25]));
    if (random.chance(0.05)) simulation.seek(simulation.nowMs - 100);
    if (random.chance(0.2)) simulation.stepToMessage(600);
    const [node, to] = [pick(nodes), pick(nodes)];
    simulation.act(pick<SceneAction>([
      { kind: pick(["crash", "restart", "restart"]), node },
      { kind: pick(["fire", "command", "pause", "resume"]), node },
      { kind: pick(["cut", "heal"]), from: node, to },
      { kind: "rate", node, rate: pick([0.5, 1, 2]) },
      { kind: "loss", share: pick([0, 0.1, 0.3]) },
    ]));
  }
}
