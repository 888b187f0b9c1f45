// hidden: truthlab-hidden-7f3a
import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import { LastCrashes, RAFT_ADAPTER, readRaft } from "@/engine/raft/mod.ts";

interface AppliedEntry {
  readonly index: number;
  readonly step: number;
  crashStep?: number;
}

/**
 * Checks that a crash takes no applied entry from a node's log, as its next vote request shows. Use
 * it only for two nodes: both are needed for a majority, so both must have saved such an entry.
 */
export class AppliedEntriesKept implements Monitor {
  /** By node: the highest entry that it has applied. */
  readonly applied = new Map<NodeId, AppliedEntry>();

  readonly crashes = new LastCrashes();
  hasSeenElection = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    this.crashes.observe(moment, observation);
    const entry = this.applied.get(node);
    if (observation.kind === "apply" && observation.index > (entry?.index ?? 0)) {
      this.applied.set(node, { index: observation.index, step });
    }
    if (observation.kind === "crash" && entry !== undefined) entry.crashStep = step;
    if (observation.kind !== "send" || entry?.crashStep === undefined) return;
    const message = readRaft(RAFT_ADAPTER, observation.message);
    this.hasSeenElection ||= message?.kind === "vote request";
    if (message?.kind !== "vote request" || (message.lastIndex ?? Infinity) >= entry.index) return;
    const crash = this.crashes.describeCrashSince(node, entry.step);
    return {
      message:
        `${node} applied entry ${entry.index} at step ${entry.step}, and ${crash}. At step ${step}, ` +
        `it asked for votes with lastLogIndex ${message.lastIndex}, as if the entry were gone.`,
      steps: [...new Set([entry.step, entry.crashStep, step])],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenElection;
  }
}
