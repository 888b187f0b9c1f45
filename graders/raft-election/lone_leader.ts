// hidden: truthlab-hidden-7f3a
import {
  formatMs,
  type Moment,
  type Monitor,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";

const { progressMsMax } = RAFT_TIMING;

/**
 * Checks that a node without peers stops starting elections. It sends nothing, so only the term on
 * its disk shows them. A program that saves its term under an unusual name is not checked.
 */
export class LoneLeader implements Monitor {
  term = 0;
  recoveredMs = Infinity;
  fairUntilMs = 0;

  observe({ node, step, timeMs }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "settle") {
      this.recoveredMs = timeMs + progressMsMax;
      this.fairUntilMs = timeMs + observation.forMs;
    }
    if (observation.kind === "crash") this.recoveredMs = Infinity;
    if (observation.kind !== "save" && observation.kind !== "write") return;
    const term = readTerm(observation.key, observation.value);
    if (typeof term !== "number" || term <= this.term) return;
    this.term = term;
    if (timeMs <= this.recoveredMs || timeMs > this.fairUntilMs) return;
    return {
      message: `${node} has no peers, so its own vote is a majority. But after ` +
        `${formatMs(progressMsMax)} without faults, it still started elections: at step ${step}, ` +
        `it saved term ${term}.`,
      steps: [step],
      nodes: [node],
    };
  }
}

function readTerm(key: string, value: unknown): unknown {
  const fields = { [key]: value, ...Object(value) };
  return fields.currentTerm ?? fields.term;
}
