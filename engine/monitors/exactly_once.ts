import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { assertCallbacks } from "./assert_options.ts";
import { reportUnreadable } from "./report_unreadable.ts";

export interface ExactlyOnceOptions {
  /** Returns the operation's id if the observation is its effect on a node. */
  readonly read: (observation: Observation) => string | undefined;
  /** Verb for what a node does with an operation, in the past tense. Default: "applied". */
  readonly verb?: string;
  /** True if effects survive a crash. Default: false. */
  readonly isDurable?: boolean;
}

/**
 * Exactly-once semantics: however often a client retries, its operation takes effect only once on
 * each replica (Ongaro's dissertation, section 6.3). `durability` checks that it takes effect at
 * all.
 */
export function exactlyOnce(options: ExactlyOnceOptions): Monitor {
  assertCallbacks("exactlyOnce", options, ["read"]);
  return new ExactlyOnce(options);
}

class ExactlyOnce implements Monitor {
  /** By node: the step at which each operation took effect. */
  readonly effectSteps = new Map<string, Map<string, number>>();
  hasSeenEffect = false;

  constructor(readonly options: ExactlyOnceOptions) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "start" && !this.options.isDurable) this.effectSteps.delete(node);
    const id = this.options.read(observation);
    if (id === undefined) return;
    // An object would never equal an earlier id.
    if (typeof id === "object" && id !== null) {
      const expected = "a string or undefined";
      return reportUnreadable({ node, step }, { callback: "read", value: id, expected });
    }
    this.hasSeenEffect = true;
    let steps = this.effectSteps.get(node);
    if (steps === undefined) this.effectSteps.set(node, steps = new Map());
    const earlierStep = steps.get(id);
    if (earlierStep === undefined) steps.set(id, step);
    else {
      return {
        message:
          `${node} ${this.options.verb ?? "applied"} ${id} twice: at step ${earlierStep} and at ` +
          `step ${step}.`,
        steps: earlierStep === step ? [step] : [earlierStep, step],
        nodes: [node],
      };
    }
  }

  hasJudged(): boolean {
    return this.hasSeenEffect;
  }
}
