import {
  type Context,
  type Node,
  type NodeId,
  type Scenario,
  type ScriptedPlan,
  scriptedPlan,
  withLostNodes,
} from "@/engine/mod.ts";
import { DELAY_MS_MAX, WORLD } from "./world.ts";

export const EXPORTS = { PaxosNode: "class" } as const;

export const ANSWER_MS = WORLD.deadlines.answer.ms;

/** A cluster in which some nodes never come back once they have crashed. */
export interface Cluster extends Scenario {
  readonly lostNodes?: readonly NodeId[];
}

/** Creates a cluster of the nodes n1, n2 and so on. */
export function createCluster(size: number, lostNodes: readonly NodeId[] = []): Cluster {
  const nodes = Array.from({ length: size }, (_, index) => `n${index + 1}`);
  return withLostNodes({ nodes, lostNodes, stepsMax: 200, spawn: spawnNode }, lostNodes);
}

export const spawnNode: Scenario["spawn"] = (context, { PaxosNode }) =>
  new (PaxosNode as new (context: Context) => Node)(context);

/** Returns the line of a script in which a client proposes a value. */
export function propose(node: NodeId, value: string): string {
  return `command ${node} ${JSON.stringify({ value })}`;
}

/** Creates a plan from the lines of a script. Afterward, the nodes get time for their answers. */
export function planScript(name: string, cluster: Cluster, lines: string[]): ScriptedPlan {
  return scriptedPlan(name, cluster, [...lines, `settle ${ANSWER_MS}ms`].join("\n"));
}

/**
 * Creates a plan in which every node proposes, one after the other. All messages take equally long,
 * so luck cannot end the duel.
 */
export function planDuel(size: number, gapMs: number): ScriptedPlan {
  const faults = { delayMs: [DELAY_MS_MAX, DELAY_MS_MAX] } as const;
  const cluster = { ...createCluster(size), faults };
  return planScript(
    `${size} proposers start ${gapMs} ms apart`,
    cluster,
    cluster.nodes.flatMap((node, index) => [propose(node, `v${index + 1}`), `run ${gapMs}ms`]),
  );
}
