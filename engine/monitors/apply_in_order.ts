import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";

export interface ApplyOptions {
  /**
   * True if the state machine survives a crash: a restarted node continues after the last entry.
   * False: it starts empty and applies everything again, from 1 (Raft, figure 2).
   */
  readonly isDurable?: boolean;
}

/**
 * Checks that every node applies the log's entries in order, each exactly once, from 1 without gaps
 * (Raft, section 5.3).
 */
export function applyInOrder(options: ApplyOptions = {}): Monitor {
  return new ApplyInOrder(options.isDurable ?? false);
}

class ApplyInOrder implements Monitor {
  readonly observedKinds = selectKinds("start", "apply");
  /** By node: the steps at which it applied the entries, in order. */
  readonly appliedSteps = new Map<string, number[]>();
  hasSeenEntry = false;

  constructor(readonly isDurable: boolean) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "start" && !this.isDurable) this.appliedSteps.delete(node);
    if (observation.kind !== "apply") return;
    this.hasSeenEntry = true;
    const { index } = observation;
    let steps = this.appliedSteps.get(node);
    if (steps === undefined) this.appliedSteps.set(node, steps = []);
    if (index === steps.length + 1) {
      steps.push(step);
      return;
    }
    if (index <= steps.length) {
      const appliedStep = steps[index - 1];
      return {
        message:
          `${node} applied entry ${index} twice: at step ${appliedStep} and at step ${step}.`,
        steps: appliedStep === step ? [step] : [appliedStep, step],
        nodes: [node],
      };
    }
    const firstMissing = steps.length + 1;
    const missingEntries = firstMissing === index - 1
      ? `entry ${firstMissing}`
      : `entries ${firstMissing} to ${index - 1}`;
    return {
      message:
        `${node} applied entry ${index} at step ${step} without ${missingEntries} before it.`,
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenEntry;
  }
}
