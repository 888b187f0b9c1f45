import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import type { Request } from "./api.ts";

/**
 * Checks that a write is confirmed only once it can have reached a majority. Learners design the
 * messages, so every node counts that has received any message since the write began.
 */
export class MajorityReached implements Monitor {
  readonly openWrites = new Map<string, { readonly step: number; readonly reached: Set<NodeId> }>();
  hasSeenConfirmation = false;

  constructor(readonly nodeCount: number) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command" && (observation.command.body as Request).op === "write") {
      this.openWrites.set(observation.command.id, { step, reached: new Set([node]) });
    } else if (observation.kind === "deliver") {
      for (const { reached } of this.openWrites.values()) reached.add(node);
    }
    if (observation.kind !== "reply") return;
    const write = this.openWrites.get(observation.id);
    this.openWrites.delete(observation.id);
    this.hasSeenConfirmation ||= write !== undefined;
    const majority = Math.floor(this.nodeCount / 2) + 1;
    if (write === undefined || write.reached.size >= majority) return;
    const nodes = [...write.reached];
    return {
      message:
        `At step ${step}, ${node} confirmed a write that only ${nodes.join(" and ")} could ` +
        `know about. It takes ${majority} of the ${this.nodeCount} nodes, or a read at the ` +
        "others could miss it.",
      steps: [...new Set([write.step, step])],
      nodes,
    };
  }

  hasJudged(): boolean {
    return this.hasSeenConfirmation;
  }
}
