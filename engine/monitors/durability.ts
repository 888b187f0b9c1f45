import type { Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import { assertCallbacks } from "./assert_options.ts";

export interface DurabilityOptions {
  /** Returns the operation's id if the observation is a reply that confirms the operation. */
  readonly readPromise: (observation: Observation) => string | undefined;
  /** Returns the operation's id if the observation shows its effect on a node. */
  readonly readEffect: (observation: Observation) => string | undefined;
  /** True if effects survive a crash. Default: false. */
  readonly isDurable?: boolean;
}

/**
 * Durability: an acknowledged operation survives later crashes. At the end of a run that settled
 * for long enough to recover, at least one node shows its effect. Whether all nodes agree is
 * checked by State Machine Safety or convergence.
 */
export function durability(options: DurabilityOptions): Monitor {
  assertCallbacks("durability", options, ["readPromise", "readEffect"]);
  return new Durability(options);
}

class Durability implements Monitor {
  /** By operation: the node that confirmed it, and the step. */
  readonly acknowledgments = new Map<string, { node: string; step: number }>();
  /** By node: the operations that have taken effect since it started. */
  readonly effects = new Map<string, Set<string>>();
  hasSettled = false;

  constructor(readonly options: DurabilityOptions) {}

  observe({ node, step }: Moment, observation: Observation): undefined {
    const { readPromise, readEffect, isDurable } = this.options;
    if (observation.kind === "settle") this.hasSettled = true;
    if (observation.kind === "start" && !(isDurable && this.effects.has(node))) {
      this.effects.set(node, new Set());
    }
    const acknowledgedId = readPromise(observation);
    if (acknowledgedId !== undefined && !this.acknowledgments.has(acknowledgedId)) {
      this.acknowledgments.set(acknowledgedId, { node, step });
    }
    const effectId = readEffect(observation);
    if (effectId !== undefined) this.effects.get(node)?.add(effectId);
  }

  finish(): Violation | undefined {
    if (!this.hasSettled) return;
    for (const [id, { node, step }] of this.acknowledgments) {
      if ([...this.effects.values()].some((done) => done.has(id))) continue;
      return {
        message: `${node} answered ${id} as done at step ${step}, and in the end no node has it.`,
        steps: [step],
        nodes: [node],
      };
    }
  }

  hasJudged(): boolean {
    return this.hasSettled && this.acknowledgments.size > 0;
  }

  describeProgress(): Progress {
    return {};
  }
}
