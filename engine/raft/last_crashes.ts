import type { Moment, NodeId, Observation } from "../types.ts";
import { atStep } from "./describe_in_time.ts";

interface Crash {
  readonly step: number;
  readonly verb: "crashed" | "lost power";
  readonly isTorn?: boolean;
}

/**
 * Remembers the last crash of each node, for the messages of violations. Stays empty in a search,
 * which has no step numbers: there, crashes would only multiply the states.
 */
export class LastCrashes {
  readonly crashes = new Map<NodeId, Crash>();
  /** The nodes that have called `write`. */
  readonly cacheUsers = new Set<NodeId>();

  observe({ node, step }: Moment, observation: Observation): void {
    if (step === 0) return;
    if (observation.kind === "write") this.cacheUsers.add(node);
    if (observation.kind !== "crash") return;
    const { losesUnsynced, isTorn } = observation;
    // Nearly every crash inside a handler is a power failure, which makes no difference to `save`.
    const doesPowerMatter = losesUnsynced && (!isTorn || this.cacheUsers.has(node));
    this.crashes.set(node, { step, verb: doesPowerMatter ? "lost power" : "crashed", isTorn });
  }

  /** Returns the step of a node's last crash, if it has crashed. */
  listLastStep(node: NodeId): number[] {
    const crash = this.crashes.get(node);
    return crash === undefined ? [] : [crash.step];
  }

  /**
   * Returns "crashed at step 3", or undefined if the node has not crashed since the given step.
   *
   * @param at see `describeInTime`
   */
  describeCrashSince(node: NodeId, step: number, at = atStep): string | undefined {
    const crash = this.crashes.get(node);
    if (crash === undefined || crash.step < step) return;
    return crash.verb + at(crash.step, crash.isTorn ? "in the middle of" : "at");
  }
}
